/**
 * The vocabulary of all programs: ids, limits, members and errors. Everything is plain data that survives structured clone and JSON;
 * hashes and keys are hex strings. The protocol core has its own richer types (protocol/types.ts).
 */
import type { Result } from './util/result.ts';

/** A peer's id in its group, 1 … 2^31-1. A higher id has priority in elections. */
export type PeerId = number;

/**
 * A peer's Ed25519 public key as 64 lower-case hex digits: its permanent identity. An id is bound to a key once a final
 * voter set lists them together; until then two joining peers may choose the same id.
 */
export type PeerKey = string & { readonly keyOf?: 'device' };

/**
 * Identifies a person in a group: the key of their first device, also once that is retired (persons.ts). `keyOf` exists only for the
 * compiler, which therefore rejects a device where a person is meant, and the reverse.
 */
export type PersonKey = string & { readonly keyOf?: 'person' };

/** A key for a lookup that accepts either kind: a device's key gives the same result as its person's. */
export type DeviceOrPersonKey = PeerKey | PersonKey;

/** The person whose first device this is. For any other device, ask `personOf`. */
export function personKeyFrom(firstDevice: PeerKey): PersonKey {
  return firstDevice as string;
}

export function firstDeviceOf(person: PersonKey): PeerKey {
  return person as string;
}

/** The device that signed a message. `device` is absent if it is the author's first. */
export function signerOf(message: {
  author: DeviceOrPersonKey;
  device?: PeerKey | undefined;
}): PeerKey {
  return message.device ?? (message.author as string);
}

/** Identifies an invite: the public key of the key pair in its invite link. */
export type InviteKey = string;

export const PEER_KEY = /^[0-9a-f]{64}$/;

/** Sequence number: a position in the group's log, from 1, without gaps. */
export type Seq = number;

/** A message's id in UUIDv7 form, derived from its record's timestamp and digest (`recordId` in record/record.ts). */
export type MessageId = string;

export const MESSAGE_ID = /^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;

/** A topic's id, stable across renames: 16 lower-case hex digits. */
export type TopicId = string;

export const TOPIC_ID = /^[0-9a-f]{16}$/;

export interface TopicView {
  readonly id: TopicId;
  readonly name: string;
  /** The person who created the topic, or the admin who has taken it over for announcements. */
  readonly by: PersonKey;
  /** topic-rights.ts says who writes in a closed topic. */
  readonly isClosed: boolean;
  /** Only on a closed topic: admins still write in it (announcements.ts). */
  readonly isForAnnouncements?: true;
}

/** [number, leaderId]; ordered by number, then by leader. [0, id] before the first election. */
export type EpochPair = readonly [number: number, leader: PeerId];

export const PEER_ID_MAX = 2 ** 31 - 1;

/** The founder's id if the user types none. The app draws the other members' ids below it. */
export const APP_FOUNDER_ID = 1_000_000;

/** Longest text of one message in UTF-8 bytes; a longer one is rejected with TOO_LONG. */
export const TEXT_BYTES_MAX = 64 * 1024;

/** Largest record that a peer writes, bytes: a text, its references and its author's signature (shared/record). */
export const RECORD_BYTES_MAX = TEXT_BYTES_MAX + 4_096;

/** Largest body of an entry, bytes: a record, or the largest voter set with the longest names and addresses. */
export const BODY_BYTES_MAX = 80 * 1024;

/** The latest time that a `Date` can represent, milliseconds since 1970. */
export const TIME_MAX = 8.64e15;

/** Longest name of a group, a topic or a device in UTF-8 bytes. */
export const NAME_BYTES_MAX = 64;

/** Longest name of a member in UTF-16 units, which is at least 32 code points. */
export const MEMBER_NAME_LENGTH_MAX = 64;

/** The same in UTF-8 bytes: a UTF-16 unit takes at most three. */
export const MEMBER_NAME_BYTES_MAX = 3 * MEMBER_NAME_LENGTH_MAX;

/** Largest voter set; its longest encoding stays within {@link BODY_BYTES_MAX}. */
export const VOTERS_MAX = 128;

/** How many of a person's pending messages, the newest, one device confirms by id. */
export const CONFIRMED_PENDING_MAX = 1_000;

