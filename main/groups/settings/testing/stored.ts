/** Reads, edits and damages what a data root has on its disk. */
import SqliteDatabase from 'better-sqlite3';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { backupFilesOf, readSettings } from '../data-root.ts';
import type { SettingsContent } from '../settings-schema.ts';

export function storedSettings(root: string): SettingsContent {
  return readSettings(root).content;
}

/** The JSON of a service's table, such as `direct`; empty if it has no rows. */
export function storedText(root: string, table: string): string {
  return backupFilesOf(root).get(`groups/${table}.json`) ?? '';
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
