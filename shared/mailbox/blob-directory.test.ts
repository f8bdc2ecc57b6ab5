import { idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import { BLOB_POINTER } from '../record/record-types.ts';
import { unsignedWith } from '../record/testing/unsigned.ts';
import { BlobDirectory } from './blob-directory.ts';
import { expect, test } from 'vitest';

const TARGET = idOf(99);

/** Applies a pointer by each of `signed`, then an unsigned one in the name of each of `forged`. Returns the ids of those to try. */
function pointersAfter(signed: number[], forged: number[]) {
  const body = unsignedWith(BLOB_POINTER, { target: TARGET, parts: [keyOf(7)] });
  const records = [...signed, ...forged].map((author, n) => ({ ...messageOf(n, author), body }));
  const directory = new BlobDirectory(({ id }) =>
    records.slice(0, signed.length).some((one) => one.id === id),
  );
  for (const record of records) directory.applyPending(record);
  return directory
    .pointersTo(TARGET, keyOf(1))
    .map(({ record }) => records.findIndex(({ id }) => id === record.id));
}

test('four pointers are tried: the author’s newest, then the newest of the others', () => {
  expect(pointersAfter([1, 1, 2, 3, 4, 5], [])).toEqual([1, 5, 4, 3]);
});

test('an unsigned pointer does not replace that of the member it names', () => {
  expect(pointersAfter([1], [1])).toEqual([0]);
});

test('unsigned pointers do not crowd out a signed one', () => {
  expect(pointersAfter([2], [3, 4, 5, 6])).toEqual([0]);
});