/** A peer that was admitted to the group: one device of a person. Votes and ACKs count by (id, key) together. */
export interface PeerInfo {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
  /** Where others dial it: `host:port`, IPv6 in brackets; several, separated by commas, when the peer listens on all interfaces. */
  readonly address: string;
}

/** An @-mention of a member. */
export interface Mention {
  /** The name after the `@` in the message text. */
  readonly name: string;
  /** The mentioned person, stable even if names change or are reused. Null for a mention of everyone. */
  readonly who: PersonKey | null;
}

/** Replacement text for an earlier message. */
export interface Edit {
  readonly message: MessageId;
  readonly text: string;
  readonly mentions?: readonly Mention[];
}

/** An emoji reaction to a message. */
export interface Reaction {
  readonly message: MessageId;
  readonly emoji: string;
  /** False removes the reaction. */
  readonly isOn: boolean;
}

/** Moderation: an admin hides a message for all members. */
export interface Hiding {
  readonly message: MessageId;
  /** False unhides the message. */
  readonly isHidden: boolean;
}

export type Role = 'leader' | 'follower' | 'candidate' | 'joining';

/** A remote peer, as this peer sees it. */
export interface RemotePeerStatus {
  readonly id: PeerId;
  /** The public key of the peer that currently uses this id. */
  readonly key: PeerKey;
  /** A connection is open, and traffic flows in both directions. */
  readonly connected: boolean;
  readonly suspected: boolean;
  /** Suspicion level: 0 until a heartbeat is due, and 8 when the peer is suspected. */
  readonly phi: number;
  /** Last measured round trip in milliseconds; null before the first. */
  readonly rttMs: number | null;
  /** The peer's last reported commit index. */
  readonly commit: Seq;
}

/** Who made a change, and when by their clock, milliseconds since 1970. */
export interface Attribution {
  readonly by: PersonKey;
  readonly at: number;
}

export interface PictureView extends Attribution {
  /** The id of the record, by which the file is requested like a message's attachment. */
  readonly message: string;
  readonly digest: string;
  readonly size: number;
  /** The file is on this disk. */
  readonly isDownloaded: boolean;
}

/** The bits that say what a device is (features.ts). */
export type Features = number;

/** One device of a member, online or offline, with all that is known of it. `name` and `nameSeq` are those of its person. */
export interface MemberDevice extends PeerInfo {
  /** The owner of a linked device; absent for a person's first device. */
  readonly person?: PersonKey;
  /** The device whose invite has linked this one. */
  readonly linkedBy?: PeerKey;
  /** When the device was linked, by the admitting member's clock: milliseconds since 1970. */
  readonly linkedAt?: number;
  /** Set together with `excluded` if the device is retired while its person remains a member. */
  readonly retired?: true;
  /** The device is in the newest voter set. */
  readonly voter: boolean;
  /** The device is a browser: it asks for no vote, and does not count as a copy of a file. */
  readonly learner?: true;
  /** The device is reachable only indirectly. */
  readonly isHeardOnlyByOthers?: true;
  /** The device has left the group. It may return. */
  readonly departed?: true;
  /** The same in each group in which the device has proven it (record/device-proof.ts). */
  readonly deviceId?: string;
  /** What this app calls its person (main/user/people/labels.ts); absent on a headless peer, and in a group with typed ids. */
  readonly label?: string;
  /** The avatar's colour (group-info/member-colours.ts); absent until this peer has read the admission. */
  readonly colour?: number;
  readonly picture?: PictureView;
  /** Its person can remove others and appoint admins. */
  readonly admin?: true;
  /** An admin has removed its person, or the device is retired. */
  readonly excluded?: true;
  /** The person who removed its person or retired the device. */
  readonly excludedBy?: PersonKey;
  /** The admin who removed its person has confirmed that they have joined again as this person. */
  readonly replacedBy?: PersonKey;
  /** `replacedBy` has inherited its person's name and seats. */
  readonly isInherited?: true;
  /** Its person says, by a final record, that they are this earlier person. */
  readonly claimsToBe?: PersonKey;
  /** The log has no admission for this device. A malicious peer may have added it to the voter set. */
  readonly uninvited?: true;
  /** The device's limitations (features.ts); absent if it has none. */
  readonly features?: Features;
  /** The protocol number that its app was last known to have (protocol-number.ts); absent until it has named one. */
  readonly protocol?: number;
  /** The inviter; absent for the founder, and until this peer has read the admission. */
  readonly invitedBy?: PersonKey;
  /** The invite or join code used; absent when `invitedBy` is. */
  readonly invitedWith?: InviteKey;
  /** Seq of the entry that first gave its person this name, equal on all peers; absent until it is final. */
  readonly nameSeq?: Seq;
  /** The timestamp of the admission, by the admitter's clock; milliseconds since 1970. Orders namesakes while `nameSeq` is absent. */
  readonly admittedAt?: number;
  /** Seq of the entry that shows as the device's join: its first voter set or name record, or a learner's admission. Absent until that is final. */
  readonly joinSeq?: Seq;
  /** Only for the founder: its id in entry 1. After a rollback it has another. */
  readonly foundedAs?: PeerId;
  /** Seq of the admission record that another member has written for it; absent for the founder, and until it is final. */
  readonly admissionSeq?: Seq;
}

