import { afterEach, expect, test } from 'vitest';
import { setTeachingLanguage } from '../../i18n/index.ts';
import { playFor } from '../testing/play-on.ts';
import { type Lesson, crash, nextTryIndex, tour } from '../tour.ts';
import { PlaygroundSession, freeRun, lessonRun } from './session.ts';
import { type SharedRun, runFromHash, parseRun, runToHash, serializeRun } from './share.ts';

afterEach(() => setTeachingLanguage('en'));

/** A run with every kind of user action, including some after seeking back. */
function eventfulRun(): PlaygroundSession {
  const session = new PlaygroundSession(freeRun(4));
  session.act({ kind: 'say', host: 0, text: 'Käse & “Brot”' });
  playFor(session, 70);
  session.lose(session.store.getState().timeline.frames.at(-1)?.number ?? -1);
  session.act(crash(3));
  playFor(session, 900);
  session.go(session.store.getState().at - 333.3);
  session.moveAcross(1);
  session.addPeer();
  playFor(session, 500);
  session.act({ kind: 'pause', host: 1 }, { kind: 'start', host: 3 });
  playFor(session, 1_500);
  session.act({ kind: 'resume', host: 1 }, { kind: 'cut', a: 0, b: 2 });
  playFor(session, 1_000);
  return session;
}

test('a link reproduces the run to the last frame', () => {
  const told = eventfulRun().store.getState();
  const { run, at } = runFromHash(`#${runToHash(told)}`) as SharedRun;
  const session = new PlaygroundSession(freeRun(3));
  session.show(run, at);
  const again = session.store.getState();
  expect(again.at).toBe(told.at);
  expect(again.timeline.frames).toEqual(told.timeline.frames);
  expect(again.timeline.narrative).toEqual(told.timeline.narrative);
});

test('a link holds what comes after the playhead, also one that names no end', () => {
  const sender = eventfulRun();
  sender.go(1_600);
  const told = sender.store.getState();
  const { run, at, end } = runFromHash(runToHash(told)) as SharedRun;
  const session = new PlaygroundSession(freeRun(3));
  session.show(run, at, end);
  expect(session.store.getState()).toMatchObject({ at: 1_600, end: told.end });
  expect(session.store.getState().timeline.narrative).toEqual(told.timeline.narrative);

  const withoutEnd = parseRun(JSON.stringify({ format: 'lockstep-run-1', at, run })) as SharedRun;
  session.show(withoutEnd.run, withoutEnd.at, withoutEnd.end);
  playFor(session, told.end - at);
  const { narrative } = session.store.getState().timeline;
  expect(narrative.filter((item) => item.at <= told.end)).toEqual(told.timeline.narrative);
});

test('the language and free play keep what the user has done in a lesson', () => {
  const lesson = tour()[0] as Lesson;
  const session = new PlaygroundSession(lessonRun(lesson.id));
  for (const attempt of lesson.tries) session.attempt(attempt);
  playFor(session, 500);
  const { at, run, timeline } = session.store.getState();
  session.setLanguage('de');
  expect(session.store.getState()).toMatchObject({ at, run });
  expect(nextTryIndex(tour()[0] as Lesson, run.acts, at)).toBe(-1);
  session.playFreely();
  expect(session.store.getState()).toMatchObject({ at, run: { ...run, lesson: null } });
  expect(session.store.getState().timeline).toBe(timeline);
});

test('undo brings back a run that another has replaced', () => {
  const session = eventfulRun();
  const { run } = session.store.getState();
  session.show(lessonRun('bully'));
  session.show(lessonRun('back'));
  session.undo();
  expect(session.store.getState().run).toEqual(run);
});

test('cutting a peer off before a later split acts at the playhead', () => {
  const session = new PlaygroundSession(freeRun(3));
  playFor(session, 1_000);
  session.moveAcross(1);
  playFor(session, 100);
  session.go(1_600);
  session.moveAcross(2);
  const act = { kind: 'split', sides: [[0, 2], [1]] };
  expect(session.store.getState().run.acts).toEqual([{ at: 1_600, act }]);
});

test('playing and stepping go on through the long wait of a flaky leader', () => {
  const acts = [1_500, 9_000, 20_000, 35_000].flatMap((at) => [
    { at, act: { kind: 'pause', host: 2 } } as const,
    { at: at + 3_000, act: { kind: 'resume', host: 2 } } as const,
  ]);
  const leaderAfter = (advance: (session: PlaygroundSession) => void) => {
    const session = new PlaygroundSession(freeRun(3));
    session.show({ ...freeRun(3), acts }, 39_000);
    session.toggle();
    while (!session.store.getState().isIdle) advance(session);
    return session.store.getState().timeline.narrative.findLast(({ kind }) => kind === 'led');
  };
  expect(leaderAfter((session) => session.tick(100))).toMatchObject({ peer: 3 });
  expect(leaderAfter((session) => session.stepForward())).toMatchObject({ peer: 3 });
});

test('an action resumes playback unless the user has paused', () => {
  const session = new PlaygroundSession(freeRun(3));
  const isPlaying = (): boolean => session.store.getState().isPlaying;
  session.act(crash(2));
  expect(isPlaying()).toBe(true);
  // Several actions at the same instant.
  session.toggle();
  session.act({ kind: 'say', host: 0, text: 'hello' });
  session.act({ kind: 'say', host: 1, text: 'hello' });
  expect(isPlaying()).toBe(false);
  session.toggle();
  expect(isPlaying()).toBe(true);
  // Seeking back does not count as pausing.
  session.go(0);
  session.act(crash(2));
  expect(isPlaying()).toBe(true);
  session.stepForward();
  session.act({ kind: 'start', host: 2 });
  expect(isPlaying()).toBe(false);
});

test('undoing an action in the past restores the timeline that it replaced', () => {
  const session = eventfulRun();
  const { run, end, timeline } = session.store.getState();
  session.go(2_000);
  session.act(crash(0));
  expect(session.store.getState().run.acts.length).toBeLessThan(run.acts.length);
  session.undo();
  const back = session.store.getState();
  expect([back.run, back.end]).toEqual([run, end]);
  expect(back.timeline.narrative).toEqual(timeline.narrative);
});

test('an invalid shared run is refused', () => {
  const { run, at } = new PlaygroundSession(freeRun(3)).store.getState();
  const changed = (changes: object): string =>
    JSON.stringify({ ...JSON.parse(serializeRun({ run, at })), ...changes });
  expect(parseRun(changed({}))).not.toBeNull();
  const acts = (...list: readonly object[]): string => changed({ run: { ...run, acts: list } });
  const refused = [
    '',
    'null',
    changed({ format: 'lockstep-run-2' }),
    changed({ at: 1e12 }),
    changed({ run: { ...run, peers: 100 } }),
    acts({ at: 1, act: { kind: 'wipe', host: 0 } }),
    acts({ at: 1, act: { kind: 'say', host: 0, text: 'x'.repeat(1_000) } }),
    acts({ at: 2, act: crash(0) }, { at: 1, act: crash(1) }),
  ];
  expect(refused.map(parseRun)).toEqual(refused.map(() => null));
  expect(runFromHash('#run=%%%')).toBeNull();
  expect(runFromHash('#run=AAAA')).toBeNull();
});
