/**
 * Short runs of the nemesis from fixed seeds. A failure names the command that repeats the same faults; nemesis.ts runs
 * with fresh seeds for as long as one likes.
 */
import { expect, test } from 'vitest';
import { type FaultKind, drawPlan, faultKinds, proxyOnly } from '../nemesis/plan.ts';
import { runNemesis } from '../nemesis/run.ts';
import { openNetwork } from '../network.ts';

const ids = [1, 2, 3, 4, 5];

/** A plan depends on its seed and its length. Add both of every run that fails, and remove none. */
const seeds = [{ seed: 1, lastsMs: 10_000 }];

test.each(seeds)(
  'the faults of seed $seed: nothing lost, duplicated or reordered',
  async ({ seed, lastsMs }) => {
    const network = await openNetwork(ids);
    try {
      const kinds = (Object.keys(faultKinds) as FaultKind[]).filter(
        (kind) => network.kind === 'proxies' || !proxyOnly.has(kind),
      );
      const plan = drawPlan({ seed, lastsMs, peers: ids.length, kinds });
      const outcome = await runNemesis({ plan, ids, network, say: () => undefined });
      const again = `npx node e2e/processes/trials/nemesis.ts --minutes ${lastsMs / 60_000} --seed ${seed}`;
      expect(outcome.violations, `${again}\nkept in ${outcome.folder}`).toEqual([]);
      expect(outcome.struck.size).toBeGreaterThan(0);
      expect(outcome.counts.final).toBeGreaterThanOrEqual(outcome.counts.accepted);
      expect(outcome.counts.accepted).toBeGreaterThan(ids.length);
    } finally {
      await network.close();
    }
  },
  900_000,
);
