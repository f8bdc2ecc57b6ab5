/** Pure helpers for a peer's status. */
import type { MemberView, PeerStatus, ReplicaStatus } from '../../../../shared/model.ts';
import { decodeVoters } from '../../../../shared/protocol/wire/codec.ts';
import type { Entry } from '../../../../shared/protocol/types.ts';

/** The members that a `voters` entry lists. */
export function votersIn(entry: Entry): MemberView[] {
  const decoded = decodeVoters(entry.body);
  return decoded.ok ? decoded.value : [];
}

/** The status of a peer that has not found its group yet. */
export function joiningStatus({ id, key }: Pick<PeerStatus, 'id' | 'key'>): PeerStatus {
  return {
    id,
    key,
    role: 'joining',
    established: false,
    synchronising: false,
    leader: null,
    epoch: [0, id],
    voters: [],
    lists: [],
    commit: 0,
    hash: '',
    pending: 0,
    peers: [],
    members: [],
    diverged: false,
    progress: null,
    groupName: '',
    anywhere: 'off',
    farLinks: [],
  };
}

/** The status of a peer that has closed its connections. */
export function disconnectedStatus<Status extends ReplicaStatus>(status: Status): Status {
  const peers = status.peers.map((peer) => ({ ...peer, connected: false }));
  return { ...status, role: 'joining', established: false, leader: null, peers };
}
