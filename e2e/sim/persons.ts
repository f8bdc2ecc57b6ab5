/** Runs schedules of the persons' simulation: `node e2e/sim/persons.ts [SCHEDULES [FIRST_SEED]]`. Exits with 1 if one fails. */
import { runPersonsSchedule } from '../../shared/sim/persons/schedule.ts';
import { scheduleRange } from './schedule-range.ts';

const { count, first } = scheduleRange('persons.ts', 10_000);
const totals = { records: 0, linked: 0, retired: 0, removed: 0, heirs: 0, inheritedSeats: 0 };
for (let seed = first; seed < first + count; seed++) {
  const { failure, ...achieved } = runPersonsSchedule(seed);
  if (failure !== null) {
    process.stderr.write(`seed ${seed}: ${failure}\n`);
    process.exit(1);
  }
  for (const name of Object.keys(totals) as (keyof typeof totals)[]) totals[name] += achieved[name];
}
const { system, user } = process.cpuUsage();
process.stdout.write(
  `${count} schedules passed in ${Math.round((user + system) / 1e6)} s of CPU: ${totals.records} records, ` +
    `${totals.linked} devices linked, ${totals.retired} retired, ${totals.removed} persons removed, ` +
    `${totals.heirs} heirs with ${totals.inheritedSeats} seats\n`,
);
