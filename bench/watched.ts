/**
 * The CPU cost of tracing for the inspector: `npx node bench/watched.ts [--pairs 15] [--messages 10000]`. One peer runs
 * in this process, as in the app, and two in other processes. It sends with tracing alternately on and off, and
 * compares its own CPU time. Trace events are serialised as they would be for the window.
 */
import './set-up.ts';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { serialize } from 'node:v8';
import { Cluster } from '../e2e/processes/cluster.ts';
import { recordTrace } from '../main/app/inspector/trace-recording.ts';
import type { Peer } from '../main/peer/assembly/peer.ts';
import type { PeerTraceListener } from '../main/peer/runtime/tracer.ts';
import { drain, percentilesOf, textOf } from './measure.ts';
import { inviteLinkOf, startPeer } from './local-peer.ts';
import { readBenchOptions } from './options.ts';
import { scratchFolder } from './scratch.ts';

const { messages, pairs } = readBenchOptions({ counts: { pairs: 15, messages: 10_000 } });

const ID = 103;

let onFinal = (_count: number): void => undefined;

/** Sends with at most `inFlight` messages pending. Resolves with this process's CPU time in ms per 1,000 messages. */
async function send(peer: Peer, total: number, inFlight: number): Promise<number> {
  const before = process.cpuUsage();
  let sent = 0;
  let final = 0;
  const topUp = (): void => {
    while (sent < total && sent - final < inFlight) {
      sent += 1;
      peer.messages.enqueueText({ text: textOf(sent) }, () => {});
    }
  };
  await new Promise<void>((resolve) => {
    onFinal = (count) => {
      final += count;
      if (final >= total) resolve();
      else topUp();
    };
    topUp();
  });
  const { system, user } = process.cpuUsage(before);
  return (system + user) / total;
}

/** Subscribes to trace events as an inspector window does, until the returned function is called. */
function startTracing(peer: Peer): () => void {
  const stop = (): void => peer.setTraceListener(null);
  const scene = {
    watched: [ID],
    reorderDelayMs: () => 0,
    begin: (listener: PeerTraceListener) => peer.setTraceListener(listener),
  };
  const recording = recordTrace(
    { ...scene, pause: stop, end: () => Promise.resolve(stop()) },
    (fresh) => void serialize(fresh),
  );
  return () => void recording.end();
}

async function compare(peer: Peer, what: string, total: number, inFlight: number): Promise<void> {
  const found = { closed: [] as number[], open: [] as number[] };
  await send(peer, total, inFlight);
  for (let pair = 0; pair < pairs; pair++) {
    for (const isOpen of pair % 2 === 0 ? [false, true] : [true, false]) {
      const stop = isOpen ? startTracing(peer) : () => undefined;
      found[isOpen ? 'open' : 'closed'].push(await send(peer, total, inFlight));
      stop();
      await wait(50);
    }
  }
  const ratios = found.open.map((ms, pair) => ms / (found.closed[pair] ?? Number.NaN));
  const [closed, open, ratio] = [found.closed, found.open, ratios].map(
    (all) => percentilesOf(all).p50,
  );
  console.log(
    `${what}: ${closed?.toFixed(1)} ms per 1,000 messages, ${open?.toFixed(1)} ms with an inspector, ratio ${ratio?.toFixed(3)}`,
  );
}

const folder = scratchFolder();
const cluster = new Cluster();
const peer = await startPeer({ data: join(folder, 'data'), id: ID }, (event) => {
  if (event.kind === 'final')
    onFinal(event.entries.filter(({ kind }) => kind === 'message').length);
});
try {
  const link = await inviteLinkOf(peer, 0);
  for (const id of [101, 102]) {
    const other = await cluster.startPeer(id, [], { joinBy: ['--invite', link] });
    await other.statusWhere('a voter', ({ voters }) => voters.includes(id));
    drain(other);
  }
  await compare(peer, '1,000 in flight', messages, 1_000);
  await compare(peer, 'one at a time', Math.ceil(messages / 20), 1);
} finally {
  await peer.stop();
  await cluster.close();
}
