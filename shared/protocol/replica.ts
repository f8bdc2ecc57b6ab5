/**
 * The replica: one peer's side of the consensus protocol, as a pure, deterministic state machine. `step` takes one
 * input, and `takeReady` returns the output accumulated since the last call (ready.ts has the contract). This file only
 * dispatches; the handlers are in election/, replication/ and membership/. README.md is the specification.
 */
import type { ReplicaStatus } from '../model.ts';
import { assert, assertNever } from '../util/assert.ts';
import { defaultConfig, quietIntervalMs } from './config.ts';
import {
  nextElectionTimer,
  trackEpochRaise,
  epochRaiseDelayMs,
  recentBreaks,
  shortenWaits,
  waitForPropagation,
  yieldWhileSlow,
} from './election/candidacy.ts';
import { checkDeadLinks, nextLinkCheckAt } from './election/dead-links.ts';
import {
  checkAttempt,
  deadlineOf,
  maybeCampaign,
  onElection,
  onPreVoteReply,
  onOwnPromise,
  onPrepare,
  onPrepareRejected,
  onPromise,
  onSynchronisingEntries,
  prepare,
} from './election/election.ts';
import { hearsOfEstablished, trackPause, watchUplink, yields } from './election/flap-damping.ts';
import { isGroupIdle } from './election/heartbeat-rate.ts';
import { announceBurst, leaderOf, onHeartbeat, sendHeartbeats } from './election/heartbeat.ts';
import { isGroupActivity, trackGroupActivity } from './election/idle.ts';
import { warningDueAt } from './election/links.ts';
import { observeEpochNumber, trackPromiseStored } from './election/promise.ts';
import { onDialFailed } from './election/start-up.ts';
import { awaitedLeader, inquire, nextInquiryAt } from './election/witnesses.ts';
import { addressesToDial, onAddresses, onMoved } from './membership/addresses.ts';
import {
  resetAfterPause,
  updateSuspicions,
  persistReportedPromise,
  onPeerDisconnected,
  onPeerConnected,
  refusalOf,
} from './membership/connections.ts';
import { maybeLeave, startLeaving } from './membership/graceful-leave.ts';
import { onLearners } from './membership/learners.ts';
import {
  canDecideWithout,
  isNewerThan,
  revertibleVoterSet,
  maybeAskToJoin,
  maybeReconfigure,
  onFormer,
  onJoin,
  onJoinRefused,
  onLeave,
  onRename,
} from './membership/membership.ts';
import type { ProtocolFrame, Reject } from './frames.ts';
import {
  type AfterWrite,
  afterWrites,
  runDeferredActions,
  markAddressesDirty,
  markStatusDirty,
  trackStored,
  numberWrite,
  send,
  takeOutput,
} from './output.ts';
import { electionStepMs, isLargeGroup, patienceMs, updatePace } from './pace.ts';
import type { PeerState } from './peers.ts';
import type { Disconnect, Input, Inspection, ConnectedPeer, Ready, ReplicaStart } from './ready.ts';
import { rollBackOwnEntries } from './replication/append.ts';
import {
  checkCatchUp,
  continueCatchUp,
  onCatchUpEntries,
  onEntriesRead,
  onFetch,
  serveFetches,
} from './replication/catch-up.ts';
import { onDiverged } from './replication/divergence.ts';
import { flushAck, onAccept, onCoordinator } from './replication/follower.ts';
import { flushAccepts, onAck, onBehind, onOwnStored } from './replication/leader.ts';
import { onMail } from './replication/mail.ts';
import { onMessageRead, onOffer, onWant } from './replication/offers.ts';
import {
  onIdsFound,
  onOwnDurable,
  onSubmit,
  onSubmitOwn,
  onTentative,
  checkResubmission,
} from './replication/submission.ts';
import type { Leading } from './roles.ts';
import {
  ReplicaState,
  activeVoterIds,
  hearsQuorum,
  isConnected,
  isOutvoted,
  isQuorumOfEach,
  needsAnotherVoter,
} from './state.ts';
import { statusOf } from './status.ts';
import {
  becomeLeaderless,
  becomeLeadingProvisionally,
  giveUpEpoch,
  resumeLeading,
} from './transitions.ts';
import { isTrustedPeer, epochIn, isPlausibleEpoch, acceptsFrame } from './trust.ts';
import {
  EPOCH_ZERO,
  type Epoch,
  type Message,
  type MessageId,
  type PeerId,
  type PeerKey,
  compareEpochs,
} from './types.ts';

