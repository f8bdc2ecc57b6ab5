/**
 * Catch-up: a peer fetches the final entries that it missed from any peer that has them, preferring followers to the
 * leader, and serves such requests from memory or disk. Batches are bounded and verified against the hash chain. The
 * next batch is requested only while few writes are outstanding (backpressure). A synchronising winner (election.ts)
 * uses the same frames.
 */
import { must } from '../../util/assert.ts';
import type { Entries, Fetch } from '../frames.ts';
import { isHoleHash } from '../hole-hash.ts';
import { emit, nextRequest, read, send } from '../output.ts';
import { catchUpBytes, isOverdue } from '../pace.ts';
import type { Following } from '../roles.ts';
import { type ReplicaState, exponentialBackoffMs } from '../state.ts';
import { becomeLeaderless } from '../transitions.ts';
import { isSource } from '../trust.ts';
import {
  EPOCH_ZERO,
  type Entry,
  type Epoch,
  type PeerId,
  type Position,
  type Seq,
  compareEpochs,
  comparePositions,
} from '../types.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { appendFromPeer, isInOwnLog } from './append.ts';
import { commitTo } from './commit.ts';
import { onDiverged } from './divergence.ts';
import { orderDeferredFor } from './order-messages.ts';

/** Backpressure: the next batch is requested only while at most this many writes are outstanding. */
const WRITES_IN_FLIGHT_MAX = 4;

/** Final entries that are being fetched from a peer. */
interface OutgoingFetch {
  readonly from: PeerId;
  /** Request number of the outstanding FETCH; 0 while backpressure delays the next one. */
  readonly request: number;
  readonly target: Seq;
  readonly askedAt: number;
}

/** Another peer's FETCH that is waiting for a disk read. */
interface IncomingFetch {
  readonly to: PeerId;
  readonly request: number;
  readonly after: Position;
  /** The FETCH's `epoch`: set when an election's winner fetches entries before it leads; null for a catch-up. */
  readonly epoch: Epoch | null;
  /** Last seq that may be served. */
  readonly limit: Seq;
  /** The commit index when the FETCH arrived. Later entries in the read may be truncated before the reply is sent. */
  readonly commitIndex: Seq;
}

/** Catch-up state, as client and as server. Only this file changes it. */
export interface CatchUp {
  /** Null while this peer does not catch up. */
  fetching: OutgoingFetch | null;
  /** Number of batches that timed out in the current catch-up. */
  timeouts: number;
  /** The last source that failed: it did not reply, or sent nothing usable. */
  lastFailedSource: PeerId | null;
  /** Each peer's latest unanswered FETCH; a peer is served one at a time. */
  readonly queuedFetches: Map<PeerId, Fetch>;
  /** FETCHes waiting for the disk, by the read's request number. */
  readonly serving: Map<number, IncomingFetch>;
}

/** Starts to catch up to `target`, unless that is under way already. */
export function startCatchUp(s: ReplicaState, target: Seq): void {
  if (s.catchUp.fetching !== null || target <= s.commitIndex || s.hasDiverged) return;
  if (s.attempt?.kind === 'synchronising') return;
  const from = pickSource(s, target);
  if (from !== null) fetchFrom(s, from, target);
}

/**
 * Picks a peer with a higher commit index: a random follower if possible, otherwise the leader. The last failed source
 * is used only if there is no other.
 */
function pickSource(s: ReplicaState, target: Seq): PeerId | null {
  const above = [...s.peers.values()].filter(
    (peer) => peer.isConnectedAndOpen && peer.commitIndex > s.commitIndex && isSource(s, peer),
  );
  const others = above.filter(({ id }) => id !== s.catchUp.lastFailedSource);
  const able = others.length > 0 ? others : above;
  const leader = s.role.kind === 'following' ? s.role.leader : null;
  const followers = able.filter(
    (peer) => peer.id !== leader && peer.commitIndex >= target - s.config.caughtUpEntries,
  );
  if (followers.length > 0) return s.random.pick(followers).id;
  const any = able.find((peer) => peer.id === leader) ?? able[0];
  if (any !== undefined) return any.id;
  return leader !== null && s.peers.get(leader)?.isConnectedAndOpen === true ? leader : null;
}

