/**
 * The contract between the pure core and its host (the peer runtime, the simulator or a protocol script).
 *
 * The host calls `replica.step(now, input)` any number of times, then `replica.takeReady()` once, and processes the
 * result in this order: enqueue `write` in the single FIFO write queue, send `sends`, start `reads`, emit `events` and
 * `committed`. It reports each finished write with `persisted`. The core itself holds back frames that depend on a
 * write, so `sends` may always go out at once; frames to one peer keep their order. `wakeAt` is the time of the next
 * `tick`.
 */
import type { PeerInfo, ReplicaStatus } from '../model.ts';
import type { ProtocolConfig } from './config.ts';
import type { ProtocolFrame } from './frames.ts';
import type { RoleState } from './roles.ts';
import type {
  ChainHash,
  Entry,
  Epoch,
  VoterSet,
  Message,
  MessageId,
  PeerId,
  PeerKey,
  Position,
  Seq,
} from './types.ts';

/** What the handshake established about the remote peer. */
export interface ConnectedPeer {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
  readonly address: string;
  /** The promise that its HELLO carried. */
  readonly promised: Epoch;
  /** A 32-bit number that identifies the peer's process. */
  readonly nonce: number;
}

/** A non-voting member, as declared by its record in the log. */
export interface Learner {
  readonly member: PeerInfo;
  /** The record is final, which binds the id to the key. No two final learners have the same id. */
  readonly isFinal: boolean;
}

/** A signer's statement that the chain hash at `seq` is final. */
export interface Checkpoint {
  readonly kind: 'checkpoint';
  readonly by: PeerKey;
  readonly seq: Seq;
  readonly hash: Uint8Array;
}

/** Input from the mailbox. The host has verified ids and signatures, and has applied shared/mailbox/finality.ts. */
export type MailInput =
  /** Messages in any order; each ends up ordered, pending or `detached`, unless this peer has it already. */
  | { readonly kind: 'messages'; readonly messages: readonly Message[] }
  /** Names and addresses, as in ADDRESSES. */
  | { readonly kind: 'members'; readonly members: readonly PeerInfo[] }
  /** A known member's address, as that member itself has signed it. */
  | { readonly kind: 'address'; readonly key: PeerKey; readonly address: string }
  /** Consecutive entries that a checkpoint proves final. */
  | { readonly kind: 'final'; readonly entries: readonly Entry[] }
  /** Consecutive entries that a member holds as final, without proof. Only a rolled-back sole voter takes them (M12). */
  | { readonly kind: 'unproven'; readonly entries: readonly Entry[] }
  /** A checkpoint whose entries the host lacks. */
  | Checkpoint
  /** This signer's checkpoint has turned out to belong to another history. */
  | { readonly kind: 'void-checkpoint'; readonly by: PeerKey }
  /** A promise that this peer may have made before its data were rolled back (M8). */
  | { readonly kind: 'promise'; readonly promised: Epoch }
  /** The host has finished its first read of the mailbox; see `ReplicaStart.awaitsMail`. */
  | { readonly kind: 'read' }
  /** This peer is no quorum by itself until the next `read`: it hands its vote over, or is about to follow a fork (M10). */
  | { readonly kind: 'hold' }
  /** The other members' answers show no final entry that this log lacks (M11). */
  | { readonly kind: 'confirmed' };

