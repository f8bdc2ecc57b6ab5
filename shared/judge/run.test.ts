import { describe, expect, test } from 'vitest';
import { playInProcess } from './in-process.ts';
import { STAGES } from './plan.ts';
import { drawPlan } from './stages.ts';
import { QuorumPeer } from './testing/quorum-peer.ts';
import { TextbookPeer } from './textbook-peer.ts';

const write = (at, peer, text) => ({ at, action: { kind: 'write', peer, text } });
const crash = (at, peer, forMs) => ({ at, action: { kind: 'crash', peer, forMs, lossPercent: 0 } });

/** Plays steps on three peers that name peer 3, and otherwise answer as `handle` says. */
function play(steps, handle) {
  const start = () => {
    let id;
    return { handle: (event) => ({ leader: 3, ...handle(event, (id ??= event.id)) }) };
  };
  return playInProcess({ stage: 'catch-up', seed: 1, peers: [1, 2, 3], steps }, start);
}

function traceOf(plan, start) {
  const events = [];
  playInProcess(plan, start, { onTrace: (event) => events.push(event) });
  return events;
}

test('the same seed gives the same run, and another seed another', () => {
  const [first, again, other] = [7, 7, 8].map((seed) =>
    traceOf(drawPlan('partition', seed), () => new QuorumPeer()),
  );
  expect(again).toEqual(first);
  expect(other).not.toEqual(first);
});

test('the order of messages to different peers changes no run', () => {
  class Reversed extends TextbookPeer {
    get others() {
      return super.others.toReversed();
    }
  }
  const plan = drawPlan('catch-up', 3);
  expect(traceOf(plan, () => new Reversed())).toEqual(traceOf(plan, () => new TextbookPeer()));
});

test.each(STAGES)('%s does only what the assignment announces', (stage) => {
  for (let seed = 19; seed <= 30; seed++) {
    const plan = drawPlan(stage, seed);
    const events = traceOf(plan, () => new QuorumPeer());
    const ofKind = (...kinds) => events.filter(({ kind }) => kinds.includes(kind));
    const highest = plan.peers.at(-1);
    expect([3, 4, 5]).toContain(plan.peers.length);
    const absent = plan.starts.filter(({ at }) => at === null).length;
    expect(absent).toBeLessThan(stage === 'elect' ? highest / 2 : 1);
    expect(ofKind('begins')[highest - absent - 1].at).toBeLessThan(300);
    expect(ofKind('ends', 'writes', 'splits', 'notes').filter(({ at }) => at < 5_500)).toEqual([]);
    const texts = ofKind('writes').map(({ text }) => text);
    expect(new Set(texts).size).toBe(texts.length);
    expect(texts.length > 0).toBe(STAGES.indexOf(stage) >= 3);
    const delays = ofKind('sent').map(({ at, due }) => due - at);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(5);
    expect(Math.max(...delays)).toBeLessThanOrEqual(stage === 'partition' ? 2_000 : 50);
    const crashed = ofKind('ends').map(({ peer }) => peer);
    const down = crashed.length + highest - absent - ofKind('begins').length;
    if (stage === 'failover' || stage === 'return') expect(crashed).toContain(highest);
    else expect(down).toBeLessThanOrEqual(stage === 'partition' ? 1 : 0);
    if (stage === 'elect' || stage === 'order') expect(crashed).toEqual([]);
    if (stage === 'catch-up') expect(crashed).not.toContain(highest);
    if (stage === 'order') expect(ofKind('lost').filter(({ at }) => at > 350)).toEqual([]);
    if (stage !== 'partition') expect(ofKind('splits', 'notes')).toEqual([]);
  }
});

test('a timer fires once, is replaced and cancelled by its name, and ends with a crash', () => {
  const fired = [];
  play([write(6_000, 1, 'a'), crash(6_500, 1, 100)], (event) => {
    if (event.event === 'write')
      return { timers: { first: 10, moved: 20, cancelled: 20, late: 1_000 } };
    if (event.event !== 'timer') return {};
    fired.push([event.name, event.now]);
    return event.name === 'first' ? { timers: { moved: 30.2, cancelled: null } } : {};
  });
  expect(fired).toEqual([
    ['first', 6_010],
    ['moved', 6_041],
  ]);
});

test('a restart gets the keys that were stored last', () => {
  const disks = [];
  play([write(6_000, 1, 'a'), write(6_001, 1, 'b'), crash(6_001, 1, 100)], (event, id) => {
    if (event.event === 'start' && id === 1) disks.push(event.disk);
    return event.event === 'write' ? { store: { last: event.text, [event.text]: [1] } } : {};
  });
  expect(disks).toEqual([{}, { last: 'b', a: [1], b: [1] }]);
});

