/** The pool with fake timers and sockets. Signatures are hashes here, for speed; pool-sockets.integration.test.ts has real ones. */
import { EVENT_BYTES_MAX } from '../../network/nostr-relays.ts';
import { liveListener } from '../signalling/offer-responder.ts';
import { chooseWorkingServers } from './choose-servers.ts';
import { EPHEMERAL_KIND, eventOf, signEvent, STORED_KIND } from './event.ts';
import { createRelayPool } from './pool.ts';
import { ada, authorOf, listen, post, silentLogger, textEvent } from './testing/clients.ts';
import { fakeRelays } from './testing/fake-relays.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';

const checks = vi.hoisted(() => ({ count: 0 }));
vi.mock('@noble/curves/secp256k1.js', async () => {
  const { createHash } = await import('node:crypto');
  const getPublicKey = (secret) => createHash('sha256').update(secret).digest();
  const signatureOf = (hash, key) => createHash('sha512').update(hash).update(key).digest();
  const schnorr = {
    getPublicKey,
    sign: (hash, secret) => signatureOf(hash, getPublicKey(secret)),
    verify: (signature, hash, key) =>
      ++checks.count > 0 && signatureOf(hash, key).equals(signature),
    utils: { randomSecretKey: (seed) => seed.subarray(0, 32) },
  };
  return { schnorr };
});

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
const TAG = 'ab'.repeat(32);
const ben = authorOf(2);
const hexKey = (n) => n.toString(16).padStart(64, '0');
const pass = (ms) => vi.advanceTimersByTimeAsync(ms);
const stored = (text, { ago = 0, signer = ada.signer, tag = null } = {}) =>
  eventOf(textEvent(text, tag, signer), STORED_KIND, Date.now() - ago);

beforeEach(() => void vi.useFakeTimers({ now: 1_800_000_000_000 }));
afterEach(() => void vi.useRealTimers());

function setUp(...faults) {
  const { relays, urls, webSockets } = fakeRelays(faults);
  const newPool = (options = {}) => {
    const pool = createRelayPool({ allowed: [], logger: silentLogger, webSockets, ...options });
    onTestFinished(() => pool.close());
    return pool;
  };
  return { relays, urls, webSockets, newPool, pool: newPool() };
}

async function within(ms, promise) {
  await pass(ms);
  return Promise.race([promise, Promise.resolve('still waiting')]);
}

