/** The group name, member names, departures and feature flags, as derived from control records. */
import { keyOf, messageOf } from '../../protocol/testing/entries.ts';
import type { Message } from '../../protocol/types.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import { ProfileDirectory } from './profile-directory.ts';
import { DEPARTURE, FEATURES, GROUP_NAME, MEMBER_NAME, TEXT } from '../record-types.ts';
import { Roster } from '../roster/roster.ts';
import { unsigned, unsignedWith } from '../testing/unsigned.ts';
import { expect, test } from 'vitest';

const [ada, ben] = [keyOf(1), keyOf(2)];
const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });

function saying(n: number, author: number, type: number, text: string): Message & { seq: number } {
  return { ...messageOf(n, author), seq: n, body: unsigned(type, encodeUtf8(text)) };
}

test('the newest name applies, even while it is pending', () => {
  const state = new ProfileDirectory(
    () => true,
    () => roster,
  );
  expect([state.groupName, state.nameOf(ada)]).toEqual(['', null]);
  const [first, second] = [saying(1, 1, MEMBER_NAME, 'Ada'), saying(2, 1, MEMBER_NAME, 'Ada L.')];
  expect(state.applyPending(first)).toBe(true);
  expect(state.nameOf(ada)).toBe('Ada');
  state.applyPending(second);
  state.applyFinal(first);
  expect(state.nameOf(ada)).toBe('Ada L.');
  state.applyFinal(second);
  state.applyFinal(saying(3, 2, GROUP_NAME, 'Lake weekend'));
  expect(state.applyFinal(saying(4, 2, TEXT, 'Hello'))).toBe(false);
  expect([state.groupName, state.nameOf(ada), state.nameOf(ben)]).toEqual([
    'Lake weekend',
    'Ada L.',
    null,
  ]);
});

test('a name dates from the voter set or rename that introduced it; a member from the first of these', () => {
  const state = new ProfileDirectory(
    () => true,
    () => roster,
  );
  state.trackVoters(1, [{ key: ada }]);
  state.trackVoters(4, [{ key: ada }, { key: ben }]);
  state.trackVoters(5, [{ key: ben }]);
  state.applyFinal(saying(7, 1, MEMBER_NAME, 'Ben'));
  state.applyFinal(saying(8, 1, MEMBER_NAME, 'Ben'));
  expect([state.nameSeqOf(ada), state.nameSeqOf(ben)]).toEqual([7, 4]);
  expect([state.joinSeqOf(ada), state.joinSeqOf(ben)]).toEqual([1, 4]);
});

test('a member has the same join seq whether names or voter sets are read first', () => {
  const state = new ProfileDirectory(
    () => true,
    () => roster,
  );
  state.applyFinal(saying(7, 1, MEMBER_NAME, 'Ada'));
  state.trackVoters(1, [{ key: ada }]);
  state.trackVoters(4, [{ key: ada }, { key: ben }]);
  expect([state.joinSeqOf(ada), state.joinSeqOf(ben)]).toEqual([1, 4]);
  expect(state.nameSeqOf(ada)).toBe(7);
});

test('a member cannot rename another member', () => {
  const state = new ProfileDirectory(
    ({ author }) => author === ben,
    () => roster,
  );
  expect(state.applyFinal(saying(1, 1, MEMBER_NAME, 'Mallory'))).toBe(false);
  expect(state.nameOf(ada)).toBeNull();
});

test('a departure lasts until the member announces a name again', () => {
  const state = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  state.applyFinal(saying(1, 1, DEPARTURE, ''));
  state.applyFinal(saying(2, 2, DEPARTURE, 'with something that does not belong there'));
  expect([...state.departed]).toEqual([ada]);
  expect(state.departureOf(ada)).toBe(saying(1, 1, DEPARTURE, '').id);
  state.applyFinal(saying(3, 1, MEMBER_NAME, 'Ada'));
  expect([...state.departed]).toEqual([]);
  expect(state.departureOf(ada)).toBeNull();
});

test("a member's features are the ones that member last announced, even while pending", () => {
  const state = new ProfileDirectory(
    ({ id }) => id !== messageOf(3, 2).id,
    () => roster,
  );
  const says = (n: number, author: number, features: number): Message & { seq: number } => {
    const body = unsignedWith(FEATURES, { features, protocol: 5 });
    return { ...messageOf(n, author), seq: n, body };
  };
  expect(state.appOf(ada)).toBeNull();
  expect(state.applyPending(says(1, 1, 6))).toBe(true);
  // This record is forged in Ben's name.
  expect(state.applyFinal(says(3, 2, 6))).toBe(false);
  expect([state.appOf(ada), state.appOf(ben)]).toEqual([{ features: 6, protocol: 5 }, null]);
  state.applyFinal(says(1, 1, 6));
  state.applyFinal(says(4, 1, 2));
  expect(state.appOf(ada)?.features).toBe(2);
});
