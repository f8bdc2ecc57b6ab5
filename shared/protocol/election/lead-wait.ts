/** Why a voter leaves the lead to a lower id. Only that voter knows, so its heartbeats tell the others, for their status. */
import type { LeadWait } from '../../model.ts';
import { leadWaitMs } from '../config.ts';
import type { AnnouncedWait } from '../frames.ts';
import { waitsToLead } from '../membership/membership.ts';
import {
  type ReplicaState,
  hearsQuorum,
  isConnected,
  isSelfVoter,
  needsAnotherVoter,
  newestVoterSet,
  wallTimeOf,
} from '../state.ts';
import { recentBreaks } from './candidacy.ts';

/** Null unless this peer follows a lower leader, and will do so for more than a moment. */
export function ownWait(s: ReplicaState): AnnouncedWait | null {
  const { candidacy, role } = s;
  if (role.kind !== 'following' || role.leader > s.self.id || !isSelfVoter(s)) return null;
  const yieldMs = candidacy.yieldUntil - s.now;
  const breaks = recentBreaks(s);
  if (candidacy.isCutOff || !hearsQuorum(s)) return { cause: 'cut-off' };
  if (waitsToLead(s, s.self.key)) return { cause: 'new' };
  if (yieldMs > 0 && breaks > 0) return { cause: 'unstable', breaks, ms: yieldMs };
  // A restarted peer has forgotten that it is new, but the others refuse it.
  if (yieldMs > 0 && leadWaitMs(s.config, s.log.founderId) > 0) return { cause: 'new' };
  return needsAnotherVoter(s) ? { cause: 'catching-up' } : null;
}

/** Whether two waits differ by more than the time that has passed between them. */
export function isOtherWait(a: AnnouncedWait | null, b: AnnouncedWait | null): boolean {
  if (a?.cause === 'unstable' && b?.cause === 'unstable') return a.breaks !== b.breaks;
  return a?.cause !== b?.cause;
}

/** The wait of the highest connected voter, if that is above the established leader; null if it has announced none. */
export function highestWait(s: ReplicaState): LeadWait | null {
  const { role } = s;
  if (role.kind !== 'leading' && role.kind !== 'following') return null;
  const id = newestVoterSet(s)?.voters.findLast((voter) => isConnected(s, voter.id))?.id ?? 0;
  if (id <= role.epoch.leader) return null;
  const peer = s.peers.get(id);
  const wait = id === s.self.id ? ownWait(s) : (peer?.heartbeat?.testimony?.line?.wait ?? null);
  if (wait?.cause !== 'unstable') return wait && { id, cause: wait.cause };
  const ageMs = id === s.self.id ? 0 : s.now - (peer?.heartbeatAt ?? s.now);
  // Whole seconds, so that two statuses hardly differ by the drift between the clocks.
  const until = Math.ceil((wallTimeOf(s) + wait.ms - ageMs) / 1_000) * 1_000;
  return { id, cause: wait.cause, breaks: wait.breaks, until };
}
