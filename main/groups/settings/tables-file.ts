/** `groups/tables.json`: the entry of a backup with every table of the store that has no other file there. A table needs no code for it. */
import { parseJson } from '../../../shared/util/parse-json.ts';
import {
  clearLoss,
  hasLostRows,
  hasLostUnknownTables,
  markLost,
  markUnknownTablesLost,
  usedTables,
} from '../store/losses.ts';
import { textOf, type UserStore } from '../store/user-store.ts';
import * as v from 'valibot';

export const TABLES_FILE = 'groups/tables.json';

export const tablesFileSchema = v.object({
  tables: v.array(
    v.object({
      name: v.string(),
      rows: v.array(v.tuple([v.string(), v.unknown()])),
      hasLostRows: v.optional(v.boolean()),
    }),
  ),
  /** Any table that the backup lacks may have been lost. */
  isIncomplete: v.optional(v.boolean()),
});

type TablesFile = v.InferOutput<typeof tablesFileSchema>;

/** Null if it would say nothing. */
export function tablesFileOf(store: UserStore, except: readonly string[]): TablesFile | null {
  const tables = usedTables(store)
    .filter((name) => !except.includes(name))
    .map((name) => ({
      name,
      rows: [...store.cells(name)].map(([key, cell]): [string, unknown] => [
        key,
        parseJson(textOf(cell)),
      ]),
      hasLostRows: hasLostRows(store, name),
    }));
  const isIncomplete = hasLostUnknownTables(store);
  return tables.length > 0 || isIncomplete ? { tables, isIncomplete } : null;
}

/**
 * Replaces the tables that the file has, except the `reserved` ones. If it is damaged, every table counts as lost, except those and the
 * ones that have `ownFiles`. Call it within a scope of the store.
 */
export function enterTablesFile(
  store: UserStore,
  json: unknown,
  { ownFiles, reserved }: Readonly<Record<'ownFiles' | 'reserved', readonly string[]>>,
): void {
  const { isIncomplete, tables } = v.is(tablesFileSchema, json)
    ? json
    : { tables: [], isIncomplete: true };
  if (isIncomplete === true) markUnknownTablesLost(store, [...ownFiles, ...reserved]);
  for (const table of tables.filter(({ name }) => !reserved.includes(name))) {
    replaceRows(store, table.name, table.rows);
    if (table.hasLostRows === true) markLost(store, table.name);
  }
}

/** Also ends a loss of the table's earlier rows. */
export function replaceRows(
  store: UserStore,
  table: string,
  rows: Iterable<readonly [key: number | string, value: unknown]>,
): void {
  for (const key of store.cells(table).keys()) store.put(table, key, undefined);
  for (const [key, value] of rows)
    store.put(table, String(key), { text: JSON.stringify(value ?? null) });
  clearLoss(store, table);
}