function fetchFrom(s: ReplicaState, from: PeerId, target: Seq): void {
  const request = nextRequest(s);
  (s.catchUp as CatchUp).fetching = { from, request, target, askedAt: s.now };
  const after = must(s.log.positionAt(s.commitIndex), 'the commit position stays in memory');
  send(s, from, { kind: 'fetch', request, after, epoch: null });
}

/** Gives up on a source that does not answer, and tries another. */
export function checkCatchUp(s: ReplicaState): void {
  const catchUp = s.catchUp as CatchUp;
  const { fetching } = catchUp;
  if (fetching === null) return;
  const source = s.peers.get(fetching.from);
  if (source?.isConnectedAndOpen === true) {
    // The timeout doubles after each timed-out batch, because the source's disk may simply be that slow.
    const timeoutMs = exponentialBackoffMs(s.config.syncMs, catchUp.timeouts);
    if (!isOverdue(s, source.id, fetching.askedAt, timeoutMs)) return;
    catchUp.timeouts++;
  }
  giveUpSource(s, fetching.from);
}

/** Turns to another source, if this peer is fetching from that one. */
export function giveUpSource(s: ReplicaState, source: PeerId): void {
  const catchUp = s.catchUp as CatchUp;
  const { fetching } = catchUp;
  if (fetching?.from !== source) return;
  catchUp.lastFailedSource = source;
  stopCatchUp(s);
  startCatchUp(s, fetching.target);
}

/** Stops fetching: the entries have arrived, or will arrive another way. */
export function stopCatchUp(s: ReplicaState): void {
  (s.catchUp as CatchUp).fetching = null;
}

/** FETCH: queued until the current batch of inputs is done. A newer one from the same peer replaces it. */
export function onFetch(s: ReplicaState, from: PeerId, fetch: Fetch): void {
  (s.catchUp as CatchUp).queuedFetches.set(from, fetch);
}

/** Serves every queued FETCH, except for peers that already have a disk read in progress. */
export function serveFetches(s: ReplicaState): void {
  const { queuedFetches, serving } = s.catchUp as CatchUp;
  if (queuedFetches.size === 0) return;
  for (const [from, fetch] of queuedFetches) {
    const reading = [...serving].find(([, { to }]) => to === from);
    if (reading === undefined) {
      queuedFetches.delete(from);
      serve(s, from, fetch);
    } else if (isRepeated(reading[1], fetch)) {
      // The peer retried because the first reply is slow. The read in progress answers both.
      queuedFetches.delete(from);
      serving.set(reading[0], { ...reading[1], request: fetch.request });
    }
  }
}

function isRepeated({ after, epoch }: IncomingFetch, fetch: Fetch): boolean {
  const isSameEpoch = compareEpochs(epoch ?? EPOCH_ZERO, fetch.epoch ?? EPOCH_ZERO) === 0;
  return isSameEpoch && comparePositions(after, fetch.after) === 0;
}

