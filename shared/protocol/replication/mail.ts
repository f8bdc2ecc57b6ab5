/**
 * Mail: messages and final entries that arrive without a connection, by store-and-forward. Mail may be late, duplicated
 * or reordered, so it is never a vote, an ACK or a sign of life (M1). The host proves entries final
 * with a checkpoint: a voter's signed statement that the chain hash at some seq is final (M3).
 */
import { assertNever } from '../../util/assert.ts';
import { clearElectionDelay } from '../election/candidacy.ts';
import { trackGroupActivity } from '../election/idle.ts';
import { raisePromise } from '../election/promise.ts';
import { onHints, setAddress } from '../membership/addresses.ts';
import { markStatusDirty } from '../output.ts';
import type { Checkpoint, MailInput } from '../ready.ts';
import { hasHistory, isQuorumAlone, needsAnotherVoter, type ReplicaState } from '../state.ts';
import { becomeLeaderless } from '../transitions.ts';
import { isEpochWithinLimit, isPlausibleEpoch } from '../trust.ts';
import {
  type Entry,
  type Epoch,
  type PeerKey,
  type Seq,
  bytesEqual,
  compareEpochs,
} from '../types.ts';
import { appendFromPeer, isChain, rollBackOwnEntries } from './append.ts';
import { giveUpOutdatedLead, unfollowOutdatedLeader } from './catch-up.ts';
import { commitTo } from './commit.ts';
import { onMailedMessages } from './mailed-messages.ts';
import { orderDeferredFor } from './order-messages.ts';
import { endStaleness, recoverableAmong } from './stale.ts';

/** The volatile state derived from mail. Only this file changes it. */
export interface ReplicaMailState {
  /** The host has not finished its first read of the mailbox (M7), or holds this peer back (M10). */
  isAwaited: boolean;
  /** For each signer, the highest seq of a checkpoint that this log did not contain (M6). */
  readonly checkpointsAhead: Map<PeerKey, Seq>;
}

export function onMail(s: ReplicaState, mail: MailInput): void {
  if (s.hasDiverged) return;
  const wasBlocked = needsAnotherVoter(s);
  const state = s.mail as ReplicaMailState;
  switch (mail.kind) {
    case 'messages':
      onMailedMessages(s, mail.messages);
      break;
    case 'members': {
      const writes = s.out.ops.length;
      onHints(s, mail.members);
      if (s.out.ops.length > writes) markStatusDirty(s);
      break;
    }
    case 'address':
      setAddress(s, mail.key, mail.address);
      break;
    case 'final':
      adoptFinal(s, mail.entries);
      break;
    case 'unproven':
      adoptFinal(s, recoverableAmong(s, mail.entries));
      break;
    case 'checkpoint':
      onCheckpoint(s, mail);
      break;
    case 'void-checkpoint':
      state.checkpointsAhead.delete(mail.by);
      break;
    case 'promise':
      restorePromise(s, mail.promised);
      break;
    case 'read':
      state.isAwaited = false;
      break;
    case 'hold':
      state.isAwaited = true;
      break;
    case 'confirmed':
      state.checkpointsAhead.clear();
      endStaleness(s);
      break;
    default:
      assertNever(mail, 'mail');
  }
  if (wasBlocked === needsAnotherVoter(s) || !isQuorumAlone(s)) return;
  markStatusDirty(s);
  // This peer has just become a quorum by itself, so the backoff from the elections that it lost before no longer
  // applies.
  if (wasBlocked && s.candidacy.winner === null) clearElectionDelay(s);
}

function onCheckpoint(s: ReplicaState, { by, hash, seq }: Checkpoint): void {
  const { checkpointsAhead } = s.mail as ReplicaMailState;
  if (seq <= s.commitIndex || s.attempt?.kind === 'synchronising') return;
  if (hasHashAt(s, seq, hash)) commitCheckpoint(s, seq);
  else checkpointsAhead.set(by, Math.max(seq, checkpointsAhead.get(by) ?? 0));
}

/** True if the log has this chain hash at `seq`, in memory. */
function hasHashAt({ log }: ReplicaState, seq: Seq, hash: Uint8Array): boolean {
  const own = log.hashAt(seq);
  return own !== undefined && bytesEqual(own, hash);
}

/** Adopts and commits entries that chain from the commit index (M4). */
function adoptFinal(s: ReplicaState, entries: readonly Entry[]): void {
  if (s.attempt?.kind === 'synchronising') return;
  const open = entries.filter((entry) => entry.seq > s.commitIndex);
  const last = open.at(-1);
  const prev = s.log.positionAt(s.commitIndex);
  if (last === undefined || prev === undefined || open[0]?.seq !== prev.seq + 1) return;
  if (!isChain(s, open) || !isEpochWithinLimit(s, last.epoch)) return;
  dropReusedPositions(s, open);
  giveUpOutdatedLead(s, open);
  appendFromPeer(s, { prev, entries: open, commitIndex: last.seq });
  if (hasHashAt(s, last.seq, last.hash)) commitCheckpoint(s, last.seq);
}

/**
 * Truncates entries that have the epoch and seq of a final entry, but another hash. A rolled-back peer may have led one
 * epoch twice, and log matching, which compares only epochs, would keep its entries.
 */
function dropReusedPositions(s: ReplicaState, final: readonly Entry[]): void {
  const first = final.find(({ seq, hash }) => !hasHashAt(s, seq, hash));
  const own = first === undefined ? undefined : s.log.at(first.seq);
  if (first === undefined || own === undefined || compareEpochs(own.epoch, first.epoch) !== 0)
    return;
  becomeLeaderless(s);
  rollBackOwnEntries(s, first.seq - 1);
}

function commitCheckpoint(s: ReplicaState, seq: Seq): void {
  const final = s.log.slice(s.commitIndex + 1, seq);
  trackGroupActivity(s);
  commitTo(s, seq);
  unfollowOutdatedLeader(s);
  orderDeferredFor(s, final);
}

/** Restores a promise that this peer made before its data were rolled back, and leaves any lower epoch (M8). */
function restorePromise(s: ReplicaState, promised: Epoch): void {
  if (!hasHistory(s) || compareEpochs(promised, s.promised) <= 0) return;
  if (!isPlausibleEpoch(s, promised, undefined)) return;
  raisePromise(s, promised);
  const { role } = s;
  if (
    role.kind === 'leading' ||
    (role.kind === 'leading-provisionally' && role.resumable !== null)
  ) {
    becomeLeaderless(s);
  }
  unfollowOutdatedLeader(s);
}
