/**
 * What a follower does once its own link to the leader is dead (links.ts), while other peers may still hear that leader.
 *
 * It tells the deputies. If the voters that have a working link are no quorum, they are outvoted, and a verdict deposes the leader (T13).
 * If they are one, the follower takes a detour through one of them, and the leader stays (T15). Neither happens while queues may be
 * the cause: those between the followers, or those on the leader's links that still work.
 */
import { PATIENCE_ROUND_TRIPS } from '../pace.ts';
import type { PeerState } from '../peers.ts';
import { isQuorum } from '../quorum.ts';
import { giveUpSource } from '../replication/catch-up.ts';
import {
  type ReplicaState,
  activeVoterIds,
  isQuorumOfEach,
  isSelfVoter,
  leaderThrough,
} from '../state.ts';
import { becomeFollowing } from '../transitions.ts';
import type { PeerId } from '../types.ts';
import { deadAfterMs, dueAt, lagMs, missedMs, unheardMs } from './links.ts';
import {
  DEPUTIES,
  VERDICT_ROUND_TRIPS,
  ask,
  awaitedLeader,
  follows,
  isAwaited,
  limitMsFor,
  mayAsk,
  passVerdict,
  silenceReportedBy,
  witnessesOf,
} from './witnesses.ts';

/** The longer a link has been dead, the less often that is repeated: after this share of the time. A report counts twice as long. */
const REPEAT_SHARE = 1 / 8;
/** A follower looks at a dead link often until it has been dead for this multiple of the limit. */
const URGENT_LIMITS = 4;

interface Survey {
  readonly leader: PeerState;
  readonly witnesses: readonly PeerState[];
  readonly workingLagMs: number;
}

function repeatMs({ config }: ReplicaState, deadMs: number): number {
  return Math.max(config.heartbeatMs, deadMs * REPEAT_SHARE);
}

/** For how long a link must have been dead, given the round trips to a witness and on the leader's working links. */
function provenMs(s: ReplicaState, { leader, workingLagMs }: Survey, witness: PeerState): number {
  const rttMs = witness.delay.rttMs ?? Infinity;
  const queuesMs = PATIENCE_ROUND_TRIPS * Math.max(0, workingLagMs - rttMs);
  return limitMsFor(s, leader) + (VERDICT_ROUND_TRIPS + 1) * rttMs + queuesMs;
}

/** The longest round trip on a link to the leader that works. A full uplink stalls some connections for seconds, and slows all. */
function workingLagOf(s: ReplicaState, leader: PeerState, witnesses: PeerState[]): number {
  const lags = witnesses.map((witness) =>
    reportOf(s, leader, witness) === 0 ? (witness.heartbeat?.testimony?.links.lagMs ?? 0) : 0,
  );
  return Math.max(missedMs(s, leader) === 0 ? lagMs(s, leader) : 0, ...lags);
}

/** For how long the witness's own link to the leader has been dead; null without a recent report. */
function reportOf(s: ReplicaState, leader: PeerState, witness: PeerState): number | null {
  const testimony = witness.heartbeat?.testimony;
  if (testimony?.about !== leader.id) return null;
  const deadMs = testimony.links.missedMs;
  return s.now - witness.heartbeatAt <= 2 * repeatMs(s, deadMs) ? deadMs : null;
}

/** Acts on the dead links of the awaited leader, if there are any. */
export function checkDeadLinks(s: ReplicaState): void {
  const leader = s.peers.get(awaitedLeader(s));
  if (leader === undefined || s.hasDiverged) return;
  const witnesses = witnessesOf(s, leader.id);
  if (!isAwaited(s, leader, witnesses)) return;
  const survey: Survey = { leader, witnesses, workingLagMs: workingLagOf(s, leader, witnesses) };
  if (isSelfVoter(s) && hasLostQuorum(s, survey)) passVerdict(s, leader, witnesses);
  if (missedMs(s, leader) < limitMsFor(s, leader)) return;
  if (isSelfVoter(s)) tellDeputies(s, survey);
  takeDetour(s, survey);
}

