/**
 * What waits to be told to the window. A catch-up finalises tens of thousands of entries a second;
 * telling them one by one would keep both processes busy with envelopes. So events are gathered for
 * one frame and sent in order, changes of the rows next to each other as one. The first one after a quiet frame
 * goes at once: what a person has just sent must not wait for others. It must never let an entry become
 * final before the same message was accepted: only neighbours are joined.
 */
import type { PageEvent } from '../../../../shared/ipc/contract.ts';
import type { Timer } from '../../platform/runtime.ts';

/** One frame of a 60 Hz screen, milliseconds: nobody can see more often. */
export const FRAME_MS = 16;

/** Each of these events says everything, so only the newest one matters. */
const REPLACED: ReadonlySet<PageEvent['kind']> = new Set([
  'app-changed',
  'presence-changed',
  'status-changed',
]);

/** Gathers events and passes them on once a frame. */
export class EventBatcher {
  readonly #send: (event: PageEvent) => void;
  #queue: PageEvent[] = [];
  #timer: Timer | null = null;
  #flushedAt = 0;

  constructor(send: (event: PageEvent) => void) {
    this.#send = send;
  }

  /** Queues an event. A newer status, for example, replaces one that was not sent yet. */
  push(event: PageEvent): void {
    if (REPLACED.has(event.kind)) {
      this.#queue = this.#queue.filter((queued) => queued.kind !== event.kind);
    }
    const last = this.#queue.at(-1);
    const joined = last === undefined ? null : join(last, event);
    if (joined === null) this.#queue.push(event);
    else this.#queue[this.#queue.length - 1] = joined;
    const wait = Math.max(0, this.#flushedAt + FRAME_MS - performance.now());
    this.#timer ??= setTimeout(() => this.flush(), wait);
  }

  /** Sends what is queued now. */
  flush(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#flushedAt = performance.now();
    const events = this.#queue;
    this.#queue = [];
    for (const event of events) this.#send(event);
  }
}

/** Changes of the rows next to each other as one; null for others. */
function join(first: PageEvent, second: PageEvent): PageEvent | null {
  if (first.kind !== 'rows-changed' || second.kind !== 'rows-changed') return null;
  const [before, now] = [first.payload, second.payload];
  if (first.group !== second.group || before.numbering !== now.numbering) return null;
  // The second may have rows of messages that the first has counted.
  if (before.skipped !== null || now.skipped !== null) return null;
  // The rows of the first have other places now.
  if (now.isShifted === true) return null;
  const rows = [...before.rows, ...now.rows];
  const settled = [...before.settled, ...now.settled];
  return { ...second, payload: { ...before, ...now, rows, settled } };
}
