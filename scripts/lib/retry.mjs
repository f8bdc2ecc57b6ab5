/**
 * The one retry of the test suite: a window test that has failed in CI runs once more, with the machine to itself. Its
 * whole file does, because the tests of a file may continue from each other.
 */
import { basename } from 'node:path';
import { say } from './terminal.mjs';

/** @typedef {import('./report.mjs').Outcome} Outcome */

/** These check the guarantees and the threat model in windows. What fails there once in a hundred runs is a bug. */
export const NEVER_RETRIED = ['first-use.test.ts', 'journey.long.test.ts', 'security.test.ts'];
/** More failed files than this are not chance. */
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
