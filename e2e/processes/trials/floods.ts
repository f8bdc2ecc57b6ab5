/**
 * Measures a group under denial-of-service floods: `npx node e2e/processes/trials/floods.ts --seconds 60` (after `npm
 * run build`). Each flood hits a fresh group of three that writes continuously while a fourth peer joins. Prints a
 * table and exits with 1 if a bound is exceeded. `--only offers` selects one flood. A baseline without the flood runs first, because
 * a process that starts beside the others slows them down more than any flood. The times mean something only on an idle machine.
 */
import { spawn } from 'node:child_process';
import { setPriority } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { oneOf, readOptions, wholeNumber } from '../../../scripts/lib/options.mjs';
import { plainNetwork, withTrial, type Trial } from '../trial.ts';
import type { TestNetwork } from '../test-network.ts';

/** Floods by the holder of an old invite, then by unauthenticated clients from one address and from many. */
const FLOODS = ['history', 'offers', 'heartbeats', 'goodbyes', 'texts', 'calls', 'crowds'] as const;
export type Flood = (typeof FLOODS)[number];

/** Resident memory of a peer, MB. */
const MEMORY_MAX = 200;
/** Maximum ratio of p99 latency to that without a flood. A peer joins in both runs. */
const SLOWER_MAX = 2;
/** From the start of a newcomer's process until its first text is final, milliseconds. */
const JOIN_MS_MAX = 5_000;
/** What a peer may log during a flood, KB. */
const LOG_MAX = 1_024;

/** Members have higher ids than joining peers, so that a join triggers no election. */
const MEMBERS = [11, 12, 13];
const MESSAGE_EVERY_MS = 50;
const LOOK_EVERY_MS = 250;
/** The attacker runs at low priority, since a real one would not share the peers' CPUs. */
const LOW_PRIORITY = 19;

const { values } = readOptions({
  options: { seconds: { type: 'string', default: '60' }, only: { type: 'string' } },
});
const floodMs = wholeNumber('seconds', values.seconds) * 1_000;
const kinds = values.only === undefined ? FLOODS : [oneOf('only', values.only, FLOODS)];

type Group = Trial<TestNetwork>;

/** Measurements of one period of traffic. */
interface Seen {
  /** Per-message latency until it is final on every peer, milliseconds. */
  readonly tookMs: readonly number[];
  /** Highest resident memory of a peer, MB. */
  readonly memory: number;
  /** Number of samples in which a member was disconnected from another. */
  readonly lostLinks: number;
  /** Processor time of the busiest peer, per cent of one core. */
  readonly busy: number;
}

/** Generates traffic for this long, and measures it. */
async function talk(group: Group, ms: number): Promise<Seen> {
  const tookMs: number[] = [];
  const open: Promise<void>[] = [];
  let memory = 0;
  let lostLinks = 0;
  const peers = MEMBERS.map((id) => group.peer(id));
  const used = peers.map(({ processorMs }) => processorMs);
  const begun = performance.now();
  const end = begun + ms;
  let lookAt = 0;
  for (let turn = 0; performance.now() < end; turn++) {
    const began = performance.now();
    const texts = group.send(MEMBERS[turn % MEMBERS.length] ?? 0, 1);
    open.push(
      group.final(MEMBERS, texts, 30_000).then(() => void tookMs.push(performance.now() - began)),
    );
    if (began >= lookAt) {
      lookAt = began + LOOK_EVERY_MS;
      memory = Math.max(memory, ...peers.map(({ residentMb }) => residentMb));
      lostLinks += await countLostLinks(group);
    }
    await pause(Math.max(0, began + MESSAGE_EVERY_MS - performance.now()));
  }
  const more = peers.map(({ processorMs }, i) => processorMs - (used[i] ?? 0));
  const busy = (100 * Math.max(...more)) / (performance.now() - begun);
  await Promise.all(open);
  return { tookMs, memory, lostLinks, busy };
}

