import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, type IncomingHttpHeaders, request, type RequestOptions } from 'node:http';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { ok } from '../../../shared/util/result.ts';
import { knockFrame } from '../../peer/network/connection/handshake.ts';
import { PAGE_CONNECTION_LIMITS, IDLE_TIMEOUT_MS } from '../../peer/network/limits.ts';
import type { Channel } from '../../peer/network/transport.ts';
import { describeTransportContract } from '../../peer/platform/network.acceptance.ts';
import { createLogger } from '../logger.ts';
import { PageHost, type PageServices } from './page-host.ts';
import type { PageRoute } from './page-route.ts';
import { PageServer } from './page-server.ts';
import { pageTransport } from './testing/page-transport.ts';

const HOST = '127.0.0.1';
const SCRIPT = 'console.log(1);'.repeat(1_000);
const logger = createLogger({ level: 'silent' });
const root = mkdtempSync(join(tmpdir(), 'lockstep-pages-'));
const folder = join(root, 'web');
mkdirSync(join(folder, 'assets'), { recursive: true });
for (const name of ['index.html', 'assets/a.js', 'assets/a.js.map', '.hidden.js', '../secret.js']) {
  writeFileSync(join(folder, name), name === 'assets/a.js' ? SCRIPT : name);
}
const BUILT_COPY = brotliCompressSync('as the build has compressed it');
writeFileSync(join(folder, 'assets/b.js'), SCRIPT);
writeFileSync(join(folder, 'assets/b.js.br'), BUILT_COPY);
afterAll(() => rmSync(root, { recursive: true }));

async function serve(publicOrigin: string | null = null, services?: PageServices) {
  const pages = new PageHost({ folder, publicOrigin, logger, services });
  const port = await pages.start({ host: HOST, port: 0 });
  if (!port.ok) throw new Error(port.error.why);
  onTestFinished(() => pages.close());
  return { pages, port: port.value };
}

function get(port: number, path: string, options: RequestOptions = {}) {
  type Reply = { status: number | undefined; headers: IncomingHttpHeaders; body: Buffer };
  return new Promise<Reply>((resolve, reject) => {
    request({ host: HOST, port, path, agent: false, ...options }, (response) => {
      const { headers, statusCode: status } = response;
      resolve(
        response.toArray().then((parts) => ({ status, headers, body: Buffer.concat(parts) })),
      );
    })
      .on('error', reject)
      .end();
  });
}

function opens(port: number, headers: Record<string, string>, path = '/peer'): Promise<boolean> {
  const socket = new WebSocket(`ws://${HOST}:${port}${path}`, { headers });
  onTestFinished(() => socket.terminate());
  return new Promise((resolve) => {
    socket.on('open', () => resolve(true)).on('error', () => resolve(false));
  });
}

/** Dials as a browser does, and sends the KNOCK of the group with this key. */
async function knock(port: number, key: Uint8Array, localAddress?: string): Promise<Channel> {
  const at = { host: HOST, port };
  const channel = await pageTransport(at, localAddress).dial(at);
  if (!channel.ok) throw new Error(channel.error.why);
  channel.value.stream.write(knockFrame([key], 'dialler', channel.value.binding));
  return channel.value;
}

function attachGroup(pages: PageHost, fill: number) {
  const key = new Uint8Array(16).fill(fill);
  const channels: Channel[] = [];
  const detach = pages.attach({
    keys: () => Promise.resolve([key]),
    accepted: (channel) => channels.push(channel),
  });
  return { channels, detach, key };
}

