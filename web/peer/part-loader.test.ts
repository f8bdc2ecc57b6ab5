import { createPartLoader } from './part-loader.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** As in Chromium, a URL that has failed fails for good. */
function browser() {
  const [failed, states, line] = [new Set(), [], { isUp: false }];
  const importPart = createPartLoader(
    (_, state) => states.push(state),
    async (url) => {
      if (!line.isUp) failed.add(url);
      if (failed.has(url)) throw new TypeError('Failed to fetch');
      return {};
    },
  );
  return { importPart, line, states };
}

test('a lost request is repeated, and all callers get one module', async () => {
  const { importPart, line, states } = browser();
  const first = importPart('a.js');
  line.isUp = true;
  await vi.runAllTimersAsync();
  expect(await importPart('a.js')).toBe(await first);
  expect(states).toEqual(['loaded']);
});

test('a part that stays away is reported, and the next call tries again', async () => {
  const { importPart, line, states } = browser();
  const outcome = importPart('a.js').catch(String);
  await vi.runAllTimersAsync();
  expect(await outcome).toContain('Failed to fetch');
  line.isUp = true;
  void importPart('a.js');
  await vi.runAllTimersAsync();
  expect(states).toEqual(['failed', 'loaded']);
});

test('a request without an answer is reported', async () => {
  const states = [];
  const never = () => new Promise(() => undefined);
  void createPartLoader((_, state) => states.push(state), never)('a.js');
  await vi.runAllTimersAsync();
  expect(states).toEqual(['late']);
});
