/** Measures one side in one room, and prints each phase as a JSON line. series.ts starts it in a new network namespace. */
import { execFileSync } from 'node:child_process';
import { networkInterfaces } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { loopbackBytes, loopbackPackets } from '../../e2e/usage.ts';
import { assert, must } from '../../shared/util/assert.ts';
import { EtcdMembers } from './etcd-members.ts';
import { LockstepMembers } from './lockstep-members.ts';
import type { PhaseResult, Visit } from './room.ts';

const { limitMs, restMs, room, side } = JSON.parse(must(process.argv[2], 'a visit')) as Visit;
assert(Object.keys(networkInterfaces()).length === 0, 'the network namespace is new');
execFileSync('ip', ['link', 'set', 'lo', 'up']);

const members =
  side.kind === 'etcd'
    ? new EtcdMembers(side.program, room.peers)
    : new LockstepMembers(side, room.peers);
const texts = Array.from({ length: room.texts }, (_, n) => `text ${n} `.padEnd(room.bytes, '.'));

function limitRate(): void {
  if (room.mbit === 0) return;
  // A packet of loopback's default size would not fit the bucket.
  execFileSync('ip', ['link', 'set', 'lo', 'mtu', '1500']);
  execFileSync(
    'tc',
    `qdisc add dev lo root tbf rate ${room.mbit}mbit burst 16k latency 400ms`.split(' '),
  );
}

function usage(): PhaseResult['figures'] {
  return { s: performance.now() / 1_000, MB: loopbackBytes() / 1e6, packets: loopbackPackets() };
}

/** Returns whether the phase has ended in time. */
async function measure(phase: string, work: () => Promise<void>): Promise<boolean> {
  const before = { ...(await members.counts()), ...usage() };
  const hasEnded = await Promise.race([work().then(() => true), wait(limitMs, false)]);
  const after = Object.entries({ ...usage(), ...(await members.counts()) });
  const figures = Object.fromEntries(after.map(([name, n]) => [name, n - (before[name] ?? 0)]));
  console.log(JSON.stringify({ phase, hasEnded, figures } satisfies PhaseResult));
  return hasEnded;
}

async function visit(): Promise<void> {
  const peers = members instanceof LockstepMembers ? members : null;
  if (room.upTo !== 'catch-up') limitRate();
  await peers?.found();
  if (!(await measure('join', () => members.join()))) return;
  if (peers !== null && !(await measure('settle', () => peers.settle()))) return;
  if (room.upTo === 'join') return;
  if (room.upTo === 'catch-up') return visitNewcomer(must(peers, 'etcd has no such room'));
  await wait(restMs);
  if (!(await measure('failover', () => members.failover())) || room.upTo === 'failover') return;
  await wait(restMs);
  await measure('burst', () => members.burst(texts));
}

/** The rate is limited only once the history is written. */
async function visitNewcomer(peers: LockstepMembers): Promise<void> {
  if (!(await measure('history', () => peers.burst(texts)))) return;
  limitRate();
  await wait(restMs);
  await measure('catch-up', () => peers.catchUp());
}

const interrupted = new Promise((resolve) =>
  process.once('SIGINT', resolve).once('SIGTERM', resolve),
);
try {
  await Promise.race([visit(), interrupted]);
} finally {
  await members.close();
}
process.exit(0);
