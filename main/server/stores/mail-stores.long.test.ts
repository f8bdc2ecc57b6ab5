import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { copyGroup } from '../../backup/snapshot.ts';
import { BlossomClient, probeFileServer } from '../../peer/mailbox/file-servers/blossom-client.ts';
import { SEALED_PART_BYTES_MAX } from '../../peer/mailbox/file-servers/sealed-blob.ts';
import { createRelayPool } from '../../peer/mailbox/nostr/pool.ts';
import { relayRefusalOf } from '../../peer/mailbox/nostr/reply.ts';
import { ada, listen, post, silentLogger } from '../../peer/mailbox/nostr/testing/clients.ts';
import * as clock from '../../util/clock.ts';
import { beginUpload, blobOf, dial, letterOf, tokenOf, upload } from '../testing/store-clients.ts';
import { PING_INTERVAL_MS, SUBSCRIPTIONS_MAX, UNANSWERED_PINGS_MAX } from './limits.ts';
import { serveLocalStores } from './local-stores.ts';

const pass = 'ab'.repeat(16);
const tag = 'cd'.repeat(32);
const root = mkdtempSync(join(tmpdir(), 'lockstep-stores-'));
const newFolder = () => mkdtempSync(join(root, 'data-'));
afterAll(() => rmSync(root, { recursive: true }));

async function start(options = {}, data = newFolder()) {
  const stores = await serveLocalStores(join(data, 'server'), 0, { pass, ...options });
  onTestFinished(stores.close);
  const origin = `http://127.0.0.1:${stores.port}`;
  const relays = [relayUrlOf({ origin, pass })];
  const newPool = () => {
    const pool = createRelayPool({ allowed: relays, logger: silentLogger });
    onTestFinished(() => pool.close());
    return pool;
  };
  const blossom = (seed = 1) =>
    new BlossomClient([origin], new Uint8Array(32).fill(seed), () => relays);
  return { ...stores, data, origin, pass, relays, newPool, blossom };
}