async function countLostLinks(group: Group): Promise<number> {
  const statuses = await Promise.all(MEMBERS.map((id) => group.peer(id).status()));
  const peers = statuses.flatMap((status) => status.peers);
  return peers.filter(({ id, connected }) => MEMBERS.includes(id) && !connected).length;
}

/** Time until members receive a joining peer's first text, milliseconds. */
async function join(group: Group, id: number): Promise<number> {
  const began = performance.now();
  const joiner = group.cluster.spawnPeer(id);
  const text = `hello from ${id}`;
  try {
    joiner.send({ cmd: 'send', text, ref: text });
    await joiner.until('its text is final', () => joiner.texts().includes(text), 30_000);
    const tookMs = performance.now() - began;
    await joiner.quit();
    return tookMs;
  } finally {
    await joiner.kill();
  }
}

/** Generates traffic, during which this peer joins. */
async function talkWith(group: Group, newcomer: number): Promise<Seen & { joinMs: number }> {
  const joined = pause(floodMs / 2).then(() => join(group, newcomer));
  const seen = await talk(group, floodMs);
  return { ...seen, joinMs: await joined };
}

/** Starts a flood; the returned function stops it and returns the number of frames or connections. */
function flood(group: Group, kind: Flood, invite: string): () => number {
  const ports = MEMBERS.map((id) => String(group.cluster.portOf(id)));
  const program = fileURLToPath(new URL('../flooder.ts', import.meta.url));
  const child = spawn(process.execPath, [program, kind, invite, ...ports], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  if (child.pid !== undefined) setPriority(child.pid, LOW_PRIORITY);
  let sent = 0;
  child.stdout.setEncoding('utf8').on('data', (lines: string) => {
    sent = Number(lines.trim().split('\n').at(-1));
  });
  return () => {
    child.kill('SIGKILL');
    return sent;
  };
}

function p99(sample: readonly number[]): number {
  const sorted = [...sample].sort((a, b) => a - b);
  return sorted[Math.floor(0.99 * sorted.length)] ?? Number.NaN;
}

/** Bounds that this flood has broken. */
async function tryFlood(kind: Flood): Promise<readonly string[]> {
  return await withTrial({ ids: MEMBERS, wiring: plainNetwork }, async (group) => {
    // Creates history for the attacker to request.
    await group.final(MEMBERS, group.send(11, 100, 'x'.repeat(48_000)));
    const invite = await group.peer(13).invite();
    const before = await talkWith(group, 1);
    const stop = flood(group, kind, invite);
    const seen = await talkWith(group, 2);
    const sent = stop();
    const [quiet, slow] = [p99(before.tookMs), p99(seen.tookMs)];
    const log = Math.max(...MEMBERS.map((id) => group.peer(id).stderr.length)) / 1_024;
    const broken = [
      seen.memory > MEMORY_MAX && 'memory',
      slow > SLOWER_MAX * quiet && 'p99',
      seen.joinMs > JOIN_MS_MAX && 'newcomer',
      seen.lostLinks > 0 && 'links',
      log > LOG_MAX && 'log',
    ].filter((what) => what !== false);
    print([
      kind,
      ((sent / floodMs) * 1_000).toFixed(0),
      seen.memory.toFixed(0),
      quiet.toFixed(0),
      slow.toFixed(0),
      (seen.joinMs / 1_000).toFixed(1),
      String(seen.lostLinks),
      log.toFixed(0),
      seen.busy.toFixed(0),
      broken.join(', ') || 'sound',
    ]);
    return broken;
  });
}

function print(cells: readonly string[]): void {
  console.log(cells.map((cell) => cell.padStart(12)).join(''));
}

print([
  'flood',
  'memory MB',
  'quiet p99',
  'p99 ms',
  'joined in s',
  'lost links',
  'log KB',
  'processor %',
  '',
]);
for (const kind of kinds) if ((await tryFlood(kind)).length > 0) process.exitCode = 1;
