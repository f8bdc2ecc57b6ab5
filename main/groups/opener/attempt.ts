/** One attempt to open a group: a peer, and later a conversation, that start and end together. */
import type { PeerError } from '../../../shared/model.ts';
import type { StopMode } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { OpenGroup } from '../open-group/open-group.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import { JoinProgress } from './join-progress.ts';
import type { OpenParams } from './open-params.ts';

export type PeerReadyEvent = Extract<PeerEvent, { kind: 'ready' }>;

/** Timeout for stopping a peer. `Peer.stop` takes at most 3 s; the rest is for closing files. */
const STOP_MAX_MS = 3_500;

export class OpeningAttempt {
  readonly params: OpenParams;
  readonly joinProgress: JoinProgress;
  /** Null until the peer has started. */
  peerHandle: PeerHandle | null = null;
  /** Null until the peer knows its group, which it may report while it is still starting. */
  ready: PeerReadyEvent | null = null;
  /** Null until the peer has started and knows its group. */
  openGroup: OpenGroup | null = null;
  /** The conversation has loaded. Until then the renderer may still show that of the previous attempt. */
  isLoaded = false;
  /** The first fatal error. After it the attempt never loads. */
  fatalError: PeerError | null = null;
  #started: Promise<unknown> = Promise.resolve();

  constructor(params: OpenParams) {
    this.params = params;
    this.joinProgress = new JoinProgress(params.target);
  }

  /** Runs the peer's startup, for which {@link started} and {@link stop} then wait. */
  start<Outcome>(startPeer: () => Promise<Outcome>): Promise<Outcome> {
    const started = startPeer();
    this.#started = started;
    return started;
  }

  /** Settles once the peer has started, or failed to. */
  get started(): Promise<unknown> {
    return this.#started;
  }

  /** The peer runs, and is looking for its group. */
  get isJoining(): boolean {
    return this.peerHandle !== null && this.ready === null;
  }

  /** Stops the peer, gracefully if the others answer in time. If the peer is still starting, waits until its startup has finished. */
  stop(mode?: StopMode): Promise<void> {
    const { openGroup, peerHandle } = this;
    if (peerHandle === null) return waitAtMost(this.started, STOP_MAX_MS);
    return waitAtMost(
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
    return waitAtMost(
      Promise.all([this.peerHandle?.close(), this.openGroup?.conversation.close()]),
      STOP_MAX_MS,
    );
  }
}
