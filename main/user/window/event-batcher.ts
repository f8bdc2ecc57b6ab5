/**
 * Batches events for the renderer. A catch-up finalises tens of thousands of entries a second, and one IPC message each
 * would saturate both processes. Events are collected for one display frame and sent in order, with adjacent row changes
 * merged, and likewise topic changes. The first event after an idle frame is not delayed, so a message just sent appears at once. Only adjacent
 * events are merged, so a message is never reported final before it is reported durable.
 */
import type { RendererEvent, TopicsUpdate } from '../../../shared/ipc/contract.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import { Alarm, monotonicNow } from '../../util/clock.ts';

/** One frame at 60 Hz. */
export const BATCH_INTERVAL_MS = 16;

/** Events that carry complete state, so only the newest of each kind is sent. */
const STATE_EVENTS: ReadonlySet<RendererEvent['kind']> = new Set([
  'app-changed',
  'presence-changed',
  'status-changed',
]);

export class EventBatcher {
  readonly #send: (event: RendererEvent) => void;
  #queue: RendererEvent[] = [];
  readonly #flushDue = new Alarm(() => this.flush());
  #flushedAt = 0;

  constructor(send: (event: RendererEvent) => void) {
    this.#send = send;
  }

  /** Queues an event. A newer status, for example, replaces one that was not sent yet. */
  push(event: RendererEvent): void {
    if (STATE_EVENTS.has(event.kind)) {
      this.#queue = this.#queue.filter((queued) => queued.kind !== event.kind);
    }
    // A status follows each change of the topics, and would keep it from being merged.
    const at = this.#queue.findLastIndex(
      ({ kind }) => event.kind !== 'topics-changed' || kind !== 'status-changed',
    );
    const last = this.#queue[at];
    const merged =
      last === undefined ? null : (mergeRowChanges(last, event) ?? mergeTopicChanges(last, event));
    if (merged === null) this.#queue.push(event);
    else this.#queue[at] = merged;
    this.#flushDue.set(this.#flushedAt + BATCH_INTERVAL_MS);
  }

  /** Sends what is queued now. */
  flush(): void {
    this.#flushDue.clear();
    this.#flushedAt = monotonicNow();
    const events = this.#queue;
    this.#queue = [];
    for (const event of mergePendingEvents(events)) this.#send(event);
  }
}

/** Merges adjacent `message-pending` events: a backlog has thousands, and the renderer sorts and folds all pending messages per event. */
function* mergePendingEvents(events: readonly RendererEvent[]): Generator<RendererEvent> {
  let run: PendingMessage[] = [];
  for (const [at, event] of events.entries()) {
    if (event.kind !== 'message-pending') {
      yield event;
      continue;
    }
    run.push(...event.payload);
    const next = events[at + 1];
    if (next?.kind === 'message-pending' && next.group === event.group) continue;
    yield { ...event, payload: run };
    run = [];
  }
}

/** Merges two adjacent row changes; null if they cannot be merged. */
function mergeRowChanges(first: RendererEvent, second: RendererEvent): RendererEvent | null {
  if (first.kind !== 'rows-changed' || second.kind !== 'rows-changed') return null;
  const before = first.payload;
  const after = second.payload;
  if (first.group !== second.group || before.rowGeneration !== after.rowGeneration) return null;
  // Don't merge if rows were skipped: the second change may contain rows that the first counted as skipped.
  if (before.skipped !== null || after.skipped !== null) return null;
  // The first change's rows have moved to other indexes.
  if (after.isShifted === true) return null;
  const [early, late] = [before.inThread, after.inThread];
  if (early?.thread !== late?.thread || late?.isShifted || late?.isRenumbered) return null;
  const rows = [...before.rows, ...after.rows];
  const projected = [...before.projected, ...after.projected];
  const elsewhere = [...(before.elsewhere ?? []), ...(after.elsewhere ?? [])];
  const inThread = early &&
    late && { ...early, rowCount: late.rowCount, rows: [...early.rows, ...late.rows] };
  const aside = { ...(elsewhere.length > 0 && { elsewhere }), ...(inThread && { inThread }) };
  return { ...second, payload: { ...before, ...after, rows, projected, ...aside } };
}

function mergeTopicChanges(first: RendererEvent, second: RendererEvent): RendererEvent | null {
  if (first.kind !== 'topics-changed' || second.kind !== 'topics-changed') return null;
  if (first.group !== second.group) return null;
  const [before, after] = [first.payload, second.payload];
  const merged = (part: keyof TopicsUpdate): TopicsUpdate =>
    before[part] && after[part] ? { [part]: { ...before[part], ...after[part] } } : {};
  const payload = {
    ...before,
    ...after,
    ...merged('list'),
    ...merged('unread'),
    ...merged('mentioned'),
    ...merged('muted'),
  };
  return { ...second, payload };
}
