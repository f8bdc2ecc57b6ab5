/**
 * The durable side of one peer: a queue of writes that survive a crash in order, and reads of what is
 * too old for memory. It decides nothing of the protocol. It must never report a write before it is on
 * disk, and never go on after the disk refused one. Implementations: sqlite-log-store.ts, and
 * memory-log-store.ts for tests; store.acceptance.ts holds both to this contract.
 */
import type { NodeError, PeerId, PeerKey, Seq } from '../../../shared/model.ts';
import type { DurableState, Write, WriteOp } from '../../../shared/protocol/ready.ts';
import type { Entry, MessageId } from '../../../shared/protocol/types.ts';
import type { Result } from '../../../shared/result.ts';

/** The group of a folder, as it is stored. */
export interface StoredGroup {
  /** The id under which its history began, 16 bytes: hashes and records are bound to it. */
  readonly id: Uint8Array;
  /** What its present id is made of: `keys/group-id.ts`. */
  readonly roots: Uint8Array;
  /** What this peer came with: `connection/credentials.ts`. Empty for the founder. */
  readonly credentials: Uint8Array;
}

/** Why a folder may lack writes that its peer has acknowledged: it is a backup, or a file of it was missing. */
export type Staleness = 'backup' | 'no-wal' | 'no-journal';

/**
 * The identity of the peer in a data folder. The private key is stored only here: a peer that lost its log has lost its
 * vote.
 */
export interface FolderMetadata {
  readonly selfId: PeerId;
  /** Ed25519, 32 bytes. */
  readonly privateKey: Uint8Array;
  readonly name: string;
  /** Listen host as it was asked for. */
  readonly host: string;
  /** The port that was bound last. */
  readonly port: number;
  /** It is reached through the public network, too. */
  readonly anywhere: boolean;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  /** Missing or null unless the folder is known to be stale. */
  readonly stale?: Staleness | null;
}

/** Everything that a data folder held when it was opened. */
export interface StoredState {
  /** Null in a fresh folder. */
  readonly metadata: FolderMetadata | null;
  /** Null before the group is known. */
  readonly group: StoredGroup | null;
  /** Null as long as `group` is. */
  readonly durable: DurableState | null;
}

/** How much of the end of the log is loaded at opening. */
export interface TailLimits {
  /** Entries at or below the mark. */
  readonly entries: number;
  /** Bytes of their bodies. */
  readonly bytes: number;
}

/** A range of the stored log. */
export interface EntryRange {
  readonly from: Seq;
  readonly to: Seq;
  /**
   * Only lists of voters, only acts (shared/record/record.ts), only records that bring files, only somebody's
   * edits, previews of links and added options, or only this message; everything without it.
   */
  readonly only?:
    | 'voters'
    | 'acts'
    | 'files'
    | { readonly editsBy: PeerKey }
    | { readonly message: MessageId };
  /** Stop before the entries take more than this many bytes in a frame, but give at least one. */
  readonly bytesMax: number;
}

/** What a store tells its owner. Never called from inside a call into the store. */
export interface StoreHandlers {
  /** Every write up to this number is durable. */
  readonly persisted: (upTo: number) => void;
  /** The disk refused a write (DISK), or damage was found (CORRUPT). Told once; no later write is stored. */
  readonly failed: (error: NodeError) => void;
}

/** Where and what to open. */
export interface StoreOptions {
  /** Data folder; made if it is new. */
  readonly folder: string;
  readonly tail: TailLimits;
  readonly handlers: StoreHandlers;
}

/** Opens the store of a data folder; the error says why it cannot. */
export type StoreOpener = (options: StoreOptions) => Promise<Result<LogStore, NodeError>>;

/**
 * Durable state behind one FIFO queue: a read sees every write that was queued before it. After a
 * failure or `close`, writes are dropped and reads answer with nothing.
 */
export interface LogStore {
  /** What the folder held at opening. */
  readonly stored: StoredState;
  /** Replaces the facts; resolves when they are durable. */
  readonly saveMetadata: (facts: FolderMetadata) => Promise<void>;
  /** Names the group and, when this peer founds it, its first entry; resolves when durable. */
  readonly saveGroup: (group: StoredGroup, first: Entry | null) => Promise<void>;
  /**
   * Makes this the folder of a group that has gone on without some of its members (`membership/fork.ts`): only entries up to
   * `keep` stay final, and then these changes are made. All of it is durable at once, or nothing.
   */
  readonly branch: (group: StoredGroup, keep: Seq, ops: readonly WriteOp[]) => Promise<void>;
  /** Queues one atomic write; `persisted` tells when it is durable. */
  readonly write: (write: Write) => void;
  /** Which of the ids are those of messages in the stored log. */
  readonly findIds: (ids: readonly MessageId[]) => Promise<readonly MessageId[]>;
  /** Stored entries of the range in order, perhaps fewer than asked for. */
  readonly readEntries: (range: EntryRange) => Promise<readonly Entry[]>;
  /** The same as bytes that the caller owns, for another thread: `unpackEntries` of write-codec.ts reads them. */
  readonly readPacked: (range: EntryRange) => Promise<Uint8Array>;
  /** Writes out the queue, then closes; idempotent. */
  readonly close: () => Promise<void>;
  /** Ends without another write, as a crash does; resolves once nothing runs any more. */
  readonly abandon: () => Promise<void>;
}
