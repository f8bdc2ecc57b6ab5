/** The page's end of the worker. */
import type { RendererEvent } from '../../../shared/ipc/contract.ts';
import type { PageMessage, Question, WorkerMessage } from '../messages.ts';

/** The worker's messages that are neither answers nor the renderer's events. */
export type WorkerNews = Exclude<WorkerMessage, { kind: 'answer' | 'event' | 'failure' }>;

interface Waiting {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

export class WorkerClient {
  readonly #worker = new Worker(new URL('../worker/entry.ts', import.meta.url), { type: 'module' });
  readonly #waiting = new Map<number, Waiting>();
  readonly #listeners = new Set<(event: RendererEvent) => void>();
  #lastId = 0;

  constructor(onNews: (news: WorkerNews) => void) {
    this.#worker.addEventListener('message', ({ data }: MessageEvent<WorkerMessage>) => {
      if (data.kind === 'event') for (const listener of this.#listeners) listener(data.event);
      else if (data.kind === 'answer') this.#take(data.id)?.resolve(data.value);
      else if (data.kind === 'failure') this.#take(data.id)?.reject(new Error(data.message));
      else onNews(data);
    });
    // An uncaught exception is a bug, after which the peers' state cannot be trusted. A failed download has no message.
    this.#worker.addEventListener('error', ({ message = '' }: Partial<ErrorEvent>) =>
      onNews({ kind: 'stopped', obstacle: { kind: 'crashed', reason: message } }),
    );
  }

  tell(message: PageMessage): void {
    this.#worker.postMessage(message, []);
  }

  ask(question: Question): Promise<unknown> {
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

  #take(id: number): Waiting | undefined {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    return waiting;
  }
}
