/** Reads CSV files and spreadsheet cells from the clipboard, with Papa Parse. Loaded on demand. */
import Papa from 'papaparse';
import { TABLE_COLUMNS_MAX } from '../../shared/markup/tables.ts';

type Rows = readonly (readonly string[])[];

/** The comma comes last, since it is also a decimal sign. */
const SEPARATORS = ['\t', ';', ','];

/** Rows of a file's preview, with the header. */
const PREVIEW_ROWS = 6;

/** The cells of a copied range; null unless the text is a rectangle of at least two rows and two columns. */
export function copiedCellsIn(text: string): Rows | null {
  const { data: rows, errors } = Papa.parse<string[]>(text, { delimiter: '\t' });
  const columns = rows[0]?.length ?? 0;
  const isRange = rows.length > 1 && columns > 1 && rows.every((row) => row.length === columns);
  const isIndented = rows.every(([first]) => first?.trim() === '');
  return errors.length === 0 && isRange && !isIndented && columns <= TABLE_COLUMNS_MAX
    ? rows
    : null;
}

export interface CsvPreview {
  /** All of one length. */
  readonly rows: Rows;
  readonly hasMore: boolean;
}

/** The first rows in the first bytes of a file; null if they hold no UTF-8 text. */
export function csvPreviewOf(bytes: Uint8Array, isWholeFile: boolean): CsvPreview | null {
  // As a stream, since the bytes may end within a character.
  const decoded = new TextDecoder().decode(bytes, { stream: true }).replaceAll(/\r\n?/g, '\n');
  if (decoded.includes('\0') || decoded.includes('\ufffd')) return null;
  // Excel's line that names the separator.
  const [hint = '', separator] = /^sep=([^\s"])\n/i.exec(decoded) ?? [];
  const data = rowsIn(
    decoded.slice(hint.length),
    separator === undefined ? SEPARATORS : [separator],
  );
  const complete = isWholeFile ? data : data.slice(0, -1);
  const first = complete.slice(0, PREVIEW_ROWS);
  if (first.length === 0) return null;
  const columns = Math.max(...first.map((row) => row.length));
  const length = Math.min(columns, TABLE_COLUMNS_MAX);
  return {
    rows: first.map((row) => Array.from({ length }, (_, at) => row[at] ?? '')),
    hasMore: !isWholeFile || complete.length > first.length || columns > length,
  };
}

/** Takes the first separator that splits the most rows. Papa Parse's own guess fails at a title above the header. */
function rowsIn(text: string, separators: readonly string[]): Rows {
  const splitCount = (rows: Rows): number => rows.filter((row) => row.length > 1).length;
  return separators
    .map((delimiter) => Papa.parse<string[]>(text, { delimiter, skipEmptyLines: 'greedy' }).data)
    .reduce((best, rows) => (splitCount(rows) > splitCount(best) ? rows : best));
}
