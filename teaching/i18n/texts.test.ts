import { expect, test } from 'vitest';
import { CONTROL_RECORD_SYMBOLS } from '../../shared/trace/events.ts';
import { teachingGerman } from './de.ts';
import { teachingEnglish } from './en.ts';

test('membership records are described in words', () => {
  const nameOf = (): string => 'Ada';
  const wrote = { at: 0, kind: 'wrote', peer: 1 } as const;
  const told = [teachingEnglish, teachingGerman].map(({ tell }) =>
    [CONTROL_RECORD_SYMBOLS.invite, CONTROL_RECORD_SYMBOLS.admission, 'hello'].map((text) =>
      tell({ ...wrote, text }, nameOf),
    ),
  );
  expect(told).toEqual([
    ['Ada writes an invite.', 'Ada writes an admission.', 'Ada writes “hello”.'],
    ['Ada schreibt eine Einladung.', 'Ada schreibt eine Aufnahme.', 'Ada schreibt „hello“.'],
  ]);
});

test('a provisional leader connected to all peers is not said to reach too few', () => {
  const nameOf = (): string => 'Ben';
  const alone = { at: 0, kind: 'led-for-now', peer: 2, voters: 3, wasLeader: false } as const;
  const [few, all] = [1, 3].map((hears) =>
    [teachingEnglish, teachingGerman].map(({ tell }) => tell({ ...alone, hears }, nameOf)),
  );
  expect(few?.[0]).toContain('Ben hears nobody else: no quorum.');
  // Another candidate may hold the promises of the connected peers.
  expect(all).toEqual([
    'No quorum follows Ben. It leads for now, and nothing becomes final.',
    'Kein Quorum folgt Ben. Ben leitet vorläufig, und nichts wird endgültig.',
  ]);
});
