/** Limits and source format of markdown tables. Pure. */
import { replaceFormulas } from './formulas.ts';

/** A wider table is shown as typed. */
export const TABLE_COLUMNS_MAX = 50;

/** Rows below a table's header; further ones are omitted. */
export const TABLE_ROWS_MAX = 200;

/** Cells in all tables of one message; further rows are omitted. */
export const TABLE_CELLS_MAX = 2_000;

/** In a cell, and only there, a backslash makes one of these characters literal. The table rule itself unescapes `\|`. */
const ESCAPABLE = '*_~`[$';

/** Matches at a backslash that escapes. Since `\(` opens a formula, a literal one is written `\\(`. */
export const CELL_ESCAPE = new RegExp(String.raw`\\[${ESCAPABLE}]|(?<=\\)\\\(`, 'y');

/** The number of cells in a table's line. */
export function cellCountOf(line: string): number {
  return line
    .trim()
    .replace(/^\|/, '')
    .replace(/(?<!\\)\|$/, '')
    .split(/(?<!\\)\|/).length;
}

/** The bars in `$|x|$` divide no cells, unless the line has just the table's number of cells with them. */
export function withFormulaBarsEscaped(line: string, columns: number): string {
  if (cellCountOf(line) === columns) return line;
  return replaceFormulas(line, (source) => source.replaceAll(/(?<!\\)\|/g, String.raw`\|`));
}

/** The source of a table whose cells show these texts literally, each on one line. The first row is the header. */
export function tableSourceOf(rows: readonly (readonly string[])[]): string {
  const [header = [], ...body] = rows.map((row) => row.map(escapeCell));
  return [header, header.map(() => '---'), ...body]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n');
}

function escapeCell(text: string): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.replaceAll(new RegExp(String.raw`[${ESCAPABLE}|]|(?<=\\)\(`, 'g'), String.raw`\$&`);
}
