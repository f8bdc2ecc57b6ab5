/**
 * The test suite's only retry: a UI test that has failed in CI runs once more, with nothing else running. Its whole file is rerun,
 * because a test may depend on the earlier ones in its file.
 */
import { basename } from 'node:path';
import { say } from './terminal.mjs';

/** @typedef {import('./report.mjs').Outcome} Outcome */

/** These UI tests check the guarantees and the threat model, so even one failure in a hundred runs is a bug. */
export const NEVER_RETRIED = ['first-use.test.ts', 'journey.long.test.ts', 'security.test.ts'];
/** If more files than this fail, the cause is not flakiness, and none is retried. */
const FILES_MAX = 4;

/**
 * @param {Outcome} first
 * @param {(file: string) => Promise<Outcome>} runAlone
 * @returns {Promise<Outcome>} with the failures of each file that then passed moved to `flaky`
 */
export async function retryFailed(first, runAlone) {
  const files = new Set(first.failures.map(({ file }) => file));
  if (files.size === 0 || files.size > FILES_MAX) return first;
  const passed = new Set();
  for (const file of files) {
    if (file === null || NEVER_RETRIED.includes(basename(file))) continue;
    say(`\nOnce more, alone: ${basename(file)}`);
    if ((await runAlone(file)).code === 0) passed.add(file);
  }
  const flaky = first.failures.filter(({ file }) => passed.has(file));
  const failures = first.failures.filter(({ file }) => !passed.has(file));
  const code = failures.length === 0 ? 0 : first.code;
  return { ...first, passed: first.passed + flaky.length, failures, flaky, code };
}
