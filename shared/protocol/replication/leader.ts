/**
 * The established leader's side of log replication. It sends pipelined ACCEPTs, building each batch once for all
 * followers, collects ACKs, and advances the commit index when a quorum of each active voter set has stored an entry of
 * its own epoch (Raft §3.6.2). Its own copy counts only once it is durable (S5).
 */
import { must } from '../../util/assert.ts';
import type { Accept, Ack, Behind } from '../frames.ts';
import { send } from '../output.ts';
import { catchUpBytes } from '../pace.ts';
import { quorumSeq } from '../quorum.ts';
import type { Leading, FollowerProgress } from '../roles.ts';
import { type ReplicaState, activeVoterSets, hasKeyOf } from '../state.ts';
import { type Epoch, type PeerId, type Seq, compareEpochs } from '../types.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { commitTo } from './commit.ts';
import type { PeerInfo } from '../../model.ts';

/** Sends each peer the entries that it lacks, or an empty ACCEPT if only the commit index has changed. */
export function flushAccepts(s: ReplicaState, role: Leading): void {
  const batches = new Map<Seq, Batch>();
  const last = lastSendable(s, role);
  for (const [id, progress] of role.progress) {
    const peer = s.peers.get(id);
    if (peer === undefined || !peer.isTransportOpen || peer.diverged) continue;
    sendEntries(s, role, { id, progress, last, batches });
    if (s.commitIndex > progress.commitIndexSent && !progress.lagging)
      sendCommitIndex(s, role, id, progress);
  }
}

/**
 * The last seq that may be sent. Entries are replicated while the leader's own write is still in progress, except the
 * entry by which a sole voter adds a second one. Only the sole voter can roll that entry back (E14), so it must persist
 * the entry before any other peer gets it (E22).
 */
function lastSendable(s: ReplicaState, role: Leading): Seq {
  const { revertible } = s.membership;
  const isWriting =
    revertible !== null &&
    compareEpochs(revertible.epoch, role.epoch) === 0 &&
    role.ownStored < revertible.seq;
  return isWriting ? revertible.seq - 1 : s.log.last.seq;
}

interface Recipient {
  readonly id: PeerId;
  readonly progress: FollowerProgress;
  /** The last entry to send. */
  readonly last: Seq;
  /** This flush's frames by first seq: followers at the same position share one object. */
  readonly batches: Map<Seq, Batch>;
}

interface Batch {
  readonly accept: Accept;
  readonly bytes: number;
}

function sendEntries(s: ReplicaState, role: Leading, recipient: Recipient): void {
  const { log, config } = s;
  const { id, progress, last, batches } = recipient;
  while (progress.next <= last && !progress.lagging) {
    if (progress.next < log.first) {
      progress.lagging = true;
      return;
    }
    const inflightEntries = progress.next - 1 - Math.max(progress.matched, progress.reportedSeq);
    if (inflightEntries > config.windowEntries || progress.inflightBytes >= config.windowBytes)
      return;
    // No commit waits for these entries, so they yield to other traffic like a catch-up (T7).
    if (progress.next <= s.commitIndex && progress.inflightBytes >= catchUpBytes(s, id)) return;
    const batch = batches.get(progress.next) ?? batchFrom(s, role, progress.next, last);
    batches.set(progress.next, batch);
    send(s, id, batch.accept);
    progress.next += batch.accept.entries.length;
    progress.inflight.push({ end: progress.next - 1, bytes: batch.bytes });
    progress.inflightBytes += batch.bytes;
    progress.sentAt = s.now;
    progress.commitIndexSent = s.commitIndex;
  }
}

/** Releases the in-flight frames up to `seq` from the send window. */
function releaseInflight(progress: FollowerProgress, seq: Seq): void {
  while (progress.inflight[0] !== undefined && progress.inflight[0].end <= seq) {
    progress.inflightBytes -= progress.inflight[0].bytes;
    progress.inflight.shift();
  }
}

/** Resets the send window when replication restarts from another position. */
function resetInflight(progress: FollowerProgress): void {
  progress.inflight.length = 0;
  progress.inflightBytes = 0;
}

