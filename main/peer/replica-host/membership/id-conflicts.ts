/** Refuses an authenticated peer whose peer id or promised epoch contradicts what this peer has recorded. */
import { assertNever } from '../../../../shared/assert.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { refusalByKnownPeers } from '../../../../shared/protocol/membership/connections.ts';
import { keyBoundTo } from '../../../../shared/protocol/membership/known-peers.ts';
import type { ConnectedPeer, KnownPeer } from '../../../../shared/protocol/ready.ts';
import type { Refusal } from '../../network/connections.ts';

/**
 * The refusal for an id conflict, or null.
 * `learner` is the key of the learner that is recorded with the peer's id, if any. That learner owns the
 * id unless a voter set has bound the id to a key.
 */
export function refusalFor(
  peer: ConnectedPeer,
  known: ReadonlyMap<PeerKey, KnownPeer>,
  learner: PeerKey | null = null,
): Refusal | null {
  const isTakenByLearner =
    learner !== null && learner !== peer.key && keyBoundTo(known, peer.id) === null;
  const code = isTakenByLearner ? 'ID_TAKEN' : refusalByKnownPeers(peer, known);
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
