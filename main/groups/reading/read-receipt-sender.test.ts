import { expect, onTestFinished, test, vi } from 'vitest';
import { FLOOR, TOPICS_FLOOR } from '../../../shared/read-marks.ts';
import { fakeSession } from '../testing/fake-session.ts';
import { ReadReceiptSender } from './read-receipt-sender.ts';

test('continuous reading is throttled, and the last receipt has the final position', () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const sent = [];
  const stored = { readTo: 0 };
  const peer = { sendReadReceipt: (one) => sent.push(one) };
  const receipts = new ReadReceiptSender(fakeSession({ stored, peer }));
  for (let time = 0; time < 6_000; time += 100) {
    stored.readTo += 1;
    receipts.sendSoon();
    vi.advanceTimersByTime(100);
  }
  vi.advanceTimersByTime(1_000);
  expect(sent.length).toBeLessThanOrEqual(8);
  expect(sent.at(-1)).toEqual({
    kind: 'read-receipt',
    seq: stored.readTo,
    topics: { [TOPICS_FLOOR]: stored.readTo, [FLOOR]: 0 },
  });
});