function batchFrom(s: ReplicaState, role: Leading, from: Seq, last: Seq): Batch {
  const { log, config } = s;
  const to = Math.min(last, from + config.batchEntries - 1);
  let bytes = 0;
  let end = from - 1;
  while (end < to) {
    const more = framedBytes(must(log.at(end + 1), 'the batch is in the in-memory tail').body);
    if (bytes + more > config.batchBytes && end >= from) break;
    bytes += more;
    end++;
  }
  const accept: Accept = {
    kind: 'accept',
    epoch: role.epoch,
    prev: must(log.positionAt(from - 1), 'the position before a batch is known'),
    entries: log.slice(from, end),
    commitIndex: s.commitIndex,
  };
  return { accept, bytes };
}

function sendCommitIndex(
  s: ReplicaState,
  role: Leading,
  id: PeerId,
  progress: FollowerProgress,
): void {
  const prev = s.log.positionAt(progress.next - 1);
  if (prev === undefined) return;
  send(s, id, { kind: 'accept', epoch: role.epoch, prev, entries: [], commitIndex: s.commitIndex });
  progress.commitIndexSent = s.commitIndex;
}

/** Probes a follower whose ACKs have stopped, with an empty ACCEPT at the end of the log. */
export function sendEmptyAccept(s: ReplicaState, role: Leading, id: PeerId): void {
  const progress = role.progress.get(id);
  if (progress === undefined || progress.matched >= s.log.last.seq) return;
  progress.next = s.log.last.seq + 1;
  progress.lagging = false;
  progress.commitIndexSent = -1;
}

/** ACK: counted only in the current epoch. */
export function onAck(s: ReplicaState, role: Leading, from: PeerId, ack: Ack): void {
  const progress = role.progress.get(from);
  if (progress === undefined || compareEpochs(ack.epoch, role.epoch) !== 0) return;
  // A duplicate ACK frees the window too: it confirms a retransmission.
  releaseInflight(progress, ack.seq);
  if (ack.seq <= progress.matched || ack.seq > s.log.last.seq) return;
  progress.matched = ack.seq;
  advanceCommit(s, role);
}

/**
 * BEHIND: resumes from the end of the follower's log if that entry matches, since all earlier ones then match too (log
 * matching, Raft §3.5), and otherwise from the follower's commit index. If that position is no longer in memory, the
 * leader waits for the follower to catch up.
 */
export function onBehind(s: ReplicaState, role: Leading, from: PeerId, behind: Behind): void {
  const progress = role.progress.get(from);
  if (progress === undefined || compareEpochs(behind.epoch, role.epoch) !== 0) return;
  // This BEHIND predates the entries that answer an earlier one (T3).
  if (!progress.lagging && s.peers.get(from)?.delay.isInTransit(progress.rewoundAt) === true)
    return;
  const { last, commitIndex } = behind;
  const ownEpoch = s.log.epochAt(last.seq);
  const isEqual = ownEpoch !== undefined && compareEpochs(ownEpoch, last.epoch) === 0;
  progress.reportedSeq = isEqual ? last.seq : commitIndex;
  resetInflight(progress);
  progress.lagging = progress.reportedSeq + 1 < s.log.first;
  if (progress.lagging) return;
  progress.next = Math.min(progress.reportedSeq, s.log.last.seq) + 1;
  progress.rewoundAt = s.now;
}

/** This peer's own disk has stored the log up to `seq`. */
export function onOwnStored(s: ReplicaState, epoch: Epoch, seq: Seq): void {
  const { role } = s;
  const leading = role.kind === 'leading' ? role : resumable(s);
  if (leading === null || compareEpochs(leading.epoch, epoch) !== 0) return;
  leading.ownStored = Math.max(leading.ownStored, seq);
  if (role.kind === 'leading') advanceCommit(s, role);
}

function resumable(s: ReplicaState): Leading | null {
  return s.role.kind === 'leading-provisionally' ? s.role.resumable : null;
}

/** Advances the commit index to the last entry of this epoch that a quorum of each active voter set has stored. */
export function advanceCommit(s: ReplicaState, role: Leading): void {
  const storedBy = (member: PeerInfo): Seq => {
    if (!hasKeyOf(s, member)) return 0;
    if (member.id === s.self.id) return role.ownStored;
    return role.progress.get(member.id)?.matched ?? 0;
  };
  for (;;) {
    const voterSets = activeVoterSets(s);
    let seq = s.log.last.seq;
    for (const set of voterSets) seq = Math.min(seq, quorumSeq(set.voters, storedBy));
    // Entries of older epochs commit only together with one of this epoch (Raft figure 8).
    if (voterSets.length === 0 || seq <= s.commitIndex || seq < role.leaderSeq) return;
    commitTo(s, seq);
    if (activeVoterSets(s).length === voterSets.length) return;
  }
}
