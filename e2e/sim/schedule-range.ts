/** Reads `[SCHEDULES [FIRST_SEED]]` from the command line of a simulation's runner. Exits with 2 if they are no such numbers. */
export function scheduleRange(
  script: string,
  defaultCount: number,
): { readonly count: number; readonly first: number } {
  const [count = defaultCount, first = 1] = process.argv.slice(2).map(Number);
  if (!Number.isInteger(count) || !Number.isInteger(first) || count < 1) {
    process.stderr.write(`usage: node e2e/sim/${script} [SCHEDULES [FIRST_SEED]]\n`);
    process.exit(2);
  }
  return { count, first };
}
