import { idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import { PINS_MAX } from '../record/group-info-limits.ts';
import type { InfoChange } from '../record/group-info.ts';
import {
  ADMIN_GROUP_INFO,
  DELETION,
  GROUP_INFO,
  HIDING,
  MEMBER_PICTURE,
} from '../record/record-types.ts';
import { unsignedWith } from '../record/testing/unsigned.ts';
import { GroupInfo } from './group-info.ts';
import { describe, expect, test } from 'vitest';

const [ADMIN, BEN, CLEO, BENS_PHONE, STRANGER] = [1, 2, 3, 4, 9];
const isAuthorised = (key: string): boolean => key !== keyOf(STRANGER);
const rights = {
  isAuthorised,
  isAuthorisedByFinalLog: isAuthorised,
  admins: new Set([keyOf(ADMIN)]),
  isFinalAdmin: (key: string) => key === keyOf(ADMIN),
  personOf: (key: string) => (key === keyOf(BENS_PHONE) ? keyOf(BEN) : key),
};

type Written = readonly [author: number, body: Uint8Array];
const changes = (by: number, change: InfoChange, type = GROUP_INFO): Written => [
  by,
  unsignedWith(type, change),
];
/** Ben has written all messages. */
const pins = (by: number, n: number, type = GROUP_INFO): Written =>
  changes(by, { verb: 'pin', message: idOf(n), author: keyOf(BEN) }, type);
const unpins = (by: number, n: number): Written => changes(by, { verb: 'unpin', message: idOf(n) });
const restricts = (by: number, isOn = true, type = ADMIN_GROUP_INFO): Written =>
  changes(by, { verb: 'restrict', isOn }, type);
const deletes = (by: number, n: number): Written => [
  by,
  unsignedWith(DELETION, { message: idOf(n) }),
];
const hides = (by: number, n: number, isHidden = true): Written => [
  by,
  unsignedWith(HIDING, { message: idOf(n), isHidden }),
];
const fileOf = (n: number) => ({ digest: keyOf(n), size: n });
const shows = (by: number, n: number | null): Written => [
  by,
  unsignedWith(MEMBER_PICTURE, { picture: n === null ? null : fileOf(n) }),
];
const decorates = (by: number, n: number): Written =>
  changes(by, { verb: 'picture', picture: fileOf(n) });

function infoAfter(
  state: 'final' | 'pending',
  records: readonly Written[],
  forged = -1,
): GroupInfo {
  const info = new GroupInfo(({ id }) => id !== idOf(1_000 + forged));
  const messages = records.map(([by, body], i) => ({
    ...messageOf(1_000 + i, by),
    seq: i + 2,
    body,
  }));
  for (const message of messages) {
    info.applyPending(message, rights);
    // Reading caches the state, which later records must update.
    info.pinsAt(0);
  }
  if (state === 'final') for (const message of messages) info.applyFinal(message, rights);
  return info;
}

describe.each(['pending', 'final'] as const)('%s records', (state) => {
  test.each<[string, Written[], [message: number, by: number][]]>([
    [
      'every member pins, and the latest pin is first',
      [pins(BEN, 1), pins(CLEO, 2)],
      [
        [2, CLEO],
        [1, BEN],
      ],
    ],
    ['a pin belongs to the person, not the device', [pins(BENS_PHONE, 1)], [[1, BEN]]],
    [
      'a stranger neither pins nor unpins',
      [pins(BEN, 1), pins(STRANGER, 2), unpins(STRANGER, 1)],
      [[1, BEN]],
    ],
    ['of two pins of one message the first counts', [pins(BEN, 1), pins(CLEO, 1)], [[1, BEN]]],
    ['every member unpins', [pins(BEN, 1), unpins(CLEO, 1)], []],
    ['a deletion ends the pin', [pins(CLEO, 1), deletes(BEN, 1)], []],
    ['also from another device', [pins(CLEO, 1), deletes(BENS_PHONE, 1)], []],
    ['also if it precedes the pin', [deletes(BEN, 1), pins(CLEO, 1)], []],
    [
      'another member’s deletion does not',
      [deletes(CLEO, 1), pins(BEN, 1), deletes(CLEO, 1)],
      [[1, BEN]],
    ],
    [
      'a hiding ends the pin for good',
      [pins(CLEO, 1), hides(ADMIN, 1), hides(ADMIN, 1, false)],
      [],
    ],
    ['a hidden message takes no pin', [hides(ADMIN, 1), pins(CLEO, 1)], []],
    ['an unhidden one does', [hides(ADMIN, 1), hides(ADMIN, 1, false), pins(CLEO, 1)], [[1, CLEO]]],
    ['only an admin’s hiding counts', [pins(CLEO, 1), hides(BEN, 1)], [[1, CLEO]]],
    [
      'a restriction leaves pins to admins',
      [
        pins(BEN, 1),
        restricts(ADMIN),
        unpins(BEN, 1),
        pins(BEN, 2),
        pins(BEN, 3, ADMIN_GROUP_INFO),
        pins(ADMIN, 4, ADMIN_GROUP_INFO),
      ],
      [
        [4, ADMIN],
        [1, BEN],
      ],
    ],
    ['until it is lifted', [restricts(ADMIN), restricts(ADMIN, false), pins(BEN, 1)], [[1, BEN]]],
    [
      'only an admin restricts',
      [restricts(BEN), restricts(BEN, true, GROUP_INFO), pins(CLEO, 1)],
      [[1, CLEO]],
    ],
  ])('%s', (_, records, expected) => {
    expect(infoAfter(state, records).pinsAt(0)).toMatchObject(
      expected.map(([n, by]) => ({ message: idOf(n), by: keyOf(by) })),
    );
  });

  test('forged pins and deletions have no effect', () => {
    expect(infoAfter(state, [pins(BEN, 1)], 0).pinsAt(0)).toEqual([]);
    expect(infoAfter(state, [pins(BEN, 1), deletes(BEN, 1)], 1).pinsAt(0)).toHaveLength(1);
    expect(infoAfter(state, [deletes(BEN, 1), pins(BEN, 1)], 0).pinsAt(0)).toHaveLength(1);
  });

  test('pins beyond the limit push out no earlier one', () => {
    const kept = infoAfter(
      state,
      Array.from({ length: PINS_MAX + 5 }, (_, i) => pins(BEN, i + 1)),
    ).pinsAt(0);
    expect([kept.length, kept.at(-1)?.message]).toEqual([PINS_MAX, idOf(1)]);
  });

  test('the last description counts, and an empty one removes it', () => {
    const records = ['July', 'August', ''].map((text) => changes(CLEO, { verb: 'describe', text }));
    expect(infoAfter(state, records.slice(0, 2)).description).toMatchObject({
      text: 'August',
      by: keyOf(CLEO),
    });
    expect(infoAfter(state, records).description).toBeNull();
  });

  test('a person has one picture, which a restriction does not affect', () => {
    const info = infoAfter(state, [
      restricts(ADMIN),
      shows(BEN, 1),
      shows(BENS_PHONE, 2),
      shows(CLEO, 3),
      shows(CLEO, null),
      decorates(BEN, 4),
    ]);
    expect([
      info.pictureOf(keyOf(BEN), new Map())?.size,
      info.pictureOf(keyOf(CLEO), new Map()),
      info.picture,
    ]).toEqual([2, null, null]);
  });
});

test.each([
  ['the earlier person’s', [], 1],
  ['that of the heir before', [shows(CLEO, 2)], 2],
  ['none if that heir has removed it', [shows(CLEO, null)], undefined],
  ['his own, also if it is older', [shows(ADMIN, 3), shows(CLEO, 2)], 3],
  ['none once he has removed it', [shows(ADMIN, null)], undefined],
])('the heir of an heir shares one picture with both: %s', (_, records, size) => {
  const heirs = new Map([
    [keyOf(BEN), keyOf(CLEO)],
    [keyOf(CLEO), keyOf(ADMIN)],
  ]);
  const info = infoAfter('final', [...records, shows(BEN, 1)]);
  for (const who of [BEN, CLEO, ADMIN]) expect(info.pictureOf(keyOf(who), heirs)?.size).toBe(size);
});

test('a replaced picture is kept only while the log may still put it last', () => {
  const kept = (info: GroupInfo): number[] =>
    [...new Set(info.picturesToKeep().map(({ picture }) => picture.size))].sort((a, b) => a - b);
  const records = [
    shows(BEN, 1),
    shows(BEN, 2),
    decorates(BEN, 3),
    decorates(BEN, 4),
    decorates(CLEO, 5),
  ];
  expect(kept(infoAfter('pending', records))).toEqual([2, 4, 5]);
  expect(kept(infoAfter('final', records))).toEqual([2, 5]);
});