describe('the rules', () => {
  /** All peers deliver `first` at 7 s. Peer 1 restarts at 8 s, and delivers `second`. */
  const deliver = (first, second = []) => {
    const of = (items) => ({ deliver: items.map(([seq, text]) => ({ seq, text })) });
    const steps = [write(6_000, 1, 'a'), write(6_000, 2, 'b'), crash(7_500, 1, 500)];
    return play(steps, (event, id) => {
      if (event.event === 'start')
        return event.now < 300 ? { timers: { go: 7_000 - event.now } } : of(second);
      return event.event === 'timer'
        ? of(
            id === 1
              ? first
              : [
                  [1, 'a'],
                  [2, 'b'],
                ],
          )
        : {};
    }).failure;
  };
  const [a, b] = [
    [1, 'a'],
    [2, 'b'],
  ];

  test.each([
    ['all, and nothing again', [a, b], [], null],
    ['all again', [a, b], [a, b], null],
    ['the next one due', [a], [b], null],
    ['only the first again', [a, b], [a], null],
    ['one beyond the next one due', [], [b], 3],
    ['one twice in a process', [a, a], [], 3],
    ['another text for a number', [a, b], [[1, 'b']], 2],
    ['another number for a text', [a, b], [[3, 'a']], 2],
    ['a text that nobody wrote', [a, b, [3, 'c']], [], 2],
    ['too few', [a], [a], 4],
  ])('a peer delivers %s', (_name, first, second, rule) => {
    expect(deliver(first, second)?.rule ?? null).toBe(rule);
  });

  test.each([
    [11_100, null],
    [11_101, 11_100],
  ])('a peer that has restarted at 6.1 s names the leader at %i ms', (at, failsAt) => {
    const { failure } = play([crash(6_000, 1, 100)], ({ event, now }) =>
      event === 'start' && now > 300 ? { leader: null, timers: { name: at - now } } : {},
    );
    expect(failure?.at ?? null).toBe(failsAt);
  });

  test.each([
    [4_999, null],
    [5_001, 11_000],
  ])('peers go on naming a leader that is away for %i ms', (forMs, failsAt) => {
    expect(play([crash(6_000, 3, forMs)], () => ({})).failure?.at ?? null).toBe(failsAt);
  });

  test('nobody has to name the highest peer during a split, however long', () => {
    const split = { at: 6_000, action: { kind: 'split', apart: [3], forMs: 9_000 } };
    const { failure } = play([split], ({ event, name, now }) =>
      event === 'start'
        ? { timers: { doubt: 6_500 - now, trust: 15_500 - now } }
        : { leader: name === 'doubt' ? 2 : 3 },
    );
    expect(failure).toBeNull();
  });

  test('a peer that doubts the leader after the deadline fails', () => {
    const { failure } = play([], ({ event }, id) =>
      event === 'start' ? { timers: { doubt: id === 2 ? 9_000 : null } } : { leader: 2 },
    );
    expect(failure).toMatchObject({ rule: 1, peers: [2] });
  });
});

test.each([
  [
    { sends: [] },
    'The field "sends" is unknown. Check the spelling: the fields are "send", "timers"',
  ],
  [{ send: [{ to: 1 }] }, 'The field "body" in "send" is missing'],
  [{ send: [{ dest: 1, to: 1, body: {} }] }, 'The field "dest" in "send" is unknown'],
  [{ send: { to: 1, body: {} } }, '"send" must be a list'],
  [{ send: [{ to: '1', body: {} }] }, '"to" in "send" must be the id of a peer, as a number'],
  [{ send: [{ to: 1, body: 'OK' }] }, '"body" in "send" must be an object'],
  [{ send: [{ to: 0, body: {} }] }, 'sent a message to 0.\nThe peers are 1, 2 and 3'],
  [{ leader: -1 }, 'For no leader, answer "leader":null'],
  [{ timers: { a: -1 } }, 'milliseconds from 0 up'],
  [{ deliver: ['hi'] }, 'Each item of "deliver" must be an object with "seq" and "text"'],
  [{ timers: { again: 0 } }, 'sets the timer "again" again and again to 0 ms'],
  [{ send: [1, 2].map((to) => ({ to, body: { type: 'OK' } })) }, 'Most have the type "OK"'],
  [{ send: [{ to: null, body: {} }] }, 'while none is known'],
])('the answer %j gets its sentence', (answer, sentence) => {
  const { failure } = play([], () => answer);
  expect(failure.rule).toBeNull();
  expect(failure.text).toContain(sentence);
  expect(failure.text).toMatch(/^At [\d.]+ s, peer \d got the event \{"event":/);
});
