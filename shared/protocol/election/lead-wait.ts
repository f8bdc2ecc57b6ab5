/** Why a voter leaves the lead to a lower id. Only that voter knows, so its heartbeats tell the others, for their status. */
import type { LeadWait } from '../../model.ts';
import { leadWaitMs } from '../config.ts';
import type { AnnouncedWait } from '../frames.ts';
import { waitsToLead } from '../membership/membership.ts';
import type { PeerState } from '../peers.ts';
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

/** After fewer breaks, the highest peer still replaces a leader that fails. */
const UNSTABLE_BREAKS = 3;

/** This peer's connection keeps breaking, so it also lets the others win an election without a leader (E29). */
export function campaignsLast(s: ReplicaState): boolean {
  return s.now < s.candidacy.yieldUntil && recentBreaks(s) >= UNSTABLE_BREAKS;
}

/** That peer's last heartbeat says that it campaigns last, so no lower one need wait for it. */
export function hasSaidItCampaignsLast(
  s: ReplicaState,
  { heartbeat, heartbeatAt }: PeerState,
): boolean {
  const wait = heartbeat?.testimony?.links.wait;
  return (
    wait?.cause === 'unstable' && wait.breaks >= UNSTABLE_BREAKS && s.now < heartbeatAt + wait.ms
  );
}

/** Null unless this peer leaves the lead to a lower one, and will do so for more than a moment. */
export function ownWait(s: ReplicaState): AnnouncedWait | null {
  const { candidacy, role } = s;
  const yieldMs = candidacy.yieldUntil - s.now;
  const breaks = recentBreaks(s);
  if (role.kind === 'leaderless' && campaignsLast(s))
    return { cause: 'unstable', breaks, ms: yieldMs };
  if (role.kind !== 'following' || role.leader > s.self.id || !isSelfVoter(s)) return null;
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
  const wait = id === s.self.id ? ownWait(s) : (peer?.heartbeat?.testimony?.links.wait ?? null);
  if (wait?.cause !== 'unstable') return wait && { id, cause: wait.cause };
  const ageMs = id === s.self.id ? 0 : s.now - (peer?.heartbeatAt ?? s.now);
  // Whole seconds, so that two statuses hardly differ by the drift between the clocks.
  const until = Math.ceil((wallTimeOf(s) + wait.ms - ageMs) / 1_000) * 1_000;
  return { id, cause: wait.cause, breaks: wait.breaks, until };
}
