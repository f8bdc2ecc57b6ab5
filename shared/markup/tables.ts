/** Limits and source format of markdown tables. Pure. */

/** A wider table is shown as typed. */
export const TABLE_COLUMNS_MAX = 50;

/** Rows below a table's header; further ones are omitted. */
export const TABLE_ROWS_MAX = 200;

/** Cells in all tables of one message; further rows are omitted. */
export const TABLE_CELLS_MAX = 2_000;

/** In a cell, and only there, a backslash makes one of these characters literal. The table rule itself unescapes `\|`. */
export const ESCAPABLE = '*_~`[$';

/** The number of cells in a table's line. */
export function cellCountOf(line: string): number {
  return line
    .trim()
    .replace(/^\|/, '')
    .replace(/(?<!\\)\|$/, '')
    .split(/(?<!\\)\|/).length;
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
  return line.replaceAll(new RegExp(`[${ESCAPABLE}|]`, 'g'), String.raw`\$&`);
}
