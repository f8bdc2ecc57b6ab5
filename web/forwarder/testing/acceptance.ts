/** What the forwarder must do in every runtime. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebPushClient } from '../../../main/peer/push/web-push-client.ts';
import { MockPushService } from '../../../main/platform/web-push/testing/mock-push-service.ts';
import { PAYLOAD_BYTES_MAX } from '../../../shared/push/notification.ts';
import { PUSH_HEADERS, PUSHES_MAX, type SealedPush } from '../../../shared/push/transport.ts';
import { forwardingTransport } from '../../peer/page/forwarding-transport.ts';
import { REQUEST_BYTES_MAX } from '../../../main/platform/web-push/forwarder.ts';

export function pushTo(endpoint: string): SealedPush {
  return { endpoint, authorization: 'vapid t=a, k=b', topic: 'lake', body: 'AAAA' };
}

export async function startServer(listener: RequestListener = (_, response) => response.end()) {
  const onRequest = vi.fn(listener);
  const server = createServer(onRequest);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, onRequest };
}

/** `start` takes the value of `LOCKSTEP_PUSH`, and returns the forwarder's URL. */
export function testForwarder(start: (setting: string) => Promise<string>): void {
  test('a full batch of the largest pushes reaches the subscriber', async () => {
    const service = await MockPushService.start();
    const client = new WebPushClient(forwardingTransport(await start(service.origin)), {
      info: vi.fn(),
    });
    const [target, text] = [await service.newTarget(), 'x'.repeat(PAYLOAD_BYTES_MAX)];
    const request = {
      target,
      payload: Buffer.from(text),
      topic: 'lake',
      page: 'https://site.invalid/',
    };
    expect(await client.send(Array.from({ length: PUSHES_MAX }, () => request))).toEqual(
      Array(PUSHES_MAX).fill('sent'),
    );
    expect(service.received).toMatchObject(
      Array.from({ length: PUSHES_MAX }, () => ({
        text,
        headers: PUSH_HEADERS,
      })),
    );
  });

  test('a page can read the statuses and the date, and nothing else passes in either direction', async () => {
    const service = await startServer((_, response) =>
      response.writeHead(429, { 'x-extra': '1' }).end('text'),
    );
    const headers = { 'x-extra': '1' };
    const body = JSON.stringify([{ ...pushTo(service.origin), headers }]);
    const response = await fetch(await start(service.origin), { method: 'POST', headers, body });
    expect(await response.json()).toEqual([429]);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      'access-control-allow-origin': '*',
      'access-control-expose-headers': 'date',
      date: expect.stringMatching(/ GMT$/),
    });
    expect(response.headers.has('x-extra')).toBe(false);
    expect(service.onRequest.mock.calls[0]?.[0].headers).not.toHaveProperty('x-extra');
    expect(service.onRequest.mock.calls[0]?.[0].headers).toHaveProperty('topic', 'lake');
  });

  test('a bad endpoint costs only its own push, and no foreign host is contacted', async () => {
    const foreign = await startServer();
    const { origin } = await startServer(({ url }, response) => {
      if (url === '/broken') response.destroy();
      else response.writeHead(url === '/moved' ? 307 : 201, { location: foreign.origin }).end();
    });
    const expected = {
      [foreign.origin]: 'forbidden',
      [`${origin}@${new URL(foreign.origin).host}/`]: 'forbidden',
      'no address': 'forbidden',
      [`${origin}/moved`]: 307,
      [`${origin}/broken`]: 'unreachable',
      [`${origin}/fine`]: 201,
    };
    const reply = await forwardingTransport(await start(origin))(Object.keys(expected).map(pushTo));
    expect(reply).toEqual({ statuses: Object.values(expected), serverTime: expect.any(Number) });
    expect(foreign.onRequest).not.toHaveBeenCalled();
  });

  test('without the setting, a server on loopback is no push service', async () => {
    const foreign = await startServer();
    const { statuses } = await forwardingTransport(await start(''))([pushTo(foreign.origin)]);
    expect([statuses, foreign.onRequest.mock.calls]).toEqual([['forbidden'], []]);
  });

  test('bad input is refused with its cause, and nothing of it is forwarded', async () => {
    const service = await startServer();
    const [url, push] = [await start(service.origin), pushTo(service.origin)];
    const second = (change: object) => JSON.stringify([push, { ...push, ...change }]);
    for (const [body, refusal] of [
      [null, "405 Lockstep's push forwarder takes only POST"],
      ['', '400 pushes must be JSON'],
      ['{}', '400 pushes must be an array'],
      ['[null]', '400 pushes.0 must be an object'],
      [JSON.stringify(Array(PUSHES_MAX + 1).fill(push)), '400 pushes must be at most 50'],
      [second({ endpoint: undefined }), '400 pushes.1.endpoint is missing'],
      [
        second({ authorization: 'vapid a\nb' }),
        '400 pushes.1.authorization must be a VAPID header',
      ],
      [second({ topic: 'a b' }), '400 pushes.1.topic must be 1 to 32 characters of base64url'],
      [second({ body: 'A' }), '400 pushes.1.body must be base64url'],
      [
        second({ body: Buffer.alloc(4_097).toString('base64url') }),
        '400 pushes.1.body must have at most 4096 bytes',
      ],
      [' '.repeat(REQUEST_BYTES_MAX + 1), '413 the request must have at most 600000 bytes'],
    ]) {
      const response = await fetch(url, body === null ? {} : { method: 'POST', body });
      expect(`${response.status} ${await response.text()}`).toBe(`${refusal}\n`);
    }
    expect(service.onRequest).not.toHaveBeenCalled();
  });
}
