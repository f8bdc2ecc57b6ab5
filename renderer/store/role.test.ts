/** The status panel's texts claim only what the status and the log show. */
import { expect, test } from 'vitest';
import { DAY_MS } from '../../shared/util/durations.ts';
import { keyOf, status } from '../testing/samples.ts';
import { formatTime } from '../text/dates.ts';
import { describeLeaderChange, describeQuorum } from './role.ts';

const at = new Date(2026, 11, 1, 14, 2).getTime();
const change = { from: keyOf(2), to: keyOf(3), at };

test('a change has its time, or its day once that is over', () => {
  expect(describeLeaderChange(status(), change, at)).toBe(
    `Chiara took over from Ben Okafor, ${formatTime(at)}`,
  );
  expect(describeLeaderChange(status(), change, at + DAY_MS)).toMatch(/Ben Okafor, yesterday$/);
});

test('neither a first leader nor an outdated change is shown', () => {
  expect(describeLeaderChange(status(), { ...change, from: null }, at)).toBe('');
  expect(describeLeaderChange(status({ leader: 2 }), change, at)).toBe('');
});

test('a person does not take over from themselves', () => {
  const members = status().members.map((one) =>
    one.id === 3 ? { ...one, person: keyOf(2) } : one,
  );
  expect(describeLeaderChange(status({ members }), change, at)).toMatch(
    /^Ben Okafor’s other device/,
  );
});

test.each([
  [{ voterSets: [[1, 2, 3, 4, 5, 6, 7]] }, 'Yes'],
  [{ diverged: true }, 'No'],
])('the quorum has no count that would contradict it: %o', (part, words) => {
  expect(describeQuorum(status(part))).toBe(words);
});
