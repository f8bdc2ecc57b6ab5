/**
 * Calls the `StoreDatabase` on its worker, one call at a time. Events are committed in groups, which alternate with the other calls, so
 * that no crowd of readers or uploads delays a letter. A waiting call ends with its connection, so the connection limits bound the queues.
 */
import { Worker } from 'node:worker_threads';
import { HOUR_MS } from '../../../shared/util/durations.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import type { Logger } from '../../util/logger.ts';
import type { Submission } from './client-message.ts';
import { BATCH_EVENTS_MAX } from './limits.ts';
import type { EventOutcome, StoreDatabase, StoreOptions, StoreUsage } from './store-database.ts';
import type { StoreCall, StoreReply } from './stores-worker.ts';

type Queue<Item> = Map<Item, (outcome: unknown) => void>;

export class StoreThread {
  readonly #worker: Worker;
  readonly #logger: Logger;
  readonly #events: Queue<Submission> = new Map();
  readonly #calls: Queue<StoreCall> = new Map();
  readonly #warnings = new KeyedTokenBuckets<string>({ capacity: 1, rate: 1_000 / HOUR_MS });
  #usage: StoreUsage;
  #isBusy = false;

  constructor(options: StoreOptions, logger: Logger) {
    // The entry file is beside this module: as source in development, and as a bundle in dist.
    const file = `./stores-worker.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`;
    this.#worker = new Worker(new URL(file, import.meta.url), {
      workerData: options,
      resourceLimits: { maxYoungGenerationSizeMb: 4 },
    });
    this.#logger = logger;
    this.#usage = { letterBytes: 0, fileBytes: 0, quotaBytes: options.quotaBytes };
  }

  get usage(): StoreUsage {
    return this.#usage;
  }

  /** Await it before any other call. Resolves with the cause of a failure, after which the thread has ended. */
  async open(): Promise<string | null> {
    const reply = await this.#exchange({ method: 'usage', args: [] });
    if (reply.ok) return null;
    await this.#worker.terminate();
    return reply.error;
  }

  /** `failed`: the disk has failed, or `signal` has aborted. */
  call<Method extends keyof StoreDatabase>(
    method: Method,
    args: Parameters<StoreDatabase[Method]>,
    signal?: AbortSignal,
  ): Promise<ReturnType<StoreDatabase[Method]> | 'failed'> {
    return this.#enqueue(this.#calls, { method, args }, signal);
  }

  addEvent(submission: Submission, signal: AbortSignal): Promise<EventOutcome | 'failed'> {
    return this.#enqueue(this.#events, submission, signal);
  }

  /** Logs each kind of warning once an hour at most, since clients can cause any number. */
  warn(event: string, why?: string): void {
    if (this.#warnings.tryTake(event, 1, performance.now()))
      this.#logger.warn(event, { why, ...this.#usage });
  }

  async close(): Promise<void> {
    await this.call('close', []);
    await this.#worker.terminate();
  }

  #enqueue<Item, Outcome>(
    queue: Queue<Item>,
    item: Item,
    signal?: AbortSignal,
  ): Promise<Outcome | 'failed'> {
    if (signal?.aborted === true) return Promise.resolve('failed');
    return new Promise((resolve) => {
      const withdraw = (): void => {
        if (queue.delete(item)) resolve('failed');
      };
      signal?.addEventListener('abort', withdraw);
      queue.set(item, (outcome) => {
        signal?.removeEventListener('abort', withdraw);
        if (outcome === 'full') this.warn('stores-full');
        resolve(outcome as Outcome);
      });
      if (!this.#isBusy) void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    this.#isBusy = true;
    while (this.#events.size + this.#calls.size > 0) {
      if (this.#events.size > 0) await this.#commitEvents();
      for (const [call, settle] of takeFirst(this.#calls, 1)) settle(await this.#run(call));
    }
    this.#isBusy = false;
  }

  async #commitEvents(): Promise<void> {
    const batch = takeFirst(this.#events, BATCH_EVENTS_MAX);
    const outcomes = await this.#run({ method: 'addEvents', args: [[...batch.keys()]] });
    for (const [index, settle] of [...batch.values()].entries())
      settle(Array.isArray(outcomes) ? outcomes[index] : 'failed');
  }

  async #run(call: StoreCall): Promise<unknown> {
    const reply = await this.#exchange(call);
    if (reply.ok) return reply.value.returned;
    this.warn('stores-failed', reply.error);
    return 'failed';
  }

  async #exchange(call: StoreCall): Promise<StoreReply> {
    const reply = await new Promise<StoreReply>((resolve) => {
      this.#worker.once('message', resolve).postMessage(call, []);
    });
    if (reply.ok) this.#usage = reply.value.usage ?? this.#usage;
    return reply;
  }
}

function takeFirst<Item>(queue: Queue<Item>, count: number): Queue<Item> {
  const taken: Queue<Item> = new Map();
  for (const [item, settle] of queue) {
    queue.delete(item);
    if (taken.set(item, settle).size === count) break;
  }
  return taken;
}
