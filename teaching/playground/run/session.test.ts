import { expect, test } from 'vitest';
import { playFor } from '../testing/play-on.ts';
import { crash } from '../tour.ts';
import { PlaygroundSession, freeRun } from './session.ts';
import { type SharedRun, runFromHash, parseRun, runToHash, serializeRun } from './share.ts';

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
  session.act({ kind: 'resume', host: 1 });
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
