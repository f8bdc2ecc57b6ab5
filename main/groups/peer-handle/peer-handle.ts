/** A peer as the group layer sees it. */
import type { PeerError } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Peer, PeerOptions } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';

/** A stable handle to a peer that is closed while the computer sleeps and reopened as a new instance. */
export interface PeerHandle extends Pick<
  Peer,
  'sendEphemeral' | 'sendReadReceipt' | 'status' | 'setTraceListener' | 'stop' | 'close'
> {
  /** The running instance, or the last one while suspended. */
  readonly peerEvenIfClosed: Peer;
  /** Resolves with the running instance; while suspended, only after the resume. */
  readonly whenRunning: () => Promise<Peer>;
}

/** Opens a peer. `amendStatus` is applied to every status, whether it is returned by `status()` or emitted as an event. */
export type PeerHandleOpener = (
  options: PeerOptions,
  onEvent: (event: PeerEvent) => void,
  amendStatus?: (status: PeerStatus) => PeerStatus,
) => Promise<Result<PeerHandle, PeerError>>;