/** Everything that can happen to a replica. */
export type Input =
  /** Time passed; `wall` is the wall clock in milliseconds since 1970, for `sentAt` of own entries only. */
  | { readonly kind: 'tick'; readonly wall: number }
  /** An authenticated connection is open; a second one to the same peer replaces the first. */
  | { readonly kind: 'connected'; readonly peer: ConnectedPeer }
  /** The connection closed. `refused`: a redial was refused too, so the peer is no longer listening. */
  | { readonly kind: 'disconnected'; readonly peer: PeerId; readonly refused: boolean }
  /** A dial to this peer has failed at each of its addresses. */
  | { readonly kind: 'dial-failed'; readonly peer: PeerId }
  /** Bytes arrived, perhaps less than a frame; feeds the failure detector. */
  | { readonly kind: 'activity'; readonly from: PeerId }
  | { readonly kind: 'frame'; readonly from: PeerId; readonly frame: ProtocolFrame }
  | { readonly kind: 'mail'; readonly mail: MailInput }
  /** Every write up to this number is durable. */
  | { readonly kind: 'persisted'; readonly upTo: number }
  /** A message from the local user; the core emits a `durable` event once it is on disk. */
  | {
      readonly kind: 'submit';
      readonly id: MessageId;
      readonly sentAt: number;
      readonly body: Uint8Array;
    }
  /** Answer to a `find-ids` read: which of the ids are in the stored log. */
  | {
      readonly kind: 'ids-found';
      readonly request: number;
      readonly found: readonly MessageId[];
    }
  /** Answer to a `read-entries` read: the stored entries in order, perhaps fewer than asked for. */
  | {
      readonly kind: 'entries-read';
      readonly request: number;
      readonly entries: readonly Entry[];
    }
  /** `by` refuses this peer's connections because their histories have diverged. */
  | { readonly kind: 'refused-as-diverged'; readonly by: PeerId }
  /** All members that have left the group or were removed. Their votes are no longer awaited. */
  | { readonly kind: 'former-members'; readonly keys: ReadonlySet<PeerKey> }
  /** All learners, whenever they have changed. */
  | { readonly kind: 'learners'; readonly learners: readonly Learner[] }
  /** Starts a graceful leave, which ends with a `left` event. */
  | { readonly kind: 'leave' }
  /** A new display name for this peer. */
  | { readonly kind: 'rename'; readonly name: string }
  /** This peer's address has changed, for example on another network. */
  | { readonly kind: 'moved'; readonly address: string };

/** The persistent record of a peer: identity, last address and highest reported promise. */
export interface KnownPeer {
  readonly member: PeerInfo;
  /** The peer has been in a final voter set, so its id is permanently bound to its key. */
  readonly bound: boolean;
  readonly promised: Epoch;
  /** Nonce of the process that reported `promised`. */
  readonly nonce: number;
}

/** One change of durable state. */
export type WriteOp =
  /** Truncates the log after this seq; never removes a final entry. */
  | { readonly kind: 'cut'; readonly after: Seq }
  /** Appends entries to the log and removes their messages from the pending queue. */
  | { readonly kind: 'append'; readonly entries: readonly Entry[] }
  /** Adds messages, in order, to the front or back of the pending queue; ids already there are left alone. */
  | {
      readonly kind: 'add-pending';
      readonly messages: readonly Message[];
      readonly at: 'front' | 'back';
    }
  | { readonly kind: 'promise'; readonly epoch: Epoch }
  /** Stores the commit index. */
  | { readonly kind: 'commit'; readonly seq: Seq }
  /** The id of the local user's latest message. */
  | { readonly kind: 'last-own'; readonly id: MessageId }
  | { readonly kind: 'known-peer'; readonly peer: KnownPeer };

/** One atomic write: all of its ops or none survive a crash. */
export interface Write {
  /** 1, 2, 3, … in the order of the queue. */
  readonly number: number;
  readonly ops: readonly WriteOp[];
  /** An action depends on this write. A write that is not urgent may be delayed until the next urgent one. */
  readonly urgent: boolean;
}

/**
 * A read of log entries that the core no longer has in memory. Reads and writes share one queue, so a read sees every
 * write handed over before it.
 */
export type Read =
  | { readonly kind: 'find-ids'; readonly request: number; readonly ids: readonly MessageId[] }
  | {
      readonly kind: 'read-entries';
      readonly request: number;
      /** First seq wanted. */
      readonly from: Seq;
      /** Last seq wanted. */
      readonly to: Seq;
      /** Limit on the entries' size in a frame, bytes; at least one entry is returned. */
      readonly bytesMax: number;
      /** Return only this message, if it is in the range. */
      readonly only?: { readonly message: MessageId };
    };

/** Events that the core emits to its host. */
export type CoreEvent =
  /** An own message is durable. */
  | { readonly kind: 'durable'; readonly message: Message }
  | { readonly kind: 'provisional'; readonly message: Message; readonly provisionalSeq: number }
  /** A message from the mail has become pending, and has no provisional position. */
  | { readonly kind: 'mailed'; readonly message: Message }
  /** Messages from the mail whose predecessors are missing. The host keeps them, and feeds them again later. */
  | { readonly kind: 'detached'; readonly messages: readonly Message[] }
  | { readonly kind: 'progress'; readonly at: Seq; readonly target: Seq }
  /** This peer is in a final voter set for the first time ever. */
  | { readonly kind: 'became-voter' }
  /** The leader reported that this peer's id is bound to another key; fatal while joining. */
  | { readonly kind: 'join-refused'; readonly code: 'ID_TAKEN' }
  /** `peer`'s history differs from this peer's at the final entry `seq`. */
  | {
      readonly kind: 'diverged';
      readonly peer: PeerId;
      readonly seq: Seq;
      readonly stopped: boolean;
    }
  /** The graceful leave is complete. */
  | { readonly kind: 'left' };

