/** Opens the connections to every database that holds text. */
import SqliteDatabase from 'better-sqlite3';
import { keepJournalsInMemory } from '../../util/sql-journals.ts';

export function openConnection(
  file: string,
  options?: SqliteDatabase.Options,
): SqliteDatabase.Database {
  const db = new SqliteDatabase(file, options);
  keepJournalsInMemory(db);
  return db;
}
