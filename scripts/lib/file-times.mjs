/** How long each test file takes. Vitest's JSON report leaves out imports, `beforeAll` and `afterAll`. */
import { writeFileSync } from 'node:fs';

/** @typedef {{ file: string, ms: number }} FileTime */

const SHOWN_FILES = 15;

/** A Vitest reporter that writes the times as JSON to the file that LOCKSTEP_FILE_TIMES names. */
// oxlint-disable-next-line import/no-default-export -- Vitest takes a reporter from the default export.
export default class FileTimesReporter {
  /** @param {readonly import('vitest/node').TestModule[]} modules */
  onTestRunEnd(modules) {
    writeFileSync(process.env['LOCKSTEP_FILE_TIMES'] ?? '', JSON.stringify(modules.map(timeOf)));
  }
}

/** @param {import('vitest/node').TestModule} module @returns {FileTime} */
export function timeOf(module) {
  const { collectDuration, duration, setupDuration } = module.diagnostic();
  return { file: module.relativeModuleId, ms: setupDuration + collectDuration + duration };
}

/** @param {readonly FileTime[]} times @returns {string} */
export function describeSlowest(times) {
  const slowest = [...times].sort((a, b) => b.ms - a.ms).slice(0, SHOWN_FILES);
  const lines = slowest.map(({ file, ms }) => `${(ms / 1_000).toFixed(1).padStart(7)} s  ${file}`);
  return ['Slowest test files, with imports and hooks:', ...lines].join('\n');
}
