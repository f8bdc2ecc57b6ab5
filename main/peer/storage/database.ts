/**
 * The log's SQLite database in one data folder: migration, integrity checks and recovery at opening, then batches of packed
 * writes, one transaction each, and reads. All calls are synchronous; the storage server makes them.
 */
import { type LogFile, sql, type SqlDatabase } from '#platform/sql';
import type { PeerError, Seq } from '../../../shared/model.ts';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { framedBytes } from '../../../shared/protocol/wire/entry-codec.ts';
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import { dueTimeOf, expiredForm } from '../../../shared/record/expiry.ts';
import { DELETION } from '../../../shared/record/record-types.ts';
import { HEALTHY, type Recovery } from '../../../shared/recovery/recovery.ts';
import { assert } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { sha256 } from '../keys/identity.ts';
import { WalCheckpointer } from './wal-checkpointer.ts';
import { Eraser, expiryBytes } from './eraser.ts';
import { checkAtOpening, checkChain } from './integrity-check.ts';
import { ENTRY_KINDS, type LogRow, MESSAGE, validLogRow } from './log-row.ts';
import { type LogStatements, prepareLogStatements } from './log-statements.ts';
import type {
  EntryRange,
  FolderMetadata,
  Staleness,
  StoredGroup,
  TailLimits,
} from './log-store.ts';
import { migrate, SCHEMA_VERSION, schemaVersion, UNRELEASED } from './migrations/index.ts';
import { PendingTable } from './pending-table.ts';
import { RangeReader } from './range-reader.ts';
import { SpareState } from './spare-state.ts';
import { stateChecksumOf, type StateRow, STORED_NAT_TRAVERSAL } from './state-row.ts';
import { corrupt, readingError, storageError } from './storage-errors.ts';
import { loadLastSeq, loadStored, type PackedStoredState } from './stored-state.ts';
import {
  bodyAt,
  crcOfKnown,
  type EntrySpan,
  ERASE,
  EXPIRE,
  type MessageSpan,
  OP,
  packIds,
  packRow,
  readEntrySpan,
  readKnownPeer,
  readMessageSpan,
  readSpans,
  readTapReceipt,
  REPLACE,
  RESTORE,
  unpackEntries,
  unpackMessage,
} from './write-codec.ts';

/**
 * The core holds only the newest ids in memory, so an old message that a leader sequences a second time is first
 * detected here, by the unique index. The write is rolled back.
 */
const DUPLICATE_MESSAGE: PeerError = {
  code: 'DIVERGED',
  message:
    'The leader has given an old message a second number, so its program is damaged or lies. Nothing of that is stored: ' +
    'open the group again.',
  fatal: true,
};

export class LogDatabase {
  readonly #db: SqlDatabase;
  readonly #folder: string;
  readonly #checkFiles: () => PeerError | null;
  readonly #statements: LogStatements;
  readonly #ranges: RangeReader;
  readonly #checkpointer: WalCheckpointer;
  readonly #pending: PendingTable;
  readonly #spareState: SpareState;
  /** Public keys of the known peers, hex. */
  readonly #knownPeerKeys: Set<string>;
  readonly #writer = new ByteWriter();
  readonly #state: StateRow;
  #lastSeq: number;
  /** Null until the group is known. */
  #eraser: Eraser | null = null;
  #hasErasedDataInWal = false;
  /** See `StoredState.expiredFrom`. */
  #expiredFrom: number | null = null;

