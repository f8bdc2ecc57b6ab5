/**
 * The complete state of a replica, and the read-only queries on it that the rest of the protocol shares.
 *
 * Each part of the state is owned by one file, which alone changes it through named functions. All other files see it
 * as readonly.
 */
import { type PeerInfo, TIME_MAX } from '../model.ts';
import { assert } from '../util/assert.ts';
import { Random } from '../util/random.ts';
import type { ProtocolConfig } from './config.ts';
import type { Candidacy } from './election/candidacy.ts';
import { Log } from './log.ts';
import type { MembershipState } from './membership/membership.ts';
import type { VoterIds, LogSummary } from './frames.ts';
import { type OutputBuffer, type WriteProgress, emptyOutput } from './output.ts';
import type { Pace } from './pace.ts';
import type { PeerState } from './peers.ts';
import { isQuorum } from './quorum.ts';
import type { KnownPeer, Learner, ReplicaStart } from './ready.ts';
import type { CatchUp } from './replication/catch-up.ts';
import type { ReplicaMailState } from './replication/mail.ts';
import { MissingMessages } from './replication/missing-messages.ts';
import { type Ordering, createStrangerBucket } from './replication/ordering-state.ts';
import { PendingQueue } from './replication/pending.ts';
import type { ElectionAttempt, RoleState } from './roles.ts';
import {
  type ChainHash,
  EPOCH_ZERO,
  type Epoch,
  type VoterSet,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Seq,
  compareEpochs,
} from './types.ts';

/** Timeouts grow at most 16-fold: by default 24 s for a batch of 192 KiB, enough for a poor mobile connection. */
const DOUBLINGS_MAX = 4;

/** Read-only view of a part of the state. The owning file casts it to write: `(s.candidacy as Candidacy).round`. */
type ReadonlyPart<Part> = {
  readonly [Field in keyof Part]: Part[Field] extends Map<infer Key, infer Value>
    ? ReadonlyMap<Key, Value>
    : Part[Field] extends Set<infer Item>
      ? ReadonlySet<Item>
      : Part[Field] extends (infer Item)[]
        ? readonly Item[]
        : Part[Field];
};

/** The state of one replica. The comments name the file that owns each field. */
export class ReplicaState {
  readonly config: ProtocolConfig;
  readonly chainHash: ChainHash;
  readonly nonce: number;
  readonly random: Random;
  /** This peer never asks for a vote. */
  readonly isLearner: boolean;
  readonly orderBacklog: ReplicaStart['orderBacklog'];

  // replica.ts: the monotonic time of this step, and its offset to the wall clock.
  readonly now: number = 0;
  readonly wallOffset: number = 0;
  /** Time of the first step. */
  readonly startedAt: number = 0;
  /** Time of the last tick. */
  readonly tickedAt: number = 0;
  /** idle.ts: time of the last activity other than a heartbeat. */
  readonly busyAt: number = 0;
  /** pace.ts, as of the last tick. */
  readonly pace: Pace = {
    delayMs: 0,
    latestMs: 0,
    sustainedMs: 0,
    longestPatienceMs: 0,
    crowding: 0,
    isSlow: false,
  };

  // promise.ts: the promise as queued for the disk, and the one known to be durable.
  readonly promised: Epoch;
  readonly durablePromised: Epoch;
  /** The last epoch that this process promised to another peer. */
  readonly promisedOther: Epoch = EPOCH_ZERO;
  /** The highest epoch number that this peer has seen. */
  readonly highestNumber: number;

  /** append.ts appends and truncates entries; commit.ts evicts old ones from memory. */
  readonly log: Log;
  /** commit.ts: every entry up to here is final. */
  readonly commitIndex: Seq;
  /** submission.ts and order-messages.ts add messages; append.ts removes them on append and restores them on truncation. */
  readonly pending: PendingQueue;
  /** submission.ts: this peer's last message. */
  readonly lastOwn: MessageId | null;
  /** offers.ts: messages requested from other peers. */
  readonly missingMessages = new MissingMessages();

