/**
 * The contract of the network layer: authenticated, encrypted, ordered connections to the other peers of one group, over any transport. The
 * layer decides whom to dial and when, keeps one connection per pair, and reports events to its {@link ConnectionHandlers}. It knows
 * nothing of elections or logs, and never inspects or stores a protocol frame: what is in flight when a connection closes is lost, and the
 * core retransmits. connection-manager.ts implements it; connections.acceptance.ts tests it.
 */
import type { Features, JoinFailureCause } from '../../../shared/model.ts';
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Epoch, PeerId, PeerKey } from '../../../shared/protocol/types.ts';
import type { OwnApproval } from '../../../shared/status/applicants.ts';
import type { Address } from '../../util/addresses.ts';
import type { Guard } from '../../util/guard.ts';
import type { Logger } from '../../util/logger.ts';
import type { GroupIdentity } from '../keys/group-id.ts';
import type { Identity } from '../keys/identity.ts';
import type { Credentials } from './connection/credentials.ts';
import type { AttachEndpoint } from './pages/group-endpoint.ts';
import type { TransportOwner } from './transport.ts';

/** Why a connection is refused. */
export type ConnectionRefusalCode =
  /** The peer that is refused has a lower protocol number, and needs an update. */
  | 'TOO_OLD'
  /** The peer that is refused has a higher protocol number: the one that refuses it needs an update. */
  | 'TOO_NEW'
  /**
   * The two have no group in common, a signature does not match its key, or the other side has no proof of admission.
   */
  | 'NOT_INVITED'
  /** The id is bound to another identity key. */
  | 'ID_TAKEN'
  /** Two identities claim one id, and this peer can't tell which owns it. */
  | 'ID_CLASH'
  /** The same identity is already connected from another process: a copied data folder. */
  | 'ID_IN_USE'
  | 'ROLLED_BACK'
  | 'DIVERGED'
  /** Too many connected peers have never been voters; worth retrying. */
  | 'CROWDED'
  /** The other side has no group itself yet; worth trying again. */
  | 'JOINING'
  /** This peer dialled itself. */
  | 'SELF'
  /** The two peers already have a working connection; not an error. */
  | 'DUPLICATE'
  /** The other side sent a malformed frame. */
  | 'BAD_FRAME'
  | 'INVITE_EXPIRED'
  | 'INVITE_REVOKED'
  /** The invite has reached its limit of uses. */
  | 'INVITE_USED'
  /** An admin has removed the peer from the group; the evidence is the removal record. */
  | 'REMOVED'
  /** The admission is pending; worth retrying at once. */
  | 'WAIT'
  /** The peer's request with an approval invite is recorded, and waits for an answer. */
  | 'ASKED'
  | 'DECLINED'
  /** The approval invite takes no request any more. */
  | 'ASKING_ENDED'
  /** The group has forked without this peer, which may follow; the evidence is the new group's roots. */
  | 'GONE_ON';

/** What a refusal tells a peer that has asked with an approval invite. */
export const APPROVAL_STATES: Readonly<Partial<Record<ConnectionRefusalCode, OwnApproval>>> = {
  ASKED: 'recorded',
  DECLINED: 'declined',
  ASKING_ENDED: 'ended',
};

/** The content of a REFUSE frame. The other side logs `message`, but never shows it to its user. */
export interface Refusal {
  readonly code: ConnectionRefusalCode;
  readonly message: string;
  /** Records or keys by which the other side can check the reason. */
  readonly evidence?: Uint8Array;
}

/** An authenticated peer that asks for a connection. */
export interface AuthenticatedPeer {
  readonly peer: ConnectedPeer;
  readonly credentials: Credentials;
  /** The bits in its HELLO (features.ts); absent means none. */
  readonly features?: Features;
  /** The protocol number in its HELLO. */
  readonly protocol: number;
  /** The key that both KNOCKs proved: a group id, or the key of a join code. */
  readonly knock: Uint8Array;
  /** The id of the group that the connection is for. */
  readonly groupId: Uint8Array;
  /** The group id in the other side's HELLO; null for a joining peer. */
  readonly remoteGroupId: Uint8Array | null;
}

