/** Reads the cells of a copied table from the clipboard's HTML or, without that, from its tab-separated text. Loaded on demand. */
import { Parser } from 'htmlparser2';
import { TABLE_COLUMNS_MAX } from '../../shared/markup/tables.ts';

type Rows = readonly (readonly string[])[];

/** A spreadsheet quotes only a cell that has a line break. Any other quotation mark is content. */
const CELL = /(?:"((?:[^"\t\n]|"")*\n(?:[^"\t]|"")*)"|([^\t\n]*))(\t|\n|$)/gy;

/** A word processor puts a tab behind each of these. */
const LIST_MARKER = /^(?:(?:\d{1,3}|[a-z]|[ivx]+)[.)]|[-–*•◦▪·\uf0b7])$/i;

/** These end a line within a cell. */
const LINE_BREAK = /^(?:br|div|h\d|li|p)$/;
const INVISIBLE = /^(?:script|style|title|xml)$/;

/** Null unless the clipboard holds one table of at least two rows and two columns, and nothing else. `html` is empty if it has none. */
export function copiedCellsIn(text: string, html: string): Rows | null {
  if (html === '') return cellsInText(text);
  const rows = cellsInHtml(html);
  // The table replaces the text, so it must have all of it. Only the text has the quotes around a cell with a line break.
  const contentOf = (all: string): string => all.replaceAll(/[\s"\p{Cf}]/gu, '');
  return isRange(rows) && contentOf(rows.flat().join('')) === contentOf(text) ? rows : null;
}

function isRange(rows: Rows): boolean {
  const columns = rows[0]?.length ?? 0;
  const fits = rows.length > 1 && columns > 1 && columns <= TABLE_COLUMNS_MAX;
  return fits && rows.every((row) => row.length === columns);
}

function cellsInText(text: string): Rows | null {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const rows = isRange(lines) ? lines : quotedCellsIn(text);
  const isIndented = rows.every(([first = '']) => first.trim() === '');
  const isList = rows.every((row) => row.length === 2 && LIST_MARKER.test(row[0]?.trim() ?? ''));
  return isRange(rows) && !isIndented && !isList ? rows : null;
}

function quotedCellsIn(text: string): Rows {
  const rows: string[][] = [[]];
  for (const [, quoted, plain = '', end] of text.matchAll(CELL)) {
    rows.at(-1)?.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === '') break;
    if (end === '\n') rows.push([]);
  }
  return rows;
}

/** A merged cell has its text in its first place, and leaves the others empty. No rows for several tables, or one that is too wide. */
function cellsInHtml(html: string): Rows {
  const rows: string[][] = [];
  /** For each column, the first row that no earlier cell covers. */
  const freeFrom: number[] = [];
  let [tables, column, isInCell, isVisible] = [0, 0, false, true];
  const append = (text: string): void => {
    const row = rows.at(-1);
    if (isInCell && isVisible && row !== undefined) row[column] = (row[column] ?? '') + text;
  };
  const spanOf = (value = ''): number => Math.max(1, Number.parseInt(value, 10) || 1);
  const parser = new Parser({
    onopentag(name, { colspan, rowspan }) {
      if (name === 'table') tables += 1;
      if (name === 'tr') {
        rows.push([]);
        column = 0;
      }
      if (INVISIBLE.test(name)) isVisible = false;
      if (LINE_BREAK.test(name)) append(' ');
      if (name !== 'td' && name !== 'th') return;
      while ((freeFrom[column] ?? 0) >= rows.length && column < freeFrom.length) column += 1;
      const end = column + Math.min(spanOf(colspan), TABLE_COLUMNS_MAX + 1);
      for (let at = column; at < end; at += 1) freeFrom[at] = rows.length - 1 + spanOf(rowspan);
      isInCell = true;
    },
    ontext: append,
    onclosetag(name) {
      if (INVISIBLE.test(name)) isVisible = true;
      if (LINE_BREAK.test(name)) append(' ');
      if (name === 'td' || name === 'th') isInCell = false;
    },
  });
  parser.end(html);
  if (tables !== 1 || freeFrom.length > TABLE_COLUMNS_MAX) return [];
  return rows.map((row) => freeFrom.map((_, at) => row[at]?.replaceAll(/\s+/g, ' ').trim() ?? ''));
}
