/**
 * Compares two builds on one machine: `npx node bench/compare.ts --with ../other/dist/main/cli.js`. Each runs a group
 * of three peers on loopback. Measurements alternate between them, so that background load affects both equally. The
 * table shows the medians, and the median of the per-pair ratios.
 *
 * Options: --pairs N, --messages N (per load measurement), --only join, latency, load or catch-up.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { Cluster } from '../e2e/processes/cluster.ts';
import { buildIfStale } from '../scripts/build.mjs';
import { oneOf, readOptions, wholeNumber } from '../scripts/lib/options.mjs';
import { countFinals, drain, latencyAlone, percentilesOf, throughput } from './measure.ts';

const { values } = readOptions({
  options: {
    with: { type: 'string' },
    pairs: { type: 'string', default: '9' },
    messages: { type: 'string', default: '10000' },
    only: { type: 'string' },
  },
});

const parts = ['join', 'latency', 'load', 'catch-up'] as const;
const pairs = wholeNumber('pairs', values.pairs);
const messages = wholeNumber('messages', values.messages);
const only = values.only === undefined ? null : oneOf('only', values.only, parts);
const selected = (part: (typeof parts)[number]): boolean => only === null || only === part;
const other = resolve(values.with ?? '');
if (!existsSync(other) || values.with === undefined) {
  console.error('--with takes the dist/main/cli.js of another build.');
  process.exit(2);
}

/** Members of each group. Joining peers have lower ids, so that they trigger no election. */
const MEMBERS = [101, 102, 103] as const;
/** The first id of the peers that join for the catch-up measurement. */
const FIRST_LATE = 51;
const CATCH_UP_MS = 120_000;
/** Messages sent one at a time in each latency measurement, and as a warm-up. */
const ALONE = 300;
const WARM_UP = 5_000;

/** The group that runs one of the two builds. */
interface Side {
  readonly name: string;
  readonly program: string | undefined;
  readonly cluster: Cluster;
}

/** One measurement's results, by name. */
type Figures = Readonly<Record<string, number>>;

async function openSide(name: string, program?: string): Promise<Side> {
  const cluster = new Cluster();
  const side = { name, program, cluster };
  for (const id of MEMBERS) await cluster.startPeer(id, [], startOf(side));
  await cluster.settled();
  return side;
}

function startOf({ program }: Side): { program?: string } {
  return program === undefined ? {} : { program };
}

/** Time from the start of a joining peer's process until it can write and vote. */
async function join({ cluster, ...side }: Side, turn: number): Promise<Figures> {
  const began = performance.now();
  const since = (): number => performance.now() - began;
  const joiner = cluster.spawnPeer(turn + 1, [], startOf({ cluster, ...side }));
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
  const { p50 } = await latencyAlone(cluster.peer(101), ALONE);
  const used = processorTime(cluster) - before;
  return {
    'one at a time: sent → final, p50 ms': p50,
    'one at a time: processor ms per 1,000, all peers': (used / ALONE) * 1_000,
  };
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

/** Time from the start of a joining peer's process until it has reported all `written` messages. */
async function catchUp(
  { cluster, ...side }: Side,
  turn: number,
  written: number,
): Promise<Figures> {
  const began = performance.now();
  const joiner = cluster.spawnPeer(FIRST_LATE + turn, [], startOf({ cluster, ...side }));
  try {
    const hasAll = (): boolean => (joiner.final.at(-1)?.seq ?? 0) >= written;
    await joiner.until('it has caught up', hasAll, CATCH_UP_MS);
    return { [`start → has ${written} messages, ms`]: performance.now() - began };
  } finally {
    await joiner.quit();
  }
}

/** Measures both sides `pairs` times, alternating which goes first. */
async function inTurns(
  sides: readonly [Side, Side],
  measure: (side: Side, turn: number) => Promise<Figures>,
): Promise<void> {
  const found = new Map<Side, Figures[]>(sides.map((side) => [side, []]));
  for (let turn = 0; turn < pairs; turn++) {
    for (const side of turn % 2 === 0 ? sides : [...sides].reverse()) {
      found.get(side)?.push(await measure(side, turn));
    }
  }
  const [others, ours] = sides.map((side) => found.get(side) ?? []) as [Figures[], Figures[]];
  for (const what of Object.keys(ours[0] ?? {})) {
    const of = (figures: readonly Figures[]): number[] => figures.map((each) => each[what] ?? 0);
    const ratios = of(ours).map((value, i) => value / (of(others)[i] ?? Number.NaN));
    const [other, own, ratio] = [of(others), of(ours), ratios].map((all) => percentilesOf(all).p50);
    const percent = (((ratio ?? 0) - 1) * 100).toFixed(0).padStart(5);
    console.log(`${what.padEnd(52)} ${cell(other)} ${cell(own)} ${percent} %`);
  }
}

function cell(value: number | undefined): string {
  return (value ?? Number.NaN).toFixed(1).padStart(10);
}

await buildIfStale();
const sides: [Side, Side] = [await openSide('other', other), await openSide('this')];
try {
  console.log(`${`medians of ${pairs}`.padEnd(52)}      other       this  ratio`);
  if (selected('join')) await inTurns(sides, join);
  if (selected('latency')) {
    for (const { cluster } of sides) await latencyAlone(cluster.peer(101), WARM_UP);
    await inTurns(sides, latency);
  }
  if (selected('load') || selected('catch-up')) {
    for (const { cluster } of sides) {
      for (const id of MEMBERS) drain(cluster.peer(id));
      countFinals(cluster.peer(101), () => undefined);
      await throughput(cluster.peer(101), { total: 2 * messages, inFlight: 1_000 });
    }
  }
  if (selected('load')) await inTurns(sides, load);
  if (selected('catch-up')) {
    const written = messages * (selected('load') ? 2 + pairs : 2);
    await inTurns(sides, (side, turn) => catchUp(side, turn, written));
  }
} finally {
  for (const { cluster } of sides) await cluster.close();
}