/** A connection that the host must close, and the reason to send to the peer. */
export interface Disconnect {
  readonly peer: PeerId;
  readonly reason: 'ROLLED_BACK' | 'ID_TAKEN' | 'DIVERGED' | 'CROWDED';
}

/** The output that the host must process, in the order given at the top of this file. */
export interface Ready {
  readonly write: Write | null;
  readonly sends: readonly { readonly to: PeerId; readonly frame: ProtocolFrame }[];
  readonly reads: readonly Read[];
  readonly disconnects: readonly Disconnect[];
  /** Newly final entries, ascending, without gaps. */
  readonly committed: readonly Entry[];
  readonly events: readonly CoreEvent[];
  /** The new status if a visible part of it changed (role, leader, members …); otherwise null. */
  readonly status: ReplicaStatus | null;
  /** The peers to dial, excluding this one; null if unchanged. */
  readonly addresses: readonly PeerInfo[] | null;
  /** Monotonic time at which to `tick` at the latest, milliseconds. */
  readonly wakeAt: number;
}

/** The persisted state from which a replica starts. */
export interface DurableState {
  readonly promised: Epoch;
  readonly commitIndex: Seq;
  /**
   * The log's tail, contiguous and ascending: every entry after the commit index, and as many earlier ones as are cheap
   * to load.
   */
  readonly tail: readonly Entry[];
  /** Position and hash before the first entry of `tail`; initially POSITION_ZERO and the group's hash 0. */
  readonly tailPrev: { readonly position: Position; readonly hash: Uint8Array };
  /** The last two voter sets in the log (or fewer), ascending by seq. */
  readonly voterSets: readonly VoterSet[];
  readonly pending: readonly Message[];
  readonly lastOwn: MessageId | null;
  readonly known: readonly KnownPeer[];
  /** Seq of the entry at which the group forked; earlier voter sets no longer apply. Absent if it never forked. */
  readonly voterSetsFrom?: Seq;
  /** The id of the group's founder, from entry 1. May be missing while that entry is in `tail`, or not stored. */
  readonly founderId?: PeerId;
  /** The data folder is known to lack writes that this peer may have acknowledged (S12). */
  readonly isStale?: boolean;
}

/** Constructor arguments of a replica. */
export interface ReplicaStart {
  readonly self: PeerInfo;
  /** Identifies this process; a 32-bit number that differs at every start. */
  readonly nonce: number;
  /** Seed of the core's jitter and of the ids of its own entries. */
  readonly seed: number;
  readonly config: ProtocolConfig;
  readonly chainHash: ChainHash;
  readonly durable: DurableState;
  /** This peer never asks for a vote, and hands over the one that it has as a founder (L1, L7). */
  readonly isLearner?: boolean;
  /** This peer is not a quorum by itself until the host reports its first read of the mailbox, with the mail `read` (M7). */
  readonly awaitsMail?: boolean;
  /** The order in which a new leader takes its pending messages: a permutation that keeps each author's order (M9). */
  readonly orderBacklog?: (messages: readonly Message[]) => readonly Message[];
}

/** A read-only view of a replica's internals, for checkers and protocol scripts. */
export interface Inspection {
  readonly promised: Epoch;
  /** The promise known to be durable, which is the one to report in a HELLO. */
  readonly durablePromised: Epoch;
  /** Epoch that this replica leads as established leader, else null. */
  readonly leading: Epoch | null;
  readonly last: Position;
  readonly commitIndex: Seq;
  /** The entry at a seq of the in-memory tail. */
  readonly entryAt: (seq: Seq) => Entry | undefined;
  /** Also known just before the first entry in memory. */
  readonly hashAt: (seq: Seq) => Uint8Array | undefined;
  /** First seq of the in-memory tail. */
  readonly tailFrom: Seq;
  readonly pending: Iterable<MessageId>;
  /** The pending message with this id. */
  readonly pendingMessage: (id: MessageId) => Message | undefined;
  /** A message's position in the current provisional run; null if it has none. */
  readonly provisionalPosition: (id: MessageId) => number | null;
  /** Voter sets in the log, the newest last. */
  readonly voterSets: readonly VoterSet[];
  readonly role: Readonly<RoleState>;
}
