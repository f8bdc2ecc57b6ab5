import type { TraceEvent } from '../trace/events.ts';
import { TraceTimeline, checkResultAt, snapshotAt } from '../trace/timeline.ts';
import { InteractiveRun } from './interactive.ts';
import { expect, test } from 'vitest';

const cast = { seed: 7, names: ['Ada', 'Ben', 'Cleo'] };

function playStory(see: (event: TraceEvent) => void): InteractiveRun {
  const play = new InteractiveRun(cast, see);
  play.runTo(1_500);
  play.act({ kind: 'say', host: 0, text: 'hello' });
  play.runTo(1_540);
  play.act({ kind: 'crash', host: 2, power: false, survivors: 0 });
  play.runTo(3_000);
  play.act({ kind: 'start', host: 2 });
  play.runTo(5_000);
  return play;
}

test('the same actions reproduce every trace event', () => {
  const [once, again]: [TraceEvent[], TraceEvent[]] = [[], []];
  playStory((event) => once.push(event));
  playStory((event) => again.push(event));
  expect(again).toEqual(once);
});

test('a message survives the crash of the leader that was ordering it', () => {
  const picture = new TraceTimeline();
  const play = playStory(picture.apply);
  expect(play.broken).toBeNull();
  const snapshots = picture.lanes.map((lane) => snapshotAt(lane, 5_000));
  expect(checkResultAt(picture, 1_540)).toMatchObject({ final: 0, open: 1, broken: null });
  expect(checkResultAt(picture, 5_000)).toMatchObject({ final: 1, open: 0, broken: null });
  expect(snapshots.map((snapshot) => snapshot?.log.final)).toEqual([5, 5, 5]);
});

test('a dropped frame is the only one that does not arrive', () => {
  const picture = new TraceTimeline();
  const play = new InteractiveRun(cast, picture.apply);
  play.runTo(1_500);
  play.act({ kind: 'say', host: 0, text: 'hello' });
  const toBen = () =>
    picture.frames.find(
      ({ sentAt, to, content }) => sentAt > 1_500 && to === 2 && content.kind === 'accept',
    );
  while (toBen() === undefined) play.runTo(play.nextAt);
  play.act({ kind: 'lose', frame: toBen()?.number ?? -1 });
  play.runTo(2_000);
  const lost = picture.frames.filter(({ end }) => end?.fate === 'lost');
  expect(lost).toEqual([toBen()]);
  const finals = picture.lanes.map((lane) => snapshotAt(lane, 2_000)?.log.final);
  expect(finals[2]).toBe(3);
});
