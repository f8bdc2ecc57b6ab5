/** Turns a copy of a log into a backup. */
import { sql } from '#platform/sql';
import type { PeerError } from '../../shared/model.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { LogDatabase } from '../peer/storage/database.ts';
import type { Staleness } from '../peer/storage/log-store.ts';
import { readingError } from '../peer/storage/storage-errors.ts';

/**
 * Checks a copied database and its whole hash chain, and marks it as stale, so that a peer restored from it is not a quorum by itself
 * (S12 in shared/protocol/README.md). Returns the source's own staleness, if any.
 */
export function markAsBackup(
  folder: string,
  opening = sql.openLog(folder),
): Result<Staleness | null, PeerError> {
  const opened = LogDatabase.open(folder, opening);
  if (!opened.ok) return opened;
  const db = opened.value;
  try {
    const { stale } = db;
    const failure =
      db.checkWholeLog() ?? db.transaction(() => db.markStale('backup')) ?? db.checkpoint();
    return failure === null ? ok(stale) : err(failure);
  } catch (error) {
    return err(readingError(error, folder));
  } finally {
    db.close();
  }
}
