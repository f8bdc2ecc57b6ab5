import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as transport from '../platform/web-push/transport.ts';
import { forwarderRoute } from './forwarder-route.ts';

vi.mock('node:dns/promises', () => ({ lookup: () => Promise.reject(new Error('ENOTFOUND')) }));

async function listen(handler) {
  const server = createServer(handler);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => new Promise((done) => server.close(done).closeAllConnections()));
  return { server, origin: `http://127.0.0.1:${server.address().port}` };
}

async function start() {
  const route = forwarderRoute();
  const { origin, server } = await listen((incoming, response) =>
    route.answer!(incoming, response, String(incoming.headers['from'])),
  );
  const begin = (from: string) =>
    request(`${origin}/push`, { method: 'POST', agent: false, headers: { from } }).on(
      'error',
      () => undefined,
    );
  return { begin, server };
}

test('slow requests of two clients neither keep out nor displace that of a third', async () => {
  const { begin, server } = await start();
  const stall = async (from: string) => {
    const stalled = begin(from);
    const status = new Promise((resolve) =>
      stalled.on('response', (answer) => resolve(answer.resume().statusCode)),
    );
    stalled.write('[');
    await once(server, 'request');
    return { stalled, status };
  };
  for (const from of 'ab'.repeat(32)) await stall(from);
  const { stalled, status } = await stall('c');
  for (const from of 'ab'.repeat(32)) await stall(from);
  stalled.end(']');
  expect(await status).toBe(200);
});

test('a displaced request ends its pushes, and one whose sender has left does not', async () => {
  const { begin, server } = await start();
  const service = await listen(() => undefined);
  vi.stubEnv('LOCKSTEP_PUSH', service.origin);
  const posts = vi.spyOn(transport, 'postPush');
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks());
  const push = { endpoint: service.origin, authorization: 'vapid t', topic: 't', body: 'AAAA' };
  const sender = begin('a').end(JSON.stringify([push]));
  const [[, response]] = await Promise.all([
    once(server, 'request'),
    once(service.server, 'request'),
  ]);
  sender.destroy();
  await once(response, 'close');
  const signal = posts.mock.calls[0][2];
  expect(signal.aborted).toBe(false);
  for (const from of 'a'.repeat(32)) {
    begin(from).write('[');
    await once(server, 'request');
  }
  expect(signal.aborted).toBe(true);
});

test('pushes go through https_proxy', async () => {
  const [{ begin }, proxy] = [await start(), await listen(() => undefined)];
  const asked = [];
  proxy.server.on('connect', ({ url }, socket) => {
    asked.push(url);
    socket.destroy();
  });
  const endpoint = 'https://push.test';
  vi.stubEnv('LOCKSTEP_PUSH', endpoint).stubEnv('https_proxy', proxy.origin);
  onTestFinished(() => void vi.unstubAllEnvs());
  const push = { endpoint, authorization: 'vapid t', topic: 't', body: 'AAAA' };
  (await once(begin('a').end(JSON.stringify([push])), 'response'))[0].resume();
  expect(asked).toEqual(['push.test:443']);
});
