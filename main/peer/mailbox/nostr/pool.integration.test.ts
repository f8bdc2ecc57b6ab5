/** The pool with fake timers and sockets. Signatures are hashes here, for speed; pool-sockets.integration.test.ts has real ones. */
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { chooseWorkingRelays } from '../choose-relays.ts';
import { ITEM_BYTES_MAX } from '../relays.ts';
import { EPHEMERAL_KIND, eventOf, signEvent, STORED_KIND } from './event.ts';
import { createRelayPool } from './pool.ts';
import { ada, authorOf, listen, post, silentLog, textItem } from './testing/clients.ts';
import { fakeRelays } from './testing/fake-relays.ts';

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

const [SECOND, MINUTE] = [1_000, 60_000];
const TAG = 'ab'.repeat(32);
const ben = authorOf(2);
const pass = (ms) => vi.advanceTimersByTimeAsync(ms);
const stored = (text, { ago = 0, signer = ada.signer, tag = null } = {}) =>
  eventOf(textItem(text, tag, signer), STORED_KIND, Date.now() - ago);

beforeEach(() => void vi.useFakeTimers({ now: 1_800_000_000_000 }));
afterEach(() => void vi.useRealTimers());

function setUp(...faults) {
  const { relays, urls, webSockets } = fakeRelays(faults);
  const newPool = () => {
    const pool = createRelayPool({ allowed: [], log: silentLog, webSockets });
    onTestFinished(() => pool.close());
    return pool;
  };
  return { relays, urls, newPool, pool: newPool() };
}

async function within(ms, promise) {
  await pass(ms);
  return Promise.race([promise, Promise.resolve('still waiting')]);
}

