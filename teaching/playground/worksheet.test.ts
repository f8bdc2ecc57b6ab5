/** The experiments of docs/teaching.md. What docs/teaching-answers.md says about them must stay true. */
import { expect, test } from 'vitest';
import type { FrameContent } from '../../shared/trace/events.ts';
import { type TracedFrame, snapshotAt } from '../../shared/trace/timeline.ts';
import { PlaygroundSession, freeRun } from './run/session.ts';
import { playFor, finalTextsIn } from './testing/play-on.ts';
import { crash } from './tour.ts';
import { frameCategoryOf } from '../views/diagram/frame-style.ts';

const IDLE_MS = 5_000;

/** Steps until a frame of this kind is in flight to that peer. */
function stepTo(session: PlaygroundSession, kind: FrameContent['kind'], to: number): TracedFrame {
  const since = session.store.getState().at;
  for (;;) {
    const frame = session.store
      .getState()
      .timeline.frames.find(
        (each) => each.sentAt >= since && each.content.kind === kind && each.to === to,
      );
    if (frame !== undefined) return frame;
    session.stepForward();
  }
}

/** Milliseconds from the start of the run until a leader is elected. */
function electionMs(session: PlaygroundSession): number {
  const { timeline, run } = session.store.getState();
  const led = timeline.narrative.find(({ at, kind }) => at > run.since && kind === 'led');
  return (led?.at ?? Infinity) - run.since;
}

test('a crash is noticed at once, a frozen leader after more than half a second', () => {
  const [crashed, frozen] = [new PlaygroundSession(freeRun(5)), new PlaygroundSession(freeRun(5))];
  crashed.act(crash(4));
  frozen.act({ kind: 'pause', host: 4 });
  for (const session of [crashed, frozen]) playFor(session, IDLE_MS);
  expect(electionMs(crashed)).toBeLessThan(300);
  expect(electionMs(frozen)).toBeGreaterThan(500);
  expect(electionMs(frozen)).toBeLessThan(2_000);
});

test('a lost promise costs three peers a new attempt, and five peers nothing', () => {
  const [three, five] = [3, 5].map((peers) => {
    const session = new PlaygroundSession(freeRun(peers));
    session.act(crash(peers - 1));
    session.lose(stepTo(session, 'promise', peers - 1).number);
    playFor(session, IDLE_MS);
    return electionMs(session);
  });
  expect(five).toBeLessThan(300);
  expect(three).toBeGreaterThan(500);
});

test('a message numbered by a crashed leader becomes final under the next one', () => {
  const session = new PlaygroundSession(freeRun(3));
  session.act({ kind: 'say', host: 0, text: 'hello' });
  stepTo(session, 'accept', 1);
  session.act(crash(2));
  playFor(session, IDLE_MS);
  const { timeline, at } = session.store.getState();
  expect(timeline.lanes.slice(0, 2).map((lane) => finalTextsIn(snapshotAt(lane, at)))).toEqual([
    ['hello'],
    ['hello'],
  ]);
});

test("a minority leader's entry is truncated, and its message is renumbered", () => {
  const session = new PlaygroundSession(freeRun(5));
  session.moveAcross(4);
  session.moveAcross(5);
  session.act({ kind: 'say', host: 4, text: 'from Emil' });
  playFor(session, IDLE_MS);
  session.act({ kind: 'say', host: 0, text: 'from Ada' });
  playFor(session, IDLE_MS);
  session.moveAcross(4);
  session.moveAcross(5);
  playFor(session, 2 * IDLE_MS);
  const { timeline, at } = session.store.getState();
  expect(timeline.narrative.some(({ kind }) => kind === 'withdrew')).toBe(true);
  for (const lane of timeline.lanes) {
    expect(finalTextsIn(snapshotAt(lane, at))).toEqual(['from Ada', 'from Emil']);
  }
});

test("a message written in isolation survives its author's crash", () => {
  const session = new PlaygroundSession(freeRun(5));
  session.moveAcross(1);
  playFor(session, IDLE_MS);
  session.act({ kind: 'say', host: 0, text: 'hello' });
  playFor(session, 100);
  session.act(crash(0));
  playFor(session, 1_000);
  session.act({ kind: 'start', host: 0 });
  session.moveAcross(1);
  playFor(session, IDLE_MS);
  const { timeline, at } = session.store.getState();
  for (const lane of timeline.lanes) expect(finalTextsIn(snapshotAt(lane, at))).toEqual(['hello']);
});

test("an election's frame count grows quadratically, until the group is large", () => {
  const prices = [3, 5, 7, 9].map((peers) => {
    const session = new PlaygroundSession(freeRun(peers));
    session.act(crash(peers - 1));
    playFor(session, IDLE_MS);
    const { timeline, run } = session.store.getState();
    const news = timeline.frames.filter(({ isQuiet, sentAt }) => !isQuiet && sentAt >= run.since);
    return news.filter(({ content }) => frameCategoryOf(content) === 'election').length;
  });
  const told = [7, 33, 65, 35];
  const isAbout = prices.map((price, at) => Math.abs(price / (told[at] ?? 0) - 1) < 0.1);
  expect(isAbout, prices.join()).toEqual([true, true, true, true]);
});

test('a follower’s message is final after three sequential frames', () => {
  const session = new PlaygroundSession(freeRun(3));
  session.act({ kind: 'say', host: 0, text: 'hello' });
  const submit = stepTo(session, 'submit', 3);
  const ack = stepTo(session, 'ack', 3);
  playFor(session, IDLE_MS);
  const { timeline } = session.store.getState();
  const accepts = timeline.frames.filter(
    ({ content, sentAt, to }) =>
      content.kind === 'accept' && to === ack.from && sentAt > submit.sentAt,
  );
  const way = [submit, ...accepts.slice(0, 1), ack];
  const ends = way.map(({ number }) => timeline.frame(number)?.end?.at ?? 0);
  const [first, second, third] = way.map(({ sentAt }) => sentAt);
  expect([second, third].map((sent, at) => (sent ?? 0) >= (ends[at] ?? Infinity))).toEqual([
    true,
    true,
  ]);
  const final = timeline.narrative.find(({ at, kind }) => kind === 'final' && at > (first ?? 0));
  expect(final?.at).toBe(Math.min(...timeline.frames.flatMap(arrivalOfAck(first ?? 0))));
});

/** When the leader receives an acknowledgement of the message. */
function arrivalOfAck(since: number) {
  return ({ content, end, sentAt }: TracedFrame): readonly number[] =>
    content.kind === 'ack' && sentAt > since && end !== null ? [end.at] : [];
}

test('in an even split only the side with the highest voter commits', () => {
  const session = new PlaygroundSession(freeRun(4));
  session.moveAcross(1);
  session.moveAcross(2);
  playFor(session, IDLE_MS);
  session.act(
    { kind: 'say', host: 0, text: 'from Ada' },
    { kind: 'say', host: 3, text: 'from Dina' },
  );
  playFor(session, IDLE_MS);
  const { timeline, at } = session.store.getState();
  const logs = timeline.lanes.map((lane) => finalTextsIn(snapshotAt(lane, at)));
  expect(logs).toEqual([[], [], ['from Dina'], ['from Dina']]);
});
