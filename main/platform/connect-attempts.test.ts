import { trackConnectError } from './connect-attempts.ts';
import { getDefaultAutoSelectFamilyAttemptTimeout as attemptMs } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';

test('each address gets more time after one was abandoned, for ten minutes', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const seen = ['ECONNREFUSED', 'ETIMEDOUT', 'ETIMEDOUT', 'ETIMEDOUT'].map((code) => {
    trackConnectError(new AggregateError([{ code }, { code: 'ENETUNREACH' }]));
    return attemptMs();
  });
  vi.advanceTimersByTime(600_000);
  expect([...seen, attemptMs()]).toEqual([2_000, 8_000, 32_000, 32_000, 2_000]);
});
