/** Runs schedules of the mail simulation: `node e2e/sim/mail.ts [SCHEDULES [FIRST_SEED]]`. Exits with 1 if one fails. */
import { runMailSchedule } from '../../shared/sim/mail/schedule.ts';
import { scheduleRange } from './schedule-range.ts';

const { count, first } = scheduleRange('mail.ts', 1_000);
const totals = new Map<string, number>();
let failed = 0;
for (let seed = first; seed < first + count; seed++) {
  const { counts, failure, records } = runMailSchedule(seed);
  if (failure !== null) process.stderr.write(`seed ${seed}: ${failure}\n`);
  failed += Number(failure !== null);
  for (const [name, sum] of Object.entries({ records, ...counts }))
    totals.set(name, (totals.get(name) ?? 0) + sum);
}
const { system, user } = process.cpuUsage();
process.stdout.write(
  `${count} schedules in ${Math.round((user + system) / 1e6)} s of CPU, ${failed} failed: ` +
    `${[...totals].map(([name, sum]) => `${sum} ${name}`).join(', ')}\n`,
);
process.exitCode = Number(failed > 0);
