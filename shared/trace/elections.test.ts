import { InteractiveRun } from '../sim/interactive.ts';
import { electionsIn } from './elections.ts';
import type { NarrativeItem } from './narrative.ts';
import { TraceTimeline } from './timeline.ts';
import { expect, test } from 'vitest';

test('an election lists its cause, its participants and the messages that it delayed', () => {
  const picture = new TraceTimeline();
  const play = new InteractiveRun({ seed: 7, names: ['Ada', 'Ben', 'Cleo'] }, picture.apply);
  play.runTo(1_500);
  play.act({ kind: 'crash', host: 2, power: false, survivors: 0 });
  play.act({ kind: 'say', host: 0, text: 'hello' });
  play.runTo(3_000);
  play.act({ kind: 'start', host: 2 });
  play.runTo(6_000);
  const { journeys, narrative } = picture;
  const all = electionsIn({ narrative, journeys: journeys.all }, 6_000);
  const told = all.map(({ cause, from, stood, waited, winner }) => {
    return { why: cause?.kind, from, stood, winner, waited: waited.map(({ text }) => text) };
  });
  expect(told.slice(-2)).toEqual([
    { why: 'ended', from: 1_500, stood: expect.arrayContaining([2]), winner: 2, waited: ['hello'] },
    { why: 'began', from: 3_000, stood: expect.arrayContaining([3]), winner: 3, waited: [] },
  ]);
  expect(all.at(-2)?.promisedBy).toEqual([1]);
  expect(electionsIn({ narrative, journeys: journeys.all }, 3_000)).toHaveLength(all.length - 1);
});

test('a provisional leader that gains a quorum counts as one election', () => {
  const began = { at: 10, kind: 'began', peer: 3 } as const;
  const narrative: readonly NarrativeItem[] = [
    began,
    { at: 10, kind: 'led-for-now', peer: 3, hears: 1, voters: 3, wasLeader: false },
    { at: 40, kind: 'stood', bids: [{ at: 40, peer: 3, asked: [1, 2] }] },
    { at: 60, kind: 'led', peer: 3, isAgain: false, promisedBy: [2], voters: 3 },
  ];
  const [election, ...others] = electionsIn({ narrative, journeys: [] }, 100);
  expect(others).toEqual([]);
  expect(election).toMatchObject({ cause: began, from: 10, at: 60, stood: [3], established: true });
});

test('a candidacy that came to nothing is no part of the election after the leader’s crash', () => {
  const ended = { at: 900, kind: 'ended', peer: 3, how: 'crashed', unsaved: [] } as const;
  const narrative: readonly NarrativeItem[] = [
    { at: 60, kind: 'led', peer: 3, isAgain: false, promisedBy: [2], voters: 2 },
    { at: 70, kind: 'joined', peer: 1 },
    { at: 80, kind: 'stood', bids: [{ at: 80, peer: 1, asked: [2, 3] }] },
    ended,
    { at: 910, kind: 'stood', bids: [{ at: 910, peer: 2, asked: [1] }] },
    { at: 930, kind: 'led', peer: 2, isAgain: false, promisedBy: [1], voters: 3 },
  ];
  const election = electionsIn({ narrative, journeys: [] }, 1_000).at(-1);
  expect(election).toMatchObject({ cause: ended, from: 900, stood: [2], winner: 2 });
});
