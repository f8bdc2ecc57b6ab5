/** Keeps what a database erases out of the system's folder for temporary files. */

/**
 * A statement that may have to be undone copies each page before it changes it. By default, SQLite moves more than 64 KiB of such copies to a temporary
 * file, which it never overwrites. Each host calls this where it opens a connection. So a statement that drops or rewrites a table inside a
 * transaction holds a copy of that table in memory.
 */
export function keepJournalsInMemory(db: { exec(source: string): unknown }): void {
  db.exec('PRAGMA temp_store = MEMORY');
}
