/** A slow line makes mail slower, never impossible, and is not mistaken for a bad server, nor a bad server for it. */
import { type LineShape, resetLine, slowDownLine } from '../../../../e2e/host/slow-line.ts';
import { startTestFileServer } from '../../../server/testing/test-file-server.ts';
import { sleep } from '../../../util/clock.ts';
import { Uplink } from '../../network/uplink.ts';
import { SILENT, valueOf } from '../../testing/peers.ts';
import { BlossomClient, hashOfPart, probeFileServer } from '../file-servers/blossom-client.ts';
import { createRelayPool } from '../nostr/pool.ts';
import { listen, post } from '../nostr/testing/clients.ts';
import { sendFile } from './testing/blobs.ts';
import { finalTexts, urlsOf, World } from './testing/world.ts';
import { randomBytes } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';

const [SECOND, MINUTE] = [1_000, 60_000];
const PART_BYTES = 1024 * 1024;

function slowLine(shape: LineShape) {
  onTestFinished(resetLine);
  return slowDownLine(shape);
}

/** How long it takes until the condition holds. Fails after `msMax`. */
async function timeUntil(isMet: () => unknown, msMax: number): Promise<number> {
  const start = performance.now();
  while (!(await isMet())) {
    if (performance.now() - start > msMax)
      expect.fail(`not met within ${msMax} ms: ${String(isMet)}`);
    await sleep(SECOND);
  }
  return performance.now() - start;
}

function poolFor(urls: readonly string[]) {
  const pool = createRelayPool({ allowed: urls, logger: SILENT });
  onTestFinished(() => pool.close());
  return pool;
}

function clientFor(urls: readonly string[], uplink = new Uplink()) {
  const client = new BlossomClient(urls, randomBytes(32), () => [], { uplink });
  onTestFinished(() => client.close());
  return client;
}

async function upload(client: BlossomClient, url: string, part = randomBytes(PART_BYTES)) {
  return client.upload(url, await hashOfPart(part), part);
}

const storedBytes = ({ servers }: World) =>
  servers.flatMap(({ blobs }) => [...blobs.values()]).reduce((sum, blob) => sum + blob.length, 0);

test.each([
  [32, 100, [1_000_000]],
  [32, 20_000, [400_000, 400_001, 60_000]],
  [160, 600, [460_000, 460_001, 460_002, 460_003]],
  [4_000, 20_000, [2_500_000, 90_000]],
])(
  'at %d kbit/s and a round trip of %d ms, files of %j bytes arrive, and a text passes them',
  async (kbitPerSecond, roundTripMs, sizes) => {
    const world = await World.withFileServers();
    const spare = await startTestFileServer();
    onTestFinished(() => spare.close());
    world.servers = [...world.servers, spare];
    const [ada, ben] = await world.pairByMail();
    const shaped = slowLine({ kbitPerSecond, roundTripMs });
    const copyMs = (8 * sizes.reduce((a, b) => a + b)) / kbitPerSecond;
    const sender = await ada.start();
    const messages = [];
    for (const size of sizes) messages.push(await sendFile(sender, randomBytes(size)));
    await timeUntil(() => shaped.httpBytes > 0, 15 * roundTripMs + 30 * SECOND);
    const posted = world.watch();
    valueOf(await sender.messages.sendText({ text: 'Platform 7' }));
    await timeUntil(() => posted().length > 0, 3 * roundTripMs + 15 * SECOND);
    const isStored = (message) => sender.files.stateOf(message)?.mail?.kind === 'stored';
    // Two copies, and the read-back of the last part.
    await timeUntil(() => messages.every(isStored), 3.5 * copyMs + 40 * roundTripMs);
    expect(spare.requests).toEqual([]);
    expect(shaped.httpBytes / storedBytes(world)).toBeLessThan(1.3);
    await timeUntil(() => sender.status().mailbox?.unposted === 0, 5 * MINUTE);
    await sender.stop();

    const reader = await ben.start();
    const hasAll = () =>
      messages.every((message, at) => reader.files.stateOf(message)?.localBytes === sizes[at]);
    await timeUntil(hasAll, 1.6 * copyMs + 40 * roundTripMs + MINUTE);
    expect(await finalTexts(reader)).toContain('Platform 7');
  },
);

test('the uploads of several groups take turns, also after the line has turned slow', async () => {
  const { servers } = await World.withFileServers();
  const [urls, uplink] = [urlsOf(servers), new Uplink()];
  const shape = { kbitPerSecond: 100_000, roundTripMs: 20 };
  const shaped = slowLine(shape);
  await upload(clientFor(urls, uplink), urls[0]);
  shape.kbitPerSecond = 32;
  const uploads = [0, 1, 0, 1].map((at) => upload(clientFor(urls, uplink), urls[at]));
  expect(await Promise.all(uploads)).toEqual([null, null, null, null]);
  expect(shaped.httpBytes / (5 * PART_BYTES)).toBeLessThan(1.05);
});

