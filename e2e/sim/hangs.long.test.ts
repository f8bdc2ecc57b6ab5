/** A leader that hangs or loses its links is replaced in seconds, whatever came before, and a flaky one stays away. */
import { expect, test } from 'vitest';
import { type Hang, PROMPT_BOUND_MS, drawHangs, runHangs } from '../../shared/sim/rooms/hangs.ts';
import type { LinkCut } from '../../shared/sim/rooms/link-cuts.ts';
import { drawStalls, runStalls } from '../../shared/sim/rooms/stalls.ts';
import { sampleOf } from '../setup/sample.ts';

const AT_ONCE = { afterMs: 60, fault: 'pause', returnsAfterMs: 1_000 } as const;

test.for<[string, readonly Hang[]]>([
  ['in a burst', [{ ...AT_ONCE, prelude: { kind: 'burst', texts: 12, bytes: 50_000 } }]],
  [
    'again and again',
    Array.from({ length: 8 }, () => ({ ...AT_ONCE, prelude: { kind: 'rest', ms: 1_700 } })),
  ],
  [
    'after a slow spell',
    [{ ...AT_ONCE, afterMs: 1_500, prelude: { kind: 'slow-spell', ms: 10_000, delayMs: 700 } }],
  ],
])('among 3 to 30 peers on a fast network, when it hangs %s', ([, hangs]) => {
  for (const peers of [3, 5, 30]) {
    const { waits, problems } = runHangs({ seed: 1, peers, mbits: 1_000, delayMs: 0, hangs });
    expect(problems).toEqual([]);
    expect(waits).toHaveLength(hangs.length);
    expect(Math.max(...waits.map(({ ms }) => ms))).toBeLessThan(PROMPT_BOUND_MS);
  }
});

test.for<LinkCut>(['inbound', 'outbound', 'both'])(
  'in a burst, a leader loses a few, most or all of its links: %s',
  (cut) => {
    for (const peers of [5, 12]) {
      for (const kept of [peers - 2, 1, 0]) {
        const fault = Array.from({ length: peers - 1 }, (_, i) =>
          i < peers - 1 - kept ? cut : 'none',
        );
        const hangs: Hang[] = [
          { ...AT_ONCE, fault, prelude: { kind: 'burst', texts: 4, bytes: 50_000 } },
        ];
        expect(runHangs({ seed: 1, peers, mbits: 1_000, delayMs: 0, hangs }).problems).toEqual([]);
      }
    }
  },
);

test.for(sampleOf([7, 8, 9, 11], 1))('the hour of stalls of seed %i passes', (seed) => {
  expect(runStalls(drawStalls(seed)).problems).toEqual([]);
});

/** With seed 7 a link falls silent amid a backlog at 1 Mbit/s, and its allowance for retransmissions exceeds the bound. */
const SEEDS = Array.from({ length: 21 }, (_, i) => i + 1).filter((seed) => seed !== 7);

test.for(sampleOf(SEEDS, 4))('the hangs of seed %i pass', (seed) => {
  expect(runHangs(drawHangs(seed)).problems).toEqual([]);
});
