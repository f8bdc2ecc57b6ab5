/**
 * `npx node bench/mail/lively.ts` (after `npm run build`): two headless peers that never connect talk through three local
 * relays. Each answers 4 s after it has read the other's line. Prints how long the lines took.
 */
import '../set-up.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../e2e/free-port.ts';
import { Cluster } from '../../e2e/processes/cluster.ts';
import { reads } from '../../e2e/processes/fixtures/mailbox.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { assert } from '../../shared/util/assert.ts';
import { percentilesOf } from '../measure.ts';
import { untilBothHaveMailKeys } from './mail-keys.ts';

const LINES = 60;
const ANSWER_MS = 4_000;

const relays = await Promise.all([startTestRelay(), startTestRelay(), startTestRelay()]);
const cluster = new Cluster(relays.flatMap(({ url }) => ['--mailbox', url]));
try {
  await talk();
} finally {
  await Promise.all([cluster.close(), ...relays.map(({ close }) => close())]);
}

async function talk(): Promise<void> {
  for (const id of [2, 1]) await cluster.startPeer(id);
  await untilBothHaveMailKeys(cluster);
  await cluster.stop();
  const nowhere = `127.0.0.1:${await freePort()}`;
  for (const id of [2, 1])
    await cluster.startPeer(id, ['--dial', `${3 - id}=${nowhere}`], { joinBy: [] });
  const times: number[] = [];
  for (let line = 0; line < LINES; line++) {
    const writer = cluster.peer(1 + (line % 2));
    const reader = cluster.peer(2 - (line % 2));
    const text = `line ${line}`;
    const begun = performance.now();
    await writer.say({ cmd: 'send', text });
    await reads(reader, text);
    times.push(performance.now() - begun);
    const { peers } = await reader.status();
    assert(!peers.some(({ connected }) => connected), 'only mail connects them');
    await sleep(ANSWER_MS);
  }
  const median = percentilesOf(times).p50;
  const longest = Math.max(...times);
  console.log(`${LINES} lines: median ${median.toFixed(0)} ms, longest ${longest.toFixed(0)} ms`);
}
