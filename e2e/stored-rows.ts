/** For tests that change what a killed peer has stored. */
import { join } from 'node:path';
import SqliteDatabase, { type Database } from 'better-sqlite3';
import { LogDatabase } from '../main/storage/database.ts';
import { DATABASE_FILE } from '../main/storage/place.ts';

/** The database of a data folder, with all its rows. A killed peer may have left the last ones in its journal. */
export function openStoredRows(folder: string): Database {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) throw new Error(opened.error.message);
  opened.value.close();
  return new SqliteDatabase(join(folder, DATABASE_FILE));
}
