/** The rows that changes of the group info get in the conversation. */
import { rowAsText } from '../i18n/row-text.ts';
import { idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import type { InfoChange } from '../record/group-info.ts';
import { ADMIN_GROUP_INFO, GROUP_INFO, MEMBER_PICTURE } from '../record/record-types.ts';
import { unsigned, unsignedWith } from '../record/testing/unsigned.ts';
import { EMPTY_FOLD_STATE, NO_RULINGS, foldEntries } from '../view/fold.ts';
import { story } from '../view/testing/log-builder.ts';
import { expect, test } from 'vitest';

test('a change gets a row only if it counts', () => {
  const pin: InfoChange = { verb: 'pin', message: idOf(99), author: keyOf(1) };
  const records: (readonly [by: number, type: number, change: InfoChange])[] = [
    [2, GROUP_INFO, pin],
    [9, GROUP_INFO, pin],
    [2, GROUP_INFO, { verb: 'restrict', isOn: true }],
    [1, ADMIN_GROUP_INFO, { verb: 'restrict', isOn: true }],
    [2, GROUP_INFO, { verb: 'describe', text: 'Mine' }],
    [2, ADMIN_GROUP_INFO, pin],
    [1, ADMIN_GROUP_INFO, { verb: 'picture', picture: null }],
  ];
  const entries = story(
    ...records.map(([by, type, change], i) => ({
      ...messageOf(i + 1, by),
      body: unsignedWith(type, change),
    })),
    { ...messageOf(20, 2), body: unsigned(MEMBER_PICTURE, new Uint8Array(0)) },
  );
  const { updates } = foldEntries(EMPTY_FOLD_STATE, entries, () => true, {
    ...NO_RULINGS,
    members: new Map([1, 2].map((id) => [keyOf(id), [0, Infinity]])),
    adminRecordSeqs: new Set(
      entries.filter(({ author }) => author === keyOf(1)).map(({ seq }) => seq),
    ),
  });
  const called = (who: string): string => (who === keyOf(1) ? 'Ada' : 'Ben');
  expect(updates.map((change) => change.kind === 'added' && rowAsText(change.row, called))).toEqual(
    [
      'Ben pinned a message',
      'Ada left pins, description and picture to the admins',
      'Ada removed the group’s picture',
    ],
  );
});
