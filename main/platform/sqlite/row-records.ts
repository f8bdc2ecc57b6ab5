/**
 * Checks the records of the file of rows. A checksum shows that a record has changed, and the census, which counts each table's rows, that
 * one is missing.
 */
import { crc32 } from 'node:zlib';
import type { Row, StoredRows } from '../../peer/platform/rows.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';

/** The columns `id`, `pad`, `text` and `sum`, or garbage. */
type RowRecord = readonly unknown[];

export const CENSUS_ID = 'census';

export function idOf(table: string, key: string): string {
  return JSON.stringify([table, key]);
}

export function sumOf(id: string, text: string): number {
  return crc32(id + text);
}

function isIntact([id, , text, sum]: RowRecord): boolean {
  return typeof id === 'string' && typeof text === 'string' && sum === sumOf(id, text);
}

function rowsOf(records: readonly RowRecord[]): Row[] {
  return [...new Map(records.map(([id, , text]) => [id, text]))].flatMap(([id, text]): Row[] => {
    const parts = typeof id === 'string' ? parseJson(id) : null;
    if (!Array.isArray(parts) || typeof text !== 'string') return [];
    return [[String(parts[0]), String(parts[1]), text]];
  });
}

/** Null if no copy of it is intact. */
export function censusIn(records: readonly RowRecord[]): Map<string, number> | null {
  const found = records.find((record) => record[0] === CENSUS_ID && isIntact(record));
  return found === undefined ? null : new Map(JSON.parse(String(found[2])) as [string, number][]);
}

/** `isFileSound`: SQLite has found no fault in the file's structure. */
export function storedRowsOf(records: readonly RowRecord[], isFileSound: boolean): StoredRows {
  const intact = new Set(records.filter(isIntact));
  const rows = rowsOf([...intact]);
  const census = censusIn(records);
  if (census === null) return { rows, damage: { tables: 'unknown', remains: [] } };
  for (const [table] of rows) census.set(table, (census.get(table) ?? 0) - 1);
  const tables = [...census].flatMap(([table, missing]) => (missing > 0 ? [table] : []));
  const broken = records.filter((record) => !intact.has(record));
  if (isFileSound && tables.length + broken.length === 0) return { rows, damage: null };
  const remains = rowsOf(broken).filter(([table]) => tables.includes(table));
  return { rows, damage: { tables, remains } };
}
