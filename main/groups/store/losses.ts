/**
 * Which tables have lost rows. A loss is itself a row until the table's fail-safe has replaced it in one commit, because a table's code may
 * be loaded only in a later run.
 */
import type { RowDamage } from '#platform/rows';
import { textOf, type UserStore, VERSION_TABLE } from './user-store.ts';

/** By table: true while it awaits its fail-safe. The key {@link ANY} stands for each table that has no row here. */
const LOSSES = 'losses';
const ANY = '*';
/** What is left of damaged rows, by `TABLE/KEY`. Nothing reads it: it is kept for a repair by hand. */
const REMAINS = 'remains';

/** The store's own tables, which no backup carries. */
export const INTERNAL_TABLES: readonly string[] = [LOSSES, REMAINS, VERSION_TABLE];

export function hasLostRows(store: UserStore, table: string): boolean {
  const cell = store.cells(LOSSES).get(table) ?? store.cells(LOSSES).get(ANY);
  return cell !== undefined && textOf(cell) === 'true';
}

export function markLost(store: UserStore, table: string): void {
  store.put(LOSSES, table, { value: true });
}

export function clearLoss(store: UserStore, table: string): void {
  if (!hasLostRows(store, table)) return;
  store.put(LOSSES, table, store.cells(LOSSES).has(ANY) ? { value: false } : undefined);
}

/** Whether a table that has never been declared counts as lost. */
export function hasLostUnknownTables(store: UserStore): boolean {
  return hasLostRows(store, ANY);
}

/** Marks every table as lost, also those whose names the store doesn't know. The `known` ones stay as they are. */
export function markUnknownTablesLost(store: UserStore, known: readonly string[]): void {
  const intact = known.filter((table) => !hasLostRows(store, table));
  for (const table of [ANY, ...store.cells(LOSSES).keys()]) markLost(store, table);
  for (const table of intact) clearLoss(store, table);
}

/** The tables that have rows, or a mark that says whether they have lost any. Sorted by name. */
export function usedTables(store: UserStore): string[] {
  const filled = store.tableNames.filter((table) => store.cells(table).size > 0);
  const all = new Set([...filled, ...store.cells(LOSSES).keys()]);
  return [...all].filter((table) => table !== ANY).sort();
}

export function recordDamage(store: UserStore, { remains, tables }: RowDamage): void {
  store.logger.warn('store-damaged', { tables: String(tables) });
  const isUnknown = tables === 'unknown' || tables.includes(LOSSES);
  if (isUnknown) markUnknownTablesLost(store, []);
  else for (const table of tables) markLost(store, table);
  for (const [table, key, value] of remains) store.put(REMAINS, `${table}/${key}`, { value });
}

/** Takes a row whose content is invalid out of its table. */
export function setAside(store: UserStore, table: string, key: string): void {
  const cell = store.cells(table).get(key);
  store.put(REMAINS, `${table}/${key}`, cell && { value: textOf(cell) });
  store.put(table, key, undefined);
  markLost(store, table);
}

export function dropRemains(store: UserStore, table: string): void {
  for (const key of store.cells(REMAINS).keys())
    if (key.startsWith(`${table}/`)) store.put(REMAINS, key, undefined);
}

export function hasWarnedOf({ damage }: UserStore, about: string): boolean {
  return damage.warnings.some((warning) => warning.about === about);
}

/** Tells the user, once for each subject. `about` selects the text that says what is lost. */
export function warnOfDamage(store: UserStore, about: string): void {
  if (hasWarnedOf(store, about)) return;
  store.logger.warn('state-damaged', { about });
  const message = `Stored data is damaged or unreadable (${about}). The app goes on without it.`;
  store.damage.report({ code: 'DAMAGED', message, fatal: false, about });
}

/** Whether a table has or had rows. It needs none of the code of the table's service. */
export function isInUse(store: UserStore, table: string): boolean {
  return store.cells(table).size > 0 || hasLostRows(store, table);
}
