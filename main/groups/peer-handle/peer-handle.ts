/** A peer as the group layer sees it. */
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { openPeer, Peer } from '../../peer/assembly/peer.ts';

/** A stable handle to a peer that is closed while the computer sleeps and reopened as a new instance. */
export interface PeerHandle extends Pick<
  Peer,
  'sendEphemeral' | 'status' | 'setTraceListener' | 'stop' | 'close'
> {
  /** The running instance, or the last one while suspended. */
  readonly latestInstance: Peer;
  /** Resolves with the running instance; while suspended, only after the resume. */
  readonly whenRunning: () => Promise<Peer>;
}

export type PeerOpener<Kind> = (
  ...args: Parameters<typeof openPeer>
) => Promise<Result<Kind, PeerError>>;
