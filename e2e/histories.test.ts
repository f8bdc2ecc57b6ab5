/** Tests the history checker: a valid history passes, and each violated guarantee is reported. */
import { expect, test } from 'vitest';
import { ProcessHistoryChecker } from './processes/histories.ts';
import type { FinalEvent, JsonEvent } from './processes/peer-process.ts';

const ready = {
  event: 'ready',
  id: 1,
  key: 'one',
  host: '',
  port: 1,
  group: '',
  invite: '',
  commit: 0,
} as const;

function final(seq: number, changes: Partial<FinalEvent> = {}): FinalEvent {
  return {
    event: 'final',
    seq,
    epoch: [1, 2],
    kind: 'message',
    message: `m${seq}`,
    author: 'one',
    text: `t${seq}`,
    sentAt: 0,
    hash: `h${seq}`,
    ...changes,
  };
}

interface Process {
  readonly pid: number;
  readonly exit: null;
  readonly garbage: string[];
  readonly events: JsonEvent[];
  readonly final: FinalEvent[];
}

function told(finals: readonly FinalEvent[], events: readonly JsonEvent[] = []): Process {
  return { pid: 1, exit: null, garbage: [], events: [ready, ...events], final: [...finals] };
}

/** Peer 1 sent t1 to t3; the processes of peers 1, 2, … reported these entries. */
function faults(...processes: readonly Process[]): readonly string[] {
  const histories = new ProcessHistoryChecker();
  for (const text of ['t1', 't2', 't3']) histories.sent(1, text);
  for (const [i, process] of processes.entries()) histories.follow(i + 1, process);
  return histories.check().map((fault) => fault.replace(/^peer (\d).*?: /, '$1: '));
}

const accepted = (n: number): JsonEvent => ({ event: 'accepted', ref: `t${n}`, message: `m${n}` });

test('valid histories of different lengths pass', () => {
  const all = [final(1), final(2), final(3)];
  expect(faults(told(all, [accepted(1), accepted(2)]), told(all.slice(0, 2)), told([]))).toEqual(
    [],
  );
  const back = { ...told(all.slice(1)), events: [{ ...ready, commit: 1 }] };
  expect(faults(told(all), back)).toEqual([]);
});

test('automatic records are not reported as texts that were never sent', () => {
  const own = { text: null, features: 2 };
  expect(faults(told([final(1), final(2, own), final(3)]))).toEqual([]);
});

const other = { message: 'other', text: 't3', hash: 'x' };

test.each<[string, readonly Process[], string]>([
  ['G1', [told([final(1)]), told([final(1, { hash: 'x' })])], '2: told another entry 1'],
  ['G1', [told([final(1)]), told([final(1, { sentAt: 5 })])], '2: told another entry 1'],
  ['G2 gap', [told([final(1), final(2), final(3)]), told([final(1), final(3)])], 'where 2 was due'],
  ['G2 repeat', [told([final(1), final(1)])], '1: told seq 1 where 2 was due'],
  ['G2 start', [told([final(1)]), told([final(2)])], '2: told seq 2 where 1 was due'],
  ['G3 twice', [told([final(1), final(2, { message: 'm9', text: 't1' })])], 'is final twice'],
  ['G3 id twice', [told([final(1), final(2, { message: 'm1' })])], 'm1 is final at 1 and at 2'],
  ['G3 unsent', [told([final(1, { text: 'never' })])], 'which nobody sent'],
  ['G3 author', [told([final(1, { author: 'two' })])], 'which nobody sent'],
  ['G3 id', [told([final(1, { message: 'm9' })], [accepted(1)])], 'is final under another id'],
  ['G5', [told([final(1, other), final(2)])], 'is final after a later message of peer 1'],
  ['G6 epochs', [told([final(1, { epoch: [2, 1] }), final(2)])], '1: the epoch decreases at seq 2'],
  [
    'G6 leaders',
    [told([1, 2].map((seq) => final(seq, { kind: 'leader', text: null, author: 'two' })))],
    'epoch 1.2 began twice',
  ],
  [
    'G8',
    [told([final(1)], [{ event: 'status', commit: 1, hash: 'x' } as JsonEvent])],
    '1: has another hash at seq 1',
  ],
  [
    'refused',
    [told([final(1)], [{ event: 'error', code: 'NOT_READY', message: '', ref: 't1' }])],
    'is final after it was refused',
  ],
  ['noise', [{ ...told([]), garbage: ['oops'] }], 'invalid JSON: oops'],
])('%s is checked', (_, processes, expected) => {
  expect(faults(...processes).join('\n')).toContain(expected);
});

test('entries that no surviving process reported may be filled in later', () => {
  const late = told([final(1), final(2), final(3)]);
  const back = { ...told([final(3)]), events: [{ ...ready, commit: 2 }] };
  const histories = new ProcessHistoryChecker();
  for (const n of [1, 2, 3]) histories.sent(1, `t${n}`);
  histories.follow(1, back);
  expect([histories.check(), histories.gap]).toEqual([[], { from: 1, to: 2 }]);
  histories.follow(2, late);
  expect([histories.check(), histories.gap, histories.end]).toEqual([[], null, 3]);
});

test('G4: an accepted message that is not final is reported as open', () => {
  const histories = new ProcessHistoryChecker();
  histories.sent(1, 't1');
  histories.sent(1, 't2');
  histories.follow(1, told([final(1)], [accepted(1), accepted(2)]));
  expect(histories.check()).toEqual([]);
  expect(histories.open()).toEqual(['t2']);
  expect(histories.counts()).toEqual({ sent: 2, accepted: 2, final: 1, open: 1, doubled: 0 });
});

test('a text may be sent twice, and each copy is checked', () => {
  const histories = new ProcessHistoryChecker();
  for (const text of ['hi', 't2', 'hi']) histories.sent(1, text);
  const said = (message: string): JsonEvent => ({ event: 'accepted', ref: 'hi', message });
  const finals = [final(1, { text: 'hi' }), final(2), final(3, { text: 'hi' })];
  histories.follow(1, told(finals, [said('m1'), accepted(2), said('m3')]));
  expect(histories.check()).toEqual([]);
  expect(histories.counts()).toMatchObject({ accepted: 3, final: 3, open: 0 });
});

test('G4: a process that restarts without its accepted messages is reported', () => {
  const histories = new ProcessHistoryChecker();
  histories.sent(1, 't1');
  histories.sent(1, 't2');
  histories.follow(1, told([final(1)], [accepted(1), accepted(2)]));
  histories.check();
  expect(histories.checkRecovered(1, new Set(['m2']))).toEqual([]);
  expect(histories.checkRecovered(1, new Set()).join()).toContain('has lost “t2”');
});