/** Serves final entries to any peer, and the whole log to the winner that this peer promised. */
function serve(s: ReplicaState, from: PeerId, fetch: Fetch): void {
  // A diverged peer must not spread its history.
  if (s.hasDiverged) return;
  const { after, epoch } = fetch;
  const wantsWholeLog = epoch !== null;
  if (wantsWholeLog && compareEpochs(epoch, s.promised) !== 0) return refuseFetch(s, from, fetch);
  const limit = wantsWholeLog ? s.log.last.seq : s.commitIndex;
  const ownEpoch = s.log.epochAt(after.seq);
  const isOnDiskOnly = after.seq < s.log.first - 1;
  if (
    after.seq > limit ||
    (!isOnDiskOnly &&
      (ownEpoch === undefined || !matches(ownEpoch, s.log.hashAt(after.seq), after)))
  ) {
    return refuseFetch(s, from, fetch);
  }
  const serving: IncomingFetch = {
    to: from,
    request: fetch.request,
    after,
    epoch,
    limit,
    commitIndex: s.commitIndex,
  };
  const last = Math.min(limit, after.seq + s.config.batchEntries);
  if (!isOnDiskOnly) {
    sendEntries(s, serving, last === after.seq ? [] : s.log.slice(after.seq + 1, last));
    return;
  }
  const request = nextRequest(s);
  (s.catchUp as CatchUp).serving.set(request, serving);
  read(s, {
    kind: 'read-entries',
    request,
    // The entry at `after` is read too: whether it matches is not known from memory.
    from: Math.max(1, after.seq),
    to: last,
    bytesMax: s.config.batchBytes,
  });
}

/** Whether an own entry may be the one at another peer's position. A hole's epoch is only a lower bound. */
function matches(epoch: Epoch, hash: Uint8Array | undefined, position: Position): boolean {
  return compareEpochs(epoch, position.epoch) === 0 || isHoleHash(hash);
}

function refuseFetch(
  s: ReplicaState,
  to: PeerId,
  { request, after }: Pick<Fetch, 'request' | 'after'>,
): void {
  send(s, to, {
    kind: 'entries',
    request,
    matched: false,
    prev: after,
    entries: [],
    commitIndex: s.commitIndex,
  });
}

/** The first of these entries, and as many more as fit. */
function batchOf(entries: readonly Entry[], bytesMax: number): readonly Entry[] {
  let bytes = 0;
  const end = entries.findIndex(({ body }) => (bytes += framedBytes(body)) > bytesMax);
  return end === -1 ? entries : entries.slice(0, Math.max(1, end));
}

/** Completes a FETCH with the entries read from disk. */
export function onEntriesRead(s: ReplicaState, request: number, entries: readonly Entry[]): void {
  const waiting = (s.catchUp as CatchUp).serving;
  const serving = waiting.get(request);
  if (serving === undefined) return;
  waiting.delete(request);
  const { after } = serving;
  const [first] = entries;
  // A failed store returns no entries, which must not be reported as a log mismatch.
  if (first === undefined) return;
  if (after.seq === 0) {
    sendEntries(s, serving, entries);
  } else if (first.seq === after.seq && matches(first.epoch, first.hash, after)) {
    sendEntries(s, serving, entries.slice(1));
  } else {
    refuseFetch(s, serving.to, serving);
  }
}

function sendEntries(s: ReplicaState, serving: IncomingFetch, next: readonly Entry[]): void {
  const { to, request, after, commitIndex, epoch, limit } = serving;
  const full = batchOf(next, s.config.batchBytes);
  // The whole group waits for an election's winner, and a last batch builds up no queue.
  const isUrgent = epoch !== null || after.seq + full.length === limit;
  const entries = isUrgent ? full : batchOf(full, catchUpBytes(s, to));
  send(s, to, { kind: 'entries', request, matched: true, prev: after, entries, commitIndex });
}

/** Resets the requests after a reconnect: the peer may be a new process that reuses request numbers. */
export function retryCatchUpOnReconnect(s: ReplicaState, peer: PeerId): void {
  const { fetching, queuedFetches, serving } = s.catchUp as CatchUp;
  queuedFetches.delete(peer);
  for (const [request, { to }] of serving) if (to === peer) serving.delete(request);
  // The FETCH or its reply may have been lost with the old connection.
  if (fetching?.from === peer && fetching.request !== 0) fetchFrom(s, peer, fetching.target);
}

