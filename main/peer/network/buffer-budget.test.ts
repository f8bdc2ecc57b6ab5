import { BufferBudget } from './buffer-budget.ts';
import { once } from 'node:events';
import { Duplex } from 'node:stream';
import { expect, test } from 'vitest';

function streams(count: number): readonly Duplex[] {
  return Array.from({ length: count }, () => {
    const stream = new Duplex({
      read: () => undefined,
      write: (_bytes, _encoding, done) => done(),
    });
    return stream.on('error', () => undefined);
  });
}

test('over the limit, the stream that has held memory for longest is destroyed', () => {
  const limit = new BufferBudget(100);
  const all = streams(3);
  const [first, second, third] = all as [Duplex, Duplex, Duplex];
  limit.hold(first, 30);
  limit.hold(second, 30);
  limit.hold(first, 40);
  limit.hold(third, 30);
  expect(all.filter(({ destroyed }) => destroyed)).toEqual([]);
  limit.hold(third, 31);
  expect(all.filter(({ destroyed }) => destroyed)).toEqual([first]);
  expect(limit.bytes).toBe(61);
});

test('a stream that has released its memory loses its seniority', () => {
  const limit = new BufferBudget(100);
  const [first, second] = streams(2) as [Duplex, Duplex];
  limit.hold(first, 50);
  limit.hold(second, 50);
  limit.hold(first, 0);
  limit.hold(first, 51);
  expect([first.destroyed, second.destroyed]).toEqual([false, true]);
});

test('a closed stream releases its memory', async () => {
  const limit = new BufferBudget(100);
  const [stream] = streams(1) as [Duplex];
  limit.hold(stream, 50);
  stream.destroy();
  await once(stream, 'close');
  expect(limit.bytes).toBe(0);
});
