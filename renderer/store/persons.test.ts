/** What people read counts persons, and what counts copies or votes names devices. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { mentionsIn } from '../../shared/mentions.ts';
import { keyOf, member, peer, snapshot, status } from '../testing/samples.ts';
import { holdersOf, ownerNamesOf, readersOf } from './conversation/holders.ts';
import {
  authorName,
  avatarColourOf,
  describeTyping,
  deviceOwnerLabel,
  isLastActiveAdmin,
  peopleOf,
} from './selectors.ts';

const [ann, ben, annsPhone, bensPhone] = [1, 2, 4, 5].map(keyOf);
const { presence } = snapshot();
const entry = (id: number, name: string, part = {}) => ({
  ...member(id),
  name,
  voter: true,
  ...part,
});
const members = [
  entry(1, 'Ann'),
  entry(2, 'Ben'),
  entry(4, 'Ann', { person: ann }),
  entry(5, 'Ben', { person: ben }),
];
/** Ann's phone, to which only Ben's phone is connected. */
const now = status({
  id: 4,
  key: annsPhone,
  person: ann,
  leader: 4,
  members,
  peers: [peer(5, { commit: 9 })],
});

test('a person has one name and one face, and is online if any device is', () => {
  expect(peopleOf(now)).toMatchObject({
    online: [
      { key: ann, isSelf: true },
      { key: ben, name: 'Ben', id: 5 },
    ],
    offline: [],
  });
  expect(authorName(now, bensPhone)).toBe('Ben');
  expect(avatarColourOf(now, bensPhone)).toBe(avatarColourOf(now, ben));
  expect(mentionsIn('@Ben', members.toReversed())).toEqual([{ name: 'Ben', who: ben }]);
});

test('a person stays in the list when their first device is retired, or all are, and goes when removed', () => {
  const namesWith = (...parts: object[]) => {
    const { offline, online } = peopleOf({
      ...now,
      members: members.map((one, i) => ({ ...one, ...parts[i] })),
    });
    return [...online, ...offline].map(({ name }) => name);
  };
  const [retired, removed] = [{ excluded: true, retired: true }, { excluded: true }];
  expect(namesWith({}, retired)).toEqual(['Ann', 'Ben']);
  expect(namesWith({}, retired, {}, retired)).toEqual(['Ann', 'Ben']);
  expect(namesWith({}, removed, {}, removed)).toEqual(['Ann']);
});

test('typing and reading count once for a person, and not for the user’s other device', () => {
  const state = {
    status: now,
    presence: {
      ...presence,
      typing: [ann, ben, bensPhone],
      readReceipts: { [ann]: 9, [bensPhone]: 7 },
    },
  };
  expect(describeTyping(state)).toBe(t.composer.writing(['Ben']));
  expect(readersOf(state, { author: ann, seq: 7 })).toEqual([ben]);
});

test('copies and votes are those of devices', () => {
  expect(
    holdersOf({ deliveries: [], ...snapshot({ status: now }) }, { author: ann, seq: 7 }).storedBy,
  ).toEqual([bensPhone, annsPhone]);
  expect(ownerNamesOf(now, [ben, annsPhone, bensPhone])).toEqual([
    t.people.withDevices('Ben', 2),
    t.common.you,
  ]);
  expect([ann, ben].map((key) => deviceOwnerLabel(now, key))).toEqual([
    t.people.ownDevice,
    t.people.deviceOf('Ben'),
  ]);
});

test('a person with two devices is still the only admin', () => {
  const withAdmins = (...names: string[]) => ({
    ...now,
    members: members.map((one) => ({ ...one, admin: names.includes(one.name) })),
  });
  const isOnlyAdmin = (status) =>
    isLastActiveAdmin({ app: { groups: [] }, presence: { lastSeen: {} }, status }, 0);
  expect(isOnlyAdmin(withAdmins('Ann'))).toBe(true);
  expect(isOnlyAdmin(withAdmins('Ann', 'Ben'))).toBe(false);
  expect(isOnlyAdmin(withAdmins('Ben'))).toBe(false);
});
