/** One attempt to open a group: a peer, and later a conversation, that start and end together. */
import type { PeerError, TopicId } from '../../../shared/model.ts';
import type { StopMode } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { OpenGroup } from '../open-group/open-group.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import { JoinProgress } from './join-progress.ts';
import type { OpenParams } from './open-params.ts';

export type PeerReadyEvent = Extract<PeerEvent, { kind: 'ready' }>;

/** The stages in order. An attempt skips `seeking-group` if its peer knows the group already. */
type AttemptStage =
  /** The peer is starting. It may report `ready` before that is done. */
  | { readonly kind: 'starting'; readonly ready: PeerReadyEvent | null }
  /** The peer runs, and looks for its group. */
  | { readonly kind: 'seeking-group'; readonly peerHandle: PeerHandle }
  /** The peer knows its group. */
  | { readonly kind: 'group-known'; readonly peerHandle: PeerHandle }
  /** The conversation loads. Until the stage is `open`, the renderer may still show the previous attempt's conversation. */
  | {
      readonly kind: 'loading' | 'open';
      readonly peerHandle: PeerHandle;
      readonly openGroup: OpenGroup;
    };

/** Timeout for stopping a peer. `Peer.stop` takes at most 3 s; the rest is for closing files. */
const STOP_MAX_MS = 3_500;
/** The same for a departure. A sole voter has 15 s to write its handover, and 15 s to post it. Reopening waits as long, or it would meet its own lock. */
const DEPART_MAX_MS = STOP_MAX_MS + 30_000;

export class OpeningAttempt {
  readonly params: OpenParams;
  readonly joinProgress: JoinProgress;
  /** Cancels the attempt's invite request. */
  readonly asking = new AbortController();
  /** Settles once the peer has started, or failed to. {@link stop} waits for it. */
  started: Promise<unknown> = Promise.resolve();
  #stage: AttemptStage = { kind: 'starting', ready: null };
  #fatalError: PeerError | null = null;

  constructor(params: OpenParams) {
    this.params = params;
    this.joinProgress = new JoinProgress(params.target);
  }

  /** Leaves `starting`. Returns the peer's `ready` event if that has come already. */
  markStarted(peerHandle: PeerHandle): PeerReadyEvent | null {
    const ready = this.#stage.kind === 'starting' ? this.#stage.ready : null;
    this.#stage = { kind: ready === null ? 'seeking-group' : 'group-known', peerHandle };
    return ready;
  }

  markGroupKnown(ready: PeerReadyEvent): void {
    const { peerHandle } = this;
    this.#stage =
      peerHandle === null ? { kind: 'starting', ready } : { kind: 'group-known', peerHandle };
  }

  /** Loads the conversation. False if the attempt has failed or was cancelled meanwhile. */
  async load(
    openGroup: OpenGroup,
    topic: TopicId | undefined,
    isCurrent: () => boolean,
  ): Promise<boolean> {
    const { peerHandle } = openGroup;
    this.#stage = { kind: 'loading', peerHandle, openGroup };
    await openGroup.load(topic);
    if (!isCurrent() || this.#fatalError !== null) return false;
    this.#stage = { kind: 'open', peerHandle, openGroup };
    return true;
  }

  /** Records a fatal error, after which the attempt never opens. Returns false if it had failed already: only the first error is kept. */
  markFailed(error: PeerError): boolean {
    if (this.#fatalError !== null) return false;
    this.#fatalError = error;
    return true;
  }

  get stage(): AttemptStage['kind'] {
    return this.#stage.kind;
  }

  get fatalError(): PeerError | null {
    return this.#fatalError;
  }

  get peerHandle(): PeerHandle | null {
    return 'peerHandle' in this.#stage ? this.#stage.peerHandle : null;
  }

  get openGroup(): OpenGroup | null {
    return 'openGroup' in this.#stage ? this.#stage.openGroup : null;
  }

  /** The renderer has this attempt's conversation. */
  get isOpen(): boolean {
    return this.#stage.kind === 'open';
  }

  get knowsGroup(): boolean {
    return this.#stage.kind === 'starting'
      ? this.#stage.ready !== null
      : this.#stage.kind !== 'seeking-group';
  }

  /** Stops the peer, gracefully if the others answer in time. If the peer is still starting, waits until its startup has finished. */
  stop(mode?: StopMode | 'to-reopen'): Promise<void> {
    const { openGroup, peerHandle } = this;
    if (peerHandle === null) return waitAtMost(this.started, STOP_MAX_MS);
    return waitAtMost(
      Promise.all([
        openGroup?.files.discardFileImport(),
        peerHandle.stop(mode === 'to-reopen' ? undefined : mode),
        openGroup?.conversation.close(),
      ]),
      mode === undefined || mode === 'graceful' ? STOP_MAX_MS : DEPART_MAX_MS,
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
