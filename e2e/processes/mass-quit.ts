/**
 * Scenario: a whole group quits almost at once. Three voters must remain in the voter set, any two of which form a
 * quorum.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { restartPeers, quit, exchangeMessages } from './churn-scenario.ts';
import { type Trial, plainNetwork, withTrial } from './trial.ts';
import type { TestNetwork } from './test-network.ts';

/** How long a large group may take to form, milliseconds. */
const settleMs = 120_000;

/** Quits all peers, evenly spread over `withinMs`, and returns the violations. */
export async function runMassQuit(size: number, withinMs: number): Promise<readonly string[]> {
  const ids = Array.from({ length: size }, (_, i) => i + 1);
  return await withTrial({ ids, wiring: plainNetwork, settleMs }, async (group) => {
    const { commit } = await group.peer(size).status();
    await Promise.all(
      ids.map(async (id, i) => {
        await pause((i * withinMs) / size);
        await quit(group, id);
      }),
    );
    const last = lastVoters(group, commit);
    if (last.length !== 3) return [`${last.length} voters remain: ${last.join(', ')}`];
    // Each remaining voter is offline in turn.
    await restartPeers(group, last.slice(1));
    for (const [i, sleeper] of last.entries()) {
      const pair = last.filter((id) => id !== sleeper);
      const lines = await exchangeMessages(group, pair);
      await group.final(
        pair,
        lines.map(({ text }) => text),
      );
      const next = last[i + 1];
      if (next !== undefined) await quit(group, next);
      await restartPeers(group, [sleeper]);
    }
    return await group.atRest();
  });
}

/** The smallest voter set reported since this point. No peer joined, so it is the latest. */
function lastVoters(group: Trial<TestNetwork>, since: number): readonly number[] {
  const told = group.ids.flatMap((id) => group.peer(id).events);
  return told
    .flatMap((event) => (event.event === 'status' && event.commit >= since ? event.lists : []))
    .reduce((a, b) => (b.length < a.length ? b : a));
}
