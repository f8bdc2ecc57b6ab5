/** Refuses an authenticated peer whose id or promise contradicts what this peer has recorded. */
import { assertNever } from '../../../../shared/assert.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { refusalByKnownPeers } from '../../../../shared/protocol/membership/connections.ts';
import type { ConnectedPeer, KnownPeer } from '../../../../shared/protocol/ready.ts';
import type { Refusal } from '../../network/connections.ts';

/** Null accepts the peer. */
export function refusalFor(
  peer: ConnectedPeer,
  known: ReadonlyMap<PeerKey, KnownPeer>,
): Refusal | null {
  const code = refusalByKnownPeers(peer, known);
  switch (code) {
    case null:
      return null;
    case 'ID_TAKEN':
      return { code, message: `id ${peer.id} belongs to someone else` };
    case 'ROLLED_BACK':
      return { code, message: `peer ${peer.id} promised more before than its data says now` };
    default:
      return assertNever(code, 'objection');
  }
}
