/** The rules of lists, case by case. */
import type { List } from '../record/list.ts';
import {
  waitingListOf,
  listAfter,
  owedSeatNotices,
  type ListEvent,
  seatedIn,
  type SeatEvent,
  listNotificationFor,
} from './seats.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

const message = 'the list';

/** Ann's list, with these seats for each option. */
function listOf(seats: readonly number[], isSingle = false, style: List['style'] = 'list'): List {
  const options = seats.map((count, i) => ({
    number: i + 1,
    label: `option ${i + 1}`,
    seats: count,
    by: [],
  }));
  return { style, isSingle, options, isClosed: false };
}

/** `ben+1` picks option 1, and `ben-1` gives it back. `ann*3` adds option 3 with one seat. `ben is neo` passes Ben's places to an heir. */
function stepsOf(story: string): readonly ListEvent[] {
  return story.split(', ').map((words): ListEvent => {
    const [, author = '', sign = '', number = ''] = /^(\w+)\s?([-+*]|.+)(\d*)$/.exec(words) ?? [];
    const option = Number(number);
    if (sign === 'is told') return { kind: 'seat-notice', message, who: author };
    if (sign.startsWith('is ')) return { kind: 'member-left', author, heir: sign.slice(3) };
    if (sign === 'goes') return { kind: 'member-left', author };
    if (sign.startsWith('closes'))
      return { kind: 'closing', author, message, asAdmin: sign.endsWith('as admin') };
    if (sign === '*') return { kind: 'option', author, message, option, label: 'new', seats: 1 };
    return { kind: 'pick', author, message, option, isOn: sign === '+' };
  });
}

/** The people on each option; those on the waiting list are in parentheses. */
function resultOf({ isClosed, options }: List): string {
  const parts = options.map(
    (option) =>
      [...seatedIn(option), ...waitingListOf(option).map((who) => `(${who})`)].join(' ') || '-',
  );
  return [...parts, ...(isClosed ? ['closed'] : [])].join(' | ');
}

const [task, car] = [listOf([1], true), listOf([2, 2], true)];
const [poll, days] = [listOf([0, 0], true), listOf([0, 0])];

test.each<[string, List, string, string]>([
  ['the first one takes a task', task, 'ben+1, cleo+1, dan+1', 'ben (cleo) (dan)'],
  ['the next one moves up', task, 'ben+1, cleo+1, dan+1, ben-1', 'cleo (dan)'],
  ['a member leaves the line', task, 'ben+1, cleo+1, dan+1, cleo-1', 'ben (dan)'],
  ['a person counts once, and keeps their place', task, 'ben+1, cleo+1, ben+1', 'ben (cleo)'],
  ['a member who comes back stands at the end', task, 'ben+1, cleo+1, ben-1, ben+1', 'cleo (ben)'],
  ['nobody gives back what they don’t have', task, 'ben+1, cleo-1', 'ben'],
  [
    'another option takes the place of the old one',
    car,
    'ben+1, cleo+1, dan+1, ben+2',
    'cleo dan | ben',
  ],
  ['an heir has the seat', task, 'ben+1, cleo+1, ben is neo', 'neo (cleo)'],
  ['an heir has the place in line', task, 'cleo+1, ben+1, dan+1, ben is neo', 'cleo (neo) (dan)'],
  ['an heir has every answer', days, 'ben+1, cleo+1, neo+2, ben is neo', 'neo cleo | neo'],
  ['an heir’s own single choice stands', poll, 'ben+1, neo+2, ben is neo', '- | neo'],
  ['an heir moves up to the better place', task, 'ben+1, cleo+1, neo+1, ben is neo', 'neo (cleo)'],
  ['an heir keeps the better place', task, 'neo+1, cleo+1, ben+1, ben is neo', 'neo (cleo)'],
  ['a closed list passes nothing on', task, 'ben+1, ann closes, ben is neo', 'ben | closed'],
  ['an heir has an heir', task, 'ben+1, cleo+1, ben is neo, neo is trey', 'trey (cleo)'],
  ['a vote can be changed', poll, 'ben+1, cleo+1, ben+2', 'cleo | ben'],
  [
    'several options can be picked where that is allowed',
    days,
    'ben+1, ben+2, cleo+2',
    'ben | ben cleo',
  ],
  ['an option that does not exist costs no seat', car, 'ben+1, ben+3', 'ben | -'],
  ['a pick before its option has no effect', car, 'ben+3, ann*3, cleo+3', '- | - | cleo'],
  ['an added option moves nobody', car, 'ben+2, ann*3', '- | ben | -'],
  ['only the author adds options', car, 'ben*3, ben+3', '- | -'],
  ['an option is never replaced', car, 'ben+1, cleo+1, ann*1', 'ben cleo | -'],
  [
    'a member who goes frees all of their seats',
    listOf([1, 1]),
    'ben+1, ben+2, cleo+1, ben goes',
    'cleo | -',
  ],
  [
    'a member who has come back can pick again',
    task,
    'ben+1, cleo+1, ben goes, ben+1',
    'cleo (ben)',
  ],
  [
    'nothing changes a closed list',
    poll,
    'ben+1, ann closes, ben-1, cleo+2, ann*3',
    'ben | - | closed',
  ],
  ['the votes of a closed list stay', poll, 'ben+1, ann closes, ben goes', 'ben | - | closed'],
  ['an admin closes any list', poll, 'ben closes as admin, cleo+1', '- | - | closed'],
  ['nobody else does', poll, 'ben closes, cleo+1', 'cleo | -'],
])('%s', (_, list, story, result) => {
  expect(resultOf(listAfter(list, 'ann', stepsOf(story)))).toBe(result);
});