describe('posting', () => {
  test('ten busy groups stay within each relay’s rate, and none waits more than 30 s', async () => {
    const { pool, relays, urls } = setUp({}, {}, {}, {}, {});
    const lags = [];
    const busy = async (group) => {
      listen(pool, { relays: urls, authors: [authorOf(10 + group).key] });
      for (
        let n = 0, at = Date.now();
        (await post(pool, urls, `${group} ${n}`)) !== null;
        n++, at = Date.now()
      )
        lags.push(Date.now() - at);
    };
    for (let group = 0; group < 10; group++) void busy(group);
    await pass(20 * MINUTE);
    expect(lags.length).toBeGreaterThanOrEqual(500);
    expect(Math.max(...lags)).toBeLessThanOrEqual(30 * SECOND);
    for (const { counters, writeTimes } of relays) {
      const excess = writeTimes.flatMap((from, i) =>
        writeTimes.slice(i).map((to, n) => n + 1 - (to - from + 1) / (6 * SECOND)),
      );
      expect(Math.max(...excess)).toBeLessThanOrEqual(10);
      expect(counters.connections).toBe(1);
    }
  });

  test('events go to two relays in rotation, and expire after six weeks', async () => {
    const { pool, relays, urls } = setUp({}, {}, {});
    const { subscription } = listen(pool, { relays: urls });
    await pass(SECOND);
    const results = await within(
      SECOND,
      Promise.all(['a', 'b', 'c'].map((text) => post(pool, urls, text))),
    );
    expect(results.map(({ storedAt }) => storedAt.length)).toEqual([2, 2, 2]);
    expect(relays.map(({ events }) => events.length)).toEqual([2, 2, 2]);
    const [{ created_at, tags }] = relays[0].events;
    expect(tags).toEqual([['expiration', String(created_at + 42 * 86_400)]]);
    subscription.close();
    await pass(SECOND);
    expect(relays.map(({ counters }) => counters.openConnections)).toEqual([0, 0, 0]);
  });

  test('a text leaves at once, however many offers have been posted or wait', async () => {
    const { pool, urls } = setUp({});
    const offers = Array.from({ length: 12 }, () =>
      post(pool, urls, 'offer', { priority: 'offer' }),
    );
    await pass(SECOND);
    for (const text of ['Yes', 'At nine'])
      expect((await within(SECOND, post(pool, urls, text))).storedAt).toEqual(urls);
    await within(MINUTE, Promise.all(offers));
  });

  test('tokens go by the current priority, then by arrival; signalling is ephemeral', async () => {
    const { newPool, pool, urls, relays } = setUp({});
    for (let n = 0; n < 10; n++) void post(pool, urls, `burst ${n}`);
    await pass(SECOND);
    const heard = listen(newPool(), { relays: urls, tags: [TAG] });
    let late = 'receipt';
    void pool.post({
      relays: urls,
      priority: () => late,
      build: async () => textEvent('raised'),
      signal: new AbortController().signal,
    });
    for (const priority of ['receipt', 'text', 'answer'])
      void post(pool, urls, priority, { priority, tag: TAG });
    await pass(SECOND);
    late = 'text';
    await pass(2 * MINUTE);
    expect(heard.texts.slice(10)).toEqual(['answer', 'raised', 'text', 'receipt']);
    const kinds = relays[0].sent
      .filter(({ message }) => message[0] === 'EVENT')
      .map(({ message }) => message[1].kind);
    expect(kinds.slice(10, 12)).toEqual([EPHEMERAL_KIND, STORED_KIND]);
  });

  test('a cancelled, failed or withdrawn post costs no token', async () => {
    const { pool, relays, urls } = setUp({});
    const request = { relays: urls, priority: () => 'text', signal: new AbortController().signal };
    const cancelled = pool.post({ ...request, build: async () => null });
    const failed = pool
      .post({ ...request, build: () => Promise.reject(new Error('disk')) })
      .catch(({ message }) => message);
    for (let n = 0; n < 10; n++) void post(pool, urls, `${n}`);
    const [withdrawal, build] = [new AbortController(), vi.fn()];
    const withdrawn = pool.post({ ...request, build, signal: withdrawal.signal });
    await pass(SECOND);
    withdrawal.abort();
    expect(await within(0, Promise.all([cancelled, failed, withdrawn]))).toEqual([
      null,
      'disk',
      null,
    ]);
    expect(build).not.toHaveBeenCalled();
    expect(relays[0].events).toHaveLength(10);
  });

  test('other spellings of a relay’s URL hold no second copy', async () => {
    const { pool, urls } = setUp({});
    const spellings = ['', '/', ':443', '.:0443/'].map((suffix) => urls[0] + suffix);
    expect((await within(SECOND, post(pool, spellings, 'hello'))).storedAt).toEqual(urls);
  });

  test('two names or paths of one host hold one copy', async () => {
    // These sockets are in memory.
    const { pool, urls } = setUp({ url: 'wss://nos.lol' }, { url: 'wss://nostr.mom' }, {});
    const paths = ['/a', '/b'].map((path) => urls[2] + path);
    for (const relays of [urls.slice(0, 2), paths])
      expect((await within(SECOND, post(pool, relays, 'one'))).storedAt).toHaveLength(1);
    listen(pool, { relays: urls });
    for (let n = 0; n < 4; n++) {
      const { storedAt } = await within(SECOND, post(pool, urls, `${n}`));
      expect(storedAt).toEqual([expect.any(String), urls[2]]);
    }
  });

  test('a refusing relay is not replaced by another name of the first copy’s host', async () => {
    const { pool, urls } = setUp(
      { url: 'wss://nos.lol' },
      { url: 'wss://nostr.mom' },
      { refuse: 'error: disk' },
    );
    listen(pool, { relays: urls });
    await pass(SECOND);
    expect((await within(SECOND, post(pool, urls, 'hello'))).storedAt).toHaveLength(1);
  });

  test('fresh pools begin their rotations at different relays', async () => {
    const { newPool, relays, urls } = setUp({}, {}, {});
    for (let n = 0; n < 30; n++) {
      const pool = newPool();
      listen(pool, { relays: urls, authors: [] });
      await pass(SECOND);
      await within(SECOND, post(pool, urls, `${n}`));
    }
    expect(relays.map(({ events }) => events.length)).not.toContain(0);
  });

  test('after `rate-limited:` a relay gets 6 events, then 3 a minute, for a day and across restarts', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-relays-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'relay-limits.json'), '[damaged');
    const { newPool, relays, urls } = setUp({ refuse: 'rate-limited: wait' }, {});
    const inOneMinute = async (pool, relay) => {
      const [{ length }, withdrawal] = [relay.events, new AbortController()];
      for (let n = 0; n < 30; n++)
        void post(pool, [relay.url], `${n}`, { signal: withdrawal.signal });
      await pass(MINUTE + SECOND);
      withdrawal.abort();
      return relay.events.length - length;
    };
    const first = newPool({ folder });
    await within(SECOND, post(first, urls, 'refused'));
    relays[0].faults.refuse = undefined;
    await pass(2 * MINUTE);
    await within(SECOND, post(first, urls, 'accepted'));
    await pass(23 * HOUR);
    expect(await inOneMinute(first, relays[0])).toBe(9);
    const restarted = newPool({ folder });
    expect(await inOneMinute(restarted, relays[0])).toBe(9);
    expect(await inOneMinute(restarted, relays[1])).toBe(20);
    await pass(HOUR);
    expect(await inOneMinute(restarted, relays[0])).toBe(20);
  });

  test('a refused ephemeral event pauses signalling, and no text', async () => {
    const { pool, relays, urls } = setUp({ clockOffsetMs: 2 * MINUTE });
    const signal = (text) => post(pool, urls, text, { priority: 'answer' });
    expect((await within(SECOND, signal('refused'))).storedAt).toEqual([]);
    const next = signal('next');
    expect((await within(SECOND, post(pool, urls, 'text'))).storedAt).toEqual(urls);
    expect([pool.statusOf(urls[0]).state, relays[0].counters.refused]).toEqual(['ok', 1]);
    relays[0].faults.clockOffsetMs = 0;
    expect((await within(MINUTE, next)).storedAt).toEqual(urls);
  });

  test('an ephemeral event that meets the rate limit pauses texts too', async () => {
    const { pool, urls } = setUp({ refuse: 'rate-limited: wait' });
    await within(SECOND, post(pool, urls, 'offer', { priority: 'answer' }));
    expect(await within(30 * SECOND, post(pool, urls, 'text'))).toBe('still waiting');
  });

  test('other spellings of a relay’s URL share its tokens', async () => {
    const { pool, relays, urls } = setUp({});
    for (const suffix of [
      '',
      '/',
      ':443',
      '/a',
      '/b',
      '.',
      '/c',
      '/d',
      '/e',
      '/f',
      ':0443',
      '.:00443/',
    ])
      void post(pool, [urls[0] + suffix], suffix);
    await pass(SECOND);
    expect(relays[0].counters.received).toBe(10);
  });

  test.each([
    [{ drop: true }, { state: 'dropping' }],
    [{ refuse: 'rate-limited: slow down' }, { state: 'refusing', detail: 'rate-limit' }],
    [{ refuse: 'blocked: not on the list' }, { state: 'refusing', detail: 'restricted' }],
    [{ refuse: 'invalid: event too large' }, { state: 'refusing', detail: 'too-large' }],
    [{ refuse: 'error: disk' }, { state: 'refusing', detail: 'other' }],
    [{ clockOffsetMs: -20 * MINUTE }, { state: 'refusing', detail: 'clock' }],
    [
      { clockOffsetMs: 20 * MINUTE, auth: 'write' },
      { state: 'refusing', detail: 'clock' },
    ],
    [{ stall: true }, { state: 'unreachable' }],
  ])('a relay with %j is replaced, and reported as %j', async (faults, status) => {
    const { newPool, pool, urls } = setUp(faults, {}, {});
    const { storedAt } = await within(11 * SECOND, post(pool, urls, 'hello'));
    expect(storedAt.toSorted()).toEqual(urls.slice(1));
    expect(pool.statusOf(urls[0])).toEqual({ url: urls[0], ...status });
    const { state: result, ...detail } = status;
    expect(await within(10 * SECOND, newPool().probe(urls[0]))).toEqual({
      url: urls[0],
      result,
      ...detail,
    });
  });

  test('the first refusal starts a backoff that doubles, and a success ends it', async () => {
    const { pool, relays, urls } = setUp({ refuse: 'rate-limited: wait' }, {});
    const heard = listen(pool, { relays: urls });
    for (let n = 0; n < 20; n++) {
      void post(pool, urls, `${n}`);
      await pass(20 * SECOND);
    }
    expect(relays.map(({ counters }) => counters.received)).toEqual([3, 20]);
    const changes = heard.changes;
    relays[0].faults.refuse = undefined;
    await pass(2 * MINUTE);
    expect((await within(SECOND, post(pool, urls, 'again'))).storedAt).toHaveLength(2);
    expect([pool.statusOf(urls[0]).state, heard.changes]).toEqual(['ok', changes + 1]);
  });

  test('a backlog of posts does not get the address banned by a strict relay', async () => {
    const { pool, relays, urls } = setUp(
      { rateLimit: { events: 2, perMs: 3 * MINUTE, banAfter: 3 } },
      {},
    );
    for (let n = 0; n < 30; n++) void post(pool, urls, `${n}`);
    await pass(MINUTE);
    expect(relays[0].counters.refused).toBe(1);
  });

  test('a post waits while no relay is usable', async () => {
    const { pool, relays, urls } = setUp({});
    relays[0].disappear();
    const result = post(pool, urls, 'hello');
    expect(await within(MINUTE, result)).toBe('still waiting');
    relays[0].isGone = false;
    expect((await within(5 * MINUTE, result)).storedAt).toEqual(urls);
  });

  test('lacks names a lost or forged event, and is null without a complete answer', async () => {
    const { pool, relays, urls } = setUp(
      {},
      {},
      {},
      {},
      { stall: true },
      { failsQueries: 'NOTICE' },
      { failsQueries: 'CLOSED' },
    );
    const event = stored('hello');
    for (const relay of relays) relay.events.push(event);
    relays[1].lose();
    relays[2].events[0] = { ...event, content: '' };
    relays[3].disappear();
    const answers = Promise.all(urls.map((url) => pool.lacks(url, [event.id])));
    expect(await within(15 * SECOND, answers)).toEqual([
      [],
      [event.id],
      [event.id],
      null,
      null,
      null,
      null,
    ]);
  });

  test('lacks asks again for what a short page has left out', async () => {
    const { pool, relays, urls } = setUp({ pageMax: 2 });
    const events = Array.from({ length: 6 }, (_, n) => stored(`${n}`));
    const ids = events.map(({ id }) => id);
    relays[0].events.push(...events.slice(1));
    expect(await within(15 * SECOND, pool.lacks(urls[0], ids))).toEqual([ids[0]]);
  });
});

