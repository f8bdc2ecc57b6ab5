/** The first rows of a CSV or TSV file, or the first lines of a text or source file. They are text, never markup. Loaded on demand. */
import type { ReactNode } from 'react';
import type { Attachment } from '../../../shared/files/attachment.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import type { CsvPreview } from '../../text/delimited.ts';
import { firstLinesOf, isSecretName } from '../../text/first-lines.ts';
import { fileKindOf } from '../files/file-kinds.ts';
import { Table, TableNote } from '../message-text/table.tsx';
import './file-start.css';

const READ_BYTES = 16 * 1024;

/** UTF-16 units. */
const CELL_LENGTH_MAX = 100;

/** `read` returns the file's first bytes. Only the name decides whether they are read. */
export async function fileStartOf(
  { name, size }: Pick<Attachment, 'name' | 'size'>,
  read: (length: number) => Promise<Uint8Array | null>,
): Promise<ReactNode> {
  const isTable = /\.[ct]sv$/i.test(name);
  if (isSecretName(name) || !(isTable || fileKindOf(name)?.isText === true)) return null;
  const bytes = await read(Math.min(size, READ_BYTES));
  if (bytes === null) return null;
  if (!isTable) return <Lines lines={firstLinesOf(bytes, size <= READ_BYTES)} />;
  const parser = await import('../../text/delimited.ts').catch(() => null);
  const preview = parser?.csvPreviewOf(bytes, size <= READ_BYTES) ?? null;
  if (preview === 'not-utf-8') return <TableNote>{t.table.notUtf8}</TableNote>;
  return preview && <Rows {...preview} />;
}

function Lines({ lines }: { readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <div className="file-lines" role="group" aria-label={t.files.firstLines} dir="ltr">
      {lines.map((line, index) => (
        <div key={index}>{line}</div>
      ))}
    </div>
  );
}

function Rows({ hasMore, rows: [header = [], ...body] }: CsvPreview) {
  return (
    <>
      <Table>
        <thead>
          <Cells Cell="th" texts={header} />
        </thead>
        <tbody>
          {body.map((texts, index) => (
            <Cells key={index} Cell="td" texts={texts} />
          ))}
        </tbody>
      </Table>
      {hasMore && <TableNote>{t.table.partOfFile}</TableNote>}
    </>
  );
}

function Cells({ Cell, texts }: { readonly Cell: 'th' | 'td'; readonly texts: readonly string[] }) {
  return (
    <tr>
      {texts.map((text, index) => (
        <Cell key={index}>{truncateWithEllipsis(text, CELL_LENGTH_MAX)}</Cell>
      ))}
    </tr>
  );
}
