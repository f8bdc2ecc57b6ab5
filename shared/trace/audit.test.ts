/** `AUDIT_SEEDS=500` tries more runs of the simulator. */
import { expect, test } from 'vitest';
import { playInProcess } from '../judge/in-process.ts';
import { drawPlan } from '../judge/stages.ts';
import { QuorumPeer } from '../judge/testing/quorum-peer.ts';
import { TextbookPeer } from '../judge/textbook-peer.ts';
import { realCore } from '../sim/core-under-test.ts';
import { InteractiveRun } from '../sim/interactive.ts';
import { drawOptions, withByzantinePeer, withLearners, withMail } from '../sim/options.ts';
import { runSchedule } from '../sim/simulator.ts';
import type { TracedEntry, TraceEvent } from './events.ts';
import { TraceTimeline } from './timeline.ts';

const SEEDS = Number(process.env['AUDIT_SEEDS'] ?? 4);

function violationIn(events: readonly TraceEvent[]) {
  const timeline = new TraceTimeline();
  for (const event of events) timeline.apply(event);
  return timeline.violation;
}

/** Three peers make two messages final. */
function chat(): TraceEvent[] {
  const events: TraceEvent[] = [];
  const run = new InteractiveRun({ seed: 1, names: ['A', 'B', 'C'] }, (e) => void events.push(e));
  for (const [host, text] of ['tea', 'coffee'].entries()) {
    run.runTo(1_500 + 500 * host);
    run.act({ kind: 'say', host, text });
  }
  run.runTo(4_000);
  return events;
}

const MODES = [<T>(options: T): T => options, withByzantinePeer, withMail, withLearners];

test.for(Array.from({ length: SEEDS }, (_, i) => i + 1))(
  'the right run %i of the simulator is not accused',
  (seed) => {
    const timeline = new TraceTimeline();
    const options = MODES[seed % MODES.length]!(drawOptions(seed, 1_000));
    expect(runSchedule(realCore, options, { onTrace: timeline.apply }).failure).toBeNull();
    expect(timeline.violation).toBeNull();
  },
);

test.for([1, 2, 3])('a final text that is changed in the log of peer %i is found', (peer) => {
  const changed = chat().map((event) =>
    event.kind === 'logs' && event.peer === peer
      ? (JSON.parse(JSON.stringify(event).replace('"tea"', '"beer"')) as TraceEvent)
      : event,
  );
  const unwritten = changed.filter(({ kind }) => kind !== 'writes' && kind !== 'judged');
  expect(violationIn(chat())).toBeNull();
  expect(violationIn(changed)).toMatchObject({ delivery: { peer, text: 'beer' } });
  expect(violationIn(unwritten)).not.toBeNull();
});

const entry = (seq: number, id: string, text = id): TracedEntry => ({
  seq,
  epoch: [1, 3],
  content:
    id === 'voters'
      ? { kind: id, voters: [1] }
      : { kind: 'message', message: { id, author: '', text } },
});

/** Each log is that of another peer, and final. */
function violationOf(...logs: readonly TracedEntry[][]) {
  return violationIn(
    logs.map((log, peer) => {
      const final = log.at(-1)?.seq ?? 0;
      return { at: 0, peer, kind: 'begins', name: '', key: '', log, final, waiting: [] };
    }),
  )?.kind;
}

test('logs that begin in mid-history are compared where they overlap', () => {
  const log = [entry(7, 'a'), entry(8, 'b'), entry(9, 'c')];
  expect(violationOf(log, log.slice(1), [entry(40, 'z')])).toBeUndefined();
  expect(violationOf(log, [entry(8, 'b'), entry(9, 'd')])).toBe('two-texts');
  expect(violationOf(log, [entry(9, 'c'), entry(10, 'a')])).toBe('two-numbers');
  expect(violationOf(log, [entry(8, 'b'), entry(10, 'd')])).toBe('out-of-turn');
});

test('a member whose shared trace lacks events is not accused', () => {
  const events = chat();
  const lost = events.find(
    (event) => event.kind === 'logs' && event.peer === 1 && event.at > 1_500,
  );
  const seems = { at: 0, kind: 'seems', peer: 1, name: 'A', key: '', doing: 'seeks' } as const;
  const rest = events.filter((event) => event !== lost);
  expect(violationIn(rest)?.kind).toBe('out-of-turn');
  expect(violationIn([seems, ...rest])).toBeNull();
});

test('an erased text is no other text', () => {
  expect(violationOf([entry(1, 'a')], [entry(1, 'a', '…')])).toBeUndefined();
  expect(violationOf([entry(1, 'a', '…')], [entry(1, 'a')])).toBeUndefined();
});

test('a fork gives final numbers anew, and is checked in itself', () => {
  const old = [entry(1, 'a'), entry(2, 'b'), entry(3, 'c')];
  const fork = [entry(1, 'a'), entry(2, 'voters'), entry(3, 'b')];
  expect(violationOf(old, fork, old, fork)).toBeUndefined();
  expect(violationOf(fork, old, fork, old)).toBeUndefined();
  expect(violationOf(old, fork, fork.with(2, entry(3, 'c')))).toBe('two-texts');
});

test('a program is accused exactly when the judge finds its order broken, without the judge’s word', () => {
  const kinds = [TextbookPeer, QuorumPeer].flatMap((Peer) =>
    [1, 2].map((seed) => {
      const events: TraceEvent[] = [];
      const onTrace = (event: TraceEvent): void => void events.push(event);
      const { failure } = playInProcess(drawPlan('partition', seed), () => new Peer(), { onTrace });
      const found = violationIn(events.filter(({ kind }) => kind !== 'fails'))?.kind;
      expect(found).toBe(failure?.rule === 2 || failure?.rule === 3 ? failure.kind : undefined);
      return found;
    }),
  );
  expect(kinds).toContain('two-texts');
});
