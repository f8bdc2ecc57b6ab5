/** Lists the archives that the selected group has, with those that are still being sent. */
import type { ExportFile } from '../../../shared/archive/read-export.ts';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { ARCHIVE_ENDING, archiveTitleIn } from '../../../shared/files/archive-name.ts';
import type { Row } from '../../../shared/view/row.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { attachedSource, localSource } from './file-sources.ts';

const SEARCH_PAGE = 200;
const INDEX_WAIT_MS = 500;

export function filesBeingSent({ app, draftAttachments }: ChatState): readonly File[] {
  return draftAttachments.flatMap(({ file, group, sending }) =>
    group === app.selected && sending !== null ? file : [],
  );
}

export async function listGroupArchives(
  actions: ChatActions,
  unfinished: {
    readonly files: readonly File[];
    readonly rows: ChatState['conversation']['foldedPending']['rows'];
  },
  host: ReaderDeps,
): Promise<readonly ExportFile[]> {
  const attached = [...unfinished.rows, ...(await finalRows(actions, host))].flatMap((row) =>
    row.kind === 'text' && row.file
      ? { name: row.file.name, ...attachedSource(actions.readFilePart, row.id, row.file.size) }
      : [],
  );
  return [...unfinished.files.map(localSource), ...attached].filter(
    ({ name }) => archiveTitleIn(name) !== null,
  );
}

async function finalRows({ search }: ChatActions, { pause }: ReaderDeps): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (let before: number | null = null; ; await pause()) {
    const found: Awaited<ReturnType<typeof search>> = await search({
      query: `has:file "${ARCHIVE_ENDING}"`,
      before,
      limit: SEARCH_PAGE,
    });
    if (!found.isComplete) {
      await new Promise((resolve) => void setTimeout(resolve, INDEX_WAIT_MS));
      continue;
    }
    rows.push(...found.hits.map(({ row }) => row));
    if (found.hits.length < SEARCH_PAGE) return rows;
    before = found.hits.at(-1)?.row.rowIndex ?? null;
  }
}
