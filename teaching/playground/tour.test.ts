/** Checks the answer to each lesson's question against the protocol. */
import { expect, test } from 'vitest';
import { isCalmAt } from '../../shared/trace/calm.ts';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import { checkResultAt, snapshotAt } from '../../shared/trace/timeline.ts';
import { PlaygroundSession, lessonRun } from './run/session.ts';
import { playFor, finalTextsIn } from './testing/play-on.ts';
import { texts } from '../i18n/index.ts';
import { type LessonId, tour } from './tour.ts';

/** Applies a lesson's actions in order, playing between them. */
function tryOut(
  id: LessonId,
  afterMs = 5_000,
): { snapshots: (PeerSnapshot | undefined)[]; narrative: string } {
  const session = new PlaygroundSession(lessonRun(id));
  for (const attempt of tour().find((lesson) => lesson.id === id)?.tries ?? []) {
    session.attempt(attempt);
    playFor(session, afterMs);
  }
  const { at, timeline, run } = session.store.getState();
  expect(checkResultAt(timeline, at)).toMatchObject({ broken: null });
  // A phone shows the lesson's question only then.
  expect(isCalmAt(timeline, at)).toBe(true);
  const nameOf = (peer: number): string => timeline.lane(peer)?.name ?? '';
  return {
    snapshots: timeline.lanes.map((lane) => snapshotAt(lane, at)),
    narrative: timeline.narrative
      .filter((item) => item.at >= run.since)
      .map((item) => texts.tell(item, nameOf))
      .join('\n'),
  };
}

test('bully: Ben leads, because he outranks Ada', () => {
  const { snapshots, narrative } = tryOut('bully');
  expect(snapshots.map((snapshot) => snapshot?.doing)).toEqual(['follows', 'leads', 'gone']);
  expect(narrative).toContain('Ben has the higher number and tells Ada: no, I will.');
});

test('back: Cleo fetches what it missed, then leads', () => {
  const { snapshots, narrative } = tryOut('back');
  expect(snapshots.map((snapshot) => snapshot?.doing)).toEqual(['follows', 'follows', 'leads']);
  expect(narrative.indexOf('what it missed')).toBeLessThan(narrative.indexOf('Cleo leads'));
  expect(narrative).toContain('what it missed');
});

test('sequencer: all logs have both messages in the same order', () => {
  const [ada, ben, cleo] = tryOut('sequencer').snapshots.map(finalTextsIn);
  expect(ada?.toSorted()).toEqual(['coffee?', 'tea?']);
  expect(ben).toEqual(ada);
  expect(cleo).toEqual(ada);
});

test('quorum: two of three make a message final, one does not', () => {
  const cleo = tryOut('quorum').snapshots[2];
  expect(finalTextsIn(cleo)).toEqual(['two are enough']);
  expect(cleo?.doing).toBe('leads-for-now');
});

test('loss: without the copy for Ben the message is final, and Ben gets it with the next one', () => {
  const { snapshots, narrative } = tryOut('loss');
  expect(snapshots.map(finalTextsIn)).toEqual([['hello'], ['hello'], ['hello']]);
  const final = narrative.indexOf('Ada and Cleo have stored #3.');
  expect(final).toBeGreaterThan(narrative.indexOf('You take a message away: Ben never hears'));
  expect(narrative.indexOf('Ben gets from Cleo what it missed')).toBeGreaterThan(final);
});

test('split: the side with three of five peers keeps committing', () => {
  const { snapshots } = tryOut('split');
  expect(finalTextsIn(snapshots[4])).toEqual(['we are three']);
  expect(finalTextsIn(snapshots[0])).toEqual([]);
  expect(snapshots[0]?.waiting.map(({ text, place }) => [text, place])).toEqual([
    ['we are two', 1],
  ]);
});

test('reunion: pending messages follow the final ones on all five peers', () => {
  const logs = tryOut('reunion').snapshots.map(finalTextsIn);
  expect(new Set(logs.map((log) => log.join(', ')))).toEqual(new Set(['we are three, we are two']));
});

test('half-cut: one cut link leaves Emil the lead, and three give it to Dina', () => {
  const { snapshots, narrative } = tryOut('half-cut');
  expect(snapshots.map((snapshot) => snapshot?.status?.leader)).toEqual([4, 4, 4, 4, 4]);
  const [withOneCut] = narrative.split('The link between Ben and Emil is cut.');
  expect(withOneCut).toContain('Ada does not hear Emil, but learns that others still follow Emil.');
  expect(withOneCut).not.toContain('promise');
});

test('half-cut: Emil leads again once the links are mended', () => {
  const session = new PlaygroundSession(lessonRun('half-cut'));
  for (const kind of ['cut', 'mend'] as const) {
    session.act(...[0, 1, 2].map((a) => ({ kind, a, b: 4 })));
    playFor(session, 5_000);
  }
  const led = session.store.getState().timeline.narrative.filter(({ kind }) => kind === 'led');
  expect(led).toMatchObject([{ peer: 5 }, { peer: 4 }, { peer: 5 }]);
});

test('textbook: both have two leaders in the split, and only the textbook ends with two orders', () => {
  const session = new PlaygroundSession(lessonRun('textbook'));
  const leaders = (tour().at(-1)?.tries ?? []).map((attempt) => {
    session.attempt(attempt);
    while (session.store.getState().isPlaying) session.tick(100);
    const { at, textbook, timeline } = session.store.getState();
    return [textbook!, timeline].map(({ lanes }) =>
      lanes
        .filter((lane) => snapshotAt(lane, at)?.doing.startsWith('leads'))
        .map(({ name }) => name),
    );
  });
  const [two, one] = [['Ben', 'Emil'], ['Emil']];
  expect(leaders).toEqual([
    [two, two],
    [two, two],
    [one, one],
  ]);
  const { at, isIdle, textbook, timeline } = session.store.getState();
  expect(
    textbook?.lanes.map(({ deliveries }) =>
      deliveries.map(({ seq, text }) => `${seq} ${text}`).join(),
    ),
  ).toEqual([...Array(2).fill('1 we are two'), ...Array(3).fill('1 we are three')]);
  expect([textbook?.violation?.kind, timeline.violation, isIdle]).toEqual([
    'two-texts',
    null,
    true,
  ]);
  for (const lane of timeline.lanes)
    expect(finalTextsIn(snapshotAt(lane, at))).toEqual(['we are three', 'we are two']);
});
