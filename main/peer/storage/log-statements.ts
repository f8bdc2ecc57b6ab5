/** The prepared statements of `LogDatabase`. */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import { storedId } from './log-row.ts';
import { IS_ACT, IS_FILE } from './migrations/0006-indexes.ts';
import { IS_NOTE } from './migrations/0008-notes.ts';
import { IS_ADDITION } from './migrations/0009-reduced-pictures.ts';
import { PACKED, PACKED_HASH, PackedInsert, placeholders } from './packed-insert.ts';
import type { EntrySpan } from './write-codec.ts';

const LOG_COLUMNS = 'seq, epoch_number, epoch_leader, kind, id, author, after, sent_at, body, hash';

export interface LogStatements {
  readonly begin: SqlStatement;
  readonly commit: SqlStatement;
  readonly rollback: SqlStatement;
  readonly insertEntries: PackedInsert<EntrySpan>;
  readonly cut: SqlStatement;
  readonly saveState: SqlStatement;
  readonly know: SqlStatement;
  readonly hasId: SqlStatement;
  readonly readOne: SqlStatement;
  readonly readVoters: SqlStatement;
  readonly readControlRecords: SqlStatement;
  readonly readFiles: SqlStatement;
  readonly readNotes: SqlStatement;
  readonly readListsAndChanges: SqlStatement;
  readonly readAdditions: SqlStatement;
}

export function prepareLogStatements(db: SqlDatabase): LogStatements {
  const [seq, kind] = ['column5', 'column8'];
  const columns = {
    ...PACKED,
    seq,
    epoch_number: 'column6',
    epoch_leader: 'column7',
    kind,
    id: storedId({ id: PACKED.id, kind, seq }),
    hash: PACKED_HASH,
  };
  return {
    begin: db.prepare('BEGIN IMMEDIATE'),
    commit: db.prepare('COMMIT'),
    rollback: db.prepare('ROLLBACK'),
    insertEntries: new PackedInsert(db, { table: 'log', width: 8, columns }),
    cut: db.prepare('DELETE FROM log WHERE seq > ?'),
    saveState: db.prepare(
      'UPDATE state SET mark = ?, promised_number = ?, promised_leader = ?, last_own = ?, seal = ?',
    ),
    know: db.prepare(
      `INSERT INTO known (key, id, name, address, bound, promised_number, promised_leader, nonce, crc)
       VALUES ${placeholders(9, 1)}
       ON CONFLICT (key) DO UPDATE SET id = excluded.id, name = excluded.name,
         address = excluded.address, bound = excluded.bound,
         promised_number = excluded.promised_number,
         promised_leader = excluded.promised_leader, nonce = excluded.nonce,
         crc = excluded.crc`,
    ),
    hasId: db.prepare('SELECT 1 FROM log WHERE id = ?').pluck(),
    readOne: db
      .prepare(`SELECT ${LOG_COLUMNS} FROM log WHERE id = ? AND kind = 0 AND seq BETWEEN ? AND ?`)
      .raw(),
    readVoters: db
      .prepare(`SELECT ${LOG_COLUMNS} FROM log WHERE kind = 1 AND seq BETWEEN ? AND ? ORDER BY seq`)
      .raw(),
    readControlRecords: db
      .prepare(
        `SELECT ${LOG_COLUMNS} FROM log INDEXED BY log_acts
         WHERE ${IS_ACT} AND seq BETWEEN ? AND ?
         ORDER BY seq`,
      )
      .raw(),
    readFiles: db
      .prepare(
        `SELECT ${LOG_COLUMNS} FROM log INDEXED BY log_files
         WHERE ${IS_FILE} AND seq BETWEEN ? AND ? ORDER BY seq`,
      )
      .raw(),
    readNotes: db
      .prepare(
        `SELECT ${LOG_COLUMNS} FROM log INDEXED BY log_notes
           WHERE ${IS_NOTE} AND seq BETWEEN ? AND ? ORDER BY seq`,
      )
      .raw(),
    readListsAndChanges: db
      .prepare(
        `SELECT ${LOG_COLUMNS} FROM log
           WHERE kind = 0 AND substr(body, 1, 1) IN (x'04', x'20', x'23', x'25')
           AND seq BETWEEN ? AND ? ORDER BY seq`,
      )
      .raw(),
    readAdditions: db
      .prepare(
        `SELECT ${LOG_COLUMNS} FROM log INDEXED BY log_edits
         WHERE ${IS_ADDITION} AND author = ? AND seq BETWEEN ? AND ?
         ORDER BY seq`,
      )
      .raw(),
  };
}