describe('the WebSocket transport', () => {
  describeTransportContract(() => {
    const browser = pageTransport({ host: HOST, port: 1 });
    let server: PageServer | null = null;
    return {
      async listen(at, owner) {
        server = new PageServer({ at, files: new Map(), publicOrigin: null, owner });
        const port = await server.listen();
        return port.ok ? ok({ host: at.host, port: port.value, address: '' }) : port;
      },
      dial: (to) => browser.dial(to),
      close: async () => void (await Promise.all([browser.close(), server?.close()])),
    };
  });

  test('drops its connection when the page wakes up, so that the peer redials', async () => {
    const { pages, port } = await serve();
    const at = { host: HOST, port };
    const browser = pageTransport(at);
    onTestFinished(() => browser.close());
    await browser.listen(at, {} as never);
    const channel = await browser.dial(at);
    if (!channel.ok) throw new Error(channel.error.why);
    const { binding, stream } = channel.value;
    const group = attachGroup(pages, 1);
    stream.write(knockFrame([group.key], 'dialler', binding));
    await expect.poll(() => group.channels.length).toBe(1);
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 2 * IDLE_TIMEOUT_MS });
    onTestFinished(() => void vi.useRealTimers());
    await new Promise<void>((resolve) => stream.once('close', resolve));
    expect(stream.destroyed).toBe(true);
  });
});