  private constructor(file: LogFile, folder: string) {
    const { db } = file;
    this.#db = db;
    this.#folder = folder;
    this.#checkFiles = file.watch();
    this.#statements = prepareLogStatements(db);
    this.#ranges = new RangeReader(db);
    this.#checkpointer = new WalCheckpointer(db);
    this.#state = db.prepare('SELECT * FROM state').get() as StateRow;
    this.#lastSeq = loadLastSeq(db);
    this.#pending = new PendingTable(db);
    this.#spareState = new SpareState(db);
    if (this.#state.group_id !== null) {
      this.#eraser = new Eraser(db, this.#state.group_id, this.#pending);
    }
    this.#knownPeerKeys = new Set(
      db.prepare('SELECT lower(hex(key)) FROM known').pluck().all() as string[],
    );
  }

  /**
   * Opens or creates the database of a folder, migrates it, and runs the checks that must pass before the peer relies on it.
   * Codes: BAD_OPTION, DATA_IN_USE, CORRUPT, VERSION, DISK, INCOMPLETE.
   */
  static open(folder: string, opening = sql.openLog(folder)): Result<LogDatabase, PeerError> {
    if (!opening.ok) return opening;
    const file = opening.value;
    const { db } = file;
    try {
      const otherVersion = versionError(schemaVersion(db), folder);
      if (otherVersion !== null) {
        db.close();
        return err(otherVersion);
      }
      // Frames torn by a crash must not remain behind new frames of the same WAL generation: the WAL check would report
      // that as corruption.
      db.pragma('wal_checkpoint(TRUNCATE)');
      migrate(db);
      const damage = checkAtOpening(db);
      const opened =
        damage === null
          ? new LogDatabase(file, folder).#recover(file)
          : err(corrupt(folder, damage));
      if (!opened.ok) db.close();
      return opened;
    } catch (error) {
      db.close();
      return err(file.openingError(error));
    }
  }

  /**
   * Replays the legacy journal, and marks the folder as stale if a file with acknowledged writes is missing. One
   * transaction does both and clears the journal's key, so the replay is atomic and never repeated.
   */
  #recover(file: LogFile): Result<LogDatabase, PeerError> {
    const { journal_key: key, needs_wal } = this.#state;
    const journal =
      key === null ? ok({ writes: [], isTruncated: false }) : file.readLegacyJournal(key);
    if (!journal.ok) return err(corrupt(this.#folder, journal.error));
    const { isTruncated, writes } = journal.value;
    let stale: Staleness | null = null;
    if (needs_wal !== 0 && file.wal !== 'written') stale = 'no-wal';
    // After a clean shutdown there is no WAL, and the journal has no writes that the database lacks.
    if (isTruncated && file.wal !== 'none') stale = 'no-journal';
    if (key !== null || needs_wal !== 0) {
      const failure = this.#commit(() => {
        for (const packed of writes) this.apply(packed);
        this.#updateState({ journal_key: null, needs_wal: 0 });
        if (stale !== null) this.markStale(stale);
      });
      if (failure !== null) return err(failure);
    }
    file.removeLegacyJournal();
    const failure = this.#eraseExpired(wallNow());
    return failure === null ? ok(this) : err(failure);
  }

  /** Erases what has expired while the folder was closed, before anything is read. */
  #eraseExpired(now: number): PeerError | null {
    const first = this.#eraser?.nextExpiry ?? Infinity;
    if (first <= now) this.#expiredFrom = first;
    let failure: PeerError | null = null;
    while (failure === null && (this.#eraser?.nextExpiry ?? Infinity) <= now)
      failure = this.transaction(() => this.#expire(now));
    return failure ?? (this.#hasErasedDataInWal ? this.checkpoint() : null);
  }

  #expire(now: number): void {
    this.#eraser?.expire(now);
    this.#hasErasedDataInWal = true;
  }

  /** `LogStore.nextExpiry`, packed; empty if there is none. */
  nextExpiry(): Uint8Array {
    const next = this.#eraser?.nextExpiry ?? Infinity;
    this.#writer.reset();
    if (next !== Infinity) this.#writer.u53(next);
    return this.#writer.take();
  }

  /** Verifies the whole hash chain, which reads every entry; null if it is intact. */
  checkWholeLog(): PeerError | null {
    const damage = this.#lastSeq === 0 ? null : checkChain(this.#db, 1, this.#lastSeq);
    return damage === null ? null : corrupt(this.#folder, damage);
  }

  /** Why this folder may lack acknowledged writes; null if it lacks none. */
  get stale(): Staleness | null {
    return this.#state.stale;
  }

  /** Loads the stored state, including the tail of the log. */
  load(limits: TailLimits): Result<PackedStoredState, PeerError> {
    try {
      const expiredFrom = this.#expiredFrom;
      return ok({ ...loadStored(this.#db, limits), ...(expiredFrom !== null && { expiredFrom }) });
    } catch (error) {
      return err(readingError(error, this.#folder));
    }
  }

  /** The connection, for the background integrity check. */
  get handle(): SqlDatabase {
    return this.#db;
  }

  /** Highest seq in the log. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  /** Erased data is still readable in the WAL, until the next {@link checkpoint}. */
  get hasErasedDataInWal(): boolean {
    return this.#hasErasedDataInWal;
  }

  /** Runs `work` in one atomic transaction, which is durable when this returns null. */
  transaction(work: () => void): PeerError | null {
    try {
      this.#checkpointer.beforeWrite();
    } catch (error) {
      return storageError(error, this.#folder);
    }
    return this.#commit(work);
  }

  #commit(work: () => void): PeerError | null {
    const { begin, commit, rollback, saveState } = this.#statements;
    try {
      begin.run();
      work();
      const { last_own, mark, promised_leader, promised_number } = this.#state;
      saveState.run(mark, promised_number, promised_leader, last_own, this.#stateChecksum());
      this.#spareState.refresh(this.#state);
      commit.run();
      return this.#checkFiles();
    } catch (error) {
      if (this.#db.inTransaction) rollback.run();
      if ((error as { code?: unknown }).code === 'SQLITE_CONSTRAINT_UNIQUE')
        return DUPLICATE_MESSAGE;
      return storageError(error, this.#folder);
    }
  }

  /** Applies packed operations; inside {@link transaction} only. */
  apply(packed: Uint8Array): void {
    const r = new ByteReader(packed);
    while (r.remaining > 0) this.#applyNext(r, packed);
    if (r.error !== null) throw new RangeError(`packed write: ${r.error}`);
  }

  #applyNext(r: ByteReader, packed: Uint8Array): void {
    switch (r.u8()) {
      case OP.cut:
        return this.#cut(r.u53());
      case OP.append:
        return this.#append(packed, readSpans(r, readEntrySpan));
      case OP['add-pending']: {
        const at = r.u8() === 1 ? 'front' : 'back';
        return this.#addPending(packed, readSpans(r, readMessageSpan), at);
      }
      case ERASE:
        return this.#applyDeletion(packed, readMessageSpan(r));
      case RESTORE:
        return this.#eraser?.restore(unpackMessage(packed, readMessageSpan(r)));
      case EXPIRE:
        return this.#expire(r.u53());
      case REPLACE:
        return this.#replace(packed, r);
      case OP.promise:
        this.#state.promised_number = r.u53();
        this.#state.promised_leader = r.u32();
        return;
      case OP.commit:
        this.#state.mark = r.u53();
        return;
      case OP['last-own']:
        // A copy of the id alone, so that the memory of the packed write can be freed.
        this.#state.last_own = new Uint8Array(packed.subarray(r.at, r.at + UUID_BYTES));
        return r.skip(UUID_BYTES);
      case OP['known-peer']:
        return this.#saveKnownPeer(readKnownPeer(r));
      case OP.tap: {
        const { message, tap } = readTapReceipt(r);
        this.#statements.saveTap.run(tap, message);
        return void this.#statements.forgetOldTaps.run();
      }
      default:
        return r.fail('unknown operation');
    }
  }

  /** Records why the folder may lack acknowledged writes; null clears it. Inside {@link transaction} only. */
  markStale(stale: Staleness | null): void {
    this.#updateState({ stale });
  }

  /** Inside {@link transaction} only. */
  saveRecovery(recovery: Recovery): void {
    const text = JSON.stringify(recovery);
    this.#updateState({ recovery: text === JSON.stringify(HEALTHY) ? null : text });
  }

  /** Replaces the folder's metadata; inside {@link transaction} only. */
  saveMetadata(metadata: FolderMetadata): void {
    const { identity_seed: oldKey } = this.#state;
    // A new key begins its own chain of records.
    if (oldKey !== null && !bytesEqual(oldKey, metadata.privateKey)) this.#state.last_own = null;
    this.#updateState({
      self_id: metadata.selfId,
      identity_seed: new Uint8Array(metadata.privateKey),
      // The row's checksum must cover the strings as SQLite returns them: UTF-8 replaces lone surrogates.
      name: decodeUtf8(encodeUtf8(metadata.name)),
      host: decodeUtf8(encodeUtf8(metadata.host)),
      port: metadata.port,
      anywhere: STORED_NAT_TRAVERSAL.indexOf(metadata.usesNatTraversal),
      created_at: metadata.createdAt,
      stale: metadata.stale ?? null,
    });
  }

  /**
   * Stores the group; inside {@link transaction} only. For a fork, `keep` resets the commit index: later entries are no
   * longer final.
   */
  saveGroup(group: StoredGroup, keep: Seq | null = null): void {
    const id = new Uint8Array(group.id);
    this.#updateState({
      mark: keep ?? this.#state.mark,
      group_id: id,
      group_roots: new Uint8Array(group.roots),
      credentials: new Uint8Array(group.credentials),
    });
    this.#eraser = new Eraser(this.#db, id, this.#pending);
  }

  /** Sets columns of the state row, on disk and in the copy from which the commit computes the checksum. */
  #updateState(columns: Partial<StateRow>): void {
    Object.assign(this.#state, columns);
    this.#spareState.invalidate();
    const assignments = Object.keys(columns).map((name) => `${name} = @${name}`);
    this.#db.prepare(`UPDATE state SET ${assignments.join()}`).run(columns);
  }

  /** Returns those of the packed ids that are in the log, packed. */
  findIds(packed: Uint8Array): Uint8Array {
    const w = this.#writer;
    w.reset();
    for (let at = 0; at < packed.length; at += UUID_BYTES) {
      const id = packed.subarray(at, at + UUID_BYTES);
      if (this.#statements.hasId.get(id) !== undefined) w.bytes(id);
    }
    return w.take();
  }

  /** Packed entries of the messages with these packed ids, where the log has them. */
  readMessages(packed: Uint8Array): Uint8Array {
    const w = this.#writer;
    w.reset();
    for (let at = 0; at < packed.length; at += UUID_BYTES) {
      const row = this.#statements.readOne.get(packed.subarray(at, at + UUID_BYTES), 1, Infinity);
      if (row !== undefined) packRow(w, withoutExpired(validLogRow(row as LogRow), wallNow()));
    }
    return w.take();
  }

  /** Packed entries of the range. */
  readEntries(range: EntryRange): Uint8Array {
    const w = this.#writer;
    w.reset();
    let first = true;
    let bytes = 0;
    const now = wallNow();
    for (const row of this.#rowsIn(range)) {
      bytes += framedBytes(validLogRow(row)[8]);
      if (bytes > range.bytesMax && !first) break;
      packRow(w, withoutExpired(row, now));
      first = false;
    }
    return w.take();
  }

  #rowsIn({ from, to, only, bytesMax }: EntryRange): Iterable<LogRow> {
    if (only === undefined) return this.#ranges.read(from, to, bytesMax);
    const { readAdditions, readAt, readByKind, readOne, readPremature } = this.#statements;
    const rowsBy = (): IterableIterator<unknown> => {
      if (typeof only === 'string') return readByKind[only].iterate(from, to);
      if ('message' in only) return readOne.iterate(packIds([only.message]), from, to);
      if ('erasedUntil' in only)
        return readPremature.iterate(expiryBytes(only.erasedUntil), from, to);
      if ('seqs' in only) return readAt.iterate(JSON.stringify(only.seqs), from, to);
      return readAdditions.iterate(bytesOfHex(only.additionsBy), from, to);
    };
    return rowsBy() as IterableIterator<LogRow>;
  }

  /**
   * Checkpoints and truncates the WAL, which purges erased data from it. Also call it after storing the identity of the peer
   * or its group, which must not depend on the WAL file: that file is often created and deleted. Does nothing while the
   * database is pinned.
   */
  checkpoint(): PeerError | null {
    try {
      if (this.#checkpointer.isPaused) return null;
      this.#checkpointer.truncate();
      this.#hasErasedDataInWal = false;
      return null;
    } catch (error) {
      return storageError(error, this.#folder);
    }
  }

  /** While pinned, the database file does not change, and writes stay in the WAL (platform/sqlite/backup.ts). */
  setPinned(isPinned: boolean): void {
    this.#checkpointer.isPaused = isPinned;
  }

  close(): void {
    this.#db.close();
  }

  #append(packed: Uint8Array, entries: readonly EntrySpan[]): void {
    for (const entry of entries) {
      this.#lastSeq++;
      assert(entry[4] === this.#lastSeq, 'stored entries have no gap');
    }
    // Binding a number costs a twentieth of a row, so what a run of entries shares is bound once.
    for (const run of runsOf(entries)) {
      const [, , , , seq, epochNumber, epochLeader, kind] = run[0];
      this.#statements.insertEntries.run(packed, run, { seq, epochNumber, epochLeader, kind });
    }
    this.#afterInsert(packed, entries);
  }

  #afterInsert(packed: Uint8Array, entries: readonly EntrySpan[]): void {
    if (this.#pending.size > 0) this.#pending.remove(packed, entries);
    for (const entry of entries) if (entry[7] === MESSAGE) this.#applyIfDeletion(packed, entry);
  }

  #replace(packed: Uint8Array, r: ByteReader): void {
    const start = r.at + 4;
    const spans = readSpans(r, readEntrySpan);
    for (const entry of unpackEntries(packed.subarray(start, r.at))) {
      const { after, author, body, epoch, hash, id, kind, sentAt, seq } = entry;
      assert(seq <= this.#lastSeq, 'only a stored entry is replaced');
      const keys = {
        id: packIds([id]),
        author: bytesOfHex(author),
        after: after && packIds([after]),
      };
      const code = ENTRY_KINDS.indexOf(kind);
      this.#statements.replaceEntry.run({ ...epoch, ...keys, seq, sentAt, body, hash, kind: code });
    }
    this.#afterInsert(packed, spans);
  }

  #addPending(packed: Uint8Array, messages: readonly MessageSpan[], at: 'front' | 'back'): void {
    this.#pending.add(packed, messages, at);
    for (const message of messages) this.#applyIfDeletion(packed, message);
  }

  #applyIfDeletion(packed: Uint8Array, span: MessageSpan | EntrySpan): void {
    if (span[3] > 0 && packed[bodyAt(span)] === DELETION) this.#applyDeletion(packed, span);
  }

  #applyDeletion(packed: Uint8Array, span: MessageSpan | EntrySpan): void {
    if (this.#eraser?.applyDeletion(unpackMessage(packed, span)) === true)
      this.#hasErasedDataInWal = true;
  }

  #cut(after: number): void {
    assert(after >= this.#state.mark, 'final entries are never cut');
    this.#statements.cut.run(after);
    this.#lastSeq = Math.min(this.#lastSeq, after);
  }

  #stateChecksum(): Uint8Array {
    return stateChecksumOf(this.#state, {
      pending: this.#pending.size,
      known: this.#knownPeerKeys.size,
    });
  }

  #saveKnownPeer(peer: KnownPeer): void {
    const { member, bound, promised, nonce } = peer;
    this.#knownPeerKeys.add(member.key);
    this.#statements.saveKnownPeer.run(
      bytesOfHex(member.key),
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

/** A record may be due a moment before it is erased. */
function withoutExpired(row: LogRow, now: number): LogRow {
  const isDue = row[3] === MESSAGE && dueTimeOf(row[8]) <= now;
  return isDue ? (row.with(8, expiredForm(sha256, row[8])) as LogRow) : row;
}

/** Splits entries into runs of messages of one epoch. Any other entry is a run of its own. */
function runsOf(entries: readonly EntrySpan[]): readonly [EntrySpan, ...EntrySpan[]][] {
  const runs: [EntrySpan, ...EntrySpan[]][] = [];
  for (const entry of entries) {
    const run = runs.at(-1);
    const isSameEpoch = run?.[0][5] === entry[5] && run[0][6] === entry[6];
    if (isSameEpoch && run[0][7] === MESSAGE && entry[7] === MESSAGE) run.push(entry);
    else runs.push([entry]);
  }
  return runs;
}

/** Why this program cannot use that schema version; null if it can. */
function versionError(version: number, folder: string): PeerError | null {
  const isOlder = version > 0 && version <= UNRELEASED;
  if (!isOlder && version <= SCHEMA_VERSION) return null;
  const message = isOlder
    ? `The data in ${folder} was written by a Lockstep from before the first release, which this one ` +
      'cannot read. Join the group again in a new folder.'
    : `The data in ${folder} was written by a newer Lockstep. Update Lockstep to open it.`;
  return { code: 'VERSION', message, fatal: true };
}
