import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { forwarderRoute } from './forwarder-route.ts';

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
  const fetches = vi.spyOn(globalThis, 'fetch');
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks());
  const push = { endpoint: service.origin, authorization: 'vapid t', topic: 't', body: 'AAAA' };
  const sender = begin('a').end(JSON.stringify([push]));
  const [[, response]] = await Promise.all([
    once(server, 'request'),
    once(service.server, 'request'),
  ]);
  sender.destroy();
  await once(response, 'close');
  const { signal } = fetches.mock.calls[0][1];
  expect(signal.aborted).toBe(false);
  for (const from of 'a'.repeat(32)) {
    begin(from).write('[');
    await once(server, 'request');
  }
  expect(signal.aborted).toBe(true);
});
