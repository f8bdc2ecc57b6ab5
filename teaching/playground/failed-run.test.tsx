/** What the page of a failed run shows of a program: timers, messages to itself, debugging lines and the failure. */
import { cleanup, render } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Answer, JudgeEvent } from '../../shared/judge/lines.ts';
import type { Plan, Step } from '../../shared/judge/plan.ts';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { serializeRecording, timelineFromRecording } from '../../shared/trace/recording.ts';
import type { TraceTimeline } from '../../shared/trace/timeline.ts';
import { setTeachingLanguage } from '../i18n/index.ts';
import { WITHOUT_HEARTBEATS } from '../views/diagram/filter.ts';
import { SpaceTimeDiagram } from '../views/diagram/space-time.tsx';
import { FaultCard } from '../views/fault-card.tsx';
import { NarrativePanel } from '../views/narrative.tsx';
import { PlaygroundSession, lessonRun } from './run/session.ts';
import { judgedRun } from './testing/judged-run.ts';

beforeEach(() => {
  // The diagram draws only what fits into its size.
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(900);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(100_000);
});

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  setTeachingLanguage('en');
});

type Handle = (event: JudgeEvent, id: number) => Answer;

function traceOf(
  handle: Handle,
  steps: Step[] = [],
  print: (event: JudgeEvent) => string = () => '',
): TraceEvent[] {
  const plan: Plan = { stage: 'order', seed: 1, peers: [1, 2], steps };
  const start = () => {
    let id = 0;
    return {
      handle: (event: JudgeEvent) => handle(event, (id = event.event === 'start' ? event.id : id)),
    };
  };
  return judgedRun(plan, start, print);
}

const timelineOf = (events: readonly TraceEvent[]) =>
  timelineFromRecording(serializeRecording(events))!;

function pageOf(timeline: TraceTimeline) {
  const props = { timeline, since: 0, at: timeline.until, onGo: () => {} };
  const diagram = {
    picked: null,
    filter: WITHOUT_HEARTBEATS,
    zoom: 1,
    onPick() {},
    onDrag() {},
    head: () => null,
  };
  const { container } = render(
    <>
      <SpaceTimeDiagram {...props} {...diagram} />
      <FaultCard {...props} />
      <NarrativePanel {...props} />
    </>,
  );
  const all = (selector: string) => [...container.querySelectorAll(selector)];
  return {
    all,
    textsOf: (selector: string) => all(selector).map(({ textContent }) => textContent),
  };
}

/** Peer 2 sends a heartbeat, which resets peer 1's timer. Neither names a leader. */
const heartbeats =
  (delayAt: (now: number) => number): Handle =>
  (event, id) => {
    if (id === 2) return { send: [{ to: 1, body: { type: 'BEAT' } }], timers: { beat: 200 } };
    return { timers: { silence: delayAt(event.now) } };
  };

test('a timer shows when it is set, replaced and cancelled, and while it waits at the failure', () => {
  const answers = {
    start: { timers: { tick: 100, long: 6_000, gone: 500, unset: null } },
    timer: { timers: { long: 7_000, gone: null } },
  };
  const trace = traceOf((event, id) => (id === 1 ? answers[event.event] : {}));
  const { textsOf } = pageOf(timelineOf(trace));
  const changes = [
    'sets timer gone: 500 ms',
    'sets timer long: 6000 ms',
    'sets timer tick: 100 ms',
    'cancels timer gone',
    'resets timer long: 7000 ms',
  ];
  expect(textsOf('[data-row=timer]')).toEqual(changes);
  expect(textsOf('.story .timers').join(' · ')).toBe(changes.join(' · '));
  expect(textsOf('.waiting-timers dd')).toEqual([
    expect.stringMatching(/^“long”, set at 0(\.\d+) s, due at 7\1 s$/),
    'none',
  ]);
});

test('a crash ends a peer’s timers', () => {
  const crash = { kind: 'crash', peer: 2, forMs: null, lossPercent: 0 } as const;
  const trace = traceOf(() => ({ timers: { never: 9_000 } }), [{ at: 1_000, action: crash }]);
  expect(pageOf(timelineOf(trace)).textsOf('.waiting-timers dd')).toEqual([
    expect.stringContaining('never'),
    'is gone',
  ]);
});

