/** Runs a command of the peer for a request of the user. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { localised, notReady } from '../error-text.ts';
import type { PeerHandle } from './peer-handle.ts';

/** Waits while the peer is suspended, and translates the command's error for the user. */
export async function runCommand<Value>(
  peerHandle: PeerHandle | null,
  command: (peer: Peer) => Result<Value, PeerError> | Promise<Result<Value, PeerError>>,
): Promise<Result<Value, PeerError>> {
  if (peerHandle === null) return notReady(t.errors.notOpen);
  return localised(await command(await peerHandle.whenRunning()));
}
