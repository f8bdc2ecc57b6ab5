/**
 * `npx node bench/file-servers.ts` (after `npm run build`): headless peers that are never online together, with two local relays and
 * two local file servers. Measures a file of 25 MB in turns with a bare HTTP upload and download, and a newcomer's history.
 * Options: --only file|history.
 */
import './set-up.ts';
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from '../e2e/processes/cluster.ts';
import { mailboxOf } from '../e2e/processes/fixtures/mailbox.ts';
import type { PeerProcess } from '../e2e/processes/peer-process.ts';
import { hashOfPart } from '../main/peer/mailbox/file-servers/blossom-client.ts';
import { randomSigner, signEvent } from '../main/peer/mailbox/nostr/event.ts';
import { startTestFileServer } from '../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../main/server/testing/test-relay.ts';
import { assert } from '../shared/util/assert.ts';
import { percentilesOf, throughput } from './measure.ts';
import { readBenchOptions } from './options.ts';
import { untilBothHaveMailKeys } from './mail/mail-keys.ts';

const FILE_BYTES = 25_000_000;
const PAIRS = 3;
const TIMEOUT_MS = 300_000;

const { selected } = readBenchOptions({ parts: ['file', 'history'] });
const relays = await Promise.all([startTestRelay(), startTestRelay()]);
const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
try {
  if (selected('file'))
    for (const mbits of [50, Infinity]) await inGroup((group) => measureFile(group, mbits));
  if (selected('history'))
    for (const total of [10_000, 100_000]) await inGroup((group) => measureHistory(group, total));
} finally {
  await Promise.all([...relays, ...servers].map(({ close }) => close()));
}

async function inGroup(measure: (group: Cluster) => Promise<void>): Promise<void> {
  const group = new Cluster([
    ...relays.flatMap(({ url }) => ['--mailbox', url]),
    ...servers.flatMap(({ url }) => ['--file-server', url]),
  ]);
  try {
    await measure(group);
  } finally {
    await group.close();
  }
}

/** The seconds until `isDone`, and by how many MB the peer's memory has grown at most. */
async function costOf(
  peer: PeerProcess,
  isDone: () => boolean,
): Promise<{ s: number; mb: number }> {
  const begun = performance.now();
  const before = peer.residentMb;
  let mb = 0;
  const sampler = setInterval(() => (mb = Math.max(mb, peer.residentMb - before)), 50);
  await peer.until('done', isDone, TIMEOUT_MS).finally(() => clearInterval(sampler));
  return { s: (performance.now() - begun) / 1_000, mb };
}

function lastFileOf(
  peer: PeerProcess,
  digest?: string,
): { here?: number; digest?: string; mail?: { copies?: number } } {
  const files = peer.events.filter((event) => event.event === 'file');
  return files.findLast((event) => digest === undefined || event.digest === digest) ?? {};
}

async function quitWhenIdle(peer: PeerProcess): Promise<void> {
  await peer.statusWhere('idle', (status) => {
    const mailbox = mailboxOf(status);
    return mailbox?.unposted === 0 && mailbox.isTransferring !== true;
  });
  await peer.quit();
}

async function bareSeconds(body: Buffer<ArrayBuffer>): Promise<number> {
  const { url } = servers[0];
  const x = await hashOfPart(body);
  const tags = Object.entries({ t: 'upload', x, expiration: String(2 ** 32) });
  const nowS = Math.floor(Date.now() / 1_000);
  const event = JSON.stringify(
    signEvent({ kind: 24_242, created_at: nowS, tags, content: 'bare' }, randomSigner()),
  );
  const Authorization = `Nostr ${btoa(event.padEnd(Math.ceil(event.length / 3) * 3))}`;
  const begun = performance.now();
  await fetch(`${url}/upload`, { method: 'PUT', body, headers: { Authorization, 'X-SHA-256': x } });
  const back = await (await fetch(`${url}/${x}`)).arrayBuffer();
  assert(back.byteLength === body.length, 'the server has taken it');
  return (performance.now() - begun) / 1_000;
}

async function measureFile(group: Cluster, mbits: number): Promise<void> {
  for (const { faults } of servers) faults.bytesPerSecond = mbits * 125_000;
  for (const id of [2, 1]) await group.startPeer(id);
  await untilBothHaveMailKeys(group);
  await group.settled();
  await Promise.all(group.running().map((peer) => peer.quit()));
  const turns: Record<string, number>[] = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    const bytes = randomBytes(FILE_BYTES);
    const file = join(group.dataOf(2), 'film');
    writeFileSync(file, bytes);
    const sender = await group.startPeer(2, [], { joinBy: [] });
    await sender.statusWhere('it leads', ({ established }) => established);
    const isNew = (): boolean => lastFileOf(sender).mail?.copies === 0;
    sender.send({ cmd: 'send', file });
    let digest: string | undefined;
    const copies = (count: number) =>
      costOf(sender, () => {
        digest ??= isNew() ? lastFileOf(sender).digest : undefined;
        return (lastFileOf(sender, digest ?? '').mail?.copies ?? 0) >= count;
      });
    const [firstCopy, bothCopies] = await Promise.all([copies(1), copies(2)]);
    await quitWhenIdle(sender);
    const reader = await group.startPeer(1, [], { joinBy: [] });
    await reader.until('the message', () => lastFileOf(reader, digest).here !== undefined);
    const down = await costOf(reader, () => lastFileOf(reader, digest).here === FILE_BYTES);
    await quitWhenIdle(reader);
    const bare = await bareSeconds(bytes);
    turns.push({
      'bare, s': bare,
      'first copy and download, ratio': (firstCopy.s + down.s) / bare,
      'both copies and download, ratio': (bothCopies.s + down.s) / bare,
      'extra memory of the sender, MB': bothCopies.mb,
      'extra memory of the reader, MB': down.mb,
    });
  }
  for (const name of Object.keys(turns[0] ?? {})) {
    const { p50 } = percentilesOf(turns.map((turn) => turn[name] ?? Number.NaN));
    console.log(`${mbits} Mbit/s, ${name}: ${p50.toFixed(2)}`);
  }
}

async function measureHistory(group: Cluster, total: number): Promise<void> {
  for (const { blobs } of servers) blobs.clear();
  const writer = await group.startPeer(2);
  const joinBy = ['--invite', await writer.invite({ uses: 1 })];
  await throughput(writer, { total, inFlight: 1_000 });
  await writer.quit();
  const asking = group.spawnPeer(1, [], { joinBy });
  await asking.statusWhere(
    'the request waits',
    (status) => mailboxOf(status)?.isRequestPosted === true,
  );
  await asking.quit();
  const host = await group.startPeer(2, [], { joinBy: [] });
  const begun = performance.now();
  await host.statusWhere('the upload', () => servers[1].blobs.size > 0);
  await quitWhenIdle(host);
  const sent = (performance.now() - begun) / 1_000;
  const newcomer = await group.startPeer(1, [], { joinBy });
  const { mb, s } = await costOf(newcomer, () => newcomer.final.length >= total);
  const parts = servers[0].blobs.size;
  console.log(
    `${total} messages, ${parts} parts: admitted and uploaded in ${sent.toFixed(1)} s, loaded in ${s.toFixed(1)} s with ${mb.toFixed(0)} MB more`,
  );
}
