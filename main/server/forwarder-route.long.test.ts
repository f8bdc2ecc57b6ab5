import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { forwarderRoute } from './forwarder-route.ts';

test('a client with many unfinished requests is refused until they end, and others are served', async () => {
  const route = forwarderRoute();
  const server = createServer((incoming, response) =>
    route.answer!(incoming, response, String(incoming.headers['from'])),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => new Promise((done) => server.close(done).closeAllConnections()));
  const url = `http://127.0.0.1:${server.address().port}/push`;
  const begin = (from: string) =>
    request(url, { method: 'POST', agent: false, headers: { from } }).on('error', () => undefined);
  const post = async (from: string) =>
    (await once(begin(from).end('[]'), 'response'))[0].resume().statusCode;
  const stalled = Array.from({ length: 32 }, () => begin('a'));
  for (const one of stalled) {
    one.write('[');
    await once(server, 'request');
  }
  expect([await post('a'), await post('b')]).toEqual([429, 200]);
  for (const one of stalled) one.destroy();
  await expect.poll(() => post('a')).toBe(200);
});
