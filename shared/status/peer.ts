/** What a peer reports about its group, and about each file. */
import type { PeerId, PeerKey, PersonKey, ReplicaStatus, Seq, TopicView } from '../model.ts';
import type { UnconfirmedMembers } from './unconfirmed-members.ts';
import type { Applicant, OwnApproval } from './applicants.ts';
import type { GroupInfoView } from './group-info.ts';
import type { FileServerState, MailboxStatus } from './mailbox.ts';
import type { TurnedAway } from './turned-away.ts';

/** A connection that is not a direct one between two machines. */
export interface IndirectConnection {
  readonly to: PeerId;
  /** The member that relays the encrypted bytes; null if no relay is needed. */
  readonly through: PeerId | null;
}

/** Whether this peer is reachable from other networks. */
export type NatTraversalState =
  /** NAT traversal is disabled. */
  | 'off'
  | 'seeking'
  | 'on'
  /** The DHT does not answer. */
  | 'blocked';

/** An admin's word on where the group works. */
export interface ReachStatus {
  readonly isAnywhere: boolean;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The group is to work from anywhere, and no admin's app has found relays yet. */
  readonly lacksMailbox?: true;
  /** The absent devices that neither mail nor the DHT reaches, because they have yet to hear of it, or their user to agree. */
  readonly uninformed?: readonly PeerKey[];
}

/**
 * Where the members' last addresses lie, seen from a computer that accepts other computers.
 * - `no-network`: this computer has no address.
 * - `other-network`: they are in a private network that this computer is not in.
 * - `unknown`: one may be near. A closed laptop can't be told from one that has moved.
 */
export type Whereabouts = 'no-network' | 'other-network' | 'unknown';

/** What a peer knows about the voters' and admins' absence. Times are milliseconds since 1970. */
export interface SuccessionStatus {
  /** This peer has read its mail, and knows of no history that it lacks. */
  readonly isInformed: boolean;
  /** The user is an admin, and no interim one. Only then does this device's fork gain weight. */
  readonly isLastingAdmin?: true;
  /** Since when a record that a user has caused has been pending, while nothing became final. */
  readonly waitingSince?: number;
  /** When the newest final message that is over a week old was written; 0 if there is none. */
  readonly talkedAt?: number;
  /** The device to which the sole voter has handed over. */
  readonly successor?: { readonly key: PeerKey; readonly namedAt: number };
  /** When the mailbox last heard of each voter and each admin's device, or else when this device could first have. */
  readonly activeAt: Readonly<Record<PeerKey, number>>;
}

/**
 * `blocked`: the user has blocked a chat's other person. `ended`: they had, for a while. `left`: that person has left the chat, or will never
 * join it. `succeeded`: the user has gone on in a group that replaces this one.
 */
export type ClosingReason = 'blocked' | 'ended' | 'left' | 'succeeded';

