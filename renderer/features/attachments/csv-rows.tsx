/** The first rows of a downloaded CSV or TSV file. Its cells are text, never markup. */
import { useCallback } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions } from '../../store/store-context.tsx';
import { Table, TableNote } from '../message-text/table.tsx';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';

const READ_BYTES = 16 * 1024;

/** UTF-16 units. */
const CELL_LENGTH_MAX = 100;

export function CsvRows({
  messageId,
  size,
}: {
  readonly messageId: MessageId;
  readonly size: number;
}) {
  const { readFilePart } = useActions();
  const load = useCallback(async () => {
    const [parser, bytes] = await Promise.all([
      import('../../text/delimited.ts').catch(() => null),
      readFilePart({ message: messageId, at: 0, length: Math.min(size, READ_BYTES) }),
    ]);
    return parser && bytes && parser.csvPreviewOf(bytes, size <= READ_BYTES);
  }, [messageId, readFilePart, size]);
  const preview = useAsyncValue(load);
  if (preview === null) return null;
  if (preview === 'not-utf-8') return <TableNote>{t.table.notUtf8}</TableNote>;
  const [header = [], ...body] = preview.rows;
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
      {preview.hasMore && <TableNote>{t.table.partOfFile}</TableNote>}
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
