/** Tests are not type-checked, so this holds the table of e2e/year/cuts/coverage.ts against the real requests. */
import { expect, test } from 'vitest';
import { REQUEST_NAMES, REQUESTS } from '../shared/ipc/requests.ts';
import { COVERAGE } from './year/cuts/coverage.ts';
import { TAPS } from './year/cuts/taps.ts';

test('each request that changes something has a tap in e2e/year/cuts/coverage.ts, or a reason', () => {
  const changing = REQUEST_NAMES.filter((name) => REQUESTS[name].effect !== 'transient');
  expect(Object.keys(COVERAGE).sort()).toEqual(changing.sort());
});

test('the tap that covers a request makes that request', () => {
  for (const [request, coverage] of Object.entries(COVERAGE))
    if (coverage.kind === 'tap') expect(TAPS[coverage.tap]?.request, coverage.tap).toBe(request);
});
