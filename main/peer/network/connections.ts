/**
 * Links: authenticated, secret, ordered connections to the other peers of one group, whatever carries them.
 * They decide whom to dial and when, keep one link per pair, and tell the node what happened. They know
 * nothing of elections or logs: they never look inside a message and never keep one for later. A link
 * that closes loses what was in flight; the core sends again. connection-manager.ts implements this contract, and
 * connections.acceptance.ts holds it to it.
 */
import type { Features } from '../../../shared/features.ts';
import type { DeadEnd, FarLink, NodeError } from '../../../shared/model.ts';
import type { ProtocolMessage } from '../../../shared/protocol/messages.ts';
import type { Presence } from '../../../shared/protocol/presence.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Epoch, Member, PeerId, PeerKey } from '../../../shared/protocol/types.ts';
import type { Result } from '../../../shared/result.ts';
import type { Logger } from '../logger.ts';
import type { Group } from '../keys/group-id.ts';
import type { Identity } from '../keys/identity.ts';
import type { TransportOwner, Listening } from './transport.ts';
import type { Credentials } from './connection/credentials.ts';

/** Why a link is refused. */
export type RefusalCode =
  /** The program that is refused speaks older versions of the protocol only, and needs an update. */
  | 'TOO_OLD'
  /** The other side speaks only newer versions: the peer that refuses it needs an update. */
  | 'TOO_NEW'
  /**
   * The two do not know a group in common, a signature does not fit its key, or nothing shows that the other side was ever
   * let in.
   */
  | 'NOT_INVITED'
  /** The id is bound to another identity key. */
  | 'ID_TAKEN'
  /** Two peers came with one id, and nobody here knows whose it is. */
  | 'ID_CLASH'
  /** The same identity is up elsewhere: a copied data folder. */
  | 'ID_IN_USE'
  | 'ROLLED_BACK'
  | 'DIVERGED'
  /** Too many are linked that never had a vote; worth trying again. */
  | 'CROWDED'
  /** The other side has no group itself yet; worth trying again. */
  | 'JOINING'
  /** This peer dialled itself. */
  | 'SELF'
  /** Another link of this pair is up and answers; not an error. */
  | 'DUPLICATE'
  /** The other side sent what does not decode. */
  | 'BAD_FRAME'
  | 'INVITE_EXPIRED'
  | 'INVITE_REVOKED'
  /** As many have joined with its invite as the invite is for. */
  | 'INVITE_USED'
  /** An admin has removed it from the group; the evidence is the message that says so. */
  | 'REMOVED'
  /** The group is about to decide; worth trying again at once. */
  | 'WAIT'
  /** The group has gone on without this one, which may come along; the evidence is what the new group is made of. */
  | 'GONE_ON';

/** A refusal as it is told to the other side and, there, to a person. */
export interface Refusal {
  readonly code: RefusalCode;
  readonly message: string;
  /** Records or keys by which the other side can check the reason. */
  readonly evidence?: Uint8Array;
}

/** Somebody who has proven its identity and wants a link. */
export interface Arrival {
  readonly peer: ConnectedPeer;
  readonly credentials: Credentials;
  /** The key with which both sides have knocked: the id of a group, or the key of a code. */
  readonly knock: Uint8Array;
  /** The id of the group that the link is to be for. */
  readonly group: Uint8Array;
  /** The group to which the other side says that it belongs; null for a newcomer. */
  readonly theirs: Uint8Array | null;
}

/** A link that was refused: while it was being made, or later through {@link Connections.disconnect}. */
export interface ConnectionRefused extends Refusal {
  /** The side that found the reason. */
  readonly by: 'them' | 'us';
  /** The id of the other peer, if its HELLO came that far. */
  readonly peer: PeerId | null;
  /** Its identity key, if its HELLO came that far. */
  readonly key: PeerKey | null;
  /** What it calls itself; empty before its HELLO. */
  readonly name: string;
  /** Its promise, if its HELLO came that far. */
  readonly promised: Epoch | null;
  /** Where it was dialled, or where it came from. */
  readonly address: string;
  /** The refused link was dialled as a seed. */
  readonly seed: boolean;
  /** The other side had proven its identity, and shown that it belongs to the group. */
  readonly proven: boolean;
  readonly evidence?: Uint8Array;
}

/**
 * What links tell their owner. Called synchronously, one at a time, never from inside a call into
 * them except `close()`, and never after `close()` was called.
 */
export interface ConnectionHandlers {
  /** A fresh joiner has found the group at a seed; before that `connected`. */
  readonly groupLearned: (group: Group) => void;
  /** Both sides have proven who they are. `features`: what the other program says that it can do. */
  readonly connected: (peer: ConnectedPeer, features: Features) => void;
  /**
   * Exactly once for each `connected`, before the next one of that peer. `refused`: the link closed and a
   * redial within a moment was refused, so nothing listens there any more.
   */
  readonly disconnected: (peer: PeerId, refused: boolean) => void;
  /** Bytes arrived on an up link; told before the messages in them, and every 20 ms at most. */
  readonly bytes: (from: PeerId) => void;
  /** `key`: the identity key of the sender. */
  readonly message: (from: PeerId, message: ProtocolMessage, key: PeerKey) => void;
  /** The user of this peer does something just now; told a few times a second at most. */
  readonly presence: (from: PeerKey, presence: Presence) => void;
  /** Dialling goes on after this. DUPLICATE, SELF and JOINING are not reported. */
  readonly refused: (refused: ConnectionRefused) => void;
  /**
   * A seed is of no use yet. Told once per seed until that changes. Dialling goes on. `why`: what the system said about one
   * that is silent, for logs.
   */
  readonly seedUnreachable: (address: string, deadEnd: DeadEnd, why: string) => void;
  /** Others find this peer at another address from now on. */
  readonly moved: (address: string) => void;
  /**
   * This computer still lacks the address to listen on. Links wait for it, and nobody can call meanwhile. Left out,
   * `listen` fails with BAD_OPTION.
   */
  readonly hostMissing?: (() => void) | undefined;
  /** See `found` in {@link TransportOwner}. */
  readonly found: TransportOwner['found'];
}

