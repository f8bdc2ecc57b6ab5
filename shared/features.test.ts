import { hasFeature, membersWithout } from './features.ts';
import type { MemberDevice } from './model.ts';
import { expect, test } from 'vitest';

const member = { id: 1, key: 'a', name: 'Ada', address: '', voter: true };

test('a feature is identified by its bit number, up to the highest', () => {
  expect([0, 1, 31].map((feature) => hasFeature(2 ** 31 + 1, feature))).toEqual([
    true,
    false,
    true,
  ]);
});

test('lists the members whose apps lack a feature, except former members', () => {
  const members: readonly MemberDevice[] = [
    { ...member, name: 'has it', features: 4 },
    { ...member, name: 'has another one', features: 2 },
    { ...member, name: 'has the first release', voter: false },
    { ...member, name: 'has left', departed: true },
    { ...member, name: 'was removed', excluded: true },
    { ...member, name: 'was never let in', uninvited: true },
  ];
  expect(membersWithout(2, members).map(({ name }) => name)).toEqual([
    'has another one',
    'has the first release',
  ]);
});