/** A person in a group: the entries of their devices, merged by `personsOf`. */
export interface MemberPerson extends Omit<
  MemberDevice,
  'deviceId' | 'key' | 'label' | 'linkedAt' | 'linkedBy' | 'person' | 'retired'
> {
  readonly key: PersonKey;
}

type Standing = Pick<MemberDevice, 'departed' | 'excluded' | 'uninvited'>;

/** Whether the device may connect and write: it was admitted, and is neither removed nor retired. One that has left may return. */
export function isAuthorised({ excluded, uninvited }: Standing): boolean {
  return excluded !== true && uninvited !== true;
}

export function isFormerMember({ departed, excluded }: Standing): boolean {
  return departed === true || excluded === true;
}

/** Whether the member was admitted, and has neither left nor been removed. */
export function isCurrentMember(member: Standing): boolean {
  return isAuthorised(member) && !isFormerMember(member);
}

/** Whether a peer is connected, and the failure detector does not suspect it. */
export function isLive(peer: Pick<RemotePeerStatus, 'connected' | 'suspected'>): boolean {
  return peer.connected && !peer.suspected;
}

/** One peer's protocol status. */
export interface ReplicaStatus {
  readonly id: PeerId;
  /** This peer's public key, the author of its own messages. */
  readonly key: PeerKey;
  readonly role: Role;
  /** The leader (this peer, or the one it follows) has its quorum. */
  readonly established: boolean;
  /** A new leader is fetching entries that it lacks before it leads. */
  readonly synchronising: boolean;
  readonly leader: PeerId | null;
  /** The last epoch in which this peer was, or followed, an established leader; never one that was only promised. */
  readonly epoch: EpochPair;
  /** The newest voter set. */
  readonly voters: readonly PeerId[];
  /**
   * The active voter sets, newest last. During joint consensus there are two, and each needs a quorum.
   */
  readonly voterSets: readonly (readonly PeerId[])[];
  /** The commit index: the last final sequence number. */
  readonly commit: Seq;
  /** Chain hash at `commit`, hex. */
  readonly hash: string;
  /** Number of messages held that are not final, including those in the log's tail. */
  readonly pendingCount: number;
  readonly peers: readonly RemotePeerStatus[];
  /** All admitted members, sorted by id. */
  readonly members: readonly MemberDevice[];
  /** This peer's final history differs from the group's, and it has stopped. */
  readonly diverged: boolean;
  /** Catch-up progress: the seq reached and the target; null if the peer is not catching up. */
  readonly progress: { readonly at: Seq; readonly target: Seq } | null;
  /** Set if the peer's data were restored from a backup or lack a file, until it has caught up with another voter. */
  readonly stale?: true;
  /** Set if a connected voter with a higher id than the leader's will take over once its leadership delay ends. */
  readonly takeover?: Takeover;
  /** Set if the highest connected voter does not lead, and has said why. */
  readonly leadWait?: LeadWait;
  /** Set while round trips to most connected peers take long enough for users to notice. */
  readonly isNetworkSlow?: true;
}

/** An upcoming leader change that only waits for the leadership delay. */
export interface Takeover {
  readonly id: PeerId;
  /** When the delay ends, milliseconds since 1970; null if this process did not see the peer become a voter. */
  readonly at: number | null;
}

