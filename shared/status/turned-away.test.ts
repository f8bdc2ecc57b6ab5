import { TURNED_AWAY_PER_INVITE_MAX, withTurnedAway } from './turned-away.ts';
import { expect, test } from 'vitest';

const refusal = (invite: string, who: string) => ({ invite, who, name: who, why: 'used' }) as const;

test('a peer is reported once, also after it was answered', () => {
  const stored = [{ ...refusal('a', 'Ben'), state: 'answered' }] as const;
  expect(withTurnedAway(stored, [refusal('a', 'Ben')])).toBe(stored);
  expect(withTurnedAway(stored, [refusal('a', 'Cleo'), refusal('a', 'Cleo')])).toEqual([
    ...stored,
    { ...refusal('a', 'Cleo'), state: 'new' },
  ]);
});

test('a muted invite reports nobody, and another invite still does', () => {
  const stored = [{ ...refusal('a', 'Ben'), state: 'muted' }] as const;
  const all = withTurnedAway(stored, [refusal('a', 'Cleo'), refusal('b', 'Dan')]);
  expect(all.map(({ who }) => who)).toEqual(['Ben', 'Dan']);
});

test('a flood from one link is bounded, and crowds out no other link', () => {
  const flood = Array.from({ length: 1_000 }, (_, i) => refusal('old', `${i}`));
  const all = withTurnedAway([], [refusal('a', 'Ben'), ...flood, refusal('a', 'Cleo')]);
  expect(all).toHaveLength(TURNED_AWAY_PER_INVITE_MAX + 2);
  const manyLinks = flood.map(({ who }) => refusal(who, who));
  expect(withTurnedAway([], manyLinks)).toHaveLength(8);
});
