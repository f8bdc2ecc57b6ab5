/** `npm run sim -- --recovery`: runs schedules of the model of restore and repair (shared/sim/recovery/). */
import { runRecoverySchedule } from '../../shared/sim/recovery/schedule.ts';

export const RECOVERY_USAGE = `npm run sim -- --recovery [--seed=N] [--runs=N] [--keep-going] [--log=full]
  Runs the model of restore and repair. With --log it prints the first schedule.
`;

interface RecoveryRun {
  readonly first: number;
  readonly runs: number;
  readonly isLogged: boolean;
  readonly keepsGoing: boolean;
}

/** Returns the exit code. */
export function runRecoverySeeds({ first, isLogged, keepsGoing, runs }: RecoveryRun): number {
  const startedAt = performance.now();
  const totals = new Map<string, number>();
  const end = first + (isLogged ? 1 : runs);
  let [seed, failed] = [first, 0];
  for (; seed < end && (failed === 0 || keepsGoing); seed++) {
    const { failure, restores, taps } = runRecoverySchedule(
      seed,
      isLogged ? console.log : undefined,
    );
    for (const [name, count] of Object.entries({ restores, ...taps }))
      totals.set(name, (totals.get(name) ?? 0) + count);
    if (failure === null) continue;
    failed++;
    console.log(`FAILED seed ${seed}: ${failure}`);
    console.log(`  npm run sim -- --recovery --seed=${seed} --log=full`);
  }
  const perMinute = ((seed - first) * 60_000) / (performance.now() - startedAt);
  console.log(`first seed ${first}, ${seed - first} schedules, ${failed} failed`);
  console.log(`${perMinute.toFixed(0)} schedules a minute`);
  console.log([...totals].map(([name, count]) => `${name} ${count}`).join(', '));
  return failed > 0 ? 1 : 0;
}
