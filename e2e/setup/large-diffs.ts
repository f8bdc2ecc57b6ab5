/**
 * Vitest describes a failed comparison with a diff of one line per byte. That takes quadratic time and blocks the
 * process, so no time limit ends it: for a photo it takes over an hour.
 */
const DIFFED_BYTES_MAX = 4_096;
/** How many levels of arrays and objects are searched for bytes. */
const DEPTH_MAX = 4;

/** Switches off the diff of a failed assertion about many bytes. Its message and stack remain. */
export function omitLargeDiff(error: unknown): void {
  if (!(error instanceof Error && 'actual' in error && 'expected' in error)) return;
  if (hasManyBytes(error.actual, DEPTH_MAX) || hasManyBytes(error.expected, DEPTH_MAX))
    Object.assign(error, { showDiff: false, actual: undefined, expected: undefined });
}

function hasManyBytes(value: unknown, depth: number): boolean {
  if (ArrayBuffer.isView(value)) return value.byteLength > DIFFED_BYTES_MAX;
  if (depth === 0 || typeof value !== 'object' || value === null) return false;
  return Object.values(value).some((part) => hasManyBytes(part, depth - 1));
}