describe('the relay', () => {
  test('forwards by author and tag, and keeps all but ephemeral events', async () => {
    const { newPool, relays, ...server } = await start();
    const live = listen(newPool(), { relays, tags: [tag] });
    const other = await dial(server);
    await other.ask('REQ', 'q', { '#t': ['0'.repeat(64)] }, { authors: ['0'.repeat(64)] });
    await expect.poll(() => live.synced).toEqual(relays);
    const pool = newPool();
    expect(await pool.probe(relays[0]!)).toMatchObject({ result: 'keeps' });
    expect(await post(pool, relays, 'letter')).toMatchObject({ storedAt: relays });
    await post(pool, relays, 'offer', { priority: 'offer', tag });
    await post(pool, relays, 'preview', { tag });
    await expect.poll(() => live.texts).toEqual(['letter', 'offer', 'preview']);
    const late = listen(newPool(), { relays, authors: [], tags: [tag] });
    await expect.poll(() => late.synced).toEqual(relays);
    expect([late.texts, other.ids]).toEqual([['preview'], []]);
  });

  test('takes a class behind one address at once, and serves its backlog', async () => {
    const server = await start();
    const clients = await Promise.all(Array.from({ length: 30 }, () => dial(server)));
    const posts = clients.flatMap(({ ask }) =>
      Array.from({ length: 2 }, (_, age) =>
        ask('EVENT', letterOf(2_048, Date.now() - age * 60_000)),
      ),
    );
    expect((await Promise.all(posts)).filter((reply) => reply[2] !== true)).toEqual([]);
    const late = listen(server.newPool(), { relays: server.relays });
    await expect.poll(() => late.synced).toEqual(server.relays);
    expect(late.events).toHaveLength(60);
    const uploads = Array.from({ length: 30 }, () => upload(server, blobOf()));
    expect(new Set(await Promise.all(uploads))).toEqual(new Set([200]));
  });

  test('pings twice within a proxy’s minute, and closes only after several unanswered pings', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const { ask, closed, socket } = await dial(await start());
    const onPing = vi.fn();
    socket.on('ping', onPing);
    vi.advanceTimersByTime(59_000);
    expect(await ask('REQ', 'q', { ids: [tag] })).toContain('EOSE');
    expect(onPing).toHaveBeenCalledTimes(2);
    vi.advanceTimersByTime((UNANSWERED_PINGS_MAX + 1) * PING_INTERVAL_MS);
    await closed;
  });

  test('a client learns why it can’t connect, until it can', async () => {
    const server = await start({ pass: 'ba'.repeat(16) });
    const { data, newPool, port, relays } = server;
    const pool = newPool();
    listen(pool, { relays });
    await expect.poll(() => pool.statusOf(relays[0]).obstacle).toBe('refused');
    await server.close();
    onTestFinished((await serveLocalStores(join(data, 'server'), port, { pass })).close);
    await expect.poll(() => pool.statusOf(relays[0])).toEqual({ url: relays[0], state: 'ok' });
  });

  test('refuses in words that the client classifies rightly', async () => {
    const server = await start();
    await expect(dial({ ...server, pass: 'ba'.repeat(16) })).rejects.toThrow('403');
    const { ask, ids } = await dial(server);
    const letter = letterOf(32 * 1_024);
    for (const [event, refusal] of [
      [{ ...letter, sig: letter.id.repeat(2) }, 'other'],
      [{ ...letter, kind: 1 }, 'restricted'],
      [{ ...letter, content: 'A'.repeat(50_000) }, 'too-large'],
      [letterOf(10, Date.now() + 8 * DAY_MS), 'clock'],
      [letterOf(10, Date.now() - 43 * DAY_MS), 'clock'],
    ]) {
      const [, , isAccepted, reason] = await ask('EVENT', event);
      expect([isAccepted, relayRefusalOf(String(reason))]).toEqual([false, refusal]);
    }
    expect(await ask('EVENT', letter)).toEqual(['OK', letter.id, true, '']);
    expect(await ask('EVENT', letter)).toEqual([
      'OK',
      letter.id,
      true,
      expect.stringMatching(/^duplicate:/),
    ]);
    expect(await ask('REQ', 'all', { since: 0 })).toContain('CLOSED');
    for (let count = 0; count < SUBSCRIPTIONS_MAX; count++)
      expect(await ask('REQ', `q${count}`, { ids: [tag] })).toContain('EOSE');
    expect(await ask('REQ', 'more', { ids: [letter.id] })).toContain('CLOSED');
    await ask('REQ', 'q0', { authors: [ada.key] });
    expect(ids).toEqual([letter.id]);
  });
});

describe('the file server', () => {
  test('serves a blob inertly, until each of its uploaders has deleted it', async () => {
    const { blossom, origin, usage } = await start();
    const { body, hash } = blobOf(SEALED_PART_BYTES_MAX);
    for (const seed of [1, 1, 2]) expect(await blossom(seed).upload(origin, hash, body)).toBeNull();
    for (const seed of [1, 3]) await blossom(seed).delete(origin, hash);
    expect(await blossom(3).readBack(origin, hash, body)).toBe('keeps');
    const { headers } = await fetch(`${origin}/${hash}.html`, { method: 'HEAD' });
    expect(Object.fromEntries(headers)).toMatchObject({
      'content-type': 'application/octet-stream',
      'x-content-type-options': 'nosniff',
      'content-security-policy': "sandbox; default-src 'none'",
      'access-control-allow-origin': '*',
    });
    await blossom(2).delete(origin, hash);
    expect(await blossom().download([origin], hash)).toBe('missing');
    expect(usage().fileBytes).toBe(0);
  });

  test('refuses before the body, and keeps nothing of a wrong or broken one', async () => {
    const server = await start();
    const { data, origin } = server;
    const blob = blobOf();
    const valid = { x: blob.hash, pass };
    const forged = { sig: tag + tag };
    for (const [token, bytes, status] of [
      ['', 10, 401],
      [tokenOf({ x: blob.hash }), 10, 403],
      [tokenOf({ ...valid, pass: 'ab' }), 10, 403],
      [tokenOf({ ...valid, t: 'delete' }), 10, 401],
      [tokenOf({ ...valid, x: '../server.json' }), 10, 401],
      [tokenOf({ ...valid, expiration: '1' }), 10, 401],
      [tokenOf(valid, forged), 10, 401],
      [tokenOf({ ...valid, prefix: '../server.json' }), 10, 401],
      [tokenOf({ ...valid, prefix: tag }), 10, 404],
      [tokenOf(valid), null, 411],
      [tokenOf(valid), SEALED_PART_BYTES_MAX + 1, 413],
    ] as const)
      expect(await beginUpload(origin, token, bytes).status).toBe(status);
    expect(await upload(server, { ...blob, hash: tag })).toBe(409);
    const files = () =>
      ['incoming', 'blobs'].flatMap((name) => readdirSync(join(data, 'server', name)));
    const { outgoing } = beginUpload(origin, tokenOf(valid), 10);
    await expect.poll(files).toHaveLength(1);
    outgoing.destroy();
    await expect.poll(files).toEqual([]);
    await upload(server, blob);
    const extension = tokenOf({ x: tag, pass, prefix: blob.hash });
    expect(await beginUpload(origin, extension, SEALED_PART_BYTES_MAX).status).toBe(413);
    const headers = { authorization: tokenOf({ ...valid, t: 'delete' }, forged) };
    expect((await fetch(`${origin}/${blob.hash}`, { method: 'DELETE', headers })).status).toBe(401);
    expect(files()).toEqual([blob.hash]);
  });

  test('takes no upload without the pass, even from an address that is on the relay', async () => {
    const server = await start();
    await dial(server);
    expect((await probeFileServer(server.origin, [server.origin])).result).toBe('refusing');
  });
});

