import { withReadAhead } from './read-ahead.ts';
import { expect, test, vi } from 'vitest';

test('each part is read once, one part in advance, and none beyond the last', async () => {
  const read = vi.fn(async (index: number) => Uint8Array.of(index));
  const partAt = withReadAhead(4, read);
  expect(await partAt(0)).toEqual(Uint8Array.of(0));
  expect(read.mock.calls.flat()).toEqual([0, 1]);
  expect([await partAt(1), await partAt(3)]).toEqual([Uint8Array.of(1), Uint8Array.of(3)]);
  expect(read.mock.calls.flat()).toEqual([0, 1, 2, 3]);
});

test('nothing is read after a failure', async () => {
  const read = vi.fn(async () => 'missing');
  expect(await withReadAhead(4, read)(0)).toBe('missing');
  expect(read).toHaveBeenCalledOnce();
});

test('the caller gets the error of a part that was read in advance', async () => {
  const partAt = withReadAhead(2, async (index) => {
    if (index === 1) throw new Error('disk');
    return Uint8Array.of(index);
  });
  await partAt(0);
  await expect(partAt(1)).rejects.toThrow('disk');
});