test('a heartbeat’s timer is told a few times, also with random delays, and again when its delay changes', () => {
  const delayAt = (now: number): number => (now < 3_000 ? 700 + ((now * 37) % 700) : 9_000);
  const told = pageOf(timelineOf(traceOf(heartbeats(delayAt)))).textsOf('.story .timers');
  expect(told.length).toBeLessThan(10);
  expect(told.filter((text) => text === 'resets timer silence: 9000 ms')).toHaveLength(1);
});

test('the last second is drawn in full, and the folds count all that is not drawn', () => {
  const trace = traceOf(
    heartbeats(() => 700),
    [],
    (event) => (event.event === 'timer' ? `beat at ${event.now}` : ''),
  );
  const timeline = timelineOf(trace);
  const { all, textsOf } = pageOf(timeline);
  const prints = trace.filter((event) => event.kind === 'prints');
  const drawn = textsOf('[data-row=print]');
  const last = prints.filter(({ at }) => at >= timeline.until - 1_000).map(({ text }) => text);
  expect([last.length >= 5, drawn.slice(-last.length)]).toEqual([true, last]);
  const folded = (pattern: RegExp): number =>
    textsOf('.fold text').reduce((sum, text) => sum + Number(pattern.exec(text)?.[1] ?? 0), 0);
  expect(folded(/(\d+) debugging line/)).toBeGreaterThan(10);
  expect(drawn.length + folded(/(\d+) debugging line/)).toBe(prints.length);
  expect(all('.arrow').length + folded(/(\d+) × BEAT/)).toBe(timeline.frames.length);
});

test('a message to oneself is a labelled loop', () => {
  const trace = traceOf((event, id) =>
    event.event === 'start' && id === 1 ? { send: [{ to: 1, body: { type: 'NOTE' } }] } : {},
  );
  const { all, textsOf } = pageOf(timelineOf(trace));
  const [start, , control] = all('.arrow-line')[0]!
    .getAttribute('d')!
    .match(/[\d.]+/g)!
    .map(Number);
  expect(Math.abs(control! - start!)).toBeGreaterThan(20);
  expect(textsOf('.arrow-words')).toEqual(['NOTE']);
  expect(textsOf('.story li').join()).toContain('Peer 1 gets NOTE from itself.');
});

test('a peer that never starts has a lane, with the messages that are sent to it', () => {
  const plan: Plan = {
    stage: 'elect',
    seed: 1,
    peers: [1, 2],
    starts: [{ peer: 2, at: null }],
    steps: [],
  };
  const trace = judgedRun(plan, () => ({
    handle: () => ({ send: [{ to: 2, body: { type: 'NOTE' } }] }),
  }));
  const { textsOf } = pageOf(timelineOf(trace));
  expect(textsOf('[data-fate=lost] .arrow-words')).toEqual(['NOTE']);
  expect(textsOf('.story li').join()).toContain('sends NOTE to Peer 2');
});

test('of a flood, only the last turns are drawn', () => {
  const trace = traceOf(() => ({ timers: { again: 8 } }));
  const drawn = pageOf(timelineOf(trace)).all('.mark').length;
  expect([drawn > 100, drawn < 220]).toEqual([true, true]);
});

test('a lost message has its label', () => {
  const split = { at: 1_000, action: { kind: 'split', apart: [2], forMs: 1_000 } } as const;
  const trace = traceOf(
    (event) => (event.event === 'write' ? { send: [{ to: 2, body: { type: 'NOTE' } }] } : {}),
    [split, { at: 1_100, action: { kind: 'write', peer: 1, text: 'tea' } }],
  );
  expect(pageOf(timelineOf(trace)).textsOf('[data-fate=lost] .arrow-words')).toEqual(['NOTE']);
});

