/**
 * The words that the node, the window and the command line share: ids, what a status says, what happened.
 * Everything here is plain data that survives structured clone and JSON; hashes and keys are hex text.
 * The protocol core has its own richer types (protocol/types.ts); this file is what leaves the node.
 */
import type { Features } from './features.ts';
import type { Payload } from './record/payload.ts';
import type { Result } from './result.ts';

/** A peer's number in its group, 1 … 2^31-1. A higher id has priority in elections. */
export type PeerId = number;

/**
 * A peer's identity key (Ed25519) as 64 lower-case hex digits: which computer it is, for good. An id belongs to a
 * key once a final list of voters has both; before that two newcomers may take the same one.
 */
export type PeerKey = string;

/** Who somebody is in a group, whichever computer they sit at. */
export type PersonKey = string;

/** Whose computer this is. Everybody has one in each group, and goes by its key. */
export function personOf(peer: PeerKey): PersonKey {
  return peer;
}

/** Names an invite: the public half of the key pair in its link. */
export type InviteKey = string;

/** What a key looks like. */
export const PEER_KEY = /^[0-9a-f]{64}$/;

/** Position in the one conversation, from 1, without gaps. */
export type Seq = number;

/** UUIDv7 text of a message, made by its author. */
export type MessageId = string;

/** What a message id looks like. */
export const MESSAGE_ID = /^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;

/** Names a topic, whatever it is called: 16 lower-case hex digits. */
export type TopicId = string;

/** What the id of a topic looks like. */
export const TOPIC_ID = /^[0-9a-f]{16}$/;

/** A topic of a group. */
export interface TopicView {
  readonly id: TopicId;
  readonly name: string;
  /** Who has opened it. */
  readonly by: PersonKey;
  /** Apps write no more into it. */
  readonly isClosed: boolean;
}

/** [number, leaderId]; ordered by number, then by leader. [0, id] before anybody led. */
export type EpochPair = readonly [number: number, leader: PeerId];

/** Largest peer id. */
export const PEER_ID_MAX = 2 ** 31 - 1;

/** Longest text of one message in UTF-8 bytes; a longer one is refused with TOO_LONG. */
export const TEXT_BYTES_MAX = 64 * 1024;

/** Longest body of a message in the log, bytes: a text, its references, and the proof of its author (shared/record). */
export const BODY_BYTES_MAX = TEXT_BYTES_MAX + 4_096;

/** The latest time that a calendar can show, milliseconds since 1970. */
export const TIME_MAX = 8.64e15;

/** Longest display name in UTF-8 bytes. */
export const NAME_BYTES_MAX = 64;

/** Members in one list: their longest encoding stays below the limit of an entry's body, 64 KiB. */
export const VOTERS_MAX = 128;

/** Somebody who was let into the group, as people see it. */
export interface MemberView {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
  /** `host:port`, IPv6 in brackets; several, separated by commas, when the peer listens on all interfaces. */
  readonly address: string;
}

/** A member that a message calls. */
export interface Mention {
  /** What stands behind the `@` in its text. */
  readonly name: string;
  /** Names change, and others may take them; this stays. Null for everybody. */
  readonly who: PersonKey | null;
}

/** Another text for an earlier message. */
export interface Edit {
  readonly message: MessageId;
  readonly text: string;
  readonly mentions?: readonly Mention[];
}

/** A sign below a message. */
export interface Reaction {
  readonly message: MessageId;
  readonly emoji: string;
  /** False takes it back. */
  readonly isOn: boolean;
}

/** An admin hides what somebody has said, for everybody. */
export interface Hiding {
  readonly message: MessageId;
  /** False shows it again. */
  readonly isHidden: boolean;
}

/** A message that this peer holds and that is not final yet. */
export interface WaitingMessage {
  readonly id: MessageId;
  readonly author: PersonKey;
  /** The author's wall clock, milliseconds since 1970. */
  readonly sentAt: number;
  readonly said: Payload;
  /** Place given by a provisional leader, from 1; null while it has none. */
  readonly n: number | null;
  /** The topic that it was written in; the app adds it for its window. */
  readonly topic?: TopicId;
  /** When it came to this computer, if that was long after it was written; the app adds that, too. */
  readonly arrivedAt?: number;
}

