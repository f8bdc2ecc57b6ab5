/** One attempt to open a group. */
import type { PeerError } from '../../../../shared/model.ts';
import type { PeerEvent } from '../../peer-event.ts';
import type { OpenGroup } from '../open-group/open-group.ts';
import type { PeerHandle } from '../peer-handle.ts';
import type { JoinProgress } from './join-progress.ts';
import type { OpenParams } from './opening.ts';

export type PeerReadyEvent = Extract<PeerEvent, { kind: 'ready' }>;

export interface OpeningAttempt {
  readonly params: OpenParams;
  /** Settles once the peer has started, or failed to. */
  started: Promise<unknown>;
  peer: PeerHandle | null;
  ready: PeerReadyEvent | null;
  openGroup: OpenGroup | null;
  /** The `open` phase has been emitted. Until then the renderer may show the previous attempt's conversation. */
  isShown: boolean;
  /** The attempt's first fatal error. */
  fatalError: PeerError | null;
  readonly joinProgress: JoinProgress;
}