/** A connection that was refused during its handshake, or later through `ConnectionManager.disconnect`. */
export interface ConnectionRefused extends Refusal {
  /** The side that refused. */
  readonly by: 'them' | 'us';
  /** The other peer's id; null before its HELLO. */
  readonly peer: PeerId | null;
  /** The remote peer's public key; null before its HELLO. */
  readonly key: PeerKey | null;
  /** The remote peer's display name; empty before its HELLO. */
  readonly name: string;
  /** The remote peer's promised epoch; null before its HELLO. */
  readonly promised: Epoch | null;
  /** The remote address. */
  readonly address: string;
  /** The address was dialled as a seed. */
  readonly seed: boolean;
  /** The other side had proven its identity, and shown that it belongs to the group. */
  readonly isVerifiedMember: boolean;
}

/**
 * Events for the owner of the connections. Called synchronously, one at a time, never from inside a method of
 * `ConnectionManager` except `close()`, and never after `close()` was called.
 */
export interface ConnectionHandlers {
  /** A joining peer has learned its group from a seed. Called before `onConnected`. */
  readonly onGroupLearned: (group: GroupIdentity) => void;
  /** Both sides are authenticated. `features`: those that the other side announces. */
  readonly onConnected: (peer: ConnectedPeer, features: Features) => void;
  /**
   * Called once for each `onConnected`, before that peer's next one. `refused`: an immediate redial was refused, so
   * the peer's process has stopped listening.
   */
  readonly onDisconnected: (peer: PeerId, refused: boolean) => void;
  /** A dial to a member has failed at the last of its addresses. Dialling continues. */
  readonly onDialFailed: (peer: PeerId) => void;
  /** Bytes arrived on an established connection. Called before the frames in them, and at most every 20 ms. */
  readonly onActivity: (from: PeerId) => void;
  /** `key`: the identity key of the sender. */
  readonly onProtocolFrame: (from: PeerId, frame: ProtocolFrame, key: PeerKey) => void;
  /** An ephemeral frame, such as a typing indicator; rate-limited to a few a second. */
  readonly onEphemeral: (from: PeerKey, ephemeral: EphemeralFrame) => void;
  /**
   * A connection was refused, by either side; dialling continues. Not reported are DUPLICATE, SELF and JOINING, and this peer's
   * own refusals of inbound handshakes, except those for a version mismatch.
   */
  readonly onRefused: (refused: ConnectionRefused) => void;
  /**
   * A seed has not been usable yet. Reported once per seed until the cause changes; dialling continues. `why`: the operating system's error
   * if the seed did not answer, for logs.
   */
  readonly onSeedUnreachable: (address: string, joinFailure: JoinFailureCause, why: string) => void;
  /** This peer's advertised address has changed. */
  readonly onAddressChanged: (address: string) => void;
  /**
   * This machine does not have the listening address yet; until it does, no inbound connection is possible. Without
   * this handler `listen` fails with BAD_OPTION instead.
   */
  readonly onHostMissing?: (() => void) | undefined;
  /** See `onDhtReachability` in {@link TransportOwner}. */
  readonly onDhtReachability: TransportOwner['onDhtReachability'];
}

/** Handles the content of a subprotocol's frame. False means malformed, and closes the connection. */
export type SubprotocolFrameHandler = (from: PeerId, content: Uint8Array, key: PeerKey) => boolean;