/** Mutable view of the state fields that this file owns. */
interface Clock {
  now: number;
  wallOffset: number;
  startedAt: number;
  tickedAt: number;
}

/** One peer's replica of the conversation. */
export class Replica {
  readonly #state: ReplicaState;
  #lastStepAt: number | null = null;
  /** The last `wakeAt` returned to the host. */
  #wakeAt = 0;

  /** Starts from the persisted state. */
  constructor(start: ReplicaStart) {
    this.#state = new ReplicaState(start);
    markAddressesDirty(this.#state);
    markStatusDirty(this.#state);
  }

  /** Takes one input at monotonic time `now` (milliseconds, never decreasing). */
  step(now: number, input: Input): void {
    const s = this.#state;
    const last = this.#lastStepAt;
    assert(last === null || now >= last, 'the monotonic clock never goes back');
    this.#lastStepAt = now;
    (s as Clock).now = now;
    if (last === null) (s as Clock).startedAt = now;
    const pause = s.config.heartbeatMs * s.config.floorIntervals;
    const isLate = now > this.#wakeAt + s.config.heartbeatMs;
    if (isLate && last !== null && now - last > pause) {
      resetAfterPause(s);
      trackPause(s);
    }
    if (isGroupActivity(input)) trackGroupActivity(s);
    dispatch(s, input);
    runAfterWrites(s);
    if (affectsRole(input)) reevaluateRole(s);
  }

  /** Returns the output that the host must process now. */
  takeReady(): Ready {
    const s = this.#state;
    runAfterWrites(s);
    if (s.out.statusChanged) trackGroupActivity(s);
    flush(s);
    runAfterWrites(s);
    const out = takeOutput(s);
    this.#wakeAt = wakeAt(s);
    return {
      write: numberWrite(s, out),
      sends: out.sends,
      reads: out.reads,
      disconnects: out.disconnects,
      committed: out.committed,
      events: out.events,
      status: out.statusChanged ? statusOf(s) : null,
      addresses: out.addressesChanged ? addressesToDial(s) : null,
      wakeAt: this.#wakeAt,
    };
  }

  status(): ReplicaStatus {
    return statusOf(this.#state);
  }

  get leader(): PeerId | null {
    return leaderOf(this.#state);
  }

  /** The peers whose silence may lead to a verdict (T11, T14), so that the host reports each of their bytes. */
  get watchedPeers(): Iterable<PeerId> {
    const s = this.#state;
    return s.role.kind === 'leading' ? s.peers.keys() : [awaitedLeader(s)];
  }

  /** Why a connection to this authenticated peer is refused; null if it is allowed. */
  refusalOf(peer: ConnectedPeer): Disconnect['reason'] | null {
    return refusalOf(this.#state, peer);
  }

  /** False if the core would ignore this frame because its sender is untrusted (V8); the host then need not verify it. */
  acceptsFrom(from: PeerId, frame: ProtocolFrame): boolean {
    const peer = this.#state.peers.get(from);
    return peer === undefined || acceptsFrame(this.#state, peer, frame);
  }

  /** True if the voters other than `who` and the former members still form a quorum. */
  canDecideWithout(...who: readonly PeerKey[]): boolean {
    return canDecideWithout(this.#state, who);
  }

  /** True for a peer that has been a voter for less than `newVoterMs`, whether or not it may lead yet. */
  isNewVoter(who: PeerKey): boolean {
    return isNewerThan(this.#state, who, this.#state.config.newVoterMs);
  }

  /** False if the heartbeat of `peer` reports that it does not hear `other`, or is too old to know that `other` has exited. */
  mayHear(peer: PeerId, other: PeerId): boolean {
    const { config, peers } = this.#state;
    const reporter = peers.get(peer);
    if (!reporter?.heartbeat) return true;
    const noticedAt = (peers.get(other)?.refusedAt ?? -Infinity) + config.heartbeatMs;
    return reporter.delay.heardUpTo >= noticedAt && reporter.heartbeat.hears.includes(other);
  }

  /** How late the network may make a frame from this peer, or for null from the slowest voter, milliseconds. The host adds it to its timeouts (T1). */
  patienceMs(id: PeerId | null): number {
    const s = this.#state;
    return id === null ? s.pace.longestPatienceMs : patienceMs(s, s.peers.get(id));
  }

  /** By how much this peer's silence may exceed that of an idle group on a fast network, milliseconds. */
  excusedSilenceMs(id: PeerId): number {
    const intervalMs = this.#state.peers.get(id)?.detector.intervalMs ?? 0;
    return Math.max(0, intervalMs + this.patienceMs(id) - quietIntervalMs(defaultConfig));
  }

  /** The pending message with this id, if any. */
  pendingMessage(id: MessageId): Message | undefined {
    return this.#state.pending.get(id);
  }

  /** The message with this id, if it is pending or in the part of the log that is in memory. */
  messageInMemory(id: MessageId): Message | undefined {
    const { log, pending } = this.#state;
    return pending.get(id) ?? log.at(log.seqOf(id) ?? 0);
  }

  /** Replaces a message's body in memory, as the host does on disk when it erases or restores one. No hash and no decision changes. */
  replaceBody(id: MessageId, body: Uint8Array): void {
    this.#state.pending.replaceBody(id, body);
    this.#state.log.replaceBody(id, body);
  }

  /** A read-only view of the log and the state, for the host, the checkers and the protocol scripts. */
  inspect(): Inspection {
    const s = this.#state;
    const { epoch, seq } = s.log.last;
    return {
      promised: s.promised,
      durablePromised: s.durablePromised,
      leading: s.role.kind === 'leading' ? s.role.epoch : null,
      last: { epoch, seq },
      commitIndex: s.commitIndex,
      entryAt: (at) => s.log.at(at),
      hashAt: (at) => s.log.hashAt(at),
      tailFrom: s.log.first,
      pending: s.pending.ids(),
      pendingMessage: (id) => s.pending.get(id),
      provisionalPosition: (id) => s.ordering.positions.get(id) ?? null,
      voterSets: s.log.voterSets,
      role: s.role,
    };
  }
}

function dispatch(s: ReplicaState, input: Input): void {
  switch (input.kind) {
    case 'tick':
      (s as Clock).wallOffset = input.wall - s.now;
      (s as Clock).tickedAt = s.now;
      onTick(s);
      break;
    case 'connected':
      onPeerConnected(s, input.peer);
      break;
    case 'disconnected':
      onPeerDisconnected(s, input.peer, input.refused);
      checkAttempt(s);
      break;
    case 'dial-failed':
      onDialFailed(s, input.peer);
      break;
    case 'activity':
      s.peers.get(input.from)?.detector.onBytesReceived(s.now);
      break;
    case 'frame': {
      const peer = s.peers.get(input.from);
      if (peer === undefined || !peer.isTransportOpen) break;
      peer.detector.onBytesReceived(s.now);
      if (!peer.diverged) onFrame(s, peer, input.frame);
      break;
    }
    case 'mail':
      onMail(s, input.mail);
      break;
    case 'persisted':
      trackStored(s, input.upTo);
      break;
    case 'submit':
      onSubmitOwn(s, input);
      break;
    case 'ids-found':
      onIdsFound(s, input.request, input.found);
      break;
    case 'entries-read':
      onEntriesRead(s, input.request, input.entries);
      onMessageRead(s, input.request, input.entries);
      break;
    case 'refused-as-diverged': {
      const peer = s.peers.get(input.by);
      if (peer !== undefined && isTrustedPeer(s, peer)) onDiverged(s, input.by, s.commitIndex);
      break;
    }
    case 'former-members':
      onFormer(s, input.keys);
      break;
    case 'learners':
      onLearners(s, input.learners);
      break;
    case 'leave':
      startLeaving(s);
      break;
    case 'rename':
      onRename(s, input.name);
      break;
    case 'moved':
      onMoved(s, input.address);
      break;
    default:
      assertNever(input, 'input');
  }
}

function onFrame(s: ReplicaState, peer: PeerState, frame: ProtocolFrame): void {
  if (!isPlausibleEpoch(s, epochIn(frame), peer)) return;
  if (!acceptsFrame(s, peer, frame)) return;
  const from = peer.id;
  const leading = s.role.kind === 'leading' ? s.role : null;
  switch (frame.kind) {
    case 'heartbeat':
      return onHeartbeat(s, peer, frame);
    case 'election':
      return onElection(s, peer, frame);
    case 'answer':
    case 'support':
    case 'refuse':
      return onPreVoteReply(s, peer, frame);
    case 'prepare':
      persistCandidatePromise(s, peer, frame.epoch);
      return onPrepare(s, peer, frame);
    case 'promise':
      persistReportedPromise(s, peer, frame.epoch);
      return onPromise(s, from, frame);
    case 'reject':
      return onReject(s, from, frame);
    case 'coordinator':
      if (frame.lead.kind === 'established') persistCandidatePromise(s, peer, frame.lead.epoch);
      return onCoordinator(s, from, frame);
    case 'submit':
      return onSubmit(s, peer, frame);
    case 'offer':
      return onOffer(s, from, frame);
    case 'want':
      return onWant(s, from, frame);
    case 'accept':
      return onAccept(s, from, frame);
    case 'ack':
      // An ACK implies a promise for its epoch, just as a PROMISE does (S7).
      if (
        compareEpochs(frame.epoch, s.knownPeers.get(peer.key)?.promised ?? EPOCH_ZERO) > 0 &&
        isTrustedPeer(s, peer)
      ) {
        persistReportedPromise(s, peer, frame.epoch);
      }
      return leading === null ? undefined : onAck(s, leading, from, frame);
    case 'behind':
      return leading === null ? undefined : onBehind(s, leading, from, frame);
    case 'tentative':
      return onTentative(s, from, frame);
    case 'fetch':
      return onFetch(s, from, frame);
    case 'entries':
      if (s.attempt?.kind === 'synchronising') return onSynchronisingEntries(s, from, frame);
      return onCatchUpEntries(s, from, frame);
    case 'join':
      return onJoin(s, peer, frame);
    case 'join-refused':
      return onJoinRefused(s, from, frame);
    case 'leave':
      return onLeave(s, peer);
    case 'addresses':
      return onAddresses(s, peer, frame);
    default:
      return assertNever(frame, 'frame');
  }
}

/** A frame that announces the sender's own epoch proves that the sender has promised it (S7). */
function persistCandidatePromise(s: ReplicaState, peer: PeerState, epoch: Epoch): void {
  if (epoch.leader === peer.id) persistReportedPromise(s, peer, epoch);
}

/** REJECT of a PREPARE, or of this leader's epoch by a peer with a higher promise (E2). */
function onReject(s: ReplicaState, from: number, reject: Reject): void {
  observeEpochNumber(s, reject.promised.number);
  const { role } = s;
  if (role.kind === 'leading' && compareEpochs(reject.epoch, role.epoch) === 0) {
    if (compareEpochs(reject.promised, role.epoch) <= 0) return;
    role.rejectedSince ??= s.now;
    role.rejectedAt = s.now;
    role.rejectedBy.add(from);
    return;
  }
  onPrepareRejected(s, from, reject);
}

function onTick(s: ReplicaState): void {
  const stepMs = electionStepMs(s, s.config.prepareMs);
  updatePace(s);
  shortenWaits(s, stepMs);
  yieldWhileSlow(s);
  updateSuspicions(s);
  inquire(s);
  checkDeadLinks(s);
  checkAttempt(s);
  checkCatchUp(s);
  if (s.role.kind === 'leading') maybeReconfigure(s, s.role);
  checkResubmission(s);
}

/** Hot-path inputs never require the role to be re-evaluated. */
function affectsRole(input: Input): boolean {
  switch (input.kind) {
    case 'tick':
    case 'connected':
    case 'disconnected':
    case 'dial-failed':
    case 'leave':
    case 'rename':
    case 'moved':
    case 'mail':
      return true;
    case 'frame': {
      const { kind } = input.frame;
      return kind !== 'accept' && kind !== 'ack' && kind !== 'submit';
    }
    default:
      return false;
  }
}

/** Re-evaluates whether this peer still leads or follows, and whether it should campaign. */
function reevaluateRole(s: ReplicaState): void {
  if (s.hasDiverged) return;
  watchUplink(s);
  const { role } = s;
  switch (role.kind) {
    case 'following': {
      const at = s.peers.get(role.via ?? role.leader);
      if (at?.isConnected === true && !isOutvoted(s, role.leader, role.epoch)) break;
      becomeLeaderless(s);
      // Waits, because the others have not noticed the failure yet, and their heartbeats still name the dead leader.
      if (role.via === null && yields(s)) waitForPropagation(s);
      break;
    }
    case 'following-provisionally':
      if (s.peers.get(role.leader)?.isConnected !== true) becomeLeaderless(s);
      break;
    case 'leading':
      if (!hearsQuorum(s)) becomeLeadingProvisionally(s, role);
      else if (isDeposed(s, role)) becomeLeaderless(s);
      else if (hasSuccessor(s, role)) becomeLeaderless(s);
      else maybePrepareAbove(s);
      break;
    case 'leading-provisionally': {
      const { resumable } = role;
      if (resumable === null) break;
      if (isSuperseded(s, resumable.epoch)) {
        // This peer may learn of the other leader during its pre-vote. It then never prepares, so the old epoch is given up here.
        if (hearsOfEstablished(s)) giveUpEpoch(s, role);
      } else if (s.attempt === null && hearsQuorum(s)) {
        resumeLeading(s, resumable);
      }
      break;
    }
    case 'leaderless':
      break;
    default:
      assertNever(role, 'role');
  }
  maybeLeadAlone(s);
  maybeCampaign(s);
  maybeAskToJoin(s);
  maybeLeave(s);
}

/** A sole voter resumes leading alone if the second voter that it just added is gone (E14). */
function maybeLeadAlone(s: ReplicaState): void {
  if (s.role.kind === 'leading' || s.attempt !== null || hearsQuorum(s)) return;
  // A stale peer cannot know that the second voter never voted.
  if (needsAnotherVoter(s)) return;
  const voterSet = revertibleVoterSet(s);
  if (voterSet === null) return;
  rollBackOwnEntries(s, voterSet.seq - 1);
  prepare(s);
}

/** This peer has promised or seen a higher epoch, so resuming `epoch` would be rejected. */
function isSuperseded(s: ReplicaState, epoch: Epoch): boolean {
  return compareEpochs(epoch, s.promised) < 0 || epoch.number < s.highestNumber;
}

/** The peers that still accept this leader's epoch are no quorum, so it must not hold up an election (E25). */
function isDeposed(s: ReplicaState, { rejectedBy }: Leading): boolean {
  const accepts = (id: PeerId): boolean => isConnected(s, id) && !rejectedBy.has(id);
  return rejectedBy.size > 0 && !isQuorumOfEach(s, activeVoterIds(s), accepts);
}

/** A peer that rejects this leader follows a later one. This leader may not have noticed yet that its other links are dead (E27). */
function hasSuccessor(s: ReplicaState, { epoch, rejectedBy }: Leading): boolean {
  return [...rejectedBy].some((id) => {
    const successor = s.peers.get(id)?.followedLeader;
    return !!successor && successor.id !== s.self.id && compareEpochs(successor.epoch, epoch) > 0;
  });
}

/**
 * A leader that is still rejected after a bounded wait prepares an epoch above the blocking promise (E2). The wait
 * doubles each time, because a peer that keeps rejecting has no legitimate reason.
 */
function maybePrepareAbove(s: ReplicaState): void {
  const { role } = s;
  if (role.kind !== 'leading' || role.rejectedSince === null) return;
  if (s.now - role.rejectedAt > Math.max(3 * s.config.heartbeatMs, patienceMs(s))) {
    role.rejectedSince = null;
    return;
  }
  if (s.now - role.rejectedSince < epochRaiseDelayMs(s)) return;
  role.rejectedSince = null;
  if (!isQuorumOfEach(s, activeVoterIds(s), (id) => isConnected(s, id))) return;
  trackEpochRaise(s);
  prepare(s);
}

/** Sends the batched frames that the current role owes for the inputs since the last call. */
function flush(s: ReplicaState): void {
  const { role } = s;
  serveFetches(s);
  if (role.kind === 'leading') {
    const { joins, leaves } = s.membership;
    if (joins.size + leaves.size > 0) maybeReconfigure(s, role);
    if (s.out.ops.some((op) => op.kind === 'append')) {
      afterWrites(s, { kind: 'own-stored', epoch: role.epoch, seq: s.log.last.seq });
    }
    flushAccepts(s, role);
  } else if (role.kind === 'following') {
    flushAck(s, role);
  }
  announceBurst(s);
  sendHeartbeats(s);
}

/** Runs the actions that were waiting for the disk. */
function runAfterWrites(s: ReplicaState): void {
  runDeferredActions(s, perform);
  continueCatchUp(s);
}

function perform(s: ReplicaState, action: AfterWrite): void {
  switch (action.kind) {
    case 'send':
      send(s, action.to, action.frame);
      return;
    case 'own-stored':
      onOwnStored(s, action.epoch, action.seq);
      return;
    case 'promise-stored':
      trackPromiseStored(s, action.epoch);
      return;
    case 'own-promise':
      onOwnPromise(s, action.epoch);
      return;
    case 'durable':
      onOwnDurable(s, action.message);
      return;
    default:
      assertNever(action, 'action');
  }
}

function wakeAt(s: ReplicaState): number {
  const { attempt, config, now, peers, role } = s;
  // An idle group only needs to wake for heartbeats and failure detection.
  const canTickSlowly = isGroupIdle(s) && attempt === null && role.kind !== 'leaderless';
  const soon = now + config.heartbeatMs / 4;
  // Incoming heartbeats must not postpone the tick: only ticks check the long timeouts.
  // A peer that watches its own uplink must not sleep through a stall (E26).
  const idleTickAt =
    s.tickedAt + (recentBreaks(s) > 0 ? config.heartbeatMs : quietIntervalMs(config));
  const activeTickAt = isLargeGroup(s) ? s.tickedAt + config.heartbeatMs : soon;
  let at = Math.max(soon, canTickSlowly ? idleTickAt : activeTickAt);
  for (const peer of peers.values()) {
    if (peer.isTransportOpen) at = Math.min(at, peer.nextHeartbeatAt, warningDueAt(s, peer));
    if (!peer.suspected) at = Math.min(at, Math.max(soon, peer.detector.timeoutAt));
  }
  at = nextElectionTimer(
    s,
    Math.min(at, Math.max(soon, Math.min(nextInquiryAt(s), nextLinkCheckAt(s)))),
  );
  if (attempt !== null && attempt.kind !== 'synchronising') {
    const deadline = deadlineOf(s, attempt);
    at = Math.min(at, deadline > now ? deadline : soon);
  }
  return Math.max(at, now);
}
