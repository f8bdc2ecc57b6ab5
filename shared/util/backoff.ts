/** Exponential backoff: `firstMs` if `failures` is 0, doubled for each failure, and capped at `maxMs`. */
export function backoffMs(failures: number, firstMs: number, maxMs: number): number {
  return Math.min(maxMs, firstMs * 2 ** failures);
}
