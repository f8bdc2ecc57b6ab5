/** Derives a replica's public status, as plain data, from its state on demand. */
import type {
  PeerInfo,
  MemberDevice,
  RemotePeerStatus,
  ReplicaStatus,
  Role,
  Takeover,
} from '../model.ts';
import { leadWaitMs } from './config.ts';
import { leaderOf } from './election/heartbeat.ts';
import { highestWait } from './election/lead-wait.ts';
import { overdueLeaderOf } from './pace.ts';
import type { PeerState } from './peers.ts';
import {
  type ReplicaState,
  activeVoterIds,
  isConnected,
  isRolledBackAlone,
  newestVoterSet,
  wallTimeOf,
} from './state.ts';
import type { PeerKey } from './types.ts';

export function statusOf(s: ReplicaState): ReplicaStatus {
  const { role } = s;
  const { fetching } = s.catchUp;
  const followed = role.kind === 'following' ? s.peers.get(role.leader) : undefined;
  const { winner } = s.candidacy;
  const waitsForWinner = winner !== null && s.now < winner.until;
  const takeover = nextTakeover(s);
  const leadWait = highestWait(s);
  const overdue = overdueLeaderOf(s);
  return {
    id: s.self.id,
    key: s.self.key,
    role: overdue === null ? roleOf(s) : 'follower',
    established: role.kind === 'leading' || role.kind === 'following',
    synchronising:
      s.attempt?.kind === 'synchronising' ||
      waitsForWinner ||
      typeof followed?.heartbeat?.synchronising === 'number',
    leader: overdue ?? leaderOf(s),
    epoch: [s.epoch.number, s.epoch.leader],
    voters: (newestVoterSet(s)?.voters ?? []).map(({ id }) => id),
    voterSets: activeVoterIds(s).map((voterSet) => voterSet.map(({ id }) => id)),
    commit: s.commitIndex,
    hash: hexOf(s.log.hashAt(s.commitIndex)),
    pendingCount: s.pending.size + uncommittedCount(s),
    peers: [...s.peers.values()]
      .sort((a, b) => a.id - b.id)
      .map((peer) => remoteStatusOf(peer, s.now)),
    members: membersOf(s),
    diverged: s.hasDiverged,
    progress: fetching === null ? null : { at: s.commitIndex, target: fetching.target },
    ...((s.isStale || isRolledBackAlone(s)) && { stale: true }),
    ...(takeover !== null && { takeover }),
    ...(leadWait !== null && { leadWait }),
    ...((s.pace.isSlow || overdue !== null) && { isNetworkSlow: true }),
  };
}

/** The connected voter above the established leader whose leadership delay ends first (E17); null if there is none. */
function nextTakeover(s: ReplicaState): Takeover | null {
  const leader = leaderOf(s);
  const waitMs = leadWaitMs(s.config, s.log.founderId);
  const isEstablished = s.role.kind === 'leading' || s.role.kind === 'following';
  if (waitMs === 0 || leader === null || !isEstablished) return null;
  const [next] = (newestVoterSet(s)?.voters ?? [])
    .filter(({ id }) => id > leader && isConnected(s, id))
    .map(({ id, key }) => ({ id, until: (s.membership.voterSince.get(key) ?? Infinity) + waitMs }))
    .filter(({ until }) => until > s.now)
    .sort((a, b) => a.until - b.until || b.id - a.id);
  if (next === undefined) return null;
  // Whole seconds, so that two statuses do not differ by the drift between the two clocks.
  const at = Math.ceil((wallTimeOf(s) + next.until - s.now) / 1_000) * 1_000;
  return { id: next.id, at: Number.isFinite(at) ? at : null };
}

function roleOf(s: ReplicaState): Role {
  const { role } = s;
  if (role.kind === 'leading' || role.kind === 'leading-provisionally') return 'leader';
  if (role.kind === 'leaderless') return 'candidate';
  return 'follower';
}

/** Counts the messages in the log above the commit index. */
function uncommittedCount(s: ReplicaState): number {
  let count = 0;
  for (let seq = s.commitIndex + 1; seq <= s.log.last.seq; seq++) {
    if (s.log.at(seq)?.kind === 'message') count++;
  }
  return count;
}

function remoteStatusOf(peer: PeerState, now: number): RemotePeerStatus {
  return {
    id: peer.id,
    key: peer.key,
    connected: peer.isConnectedAndOpen,
    suspected: peer.suspected,
    phi: Math.round(Math.min(peer.detector.phi(now), 99) * 100) / 100,
    rttMs: peer.delay.rttMs,
    commit: peer.commitIndex,
  };
}

/** All known peers, learners and current voters, each under its current id. */
function membersOf(s: ReplicaState): readonly MemberDevice[] {
  const voters = newestVoterSet(s)?.voters ?? [];
  const members = new Map<PeerKey, PeerInfo>([[s.self.key, s.self]]);
  for (const { member } of s.learners.values()) {
    if (member.key !== s.self.key) members.set(member.key, member);
  }
  for (const { member } of s.knownPeers.values()) members.set(member.key, member);
  for (const voter of voters)
    members.set(voter.key, { ...voter, address: members.get(voter.key)?.address ?? voter.address });
  const voterKeys = new Set(voters.map(({ key }) => key));
  return [...members.values()]
    .map((member): MemberDevice => ({ ...member, voter: voterKeys.has(member.key) }))
    .sort((a, b) => a.id - b.id);
}

function hexOf(bytes: Uint8Array | undefined): string {
  let text = '';
  for (const byte of bytes ?? []) text += byte.toString(16).padStart(2, '0');
  return text;
}
