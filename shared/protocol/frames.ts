/**
 * The frames that replicas exchange over an authenticated connection. The specification (README.md) lists
 * sender, recipient and purpose of each. codec.ts encodes and strictly decodes them; the preceding handshake belongs to
 * the network layer.
 */
import type { Entry, Epoch, Message, MessageId, PeerId, Position, Seq } from './types.ts';
import type { PeerInfo } from '../model.ts';

/** A voter set as sent in election frames: only ids and keys. */
export type VoterIds = readonly Pick<PeerInfo, 'id' | 'key'>[];

/**
 * Summary of a peer's log for a candidate: last position, commit index and active voter sets (one, or two during joint
 * consensus; the newest last).
 */
export interface LogSummary {
  readonly last: Position;
  readonly commitIndex: Seq;
  readonly voterSets: readonly VoterIds[];
}

/** One period of provisional leadership, identified by the leader's process (`nonce`) and a counter. */
export interface ProvisionalRun {
  readonly leader: PeerId;
  readonly nonce: number;
  readonly counter: number;
}

export function sameRun(a: ProvisionalRun, b: ProvisionalRun): boolean {
  return a.leader === b.leader && a.nonce === b.nonce && a.counter === b.counter;
}

/** Liveness signal and status, sent in both directions on every connection. */
export interface Heartbeat {
  readonly kind: 'heartbeat';
  /** The leader that the sender follows, or the sender itself if it leads; null while it has no leader. */
  readonly leader: PeerId | null;
  /** The sender is the established leader or follows it directly; false for an indirect follower. */
  readonly established: boolean;
  /** The last epoch in which the sender was, or followed, an established leader. */
  readonly epoch: Epoch;
  /** The provisional run that the sender leads or follows; null if there is none. */
  readonly run: ProvisionalRun | null;
  readonly last: Position;
  readonly commitIndex: Seq;
  /** Chain hash at the commit index. */
  readonly commitHash: Uint8Array;
  /** The peers that the sender hears now, ascending. */
  readonly hears: readonly PeerId[];
  /** The sender knows the recipient as a voter, and so trusts it (V8). */
  readonly knowsYou: boolean;
  /** The seq reached so far while the sender, having won an election, fetches missing entries; otherwise null. */
  readonly synchronising: Seq | null;
  /** The sender is leaving, and neither campaigns nor answers. */
  readonly leaving: boolean;
  /** Sender's monotonic clock, milliseconds, for the round trip. */
  readonly stamp: number;
  /** The sender's current heartbeat interval towards the receiver, milliseconds. */
  readonly intervalMs: number;
  /** The receiver's last stamp and how long it was held before this frame; null before the first. */
  readonly echo: { readonly stamp: number; readonly heldMs: number } | null;
  readonly testimony: Testimony;
}

/** A heartbeat as its recipient keeps it. An untrusted peer's has no testimony (trust.ts). */
export interface KeptHeartbeat extends Omit<Heartbeat, 'testimony'> {
  readonly testimony: Testimony | null;
}

/** The part of a heartbeat by which followers judge a silent leader (election/witnesses.ts). */
export interface Testimony {
  /** A verdict says that the leader has lost its quorum. It and a question ask for a heartbeat at once. */
  readonly purpose: 'report' | 'question' | 'verdict';
  /** That leader; 0 if the sender has never had one. */
  readonly about: PeerId;
  /** How long the sender has had no byte from it, milliseconds; null if the sender is that leader, or has never met it. */
  readonly silenceMs: number | null;
  /** How often the sender writes to its deputies while it leads, whatever interval it announces, milliseconds. */
  readonly deputyIntervalMs: number;
  readonly links: LinkReport;
}

/** The state of the sender's links (election/links.ts). Times are in milliseconds. */
export interface LinkReport {
  /** The sender writes its next heartbeat to the recipient within this time, whatever interval it announces. */
  readonly writesWithinMs: number;
  /** How long the recipient's next byte is overdue by that measure. */
  readonly lateMs: number;
  /** How long the sender's link to the leader of the testimony has been dead in either direction. */
  readonly missedMs: number;
  /** How long frames take on that link, there and back. */
  readonly lagMs: number;
  readonly wait: AnnouncedWait | null;
}

/** Why the sender leaves the lead to a lower id (election/lead-wait.ts). `ms` is the time that is left. */
export type AnnouncedWait =
  | { readonly cause: 'unstable'; readonly breaks: number; readonly ms: number }
  | { readonly cause: 'cut-off' | 'new' | 'catching-up' };

/** Pre-vote request (Raft §9.6). Neither side persists anything. */
export interface Election {
  readonly kind: 'election';
  /** Numbers the attempts of one process, so that late replies to an earlier one are ignored. */
  readonly round: number;
  readonly last: Position;
  /** The newest voter set in the sender's log. */
  readonly voterSet: VoterIds;
}

/** The bully algorithm's ANSWER to an ELECTION: the sender has a higher id, can win, and campaigns itself. */
export interface Answer {
  readonly kind: 'answer';
  readonly round: number;
}

/** Pre-vote granted, with a summary of the sender's log. */
export interface Support extends LogSummary {
  readonly kind: 'support';
  readonly round: number;
}

