/** The peers that are dialled without backoff, and what is known of a member that has announced nothing. */
import { expect, test, vi } from 'vitest';
import { FEATURE, OWN_FEATURES, recordFeaturesIn } from '../../../../shared/features.ts';
import { displayNamesOf } from '../../../../shared/names.ts';
import { keyOf } from '../../../../shared/protocol/testing/entries.ts';
import { Members, type MembersDeps } from './members.ts';

function membersWith(expectPeers: (ids: readonly number[]) => void): Members {
  const network = { connections: { resetBackoff: expectPeers } };
  return new Members({ group: { self: keyOf(1) }, network, features: 0 } as unknown as MembersDeps);
}

test('a peer expects the peers that a connected member reports as reachable', () => {
  const expected = vi.fn<(ids: readonly number[]) => void>();
  membersWith(expected).trackReachable(2, [3, 4]);
  expect(expected).toHaveBeenLastCalledWith([3, 4]);
});

test('a peer expects the voters for as long as it has no quorum', () => {
  const expected = vi.fn<(ids: readonly number[]) => void>();
  const members = membersWith(expected);
  for (const established of [false, true]) {
    members.trackQuorum({ established, lists: [[1, 2, 3]] });
    members.resetVoterBackoff();
  }
  expect(expected.mock.calls).toEqual([[[1, 2, 3]], [[]]]);
});

/** Describes the members 2, 3 and so on, all called Olga. Each is admitted at a seq, or pending since a time. */
function olgas(
  admissions: readonly (readonly [seq: number | null, sentAt: number])[],
  { hasMailKeys = false, isLearner = false } = {},
) {
  const admittedDevices = new Map(
    admissions.map(([seq, sentAt], at) => [keyOf(at + 2), { seq, voucher: { sentAt } }]),
  );
  const personOf = (key: string) => key;
  const roster = { admittedDevices, personOf, admins: new Set(), removed: new Map() };
  const group = { self: keyOf(1), personOf, roster, learners: { has: () => isLearner } };
  const members = new Members({ group, features: 0 } as unknown as MembersDeps);
  vi.spyOn(members.mail, 'hasKeys').mockReturnValue(hasMailKeys);
  return [...admittedDevices.keys()].map((key, at) =>
    members.describe(
      { id: at + 2, key, name: 'Olga', address: '', voter: false },
      { members: [], peers: [] },
    ),
  );
}

test.each([
  [{ hasMailKeys: true }, recordFeaturesIn(OWN_FEATURES) & ~(1 << FEATURE.ringing)],
  [{ isLearner: true }, recordFeaturesIn(OWN_FEATURES) & ~(1 << FEATURE.ringing)],
  [{}, undefined],
])('a member with %j that has announced no features is taken to have %s', (signs, features) => {
  expect(olgas([[5, 0]], signs)[0]?.features).toBe(features);
});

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