  /** known-peers.ts */
  readonly knownPeers: ReadonlyMap<PeerKey, KnownPeer>;
  /** learners.ts */
  readonly learners: ReadonlyMap<PeerKey, Learner> = new Map();
  /** connections.ts: every peer that has, or had, a connection to this one. */
  readonly peers: ReadonlyMap<PeerId, PeerState> = new Map<PeerId, PeerState>();
  /** start-up.ts: the peers whose first dial has failed. */
  readonly unreached: ReadonlySet<PeerId> = new Set();

  // transitions.ts: this peer's role and its election attempt.
  readonly role: RoleState = { kind: 'leaderless' };
  readonly attempt: ElectionAttempt | null = null;
  /** The last epoch in which this peer was, or followed, an established leader. */
  readonly epoch: Epoch;
  /** Number of provisional runs that this process has led. */
  readonly runs: number = 0;

  /** election.ts: the active voter sets that each voter last reported, by its key. */
  readonly reportedVoterSets: ReadonlyMap<PeerKey, readonly VoterIds[]> = new Map();

  /** stale.ts: this peer started from stale data, and has not caught up with another voter yet. */
  readonly isStale: boolean;

  /** divergence.ts: this peer's history differs from a quorum's, and it no longer participates. */
  readonly hasDiverged: boolean = false;
  /** membership.ts: the id, key, name and address of this peer. */
  readonly self: PeerInfo;

  readonly mail: ReadonlyPart<ReplicaMailState>;
  readonly membership: ReadonlyPart<MembershipState>;
  readonly candidacy: ReadonlyPart<Candidacy> = {
    campaignAt: null,
    higherPeerCount: 0,
    round: 0,
    waitUntil: 0,
    awaitedCandidates: new Set(),
    winner: null,
    failures: 0,
    failedUntil: 0,
    raises: 0,
    raisedAt: 0,
    yieldedAt: 0,
    yieldMs: 0,
    yieldUntil: 0,
    breaks: 0,
    brokenAt: 0,
    isCutOff: false,
    announcedWait: null,
  };
  readonly ordering: ReadonlyPart<Ordering> = {
    positions: new Map(),
    deferred: new Map(),
    deferredIds: new Set(),
    deferredBytes: 0,
    lookups: new Map(),
    messageReads: new Map(),
    strangerBucket: createStrangerBucket(),
    resubmittedAt: null,
  };
  readonly catchUp: ReadonlyPart<CatchUp> = {
    fetching: null,
    timeouts: 0,
    lastFailedSource: null,
    queuedFetches: new Map(),
    serving: new Map(),
  };

  // output.ts
  readonly out: ReadonlyPart<OutputBuffer> = emptyOutput();
  readonly writes: ReadonlyPart<WriteProgress> = {
    last: 0,
    lastUrgent: 0,
    lastDurable: 0,
    deferredActions: [],
  };
  /** Requests to peers and to the disk share this counter. */
  readonly lastRequestNumber: number = 0;

  constructor(start: ReplicaStart) {
    const { durable, self } = start;
    this.config = start.config;
    this.chainHash = start.chainHash;
    this.nonce = start.nonce;
    this.random = new Random(start.seed);
    this.orderBacklog = start.orderBacklog;
    this.self = self;
    this.isLearner = start.isLearner === true;
    this.mail = {
      isAwaited: start.awaitsMail === true,
      checkpointsAhead: new Map(),
    };
    this.isStale = durable.isStale === true;
    this.promised = durable.promised;
    this.durablePromised = durable.promised;
    this.highestNumber = durable.promised.number;
    this.commitIndex = durable.commitIndex;
    this.log = new Log(durable);
    this.pending = new PendingQueue(durable.pending);
    this.lastOwn = durable.lastOwn;
    this.knownPeers = new Map(durable.known.map((peer) => [peer.member.key, peer]));
    this.epoch = this.log.last.epoch;
    const known = this.knownPeers.get(self.key);
    this.membership = {
      joins: new Map(),
      leaves: new Set(),
      unheardSince: new Map(),
      evictions: new Map(),
      former: new Set(),
      voterSince: new Map(),
      awakeSince: 0,
      isBound: known?.bound === true && known.member.id === self.id,
      joinAskedAt: null,
      askedToJoin: false,
      leaving: false,
      leavingSince: 0,
      leaveAskedAt: null,
      droppedBy: null,
      hasLeft: false,
      revertible: null,
    };
    assert(
      compareEpochs(this.promised, this.log.last.epoch) >= 0,
      'the stored promise is at least the epoch of the last stored entry',
    );
  }
}

