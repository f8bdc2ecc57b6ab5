/** When a group can ring a closed page. */
import { pushAvailabilityOf } from './availability.ts';
import { expect, test } from 'vitest';

test.each([
  ['on', {}, 'always', 'while-computer-on'],
  ['on', { learner: true }, 'always', 'never'],
  ['on', { excluded: true }, 'always', 'never'],
  ['on', { departed: true }, 'always', 'never'],
  ['joining', { learner: true }, 'always', 'while-computer-on'],
  ['opted-out', {}, 'never', 'never'],
  [undefined, {}, 'never', 'never'],
])('mailbox %s, other member %o: %s with a forwarder, else %s', (state, other, ...expected) => {
  const members = [{ key: 'self' }, { key: 'other', ...other }];
  const status = { key: 'self', members, mailbox: state && { state } } as never;
  expect([pushAvailabilityOf(status, true), pushAvailabilityOf(status, false)]).toEqual(expected);
});
