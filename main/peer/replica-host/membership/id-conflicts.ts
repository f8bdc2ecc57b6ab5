/** Refuses an authenticated peer whose peer id or promised epoch contradicts what this peer has recorded. */
import { assertNever } from '../../../../shared/assert.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { refusalByKnownPeers } from '../../../../shared/protocol/membership/connections.ts';
import type { ConnectedPeer, KnownPeer } from '../../../../shared/protocol/ready.ts';
import type { Refusal } from '../../network/connections.ts';

/** Words the result of {@link refusalByKnownPeers} for the handshake. */
export function refusalFor(
  peer: ConnectedPeer,
  known: ReadonlyMap<PeerKey, KnownPeer>,
  learner: PeerKey | null = null,
): Refusal | null {
  const code = refusalByKnownPeers(peer, known, learner);
  switch (code) {
    case null:
      return null;
    case 'ID_TAKEN':
      return { code, message: `id ${peer.id} belongs to someone else` };
    case 'ROLLED_BACK':
      return {
        code,
        message: `peer ${peer.id} was rolled back: its stored promise is lower than an earlier one`,
      };
    default:
      return assertNever(code, 'objection');
  }
}