describe('posting', () => {
  test('ten busy groups stay within each relay’s rate, and none waits more than 90 s', async () => {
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
    expect(lags.length).toBeGreaterThanOrEqual(160);
    expect(Math.max(...lags)).toBeLessThanOrEqual(90 * SECOND);
    for (const { counters, writeTimes } of relays) {
      const excess = writeTimes.flatMap((from, i) =>
        writeTimes.slice(i).map((to, n) => n + 1 - (to - from + 1) / (20 * SECOND)),
      );
      expect(Math.max(...excess)).toBeLessThanOrEqual(6);
      expect(counters.connections).toBe(1);
    }
  });

  test('events go to two relays in rotation, and expire after 14 days', async () => {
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
    expect(tags).toEqual([['expiration', String(created_at + 14 * 86_400)]]);
    subscription.close();
    await pass(SECOND);
    expect(relays.map(({ counters }) => counters.openConnections)).toEqual([0, 0, 0]);
  });

  test('tokens go by the current priority, then by arrival; signalling is ephemeral', async () => {
    const { newPool, pool, urls, relays } = setUp({});
    for (let n = 0; n < 6; n++) void post(pool, urls, `burst ${n}`);
    await pass(SECOND);
    const heard = listen(newPool(), { relays: urls });
    let late = 'receipt';
    void pool.post({
      relays: urls,
      priority: () => late,
      build: async () => textItem('raised'),
      signal: new AbortController().signal,
    });
    for (const priority of ['receipt', 'welcome', 'text', 'signalling'])
      void post(pool, urls, priority, { priority });
    await pass(SECOND);
    late = 'text';
    await pass(2 * MINUTE);
    expect(heard.texts.slice(6)).toEqual(['signalling', 'raised', 'text', 'welcome', 'receipt']);
    const kinds = relays[0].sent
      .filter(({ message }) => message[0] === 'EVENT')
      .map(({ message }) => message[1].kind);
    expect(kinds.slice(6, 8)).toEqual([EPHEMERAL_KIND, STORED_KIND]);
  });

  test('a cancelled, failed or withdrawn post costs no token', async () => {
    const { pool, relays, urls } = setUp({});
    const request = { relays: urls, priority: () => 'text', signal: new AbortController().signal };
    const cancelled = pool.post({ ...request, build: async () => null });
    const failed = pool
      .post({ ...request, build: () => Promise.reject(new Error('disk')) })
      .catch(({ message }) => message);
    for (let n = 0; n < 6; n++) void post(pool, urls, `${n}`);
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
    expect(relays[0].events).toHaveLength(6);
  });

  test('other spellings of a relay’s URL hold no second copy', async () => {
    const { pool, urls } = setUp({});
    const spellings = ['', '/', ':443', '.:0443/'].map((suffix) => urls[0] + suffix);
    expect((await within(SECOND, post(pool, spellings, 'hello'))).storedAt).toEqual(urls);
  });

  test('other spellings of a relay’s URL share its tokens', async () => {
    const { pool, relays, urls } = setUp({});
    for (const suffix of ['', '/', ':443', '/a', '/b', '.', '/c', '/d', ':0443', '.:00443/'])
      void post(pool, [urls[0] + suffix], suffix);
    await pass(SECOND);
    expect(relays[0].counters.received).toBe(6);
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

  test('holdersOf leaves out relays that have lost the event, forge it or are gone', async () => {
    const { pool, relays, urls } = setUp({}, {}, {}, {});
    const event = stored('hello');
    for (const relay of relays) relay.events.push(event);
    relays[1].lose();
    relays[2].events[0] = { ...event, content: '' };
    relays[3].disappear();
    expect(await within(SECOND, pool.holdersOf(event.id, urls))).toEqual([urls[0]]);
  });
});

describe('reading', () => {
  test('thirty groups of 150 and their lookups share one socket and under 20 subscriptions', async () => {
    const { pool, relays, urls } = setUp({});
    const keysOf = (group) =>
      Array.from({ length: 150 }, (_, n) => (group * 1_000 + n).toString(16).padStart(64, '0'));
    const groups = Array.from({ length: 30 }, (_, group) =>
      listen(pool, { relays: urls, authors: keysOf(group), tags: keysOf(group) }),
    );
    for (const id of keysOf(0)) void pool.holdersOf(id, urls);
    await pass(5 * SECOND);
    expect(groups.map(({ synced }) => synced)).toEqual(groups.map(() => urls));
    expect(relays[0].counters.connections).toBe(1);
    expect(relays[0].counters.subscriptionsPeak).toBeLessThan(20);
  });

  test('an update fetches the added keys from their own time on', async () => {
    const { pool, relays, urls } = setUp({});
    relays[0].events.push(
      stored('too old', { ago: 9 * MINUTE }),
      stored('ada'),
      stored('ben', { ago: 9 * MINUTE, signer: ben.signer }),
      stored('tagged', { tag: TAG }),
    );
    const since = vi.fn((_relay, key) => (key === null ? Date.now() - MINUTE : 0));
    const heard = listen(pool, { relays: urls }, since);
    await pass(SECOND);
    expect(heard.texts).toEqual(['ada']);
    heard.subscription.update({ relays: urls, authors: [ada.key, ben.key], tags: [TAG] });
    await pass(SECOND);
    expect(heard.texts).toEqual(['ada', 'ben', 'tagged']);
    expect(since.mock.calls.map(([, key]) => key)).toEqual([null, ben.key, TAG]);
    expect(heard.synced).toHaveLength(2);
  });

  test('a backlog of 5,000 envelopes arrives whole before `synced`, next to a flooding relay', async () => {
    const { pool, relays, urls } = setUp({ flood: 1_000 }, {});
    for (let n = 0; n < 5_000; n++)
      relays[1].events.push(
        stored(`${n}`.padEnd(n % 10 === 0 ? ITEM_BYTES_MAX : 2_048), { ago: n * 7 }),
      );
    const [ids, atSync] = [new Set(), []];
    pool.subscribe(
      { relays: urls, authors: [ada.key], tags: [] },
      {
        since: () => 0,
        item: ({ id }) => ids.add(id),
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

  test('a flood of authentic events ends the connection', async () => {
    const { pool, relays, urls } = setUp({ replay: true });
    relays[0].events.push(...Array(6_000).fill(stored('again')));
    const heard = listen(pool, { relays: urls });
    await pass(10 * SECOND);
    expect(pool.statusOf(urls[0]).state).toBe('unreachable');
    expect(heard.synced).toEqual([]);
  });

  test.each([{ replay: true }, { forge: true }, { auth: 'all' }])(
    'each matching event arrives once from relays with %j',
    async (faults) => {
      const { pool, relays, urls } = setUp(faults, faults);
      const events = [
        stored('stored'),
        stored('stranger', { signer: ben.signer }),
        stored('other tag', { tag: TAG }),
      ];
      for (const relay of relays) relay.events.push(...events);
      const [first, second] = [listen(pool, { relays: urls }), listen(pool, { relays: urls })];
      await pass(SECOND);
      expect((await within(SECOND, post(pool, urls, 'live'))).storedAt).toEqual(urls);
      expect([first.texts, second.texts]).toEqual([
        ['stored', 'live'],
        ['stored', 'live'],
      ]);
    },
  );

  test('a signed event whose content is not an item is skipped', async () => {
    const { pool, relays, urls } = setUp({});
    const { created_at, kind } = stored('');
    for (const content of [
      'a=b=',
      '====',
      'äöüß',
      btoa('x'.repeat(ITEM_BYTES_MAX + 1)),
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

describe('probing', () => {
  test('a probe reads back on a new socket, and writes only within the rate limit', async () => {
    const { pool, relays, urls } = setUp({});
    expect((await within(SECOND, pool.probe(urls[0]))).result).toBe('keeps');
    expect(relays[0].counters.connections).toBe(2);
    for (let n = 0; n < 9; n++)
      expect((await within(SECOND, pool.probe(urls[0]))).result).toBe('keeps');
    expect(relays[0].counters.received).toBe(6);
  });

  test('chooseWorkingRelays keeps the first five that pass, and contacts no more', async () => {
    const { pool, relays, urls } = setUp({}, { drop: true }, {}, { stall: true }, {}, {}, {}, {});
    expect(await within(11 * SECOND, chooseWorkingRelays(pool, urls))).toEqual(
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
    pool.holdersOf(TAG, urls),
  ];
  await pass(SECOND);
  pool.close();
  expect(await within(20, Promise.all(work))).toMatchObject([
    null,
    { storedAt: [] },
    { result: 'unreachable' },
    [],
  ]);
  expect(vi.getTimerCount()).toBe(0);
});
