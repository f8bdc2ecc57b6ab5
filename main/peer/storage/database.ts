/**
 * One data folder's SQLite database, synchronously: opening and checking it, applying batches of packed
 * writes in one transaction each, reading. Runs on the storage thread only. WAL with synchronous=FULL:
 * a commit that returned survives a power cut. The exclusive lock of the database file is what keeps a
 * second process out; the system takes it back however this one ends.
 */
import SqliteDatabase from 'better-sqlite3';
import type { Database, Statement } from 'better-sqlite3';
import { chmodSync, closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../../shared/assert.ts';
import type { NodeError, Seq } from '../../../shared/model.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { framedBytes } from '../../../shared/protocol/wire/entry-codec.ts';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import { DELETION } from '../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import { addonError } from '../../platform/sqlite/addon-error.ts';
import { Checkpointer } from './checkpointer.ts';
import { checkChain, checkPages, checkRecent, checkRows, checkState } from './integrity-check.ts';
import { Eraser } from './eraser.ts';
import {
  JOURNAL_BYTES,
  readJournal,
  removeJournal,
  writesIn,
} from '../../platform/sqlite/legacy-journal.ts';
import { type LogRow, MESSAGE, storedId, wholeRow } from './log-row.ts';
import type {
  EntryRange,
  FolderMetadata,
  Staleness,
  StoredGroup,
  TailLimits,
} from './log-store.ts';
import { migrate, SCHEMA_VERSION, schemaVersion, UNRELEASED } from './migrations/index.ts';
import { PendingTable } from './pending-table.ts';
import { knowsLocks, withoutLocks } from '../../platform/sqlite/file-locks.ts';
import { DATABASE_FILE, diskError, OpenFiles, vanished } from '../../platform/sqlite/data-files.ts';
import { sealOf, type StateRow } from './state-row.ts';
import { PACKED, PACKED_HASH, PackedInsert, placeholders } from './statements.ts';
import { loadStored, type PackedStored } from './stored-state.ts';
import { walBeside, walDamage } from '../../platform/sqlite/wal-check.ts';
import {
  bodyAt,
  crcOfKnown,
  type EntryPlace,
  type MessagePlace,
  type OpSink,
  packIds,
  packRow,
  unpackMessage,
  unpackOps,
} from './write-codec.ts';
import { IS_ACT, IS_ADDITION, IS_FILE } from './migrations/0006-indexes.ts';

/** Page cache, KiB: writes touch the ends of three trees only. */
const CACHE_KIB = 2_048;

/**
 * How long to wait for the lock, milliseconds: a process that was killed holds it until the system has
 * cleaned up after it.
 */
export const LOCK_WAIT_MS = 1_500;

/** Looks at a write-ahead log that seems damaged, and the pause between them, milliseconds. */
const WAL_LOOKS = 3;
const WAL_LOOK_MS = 50;

const LOG_COLUMNS = 'seq, epoch_number, epoch_leader, kind, id, author, after, sent_at, body, hash';

/**
 * The core keeps only the newest ids in memory. So an old message that a leader orders once more is noticed here. It is
 * not stored.
 */
const REPEATED: NodeError = {
  code: 'DIVERGED',
  message:
    'The leader has given an old message a second number, so its program is damaged or lies. Nothing of that is stored: ' +
    'open the group again.',
  fatal: true,
};

interface Statements {
  readonly begin: Statement;
  readonly commit: Statement;
  readonly rollback: Statement;
  readonly insertEntries: PackedInsert<EntryPlace>;
  readonly cut: Statement;
  readonly saveState: Statement;
  readonly know: Statement;
  readonly hasId: Statement;
  readonly readOne: Statement;
  readonly readFrom: Statement;
  readonly readVoters: Statement;
  readonly readActs: Statement;
  readonly readFiles: Statement;
  readonly readEdits: Statement;
}

/** An open database. */
export class LogDatabase {
  readonly #db: Database;
  readonly #folder: string;
  readonly #files: OpenFiles;
  readonly #run: Statements;
  readonly #checkpointer: Checkpointer;
  readonly #pending: PendingTable;
  /** Keys of the peers that are known, hex. */
  readonly #known: Set<string>;
  readonly #writer = new ByteWriter();
  readonly #sink: OpSink;
  readonly #state: StateRow;
  #lastSeq: number;
  /** Null until the group is known. */
  #eraser: Eraser | null = null;
  #hasTraces = false;

  private constructor(db: Database, folder: string) {
    this.#db = db;
    this.#folder = folder;
    this.#files = new OpenFiles(folder);
    this.#run = prepare(db);
    this.#checkpointer = new Checkpointer(db);
    this.#state = db.prepare('SELECT * FROM state').get() as StateRow;
    this.#lastSeq = (db.prepare('SELECT max(seq) FROM log').pluck().get() as number | null) ?? 0;
    this.#pending = new PendingTable(db);
    if (this.#state.group_id !== null) {
      this.#eraser = new Eraser(db, this.#state.group_id, this.#pending);
    }
    this.#known = new Set(
      db.prepare('SELECT lower(hex(key)) FROM known').pluck().all() as string[],
    );
    this.#sink = {
      cut: (after) => this.#cut(after),
      append: (packed, entries) => this.#append(packed, entries),
      addPending: (packed, messages, at) => this.#addPending(packed, messages, at),
      promise: (number, leader) => {
        this.#state.promised_number = number;
        this.#state.promised_leader = leader;
      },
      mark: (seq) => {
        this.#state.mark = seq;
      },
      lastOwn: (id) => {
        // A copy, so that the memory of the packed write can be freed.
        this.#state.last_own = Buffer.from(id);
      },
      know: (peer) => this.#know(peer),
    };
  }

  /**
   * Opens the database of a folder, making both if they are new, and checks what must be right before
   * anything is built on it. Codes: BAD_OPTION, DATA_IN_USE, CORRUPT, VERSION, DISK, INCOMPLETE.
   * `walBefore`: what lay beside the database, if the caller has opened and closed it since.
   */
  static open(
    folder: string,
    walBefore?: ReturnType<typeof walBeside>,
  ): Result<LogDatabase, NodeError> {
    const missing = addonError();
    if (missing !== null) return err(missing);
    let db: Database | null = null;
    try {
      makePrivateFolder(folder);
      const file = join(folder, DATABASE_FILE);
      const torn = lastingWalDamage(file);
      if (torn !== null) return err(corrupt(folder, torn));
      const wal = walBefore ?? walBeside(file);
      keepPrivate(file);
      db = new SqliteDatabase(file, { timeout: LOCK_WAIT_MS });
      configure(db);
      const otherVersion = objectionTo(schemaVersion(db), folder);
      if (otherVersion !== null) {
        db.close();
        return err(otherVersion);
      }
      // The remains of a crash must not stand in the write-ahead log behind what is written next, in the same
      // generation. That would look like damage.
      db.pragma('wal_checkpoint(TRUNCATE)');
      migrate(db);
      const damage = checkState(db) ?? checkRows(db) ?? checkRecent(db) ?? checkPages(db);
      const opened =
        damage === null ? new LogDatabase(db, folder).#recover(wal) : err(corrupt(folder, damage));
      if (!opened.ok) db.close();
      return opened;
    } catch (error) {
      db?.close();
      return err(openingError(error, folder));
    }
  }

  /**
   * Replays the journal of an older layout, and marks the folder as stale if a file with acknowledged writes is missing.
   * One transaction does both and clears the journal's key, so after a crash the journal is replayed whole or not again.
   */
  #recover(wal: ReturnType<typeof walBeside>): Result<LogDatabase, NodeError> {
    const { journal_key: key, needs_wal } = this.#state;
    const journal = key === null ? null : readJournal(this.#folder);
    const writes = key === null || journal === null ? ok([]) : writesIn(journal, key);
    if (!writes.ok) return err(corrupt(this.#folder, writes.error));
    let stale: Staleness | null = null;
    if (needs_wal !== 0 && wal !== 'written') stale = 'no-wal';
    // A peer that closed its database has left no write-ahead log, and nothing in the journal alone.
    if (journal !== null && journal.length < JOURNAL_BYTES && wal !== 'none') stale = 'no-journal';
    if (key !== null || needs_wal !== 0) {
      const failure = this.#commit(() => {
        for (const packed of writes.value) this.apply(packed);
        this.#db.exec('UPDATE state SET journal_key = NULL, needs_wal = 0');
        this.#state.journal_key = null;
        if (stale !== null) this.markStale(stale);
      });
      if (failure !== null) return err(failure);
    }
    removeJournal(this.#folder);
    return ok(this);
  }

  /** Verifies every entry, which takes as long as reading them all; null if nothing is wrong. */
  checkWholeLog(): NodeError | null {
    const damage = this.#lastSeq === 0 ? null : checkChain(this.#db, 1, this.#lastSeq);
    return damage === null ? null : corrupt(this.#folder, damage);
  }

  /** Why this folder may lack acknowledged writes; null if it lacks none. */
  get stale(): Staleness | null {
    return this.#state.stale;
  }

  /** What the folder holds, with the end of the log. */
  load(limits: TailLimits): Result<PackedStored, NodeError> {
    try {
      return ok(loadStored(this.#db, limits));
    } catch (error) {
      return err(readingError(error, this.#folder));
    }
  }

  /** The background check reads through this, with a statement of its own. */
  get handle(): Database {
    return this.#db;
  }

  /** Highest seq in the log. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  /** Something was erased and can still be read in the write-ahead log, until the next {@link checkpoint}. */
  get hasTraces(): boolean {
    return this.#hasTraces;
  }

  /** Does everything in `work` in one transaction that is durable afterwards, or nothing of it. */
  transaction(work: () => void): NodeError | null {
    try {
      this.#checkpointer.beforeWrite();
    } catch (error) {
      return storageError(error, this.#folder);
    }
    return this.#commit(work);
  }

  #commit(work: () => void): NodeError | null {
    const { begin, commit, rollback, saveState } = this.#run;
    try {
      begin.run();
      work();
      const { last_own, mark, promised_leader, promised_number } = this.#state;
      saveState.run(mark, promised_number, promised_leader, last_own, this.#seal());
      commit.run();
      return this.#files.areThere() ? null : vanished(this.#folder);
    } catch (error) {
      if (this.#db.inTransaction) rollback.run();
      if ((error as { code?: unknown }).code === 'SQLITE_CONSTRAINT_UNIQUE') return REPEATED;
      return storageError(error, this.#folder);
    }
  }

  /** Applies packed operations; inside {@link transaction} only. */
  apply(packed: Buffer): void {
    unpackOps(packed, this.#sink);
  }

  /** Notes why this folder may lack acknowledged writes, or with null that it lacks none; inside {@link transaction} only. */
  markStale(stale: Staleness | null): void {
    this.#state.stale = stale;
    this.#db.prepare('UPDATE state SET stale = ?').run(stale);
  }

  /** Replaces the facts; inside {@link transaction} only. */
  saveFacts(facts: FolderMetadata): void {
    const state = this.#state;
    state.self_id = facts.selfId;
    state.identity_seed = Buffer.from(facts.privateKey);
    // The seal covers the facts as the database gives them back.
    state.name = Buffer.from(facts.name).toString();
    state.host = Buffer.from(facts.host).toString();
    state.port = facts.port;
    state.anywhere = Number(facts.anywhere);
    state.created_at = facts.createdAt;
    this.markStale(facts.stale ?? null);
    this.#db
      .prepare(
        `UPDATE state SET self_id = ?, identity_seed = ?, name = ?, host = ?, port = ?,
         anywhere = ?, created_at = ?`,
      )
      .run(
        state.self_id,
        state.identity_seed,
        state.name,
        state.host,
        state.port,
        state.anywhere,
        state.created_at,
      );
  }

  /**
   * Names the group; inside {@link transaction} only. `keep`: entries after it are not final any more, because the group
   * has gone on from there.
   */
  saveGroup(group: StoredGroup, keep: Seq | null = null): void {
    const state = this.#state;
    state.mark = keep ?? state.mark;
    state.group_id = Buffer.from(group.id);
    state.group_roots = Buffer.from(group.roots);
    state.credentials = Buffer.from(group.credentials);
    this.#db
      .prepare('UPDATE state SET mark = ?, group_id = ?, group_roots = ?, credentials = ?')
      .run(state.mark, state.group_id, state.group_roots, state.credentials);
    this.#eraser = new Eraser(this.#db, state.group_id, this.#pending);
  }

  /** Those of the packed ids that are in the log, packed. */
  findIds(packed: Buffer): Uint8Array {
    const w = this.#writer;
    w.reset();
    for (let at = 0; at < packed.length; at += UUID_BYTES) {
      const id = packed.subarray(at, at + UUID_BYTES);
      if (this.#run.hasId.get(id) !== undefined) w.bytes(id);
    }
    return w.take();
  }

  /** Packed entries of the range. */
  readEntries({ from, to, only, bytesMax }: EntryRange): Uint8Array {
    const w = this.#writer;
    w.reset();
    let first = true;
    let bytes = 0;
    for (const row of this.#rowsIn(from, to, only)) {
      bytes += framedBytes(wholeRow(row)[8]);
      if (bytes > bytesMax && !first) break;
      packRow(w, row);
      first = false;
    }
    return w.take();
  }

  #rowsIn(from: Seq, to: Seq, only: EntryRange['only']): IterableIterator<LogRow> {
    const { readActs, readEdits, readFiles, readFrom, readOne, readVoters } = this.#run;
    const rowsBy = (): IterableIterator<unknown> => {
      if (only === undefined) return readFrom.iterate(from, to);
      if (only === 'acts') return readActs.iterate(from, to);
      if (only === 'voters') return readVoters.iterate(from, to);
      if (only === 'files') return readFiles.iterate(from, to);
      if ('message' in only) return readOne.iterate(packIds([only.message]), from, to);
      return readEdits.iterate(Buffer.from(only.editsBy, 'hex'), from, to);
    };
    return rowsBy() as IterableIterator<LogRow>;
  }

  /**
   * Copies the write-ahead log into the database. The identity of this peer and its group must not depend on one file
   * that is made and removed all the time. Does nothing while the file is pinned.
   */
  checkpoint(): NodeError | null {
    try {
      if (this.#checkpointer.isPaused) return null;
      this.#checkpointer.truncate();
      this.#hasTraces = false;
      return null;
    } catch (error) {
      return storageError(error, this.#folder);
    }
  }

  /** While it is pinned, the database file does not change, and writes stay in the write-ahead log (backup.ts). */
  setPinned(isPinned: boolean): void {
    this.#checkpointer.isPaused = isPinned;
  }

  close(): void {
    this.#db.close();
  }

  #append(packed: Buffer, entries: readonly EntryPlace[]): void {
    for (const entry of entries) {
      this.#lastSeq++;
      assert(entry[4] === this.#lastSeq, 'stored entries have no gap');
    }
    this.#run.insertEntries.run(packed, entries);
    if (this.#pending.size > 0) this.#pending.remove(packed, entries);
    for (const entry of entries) if (entry[7] === MESSAGE) this.#deleteIfAsked(packed, entry);
  }

  #addPending(packed: Buffer, messages: readonly MessagePlace[], at: 'front' | 'back'): void {
    this.#pending.add(packed, messages, at);
    for (const message of messages) this.#deleteIfAsked(packed, message);
  }

  #deleteIfAsked(packed: Buffer, place: MessagePlace | EntryPlace): void {
    if (place[3] === 0 || packed[bodyAt(place)] !== DELETION) return;
    if (this.#eraser?.carryOut(unpackMessage(packed, place)) === true) this.#hasTraces = true;
  }

  #cut(after: number): void {
    assert(after >= this.#state.mark, 'final entries are never cut');
    this.#run.cut.run(after);
    this.#lastSeq = Math.min(this.#lastSeq, after);
  }

  #seal(): Buffer {
    return sealOf(this.#state, { pending: this.#pending.size, known: this.#known.size });
  }

  #know(peer: KnownPeer): void {
    const { member, bound, promised, nonce } = peer;
    this.#known.add(member.key);
    this.#run.know.run(
      Buffer.from(member.key, 'hex'),
      member.id,
      member.name,
      member.address,
      bound ? 1 : 0,
      promised.number,
      promised.leader,
      nonce,
      crcOfKnown(peer),
    );
  }
}

/**
 * The damage that several looks agree on. Another process may be writing to this folder while we read: then each look
 * finds something wrong at another place.
 */
export function lastingWalDamage(file: string): string | null {
  const damage = walDamage(file);
  for (let look = 1; damage !== null && look < WAL_LOOKS; look++) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAL_LOOK_MS);
    if (walDamage(file) !== damage) return null;
  }
  return damage;
}

/** The database holds the keys of peer and group: nobody else may read it, whatever folder it lies in. */
function keepPrivate(file: string): void {
  closeSync(openSync(file, 'a', 0o600));
  chmodSync(file, 0o600);
}

/** Takes the lock, and makes every commit durable. */
export function configure(db: Database): void {
  // Before the first access: the WAL index then lives in memory, and the lock is taken for good.
  db.pragma('locking_mode = EXCLUSIVE');
  db.pragma('journal_mode = WAL');
  db.pragma('synchronous = FULL');
  // A plain fsync on macOS stops at the drive's cache.
  db.pragma('fullfsync = ON');
  db.pragma('checkpoint_fullfsync = ON');
  // checkpointer.ts makes the checkpoints.
  db.pragma('wal_autocheckpoint = 0');
  db.pragma(`cache_size = -${CACHE_KIB}`);
  db.pragma('trusted_schema = OFF');
  // What is deleted is gone from the file, too.
  db.pragma('secure_delete = ON');
}

function prepare(db: Database): Statements {
  const [seq, kind] = ['column5', 'column8'];
  const columns = {
    ...{ ...PACKED, seq, epoch_number: 'column6', epoch_leader: 'column7', kind },
    ...{ id: storedId({ id: PACKED.id, kind, seq }), hash: PACKED_HASH },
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
    readFrom: db
      .prepare(`SELECT ${LOG_COLUMNS} FROM log WHERE seq BETWEEN ? AND ? ORDER BY seq`)
      .raw(),
    readVoters: db
      .prepare(`SELECT ${LOG_COLUMNS} FROM log WHERE kind = 1 AND seq BETWEEN ? AND ? ORDER BY seq`)
      .raw(),
    readActs: db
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
    readEdits: db
      .prepare(
        `SELECT ${LOG_COLUMNS} FROM log INDEXED BY log_edits
         WHERE ${IS_ADDITION} AND author = ? AND seq BETWEEN ? AND ?
         ORDER BY seq`,
      )
      .raw(),
  };
}

/** Why this program cannot use a database with that layout number; null if it can. */
function objectionTo(version: number, folder: string): NodeError | null {
  const isOlder = version > 0 && version <= UNRELEASED;
  if (!isOlder && version <= SCHEMA_VERSION) return null;
  const message = isOlder
    ? `The data in ${folder} was written by a Lockstep from before the first release, which this one ` +
      'cannot read. Join the group again in a new folder.'
    : `The data in ${folder} was written by a newer Lockstep. Update Lockstep to open it.`;
  return { code: 'VERSION', message, fatal: true };
}

/** The error for damaged data, with what a person can do about it. */
export function corrupt(folder: string, detail: string): NodeError {
  return {
    code: 'CORRUPT',
    message:
      `The data in ${folder} is damaged (${detail}). Keep the folder, because somebody may be able to repair it, and ` +
      'join the group again in a new one, with a new id: the other peers have the whole history.',
    fatal: true,
  };
}

/** What the system says of a path where this user can keep nothing, whatever the state of the disk. */
const WRONG_PLACE =
  /^(ENOENT|ENOTDIR|EACCES|EPERM|EROFS|ELOOP|ENAMETOOLONG|EISDIR|SQLITE_(CANTOPEN|READONLY)\w*)$/;

/** What SQLite says when it does not get a lock, whatever the reason. */
const NOT_LOCKED = /^SQLITE_(BUSY|LOCKED|PROTOCOL|IOERR_\w*LOCK)/;

/** {@link readingError}, or that the folder is no place for data. */
export function openingError(error: unknown, folder: string): NodeError {
  const code = codeOf(error) ?? '';
  if (NOT_LOCKED.test(code) && !knowsLocks(folder)) return withoutLocks(folder);
  if (!WRONG_PLACE.test(code)) return readingError(error, folder);
  return {
    code: 'BAD_OPTION',
    message:
      `The data folder ${folder} cannot be used (${(error as Error).message}). ` +
      'Name another one with --data, or change its permissions.',
    fatal: true,
  };
}

/**
 * The error for an exception while what is stored is checked or loaded. One of our own is damage, too: a
 * statement that does not fit the tables, or a value that no column may have.
 */
export function readingError(error: unknown, folder: string): NodeError {
  if (codeOf(error) !== null) return storageError(error, folder);
  return corrupt(folder, `it cannot be read: ${(error as Error).message}`);
}

/** What the system or SQLite says of file and disk; null for an exception that our own code made. */
function codeOf(error: unknown): string | null {
  const { code } = error as { code?: unknown };
  if (typeof code !== 'string' || code === '') return null;
  return /^(ERR_|SQLITE_(CONSTRAINT|MISUSE|RANGE|ERROR$|MISMATCH))/.test(code) ? null : code;
}

/** What an exception of SQLite or the file system means for a person; anything else is our bug. */
export function storageError(error: unknown, folder: string): NodeError {
  const code = codeOf(error);
  const { message } = error as Error;
  if (code === null) throw error;
  if (/^SQLITE_(BUSY|LOCKED|PROTOCOL)/.test(code)) {
    return {
      code: 'DATA_IN_USE',
      message: `Another process uses the data in ${folder}. Only one peer may run on a data folder.`,
      fatal: true,
    };
  }
  if (/^SQLITE_(CORRUPT|NOTADB|FORMAT)/.test(code)) return corrupt(folder, message);
  return diskError(folder, `${code}: ${message}`);
}
