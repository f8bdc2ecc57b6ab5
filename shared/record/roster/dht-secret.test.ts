/** Which secrets count. */
import { expect, test } from 'vitest';
import { idOf, keyOf } from '../../protocol/testing/entries.ts';
import { decodeDhtSecret, DhtSecretDirectory, encodeDhtSecret } from './dht-secret.ts';
import { DHT_SECRET } from '../record-types.ts';
import { unsigned } from '../testing/unsigned.ts';

const secretAfter = (exit, fill = 1) => ({
  after: idOf(exit),
  secret: new Uint8Array(32).fill(fill),
});

test('a secret survives a round trip, and no other length is one', () => {
  const bytes = encodeDhtSecret(secretAfter(7));
  expect(decodeDhtSecret(bytes)).toEqual(secretAfter(7));
  expect([bytes.subarray(1), Uint8Array.of(...bytes, 0)].map(decodeDhtSecret)).toEqual([
    null,
    null,
  ]);
});

test('only a member’s first signed secret after the last exit counts', () => {
  const [member, former, forged] = [1, 2, 3].map(keyOf);
  const directory = new DhtSecretDirectory(({ author }) => author !== forged);
  const roster = { lastFinalExit: null, isFinalMember: (key) => key !== former };
  const apply = (author, secret) =>
    directory.applyFinal({ author, body: unsigned(DHT_SECRET, encodeDhtSecret(secret)) }, roster);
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
