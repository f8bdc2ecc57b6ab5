/** A large group (T4, T5), half of it on a released version, keeps one order while leaders of both versions hang and return. */
import { expect, test } from 'vitest';
import { injectWait } from './injected-wait.ts';
import { released } from './releases.ts';
import { plainNetwork, withTrial } from './trial.ts';

/** Beside older apps only the timeout finds a hung leader, which after a burst can take a minute (docs/limits.md). */
const FAILOVER_MS = 75_000;

// On a busy machine the patience with a hung leader grows to eight times this. The release declares it in the same words.
injectWait('DELAY_MS_MAX', 500);

const ids = [1, 2, 3, 4, 5, 6, 7, 8];
const upTo = (last: number): readonly number[] => ids.slice(0, last);
const start = (id: number) => (id % 2 === 1 ? released('36bebdaa5') : {});

test('four peers of 36bebdaa5 and four newer ones keep one order through bursts and hanging leaders', async () => {
  await withTrial({ ids, wiring: plainNetwork, start }, async (trial) => {
    const burst = (leader: number): readonly string[] =>
      upTo(leader).flatMap((id) => trial.send(id, 40));
    const untilLeads = (leader: number): Promise<unknown> =>
      Promise.all(
        upTo(leader).map((id) =>
          trial
            .peer(id)
            .statusWhere(
              `${leader} leads`,
              (s) => s.established && s.leader === leader,
              FAILOVER_MS,
            ),
        ),
      );

    for (const leader of [8, 7]) {
      const texts = burst(leader);
      await trial.final([leader], texts.slice(0, 1));
      trial.peer(leader).signal('SIGSTOP');
      // Some of these are on their way to the paused leader in any case.
      const later = burst(leader - 1);
      await untilLeads(leader - 1);
      await trial.final(upTo(leader - 1), later);
    }

    for (const leader of [7, 8]) {
      trial.peer(leader).signal('SIGCONT');
      const texts = burst(leader);
      await untilLeads(leader);
      // Only after the hangs: long texts make 36bebdaa5 wait many seconds for a silent leader.
      const long = [1, 2].flatMap((id) => trial.send(id, 2, ` ${'ä🛶'.repeat(5_000)}`));
      await trial.final(upTo(leader), [...texts, ...burst(leader), ...long]);
    }
    expect(await trial.atRest()).toEqual([]);
  });
});
