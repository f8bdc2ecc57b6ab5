import { expect, test } from 'vitest';
import { idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import type { Entry } from '../protocol/types.ts';
import { unsignedText } from '../record/testing/unsigned.ts';
import { Deliveries } from './deliveries.ts';
import { recipientOf } from './letter.ts';

const [ben, cleo] = [keyOf(2), keyOf(3)];

function threeSent() {
  const deliveries = new Deliveries([]);
  for (const n of [1, 2, 3])
    deliveries.accepted({ ...messageOf(n, 1), body: unsignedText(new Uint8Array(1)) });
  return deliveries;
}

test('a record is left only for its recipients, and only once two relays have it', () => {
  const deliveries = threeSent();
  deliveries.stored(new Set([idOf(1)]), [recipientOf(ben)], { copies: 2, relays: 5 });
  deliveries.stored(new Set([idOf(2)]), [recipientOf(ben)], { copies: 1, relays: 5 });
  expect(deliveries.report([ben, cleo]).map(({ leftFor }) => leftFor)).toEqual([[ben], [], []]);
  expect(deliveries.unposted([{ key: ben, seen: 0 }])).toBe(2);
});

test.each([
  ['its commit index', 5, null, [1]],
  ['its head', 0, { first: null, last: idOf(2) }, [1, 2]],
  ['a run without its beginning', 0, { first: idOf(2), last: idOf(3) }, [2, 3]],
  ['a head that was never sent', 0, { first: null, last: idOf(9) }, []],
])('a receipt delivers exactly what %s covers', (_, commit, head, delivered) => {
  const deliveries = threeSent();
  deliveries.committed({ id: idOf(1), seq: 5 } as Entry);
  deliveries.received(ben, commit, head && { author: keyOf(1), ...head });
  const reported = deliveries.report([ben]).filter(({ deliveredTo }) => deliveredTo.length > 0);
  expect(reported.map(({ message }) => message)).toEqual(delivered.map(idOf));
});
