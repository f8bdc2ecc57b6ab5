/** Opens a group of the app or the page for an export. */
import { t } from '../../shared/i18n/texts.ts';
import type { PeerError } from '../../shared/model.ts';
import type { Result } from '../../shared/util/result.ts';
import { notReady } from '../groups/error-text.ts';
import { groupTitleOf } from '../groups/group-title.ts';
import type { GroupSession } from '../groups/session/group-session.ts';
import { ExportInterrupted, type ExportSource } from '../view/export-source.ts';
import { exportClosedFolder } from './closed-folder.ts';
import type { ExportTask } from './export-task.ts';

/** Passes the conversation to `save`. A group whose peer has stopped is read from its `folder`. The error is worded for the user. */
export async function exportGroup<Saved>(
  { folder, session }: { readonly session: GroupSession | null; readonly folder: string },
  task: ExportTask,
  save: (source: ExportSource) => Promise<Result<Saved, PeerError>>,
): Promise<Result<Saved, PeerError>> {
  const onRead = (share: number): void => task.report('writing', share);
  try {
    if (session?.phase.kind === 'ended') {
      await session.opener.stopPeer();
      const title = session.card().name;
      return await exportClosedFolder(folder, (source) => save({ ...source, title, onRead }));
    }
    if (!session?.openGroup) return notReady(t.errors.notOpen);
    const title = (session.lastStatus && groupTitleOf(session.lastStatus)) || session.card().name;
    const source = await session.openGroup.queries.exportSource(title, onRead);
    return source.ok ? await save(source.value) : source;
  } catch (error) {
    if (!(error instanceof ExportInterrupted)) throw error;
    return notReady(t.export.interrupted);
  }
}
