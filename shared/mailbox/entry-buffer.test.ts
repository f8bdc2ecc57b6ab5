import { chain, epoch, idOf, messageOf, readableHash } from '../protocol/testing/entries.ts';
import type { Entry } from '../protocol/types.ts';
import { EntryBuffer } from './entry-buffer.ts';
import { expect, test } from 'vitest';

const entries = chain(epoch(1, 1), [
  [1],
  messageOf(1, 1),
  messageOf(2, 1, 1),
  messageOf(3, 1, 2),
]) as [Entry, Entry, Entry, Entry];
const after = (before: Entry, rest: readonly Entry[]) => ({
  prev: { epoch: before.epoch, seq: before.seq },
  prevHash: before.hash,
  entries: rest,
});

test('runs that arrive out of order are joined, and a missing entry holds back the later ones', () => {
  const buffer = new EntryBuffer(readableHash);
  buffer.addSegment(after(entries[2], [entries[3]]));
  expect(buffer.chainTo(entries[3], 1)).toBeNull();
  buffer.addSegment(after(entries[0], entries.slice(1, 3)));
  expect(buffer.chainTo(entries[3], 1)).toEqual({
    start: { seq: 1, hash: entries[0].hash },
    entries: entries.slice(1),
  });
});

test('a forged segment at the same numbers does not displace the one that the checkpoint covers', () => {
  const buffer = new EntryBuffer(readableHash);
  buffer.addSegment(after(entries[0], entries.slice(1)));
  buffer.addSegment(
    after(entries[0], chain(epoch(1, 1), [messageOf(7, 2), messageOf(8, 2, 7)], entries[0])),
  );
  expect(buffer.chainTo(entries[3], 1)?.entries).toEqual(entries.slice(1));
});

test('a segment that is no hash chain is refused whole', () => {
  const buffer = new EntryBuffer(readableHash);
  expect(buffer.addSegment(after(entries[0], [entries[1], { ...entries[2], id: idOf(9) }]))).toBe(
    false,
  );
  expect(buffer.chainTo(entries[1], 1)).toBeNull();
});

test('a checkpoint with a true hash and a false number covers nothing', () => {
  const buffer = new EntryBuffer(readableHash);
  buffer.addSegment(after(entries[0], entries.slice(1)));
  expect(buffer.chainTo({ seq: 3, hash: entries[3].hash }, 1)).toBeNull();
});
