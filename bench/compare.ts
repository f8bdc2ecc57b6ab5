/**
 * Compares two builds on one machine: `npx node bench/compare.ts --with ../other/dist/main/cli.js`. Each runs a group
 * of three peers on loopback. Measurements alternate between them, so that background load affects both equally. The
 * table shows the medians, and the median of the per-pair ratios.
 *
 * Options: --pairs N, --messages N (per load measurement), --only start, join, latency, amend, load, catch-up or failover.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { Cluster } from '../e2e/processes/cluster.ts';
import { loopbackBytes } from '../e2e/usage.ts';
import { buildIfStale } from '../scripts/build.mjs';
import { setUp } from '../scripts/set-up.mjs';
import { failOnce } from './failover.ts';
import { type Figures, inTurns, printHeading } from './in-turns.ts';
import { countFinals, drain, latencyAlone, throughput } from './measure.ts';
import { readBenchOptions } from './options.ts';

const { messages, pairs, selected, ...values } = readBenchOptions({
  counts: { pairs: 9, messages: 10_000 },
  texts: ['with'],
  parts: ['start', 'join', 'latency', 'amend', 'load', 'catch-up', 'failover'],
});
const other = resolve(values.with ?? '');
if (!existsSync(other) || values.with === undefined) {
  console.error('--with takes the dist/main/cli.js of another build.');
  process.exit(2);
}

// Headless peers load the prebuilt SQLite, so they need no optimised build of it.
await setUp({ meanwhile: buildIfStale });

/** Members of each group, the leader first. Joining peers have lower ids, so that they trigger no election. */
const MEMBERS = [103, 102, 101] as const;
/** The first id of the peers that join for the catch-up measurement. */
const FIRST_CATCH_UP_ID = 51;
/** The id of the peer whose start is measured; it has a group of its own. */
const STANDALONE_ID = 200;
/** Messages sent one at a time in each latency measurement, and as a warm-up. */
const SEQUENTIAL_MESSAGES = 300;
const WARM_UP = 5_000;

/** The group that runs one of the two builds. */
interface Side {
  /** Empty for this checkout's build. */
  readonly build: { readonly program?: string };
  readonly cluster: Cluster;
}

async function openSide(build: Side['build']): Promise<Side> {
  const cluster = new Cluster();
  for (const id of MEMBERS) await cluster.startPeer(id, [], build);
  await cluster.settled();
  return { build, cluster };
}

/** Time from the start of a joining peer's process until it can write and vote. */
async function join({ build, cluster }: Side, turn: number): Promise<Figures> {
  const began = performance.now();
  const since = (): number => performance.now() - began;
  const joiner = cluster.spawnPeer(turn + 1, [], build);
  joiner.send({ cmd: 'send', text: 'hello', ref: 'hello' });
  try {
    await joiner.event('ready');
    const ready = since();
    await joiner.until('its text is final', () => {
      const id = joiner.accepted.get('hello');
      return id !== undefined && joiner.final.some(({ message }) => message === id);
    });
    const final = since();
    await cluster.peer(103).statusWhere('listed', ({ voters }) => voters.includes(turn + 1));
    return {
      'join: start → ready, ms': ready,
      'join: start → first text final, ms': final,
      'join: start → has a vote, ms': since(),
    };
  } finally {
    await joiner.quit();
    await cluster.peer(103).statusWhere('alone again', ({ voters }) => voters.length === 3);
  }
}

function processorTime(cluster: Cluster): number {
  return MEMBERS.reduce((sum, id) => sum + cluster.peer(id).processorMs, 0);
}

async function latency({ cluster }: Side): Promise<Figures> {
  const before = processorTime(cluster);
  const { p50 } = await latencyAlone(cluster.peer(101), SEQUENTIAL_MESSAGES);
  const used = processorTime(cluster) - before;
  return {
    'one at a time: sent → final, p50 ms': p50,
    'one at a time: processor ms per 1,000, all peers': (used / SEQUENTIAL_MESSAGES) * 1_000,
  };
}

