/** Reads the first rows of a CSV file, with Papa Parse. Loaded on demand. */
import Papa from 'papaparse';
import { TABLE_COLUMNS_MAX } from '../../shared/markup/tables.ts';
import { textOfStart } from './first-lines.ts';

type Rows = readonly (readonly string[])[];

/** Of two that fit equally well, the earlier one wins. */
const SEPARATORS = ['\t', ';', ',', '|'];

/** Rows of a file's preview, with the header. */
const PREVIEW_ROWS = 6;

export interface CsvPreview {
  /** All of one length. */
  readonly rows: Rows;
  readonly hasMore: boolean;
}

/** The first rows in the first bytes of a file; null if they hold none. */
export function csvPreviewOf(
  bytes: Uint8Array,
  isWholeFile: boolean,
): CsvPreview | 'not-utf-8' | null {
  const decoded = textOfStart(bytes, isWholeFile);
  if (decoded === null) return 'not-utf-8';
  // Excel's line that names the separator.
  const [hint = '', named] = /^sep=([^ \n"])\n/i.exec(decoded) ?? [];
  const text = decoded.slice(hint.length);
  // Papa Parse's own guess fails at a title above the header.
  const { rows } = (named === undefined ? SEPARATORS : [named])
    .map((separator) => readingOf(text, separator, isWholeFile))
    .reduce((best, other) => (other.score > best.score ? other : best));
  const first = rows.slice(0, PREVIEW_ROWS);
  if (first.length === 0) return null;
  const columns = Math.max(...first.map((row) => row.length));
  const length = Math.min(columns, TABLE_COLUMNS_MAX);
  return {
    rows: first.map((row) => Array.from({ length }, (_, at) => row[at] ?? '')),
    hasMore: !isWholeFile || rows.length > first.length || columns > length,
  };
}

/** The complete rows under this separator. `score` counts those that agree on their number of cells. */
function readingOf(
  text: string,
  delimiter: string,
  isWholeFile: boolean,
): { readonly rows: Rows; readonly score: number } {
  const quoted = Papa.parse<string[]>(text, { delimiter });
  // A stray quotation mark would swallow the rows after it, so then all of them count as content.
  const isMalformed = quoted.errors.some(({ code }) => isWholeFile || code !== 'MissingQuotes');
  const { data } = isMalformed ? Papa.parse<string[]>(text, { delimiter, fastMode: true }) : quoted;
  const complete = isWholeFile ? data : data.slice(0, -1);
  const rows = complete.filter((row) => row.some((cell) => cell.trim() !== ''));
  const isDecimal = delimiter === ',' && isColumnOfDecimals(rows);
  const split = rows.filter(
    (row) => row.length > 1 && !isDecimal && !(delimiter === ',' && isPunctuated(row)),
  );
  const counts = new Map<number, number>();
  for (const { length } of split) counts.set(length, (counts.get(length) ?? 0) + 1);
  return { rows, score: Math.max(0, ...counts.values()) - (isMalformed ? 0.5 : 0) };
}

/** Whether the line has another separator, and each of its commas is a decimal sign or is followed by a space. */
function isPunctuated(row: readonly string[]): boolean {
  const line = row.join(',');
  return /[\t;|]/.test(line) && !/,(?! )(?!(?<=\d,)\d)/.test(line);
}

/** Whether a heading of one cell stands above numbers such as `1,50`. */
function isColumnOfDecimals([heading, ...rows]: Rows): boolean {
  return heading?.length === 1 && rows.every((row) => /^-?\d+(?:,\d+)?$/.test(row.join(',')));
}
