import { expect, test } from 'vitest';
import { SIGNS } from '../../shared/trace/events.ts';
import { german } from './de.ts';
import { english } from './en.ts';

test('what is said about who belongs to the group is told in words', () => {
  const nameOf = (): string => 'Ada';
  const wrote = { at: 0, kind: 'wrote', peer: 1 } as const;
  const told = [english, german].map(({ tell }) =>
    [SIGNS.invite, SIGNS.admission, 'hello'].map((text) => tell({ ...wrote, text }, nameOf)),
  );
  expect(told).toEqual([
    ['Ada writes an invite.', 'Ada writes an admission.', 'Ada writes “hello”.'],
    ['Ada schreibt eine Einladung.', 'Ada schreibt eine Aufnahme.', 'Ada schreibt „hello“.'],
  ]);
});

test('a peer that hears everybody and leads for now is not said to hear too few', () => {
  const nameOf = (): string => 'Ben';
  const alone = { at: 0, kind: 'led-for-now', peer: 2, voters: 3, wasLeader: false } as const;
  const [few, all] = [1, 3].map((hears) =>
    [english, german].map(({ tell }) => tell({ ...alone, hears }, nameOf)),
  );
  expect(few?.[0]).toContain('Ben hears nobody else: no quorum.');
  // Another candidate may have the promises of those whom it hears.
  expect(all).toEqual([
    'No quorum follows Ben. It leads for now, and nothing becomes final.',
    'Kein Quorum folgt Ben. Ben leitet vorläufig, und nichts wird endgültig.',
  ]);
});
