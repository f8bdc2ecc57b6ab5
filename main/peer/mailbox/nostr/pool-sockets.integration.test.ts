/** The pool on real sockets. */
import { startTestRelay } from '../../../server/testing/test-relay.ts';
import { independentRelay } from '../../../server/testing/independent-relay.mjs';
import { EVENT_BYTES_MAX } from '../../network/nostr-relays.ts';
import { createRelayPool } from './pool.ts';
import { authorOf, listen, post, silentLogger, textEvent } from './testing/clients.ts';
import { expect, onTestFinished, test } from 'vitest';

function poolOf(allowed) {
  const pool = createRelayPool({ allowed, logger: silentLogger });
  onTestFinished(() => pool.close());
  return pool;
}

async function relayOf(options) {
  const relay = await startTestRelay(options);
  onTestFinished(relay.close);
  return relay;
}

test('a reader gets stored and live events once, and a closed pool leaves no socket', async () => {
  const relays = [await relayOf({ forge: true }), await relayOf({ auth: 'all' })];
  const urls = relays.map(({ url }) => url);
  const [writer, reader] = [poolOf(urls), poolOf(urls)];
  const largest = 'x'.repeat(EVENT_BYTES_MAX);
  const { id, storedAt } = await post(writer, urls, largest);
  expect(storedAt).toEqual(urls);
  const heard = listen(reader, { relays: urls });
  await expect.poll(() => heard.synced.length).toBe(2);
  await post(writer, urls, 'live');
  expect(await Promise.all(urls.map((url) => reader.lacks(url, [id])))).toEqual([[], []]);
  expect(heard.texts).toEqual([largest, 'live']);
  expect(await reader.probe(urls[1])).toEqual({ url: urls[1], result: 'keeps' });
  reader.close();
  await expect.poll(() => relays.map(({ counters }) => counters.openConnections)).toEqual([0, 0]);
});

test('a local relay that the options do not name is never contacted', async () => {
  const relay = await relayOf();
  const pool = poolOf([]);
  for (const url of [relay.url, relay.url.replace('ws:', 'wss:')]) {
    listen(pool, { relays: [url] });
    expect(await pool.probe(url)).toEqual({ url, result: 'forbidden' });
    await expect.poll(() => pool.statusOf(url).state).toBe('forbidden');
  }
  expect(relay.counters.connections).toBe(0);
});

test('an independent relay accepts, stores and forwards the pool’s events', async () => {
  const urls = [await independentRelay({ hostname: '127.0.0.1' })];
  const [writer, reader] = [poolOf(urls), poolOf(urls)];
  const [tag, otherTag] = ['a'.repeat(64), 'b'.repeat(64)];
  expect((await writer.probe(urls[0])).result).toBe('keeps');
  expect((await post(writer, urls, 'stored', { tag })).storedAt).toEqual(urls);
  const heard = listen(reader, { relays: urls, tags: [tag] });
  await expect.poll(() => heard.synced).toEqual(urls);
  await writer.post({
    relays: urls,
    priority: () => 'text',
    build: async () => textEvent('for others', otherTag, authorOf(2).signer),
    signal: new AbortController().signal,
  });
  await post(writer, urls, 'live');
  expect((await post(writer, urls, 'offer', { tag, priority: 'offer' })).storedAt).toEqual(urls);
  await expect.poll(() => heard.texts).toEqual(['stored', 'live', 'offer']);
});
