/** The prepared statements of `LogDatabase`. */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import { TAPS_REMEMBERED } from '../../../shared/taps.ts';
import { LOG_COLUMNS, storedId } from './log-row.ts';
import { IS_FILE } from './migrations/0019-placed-files.ts';
import { IS_NOTE } from './migrations/0008-notes.ts';
import { IS_REPLAYED } from './migrations/0016-replayed-records.ts';
import { IS_ADDITION } from './migrations/0018-series.ts';
import { EXPIRY, IS_DELETED, IS_EXPIRED } from './migrations/0020-expiries.ts';
import { PACKED, PACKED_HASH, PackedInsert, placeholders } from './packed-insert.ts';
import type { EntrySpan } from './write-codec.ts';

export type LogStatements = Readonly<ReturnType<typeof prepareLogStatements>>;

export function prepareLogStatements(db: SqlDatabase) {
  // SQLite gives each row the next seq. An entry that is no message is inserted alone, so `@seq` is its own.
  const columns = {
    ...PACKED,
    epoch_number: '@epochNumber',
    epoch_leader: '@epochLeader',
    kind: '@kind',
    id: storedId(PACKED.id, '@kind', '@seq'),
    hash: PACKED_HASH,
  };
  /** Reads the matching entries in a range of seqs. A partial index applies only if `where` repeats its condition exactly. */
  const select = (where: string, index?: string): SqlStatement => {
    const table = index === undefined ? 'log' : `log INDEXED BY ${index}`;
    const sql = `SELECT ${LOG_COLUMNS} FROM ${table} WHERE ${where} AND seq BETWEEN ? AND ? ORDER BY seq`;
    return db.prepare(sql).raw();
  };
  return {
    begin: db.prepare('BEGIN IMMEDIATE'),
    commit: db.prepare('COMMIT'),
    rollback: db.prepare('ROLLBACK'),
    insertEntries: new PackedInsert<EntrySpan>(db, { table: 'log', width: 4, columns }),
    /** A REPLACE fires none of the log's triggers. */
    replaceEntry: db.prepare(
      `REPLACE INTO log (${LOG_COLUMNS}) VALUES (@seq, @number, @leader, @kind,
         ${storedId('@id', '@kind', '@seq')}, @author, @after, @sentAt, @body, @hash)`,
    ),
    cut: db.prepare('DELETE FROM log WHERE seq > ?'),
    saveState: db.prepare(
      'UPDATE state SET mark = ?, promised_number = ?, promised_leader = ?, last_own = ?, seal = ?',
    ),
    saveKnownPeer: db.prepare(
      `INSERT INTO known (key, id, name, address, bound, promised_number, promised_leader, nonce, crc)
       VALUES ${placeholders(9, 1)}
       ON CONFLICT (key) DO UPDATE SET id = excluded.id, name = excluded.name,
         address = excluded.address, bound = excluded.bound,
         promised_number = excluded.promised_number,
         promised_leader = excluded.promised_leader, nonce = excluded.nonce,
         crc = excluded.crc`,
    ),
    saveTap: db.prepare('INSERT INTO taps (tap, message) VALUES (?, ?)'),
    forgetOldTaps: db.prepare(
      `DELETE FROM taps WHERE ord <= (SELECT max(ord) FROM taps) - ${TAPS_REMEMBERED}`,
    ),
    hasId: db.prepare('SELECT 1 FROM log WHERE id = ?').pluck(),
    readOne: select('id = ? AND kind = 0'),
    readAt: select('seq IN (SELECT value FROM json_each(?))'),
    readByKind: {
      voters: select('kind = 1'),
      'control-records': select(IS_REPLAYED, 'log_acts'),
      files: select(IS_FILE, 'log_files'),
      notes: select(IS_NOTE, 'log_notes'),
      tombstones: select(IS_DELETED, 'log_tombstones'),
      changes: select(
        "kind = 0 AND substr(body, 1, 1) IN (x'20', x'21', x'25', x'28', x'2a', x'3f', x'4e', x'5b', x'64')",
      ),
      'lists-and-changes': select(
        "kind = 0 AND substr(body, 1, 1) IN (x'04', x'08', x'20', x'23', x'25', x'28', x'2a')",
      ),
    },
    readPremature: select(`${IS_EXPIRED} AND ${EXPIRY} > ?`, 'log_expired'),
    readAdditions: select(`${IS_ADDITION} AND author = ?`, 'log_edits'),
  };
}
