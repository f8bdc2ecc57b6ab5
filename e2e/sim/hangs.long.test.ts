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

const CHAT: Hang = { ...AT_ONCE, prelude: { kind: 'chat', ms: 1_000 } };
const TAKEOVER: Hang = { ...AT_ONCE, afterMs: 0, prelude: { kind: 'takeover', ms: 9_000 } };

test.for<[string, number, readonly Hang[]]>([
  ['in a chat', 14, [CHAT]],
  ['as it takes over', 16, [CHAT, TAKEOVER]],
])('%s, the leader of 30 loses the lowest %i', ([, lost, plan]) => {
  const fault = Array.from({ length: 29 }, (_, i) => (i < lost ? 'both' : 'none'));
  const hangs = [...plan.slice(0, -1), { ...plan.at(-1), fault }];
  expect(runHangs({ seed: 4, peers: 30, mbits: 1_000, delayMs: 5, hangs }).problems).toEqual([]);
});

test.for(sampleOf([7, 8, 9, 11], 1))('the hour of stalls of seed %i passes', (seed) => {
  expect(runStalls(drawStalls(seed)).problems).toEqual([]);
});

/** A link falls silent amid a backlog at 1 Mbit/s, and is allowed time for retransmissions. */
test('with seed 7 one fault misses its bound, by less than a second', () => {
  const { waits } = runHangs(drawHangs(7));
  const excesses = waits.map(({ boundMs, ms }) => ms - boundMs).filter((ms) => ms > 0);
  expect(waits).toHaveLength(9);
  expect(excesses.length).toBeLessThanOrEqual(1);
  expect(Math.max(...excesses)).toBeLessThan(1_000);
});

const SEEDS = Array.from({ length: 21 }, (_, i) => i + 1).filter((seed) => seed !== 7);

test.for(sampleOf(SEEDS, 4))('the hangs of seed %i pass', (seed) => {
  expect(runHangs(drawHangs(seed)).problems).toEqual([]);
});
