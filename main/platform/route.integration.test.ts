/** Relays, file servers and pushes behind a proxy that alone can resolve outside names. */
import { httpRequest } from './http.ts';
import { createCertificate } from './network/certificate.ts';
import { proxyFor, setSystemProxyResolver } from './proxy.ts';
import { routeTo } from './route.ts';
import { postPushes } from './web-push/transport.ts';
import { webSockets } from './websocket.ts';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocketServer } from 'ws';

vi.mock('node:dns/promises', () => ({
  lookup: async (host) => {
    if (host !== 'inside.test') throw new Error('ENOTFOUND');
    return [{ address: '127.0.0.1', family: 4 }];
  },
}));

afterEach(() => {
  vi.unstubAllEnvs();
  setSystemProxyResolver(null);
});

/** Answers each CONNECT with `status`, or never. Every tunnel ends at the same server. */
async function startProxy(status: number | null) {
  // Like Cloudflare, it refuses a request without a User-Agent.
  const isNamed = ({ headers }) => 'user-agent' in headers;
  const server = createSecureServer(createCertificate(), (request, response) =>
    response.writeHead(isNamed(request) ? 200 : 403).end(),
  );
  new WebSocketServer({ server, verifyClient: ({ req }) => isNamed(req) }).on(
    'connection',
    (socket) => socket.close(),
  );
  const asked = [];
  const proxy = createServer().on('connect', ({ url }, socket) => {
    asked.push({ url, socket });
    socket.on('error', () => undefined).on('end', () => socket.destroy());
    if (status !== null) socket.write(`HTTP/1.1 ${status} Status\r\n\r\n`);
    if (status === 200)
      pipeline(socket, connect(server.address().port, '127.0.0.1'), socket, () => undefined);
    else socket.resume();
  });
  for (const one of [server, proxy]) {
    await once(one.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(async () => void (await once(one.close(), 'close')));
  }
  vi.stubEnv('https_proxy', `http://127.0.0.1:${proxy.address().port}`);
  return asked;
}

const OPTIONS = { isPublicOnly: true, messageBytesMax: 100, responseBytesMax: 100, method: 'GET' };

function contactAll() {
  const push = { endpoint: 'https://push.test/a', authorization: 'a', body: '', topic: 't' };
  const { signal } = new AbortController();
  return Promise.all([
    new Promise((ended) => {
      webSockets.connect('wss://relay.test', OPTIONS, { opened: () => ended('open'), ended });
    }),
    httpRequest({ ...OPTIONS, url: 'https://files.test', signal }),
    postPushes([push], 'https://push.test').then(({ statuses }) => statuses[0]),
  ]);
}

test('all three go through the proxy, and still check the certificate', async () => {
  const asked = await startProxy(200);
  expect(await contactAll()).toEqual(['lost', 'certificate', 'unreachable']);
  expect(new Set(asked.map(({ url }) => url))).toEqual(
    new Set(['files.test:443', 'push.test:443', 'relay.test:443']),
  );
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  expect(await contactAll()).toMatchObject(['open', { status: 200 }, 200]);
});

test('a refusal of the proxy is not taken for the server’s answer', async () => {
  const asked = await startProxy(404);
  expect(await contactAll()).toEqual(['lost', 'lost', 'unreachable']);
  expect(asked).toHaveLength(3);
});

test('giving up closes the connections to a silent proxy', async () => {
  const asked = await startProxy(null);
  const abort = new AbortController();
  const client = webSockets.connect('wss://relay.test', OPTIONS, {});
  const outcome = httpRequest({ ...OPTIONS, url: 'https://files.test', signal: abort.signal });
  await expect.poll(() => asked.length).toBe(2);
  client.close();
  abort.abort();
  expect(await outcome).toBe('lost');
  await expect.poll(() => asked.map(({ socket }) => socket.destroyed)).toEqual([true, true]);
});

test.each([
  'wss://127.1',
  'wss://[::1]',
  'wss://inside.test',
  'wss://nas',
  'wss://relay.test:8443',
  'wss://nas.lan',
  'ws://a.test',
])('%s never gets to the proxy: it is refused, or direct if the user has named it', async (url) => {
  await startProxy(200);
  expect(await routeTo(new URL(url), 'wss:', { isPublicOnly: true })).toBeNull();
  expect(await routeTo(new URL(url), 'wss:', { isPublicOnly: false })).toEqual({});
});

test.each([
  [{}, 'PROXY a:1; DIRECT', 'http://a:1'],
  [{}, 'SOCKS5 s:1;HTTPS a:1', 'https://a:1'],
  [{}, 'DIRECT; PROXY a:1', null],
  [{ HTTPS_PROXY: 'b:2' }, 'PROXY a:1', 'http://b:2'],
  [{ https_proxy: 'http://b:2', no_proxy: 'x, .test' }, 'PROXY a:1', null],
  [{ https_proxy: 'socks5://b:2' }, 'DIRECT', null],
])('with %j and the system’s %j, the proxy is %s', async (env, system, proxy) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  setSystemProxyResolver(async () => system);
  expect(await proxyFor('relay.test')).toBe(proxy);
});