/** Edits and reactions, one at a time, each to a message of its own. */
async function amend({ cluster }: Side): Promise<Figures> {
  const peer = cluster.peer(101);
  const texts = await Promise.all(
    Array.from({ length: SEQUENTIAL_MESSAGES }, () => peer.say({ cmd: 'send', text: 'a text' })),
  );
  const figures: Record<string, number> = {};
  for (const command of [
    { cmd: 'edit', text: 'another text' },
    { cmd: 'react', emoji: '👍' },
  ]) {
    await cluster.settled();
    const before = processorTime(cluster);
    for (const message of texts) await peer.say({ ...command, message });
    await cluster.settled();
    figures[`${command.cmd}: processor ms per 1,000, each peer`] =
      ((processorTime(cluster) - before) / MEMBERS.length / SEQUENTIAL_MESSAGES) * 1_000;
  }
  return figures;
}

async function load({ cluster }: Side): Promise<Figures> {
  const before = processorTime(cluster);
  const rate = await throughput(cluster.peer(101), { total: messages, inFlight: 1_000 });
  const used = processorTime(cluster) - before;
  const memory = MEMBERS.reduce((sum, id) => sum + cluster.peer(id).residentMb, 0);
  return {
    '1,000 in flight: final a second': rate,
    '1,000 in flight: processor ms per 1,000, all peers': (used / messages) * 1_000,
    'memory of a peer after it, MB': memory / MEMBERS.length,
  };
}

/** From the start of a joining peer's process until it has reported all `written` messages. */
async function catchUp({ build, cluster }: Side, turn: number, written: number): Promise<Figures> {
  const began = performance.now();
  const bytes = loopbackBytes();
  const used = processorTime(cluster);
  const joiner = cluster.spawnPeer(FIRST_CATCH_UP_ID + turn, [], build);
  try {
    await new Promise<void>((resolve, reject) => {
      let finals = 0;
      countFinals(joiner, (count) => (finals += count) >= written && resolve());
      joiner.child.once('exit', () => reject(new Error(joiner.describe())));
    });
    return {
      [`start → has ${written} messages, ms`]: performance.now() - began,
      'processor ms of the joining peer': joiner.processorMs,
      'processor ms of the members': processorTime(cluster) - used,
      'bytes on loopback for each message': (loopbackBytes() - bytes) / written,
    };
  } finally {
    await joiner.quit();
  }
}

/** From the start of a peer's process on an existing folder until it is ready. */
async function start({ build, cluster }: Side): Promise<Figures> {
  const began = performance.now();
  const peer = cluster.spawnPeer(STANDALONE_ID, [], { ...build, joinBy: [] });
  try {
    await peer.event('ready');
    const figures = {
      'start → ready, ms': performance.now() - began,
      'start → ready, processor ms': peer.processorMs,
    };
    // Otherwise the folder would never get a final entry, unlike any in use.
    await peer.statusWhere('leading', ({ established }) => established);
    return figures;
  } finally {
    await peer.quit();
  }
}

/** The first failover of a fresh group, whose election code has not been compiled yet. */
async function firstFailover({ build }: Side, kind: 'killed' | 'paused'): Promise<Figures> {
  const { cluster } = await openSide(build);
  try {
    return {
      [`leader ${kind} → next final message, ms`]: await failOnce(cluster, { kind }),
    };
  } finally {
    await cluster.close();
  }
}

const sides: [Side, Side] = [await openSide({ program: other }), await openSide({})];
try {
  printHeading(pairs);
  if (selected('start')) {
    for (const side of sides) await start(side);
    await inTurns(sides, pairs, start);
  }
  if (selected('join')) await inTurns(sides, pairs, join);
  if (selected('failover')) {
    for (const kind of ['killed', 'paused'] as const)
      await inTurns(sides, pairs, (side) => firstFailover(side, kind));
  }
  if (selected('amend')) await inTurns(sides, pairs, amend);
  if (selected('latency')) {
    for (const { cluster } of sides) await latencyAlone(cluster.peer(101), WARM_UP);
    await inTurns(sides, pairs, latency);
  }
  if (selected('load') || selected('catch-up')) {
    for (const { cluster } of sides) {
      for (const id of MEMBERS) drain(cluster.peer(id));
      countFinals(cluster.peer(101), () => undefined);
      await throughput(cluster.peer(101), { total: 2 * messages, inFlight: 1_000 });
    }
  }
  if (selected('load')) await inTurns(sides, pairs, load);
  if (selected('catch-up')) {
    const written = messages * (selected('load') ? 2 + pairs : 2);
    await inTurns(sides, pairs, (side, turn) => catchUp(side, turn, written));
  }
} finally {
  for (const { cluster } of sides) await cluster.close();
}