/** Why a voter leaves the lead to a lower id. */
export type LeadWait =
  /** Its connection has broken that often. It takes over at `until`, in milliseconds since 1970, unless that happens again. */
  | {
      readonly id: PeerId;
      readonly cause: 'unstable';
      readonly breaks: number;
      readonly until: number;
    }
  /** `cut-off`: it reaches no quorum. `new`: the leadership delay. `catching-up`: its data may be old. */
  | { readonly id: PeerId; readonly cause: 'cut-off' | 'new' | 'catching-up' };

/** Highest use limit of an invite. */
export const INVITE_USES_MAX = 65_535;

/** An invite's expiry and use limit. */
export interface InviteTerms {
  /** Expiry, milliseconds since 1970; 0 for never. */
  readonly until: number;
  /** How many people can join with the invite; 0 for unlimited. */
  readonly uses: number;
  /** An approval invite: its holder only asks, and the invite's maker or an admin answers. */
  readonly asks?: boolean | undefined;
}

/** The purpose of an invite for another device of its maker: to link one now, or to restore one from a recovery file. */
export type DeviceInviteKind = 'link' | 'recovery';

/** An invite known to the group. */
export interface InviteView extends InviteTerms {
  /** Set if the invite links another device of its maker. */
  readonly device?: DeviceInviteKind;
  /** The device that created the invite; for device invites only. */
  readonly makerDevice?: PeerKey;
  /** The timestamp of the invite's record; absent if the invite is known only from admissions. */
  readonly madeAt?: number;
  readonly key: InviteKey;
  readonly maker: PersonKey;
  /** How many people have joined with the invite. */
  readonly used: number;
  readonly isRevoked: boolean;
  /** Null for other members' invites: only the maker's peer knows the invite link. */
  readonly link: string | null;
}

/** Whether an invite can still be used; `now` in milliseconds since 1970. */
export function isInviteUsable(
  invite: Pick<InviteView, 'isRevoked' | 'until' | 'used' | 'uses'>,
  now: number,
): boolean {
  const { isRevoked, until, used, uses } = invite;
  return !isRevoked && (until === 0 || until > now) && (uses === 0 || used < uses);
}

/** A code for joining by address. */
export interface JoinCode {
  /** The code's invite key, which becomes the joining member's `invitedWith`. */
  readonly key: InviteKey;
  /** The code in a form to read aloud: `K7QF-M2XA-9RTBC`. */
  readonly code: string;
  /** The address to join at: `host:port`. */
  readonly address: string;
  /** Expiry, milliseconds since 1970. */
  readonly until: number;
}

/** The group's safety number: a hash of all members' names and keys, which people compare out of band. */
export interface SafetyNumber {
  /** Six groups of five digits. */
  readonly digits: readonly string[];
  /** The safety number as nine English words. */
  readonly words: readonly string[];
  /** The place of this device's person on the list that the number covers, from 1 (safety-check.ts). */
  readonly place: number;
}

/** Errors that stop the peer. */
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
  /** A bug: an exception in the code of one group. */
  | 'INTERNAL'
  /** A part of the installation is missing or blocked by the system. */
  | 'INCOMPLETE';

/** Errors after which the peer keeps running. */
export type WarningCode =
  | 'BAD_COMMAND'
  | 'TOO_LONG'
  | 'UNREACHABLE'
  | 'DIVERGED'
  | 'NOT_READY'
  /** The data are an old copy: the peer closes, and goes on as one, or under a new id, when it is reopened. */
  | 'ROLLED_BACK'
  /** The data are a backup or lack a file: the peer is not a quorum by itself until it has met a voter. */
  | 'STALE'
  /** The history was damaged, and comes back from the members. Meanwhile the data are stale. */
  | 'HEALING'
  | 'BLOCKED'
  /** The listening address is not available on this computer; the peer waits for it. */
  | 'NO_ADDRESS'
  /** This peer is a learner, and a member says that an admin has forbidden learners. The peer keeps trying. */
  | 'BROWSERS_FORBIDDEN'
  /** A member says that the group's mailbox has no room for another device. The joining peer keeps trying. */
  | 'GROUP_FULL'
  /** A small file of state is damaged or unreadable, and the peer goes on without it. `about` is its name. */
  | 'DAMAGED'
  /** A file of state could not be written, and the peer keeps trying. `about` is its path. */
  | 'UNSAVED'
  /** A message of the user has expired before any other device confirmed it. */
  | 'UNDELIVERED'
  /** Clock skew: the other peers' clocks agree, and this computer's is far off. */
  | 'CLOCK';

