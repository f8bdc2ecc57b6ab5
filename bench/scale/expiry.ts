/**
 * `npx node bench/scale/expiry.ts`: what disappearing messages cost, for peers in this process. It measures processor time, so a busy
 * machine distorts it little. Options: --messages N, --runs N, --only NAME.
 *
 *     throughput   messages per second of processor time among three peers, without and with a timer, in turns
 *     at-once      the longest task of the event loop while all messages expire at once
 */
import '../set-up.ts';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { isErased } from '../../shared/record/record.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { inviteLinkOf, startPeer } from '../local-peer.ts';
import { textOf } from '../measure.ts';
import { readBenchOptions } from '../options.ts';
import { scratchFolder } from '../scratch.ts';

const IN_FLIGHT = 2_000;
const WARM_UP_RUNS = 3;
/** The store purges its WAL within this time of the last erasure. */
const PURGE_MS = 1_000;

const { messages, runs, selected } = readBenchOptions({
  counts: { messages: 100_000, runs: 20 },
  parts: ['throughput', 'at-once'],
});

async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await sleep(5);
}

function msOf({ system, user }: NodeJS.CpuUsage): number {
  return (system + user) / 1_000;
}

async function openGroup(size: number): Promise<readonly [Peer, ...Peer[]]> {
  const home = scratchFolder();
  const founder = await startPeer({ id: size, data: join(home, 'founder') });
  await until(() => founder.status().commit > 0);
  const peers: [Peer, ...Peer[]] = [founder];
  for (let id = 1; id < size; id++) {
    const inviteLink = await inviteLinkOf(founder, 1);
    peers.push(await startPeer({ id, data: join(home, `${id}`), inviteLink }));
    await until(() => founder.status().voters.length === peers.length);
  }
  return peers;
}

/** Resolves with the processor time of all threads until every peer has the messages as final. */
async function send(
  peers: readonly [Peer, ...Peer[]],
  seconds: number,
  count: number,
): Promise<number> {
  const [author] = peers;
  await author.expiries.setLifetime({ seconds });
  await until(() => author.status().pendingCount === 0);
  const [{ commit }, before] = [author.status(), process.cpuUsage()];
  for (let sent = 0; sent < count;) {
    for (const end = Math.min(count, sent + IN_FLIGHT); sent < end; sent++)
      author.messages.enqueueText({ text: textOf(sent) }, () => undefined);
    await until(() => peers.every((peer) => peer.status().commit >= commit + sent));
  }
  return msOf(process.cpuUsage(before));
}

async function measureThroughput(): Promise<void> {
  const peers = await openGroup(3);
  // A peer that has never seen an expiry takes a shorter path.
  const plainPeers = await openGroup(3);
  const count = Math.ceil(messages / runs);
  let [plainMs, timedMs] = [0, 0];
  for (let run = -WARM_UP_RUNS; run < runs; run++) {
    if (run === 0) [plainMs, timedMs] = [0, 0];
    plainMs += await send(plainPeers, 0, count);
    timedMs += await send(peers, DAY_MS / 1_000, count);
  }
  const rateOf = (ms: number): string => ((1_000 * count * runs) / ms).toFixed(0);
  console.log(`without a timer   ${rateOf(plainMs)} messages per second of processor time`);
  console.log(`with a timer      ${rateOf(timedMs)}, ${(plainMs / timedMs).toFixed(2)} of that`);
  await Promise.all([...peers, ...plainPeers].map((peer) => peer.close()));
}

async function measureAtOnce(): Promise<void> {
  const peers = await openGroup(1);
  const [peer] = peers;
  await send(peers, DAY_MS / 1_000, messages);
  const { commit } = peer.status();
  const delay = monitorEventLoopDelay({ resolution: 1 });
  let [last, longestMs] = [process.threadCpuUsage(), 0];
  const sampler = setInterval(() => {
    longestMs = Math.max(longestMs, msOf(process.threadCpuUsage(last)));
    last = process.threadCpuUsage();
  }, 1);
  delay.enable();
  // The storage worker keeps its own clock, and so reads a record whole until it is erased.
  const { now } = Date;
  Date.now = () => now() + 2 * DAY_MS;
  const [begun, before] = [performance.now(), process.cpuUsage()];
  const isGone = async (): Promise<boolean> =>
    isErased(must((await peer.history.entries(commit, 1))[0], 'the last message').body);
  while (!(await isGone())) await sleep(50);
  const [tookMs, cpuMs] = [performance.now() - begun, msOf(process.cpuUsage(before))];
  await sleep(PURGE_MS);
  clearInterval(sampler);
  delay.disable();
  console.log(
    `${messages} erased after ${tookMs.toFixed(0)} ms, with ${cpuMs.toFixed(0)} ms of processor time`,
  );
  console.log(`longest task      ${longestMs.toFixed(1)} ms of processor time`);
  console.log(`longest delay     ${(delay.max / 1e6).toFixed(1)} ms`);
  console.log(`entries added     ${peer.status().commit - commit}`);
  await peer.close();
  Date.now = now;
}

if (selected('throughput')) await measureThroughput();
if (selected('at-once')) await measureAtOnce();