/** The newest voter set in the log; null before entry 1 is known. */
export function newestVoterSet(s: ReplicaState): VoterSet | null {
  return s.log.voterSets.at(-1) ?? null;
}

/**
 * The active voter sets: the newest and, until that is final here, the previous one. Every decision needs a quorum of
 * each (joint consensus in a single entry).
 */
export function activeVoterSets(s: ReplicaState): readonly VoterSet[] {
  const { voterSets } = s.log;
  const newest = voterSets.at(-1);
  if (newest === undefined) return [];
  return newest.seq <= s.commitIndex ? [newest] : voterSets.slice(-2);
}

/** True if (id, key) is in the voter set. */
export function isInVoterSet(voterSet: VoterIds, who: Pick<PeerInfo, 'id' | 'key'>): boolean {
  return voterSet.some((member) => member.id === who.id && member.key === who.key);
}

/** This peer is in the newest voter set of its own log. */
export function isSelfVoter(s: ReplicaState): boolean {
  const voterSet = newestVoterSet(s);
  return voterSet !== null && isInVoterSet(voterSet.voters, s.self);
}

/**
 * False for a joining peer with an empty log. It cannot be a voter, because a leader adds only peers that have
 * acknowledged entries. It also promises nothing: a promise to a malicious peer would lock it out of the group (V9).
 */
export function hasHistory({ log }: ReplicaState): boolean {
  return log.last.seq > 0;
}

/** True if the peer using `member.id` has the member's key and has not diverged. */
export function hasKeyOf(s: ReplicaState, member: Pick<PeerInfo, 'id' | 'key'>): boolean {
  if (member.id === s.self.id) return member.key === s.self.key;
  const peer = s.peers.get(member.id);
  return peer !== undefined && !peer.diverged && peer.key === member.key;
}

/**
 * True if `has` holds for a quorum of each voter set; false if there is none. A stale peer needs another voter (S12).
 */
export function isQuorumOfEach(
  s: ReplicaState,
  voterSets: readonly VoterIds[],
  has: (id: PeerId) => boolean,
): boolean {
  if (voterSets.length === 0) return false;
  const isOther = (member: VoterIds[number]): boolean =>
    member.id !== s.self.id && has(member.id) && hasKeyOf(s, member);
  if (needsAnotherVoter(s) && !voterSets.some((voterSet) => voterSet.some(isOther))) return false;
  return voterSets.every((voterSet) =>
    isQuorum(voterSet, (member) => has(member.id) && hasKeyOf(s, member)),
  );
}

/** This peer's data may lack final entries, so it does not count as a quorum by itself (S12, M6, M7). */
export function needsAnotherVoter(s: ReplicaState): boolean {
  return s.isStale || s.mail.isAwaited || isBehindCheckpoint(s);
}

/**
 * True if mail has proved that this log lacks final entries: a current member has signed a checkpoint beyond the commit
 * index, whose hash was not in the log (M6).
 */
export function isBehindCheckpoint({ mail, membership, commitIndex }: ReplicaState): boolean {
  for (const [by, seq] of mail.checkpointsAhead) {
    if (seq > commitIndex && !membership.former.has(by)) return true;
  }
  return false;
}

/** This peer's own vote is a quorum of each active voter set, whether or not its data are current. */
export function isQuorumAlone(s: ReplicaState): boolean {
  const voterSets = activeVoterIds(s);
  const isSelf = ({ id, key }: VoterIds[number]): boolean => id === s.self.id && key === s.self.key;
  return voterSets.length > 0 && voterSets.every((voterSet) => isQuorum(voterSet, isSelf));
}

/** This peer would be a quorum by itself, but its data are known to be old. Members without a vote may hold all that it has lost. */
export function isRolledBackAlone(s: ReplicaState): boolean {
  return (s.isStale || isBehindCheckpoint(s)) && isQuorumAlone(s);
}

/** The active voter sets in the form used by election frames. */
export function activeVoterIds(s: ReplicaState): readonly VoterIds[] {
  return activeVoterSets(s).map((voterSet) => voterSet.voters);
}

