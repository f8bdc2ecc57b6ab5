/** Reads, edits and damages what a data root has on its disk. */
import SqliteDatabase from 'better-sqlite3';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { backupFilesOf, readSettings } from '../data-root.ts';
import type { SettingsContent } from '../settings-schema.ts';
import { TABLES_FILE, tablesFileSchema } from '../tables-file.ts';
import * as v from 'valibot';

export function storedSettings(root: string): SettingsContent {
  return readSettings(root).content;
}

/** The JSON of a table in a backup, such as `direct`; empty if it has no rows, and `null` if it has lost any. */
export function storedText(root: string, table: string): string {
  const backup = backupFilesOf(root);
  const others = JSON.parse(backup.get(TABLES_FILE) ?? '{"tables":[]}') as unknown;
  const other = v.parse(tablesFileSchema, others).tables.find(({ name }) => name === table);
  if (other === undefined) return backup.get(`groups/${table}.json`) ?? '';
  return JSON.stringify(other.hasLostRows === true ? null : Object.fromEntries(other.rows));
}

/** Replaces a service's table at the next start. */
export function stageText(root: string, table: string, text: string): void {
  mkdirSync(join(root, 'groups'), { recursive: true });
  writeFileSync(join(root, 'groups', `${table}.json`), text);
}

/** The names of the files at the top of a data root that have these bytes anywhere. */
export function filesWith(root: string, text: string): readonly string[] {
  return readdirSync(root, { withFileTypes: true })
    .filter((entry) => entry.isFile() && readFileSync(join(root, entry.name)).includes(text))
    .map(({ name }) => name);
}

/** Changes a row's text behind its checksum. */
export function damageRow(root: string, table: string, key = ''): void {
  const db = new SqliteDatabase(join(root, 'user.db'));
  const update = db.prepare("UPDATE rows SET text = text || ' ' WHERE id = ?");
  const { changes } = update.run(JSON.stringify([table, key]));
  db.close();
  if (changes !== 1) throw new Error(`${table} has no row “${key}”`);
}
