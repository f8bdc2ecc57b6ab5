/** The encoding of a handover. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeValue, encodeValue, HANDOVER } from './record-types.ts';

test('a handover survives a round trip, and no other length is one', () => {
  const terms = { groupId: new Uint8Array(16).fill(1), seq: 258, successor: 'ab'.repeat(32) };
  const bytes = encodeValue(HANDOVER, terms);
  expect(decodeValue(HANDOVER, bytes)).toEqual(terms);
  expect(decodeValue(HANDOVER, bytes.subarray(1))).toBeNull();
  expect(decodeValue(HANDOVER, Uint8Array.of(...bytes, 0))).toBeNull();
});

test('any accepted bytes are the only encoding of their handover', () => {
  const byte = fc.oneof(fc.constant(0), fc.nat(255));
  fc.assert(
    fc.property(fc.array(byte, { minLength: 55, maxLength: 57 }), (bytes) => {
      const terms = decodeValue(HANDOVER, Uint8Array.from(bytes));
      return terms === null || encodeValue(HANDOVER, terms).join() === bytes.join();
    }),
  );
});
