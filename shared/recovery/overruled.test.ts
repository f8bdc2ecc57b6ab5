import { DAY_MS } from '../util/durations.ts';
import { Overruled } from './overruled.ts';
import { expect, test } from 'vitest';

const MINUTE = 60_000;
const NOW = 1_000 * DAY_MS;

/** The log has `[author, value, time before now]`. Returns the values that Ada repeats. */
function dueAfter(log, now = NOW) {
  const overruled = new Overruled();
  for (const [at, [author, value, age]] of log.entries())
    overruled.apply({ id: `${at}`, subject: 'name', value, author, sentAt: NOW - age });
  return overruled.dueRepeats('ada', now).map(({ value }) => value);
}

const NEW = ['ada', 'new', DAY_MS];
const OLD = ['ben', 'old', 3 * DAY_MS];
const REPEAT = ['ada', 'new', 0];

test.each([
  ['records in order', [OLD, NEW], []],
  ['an older record', [NEW, OLD], ['new']],
  ['several older records', [NEW, OLD, ['ben', 'other', 2 * DAY_MS]], ['new']],
  ['an older record of the same value', [NEW, ['ben', 'new', 3 * DAY_MS]], []],
  ['… and then another value', [NEW, ['ben', 'new', 3 * DAY_MS], OLD], ['new']],
  ['ten minutes older', [NEW, ['ben', 'old', DAY_MS + 10 * MINUTE]], ['new']],
  ['four minutes older', [NEW, ['ben', 'old', DAY_MS + 4 * MINUTE]], []],
  ['a second older by the same clock', [NEW, ['ada', 'old', DAY_MS + 1_000]], ['new']],
  ['a later decision since', [NEW, OLD, ['cleo', 'newest', MINUTE]], []],
  ['the repeat', [NEW, OLD, REPEAT], []],
  ['a second try, as with a wrong clock', [NEW, OLD, REPEAT, ['ben', 'x', 2 * DAY_MS]], []],
  ['an old record of a third device', [NEW, OLD, REPEAT, ['cleo', 'x', 2 * DAY_MS]], ['new']],
  ['a record that is older still', [NEW, OLD, REPEAT, ['ben', 'x', 4 * DAY_MS]], ['new']],
  ['another own old record', [NEW, OLD, REPEAT, ['ada', 'x', 2 * DAY_MS]], ['new']],
  ['somebody else’s later decision', [['cleo', 'new', DAY_MS], OLD], []],
])('after %s', (_, log, due) => {
  expect(dueAfter(log)).toEqual(due);
});

test('neither an ancient decision nor one from the future is repeated', () => {
  expect(dueAfter([NEW, OLD], NOW + 365 * DAY_MS)).toEqual([]);
  expect(dueAfter([NEW, OLD], NOW - 2 * DAY_MS)).toEqual([]);
});
