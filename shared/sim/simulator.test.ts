/** The simulator is deterministic, detects a faulty core, and shrinks the failing run. */
import type { Ready, ReplicaStart } from '../protocol/ready.ts';
import { Replica } from '../protocol/replica.ts';
import { type CoreUnderTest, realCore as core } from './core-under-test.ts';
import { minimize } from './minimize.ts';
import { drawOptions, withByzantinePeer } from './options.ts';
import { runSchedule } from './simulator.ts';
import { recorded } from './workload.ts';
import { describe, expect, test } from 'vitest';

function logOf(seed: number): string[] {
  const lines: string[] = [];
  runSchedule(core, drawOptions(seed, 600), { log: (line) => lines.push(line) });
  return lines;
}

describe('a run', () => {
  test.each([1, 13, 99])('of seed %i is the same twice, to the last byte of its log', (seed) => {
    const lines = logOf(seed);
    expect(lines.length).toBeGreaterThan(500);
    expect(logOf(seed)).toEqual(lines);
  });

  test('can be replayed from its recorded operations', () => {
    const options = drawOptions(5, 600);
    const outcome = runSchedule(core, options);
    const again = runSchedule(core, options, {
      source: recorded(outcome.operations),
      healAt: outcome.healedAt ?? undefined,
    });
    expect(again.operations).toEqual(outcome.operations);
    expect(again.coverage.delivered).toBeGreaterThan(0);
    expect(again.failure).toBeNull();
  });
});

test.each(['ROLLED_BACK', 'ID_IN_USE'])(
  'detects a node that exits when any peer says %s',
  (reason) => {
    const credulous: CoreUnderTest = { ...core, mayStop: () => true };
    const isNoticed = Array.from({ length: 100 }, (_, seed) => seed).some((seed) => {
      const { failure } = runSchedule(credulous, withByzantinePeer(drawOptions(seed, 600)));
      return failure?.rule === 'refusal' && JSON.stringify(failure).includes(`says ${reason}`);
    });
    expect(isNoticed).toBe(true);
  },
);

/** A faulty core: after forty commits, it commits one entry more than a quorum has stored. */
class Hasty extends Replica {
  #delivered = 0;

  override takeReady(): Ready {
    const ready = super.takeReady();
    this.#delivered += ready.committed.length;
    const last = ready.committed.at(-1);
    if (last === undefined || this.#delivered < 40) return ready;
    return { ...ready, committed: [...ready.committed, { ...last, seq: last.seq + 1 }] };
  }
}

describe('a failing run', () => {
  const broken: CoreUnderTest = { create: (start: ReplicaStart) => new Hasty(start) };

  test('is detected, and shrunk to a run with the same failure', () => {
    const options = drawOptions(7, 2_000);
    const outcome = runSchedule(broken, options);
    expect(outcome.failure).not.toBeNull();
    const small = minimize(broken, options, outcome);
    expect(small.failure.rule).toBe(outcome.failure?.rule);
    expect(small.operations.length).toBeLessThan(outcome.operations.length / 4);
    const { operations, healAt } = small;
    const again = runSchedule(broken, small.options, { source: recorded(operations), healAt });
    expect(again.failure).toEqual(small.failure);
  });
});