/** ENTRIES of a catch-up. */
export function onCatchUpEntries(s: ReplicaState, from: PeerId, batch: Entries): void {
  const catchUp = s.catchUp as CatchUp;
  const { fetching } = catchUp;
  if (fetching === null || fetching.request !== batch.request || fetching.from !== from) return;
  stopCatchUp(s);
  const before = s.commitIndex;
  keepFinal(s, from, batch, fetching.target);
  if (s.commitIndex === before) catchUp.lastFailedSource = from;
}

/** Adopts the final entries of a batch, then requests the next batch or reports to the leader. */
function keepFinal(s: ReplicaState, from: PeerId, batch: Entries, wanted: Seq): void {
  if (!batch.matched) {
    // The FETCH started at this peer's commit index, so a mismatch there means that two final entries differ.
    if (batch.prev.seq <= Math.min(s.commitIndex, batch.commitIndex))
      onDiverged(s, from, batch.prev.seq);
    return;
  }
  const final = batch.entries.filter((entry) => entry.seq <= batch.commitIndex);
  giveUpOutdatedLead(s, final);
  const adoption = appendFromPeer(s, { ...batch, entries: final });
  if (adoption !== 'adopted') {
    // Final entries that do not chain to this peer's last final entry belong to another history.
    if (adoption !== 'mismatch') onDiverged(s, from, Math.min(batch.prev.seq + 1, s.commitIndex));
    return;
  }
  commitTo(s, Math.min(batch.commitIndex, batch.prev.seq + final.length));
  unfollowOutdatedLeader(s);
  orderDeferredFor(s, final);
  const target = Math.max(wanted, batch.commitIndex);
  if (target > s.commitIndex && final.length > 0) {
    emit(s, { kind: 'progress', at: s.commitIndex, target });
    (s.catchUp as CatchUp).fetching = { from, request: 0, target, askedAt: s.now };
    continueCatchUp(s);
    return;
  }
  finishCatchUp(s, target);
}

/** Final entries of a higher epoch show that the followed leader has been replaced. */
export function unfollowOutdatedLeader(s: ReplicaState): void {
  const { role } = s;
  if (role.kind === 'following' && role.via === null && compareEpochs(role.epoch, s.promised) < 0) {
    becomeLeaderless(s);
  }
}

/**
 * A leader holds every entry that was final at its election, so a final entry that it lacks was committed in a higher
 * epoch. It must neither continue nor resume its own epoch: after the coming truncation it would create different
 * entries with the same (epoch, seq).
 */
export function giveUpOutdatedLead(s: ReplicaState, final: readonly Entry[]): void {
  const { role } = s;
  const leads = role.kind === 'leading';
  if (!leads && (role.kind !== 'leading-provisionally' || role.resumable === null)) return;
  if (!final.every((entry) => isInOwnLog(s, entry))) becomeLeaderless(s);
}

/** Requests the next batch once backpressure allows it. */
export function continueCatchUp(s: ReplicaState): void {
  const { fetching } = s.catchUp;
  if (fetching === null || fetching.request !== 0) return;
  if (s.writes.last - s.writes.lastDurable > WRITES_IN_FLIGHT_MAX) {
    (s.catchUp as CatchUp).fetching = { ...fetching, askedAt: s.now };
    return;
  }
  fetchFrom(s, fetching.from, fetching.target);
}

/** Reports the end of this log to the leader, which resumes replication from there. */
export function sendBehind(s: ReplicaState, role: Following): void {
  role.behind = true;
  const { epoch, seq } = s.log.last;
  const last = { epoch, seq };
  send(s, role.leader, { kind: 'behind', epoch: role.epoch, last, commitIndex: s.commitIndex });
}

function finishCatchUp(s: ReplicaState, target: Seq): void {
  (s.catchUp as CatchUp).timeouts = 0;
  emit(s, { kind: 'progress', at: s.commitIndex, target: Math.max(target, s.commitIndex) });
  const { role } = s;
  if (role.kind === 'following' && role.via === null) sendBehind(s, role);
}
