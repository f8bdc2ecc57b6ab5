/**
 * The interface to a peer's durable state: a queue of writes that survive a crash in order, and reads of entries that
 * are no longer in memory. A store makes no protocol decisions. It must never acknowledge a write before it is on disk,
 * and must stop after a failed write. sqlite-log-store.ts implements it, and store.acceptance.ts tests it.
 */
import {
  BODY_BYTES_MAX,
  type PeerError,
  type PeerId,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import type { DurableState, Write, WriteOp } from '../../../shared/protocol/ready.ts';
import type { Entry, Message, MessageId } from '../../../shared/protocol/types.ts';
import { framedBytes, framedLength } from '../../../shared/protocol/wire/entry-codec.ts';
import type { Recovery } from '../../../shared/recovery/recovery.ts';
import type { TapId } from '../../../shared/taps.ts';
import type { Result } from '../../../shared/util/result.ts';

export interface StoredGroup {
  /** The group's original id, 16 bytes: hashes and records are bound to it. */
  readonly id: Uint8Array;
  /** The data from which its current id is derived: `keys/group-id.ts`. */
  readonly roots: Uint8Array;
  /** The credentials with which this peer joined. Empty for the founder. */
  readonly credentials: Uint8Array;
}

/** Why a folder may lack acknowledged writes: it is a backup, one of its files was missing, or its database was damaged. `restored`: a peer has run on it since. */
export type Staleness = 'backup' | 'no-wal' | 'no-journal' | 'damaged' | 'restored';

/**
 * The identity of the peer in a data folder. The private key is stored only here, with the log, so that a peer that loses its log also
 * loses its identity as a voter.
 */
export interface FolderMetadata {
  readonly selfId: PeerId;
  /** Ed25519, 32 bytes. */
  readonly privateKey: Uint8Array;
  readonly name: string;
  /** The configured listen host. */
  readonly host: string;
  /** The port that was bound last. */
  readonly port: number;
  /**
   * Whether the peer uses HyperDHT, which makes it reachable from other networks. With false, an invite link or the group's admin
   * can switch it on; with `never`, only the user.
   */
  readonly usesNatTraversal: boolean | 'never';
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  /** Missing or null unless the folder is known to be stale. */
  readonly stale?: Staleness | null;
}

/**
 * The message that a tap has written. It is stored in that message's transaction. The message's id can't stand for the tap, since it is
 * a digest of the signed record; nor can its salt, which an erasure removes.
 */
export interface TapReceipt {
  readonly tap: TapId;
  readonly message: MessageId;
}

/** An operation of the core, or the receipt that the peer adds to the core's write. */
export type StoreOp = WriteOp | { readonly kind: 'tap'; readonly receipt: TapReceipt };

export type StoreWrite = Omit<Write, 'ops'> & { readonly ops: readonly StoreOp[] };

/** Everything that a data folder held when it was opened. */
export interface StoredState {
  /** Null in a fresh folder. */
  readonly metadata: FolderMetadata | null;
  /** Null before the group is known. */
  readonly group: StoredGroup | null;
  /** Null as long as `group` is. */
  readonly durable: DurableState | null;
  readonly recovery: Recovery;
  /** The latest receipts, oldest first; absent if there are none. */
  readonly taps?: readonly TapReceipt[];
  /** The earliest expiry among the records that this opening has erased; absent if none was due. */
  readonly expiredFrom?: number;
}

/** How much of the log's tail is loaded at opening. */
export interface TailLimits {
  /** Entries at or below the commit index. */
  readonly entries: number;
  /** Bytes of their bodies. */
  readonly bytes: number;
}

/** A range of the stored log. */
export interface EntryRange {
  readonly from: Seq;
  readonly to: Seq;
  /**
   * Selects entries; without it, all are read. `control-records` selects all for which `isReplayedRecord` holds, and `files` are the
   * records with a file. `additionsBy` selects one author's additions: edits, link previews, list options, schedules and reduced pictures.
   * `lists-and-changes` selects all lists, edits, added options, and authors' schedules and moves; it is used rarely, and has no index.
   * Nor has `changes`, which selects all edits, reactions, moves and schedules. `tombstones` are those of deleted records, and `erasedUntil`
   * selects those of expired ones whose expiry lies after that time.
   */
  readonly only?:
    | 'voters'
    | 'control-records'
    | 'files'
    | 'notes'
    | 'tombstones'
    | 'lists-and-changes'
    | 'changes'
    | { readonly additionsBy: PeerKey }
    | { readonly message: MessageId }
    | { readonly erasedUntil: number }
    | { readonly seqs: readonly Seq[] };
  /** Limit for the framed size of the entries. At least one entry is returned regardless. */
  readonly bytesMax: number;
}

/** Callbacks of a store. They are never called synchronously from one of its methods. */
export interface LogStoreHandlers {
  /** Every write up to this number is durable. */
  readonly persisted: (upTo: number) => void;
  /** A write failed (DISK), or corruption was found (CORRUPT). Called once; no later write is stored. */
  readonly failed: (error: PeerError) => void;
}

export interface LogStoreOptions {
  /** Data folder; created if it is missing. */
  readonly folder: string;
  readonly tail: TailLimits;
  readonly handlers: LogStoreHandlers;
}

export type LogStoreOpener = (options: LogStoreOptions) => Promise<Result<LogStore, PeerError>>;

/**
 * Durable state behind one FIFO queue: a read sees every write queued before it. After a failure or `close`, writes are
 * dropped and reads return empty results.
 */
export interface LogStore {
  /** What the folder held at opening. */
  readonly stored: StoredState;
  /** Replaces the metadata; resolves when it is durable. */
  readonly saveMetadata: (metadata: FolderMetadata) => Promise<void>;
  /** Stores the group and, if this peer founds it, its first entry; resolves when durable. */
  readonly saveGroup: (group: StoredGroup, first: Entry | null) => Promise<void>;
  /**
   * Switches the folder to a fork of its group (`data-folder/fork.ts`): resets the commit index to `keep`, then applies
   * `ops`, and replaces the stored `recovery` if one is given. Atomic.
   */
  readonly saveFork: (
    group: StoredGroup,
    keep: Seq,
    ops: readonly StoreOp[],
    recovery?: Recovery,
  ) => Promise<void>;
  /** Resolves when it is durable. */
  readonly saveRecovery: (recovery: Recovery) => Promise<void>;
  /** Queues one atomic write; `persisted` reports when it is durable. */
  readonly write: (write: StoreWrite) => void;
  /**
   * Queues the erasure of a deletion's targets, without storing the deletion itself. Used for a deletion whose predecessor records are
   * still missing (detached), and for those that the roster must allow: another device's of the target's author, and an admin's.
   */
  readonly erase: (deletion: Message) => void;
  /** Queues the replacement of an entry's tombstone with its record, after the deletion has proved void. The caller has verified the record. */
  readonly restore: (message: Message) => void;
  /** Queues the erasure of some of the records that are due at this time, so few that other writes don't wait long. */
  readonly expire: (now: number) => void;
  /** The earliest expiry of a record that has its content; Infinity if there is none. */
  readonly nextExpiry: () => Promise<number>;
  /** Puts entries in the place of holes, in one transaction. The caller has verified them. Resolves when they are durable. */
  readonly replace: (entries: readonly Entry[]) => Promise<void>;
  /** Returns those ids that belong to messages in the stored log. */
  readonly findIds: (ids: readonly MessageId[]) => Promise<readonly MessageId[]>;
  /** Stored entries of the range in order, as many as fit. A record that is due comes as its tombstone. */
  readonly readEntries: (range: EntryRange) => Promise<readonly Entry[]>;
  /**
   * Like `readEntries`, but as transferable bytes for another thread. `unpackEntries` (write-codec.ts) decodes them.
   */
  readonly readPacked: (range: EntryRange) => Promise<Uint8Array>;
  /** Flushes the queue, then closes; idempotent. */
  readonly close: () => Promise<void>;
  /** Stops without flushing, like a crash; resolves when all work has stopped. */
  readonly abandon: () => Promise<void>;
}

export type WholeRange = Omit<EntryRange, 'bytesMax'>;

/** Bytes per read, so that no read blocks the queue of writes for long. */
const READ_BYTES = 1024 * 1024;

export async function* readBatches(
  store: LogStore,
  range: WholeRange,
): AsyncGenerator<readonly Entry[]> {
  for (let { from } = range; ;) {
    const entries = await store.readEntries({ ...range, from, bytesMax: READ_BYTES });
    const last = entries.at(-1);
    if (last === undefined) return;
    yield entries;
    if (typeof range.only === 'object' && 'message' in range.only) return;
    // An open range may have grown meanwhile.
    if (last.seq >= range.to || (range.to !== Infinity && leavesRoom(entries))) return;
    from = last.seq + 1;
  }
}

/** Whether any further entry would have fitted into this batch, which is therefore the last. */
function leavesRoom(entries: readonly Entry[]): boolean {
  const bytes = entries.reduce((sum, { body }) => sum + framedBytes(body), 0);
  return bytes + framedLength(BODY_BYTES_MAX) <= READ_BYTES;
}

export async function readAllEntries(store: LogStore, range: WholeRange): Promise<Entry[]> {
  const found: Entry[] = [];
  for await (const entries of readBatches(store, range))
    for (const entry of entries) found.push(entry);
  return found;
}