describe('reading', () => {
  test('thirty groups of 150 and their lookups share one socket and under 20 subscriptions', async () => {
    const { pool, relays, urls } = setUp({});
    const keysOf = (group) => Array.from({ length: 150 }, (_, n) => hexKey(group * 1_000 + n));
    const groups = Array.from({ length: 30 }, (_, group) =>
      listen(pool, { relays: urls, authors: keysOf(group), tags: keysOf(group) }),
    );
    for (const id of keysOf(0)) void pool.lacks(urls[0], [id]);
    await pass(2 * MINUTE);
    expect(groups.map(({ synced }) => synced)).toEqual(groups.map(() => urls));
    expect(relays[0].counters.connections).toBe(1);
    expect(relays[0].counters.subscriptionsPeak).toBeLessThan(20);
  });

  test('groups that open one after the other share requests, and send few keys twice', async () => {
    const { pool, relays, urls } = setUp({});
    const synced = [];
    for (let group = 0; group < 20; group++) {
      const [authors, tags] = [[hexKey(group)], [hexKey(100 + group)]];
      pool.subscribe(
        { relays: urls, authors, tags },
        {
          ...liveListener(() => {}),
          tracker: { begin: () => false, read: () => {} },
          synced: () => synced.push(group),
        },
      );
      await pass(100);
    }
    await pass(SECOND / 2);
    expect(synced).toHaveLength(20);
    const requests = relays[0].sent.filter(({ message }) => message[0] === 'REQ');
    const filters = requests.flatMap(({ message }) => message.slice(2));
    const liveKeys = filters
      .filter(({ limit }) => limit === 0)
      .flatMap((filter) => filter.authors ?? filter['#t']);
    expect(new Set(liveKeys).size).toBe(40);
    expect(liveKeys.length).toBeLessThan(80);
    expect(requests.length).toBeLessThanOrEqual(24);
    expect(relays[0].counters.subscriptionsPeak).toBeLessThanOrEqual(10);
  });

  test('no key misses an event while subscriptions are merged, and a dropped one is unsubscribed', async () => {
    const { pool, relays, urls } = setUp({});
    const heard = listen(pool, { relays: urls, authors: [] });
    const tags = [];
    for (let n = 0; n < 12; n++) {
      heard.subscription.update({ relays: urls, authors: [], tags: tags.concat(hexKey(n)) });
      tags.push(hexKey(n));
      await within(10 * SECOND, post(pool, urls, `${n}`, { tag: tags[n >> 1] }));
    }
    expect(heard.texts).toHaveLength(12);
    heard.subscription.update({ relays: urls, authors: [], tags: tags.slice(1) });
    await pass(SECOND);
    const open = new Map();
    for (const [type, id, ...filters] of relays[0].sent.map(({ message }) => message)) {
      if (type === 'REQ') open.set(id, filters);
      else open.delete(id);
    }
    const subscribed = [...open.values()].flat().flatMap((filter) => filter['#t']);
    expect(subscribed.toSorted((a, b) => a.localeCompare(b))).toEqual(tags.slice(1));
  });

  test('an update fetches the added keys from their own time on', async () => {
    const { pool, relays, urls } = setUp({});
    relays[0].events.push(
      stored('too old', { ago: 9 * MINUTE }),
      stored('ada'),
      stored('ben', { ago: 9 * MINUTE, signer: ben.signer }),
      stored('tagged', { tag: TAG, signer: authorOf(3).signer }),
    );
    const since = vi.fn((_relay, key) => (key === ada.key ? Date.now() - MINUTE : 0));
    const heard = listen(pool, { relays: urls }, since);
    await pass(SECOND);
    expect(heard.texts).toEqual(['ada']);
    heard.subscription.update({ relays: urls, authors: [ada.key, ben.key], tags: [TAG] });
    await pass(SECOND);
    expect(heard.texts).toEqual(['ada', 'ben', 'tagged']);
    expect(since.mock.calls.map(([, key]) => key)).toEqual([ada.key, ben.key, TAG]);
    expect(heard.synced).toHaveLength(2);
  });

  test('a backlog of 5,000 envelopes arrives whole before `synced`, next to a flooding relay', async () => {
    const { pool, relays, urls } = setUp({ flood: 1_000 }, {});
    for (let n = 0; n < 5_000; n++)
      relays[1].events.push(
        stored(`${n}`.padEnd(n % 10 === 0 ? EVENT_BYTES_MAX : 2_048), { ago: n * 7 }),
      );
    const [ids, atSync] = [new Set(), []];
    pool.subscribe(
      { relays: urls, authors: [ada.key], tags: [] },
      {
        unread: () => [[0, Infinity]],
        event: ({ id }) => ids.add(id),
        served: () => {},
        synced: (url) => atSync.push([url, ids.size]),
        changed: () => {},
      },
    );
    checks.count = 0;
    await pass(20 * SECOND);
    expect(atSync).toEqual([[urls[1], 5_000]]);
    expect(checks.count).toBeLessThan(5_100);
    expect([pool.statusOf(urls[0]).state, relays[0].dials.length]).toEqual(['unreachable', 1]);
  });

  test('paging finds every event on a relay with a lower limit', async () => {
    const { pool, relays, urls } = setUp({ pageMax: 20 });
    for (let n = 0; n < 100; n++) relays[0].events.push(stored(`${n}`, { ago: n * 70 }));
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    expect(new Set(heard.texts).size).toBe(100);
  });

  test('paging finds more events in one second than the first page takes', async () => {
    const { pool, relays, urls } = setUp({});
    for (let n = 0; n < 100; n++) relays[0].events.push(stored(`${n}`));
    relays[0].events.push(stored('older', { ago: SECOND }));
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    expect(heard.texts).toHaveLength(101);
  });

  test('a subscriber hears of each relay that serves an event, also of an author’s tagged one', async () => {
    const { pool, relays, urls } = setUp({}, {}, {});
    const event = stored('tagged', { tag: TAG });
    for (const relay of relays.slice(1)) relay.events.push(event);
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    expect(heard.texts).toEqual(['tagged']);
    expect(heard.served).toEqual(urls.slice(1).map((url) => [url, event.id]));
  });

  test('150 authors, each with a time of its own, take 15 queries and fetch nothing old', async () => {
    const { pool, relays, urls } = setUp({});
    const authors = Array.from({ length: 150 }, (_, n) => ({
      ...authorOf(n + 1),
      ago: n * 2 * HOUR,
    }));
    for (const { ago, signer } of authors)
      relays[0].events.push(stored('old', { ago: ago + MINUTE, signer }));
    relays[0].events.push(stored('new', { ago: HOUR, signer: authors[77].signer }));
    const since = (_relay, wanted) => Date.now() - authors.find(({ key }) => key === wanted).ago;
    const heard = listen(pool, { relays: urls, authors: authors.map(({ key }) => key) }, since);
    await pass(SECOND);
    expect([heard.texts, heard.synced]).toEqual([['new'], urls]);
    expect(relays[0].counters.requests).toBe(1 + 15);
  });

  test.each([undefined, 'newest', 'first'])(
    'paging ten filters finds every event where a REQ is cut to: %s',
    async (cutsRequests) => {
      const { pool, relays, urls } = setUp({ pageMax: 20, cutsRequests });
      const authors = Array.from({ length: 10 }, (_, n) => authorOf(n + 1));
      const keys = authors.map(({ key }) => key);
      // Three events in each second, so that limits cut within seconds.
      for (const [index, { signer }] of authors.entries())
        for (let n = 0; n < (index % 3 === 0 ? 45 : index); n++)
          relays[0].events.push(
            stored(`${index} ${n}`, { ago: Math.floor(n / 3) * (index + 1) * SECOND, signer }),
          );
      const since = (_relay, key) => Date.now() - (keys.indexOf(key) + 1) * 2 * HOUR;
      const heard = listen(pool, { relays: urls, authors: keys }, since);
      await pass(10 * SECOND);
      expect([heard.texts.length, heard.synced]).toEqual([relays[0].events.length, urls]);
    },
  );

  test('an old event with the tags of two filters does not end the paging of either', async () => {
    const { pool, relays, urls } = setUp({ pageMax: 20 });
    const tags = Array.from({ length: 11 }, (_, n) => hexKey(n));
    for (let n = 0; n < 50; n++)
      relays[0].events.push(stored(`${n}`, { ago: n * SECOND, tag: tags[0] }));
    const both = [
      ['t', tags[0]],
      ['t', tags[10]],
    ];
    relays[0].events.push(
      signEvent({ created_at: 1, kind: STORED_KIND, tags: both, content: '' }, ben.signer),
    );
    const heard = listen(pool, { relays: urls, authors: [], tags });
    await pass(SECOND);
    expect(heard.texts).toHaveLength(51);
  });

  test('a relay that allows ten tag values in a filter serves forty tags', async () => {
    const { pool, relays, urls } = setUp({ tagValuesMax: 10 });
    const tags = Array.from({ length: 40 }, (_, n) => hexKey(n));
    relays[0].events.push(stored('stored', { tag: tags[39] }));
    const heard = listen(pool, { relays: urls, authors: [], tags });
    await pass(SECOND);
    await within(SECOND, post(pool, urls, 'live', { tag: tags[38] }));
    expect([heard.texts, heard.synced]).toEqual([['stored', 'live'], urls]);
  });

  test.each(['NOTICE', 'CLOSED'])('an EOSE after a %s is not `synced`', async (failsQueries) => {
    const { pool, relays, urls } = setUp({ failsQueries });
    relays[0].events.push(stored('stored'));
    const heard = listen(pool, { relays: urls });
    await pass(MINUTE);
    expect(heard.synced).toEqual([]);
    relays[0].faults.failsQueries = undefined;
    await pass(2 * MINUTE);
    expect([heard.texts, heard.synced]).toEqual([['stored'], urls]);
  });

  test.each([1, 2])(
    'a relay that drops the first %i frames is still read live',
    async (dropsFirst) => {
      const { pool, relays, urls } = setUp({ dropsFirst });
      const heard = listen(pool, { relays: urls, tags: [TAG] });
      await pass(5 * SECOND);
      await within(SECOND, post(pool, urls, 'live'));
      expect([heard.texts, heard.synced, relays[0].dials.length]).toEqual([['live'], urls, 1]);
    },
  );

  test('a key that is removed before its backlog is asked for does not withhold `synced`', async () => {
    const { pool, urls } = setUp({});
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    heard.subscription.update({ ...heard.filter, tags: [TAG] });
    heard.subscription.update(heard.filter);
    await pass(SECOND);
    expect(heard.synced).toHaveLength(2);
  });

  test('lookups and updates stay under 240 frames a minute, and delay no text', async () => {
    const { pool, relays, urls } = setUp({ framesPerMinute: 240 });
    const heard = listen(pool, { relays: urls });
    const lookups = Promise.all(
      Array.from({ length: 200 }, (_, n) => pool.lacks(urls[0], [hexKey(n)])),
    );
    for (let n = 0; n < 10; n++) {
      expect((await within(100, post(pool, urls, `${n}`))).storedAt).toEqual(urls);
      for (let update = 0; update < 39; update++) {
        heard.subscription.update({ ...heard.filter, tags: [hexKey(n * 39 + update)] });
        await pass(100);
      }
    }
    expect(await within(5 * MINUTE, lookups)).toEqual(
      Array.from({ length: 200 }, (_, n) => [hexKey(n)]),
    );
    expect(relays[0].counters.excessFrames).toBe(0);
  });

  test('a flood of authentic events ends the connection', async () => {
    const { pool, relays, urls } = setUp({ replay: true });
    relays[0].events.push(...Array(6_000).fill(stored('again')));
    const heard = listen(pool, { relays: urls });
    await pass(10 * SECOND);
    expect(pool.statusOf(urls[0]).state).toBe('unreachable');
    expect(heard.synced).toEqual([]);
  });

  test.each([
    { replay: true },
    { forge: true },
    { auth: 'all' },
    { auth: 'all', authPrefix: 'ERROR: ' },
    { auth: 'read', endsClosed: true },
  ])('each matching event arrives once from relays with %j', async (faults) => {
    const { pool, relays, urls } = setUp(faults, faults);
    const events = [
      stored('stored'),
      stored('stranger', { signer: ben.signer }),
      stored('other tag', { tag: TAG, signer: ben.signer }),
    ];
    for (const relay of relays) relay.events.push(...events);
    const [first, second] = [listen(pool, { relays: urls }), listen(pool, { relays: urls })];
    await pass(SECOND);
    expect((await within(SECOND, post(pool, urls, 'live'))).storedAt).toEqual(urls);
    expect([first.texts, second.texts]).toEqual([
      ['stored', 'live'],
      ['stored', 'live'],
    ]);
  });

  test('a signed event whose content is malformed or too long is skipped', async () => {
    const { pool, relays, urls } = setUp({});
    const { created_at, kind } = stored('');
    for (const content of [
      'a=b=',
      '====',
      'äöüß',
      btoa('x'.repeat(EVENT_BYTES_MAX + 1)),
      btoa('good'),
    ]) {
      relays[0].events.push(signEvent({ created_at, kind, tags: [], content }, ada.signer));
    }
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    expect(heard.texts).toEqual(['good']);
  });

  test('it reconnects with backoff, catches up, and sends nothing while idle', async () => {
    const {
      pool,
      relays: [relay],
      urls,
    } = setUp({});
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    relay.disappear();
    await pass(60 * MINUTE);
    expect(pool.statusOf(relay.url).state).toBe('unreachable');
    expect(relay.dials.length).toBeGreaterThan(15);
    expect(relay.dials.length).toBeLessThan(36);
    relay.events.push(stored('missed'));
    relay.isGone = false;
    await pass(6 * MINUTE);
    expect([heard.texts, heard.synced.length]).toEqual([['missed'], 2]);
    const { length } = relay.sent;
    await pass(60 * MINUTE);
    expect(relay.sent).toHaveLength(length);
  });
});

