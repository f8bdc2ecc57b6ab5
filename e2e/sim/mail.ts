/** Runs schedules of the mail simulation: `node e2e/sim/mail.ts [SCHEDULES [FIRST_SEED]]`. Exits with 1 if one fails. */
import { runMailSchedule } from '../../shared/sim/mail/schedule.ts';
import { scheduleRange } from './schedule-range.ts';

const { count, first } = scheduleRange('mail.ts', 1_000);
const totals = { failed: 0, records: 0, claims: 0 };
for (let seed = first; seed < first + count; seed++) {
  const { claims, failure, records } = runMailSchedule(seed);
  if (failure !== null) process.stderr.write(`seed ${seed}: ${failure}\n`);
  totals.failed += Number(failure !== null);
  totals.records += records;
  totals.claims += claims;
}
const { system, user } = process.cpuUsage();
process.stdout.write(
  `${count} schedules in ${Math.round((user + system) / 1e6)} s of CPU, ${totals.failed} failed: ` +
    `${totals.records} records, ${totals.claims} claims held against a visit\n`,
);
process.exitCode = Number(totals.failed > 0);