test('a server that judges a token after a slow upload costs one part', async () => {
  const [{ faults, requests, url }] = (await World.withFileServers()).servers;
  faults.buffers = true;
  slowLine({ kbitPerSecond: 32, roundTripMs: 100 });
  const client = clientFor([url]);
  expect([await upload(client, url), await upload(client, url)]).toEqual([null, null]);
  const puts = requests.filter(({ method }) => method === 'PUT');
  expect(puts.map(({ status }) => status)).toEqual([400, 201, 201]);
});

test('a part is not sent again because its read-back has failed', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  const [{ faults, requests }] = world.servers;
  faults.requestsLeft = 1;
  const before = requests.length;
  const peer = await ada.startAndRead();
  const message = await sendFile(peer, randomBytes(90_000));
  await timeUntil(() => requests.length === before + 2, 5 * SECOND);
  faults.requestsLeft = undefined;
  await timeUntil(() => peer.files.stateOf(message)?.mail?.kind === 'stored', MINUTE);
  expect(requests.slice(before).map(({ method }) => method)).toEqual(['PUT', 'GET', 'GET']);
});

test.each([
  [{ stalls: true }, 4, 31],
  [{ bytesPerSecond: 100 }, 16, 555],
])(
  'an upload to a server with %j holds up others for %d s, and ends within %d s',
  async (faults, heldS, endS) => {
    const { servers } = await World.withFileServers();
    Object.assign(servers[0].faults, faults);
    const client = clientFor(urlsOf(servers));
    const start = performance.now();
    const [bad, good] = servers.map(({ url }) => upload(client, url));
    expect(await good).toBeNull();
    expect(performance.now() - start).toBeLessThan(heldS * SECOND);
    expect(await bad).toBe('unreachable');
    expect(performance.now() - start).toBeLessThan(endS * SECOND);
    // The server's throttle sleeps on.
    await sleep('bytesPerSecond' in faults ? 10 * PART_BYTES : 0);
  },
);

test.each([
  [{ stalls: true }, 11],
  [{ bytesPerSecond: 1_700 }, 200],
])('a download from a server with %j ends within %d s', async (faults, endS) => {
  const [server] = (await World.withFileServers()).servers;
  const part = randomBytes(PART_BYTES);
  const hash = await hashOfPart(part);
  server.blobs.set(hash, part);
  Object.assign(server.faults, faults);
  const start = performance.now();
  expect(await clientFor([server.url]).download([server.url], hash)).toBe('unreachable');
  expect(performance.now() - start).toBeLessThan(endS * SECOND);
  await sleep(10 * SECOND);
});

test.each([100, 12_000, 20_000])(
  'at 32 kbit/s and a round trip of %d ms, the largest letters reach five relays and come back',
  async (roundTripMs) => {
    const world = await World.create(5);
    const urls = urlsOf(world.relays);
    slowLine({ kbitPerSecond: 32, roundTripMs });
    const writer = poolFor(urls);
    for (const letter of 'abcde')
      expect((await post(writer, urls, letter.repeat(32_000)))?.storedAt.length).toBeGreaterThan(0);
    expect(
      world.relays.flatMap(({ counters }) => counters.received).reduce((a, b) => a + b),
    ).toBeLessThanOrEqual(10);
    const heard = listen(poolFor(urls), { relays: urls });
    await timeUntil(() => new Set(heard.synced).size === 5, 6 * MINUTE + 15 * roundTripMs);
    expect(heard.texts).toHaveLength(5);
  },
);

test('probes pass on a slow line, once its round trip is known', async () => {
  const { relays, servers } = await World.withFileServers();
  slowLine({ kbitPerSecond: 32, roundTripMs: 20_000 });
  const pool = poolFor(urlsOf(relays));
  const results = [];
  for (let n = 0; n < 3; n++) results.push((await pool.probe(relays[0].url)).result);
  const { url } = servers[0];
  results.push((await probeFileServer(url, [url], [], { uplink: pool.uplink })).result);
  expect(results).toEqual(['unreachable', 'unreachable', 'keeps', 'keeps']);
});

test('a relay that stalls gets more time, but holds up no post and counts as unreachable', async () => {
  const { relays } = await World.create(3);
  const urls = urlsOf(relays);
  relays[0].faults.stall = true;
  const pool = poolFor(urls);
  listen(pool, { relays: urls });
  await sleep(MINUTE);
  for (let n = 0; n < 10; n++) {
    const start = performance.now();
    await post(pool, urls, `text ${n}`);
    expect(performance.now() - start).toBeLessThan(SECOND);
    expect(pool.statusOf(urls[0]).state).toBe('unreachable');
    await sleep(30 * SECOND);
  }
  relays[0].faults.stall = false;
  await timeUntil(() => pool.statusOf(urls[0]).state === 'ok', 3 * MINUTE);
});