describe('dead sockets', () => {
  test('a recheck replaces a dead socket, and keeps a live one', async () => {
    const { pool, relays, urls } = setUp({}, {});
    const heard = listen(pool, { relays: urls });
    await pass(SECOND);
    relays[0].forget();
    relays[0].events.push(stored('missed'));
    pool.recheck();
    await pass(7 * SECOND);
    expect(heard.texts).toEqual(['missed']);
    expect(relays.map(({ dials }) => dials.length)).toEqual([2, 1]);
  });

  test('a recheck ends the backoff, except that of a relay that floods', async () => {
    const { pool, relays, urls } = setUp({}, { flood: 1_000 });
    relays[0].disappear();
    const heard = listen(pool, { relays: urls });
    await pass(20 * MINUTE);
    relays[0].isGone = false;
    const { length } = relays[1].dials;
    pool.recheck();
    expect(relays[1].dials).toHaveLength(length);
    await pass(100);
    expect(heard.synced).toEqual([urls[0]]);
  });

  test('a returning network ends the backoff', async () => {
    const { newPool, relays, urls, webSockets } = setUp({});
    const watchNetwork = vi.fn<(listener: () => void) => () => void>(() => () => undefined);
    relays[0].disappear();
    const heard = listen(newPool({ webSockets: { ...webSockets, watchNetwork } }), {
      relays: urls,
    });
    await pass(20 * MINUTE);
    relays[0].isGone = false;
    watchNetwork.mock.lastCall[0]();
    await pass(100);
    expect(heard.synced).toEqual(urls);
  });

  test('new messages cut the backoff to five seconds, except that of a relay that floods', async () => {
    const { pool, relays, urls } = setUp({}, { flood: 1_000 });
    relays[0].disappear();
    const heard = listen(pool, { relays: urls });
    await pass(20 * MINUTE);
    const before = relays.map(({ dials }) => dials.length);
    for (let n = 0; n < 20; n++) {
      pool.retrySoon(urls);
      await pass(SECOND);
    }
    expect(relays[0].dials.length - before[0]).toBeLessThanOrEqual(5);
    expect(relays[1].dials.length - before[1]).toBeLessThanOrEqual(1);
    relays[0].isGone = false;
    pool.retrySoon(urls);
    await pass(6 * SECOND);
    expect(heard.synced).toEqual([urls[0]]);
  });

  test('where the platform has no keepalive, an idle socket is tested each minute', async () => {
    const { newPool, relays, urls, webSockets } = setUp({});
    const pool = newPool({ webSockets: { ...webSockets, hasKeepalive: false } });
    const heard = listen(pool, { relays: urls });
    await pass(10.5 * MINUTE);
    expect([relays[0].dials.length, relays[0].counters.requests]).toEqual([1, 2 + 10]);
    relays[0].forget();
    relays[0].events.push(stored('missed'));
    await pass(MINUTE);
    expect(heard.texts).toEqual(['missed']);
  });
});