/** See `PeerState.isConnected`; always true for this peer itself. */
export function isConnected(s: ReplicaState, id: PeerId): boolean {
  return id === s.self.id || s.peers.get(id)?.isConnected === true;
}

/** This peer and its connected peers are a quorum of each active voter set. */
export function hearsQuorum(s: ReplicaState): boolean {
  return isQuorumOfEach(s, activeVoterIds(s), (id) => isConnected(s, id));
}

/** Summarises this peer's log for a candidate, including all queued writes. */
export function logSummary(s: ReplicaState): LogSummary {
  const { epoch, seq } = s.log.last;
  return { last: { epoch, seq }, commitIndex: s.commitIndex, voterSets: activeVoterIds(s) };
}

/** The next hop towards the leader; null if there is none. */
export function leaderRoute(s: ReplicaState): PeerId | null {
  const { role } = s;
  if (role.kind === 'following') return role.via ?? role.leader;
  if (role.kind === 'following-provisionally') return role.leader;
  return null;
}

/** The leader that can be followed through this peer; null if there is none or its history has diverged. */
export function leaderThrough(
  s: ReplicaState,
  { followedLeader }: PeerState,
): PeerState['followedLeader'] {
  if (followedLeader === null || followedLeader.id === s.self.id) return null;
  if (isOutvoted(s, followedLeader.id, followedLeader.epoch)) return null;
  return s.peers.get(followedLeader.id)?.diverged === true ? null : followedLeader;
}

/** A verdict stands against this leader, even if some peers still hear it (T13). It does not hold for a later `epoch` of that leader. */
export function isOutvoted(s: ReplicaState, leader: PeerId, epoch = s.promised): boolean {
  const verdict = s.peers.get(leader)?.verdict;
  if (!verdict || s.now >= verdict.until) return false;
  return epoch.leader !== leader || compareEpochs(epoch, verdict.promised) <= 0;
}

/**
 * This peer is a learner that still has the vote with which it founded or forked the group, and a connected voter can
 * take over. It then behaves like a leaving peer, but stays (L7).
 */
export function isHandingOver(s: ReplicaState): boolean {
  const set = s.isLearner ? newestVoterSet(s) : null;
  if (set === null || set.seq > s.commitIndex || !isSelfVoter(s)) return false;
  return set.voters.some((voter) => {
    const peer = s.peers.get(voter.id);
    return peer?.isConnected === true && !peer.leaving && hasKeyOf(s, voter);
  });
}

/** This peer is giving up its leadership and its vote: it is leaving, or is a learner that hands over (L7). */
export function isStandingDown(s: ReplicaState): boolean {
  return s.membership.leaving || isHandingOver(s);
}

/** The established leader that this peer hears (itself included) and that is not leaving. */
export function heardLeader(s: ReplicaState): PeerId | null {
  if (s.hasDiverged) return null;
  if (s.role.kind === 'leading') return isStandingDown(s) ? null : s.self.id;
  if (s.role.kind !== 'following' || s.role.via !== null) return null;
  const leader = s.peers.get(s.role.leader);
  return leader !== undefined && leader.isConnected && !leader.leaving ? leader.id : null;
}

/** The current wall-clock time, milliseconds since 1970. */
export function wallTimeOf(s: ReplicaState): number {
  return Math.min(Math.max(0, Math.round(s.now + s.wallOffset)), TIME_MAX);
}

/** An id for an entry of this peer: a UUIDv7 from the wall clock and the seeded random generator. */
export function entryId(s: ReplicaState): MessageId {
  const time = wallTimeOf(s).toString(16).padStart(12, '0').slice(-12);
  const a = hex(s.random.below(0x1000), 3);
  const b = hex(0x8000 + s.random.below(0x4000), 4);
  const c = hex(s.random.uint32(), 8) + hex(s.random.below(0x1_0000), 4);
  return `${time.slice(0, 8)}-${time.slice(8)}-7${a}-${b}-${c}`;
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}

/** Exponential backoff, milliseconds: doubles `ms` for each failure, at most {@link DOUBLINGS_MAX} times. */
export function exponentialBackoffMs(ms: number, failures: number): number {
  return ms * 2 ** Math.min(failures, DOUBLINGS_MAX);
}
