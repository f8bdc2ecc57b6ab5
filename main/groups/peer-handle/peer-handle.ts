/** A peer as the group layer sees it. */
import type { PeerError } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Peer, PeerOptions } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';

/** What a peer has in memory. It stays readable while the peer is closed for a sleep. */
interface PeerMemory extends Pick<Peer, 'clocks'> {
  readonly files: Pick<Peer['files'], 'stateOf' | 'undelivered'>;
  readonly history: Pick<Peer['history'], 'isPermitted' | 'pending'>;
  readonly mailbox: Pick<Peer['mailbox'], 'deliveries'>;
  readonly membership: Pick<Peer['membership'], 'invites' | 'safetyNumber'>;
}

/** A stable handle to a peer that is closed while the computer sleeps and reopened as a new instance. */
export interface PeerHandle extends Pick<
  Peer,
  'sendEphemeral' | 'sendReadReceipt' | 'status' | 'setTraceListener' | 'stop' | 'close'
> {
  /** For reads that can't wait. */
  readonly memory: PeerMemory;
  /** The newest instance, which is closed during a sleep: for callers that retry a rejected command. */
  readonly newestInstance: Peer;
  /** Resolves with the running instance; while suspended, only after the resume. */
  readonly whenRunning: () => Promise<Peer>;
}

/** Opens a peer. `amendStatus` is applied to every status, whether it is returned by `status()` or emitted as an event. */
export type PeerHandleOpener = (
  options: PeerOptions,
  onEvent: (event: PeerEvent) => void,
  amendStatus?: (status: PeerStatus) => PeerStatus,
) => Promise<Result<PeerHandle, PeerError>>;
