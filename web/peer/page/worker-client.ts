/** The page's end of the worker. */
import type { HostCommand } from '../../../main/peer/network/webrtc/peer-connections.ts';
import type { RendererEvent } from '../../../shared/ipc/contract.ts';
import type { TabObstacle, PageMessage, WorkerCall, WorkerMessage } from '../messages.ts';

type ForRenderer = Exclude<WorkerMessage, { kind: 'webrtc' }>;

/** The worker's messages that are neither answers nor the renderer's events. */
type WorkerNews = Exclude<ForRenderer, { kind: 'answer' | 'event' | 'failure' }>;

interface Waiting {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

export class WorkerClient {
  onWebRtc: ((command: HostCommand) => void) | null = null;
  readonly #worker = new Worker(new URL('../worker/entry.ts', import.meta.url), { type: 'module' });
  readonly #waiting = new Map<number, Waiting>();
  readonly #listeners = new Set<(event: RendererEvent) => void>();
  /** Messages received before {@link listen} was called. */
  readonly #early: ForRenderer[] = [];
  #onNews: ((news: WorkerNews) => void) | null = null;
  #hasEnded = false;
  #lastId = 0;

  constructor() {
    this.#worker.addEventListener('message', ({ data }: MessageEvent<WorkerMessage>) => {
      if (data.kind === 'webrtc') this.onWebRtc?.(data.command);
      else this.#receive(data);
    });
    // Stop on any error, because the peers' state cannot be trusted after an uncaught exception. A failed script download has no `message`.
    this.#worker.addEventListener('error', ({ message = '' }: Partial<ErrorEvent>) =>
      this.stop({ kind: 'crashed', reason: message }),
    );
  }

  /** Delivers the messages so far in order, so a listener that subscribes at `started` misses no event. */
  listen(onNews: (news: WorkerNews) => void): void {
    this.#onNews = onNews;
    for (const message of this.#early.splice(0)) this.#deliver(message);
  }

  /** Ends the worker, and reports why. */
  stop(obstacle: TabObstacle): void {
    this.#receive({ kind: 'stopped', obstacle });
  }

  tell(message: PageMessage): void {
    this.#worker.postMessage(message, []);
  }

  ask(question: WorkerCall): Promise<unknown> {
    this.#lastId += 1;
    const id = this.#lastId;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.tell({ kind: 'question', id, question });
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
  #receive(message: ForRenderer): void {
    if (this.#hasEnded) return;
    this.#hasEnded = message.kind === 'stopped' || message.kind === 'retired';
    if (this.#hasEnded) this.terminate();
    this.#deliver(message);
  }

  #deliver(message: ForRenderer): void {
    if (this.#onNews === null) this.#early.push(message);
    else if (message.kind === 'answer') this.#take(message.id)?.resolve(message.value);
    else if (message.kind === 'failure') this.#take(message.id)?.reject(new Error(message.message));
    else if (message.kind !== 'event') this.#onNews(message);
    else for (const listener of this.#listeners) listener(message.event);
  }

  #take(id: number): Waiting | undefined {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    return waiting;
  }
}
