/** The six groups of a laptop share one DHT node, which judges its address once, and punches through a port-randomising router for one at a time. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { has } from '../../main/platform/testing/needs.ts';
import { SimulatedInternet } from './internet.ts';

const [FRIEND, LAPTOP] = [1, 2];
/** A punch tries random ports: it takes five seconds on average, and at worst 35. */
const PUNCHING = { timeout: 240_000 };

function startGroups(
  internet: SimulatedInternet,
  id: number,
  folder: string,
  links: readonly string[] = [],
) {
  const program = fileURLToPath(new URL('many-groups.ts', import.meta.url));
  const args = [program, folder, JSON.stringify(internet.servers), ...links];
  const child = spawn('ip', [...internet.wrapOf(id).slice(1), process.execPath, ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  const kill = async () => {
    child.kill('SIGKILL');
    await ended;
  };
  onTestFinished(kill);
  const lines: string[] = [];
  createInterface(child.stdout).on('line', (line) => lines.push(line));
  return { kill, lines };
}

test.runIf(has('root on Linux')).each(['router', 'random-router'])(
  'all connect after a move from an open address to behind a %s',
  async (router) => {
    const homes = new Map([
      [FRIEND, 'router'],
      [LAPTOP, router],
    ] as const);
    const internet = await SimulatedInternet.open(homes);
    onTestFinished(() => internet.close());
    const folder = temporaryFolder();
    const { kill, lines: links } = startGroups(internet, FRIEND, folder);
    await expect.poll(() => links).toHaveLength(6);
    internet.carryToOpenAddress(LAPTOP);
    const { lines: counts } = startGroups(internet, LAPTOP, temporaryFolder(), links);
    await expect.poll(() => counts.at(-1)).toBe('6');
    // The friend is away meanwhile: the retransmissions of an old stream would punch a hole.
    await kill();
    internet.carry(LAPTOP, 'home');
    await expect.poll(() => counts.at(-1)).toBe('0');
    startGroups(internet, FRIEND, folder);
    await expect.poll(() => counts.at(-1), PUNCHING).toBe('6');
  },
);
