/** For tests that change what a killed peer has stored. */
import { join } from 'node:path';
import SqliteDatabase, { type Database } from 'better-sqlite3';
import { DATABASE_FILE } from '../main/peer/storage/file-names.ts';

/** The database of a data folder, without the store's checks. */
export function openStoredRows(folder: string): Database {
  return new SqliteDatabase(join(folder, DATABASE_FILE));
}
