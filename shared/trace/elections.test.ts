import { InteractiveRun } from '../sim/interactive.ts';
import type { SimAction } from '../sim/operations.ts';
import { isCalmAt } from './calm.ts';
import { electionsIn } from './elections.ts';
import { TraceTimeline, snapshotAt } from './timeline.ts';
import { expect, test } from 'vitest';

const crash = (host: number): SimAction => ({ kind: 'crash', host, power: false, survivors: 0 });
const cut = (a: number, b: number): SimAction => ({ kind: 'cut', a, b });

/** Runs the actions, each at its time, and four more seconds. */
function play(peers: number, acts: readonly (readonly [number, SimAction])[], seed = 7) {
  const timeline = new TraceTimeline();
  const names = ['Ada', 'Ben', 'Cleo', 'Dina', 'Emil'].slice(0, peers);
  const run = new InteractiveRun({ seed, names }, timeline.apply);
  for (const [at, act] of acts) {
    run.runTo(at);
    run.act(act);
  }
  run.runTo(run.now + 4_000);
  const elections = electionsIn(timeline, run.now).filter(({ at }) => at >= 1_500);
  const told = timeline.narrative.filter(({ at }) => at >= 1_500);
  return { run, timeline, elections, told };
}

test('an election lists its cause, its participants and the messages that it delayed', () => {
  const { elections, timeline } = play(3, [
    [1_500, crash(2)],
    [1_500, { kind: 'say', host: 0, text: 'hello' }],
    [3_000, { kind: 'start', host: 2 }],
  ]);
  expect(elections).toMatchObject([
    {
      cause: { events: [{ kind: 'ended' }], loss: { kind: 'closed', leader: 3 } },
      from: 1_500,
      stood: expect.arrayContaining([2]),
      winner: 2,
      promisedBy: [1],
      waited: [{ text: 'hello' }],
    },
    { cause: { events: [{ kind: 'began' }] }, from: 3_000, winner: 3, waited: [] },
  ]);
  expect(electionsIn(timeline, 3_000).at(-1)?.winner).toBe(2);
});

test('a later fault of a follower is not the cause of an election', () => {
  const { elections } = play(5, [
    [1_500, { kind: 'pause', host: 4 }],
    [1_700, crash(0)],
  ]);
  const events = [{ kind: 'froze', peer: 5 }];
  expect(elections).toMatchObject([
    { winner: 4, from: 1_500, cause: { events, loss: { kind: 'timer', leader: 5 } } },
  ]);
});

test.for([4, 5])('after a split of %i peers, the election counts from the split', (peers) => {
  // The winner gives the leader up, and follows it once more on the word of a peer that is cut off too.
  const sides = [[2, 3, 4].slice(0, peers - 2), [0, 1]];
  const { elections } = play(peers, [[1_500, { kind: 'split', sides }]], 1);
  expect(elections).toMatchObject([{ winner: 2, from: 1_500, established: false }]);
});

test('a thawed follower is never said to lead, and follows again', () => {
  const { elections, timeline, told } = play(5, [
    [1_500, { kind: 'pause', host: 0 }],
    [5_000, { kind: 'resume', host: 0 }],
  ]);
  expect(elections).toEqual([]);
  expect(timeline.lanes[0]?.spans.map(({ doing }) => doing)).not.toContain('leads-for-now');
  expect(told.slice(-3).map(({ kind }) => kind)).toEqual(['thawed', 'unheard', 'followed']);
});

test('the wait of a flaky leader is told, and the group is not calm until it is over', () => {
  const flaps = [1_500, 9_000].flatMap((at): [number, SimAction][] => [
    [at, { kind: 'pause', host: 2 }],
    [at + 3_000, { kind: 'resume', host: 2 }],
  ]);
  const { run, timeline, told } = play(3, flaps);
  const waits = told.filter(({ kind }) => kind === 'held-back');
  expect(waits).toMatchObject([1, 2].map((breaks) => ({ peer: 3, leader: 2, breaks })));
  expect(isCalmAt(timeline, 15_500)).toBe(false);
  run.runTo(20_000);
  expect(isCalmAt(timeline, 20_000)).toBe(true);
  expect(electionsIn(timeline, 20_000).at(-1)).toMatchObject({
    from: 12_000,
    cause: { events: [{ kind: 'thawed' }], reason: { kind: 'takeover', hasWaited: true } },
  });
});

test('a leader that loses its quorum link by link is replaced because of all those cuts', () => {
  const { elections, told } = play(5, [
    [1_500, cut(0, 4)],
    [5_000, cut(1, 4)],
    [9_000, cut(2, 4)],
  ]);
  const detours = told.flatMap((item) => (item.kind === 'detoured' ? item.peer : []));
  expect(new Set(detours)).toEqual(new Set([1, 2]));
  expect(elections).toMatchObject([
    {
      winner: 4,
      from: 9_000,
      cause: {
        events: [1, 2, 3].map((from) => ({ kind: 'treated', from, to: 5, isBoth: true })),
        reason: { kind: 'no-quorum', peer: 5, reached: [4] },
      },
    },
  ]);
});

test.for([
  ['a cut outlasts the end of a partition', { kind: 'split', sides: [[0, 1, 2]] }],
  ['a partition outlasts the end of a cut', { kind: 'mend', a: 0, b: 2 }],
] as const)('%s', ([, repair]) => {
  const { run, timeline } = play(3, [
    [1_500, cut(0, 2)],
    [1_500, { kind: 'split', sides: [[1, 2], [0]] }],
    [3_000, repair],
  ]);
  const [ada] = timeline.lanes.map((lane) => snapshotAt(lane, run.now));
  expect(ada?.status?.connected).toEqual(repair.kind === 'split' ? [2] : []);
});
