/** Which secrets count. */
import { expect, test } from 'vitest';
import { idOf, keyOf } from '../../protocol/testing/entries.ts';
import { DhtSecretDirectory } from './dht-secret.ts';
import { decodeValue, DHT_SECRET, encodeValue } from '../record-types.ts';
import { unsignedWith } from '../testing/unsigned.ts';

const secretAfter = (exit, fill = 1) => ({
  after: idOf(exit),
  secret: new Uint8Array(32).fill(fill),
});

test('a secret survives a round trip, and no other length is one', () => {
  const bytes = encodeValue(DHT_SECRET, secretAfter(7));
  expect(decodeValue(DHT_SECRET, bytes)).toEqual(secretAfter(7));
  expect(
    [bytes.subarray(1), Uint8Array.of(...bytes, 0)].map((wrong) => decodeValue(DHT_SECRET, wrong)),
  ).toEqual([null, null]);
});

test('only a member’s first signed secret after the last exit counts', () => {
  const [member, former, forged] = [1, 2, 3].map(keyOf);
  const directory = new DhtSecretDirectory(({ author }) => author !== forged);
  const roster = { lastFinalExit: null, isFinalMember: (key) => key !== former };
  const apply = (author, secret) =>
    directory.applyFinal({ author, body: unsignedWith(DHT_SECRET, secret) }, roster);
  apply(member, secretAfter(7));
  roster.lastFinalExit = { id: idOf(8) };
  apply(member, secretAfter(7));
  apply(former, secretAfter(8));
  apply(forged, secretAfter(8));
  expect([directory.secrets, directory.unansweredExit(roster)]).toEqual([[], { id: idOf(8) }]);
  apply(member, secretAfter(8, 2));
  apply(member, secretAfter(8, 3));
  expect([directory.secrets, directory.unansweredExit(roster)]).toEqual([
    [secretAfter(8, 2)],
    null,
  ]);
});
