/** The clocks behind the judge's limits. */
import { expect, test } from 'vitest';
import { AnswerClock, TICK_MS } from './answer-clock.ts';
import type { ProcessSample } from './processor-use.ts';
import { startTimeLimit } from './time-limit.ts';

/** How a limit of 1 s ends, and after how many whole seconds. */
function endOf(sampleAt: (realMs: number) => ProcessSample | null): [string, number] {
  let realMs = 0;
  const clock = new AnswerClock(1_000, () => sampleAt(realMs));
  for (; clock.state === 'running'; realMs += TICK_MS) clock.charge(clock.tick());
  return [clock.state, Math.floor(realMs / 1_000)];
}

const computing = (share: number) => (realMs: number) => ({
  isRunnable: true,
  usedMs: new Map([[1, 7_000 + realMs * share]]),
});

test.each([
  ['a loop on a quiet machine', computing(1), ['silent', 1]],
  ['a loop with a tenth of a processor', computing(0.1), ['silent', 10]],
  ['threads on eight processors', computing(8), ['silent', 1]],
  ['a program that gets no processor', computing(0), ['starved', 100]],
  [
    'a program that sleeps',
    () => ({ isRunnable: false, usedMs: new Map([[1, 0]]) }),
    ['silent', 1],
  ],
  ['a system that tells nothing', () => null, ['silent', 1]],
])('an answer’s limit ends for %s', (_, sampleAt, end) => {
  expect(endOf(sampleAt)).toEqual(end);
});

test.each([
  [1, 60],
  [0.25, 240],
  [0, 600],
])('with %f of the machine, a submission’s minute lasts %i s', (share, expected) => {
  let seconds = 0;
  const hasTime = startTimeLimit(60_000, {
    real: () => seconds * 1_000,
    available: () => seconds * 1_000 * share,
  });
  while (hasTime()) seconds += 1;
  expect(seconds).toBe(expected);
});
