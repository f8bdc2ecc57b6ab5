/** Ada's log has 100 final entries. Ben has another hash at 90, and Cleo has Ada's. */
import { avoids, HEALTHY, reduce, rivalsOf } from './recovery.ts';
import { expect, test } from 'vitest';

const NOW = 1_000;
const cut = { kind: 'cut', after: 50, now: NOW };
const followed = {
  kind: 'followed',
  by: 'cleo',
  left: 'ada’s',
  keptTo: 50,
  differs: false,
  askedAt: null,
};
const conflicting = (differs) => ({ ...HEALTHY, conflict: { seq: 90, by: ['ben'], differs } });
const avoided = (state, commit = 50, removed = []) => {
  const roster = { excluded: new Set(removed), departureOf: () => null };
  return ['ben', 'cleo'].filter((key) => avoids(state, key, { commit, now: NOW, roster }));
};

test('an admin who chooses their order does not fetch her own again', () => {
  const state = reduce(conflicting(false), cut);
  expect([avoided(state), avoided(state, 90)]).toEqual([['cleo'], []]);
});

test('she keeps away from nobody once the members with that order are gone', () => {
  expect(avoided(reduce(conflicting(false), cut), 50, ['ben'])).toEqual([]);
});

test("a repair towards the quorum's order fetches from anybody, until a cut gets no further", () => {
  const first = reduce(conflicting(true), cut);
  const second = reduce({ ...first, conflict: conflicting(true).conflict }, cut);
  expect([avoided(first), avoided(second)]).toEqual([[], ['cleo']]);
});

test('a repair that has followed a fork keeps away from nobody', () => {
  const state = reduce(reduce(conflicting(false), cut), followed);
  expect([avoided(state), state.repair?.cuts]).toEqual([[], 1]);
});

test('a HELLO, which is heard before its sender is authorised, only updates a device that has contradicted this log', () => {
  for (const state of [reduce(HEALTHY, { kind: 'refused' }), conflicting(false), conflicting(true)])
    for (const hasYielded of [false, true])
      expect(reduce(state, { kind: 'heard', by: 'stranger', hasYielded })).toBe(state);
});

test.each(['excluded', 'departed'])('a device that is %s is no rival', (standing) => {
  const state = reduce(conflicting(false), { kind: 'heard', by: 'ben', hasYielded: false });
  const rivalsWith = (ben) => rivalsOf(state, { key: 'ada', members: [{ key: 'ben', ...ben }] });
  expect([rivalsWith({}), rivalsWith({ [standing]: true })]).toEqual([['ben'], []]);
});

test('a folder that an older version has restored is an old copy in the fork that it follows', () => {
  expect(reduce({ ...HEALTHY, unmet: ['ben'] }, followed).oldCopy).toBe('in-new-fork');
  expect(reduce(HEALTHY, followed).oldCopy).toBeUndefined();
});
