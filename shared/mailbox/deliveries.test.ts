import { idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import type { Entry } from '../protocol/types.ts';
import { unsignedText } from '../record/testing/unsigned.ts';
import { Deliveries } from './deliveries.ts';
import { expect, test } from 'vitest';

const ben = keyOf(2);

function threeSent() {
  const deliveries = new Deliveries([]);
  for (const n of [1, 2, 3])
    deliveries.trackDurable({ ...messageOf(n, 1), body: unsignedText(new Uint8Array(1)) });
  return deliveries;
}

test.each([
  ['its commit index', 5, null, [1]],
  ['its head', 0, { first: null, last: idOf(2) }, [1, 2]],
  ['a run without its beginning', 0, { first: idOf(2), last: idOf(3) }, [2, 3]],
  ['a head that was never sent', 0, { first: null, last: idOf(9) }, []],
])('a receipt delivers exactly what %s covers', (_, commit, head, delivered) => {
  const deliveries = threeSent();
  deliveries.trackCommitted({ id: idOf(1), seq: 5 } as Entry);
  deliveries.applyReceipt(ben, commit, head && { author: keyOf(1), ...head });
  const reported = deliveries
    .report([ben], { leftFor: () => [], isStranded: () => false, hasExpired: () => false })
    .filter(({ deliveredTo }) => deliveredTo.length > 0);
  expect(reported.map(({ message }) => message)).toEqual(delivered.map(idOf));
});

test('restored messages are tracked once and in the order of sending, whatever their ids', () => {
  const [saved, lost, durable, notYet] = [4, 3, 1, 2].map((n) => messageOf(n, 1));
  const records = [];
  const deliveries = new Deliveries(records);
  deliveries.trackDurable(saved);
  deliveries.trackDurable(durable);
  deliveries.restore([saved, lost, durable, notYet]);
  deliveries.trackDurable(notYet);
  expect(records.map(({ id }) => id)).toEqual([4, 3, 1, 2].map(idOf));
});
