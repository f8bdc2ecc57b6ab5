import type { RendererEvent } from '../../../shared/ipc/contract.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { Row } from '../../../shared/view/row.ts';
import { EventBatcher, BATCH_INTERVAL_MS } from './event-batcher.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

let sent: string[][];
let batcher: EventBatcher;

beforeEach(() => {
  vi.useFakeTimers();
  vi.advanceTimersByTime(1_000);
  sent = [[]];
  batcher = new EventBatcher((event) => sent.at(-1)?.push(describeEvent(event)));
});

afterEach(() => {
  vi.useRealTimers();
});

function describeEvent(event: RendererEvent): string {
  if (event.kind === 'rows-changed') {
    const { rowCount, rows, projected } = event.payload;
    expect(projected).toEqual(rows.map(({ id }) => id));
    expect(rowCount).toBe(rows.at(-1)?.rowIndex);
    return rows.map(({ rowIndex }) => rowIndex).join('+');
  }
  return event.kind === 'message-durable' ? event.payload.id : event.kind;
}

function final(...rowIndexes: number[]): RendererEvent {
  return finalIn('a', ...rowIndexes);
}

function finalIn(group: string, ...rowIndexes: number[]): RendererEvent {
  const rows = rowIndexes.map((rowIndex) => ({ rowIndex, id: `m${rowIndex}` }) as Row);
  const last = rowIndexes.at(-1) ?? 0;
  const view = { rowGeneration: 1, seq: last, rowCount: last, protocolEventsAfter: null, rows };
  const projected = rows.map(({ id }) => id);
  return {
    kind: 'rows-changed',
    group,
    payload: { ...view, projected, skipped: null, caughtUpAt: 0 },
  };
}

function accepted(id: string): RendererEvent {
  return { kind: 'message-durable', group: 'a', payload: { id } as PendingMessage };
}

function nextFrame(): void {
  sent.push([]);
  vi.advanceTimersByTime(BATCH_INTERVAL_MS);
}

test('the first event after an idle frame is sent at once, later ones with the next frame', () => {
  batcher.push(accepted('a'));
  vi.advanceTimersByTime(1);
  batcher.push(accepted('b'));
  batcher.push(accepted('c'));
  nextFrame();
  expect(sent).toEqual([['a'], ['b', 'c']]);
});

test('adjacent row changes are merged, but not across another event', () => {
  batcher.push(final(1));
  batcher.push(final(2, 3));
  batcher.push(accepted('a'));
  batcher.push(final(4));
  batcher.push(final(5));
  batcher.flush();
  expect(sent).toEqual([['1+2+3', 'a', '4+5']]);
});

test('row changes of different groups are not merged', () => {
  batcher.push(final(1));
  batcher.push(finalIn('b', 2));
  batcher.flush();
  expect(sent).toEqual([['1', '2']]);
});

test('a backlog of pending messages reaches the renderer as one event, in order', () => {
  const sent = [];
  const batcher = new EventBatcher((event) => sent.push(event));
  const messages = Array.from({ length: 10_000 }, (_, id) => ({ id }));
  for (const one of messages) batcher.push({ kind: 'message-pending', group: 'a', payload: [one] });
  batcher.push({ kind: 'message-pending', group: 'b', payload: [{ id: 0 }] });
  batcher.flush();
  expect(sent).toEqual([
    { kind: 'message-pending', group: 'a', payload: messages },
    { kind: 'message-pending', group: 'b', payload: [{ id: 0 }] },
  ]);
});

test('changes of topics are merged, also across the statuses that follow them', () => {
  const sent = [];
  const batcher = new EventBatcher((event) => sent.push(event.payload));
  for (const payload of [
    { list: { 0: 'a', 1: 'b' }, unread: { a: 1 } },
    { list: { 1: null }, muted: { a: true } },
  ]) {
    batcher.push({ kind: 'topics-changed', group: 'a', payload });
    batcher.push({ kind: 'status-changed', group: 'a', payload: 'status' });
  }
  batcher.flush();
  expect(sent).toEqual([
    { list: { 0: 'a', 1: null }, unread: { a: 1 }, muted: { a: true } },
    'status',
  ]);
});