test('the texts of a write and of a crash in the same millisecond stand below each other', () => {
  const crash = { kind: 'crash', peer: 1, forMs: null, lossPercent: 0 } as const;
  const trace = traceOf(
    () => ({ timers: { a: 9_000, b: 9_000 } }),
    [
      { at: 1_000, action: { kind: 'write', peer: 1, text: 'tea' } },
      { at: 1_000, action: { kind: 'write', peer: 2, text: 'coffee' } },
      { at: 1_000, action: crash },
      { at: 1_001, action: { kind: 'write', peer: 2, text: 'milk' } },
    ],
  );
  const rows = pageOf(timelineOf(trace)).all('[data-row]:not([data-row=time])');
  expect(rows.map(({ textContent }) => textContent)).toEqual(
    expect.arrayContaining(['“tea”', 'crashes']),
  );
  const ys = rows.map((row) => Number(row.getAttribute('y'))).sort((a, b) => a - b);
  expect(Math.min(...ys.slice(1).map((y, index) => y - ys[index]!))).toBeGreaterThan(13.9);
});

test('so do those of a Lockstep peer', () => {
  const session = new PlaygroundSession(lessonRun('sequencer'));
  session.act(
    { kind: 'say', host: 1, text: 'tea' },
    { kind: 'crash', host: 1, power: false, survivors: 0 },
  );
  const { all } = pageOf(session.store.getState().timeline);
  const [write, crash] = all('.mark text').slice(-2);
  expect([write?.textContent, crash?.textContent]).toEqual(['“tea”', 'crashes']);
  expect(Number(crash?.getAttribute('y')) - Number(write?.getAttribute('y'))).toBeGreaterThan(13.9);
});

const write = (peer: number, text: string): Step => ({
  at: 1_000 + peer,
  action: { kind: 'write', peer, text },
});
const delivers =
  (seq: number): Handle =>
  (event) => ({ leader: 2, deliver: event.event === 'write' ? [{ seq, text: event.text }] : [] });

test.for<[string, Handle, RegExp]>([
  [
    'wrong-leader',
    () => ({ leader: 1 }),
    /nannte Peer 1 Peer 1 als Leitung, wie schon seit 0,\d+ s\. Die höchste laufende ID war 2\./,
  ],
  [
    'two-texts',
    delivers(1),
    /^Bei 1,002 s stellte Peer 2 „coffee“ als Nummer 1 zu\. Bei 1,001 s hatte Peer 1 „tea“/,
  ],
  ['out-of-turn', delivers(2), /„tea“ als Nummer 2 zu, aber Nummer 1 war dran\.$/],
  [
    'unwritten',
    () => ({ deliver: [{ seq: 1, text: 'x'.repeat(5_000) }] }),
    /x…“ als Nummer 1 zu, aber das hatte niemand/,
  ],
  ['lost', () => ({ leader: 2 }), /hatten die Peers 1 und 2 „tea“ nicht zugestellt/],
  ['misbehaviour', () => ({ leader: 9 }), /\nDas Programm gab eine ungültige Antwort\.$/],
])('the failure %s is told in German', ([, handle, sentence]) => {
  setTeachingLanguage('de');
  const timeline = timelineOf(traceOf(handle, [write(1, 'tea'), write(2, 'coffee')]));
  expect(pageOf(timeline).textsOf('.fault p:not([lang])')[0]).toMatch(sentence);
});

test('a saved recording without timers or facts opens, and claims nothing about timers', () => {
  setTeachingLanguage('de');
  const saved = [
    '{"format":"lockstep-facts-1"}',
    '{"kind":"begins","peer":1,"name":"Peer 1","key":"Peer 1","log":[],"final":0,"waiting":[],"at":10}',
    '{"kind":"wakes","peer":1,"timer":"win","at":160}',
    '{"kind":"fails","rule":1,"peers":[1],"text":"At 5.010 s, peer 1 named no leader.","at":5010}',
  ];
  const { all, textsOf } = pageOf(timelineFromRecording(saved.join('\n'))!);
  expect(textsOf('.fault [lang=en]')).toEqual(['At 5.010 s, peer 1 named no leader.']);
  expect(textsOf('[data-row=deed]')).toContain('Timer win läuft ab');
  expect(all('.waiting-timers')).toEqual([]);
});

test('undo brings a failed run back after the tour', () => {
  const session = new PlaygroundSession(lessonRun('bully'));
  const timeline = timelineOf(traceOf(() => ({})));
  session.showRecording(timeline);
  session.go(1_000);
  session.show(lessonRun('bully'));
  session.undo();
  expect(session.store.getState()).toMatchObject({ at: 1_000, isRecorded: true, undoStack: [] });
  expect(session.store.getState().timeline).toBe(timeline);
});
