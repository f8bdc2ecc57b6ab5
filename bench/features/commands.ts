/**
 * `npx node bench/features/commands.ts`: how many commands of each kind the JSON interface takes a second, with 2,000 at once at a follower among three peers,
 * until all are final there. Each command names another message, except the picks, which name one poll. `--checkout ../other` measures another built checkout.
 */
import { join, resolve } from 'node:path';
import { Cluster } from '../../e2e/processes/cluster.ts';
import type { PeerProcess } from '../../e2e/processes/peer-process.ts';
import { root } from '../../scripts/lib/paths.mjs';
import { readBenchOptions } from '../options.ts';
import '../set-up.ts';

const COUNT = 2_000;

const { checkout, runs } = readBenchOptions({ counts: { runs: 3 }, texts: ['checkout'] });
const program = join(resolve(checkout ?? root), 'dist', 'main', 'cli.js');
let refs = 0;

/** Resolves with the commands' messages, and how many became final a second. */
async function run(
  peer: PeerProcess,
  make: (n: number) => object,
): Promise<{ readonly ids: readonly string[]; readonly perSecond: number }> {
  const commands = Array.from({ length: COUNT }, (_, n) => ({ ...make(n), ref: refs++ }));
  const began = performance.now();
  peer.send(...commands);
  await peer.until('the last is accepted', () => peer.accepted.has(refs - 1));
  if (!commands.every(({ ref }) => peer.accepted.has(ref))) throw new Error('some were refused');
  const ids = commands.map(({ ref }) => peer.accepted.get(ref) ?? '');
  await peer.until('all are final', () =>
    peer.final.slice(-2 * COUNT).some(({ message }) => message === ids.at(-1)),
  );
  return { ids, perSecond: (1_000 * COUNT) / (performance.now() - began) };
}

const cluster = new Cluster();
try {
  for (const id of [1, 2, 3]) await cluster.startPeer(id, [], { program });
  await cluster.settled();
  const [admin, member] = [cluster.peer(1), cluster.peer(2)];
  const rates = new Map<string, number[]>();
  for (let round = 0; round < runs; round++) {
    const time = async (
      name: string,
      make: (n: number) => object,
      peer = member,
    ): Promise<readonly string[]> => {
      const { ids, perSecond } = await run(peer, make);
      rates.set(name, [...(rates.get(name) ?? []), perSecond]);
      return ids;
    };
    const poll = await member.say({ cmd: 'list', text: 'When?', options: ['Now', 'Later'] });
    const texts = await time('text', (n) => ({ cmd: 'send', text: `Text ${n}` }));
    const inTopic = await time('in a topic', (n) => ({
      cmd: 'send',
      text: `Text ${n}`,
      topic: 'Trip',
    }));
    await time('reply', (n) => ({ cmd: 'send', text: 'Yes', re: texts[n] }));
    await time('reaction', (n) => ({ cmd: 'react', message: texts[n], emoji: '👍' }));
    await time('edit', (n) => ({ cmd: 'edit', message: texts[n], text: `Edited ${n}` }));
    await time('pick', (n) => ({ cmd: 'pick', message: poll, option: 1 + (n % 2) }));
    await time('deletion', (n) => ({ cmd: 'delete', message: inTopic[n] }));
    await time('deletion by an admin', (n) => ({ cmd: 'delete', message: texts[n] }), admin);
  }
  const medianOf = (name: string): number =>
    rates.get(name)?.toSorted((a, b) => a - b)[runs >> 1] ?? 0;
  for (const name of rates.keys())
    console.log(
      `${name}: ${medianOf(name).toFixed(0)} a second, ${(medianOf('text') / medianOf(name)).toFixed(1)} times a text's time`,
    );
} finally {
  await cluster.close();
}