describe('probing', () => {
  test('a probe reads back on a new socket, and writes only within the rate limit', async () => {
    const { pool, relays, urls } = setUp({});
    expect((await within(SECOND, pool.probe(urls[0]))).result).toBe('keeps');
    expect(relays[0].counters.connections).toBe(2);
    for (let n = 0; n < 12; n++)
      expect((await within(100, pool.probe(urls[0]))).result).toBe('keeps');
    expect(relays[0].counters.received).toBe(10);
  });

  test('a relay that drops the first frame passes', async () => {
    const { pool, urls } = setUp({ dropsFirst: 1 });
    expect((await within(9 * SECOND, pool.probe(urls[0]))).result).toBe('keeps');
  });

  test('chooseWorkingServers keeps the first five that pass, and contacts no more', async () => {
    const { pool, relays, urls } = setUp({}, { drop: true }, {}, { stall: true }, {}, {}, {}, {});
    expect(await within(11 * SECOND, chooseWorkingServers(pool, urls))).toEqual(
      [0, 2, 4, 5, 6].map((index) => urls[index]),
    );
    expect(relays[7].dials).toEqual([]);
  });
});

test('closing settles everything, and leaves no timer', async () => {
  const { pool, relays, urls } = setUp({ stall: true }, {});
  relays[1].disappear();
  listen(pool, { relays: urls });
  const work = [
    post(pool, [urls[1]], 'waits'),
    post(pool, [urls[0]], 'sent'),
    pool.probe(urls[0]),
    pool.lacks(urls[0], [TAG]),
  ];
  await pass(SECOND);
  pool.close();
  expect(await within(20, Promise.all(work))).toMatchObject([
    null,
    { storedAt: [] },
    { result: 'unreachable' },
    null,
  ]);
  expect(vi.getTimerCount()).toBe(0);
});