/** Why joining through an address failed. */
export type JoinFailureCause =
  | 'silent'
  /** macOS denies local network access, or the host is off. */
  | 'kept-away'
  /** Another kind of program answers. */
  | 'no-peer'
  /** The peer at that address is itself still joining. */
  | 'joining'
  /** The address is this computer's own. An invitee may have the same address as the inviter has on another network. */
  | 'own-address'
  /** A peer answers, but does not prove that it belongs to the group. */
  | 'other-group';

/** An error with an actionable message for the user. */
export interface PeerError {
  readonly code: FatalCode | WarningCode;
  readonly message: string;
  readonly fatal: boolean;
  /** The name or address in the message, for callers that word or translate it differently. */
  readonly about?: string;
  /** Why the address in the message could not be used. */
  readonly joinFailure?: JoinFailureCause;
  /** How this peer's invite request has ended. */
  readonly requestFailure?: 'declined' | 'unanswered' | 'closed' | 'busy' | 'unreachable';
  /** On a version mismatch, which side needs an update. */
  readonly outdated?: 'this' | 'other';
  /** Writes fail because the data have disappeared from the disk. It is then unknown which peers hold their content. */
  readonly isGone?: true;
  /** The data are of a member that has left the group. */
  readonly hasLeft?: true;
  /** A machine-readable cause of a rejected command or option. Every `BAD_COMMAND` has one. */
  readonly reason?: RejectionReason;
}

/** Part of the JSON interface: main/cli/README.md has their meanings. */
export const REJECTION_REASONS = [
  'unreadable-line',
  'unknown-command',
  'invalid-argument',
  'name-invalid',
  'name-too-long',
  'topic-name-taken',
  'text-too-long',
  'too-large',
  'limit-reached',
  'too-many-pins',
  'unknown-message',
  'unknown-member',
  'unknown-invite',
  'unknown-request',
  'unknown-topic',
  'wrong-kind',
  'not-erasable',
  'message-deleted',
  'list-closed',
  'topic-closed',
  'no-change',
  'not-owner',
  'not-admin',
  'info-restricted',
  'earlier-admin',
  'self-target',
  'direct-chat',
  'needed-for-quorum',
  'fork-refused',
  'still-joining',
  'not-listening',
  'members-unconfirmed',
  'read-failed',
  'write-failed',
  'file-incomplete',
  'last-copy',
  'location-kept',
] as const;

export type RejectionReason = (typeof REJECTION_REASONS)[number];

/** Why a command or an option is rejected. */
export type CommandRejection = Pick<PeerError, 'message' | 'reason'>;

const INVALID_INVITE_CODES: readonly string[] = [
  'INVITE_EXPIRED',
  'INVITE_REVOKED',
  'INVITE_USED',
  'NOT_INVITED',
] satisfies PeerError['code'][];

/** Whether the code of an error or a refusal means that an invite is unknown, has expired, or was revoked or used. */
export function meansInvalidInvite(code: string): boolean {
  return INVALID_INVITE_CODES.includes(code);
}

/** Startup failures that the user cannot fix by changing an option: they come from the data, the disk or another process. */
const GROUP_ENDING_CODES: ReadonlySet<FatalCode | WarningCode> = new Set([
  'DATA_IN_USE',
  'ID_IN_USE',
  'ID_MISMATCH',
  'CORRUPT',
  'DISK',
  'INTERNAL',
  'INCOMPLETE',
]);

/** Whether this startup failure ends the group on this device, instead of returning to the form. */
export function endsGroup({ code }: Pick<PeerError, 'code'>): boolean {
  return GROUP_ENDING_CODES.has(code);
}

/** True for a fatal error that reopening cannot fix: the user must rejoin under a new identity. */
export function requiresRejoin({ code, hasLeft }: Pick<PeerError, 'code' | 'hasLeft'>): boolean {
  return hasLeft === true || code === 'CORRUPT' || meansInvalidInvite(code);
}

/** A fork that left some members behind: its first entry, and the device that created it. */
export interface ForkPoint {
  readonly from: Seq;
  readonly by: PeerKey;
}

/** Result of sending a message: its id, or why it was rejected. */
export type SendOutcome = Result<MessageId, PeerError>;
