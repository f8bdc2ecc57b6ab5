import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { forwardingTransport } from '../peer/page/forwarding-transport.ts';
import { forward } from '../../main/platform/web-push/forwarder.ts';
import { pushTo, startServer, testForwarder } from './testing/acceptance.ts';
import { startForwarder } from '../../main/platform/web-push/testing/start-forwarder.ts';

const postOf = (body: string | ReadableStream) =>
  new Request('http://forwarder.invalid/', { method: 'POST', body, duplex: 'half' });

// As on Cloudflare, a seventh request waits until one of six has its answer. A local workerd has no such limit.
beforeEach(() => {
  const realFetch = fetch;
  const waiting = new Set<Promise<unknown>>();
  const spy = vi.spyOn(globalThis, 'fetch').mockImplementation(async (url, init) => {
    while (waiting.size >= 6) await Promise.race(waiting);
    const response = realFetch(url, init);
    const settled = response.catch(() => null).then(() => waiting.delete(settled));
    waiting.add(settled);
    return response;
  });
  return () => spy.mockRestore();
});

testForwarder(async (setting) => {
  vi.stubEnv('LOCKSTEP_PUSH', setting);
  onTestFinished(() => void vi.unstubAllEnvs());
  return (await startForwarder()).url;
});

test('a batch is one request', async () => {
  const forwarder = await startForwarder();
  await forwardingTransport(forwarder.url)(['a', 'b'].map(pushTo));
  expect(forwarder.requests).toBe(1);
});

test('a request that never ends is refused, by its size or by the timeout', async () => {
  const endless = new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(9_000)) });
  expect((await forward(postOf(endless), {})).status).toBe(413);
  expect((await forward(postOf(new ReadableStream()), {}, 1)).status).toBe(408);
});

test('a push service that never answers is unreachable', async () => {
  const { origin } = await startServer(() => undefined);
  const response = await forward(
    postOf(JSON.stringify([pushTo(origin)])),
    { LOCKSTEP_PUSH: origin },
    50,
  );
  expect(await response.json()).toEqual(['unreachable']);
});

test('a push service that stalls holds up no other', async () => {
  const healthy = await startServer();
  // It answers only after the other service has had all its pushes.
  const stalled = await startServer((_, response) => {
    void vi
      .waitFor(() => expect(healthy.onRequest).toHaveBeenCalledTimes(12))
      .then(() => response.end());
  });
  const origins = [stalled.origin, healthy.origin];
  const pushes = origins.flatMap((origin) => Array(12).fill(pushTo(origin)));
  const response = await forward(postOf(JSON.stringify(pushes)), { LOCKSTEP_PUSH: origins.join() });
  expect(await response.json()).toEqual(Array(24).fill(200));
});
