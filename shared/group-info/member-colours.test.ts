import { keyOf, messageOf } from '../protocol/testing/entries.ts';
import { MEMBER_COLOURS } from '../record/group-info-limits.ts';
import { memberColoursOf } from './member-colours.ts';
import { expect, test } from 'vitest';

const final = (id: number, seq: number) => [keyOf(id), { seq, record: null }] as const;
const pending = (id: number) => [keyOf(id), { seq: null, record: messageOf(id, 1) }] as const;
const coloursOf = (
  admittedDevices: (ReturnType<typeof final> | ReturnType<typeof pending>)[],
  personOf = (key: string) => key,
) => memberColoursOf({ admittedDevices: new Map(admittedDevices), heirs: new Map(), personOf });

test('the first twelve members have twelve colours, which later members do not change', () => {
  const all = Array.from({ length: 30 }, (_, i) => final(100 - i, 1 + 3 * i));
  const first = coloursOf(all.slice(0, MEMBER_COLOURS));
  expect(new Set(first.values()).size).toBe(12);
  expect([...coloursOf(all)].slice(0, MEMBER_COLOURS)).toEqual([...first]);
  expect(Math.max(...coloursOf(all).values())).toBe(11);
});

test('pending admissions give the same colours in any order of arrival', () => {
  expect(coloursOf([final(1, 1), pending(2), pending(3)])).toEqual(
    coloursOf([final(1, 1), pending(3), pending(2)]),
  );
});

test('a further device takes no colour', () => {
  const colours = coloursOf([final(1, 1), final(2, 2), final(3, 3)], (key) =>
    key === keyOf(2) ? keyOf(1) : key,
  );
  expect([...colours]).toEqual([
    [keyOf(1), 0],
    [keyOf(3), 1],
  ]);
});