export type Role = 'leader' | 'follower' | 'candidate' | 'joining';

/** One other peer, as this node sees it. */
export interface PeerView {
  readonly id: PeerId;
  /** The key of the peer that speaks under this id now. */
  readonly key: PeerKey;
  /** Heard, and hearing us. */
  readonly connected: boolean;
  readonly suspected: boolean;
  /** Suspicion level of the phi accrual detector. */
  readonly phi: number;
  /** Last measured round trip in milliseconds; null before the first. */
  readonly rttMs: number | null;
  /** Its commit mark as last heard. */
  readonly commit: Seq;
}

/** A member, here or away. */
export interface MemberEntry extends MemberView {
  /** Its vote counts now: it is in the newest list of voters. */
  readonly voter: boolean;
  /** Another member hears it, and this peer does not. */
  readonly heard?: true;
  /** It has left for good. */
  readonly departed?: true;
  /** It can remove others, and make them admins. */
  readonly admin?: true;
  /** An admin has removed it. */
  readonly removed?: true;
  /** Which admin that was. */
  readonly removedBy?: PersonKey;
  /** Nothing in the log lets it in. A member whose program lies may have listed it. */
  readonly uninvited?: true;
  /** What its app can read beyond the first release (features.ts); missing if that is nothing. */
  readonly features?: Features;
  /** Who invited it; missing for the founder, and for somebody whose admission this peer has not read yet. */
  readonly invitedBy?: PersonKey;
  /** The invite or code with which it came; missing when `invitedBy` is. */
  readonly invitedWith?: InviteKey;
  /** The number of the entry that first gave it this name; missing until that is final. The same for everybody. */
  readonly since?: Seq;
  /** The number of the entry with which it came; missing until that is final. The same for everybody. */
  readonly joined?: Seq;
  /** The number of its admission; missing for the founder, and until that is final. */
  readonly admitted?: Seq;
}

/** Whether somebody was let in and not removed since. */
export function belongs({ removed, uninvited }: MemberEntry): boolean {
  return removed !== true && uninvited !== true;
}

/** Whether somebody has neither left for good nor been removed. */
export function isThere({ departed, removed }: MemberEntry): boolean {
  return departed !== true && removed !== true;
}

/** How one peer stands in the protocol. */
export interface ReplicaStatus {
  readonly id: PeerId;
  /** The author of this peer's own messages. */
  readonly key: PeerKey;
  readonly role: Role;
  /** The leader (this node, or the one it follows) has its quorum. */
  readonly established: boolean;
  /** A new leader is fetching entries that it lacks before it leads. */
  readonly synchronising: boolean;
  readonly leader: PeerId | null;
  /** Epoch of the established leader last led or followed; never a mere promise. */
  readonly epoch: EpochPair;
  /** The voters, who count in quorums now: the newest list. */
  readonly voters: readonly PeerId[];
  /** Lists of voters in effect, newest last; two while a change is not final: each needs its quorum. */
  readonly lists: readonly (readonly PeerId[])[];
  /** Last final sequence number. */
  readonly commit: Seq;
  /** Chain hash at `commit`, hex. */
  readonly hash: string;
  /** Messages held and not final, those in the log's tail included. */
  readonly pending: number;
  readonly peers: readonly PeerView[];
  /** Everybody who was let into the group, by id. */
  readonly members: readonly MemberEntry[];
  /** This peer's history differs from the group's at a final number; it has stopped. */
  readonly diverged: boolean;
  /** Catch-up under way: last own seq and the seq it goes to; null when there is none. */
  readonly progress: { readonly at: Seq; readonly target: Seq } | null;
  /** Its data are a backup or lack a file, and it has not caught up with another voter yet; missing otherwise. */
  readonly stale?: true;
  /** Missing unless a voter above the leader is here and has to wait before it leads. */
  readonly takeover?: Takeover;
}

