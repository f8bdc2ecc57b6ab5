/** Validation of the constraints between protocol parameters. */
import { configFor, defaultConfig, validateConfig } from './config.ts';
import { expect, test } from 'vitest';

test('the default configuration is valid', () => {
  expect(validateConfig(defaultConfig)).toEqual({ ok: true, value: defaultConfig });
});

test.each([
  [{ heartbeatMs: 0 }, 'every number'],
  [{ syncMs: Number.NaN }, 'every number'],
  [{ preVoteMs: Infinity }, 'every number'],
  [{ floorIntervals: 1 }, 'floorIntervals'],
  [{ preVoteMs: 600 }, 'prepareMs'],
  [{ yieldMs: 61_000 }, 'yieldMaxMs'],
  [{ evictAfterMs: 700_000 }, 'evictMaxMs'],
  [{ evictAfterMs: 3_000 }, 'evictAfterMs'],
  [{ batchBytes: 256 * 1024 }, 'batchBytes'],
  [{ farBehindEntries: 10 }, 'farBehindEntries'],
])('%j is rejected with the name of the violated constraint', (change, name) => {
  const result = validateConfig({ ...defaultConfig, ...change });
  expect(result).toMatchObject({ ok: false, error: expect.stringContaining(name) });
});

test.each([
  [50, 30_000],
  [250, 30_000],
  [1_000, 30_000],
  [250, 900_000],
])('heartbeats of %i ms with eviction after %i ms are valid', (heartbeatMs, evictAfterMs) => {
  expect(validateConfig(configFor(heartbeatMs, evictAfterMs)).ok).toBe(true);
});

test('a slower heartbeat scales the round-trip timeouts up, a faster one leaves them unchanged', () => {
  const { preVoteMs, prepareMs, syncMs, reprepareMs } = defaultConfig;
  expect(configFor(500, 30_000)).toMatchObject({
    heartbeatMs: 500,
    preVoteMs: 2 * preVoteMs,
    prepareMs: 2 * prepareMs,
    syncMs: 2 * syncMs,
    reprepareMs: 2 * reprepareMs,
  });
  expect(configFor(50, 30_000)).toMatchObject({ heartbeatMs: 50, preVoteMs, prepareMs, syncMs });
});
