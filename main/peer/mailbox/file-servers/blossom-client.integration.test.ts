import { startTestFileServer } from '../../../server/testing/test-file-server.ts';
import { relayUrlOf } from '../../../../shared/mailbox/club-server.ts';
import { BlossomClient, hashOfPart, probeFileServer } from './blossom-client.ts';
import { HEDGE_MS } from './timed-request.ts';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';

const PART = randomBytes(20_000);
const HASH = await hashOfPart(PART);

async function serverWith(faults = {}) {
  const server = await startTestFileServer();
  onTestFinished(() => server.close());
  Object.assign(server.faults, faults);
  server.blobs.set(HASH, PART);
  return server;
}

test.each([
  [{}, 'keeps'],
  [{ clockOffsetMs: 86_400_000 }, 'keeps'],
  [{ clockOffsetMs: -86_400_000 }, 'keeps'],
  [{ drops: true }, 'dropping'],
  [{ lies: true }, 'dropping'],
  [{ refuses: true }, 'refusing'],
  [{ bodyBytesMax: 1024 * 1024 }, 'refusing'],
  [{ floods: true }, 'unreachable'],
])('the probe of a server with %o says %s', async (faults, result) => {
  const { url } = await serverWith(faults);
  expect(await probeFileServer(url, [url])).toEqual({ url, result });
});

test('a probe ends after ten seconds, as that of a relay does', async () => {
  const { requests, url } = await serverWith({ stalls: true });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const probing = probeFileServer(url, [url]);
  await vi.waitFor(() => expect(requests).toHaveLength(1), { interval: 1 });
  vi.advanceTimersByTime(10_000);
  expect(await probing).toEqual({ url, result: 'unreachable' });
});

test('a line that is too slow for a full part in ten seconds does not fail the server', async () => {
  const { faults, requests, url } = await serverWith();
  // From the fourth request on, which is the upload of the full part.
  Object.defineProperty(faults, 'stalls', { get: () => requests.length > 3 });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const probing = probeFileServer(url, [url]);
  while (requests.length < 4) await new Promise((resolve) => setImmediate(resolve));
  vi.advanceTimersByTime(10_000);
  expect(await probing).toEqual({ url, result: 'keeps' });
});

test('a private address is contacted neither by a group’s choice nor by a redirect', async () => {
  const inner = await serverWith();
  for (const url of [inner.url, inner.url.replace('http', 'https')])
    expect(await probeFileServer(url, [])).toMatchObject({ result: 'forbidden' });
  const { url } = await serverWith({ redirectsTo: inner.url });
  expect(await new BlossomClient([url], randomBytes(32)).download([url], HASH)).toBe('unreachable');
  expect(inner.requests).toEqual([]);
});

test.each(['lies', 'floods', 'stalls'])(
  'a server that %s is asked once, and then the other one',
  async (habit) => {
    const [bad, good] = [await serverWith({ [habit]: true }), await serverWith()];
    const urls = [bad.url, good.url];
    const client = new BlossomClient(urls, randomBytes(32));
    onTestFinished(() => client.close());
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const first = client.download(urls, HASH);
    if (habit === 'stalls') {
      await vi.waitFor(() => expect(bad.requests).toHaveLength(1));
      vi.advanceTimersByTime(HEDGE_MS);
    }
    expect([await first, await client.download(urls, HASH)]).toEqual([PART, PART]);
    expect(bad.requests).toHaveLength(1);
  },
);

test('a file server is shown its own pass, and no other', async () => {
  const passes = [];
  const server = createServer(({ headers }, response) => {
    const { tags } = JSON.parse(atob(headers.authorization.slice('Nostr '.length)));
    passes.push(Object.fromEntries(tags).pass);
    response.writeHead(403).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const own = { origin: `http://127.0.0.1:${server.address().port}`, pass: 'a'.repeat(32) };
  const other = { origin: 'https://club.example', pass: 'b'.repeat(32) };
  for (const clubs of [[other], [other, own]])
    await probeFileServer(own.origin, [own.origin], clubs.map(relayUrlOf));
  expect(passes).toEqual([undefined, own.pass]);
});
