/**
 * `stale`: why this folder may lack writes that its peer has acknowledged; null if nothing says so.
 * `needs_wal`: 1 in the database file and 0 in its write-ahead log, so that a missing log shows (checkpointer.ts).
 */
export const copiesMigration = `
ALTER TABLE state ADD COLUMN stale TEXT;
ALTER TABLE state ADD COLUMN needs_wal INTEGER NOT NULL DEFAULT 0;
`;