export interface ConnectionManagerDeps {
  /** See `DiallerOwner.isSparing`; never by default. */
  readonly isSparing?: (addresses: readonly Address[]) => boolean;
  /** A peer's newest addresses, which may have changed since its HELLO. */
  readonly addressOf?: (key: PeerKey) => string | undefined;
  readonly guard: Guard;
  readonly self: { readonly id: PeerId; readonly name: string; readonly identity: Identity };
  /** Identifies this process; a 32-bit number that differs at every start. */
  readonly nonce: number;
  /** Null for a joining peer, which learns the group from the first seed that belongs to it. */
  readonly group: GroupIdentity | null;
  /**
   * The KNOCK keys: group ids and the keys of join codes. A joining peer tries them at a seed; a member accepts them.
   * Must not reject.
   */
  readonly keys: () => Promise<readonly Uint8Array[]>;
  /** The hash of the group's first entry, which proves knowledge of its history; null while this peer has none. */
  readonly firstEntryHash: () => Uint8Array | null;
  /** The refusal for a peer in another fork of this group; null if the other side has to refuse. */
  readonly forkRefusalFor: (groupId: Uint8Array) => Refusal | null;
  /** This peer's credentials for a connection whose KNOCK proved this key. */
  readonly credentials: (knock: Uint8Array) => Credentials;
  /** Checks that an authenticated peer belongs to the group or may join it; null accepts it. Must not reject. */
  readonly authorise: (arrival: AuthenticatedPeer) => Promise<Refusal | null>;
  /** Whether an authenticated peer is a member, by this peer's log or by the credentials shown. */
  readonly isMemberBySignatures: (arrival: AuthenticatedPeer) => boolean;
  /** The promised epoch to report in HELLO; must be durable. */
  readonly promised: () => Epoch;
  /**
   * The last check of an authenticated peer before its connection comes up; null accepts it. Called on both sides. It
   * checks the binding of ids to keys (ID_TAKEN) and promises that have decreased (ROLLED_BACK).
   */
  readonly refusalAfterHandshake: (peer: ConnectedPeer) => Refusal | null;
  /** Whether a peer is in the newest voter set. Decides between two identities that claim one id. */
  readonly hasVote: (key: PeerKey) => boolean;
  /** Whether a peer has never been a voter and is no learner; reading from such peers is throttled. Called at each read. */
  readonly isStranger: (key: PeerKey) => boolean;
  /** False if `member` reports that it can't reach `to`; then it is not asked to relay. */
  readonly mayReach: (member: PeerId, to: PeerId) => boolean;
  readonly leader: () => PeerId | null;
  /** How late the network may make a frame from this peer, or for null from the slowest voter, milliseconds. It prolongs the timeouts of limits.ts. */
  readonly patienceMs: (id: PeerId | null) => number;
  /** How much of a peer's silence does not count as idle time, in a large group or on a slow network, milliseconds. */
  readonly excusedSilenceMs: (id: PeerId) => number;
  /** Interface to listen on; `0.0.0.0` and `::` mean all. */
  readonly host: string;
  /** 0 picks a free one. */
  readonly port: number;
  /** Addresses to dial instead of a peer's own; for tests that cut connections. */
  readonly dialOverrides: ReadonlyMap<PeerId, string>;
  /** The page server, through which browsers connect. */
  readonly pages?: AttachEndpoint | undefined;
  readonly onInviteRequest?: TransportOwner['onInviteRequest'];
  readonly handlers: ConnectionHandlers;
  /** The protocol number in this peer's HELLO. A peer with another one is refused. */
  readonly protocol: number;
  /** The features that this peer announces in its HELLO. */
  readonly features: Features;
  /** Whether the HELLO says that this peer has stopped. */
  readonly hasStopped?: () => boolean;
  /** A frame for which this returns false is dropped. */
  readonly maySend?: (kind: FrameKind) => boolean;
  /** Frame handlers by subprotocol. Frames of other subprotocols are ignored. */
  readonly frames: ReadonlyMap<number, SubprotocolFrameHandler>;
  readonly logger: Logger;
}

/** A protocol frame's kind, a subprotocol's number, or any ephemeral frame. */
export type FrameKind = ProtocolFrame['kind'] | number | 'ephemeral';