/** The next change of leader that is only a matter of time. */
export interface Takeover {
  readonly id: PeerId;
  /** When its wait ends, milliseconds since 1970; null if this process has not seen it get its vote. */
  readonly at: number | null;
}

/** Most people that one invite can be limited to. */
export const INVITE_USES_MAX = 65_535;

/** For how long and for how many an invite is. */
export interface InviteTerms {
  /** When it ends, milliseconds since 1970; 0 for never. */
  readonly until: number;
  /** How many people can join with it; 0 for any number. */
  readonly uses: number;
}

/** An invite that the group knows. */
export interface InviteView extends InviteTerms {
  readonly key: InviteKey;
  readonly maker: PersonKey;
  /** How many have joined with it. */
  readonly used: number;
  readonly isRevoked: boolean;
  /** Null for those of other members: only the maker's peer knows the link. */
  readonly link: string | null;
}

/** Whether somebody can still join with an invite; `now` in milliseconds since 1970. */
export function letsIn(
  invite: Pick<InviteView, 'isRevoked' | 'until' | 'used' | 'uses'>,
  now: number,
): boolean {
  const { isRevoked, until, used, uses } = invite;
  return !isRevoked && (until === 0 || until > now) && (uses === 0 || used < uses);
}

/** A code for joining by address. */
export interface JoinCode {
  /** The code as an invite: the member who joins with it has this in `invitedWith`. */
  readonly key: InviteKey;
  /** To read out: `K7QF-M2XA-9RTBC`. */
  readonly code: string;
  /** Where to join with it: `host:port`. */
  readonly address: string;
  /** Milliseconds since 1970. */
  readonly until: number;
}

/** One code for all members and their keys, for people to compare. */
export interface GroupCode {
  /** Six groups of five digits. */
  readonly digits: readonly string[];
  /** The same as nine English words. */
  readonly words: readonly string[];
}

/** A link that does not lead from machine to machine. */
export interface FarLink {
  readonly to: PeerId;
  /** The member that passes the bytes on and can't read them; null if no one has to. */
  readonly through: PeerId | null;
}

/** Whether people elsewhere can reach this peer. */
export type Reachability =
  /** Nobody has asked for it. */
  | 'off'
  | 'seeking'
  | 'on'
  /** The public network does not answer. */
  | 'blocked';

/** How this node stands, complete enough for the status panel. Members are called what they call themselves. */
export interface NodeStatus extends ReplicaStatus {
  /** The group's id in its invites, hex. It changes when the group goes on without somebody. Missing while none is known. */
  readonly groupId?: string;
  /** What the group is called; empty while nobody has named it. */
  readonly groupName: string;
  /** The oldest first; missing until somebody opens one. */
  readonly topics?: readonly TopicView[];
  readonly anywhere: Reachability;
  readonly farLinks: readonly FarLink[];
}

/** Codes after which the node cannot go on. */
export type FatalCode =
  | 'PORT_IN_USE'
  | 'BAD_OPTION'
  | 'ID_TAKEN'
  | 'ID_MISMATCH'
  | 'NOT_INVITED'
  | 'INVITE_EXPIRED'
  | 'INVITE_REVOKED'
  | 'INVITE_USED'
  | 'REMOVED'
  | 'VERSION'
  | 'DATA_IN_USE'
  | 'ID_IN_USE'
  | 'CORRUPT'
  | 'DISK'
  /** A part of the program is not there, or the system keeps it out. */
  | 'INCOMPLETE';

/** Codes after which the node goes on. */
export type WarningCode =
  | 'BAD_COMMAND'
  | 'TOO_LONG'
  | 'UNREACHABLE'
  | 'DIVERGED'
  | 'NOT_READY'
  /** The data are an old copy: the peer closes, and goes on with another id when it is opened again. */
  | 'ROLLED_BACK'
  /** The data are a backup, or lack a file: the peer is no quorum by itself until it has met a voter. */
  | 'STALE'
  | 'BLOCKED'
  /** This computer lacks the address to listen on; the peer waits for it. */
  | 'NO_ADDRESS'
  /** The clocks of the others agree, and this computer's is far from them. */
  | 'CLOCK';

