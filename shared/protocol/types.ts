/**
 * The protocol's core data types (member, epoch, message, entry) and their ordering. Values are immutable. Payloads and
 * hashes are bytes, so nothing here depends on a text encoding; the UI-facing types are in shared/model.ts.
 */
import type { PeerInfo, MessageId, PeerId, PeerKey, Seq } from '../model.ts';

export type { MessageId, PeerId, PeerKey, Seq } from '../model.ts';

/**
 * A ballot (Paxos), term (Raft) or view (VR): (number, leader), ordered lexicographically, so that two
 * candidates never share one. {@link EPOCH_ZERO} is below every epoch.
 */
export interface Epoch {
  readonly number: number;
  readonly leader: PeerId;
}

/** Lower than every real epoch. */
export const EPOCH_ZERO: Epoch = { number: 0, leader: 0 };

/** Negative, zero or positive as `a` is below, equal to or above `b`. */
export function compareEpochs(a: Epoch, b: Epoch): number {
  return a.number - b.number || a.leader - b.leader;
}

/** A log position: an entry's epoch and seq. {@link POSITION_ZERO} is before entry 1. */
export interface Position {
  readonly epoch: Epoch;
  readonly seq: Seq;
}

/** The position before the first entry. */
export const POSITION_ZERO: Position = { epoch: EPOCH_ZERO, seq: 0 };

/** Orders logs by how up-to-date they are: by their last (epoch, seq) (Raft §3.6.1). */
export function comparePositions(a: Position, b: Position): number {
  return compareEpochs(a.epoch, b.epoch) || a.seq - b.seq;
}

/** What an author submits: the fields of an entry that do not depend on its log position. */
export interface Message {
  readonly id: MessageId;
  /** The public key of the author's device. A peer id would not do, because two joining peers may pick the same one. */
  readonly author: PeerKey;
  /** The author's previous message; null for its first. Carries the author's order (G5). */
  readonly after: MessageId | null;
  /** The author's timestamp, milliseconds since 1970. The protocol never orders by it. */
  readonly sentAt: number;
  /** The payload, at most BODY_BYTES_MAX bytes; opaque to the protocol (see shared/record). */
  readonly body: Uint8Array;
}

/** A chat message, a new voter set, or the no-op entry with which a leader opens its epoch. */
export type EntryKind = 'message' | 'voters' | 'leader';

/**
 * A log entry. A `message` entry has the fields of {@link Message}. A `voters` entry is authored by the leader, and its
 * body is the encoded voter set. A `leader` entry has an empty body. An adopted entry keeps its seq, epoch and hash.
 */
export interface Entry extends Message {
  readonly seq: Seq;
  readonly epoch: Epoch;
  readonly kind: EntryKind;
  /** Chain hash: H(previous hash, canonical encoding of the rest); see wire/entry-codec.ts. */
  readonly hash: Uint8Array;
}

/** Extracts the message from an entry, as when a truncated entry becomes pending again. */
export function messageOf(entry: Message): Message {
  const { id, author, after, sentAt, body } = entry;
  return { id, author, after, sentAt, body };
}

/** A copy to keep in memory. A received or stored body is a slice of a large buffer, which it would keep alive. */
export function retainableCopy(message: Message): Message {
  return { ...messageOf(message), body: Uint8Array.from(message.body) };
}

/** An entry before its hash is known. */
export type UnhashedEntry = Omit<Entry, 'hash'>;

/**
 * Computes the chain hash of an entry that follows hash `previous`. Pure; collision-resistant in production (SHA-256 of
 * the canonical encoding, wire/entry-codec.ts) and cheaper in the simulator. `into` is an optional output buffer for a
 * hash that the caller does not retain.
 */
export type ChainHash = (
  previous: Uint8Array,
  entry: UnhashedEntry,
  into?: Uint8Array,
) => Uint8Array;

/** The voter set defined by the log entry at `seq`. */
export interface VoterSet {
  readonly seq: Seq;
  /** Ascending by id, never empty. */
  readonly voters: readonly PeerInfo[];
}

/** Byte-wise equality. */
export function bytesEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