/** The voters that may still have a working link to the leader are no quorum, and those that this peer hears are one (T13). */
function hasLostQuorum(s: ReplicaState, survey: Survey): boolean {
  const { leader, witnesses } = survey;
  const confirming = witnesses.filter((witness) => {
    // When a partition heals, its links return one after the other.
    const healedAt = Math.max(leader.detector.returnedAt, witness.detector.returnedAt);
    if (witness.heartbeatAt < healedAt + limitMsFor(s, leader)) return false;
    return (reportOf(s, leader, witness) ?? 0) >= provenMs(s, survey, witness);
  });
  if (confirming.length === 0) return false;
  const lost = new Set(confirming.map(({ id }) => id));
  if (confirming.some((witness) => missedMs(s, leader) >= provenMs(s, survey, witness)))
    lost.add(s.self.id);
  const isWitness = (id: PeerId): boolean => id === s.self.id || witnesses.some((w) => w.id === id);
  const isAbsent = (id: PeerId): boolean =>
    id !== leader.id && !isWitness(id) && leader.heartbeat?.hears.includes(id) === false;
  const voterSets = activeVoterIds(s);
  const hasQuorum = voterSets.every((voters) =>
    isQuorum(voters, ({ id }) => !lost.has(id) && !isAbsent(id)),
  );
  return !hasQuorum && isQuorumOfEach(s, voterSets, isWitness);
}

/** Heartbeats between followers may be sparse. The leader is asked too, if its last word was that it does not hear this peer. */
function tellDeputies(s: ReplicaState, { leader, witnesses }: Survey): void {
  const deadMs = missedMs(s, leader);
  const recipients = witnesses.slice(0, DEPUTIES);
  if (unheardMs(s, leader) > 0) recipients.push(leader);
  for (const peer of recipients)
    if (mayAsk(s, peer, repeatMs(s, deadMs))) ask(s, peer, 'question', leader);
}

/** The witness has a working link to the leader, and has heard it since this peer's link died. */
export function hasOutlivedLink(s: ReplicaState, leader: PeerState, witness: PeerState): boolean {
  if (!follows(witness, leader) || reportOf(s, leader, witness) !== 0) return false;
  // Otherwise the fault is this peer's own uplink, which a detour would only fill with copies (T3).
  if (unheardMs(s, witness) > 0) return false;
  const heardAt = witness.delay.heardUpTo - (silenceReportedBy(witness, leader) ?? Infinity);
  return heardAt > s.now - missedMs(s, leader);
}

/** Follows the leader through a witness, once queues can't explain the dead link (T15). */
function takeDetour(s: ReplicaState, survey: Survey): void {
  const { leader, witnesses } = survey;
  const { role } = s;
  if (role.kind !== 'following' || role.via !== null) return;
  const deadMs = missedMs(s, leader);
  const via = witnesses.find(
    (witness) => hasOutlivedLink(s, leader, witness) && deadMs >= provenMs(s, survey, witness),
  );
  const detour = via === undefined ? null : leaderThrough(s, via);
  if (detour === null) return;
  if (unheardMs(s, leader) > 0) leader.hearsUs = false;
  becomeFollowing(s, detour);
  giveUpSource(s, leader.id);
}

/** When {@link checkDeadLinks} must run, unless the leader is heard first. */
export function nextLinkCheckAt(s: ReplicaState): number {
  const leader = s.peers.get(awaitedLeader(s));
  if (leader === undefined || !leader.isTransportOpen) return Infinity;
  const deadMs = missedMs(s, leader);
  if (deadMs < deadAfterMs(s)) return dueAt(s, leader) + deadAfterMs(s);
  return deadMs < URGENT_LIMITS * deadAfterMs(s) ? s.now : Infinity;
}
