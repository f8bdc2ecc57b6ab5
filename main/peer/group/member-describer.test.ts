import { displayNamesOf } from '../../../shared/names.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { Directories } from './directories.ts';
import { MemberDescriber } from './member-describer.ts';
import { OnlinePeers } from './online-peers.ts';
import { expect, test } from 'vitest';

/** Describes the members 2, 3 and so on, all called Olga. Each is admitted at a seq, or pending since a time. */
function olgas(
  admissions: readonly (readonly [seq: number | null, sentAt: number])[],
  { isLearner = false } = {},
) {
  const admittedDevices = new Map(
    admissions.map(([seq, sentAt], at) => [keyOf(at + 2), { seq, record: { sentAt } }]),
  );
  const personOf = (key: string) => key;
  const roster = {
    admittedDevices,
    personOf,
    admins: new Set(),
    excluded: new Map(),
    departed: new Set(),
    heirs: new Map(),
    heirClaimOf: () => undefined,
  };
  const group = {
    self: keyOf(1),
    personOf,
    roster,
    learners: { has: () => isLearner },
    protocolOf: () => 0,
  };
  const directories = new Directories(group);
  const memberDescriber = new MemberDescriber({
    directories,
    group,
    onlinePeers: new OnlinePeers({}),
    checkedOptions: { features: 0 },
  });
  return [...admittedDevices.keys()].map((key, at) =>
    memberDescriber.describe(
      { id: at + 2, key, name: 'Olga', address: '', voter: false },
      { members: [], peers: [] },
    ),
  );
}

test.each([
  ['final', [5, 900], [8, 100]],
  ['final and pending', [5, 900], [null, 100]],
  ['pending', [null, 100], [null, 900]],
] as const)('the namesake who was admitted first keeps the name: %s', (_, older, newer) => {
  const names = (...admissions: Parameters<typeof olgas>[0]) => {
    const members = olgas(admissions, { isLearner: true });
    return members.map(({ key }) => displayNamesOf(members).get(key));
  };
  expect(names(older, newer)).toEqual(['Olga', 'Olga (2)']);
  expect(names(newer, older)).toEqual(['Olga (2)', 'Olga']);
});

test('an admitted learner is listed before the replica has heard of it', () => {
  const [mia, stranger] = [2, 3].map((id) => ({ id, key: keyOf(id), name: 'Mia', address: '' }));
  const group = {
    roster: { admittedDevices: new Map([[mia.key, {}]]) },
    learners: { all: new Map([mia, stranger].map((member) => [member.key, { member }])) },
  };
  const describer = new MemberDescriber({ directories: new Directories(group), group });
  expect(describer.withLoggedMembers([])).toEqual([{ ...mia, voter: false }]);
});
