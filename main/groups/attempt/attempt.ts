/** One attempt to open a group: a peer, and later a conversation, that start and end together. */
import type { PeerError } from '../../../shared/model.ts';
import type { StopMode } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { withTimeout } from '../../util/with-timeout.ts';
import type { OpenGroup } from '../open-group/open-group.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import { JoinProgress } from './join-progress.ts';
import type { OpenParams } from './open-params.ts';

export type PeerReadyEvent = Extract<PeerEvent, { kind: 'ready' }>;

/** The stages in order. An attempt skips `joining` if its peer knows the group already. */
export type AttemptStage =
  /** The peer is starting. It may report `ready` before that is done. */
  | { readonly kind: 'starting'; readonly ready: PeerReadyEvent | null }
  /** The peer runs, and looks for its group. */
  | { readonly kind: 'joining'; readonly peerHandle: PeerHandle }
  /** The peer knows its group. */
  | { readonly kind: 'group-known'; readonly peerHandle: PeerHandle }
  /** The conversation loads. Until it is `shown`, the renderer may show that of the previous attempt. */
  | {
      readonly kind: 'loading' | 'shown';
      readonly peerHandle: PeerHandle;
      readonly openGroup: OpenGroup;
    };

/** Timeout for stopping a peer. `Peer.stop` takes at most 3 s; the rest is for closing files. */
const STOP_MAX_MS = 3_500;

export class OpeningAttempt {
  readonly params: OpenParams;
  readonly joinProgress: JoinProgress;
  stage: AttemptStage = { kind: 'starting', ready: null };
  /** Settles once the peer has started, or failed to. */
  started: Promise<unknown> = Promise.resolve();
  /** The first fatal error, in whichever stage. The attempt then advances no further. */
  fatalError: PeerError | null = null;

  constructor(params: OpenParams) {
    this.params = params;
    this.joinProgress = new JoinProgress(params);
  }

  get peerHandle(): PeerHandle | null {
    return 'peerHandle' in this.stage ? this.stage.peerHandle : null;
  }

  get openGroup(): OpenGroup | null {
    return 'openGroup' in this.stage ? this.stage.openGroup : null;
  }

  /** The renderer has this attempt's conversation. */
  get isShown(): boolean {
    return this.stage.kind === 'shown';
  }

  get knowsGroup(): boolean {
    return this.stage.kind === 'starting'
      ? this.stage.ready !== null
      : this.stage.kind !== 'joining';
  }

  /** Stops the peer, gracefully if the others answer in time. If the peer is still starting, waits until its startup has finished. */
  stop(mode?: StopMode): Promise<void> {
    const { openGroup, peerHandle } = this;
    if (peerHandle === null) return withTimeout(this.started, STOP_MAX_MS);
    return withTimeout(
      Promise.all([
        openGroup?.files.discardFileImport(),
        peerHandle.stop(mode),
        openGroup?.conversation.close(),
      ]),
      STOP_MAX_MS,
    );
  }

  /** Closes the peer at once. */
  close(): Promise<void> {
    return withTimeout(
      Promise.all([this.peerHandle?.close(), this.openGroup?.conversation.close()]),
      STOP_MAX_MS,
    );
  }
}