describe('the page server', () => {
  test('serves the page compressed, under a strict policy, and lets browsers cache it', async () => {
    const { pages, port } = await serve();
    expect(pages.url).toBe(`http://${HOST}:${port}/`);
    const page = await get(port, '/');
    expect(page.body.toString()).toBe('index.html');
    expect(page.headers['content-security-policy']).toMatch(/^default-src 'none'; /);
    expect(page.headers['content-security-policy']).not.toMatch(/\*|'unsafe-/);
    const script = await get(port, '/assets/a.js', {
      headers: { 'accept-encoding': 'gzip, deflate' },
    });
    expect(gunzipSync(script.body).toString()).toBe(SCRIPT);
    const smaller = await get(port, '/assets/a.js', { headers: { 'accept-encoding': 'gzip, br' } });
    expect(smaller.headers['content-encoding']).toBe('br');
    expect(brotliDecompressSync(smaller.body).toString()).toBe(SCRIPT);
    const built = await get(port, '/assets/b.js', { headers: { 'accept-encoding': 'br' } });
    expect(built.body).toEqual(BUILT_COPY);
    expect(page.headers['cache-control']).toBe('no-cache');
    expect(script.headers['cache-control']).toBe('max-age=600');
    const headers = { 'if-none-match': script.headers.etag };
    expect((await get(port, '/assets/a.js', { headers })).status).toBe(304);
    for (const path of ['/join/', '/app/'])
      expect((await get(port, path)).headers.location).toBe('/');
  });

  test.each([
    '/../secret.js',
    '/%2e%2e/secret.js',
    '/assets/../../secret.js',
    '/assets/a.js.map',
    '/.hidden.js',
    '/assets/',
    '/%',
  ])('has no file at %s', async (path) => {
    expect((await get((await serve()).port, path)).status).toBe(404);
  });

  test('answers only GET and HEAD, and only under its own names', async () => {
    const { port } = await serve();
    expect((await get(port, '/', { method: 'POST' })).status).toBe(405);
    for (const host of ['example.org', '127.example.org', `a@${HOST}`, `${HOST}; script-src *`]) {
      expect((await get(port, '/', { headers: { host } })).status).toBe(421);
    }
  });

  test('opens a WebSocket for its own page only', async () => {
    const { port } = await serve();
    const origin = `http://${HOST}:${port}`;
    expect(await opens(port, { origin })).toBe(true);
    expect(await opens(port, { origin }, '/other')).toBe(false);
    expect(await opens(port, {})).toBe(false);
    expect(await opens(port, { origin: `http://${HOST}:1` })).toBe(false);
    expect(await opens(port, { origin: 'http://example.org', host: 'example.org' })).toBe(false);
  });

  test('works behind a proxy, whether that passes `Host` on or not', async () => {
    const origin = 'https://chat.example.org';
    const { pages, port } = await serve(origin);
    expect(pages.url).toBe(`${origin}/`);
    expect(await opens(port, { origin })).toBe(true);
    expect(await opens(port, { origin, host: 'chat.example.org' })).toBe(true);
    const { headers } = await get(port, '/');
    expect(headers['content-security-policy']).toContain('wss://chat.example.org;');
  });

  test('hands each channel to the group of its KNOCK, and answers no other', async () => {
    const { pages, port } = await serve();
    const [first, second, left] = [1, 2, 3].map((fill) => attachGroup(pages, fill));
    left!.detach();
    const { binding } = await knock(port, first!.key);
    await expect.poll(() => first!.channels.map((each) => each.binding)).toEqual([binding]);
    for (const key of [left!.key, new Uint8Array(16)]) {
      const { stream } = await knock(port, key);
      let received = 0;
      stream.on('data', (chunk) => (received += chunk.length));
      await expect.poll(() => stream.closed).toBe(true);
      expect(received).toBe(0);
    }
    expect([second!.channels, left!.channels]).toEqual([[], []]);
  });

  // Only Linux has all of 127.0.0.0/8.
  test.each(process.platform === 'linux' ? [1, 30] : [1])(
    'lets thirty phones in at once from %i addresses, with six connections each',
    async (addresses) => {
      const { pages, port } = await serve();
      const group = attachGroup(pages, 1);
      const agent = new Agent({ keepAlive: true });
      onTestFinished(() => agent.destroy());
      const phones = Array.from({ length: 30 }, async (_, i) => {
        const localAddress = `127.0.0.${1 + (i % addresses)}`;
        const loads = Array.from({ length: 6 }, () => get(port, '/', { agent, localAddress }));
        for (const { status } of await Promise.all(loads)) expect(status).toBe(200);
        await knock(port, group.key, localAddress);
      });
      await Promise.all(phones);
      await expect.poll(() => group.channels.length).toBe(30);
    },
  );

  test('closes the oldest idle connection of a source that has too many', async () => {
    const { port } = await serve();
    const sockets: Socket[] = [];
    for (let i = 0; i < PAGE_CONNECTION_LIMITS.atOncePerSource; i++) {
      const socket = connect(port, HOST).on('error', () => undefined);
      await new Promise((resolve) => socket.resume().once('connect', resolve));
      sockets.push(socket);
    }
    expect((await get(port, '/')).status).toBe(200);
    await expect.poll(() => sockets[0]!.destroyed).toBe(true);
    expect(sockets.filter(({ destroyed }) => destroyed)).toHaveLength(1);
  });

  test('closes a connection that pipelines requests, before it parses them', async () => {
    const { port } = await serve();
    const socket = connect(port, HOST).on('error', () => undefined);
    onTestFinished(() => void socket.destroy());
    socket.write(`GET /none HTTP/1.1\r\nHost: ${HOST}\r\n\r\n`.repeat(1_000));
    const outcome = new Promise((resolve) => {
      socket.once('data', () => resolve('answered')).once('close', () => resolve('closed'));
    });
    expect(await outcome).toBe('closed');
    expect((await get(port, '/')).status).toBe(200);
  });

  test('keeps a connection for the next request, but reads no body', async () => {
    const { port } = await serve();
    const socket = connect(port, HOST).on('error', () => undefined);
    onTestFinished(() => void socket.destroy());
    const ask = async (header: string) => {
      socket.write(`HEAD / HTTP/1.1\r\nHost: ${HOST}\r\n${header}\r\n`);
      return String(await once(socket, 'data'));
    };
    expect(await ask('')).toMatch(/^HTTP\/1.1 200/);
    expect(await ask('Content-Length: 0\r\n')).toMatch(/^HTTP\/1.1 200/);
    expect(await ask('Content-Length: 1000000000\r\n')).toMatch(/^HTTP\/1.1 413/);
    await expect.poll(() => socket.destroyed).toBe(true);
  });

  test('says why it cannot start', async () => {
    const { port } = await serve();
    const start = (from: string) =>
      new PageHost({ folder: from, publicOrigin: null, logger }).start({ host: HOST, port });
    expect(await start(folder)).toMatchObject({ error: { kind: 'port-in-use' } });
    expect(await start(join(root, 'none'))).toMatchObject({ error: { kind: 'no-page' } });
  });
});

test('a page that is still being built is served once it is whole', async () => {
  const unbuilt = join(root, 'unbuilt');
  const pages = new PageHost({ folder: unbuilt, mayBeUnbuilt: true, publicOrigin: null, logger });
  onTestFinished(() => pages.close());
  const started = pages.start({ host: HOST, port: 0 });
  // This start takes as long as the other would without waiting.
  await serve();
  mkdirSync(unbuilt);
  for (const name of ['index.html', '.built-from']) writeFileSync(join(unbuilt, name), name);
  expect(await get((await started).value, '/')).toMatchObject({ status: 200 });
});

test('an invitation whose # was percent-encoded is redirected to the page', async () => {
  const { headers } = await get((await serve()).port, '/join/%23lockstep://join?invite=x');
  expect(headers.location).toBe('/#lockstep://join?invite=x');
});

describe('with routes, behind a proxy', () => {
  const serveRoute = (route: PageRoute) => serve(null, { routes: [route], settings: () => ({}) });

  test('the proxy may send any `Host`, but only the public page opens /peer', async () => {
    const [origin, host] = ['https://chat.example.org', 'lockstep:8601'];
    const { port } = await serve(origin, { routes: [], settings: () => ({}) });
    expect((await get(port, '/', { headers: { host } })).status).toBe(200);
    expect(await opens(port, { host, origin })).toBe(true);
    expect(await opens(port, { host, origin: `http://${host}` })).toBe(false);
  });

  test('one connection carries the bodies of several clients', async () => {
    const sockets = new Set();
    const { port } = await serveRoute({
      answer(incoming, response, client) {
        sockets.add(incoming.socket);
        void text(incoming).then((body) => response.end(`${client} ${body.length}`));
        return true;
      },
    });
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    onTestFinished(() => agent.destroy());
    for (const client of ['192.0.2.1', '192.0.2.2']) {
      const headers = { 'x-forwarded-for': client };
      const upload = request({ host: HOST, port, method: 'PUT', agent, headers });
      const [response] = await once(upload.end('\n'.repeat(1e6)), 'response');
      expect(await text(response)).toBe(`${client} 1000000`);
    }
    expect(sockets.size).toBe(1);
  });

  test('thirty phones behind one address have twenty requests each under way, and join', async () => {
    const waiting: (() => void)[] = [];
    const { pages, port } = await serveRoute({
      answer(_incoming, response) {
        if (waiting.push(() => response.end()) === 600) for (const end of waiting) end();
        return true;
      },
    });
    const group = attachGroup(pages, 1);
    const replies = await Promise.all(Array.from({ length: 600 }, () => get(port, '/')));
    expect(new Set(replies.map(({ status }) => status))).toEqual(new Set([200]));
    await Promise.all(Array.from({ length: 30 }, () => knock(port, group.key)));
    await expect.poll(() => group.channels.length).toBe(30);
  });

  test('the limits of /peer count the forwarded address', async () => {
    const enter = vi.fn<() => null>(() => null);
    const at = { host: HOST, port: 0 };
    const server = new PageServer({
      at,
      files: new Map(),
      publicOrigin: null,
      owner: { enter },
      routes: [],
    });
    const port = (await server.listen()).value;
    onTestFinished(() => server.close());
    await opens(port, { origin: `http://${HOST}:${port}`, 'x-forwarded-for': '192.0.2.1' });
    expect(enter).toHaveBeenCalledWith('192.0.2.1', expect.any(Function));
  });
});