test('a client whose clock is a week off posts and uploads', async () => {
  const { blossom, newPool, origin, relays } = await start();
  const wallNow = vi.spyOn(clock, 'wallNow');
  onTestFinished(() => wallNow.mockRestore());
  for (const days of [-7, 7]) {
    wallNow.mockImplementation(() => Date.now() + days * DAY_MS);
    expect(await post(newPool(), relays, 'hello', { tag })).toMatchObject({ storedAt: relays });
    const { body, hash } = blobOf(SEALED_PART_BYTES_MAX);
    expect(await blossom().upload(origin, hash, body)).toBeNull();
  }
});

test('files leave room for letters, and a full quota refuses both and drops nothing', async () => {
  const warn = vi.fn();
  const server = await start({ quotaBytes: 400_000, logger: { ...silentLogger, warn } });
  const { blossom, newPool, origin, relays } = server;
  const blobs = Array.from({ length: 8 }, () => blobOf(50_000));
  const refusals = await Promise.all(
    blobs.map(({ body, hash }) => blossom().upload(origin, hash, body)),
  );
  expect(refusals.filter(Boolean)).toEqual(['refusing', 'refusing']);
  const { ask, ids } = await dial(server);
  let stored = 0;
  while ((await ask('EVENT', letterOf()))[2] === true) stored++;
  const pool = newPool();
  expect(await post(pool, relays, 'x'.repeat(2_048))).toMatchObject({ storedAt: [] });
  expect(pool.statusOf(relays[0]!)).toMatchObject({ state: 'refusing', detail: 'other' });
  await ask('REQ', 'q', { authors: [ada.key] });
  expect(stored).toBeGreaterThan(10);
  expect(ids).toHaveLength(stored);
  expect(await Promise.all(blobs.map(({ hash }) => blossom().has(origin, hash)))).toEqual(
    refusals.map((refusal) => refusal === null),
  );
  expect(warn.mock.calls).toEqual([['stores-full', expect.anything()]]);
});

test('a backup of running stores has their letters, blobs and state', async () => {
  const server = await start();
  const [letter, blob, copy] = [letterOf(), blobOf(), newFolder()];
  writeFileSync(join(server.data, 'server', 'server.json'), '{}');
  await (await dial(server)).ask('EVENT', letter);
  await upload(server, blob);
  await copyGroup(server.data, copy, async () => null);
  expect(readdirSync(join(copy, 'server'))).toEqual(['blobs', 'relay.db', 'server.json']);
  const { blossom, newPool, origin, relays } = await start({}, copy);
  expect(await newPool().lacks(relays[0]!, [letter.id])).toEqual([]);
  expect(await blossom().readBack(origin, blob.hash, blob.body)).toBe('keeps');
});

test('a damaged database is an error that names it', async () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'relay.db'), 'x'.repeat(5_000));
  await expect(serveLocalStores(folder, 0)).rejects.toThrow(/relay\.db .*not a database/);
});