/** A peer's complete status, as the status panel needs it. Members carry their self-chosen names. */
export interface PeerStatus extends ReplicaStatus, GroupInfoView {
  /** The user, if this peer is a linked device. */
  readonly person?: PersonKey;
  /** The group id used in invites, hex. It changes when the group forks. Absent while unknown. */
  readonly groupId?: string;
  /** The ids before each fork, which older invites carry. */
  readonly formerGroupIds?: readonly string[];
  /** The devices that must confirm this peer's log before its vote counts (shared/recovery/stance.ts). */
  readonly awaited?: readonly PeerKey[];
  /** Set if members go on with another order, and this peer has not stopped. An admin can keep this order by a fork. */
  readonly conflict?: true;
  /** Those members' devices. */
  readonly conflictWith?: readonly PeerKey[];
  /** They are all in a rival fork, and may stay there because one of the two forks has no weight. This peer has no entries to give up for them. */
  readonly isSplit?: true;
  /** This peer has just given up its own order for the group's. */
  readonly isRepaired?: true;
  /** The history was damaged. `done`: the members have given back what they have, since this start. */
  readonly healing?: 'fetching' | 'done';
  /** With `done`: a message that has left no hole has not come back, such as one that had not left this device. */
  readonly hasLostMessages?: true;
  /** The final entries that damage has cost this log or its source, and that no member has given back yet. Absent if there are none. */
  readonly holes?: readonly (readonly [from: Seq, to: Seq])[];
  /** The log may lack records that it has had, so nothing may be concluded from a record's absence. */
  readonly mayLackRecords?: true;
  /** Absent unless a device waits for a confirmation of the members, and this user is concerned. */
  readonly unconfirmed?: UnconfirmedMembers;
  /** Absent if the group has typed ids. */
  readonly succession?: SuccessionStatus;
  /** The group's name; empty until a member sets one. */
  readonly groupName: string;
  /** Oldest first; absent until a member creates a topic. */
  readonly topics?: readonly TopicView[];
  /** Present in a direct chat: its founder, and the addressee's name. */
  readonly direct?: { readonly founder: PersonKey; readonly to: string };
  /** The group's roots say that it is a direct chat, but the record for `direct` has not arrived. */
  readonly awaitsChatTerms?: true;
  /** Why the user can write nothing here: see `GroupCard.closing` and `GroupCard.replacement`. */
  readonly closed?: ClosingReason | 'replaced';
  /** New messages disappear after this many seconds. Absent while they stay. */
  readonly lifetime?: number;
  /** An admin has forbidden learners. */
  readonly browsersForbidden?: true;
  /** Only admins let people in. */
  readonly invitesRestricted?: true;
  /** The peers whom this user's invites have turned away since this peer's start; absent if there is none. */
  readonly turnedAway?: readonly TurnedAway[];
  /** Those who wait for an answer that this user may give, the oldest first; absent if there is none. */
  readonly applicants?: readonly Applicant[];
  /** While this peer joins with an invite that only asks, once a member has replied. */
  readonly approval?: OwnApproval;
  readonly natTraversal: NatTraversalState;
  /** The devices that the user has removed or retired, while no relay and no other device knows of that. */
  readonly unsentExclusions?: readonly PeerKey[];
  /** Absent until an admin has decided. */
  readonly reach?: ReachStatus;
  /** The user keeps this device out of the mailbox and the DHT. */
  readonly staysOut?: true;
  /** The group uses public servers, and this device contacts none until the user agrees. */
  readonly awaitsConsent?: true;
  /** The DHT does not answer, and this computer has only IPv6 addresses: HyperDHT needs IPv4. */
  readonly lacksIpv4?: true;
  /** Present while this computer has other members, but no connection. */
  readonly whereabouts?: Whereabouts;
  /** Absent while the group does not use the mailbox. */
  readonly mailbox?: MailboxStatus;
  /** The connections through the DHT or a relay. */
  readonly indirectConnections: readonly IndirectConnection[];
}

/** The local download state of a file. */
export interface FileState {
  /** The digest that identifies the file, hex. */
  readonly digest: string;
  readonly size: number;
  readonly localBytes: number;
  /** The file is being downloaded from any peer that has it. */
  readonly isWanted: boolean;
  /** Number of connected peers that have part of the file, among those asked; 1 while a file server delivers it. */
  readonly sources: number;
  /** The file is downloaded only on request, because the user deleted the local copy or the disk quota is full. */
  readonly isHeldBack: boolean;
  /** The local user sent the file, or has played it on this computer. */
  readonly isPlayedOrOwn: boolean;
  /** Other members, online or offline, known to have the complete file. */
  readonly holders: readonly PeerKey[];
  /** The browsers known to have had the complete file. They don't count as `holders`, since their storage can vanish. */
  readonly browsers?: readonly PeerKey[];
  /** The local user sent the file, and only their own devices have it: no other person has all of it, and no file server. */
  readonly isUndelivered: boolean;
  /** How often the file was found corrupt and repaired since the group was opened. */
  readonly repairs: number;
  /** Absent unless the group has file servers. */
  readonly mail?: FileServerState;
}
