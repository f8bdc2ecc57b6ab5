import { InteractiveRun } from '../sim/interactive.ts';
import { TraceCollector } from './collector.ts';
import type { TracedMember, TraceEvent, ReportedTraceEvent } from './events.ts';
import { TraceTimeline } from './timeline.ts';
import { expect, test } from 'vitest';

const NAMES = ['Ada', 'Ben', 'Cleo'];

/** The simulator's trace of a group whose leader crashes and restarts. */
function play(): readonly TraceEvent[] {
  const facts: TraceEvent[] = [];
  const run = new InteractiveRun({ seed: 7, names: NAMES }, (fact) => facts.push(fact));
  run.runTo(1_500);
  run.act({ kind: 'say', host: 0, text: 'hello' });
  run.runTo(1_900);
  run.act({ kind: 'crash', host: 2, power: false, survivors: 0 });
  run.runTo(3_000);
  run.act({ kind: 'say', host: 1, text: 'where is Cleo?' });
  run.runTo(4_000);
  run.act({ kind: 'start', host: 2 });
  run.runTo(6_000);
  return facts;
}

/** The same trace as real nodes would report it: each sees only its own end of a frame. */
function asToldBy(
  traced: readonly number[],
  facts: readonly TraceEvent[],
): (ReportedTraceEvent | TraceEvent)[] {
  const frames = new Map<number, Extract<TraceEvent, { kind: 'sent' }>>();
  const told: (ReportedTraceEvent | TraceEvent)[] = [];
  for (const fact of facts) {
    const { at } = fact;
    if (fact.kind === 'sent') {
      const { from, to, content } = fact;
      frames.set(fact.frame, fact);
      if (traced.includes(from)) told.push({ at, peer: from, kind: 'sends', to, content });
    } else if (fact.kind === 'arrived') {
      const frame = frames.get(fact.frame);
      if (frame === undefined || !traced.includes(frame.to)) continue;
      const { from, to, content } = frame;
      told.push({ at, peer: to, kind: 'gets', from, content });
    } else if ('peer' in fact && traced.includes(fact.peer)) told.push(fact);
  }
  return told;
}

function pictureOf(
  traced: readonly number[],
  told: readonly (ReportedTraceEvent | TraceEvent)[],
): TraceTimeline {
  const picture = new TraceTimeline();
  const gatherer = new TraceCollector(traced, picture.apply);
  gatherer.collect(told);
  gatherer.flushUntil(Infinity);
  return picture;
}

test("a trace collected from real nodes matches the simulator's", () => {
  const facts = play();
  const simulated = new TraceTimeline();
  for (const fact of facts) simulated.apply(fact);
  const picture = pictureOf([1, 2, 3], asToldBy([1, 2, 3], facts));
  // A real node numbers its frames itself, and doesn't know when they are due.
  const told = ({ narrative }: TraceTimeline) =>
    narrative.map((item) => ({ ...item, events: item.events.map(({ at, kind }) => [at, kind]) }));
  expect(told(picture)).toEqual(told(simulated));
  expect(picture.lanes).toEqual(simulated.lanes);
  const ends = (of: TraceTimeline) =>
    of.frames.map(({ end }) => (end?.fate === 'arrived' ? end.at : null));
  expect(ends(picture)).toEqual(ends(simulated));
});

test('one traced node reveals the leader, the numbered messages and the commit index', () => {
  const facts = play();
  const members = facts.flatMap((fact): TracedMember[] =>
    fact.kind === 'begins' ? [{ id: fact.peer, key: fact.key, name: fact.name }] : [],
  );
  const told: (ReportedTraceEvent | TraceEvent)[] = [
    { at: 0, peer: 1, kind: 'knows', members: members.slice(0, 3) },
    ...asToldBy([1], facts),
  ];
  const picture = pictureOf([1], told);
  const texts = picture.narrative.flatMap((item) => {
    if (item.kind === 'followed') return [`follows ${item.leader}`];
    if (item.kind !== 'numbered' && item.kind !== 'final') return [];
    return item.messages.map(({ text }) => `${item.kind} by ${item.peer}: ${text}`);
  });
  expect(texts.slice(-7)).toEqual([
    'follows 3',
    'numbered by 3: hello',
    'final by 1: hello',
    'follows 2',
    'numbered by 2: where is Cleo?',
    'final by 1: where is Cleo?',
    'follows 3',
  ]);
  expect(picture.lanes.map(({ isTraced }) => isTraced)).toEqual([true, false, false]);
});

test('slight clock skew neither loses nor invents a frame', () => {
  const facts = play();
  const told = asToldBy([1, 2, 3], facts).map((item) =>
    'peer' in item && item.peer === 2 ? { ...item, at: item.at - 40 } : item,
  );
  const picture = pictureOf([1, 2, 3], told);
  const simulated = new TraceTimeline();
  for (const fact of facts) simulated.apply(fact);
  const counts = ({ frames }: TraceTimeline) =>
    ['arrived', 'lost'].map((fate) => frames.filter(({ end }) => end?.fate === fate).length);
  expect(picture.frames).toHaveLength(simulated.frames.length);
  expect(counts(picture)).toEqual(counts(simulated));
});

test("an untraced leader's actions are narrated once, though two peers observe them", () => {
  const facts = play();
  const members = facts.flatMap((fact): TracedMember[] =>
    fact.kind === 'begins' ? [{ id: fact.peer, key: fact.key, name: fact.name }] : [],
  );
  const knows = { at: 0, peer: 1, kind: 'knows', members: members.slice(0, 3) } as const;
  const { narrative } = pictureOf([1, 2], [knows, ...asToldBy([1, 2], facts)]);
  for (const kind of ['numbered', 'final'] as const) {
    const told = narrative.flatMap((item) => (item.kind === kind ? item.messages : []));
    expect(told.map(({ text }) => text)).toEqual(['hello', 'where is Cleo?']);
  }
});