test('the result does not depend on batching or on duplicated steps', () => {
  const person = fc.constantFrom('ann', 'ben', 'cleo', 'dan');
  const act = fc.constantFrom('+1', '+1', '+2', '+2', '+3', '-1', '-2', '*3', ' goes', ' closes');
  const step = fc.tuple(person, act, fc.boolean());
  const stories = fc.property(
    fc.constantFrom(car, days),
    fc.array(step, { minLength: 1, maxLength: 30 }),
    (list, story) => {
      const steps = stepsOf(story.map(([who, does]) => who + does).join(', '));
      let piecewise = list;
      for (const [i, one] of steps.entries()) {
        piecewise = listAfter(piecewise, 'ann', story[i]?.[2] === true ? [one, one] : [one]);
      }
      expect(piecewise).toEqual(listAfter(list, 'ann', steps));
    },
  );
  fc.assert(stories, { seed: 29, numRuns: 500 });
});

test.each<[string, List, string, string, string, SeatEvent | null]>([
  ['the author, that all seats are taken', task, 'ben-1', 'ben+1', 'ann', { kind: 'full' }],
  ['the author only once', task, 'ben+1', 'cleo+1', 'ann', null],
  ['nobody else', task, 'ben-1', 'ben+1', 'ben', null],
  ['nobody about a poll', poll, 'ben+1', 'cleo+2', 'ann', null],
  ['who moves up', task, 'ben+1, cleo+1', 'ben-1', 'cleo', { kind: 'seated', label: 'option 1' }],
  ['not who still waits', task, 'ben+1, cleo+1, dan+1', 'ben-1', 'dan', null],
  [
    'who is next in a queue',
    listOf([0], true, 'queue'),
    'ben+1, cleo+1',
    'ben-1',
    'cleo',
    { kind: 'next' },
  ],
])('a list notifies %s', (...[, list, earlier, later, self, turn]) => {
  const before = listAfter(list, 'ann', stepsOf(earlier));
  const now = listAfter(before, 'ann', stepsOf(later));
  expect(listNotificationFor(self, 'ann', { before, now })).toEqual(turn);
});

test.each([
  ['ben+1, cleo+1', []],
  ['ben+1, ben-1, cleo+1', []],
  ['ben+1, cleo+1, dan+1, ben-1', ['cleo']],
  ['ben+1, cleo+1, ben+2', ['cleo']],
  ['ben+1, cleo+1, ben goes', ['cleo']],
  ['ben+1, cleo+1, dan+1, ben-1, cleo-1', ['dan']],
  ['ben+1, cleo+1, ann closes, ben-1', []],
  ['ben+1, cleo+1, ben-1, cleo is told', []],
  ['ben+1, cleo+1, cleo is told, ben-1', ['cleo']],
])('after “%s” a seat notice is owed to %j', (story, owed) => {
  expect(owedSeatNotices(listOf([1, 0], true), 'ann', stepsOf(story))).toEqual(owed);
});
