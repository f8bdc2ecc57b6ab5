/** Starts the worker, and exchanges calls and events with it. */
import type { WebRtcCommand } from '../../../main/peer/network/webrtc/peer-connections.ts';
import type { RendererEvent } from '../../../shared/ipc/contract.ts';
import type { PushTransport } from '../../../shared/push/transport.ts';
import type { EntryMessage, TabObstacle, WorkerCall, WorkerMessage } from '../messages.ts';

/** The worker's messages that wait for {@link WorkerClient.listen}. WebRTC commands and pushes never wait. */
type QueuedMessage = Exclude<WorkerMessage, { kind: 'push' | 'webrtc' }>;

/** The worker's messages that are neither answers nor the renderer's events. */
type PageEvent = Exclude<QueuedMessage, { kind: 'answer' | 'event' | 'failure' }>;

interface PendingCall {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

export class WorkerClient {
  onWebRtc: ((command: WebRtcCommand) => void) | null = null;
  pushTransport: PushTransport | null = null;
  readonly #worker = new Worker(new URL('../worker/entry.ts', import.meta.url), { type: 'module' });
  readonly #pendingCalls = new Map<number, PendingCall>();
  readonly #listeners = new Set<(event: RendererEvent) => void>();
  /** Messages received before {@link listen} was called. */
  readonly #early: QueuedMessage[] = [];
  #onPageEvent: ((event: PageEvent) => void) | null = null;
  #isLoading = false;
  #hasEnded = false;
  #lastId = 0;

  constructor() {
    this.#worker.addEventListener('message', ({ data }: MessageEvent<WorkerMessage>) => {
      if (data.kind === 'webrtc') this.onWebRtc?.(data.command);
      else if (data.kind === 'push')
        void this.pushTransport?.(data.pushes).then((reply) =>
          this.tell({ kind: 'pushed', id: data.id, reply }),
        );
      else this.#receive(data);
    });
    // Stop on any error, because the peers' state cannot be trusted after an uncaught exception. A failed script download has no `message`.
    this.#worker.addEventListener('error', ({ message = '' }: Partial<ErrorEvent>) =>
      this.stop({ kind: message === '' ? 'not-loaded' : 'crashed', reason: message }),
    );
  }

  /** Requests the worker's code and SQLite, once. */
  load(): void {
    if (!this.#isLoading) this.tell({ kind: 'load' });
    this.#isLoading = true;
  }

  /** Delivers the messages so far in order, so a listener that subscribes at `started` misses no event. */
  listen(onPageEvent: (event: PageEvent) => void): void {
    this.#onPageEvent = onPageEvent;
    for (const message of this.#early.splice(0)) this.#deliver(message);
  }

  /** Ends the worker, and reports why. */
  stop(obstacle: TabObstacle): void {
    this.#receive({ kind: 'stopped', obstacle });
  }

  tell(message: EntryMessage): void {
    this.#worker.postMessage(message, []);
  }

  ask(call: WorkerCall): Promise<unknown> {
    this.#lastId += 1;
    const id = this.#lastId;
    return new Promise((resolve, reject) => {
      this.#pendingCalls.set(id, { resolve, reject });
      this.tell({ kind: 'call', id, call });
    });
  }

  /** Returns the function that unsubscribes. */
  subscribe(listener: (event: RendererEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Ends the worker at once, as a killed browser would. */
  terminate(): void {
    this.#worker.terminate();
  }

  /** `stopped` and `retired` terminate the worker; any later message is dropped. */
  #receive(message: QueuedMessage): void {
    if (this.#hasEnded) return;
    this.#hasEnded = message.kind === 'stopped' || message.kind === 'retired';
    if (this.#hasEnded) this.terminate();
    this.#deliver(message);
  }

  #deliver(message: QueuedMessage): void {
    if (this.#onPageEvent === null) this.#early.push(message);
    else if (message.kind === 'answer') this.#take(message.id)?.resolve(message.value);
    else if (message.kind === 'failure') this.#take(message.id)?.reject(new Error(message.message));
    else if (message.kind !== 'event') this.#onPageEvent(message);
    else for (const listener of this.#listeners) listener(message.event);
  }

  #take(id: number): PendingCall | undefined {
    const pending = this.#pendingCalls.get(id);
    this.#pendingCalls.delete(id);
    return pending;
  }
}

export type WorkerPort = Pick<WorkerClient, 'ask' | 'subscribe'>;

export type HeldPort<Opened = unknown> = WorkerPort & { readonly opened: Promise<Opened> };

/**
 * For a screen that is shown before the worker has started: wraps the worker so that requests wait until it has answered `call`.
 * Events from before that are dropped: they would blank the screen.
 */
export function holdUntil(worker: WorkerPort, call: WorkerCall): HeldPort {
  const opened = worker.ask(call);
  return {
    opened,
    ask: (later) => opened.then(() => worker.ask(later)),
    subscribe(listener) {
      const subscribed = opened.then(() => worker.subscribe(listener));
      return () => void subscribed.then((unsubscribe) => unsubscribe());
    },
  };
}