/**
 * Pre-vote refused in favour of a leader, which the candidate should follow (indirectly if necessary), or of a winner
 * that is making progress.
 */
export interface PreVoteRefusal {
  readonly kind: 'refuse';
  readonly round: number;
  readonly leader: PeerId;
}

/** Asks for a promise to accept nothing below `epoch`. */
export interface Prepare {
  readonly kind: 'prepare';
  readonly epoch: Epoch;
}

/** The promise, durable before it is sent. Its log summary includes every write queued before it. */
export interface PromiseGranted extends LogSummary {
  readonly kind: 'promise';
  readonly epoch: Epoch;
}

/** Rejects a PREPARE, a COORDINATOR, an ACCEPT or an established leader's HEARTBEAT that carried `epoch`. */
export interface Reject {
  readonly kind: 'reject';
  readonly epoch: Epoch;
  /** The sender's promise. */
  readonly promised: Epoch;
  /** The established leader or winner in whose favour a PREPARE was rejected; null if the promise was the reason. */
  readonly leader: PeerId | null;
}

/** A new leader announces itself: established in an epoch, or provisional in a run. */
export interface Coordinator {
  readonly kind: 'coordinator';
  readonly lead:
    | { readonly kind: 'established'; readonly epoch: Epoch }
    | { readonly kind: 'provisional'; readonly run: ProvisionalRun };
}

/** Messages for the leader, in order, possibly forwarded by a direct follower; also the reply to a WANT. */
export interface Submit {
  readonly kind: 'submit';
  readonly messages: readonly Message[];
}

/** Ids of the sender's pending messages, in order; the recipient requests those that it lacks. */
export interface PendingOffer {
  readonly kind: 'offer';
  readonly ids: readonly MessageId[];
}

/** Requests messages by id. */
export interface Want {
  readonly kind: 'want';
  readonly ids: readonly MessageId[];
}

/** Replicates entries, like Raft's AppendEntries. Without entries it only carries the commit index. */
export interface Accept {
  readonly kind: 'accept';
  readonly epoch: Epoch;
  /** The position before the first entry; the recipient's log must match there. */
  readonly prev: Position;
  readonly entries: readonly Entry[];
  readonly commitIndex: Seq;
}

/** The sender has persisted everything up to `seq`, and knows that it equals the leader's log in this epoch. */
export interface Ack {
  readonly kind: 'ack';
  readonly epoch: Epoch;
  readonly seq: Seq;
}

/**
 * Reply to an ACCEPT that did not match: the sender's last position and its commit index, up to which the logs agree.
 */
export interface Behind {
  readonly kind: 'behind';
  readonly epoch: Epoch;
  readonly last: Position;
  readonly commitIndex: Seq;
}

/** A provisional leader's order: the messages at positions `from`, `from` + 1, … of its run. */
export interface Tentative {
  readonly kind: 'tentative';
  readonly run: ProvisionalRun;
  readonly from: number;
  readonly messages: readonly Message[];
}

/** Asks for entries after `after`. */
export interface Fetch {
  readonly kind: 'fetch';
  readonly request: number;
  readonly after: Position;
  /** A synchronising winner sends its promised epoch and may read the whole log; null requests only final entries. */
  readonly epoch: Epoch | null;
}

/** Answer to FETCH: a batch of entries after `prev`. */
export interface Entries {
  readonly kind: 'entries';
  readonly request: number;
  /** Whether the log matched at the request's `after`. If not, there are no entries. */
  readonly matched: boolean;
  readonly prev: Position;
  readonly entries: readonly Entry[];
  /** The sender's commit index. */
  readonly commitIndex: Seq;
}

/** A non-voter asks to become a voter, or a voter reports a new name. */
export interface Join {
  readonly kind: 'join';
  readonly member: PeerInfo;
}

/** The leader's refusal of a JOIN: the id is bound to another key. */
export interface JoinRefused {
  readonly kind: 'join-refused';
  readonly code: 'ID_TAKEN';
}

/** Asks the leader to remove the sender from the voter set. */
export interface Leave {
  readonly kind: 'leave';
}

/** Names and last known addresses: of other peers on a new connection, and the sender's own when it changes. An address may be empty. */
export interface Addresses {
  readonly kind: 'addresses';
  readonly members: readonly PeerInfo[];
  /** The ids of the members that are connected to the sender, so that their addresses are current. */
  readonly online: readonly PeerId[];
}

export type ProtocolFrame =
  | Heartbeat
  | Election
  | Answer
  | Support
  | PreVoteRefusal
  | Prepare
  | PromiseGranted
  | Reject
  | Coordinator
  | Submit
  | PendingOffer
  | Want
  | Accept
  | Ack
  | Behind
  | Tentative
  | Fetch
  | Entries
  | Join
  | JoinRefused
  | Leave
  | Addresses;

const NONE: readonly Message[] = [];

/** The chat messages or entries that a frame carries, final or not. */
export function messagesIn(frame: ProtocolFrame): readonly Message[] {
  switch (frame.kind) {
    case 'submit':
    case 'tentative':
      return frame.messages;
    case 'accept':
    case 'entries':
      return frame.entries;
    default:
      return NONE;
  }
}