/** Why an address leads to nobody who lets this peer in. */
export type DeadEnd =
  | 'silent'
  /** Another kind of program answers. */
  | 'no-peer'
  /** The peer there has no group itself yet. */
  | 'joining'
  /** It is this computer's own address. Somebody who is invited may have the one that the inviting computer has elsewhere. */
  | 'itself'
  /** Somebody answers who does not show that they belong to the group. */
  | 'others';

/** An error in words that a person can act on. */
export interface NodeError {
  readonly code: FatalCode | WarningCode;
  readonly message: string;
  readonly fatal: boolean;
  /** A name or an address that the message names, for callers that say it in other words. */
  readonly about?: string;
  /** Why nobody is reached at the address that the message names. */
  readonly deadEnd?: DeadEnd;
  /** Of two programs that cannot talk with each other: which one needs an update. */
  readonly outdated?: 'this' | 'other';
  /** The disk takes nothing because the data are no longer there. Nobody knows then who has what was in them. */
  readonly isGone?: true;
}

const LOST: ReadonlySet<NodeError['code']> = new Set([
  'CORRUPT',
  'INVITE_EXPIRED',
  'INVITE_REVOKED',
  'INVITE_USED',
  'NOT_INVITED',
]);

/** True for an end that opening the group again does not mend: it has to be joined anew, as somebody new. */
export function isLost({ code }: Pick<NodeError, 'code'>): boolean {
  return LOST.has(code);
}

/** The group has gone on without some of its members: the entry with which it did, and who decided it. */
export interface GoneOn {
  readonly from: Seq;
  readonly by: PersonKey;
}

/** How much of a file is on this computer. */
export interface FileState {
  /** By which it is known, hex. */
  readonly digest: string;
  readonly size: number;
  /** Bytes that are here. */
  readonly here: number;
  /** It is being fetched, from whoever has it. */
  readonly isWanted: boolean;
  /** So many peers that are here have something of it, as far as they were asked. */
  readonly sources: number;
  /** It comes only if somebody asks for it: they have taken it off this computer, or files have no room there. */
  readonly isHeldBack: boolean;
  /** This user has sent it, or has played it on this computer. */
  readonly isHeard: boolean;
  /** Other members that have all of it, here or away, as far as this peer has heard. */
  readonly holders: readonly PeerKey[];
  /** This user has sent it, and no other member has had all of it yet. */
  readonly isUndelivered: boolean;
  /** How often it was damaged and has become whole again since the group was opened. */
  readonly repairs: number;
}

/** Everything a node tells its host (window or command line), in the order in which it happened. */
export type NodeEvent =
  | {
      readonly kind: 'ready';
      readonly id: PeerId;
      readonly key: PeerKey;
      readonly host: string;
      readonly port: number;
      /** Group id, hex. */
      readonly group: string;
      readonly commit: Seq;
    }
  /** An own message is durably stored and will become final. */
  | { readonly kind: 'accepted'; readonly message: WaitingMessage; readonly ref: unknown }
  /** A provisional leader gave a message (own or foreign) its place. */
  | { readonly kind: 'provisional'; readonly message: WaitingMessage }
  | { readonly kind: 'status'; readonly status: NodeStatus }
  | { readonly kind: 'progress'; readonly at: Seq; readonly target: Seq }
  /** The group has gone on without this peer, which may come along. */
  | {
      readonly kind: 'gone-on';
      /** Who has decided it. */
      readonly by: PersonKey;
      /** This peer was with them then, so there is nothing to ask. */
      readonly isHere: boolean;
      /** What the group is made of now, for `goOn` of the next opening. */
      readonly roots: Uint8Array;
    }
  /** More of a file has come, or it is gone. Told four times a second at most. */
  | ({ readonly kind: 'file' } & FileState)
  | { readonly kind: 'error'; readonly error: NodeError; readonly ref?: unknown }
  /** The node has ended: left gracefully, or after a fatal error. */
  | { readonly kind: 'closed' };

/** Answer to sending a message: its id, or why it was refused. */
export type SendOutcome = Result<MessageId, NodeError>;
