/** The status of a peer that has no running replica: before it has joined, and after it has closed its connections. */
import type { ReplicaStatus } from '../../shared/model.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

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
    voterSets: [],
    commit: 0,
    hash: '',
    pendingCount: 0,
    peers: [],
    members: [],
    diverged: false,
    progress: null,
    groupName: '',
    natTraversal: 'off',
    indirectConnections: [],
  };
}

/** The status of a peer that has closed its connections. */
export function disconnectedStatus<Status extends ReplicaStatus>(status: Status): Status {
  const peers = status.peers.map((peer) => ({ ...peer, connected: false }));
  return { ...status, role: 'joining', established: false, leader: null, peers };
}
