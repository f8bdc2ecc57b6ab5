import { existsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { NEVER_RETRIED, retryFailed } from './retry.mjs';

vi.mock('./terminal.mjs');

const failureIn = (file: string | null) => ({
  file,
  name: `a test of ${file}`,
  message: 'Timeout',
});

function outcomeOf(...files: (string | null)[]) {
  const code = files.length === 0 ? 0 : 1;
  return { passed: 10, skipped: 0, failures: files.map(failureIn), flaky: [], code };
}

test('a file that passes alone is flaky, and fails nothing', async () => {
  const runAlone = vi.fn(async () => outcomeOf());
  const outcome = await retryFailed(outcomeOf('/a.test.ts', '/a.test.ts'), runAlone);
  expect(runAlone.mock.calls).toEqual([['/a.test.ts']]);
  expect(outcome).toMatchObject({ code: 0, failures: [], passed: 12 });
  expect(outcome.flaky).toEqual([failureIn('/a.test.ts'), failureIn('/a.test.ts')]);
});

test('a file that fails again fails the run, and is not run a third time', async () => {
  const runAlone = vi.fn(async (file) => (file === '/a.test.ts' ? outcomeOf(file) : outcomeOf()));
  expect(await retryFailed(outcomeOf('/a.test.ts', '/b.test.ts'), runAlone)).toMatchObject({
    code: 1,
    failures: [failureIn('/a.test.ts')],
    flaky: [failureIn('/b.test.ts')],
  });
  expect(runAlone).toHaveBeenCalledTimes(2);
});

test.each([
  ['a check of the guarantees', NEVER_RETRIED.map((name) => `/e2e/app/${name}`)],
  ['a failure outside of any file', [null]],
  ['a run in which many files fail', ['/a', '/b', '/c', '/d', '/e']],
])('%s is not retried', async (_, files) => {
  const runAlone = vi.fn(async () => outcomeOf());
  expect(await retryFailed(outcomeOf(...files), runAlone)).toEqual(outcomeOf(...files));
  expect(runAlone).not.toHaveBeenCalled();
});

test.each(NEVER_RETRIED)('%s exists', (name) => {
  expect(existsSync(new URL(`../../e2e/app/${name}`, import.meta.url))).toBe(true);
});