/** Takes the content of a frame of one feature; false if it does not decode, which ends the link. */
export type TakeFrame = (from: PeerId, content: Uint8Array) => boolean;

/** Everything that links need to exist. */
export interface ConnectionsOptions {
  readonly self: { readonly id: PeerId; readonly name: string; readonly identity: Identity };
  /** Identifies this process; a 32-bit number that differs at every start. */
  readonly nonce: number;
  /** The group, or null for a fresh joiner, which learns it from the first seed that belongs to it. */
  readonly group: Group | null;
  /**
   * The keys that open the door: ids of groups, and keys of codes. A fresh joiner tries them at a seed; a member answers to them.
   * Must not reject.
   */
  readonly keys: () => Promise<readonly Uint8Array[]>;
  /** The hash of the group's first entry, which proves to know its history; null as long as this peer has none. */
  readonly secret: () => Uint8Array | null;
  /** The refusal for a peer of this other group with the same history; null if it is for the other side to refuse. */
  readonly goneOnFrom: (group: Uint8Array) => Refusal | null;
  /** The credentials of this peer for somebody who has knocked with this key. */
  readonly credentials: (knock: Uint8Array) => Credentials;
  /** Whether somebody who has proven its identity belongs to the group, or may join it; null lets it in. Must not reject. */
  readonly judge: (arrival: Arrival) => Promise<Refusal | null>;
  /** Whether somebody who has proven its identity is a member, as far as this peer knows or is shown. */
  readonly belongs: (arrival: Arrival) => boolean;
  /** The promise to report in HELLO; must be durable. */
  readonly promised: () => Epoch;
  /**
   * Last word on a peer that has proven who it is, before its link comes up: null lets it in. Asked on
   * both sides; the place for bindings of ids to keys (ID_TAKEN) and lower promises (ROLLED_BACK).
   */
  readonly admit: (peer: ConnectedPeer) => Refusal | null;
  /** True for a peer that the newest list of voters has. Asked when somebody else comes with the same id. */
  readonly hasVote: (key: PeerKey) => boolean;
  /** True for a peer that has never had a vote: what it sends is read at a bounded pace. Asked at each read. */
  readonly isNewcomer: (key: PeerKey) => boolean;
  /** False if this member says that it does not hear the other peer: then it is not asked to pass anything on. */
  readonly mayReach: (member: PeerId, to: PeerId) => boolean;
  /** Interface to listen on; `0.0.0.0` and `::` mean all. */
  readonly host: string;
  /** 0 picks a free one. */
  readonly port: number;
  /** Where to dial a peer instead of at its address; for tests that cut links. */
  readonly dialOverrides: ReadonlyMap<PeerId, string>;
  readonly handlers: ConnectionHandlers;
  /** The features that this program tells others in its HELLO. */
  readonly features: Features;
  /** Who takes the frames of a feature, by its number. Those of other features are ignored. */
  readonly frames: ReadonlyMap<number, TakeFrame>;
  readonly log: Logger;
}

/** Links to the peers of one group. Dialling starts with `listen`. */
export interface Connections {
  /** Starts to listen and to dial. Fails with PORT_IN_USE or BAD_OPTION; call it once. */
  readonly listen: () => Promise<Result<Listening, NodeError>>;
  /**
   * Sends on the link to `to`, in order, or drops the message when there is none. Calls of one tick
   * leave in one write. The message must not change afterwards: sent to several peers it is encoded
   * once, recognised by identity.
   */
  readonly send: (to: PeerId, message: ProtocolMessage) => void;
  /**
   * Sends a frame of a feature, like {@link send}: dropped if the peer has no link or lacks the feature. All of one tick
   * leave together.
   */
  readonly sendFrame: (to: PeerId, feature: number, content: Uint8Array) => void;
  /** The same at once, for much that follows: resolves when the system has taken it. False if it was dropped. */
  readonly handOver: (to: PeerId, feature: number, content: Uint8Array) => Promise<boolean>;
  /** How long a linked peer takes to answer, milliseconds, behind all that waits for it; null if no answer comes. */
  readonly ping: (to: PeerId) => Promise<number | null>;
  /** Tells one linked peer, or all of them, what this peer's user does just now. */
  readonly sendPresence: (presence: Presence, to?: PeerId) => void;
  /** Bytes sent to this peer that wait until it reads; 0 without a link. */
  readonly waitingBytes: (to: PeerId) => number;
  /** Links that do not lead from machine to machine. */
  readonly farLinks: () => readonly FarLink[];
  /** The peers to keep dialling, in place of the list before. A seed stays one until its id is in such a list. */
  readonly setAddresses: (members: readonly Member[]) => void;
  /** These peers are up or needed: they are dialled as often as if they had just gone. */
  readonly expect: (ids: readonly PeerId[]) => void;
  /** An extra address, `[ID:]HOST:PORT`, dialled until it is linked. Own addresses are ignored. */
  readonly addSeed: (address: string) => void;
  /** Tells the peer why, then closes; `disconnected` follows. Redials seldom afterwards. */
  readonly disconnect: (peer: PeerId, refusal: Refusal) => void;
  /** Flushes what was sent (bounded), closes every link and the port. Idempotent. */
  readonly close: () => Promise<void>;
}
