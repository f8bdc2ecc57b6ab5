/** The dialler's backoff, on a fake clock. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { PeerId } from '../../../shared/protocol/types.ts';
import {
  dhtAddress,
  formatAddress,
  joinAddresses,
  type SeedAddress,
} from '../../util/addresses.ts';
import { Dialler, type DialTarget } from './dialler.ts';
import {
  REDIAL_OFFLINE_EACH_MS,
  REDIAL_OFFLINE_MAX_MS,
  DIAL_TURN_MS,
  REDIAL_INDIRECT_FIRST_MS,
  REDIAL_INDIRECT_MAX_MS,
  REDIAL_FIRST_MS,
  REDIAL_MAX_MS,
  REDIAL_REFUSED_MS,
  RANDOM_PUNCH_MS,
  REDIALS_WHILE_BUSY,
} from './limits.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { PeerInfo } from '../../../shared/model.ts';

interface Dialled {
  readonly target: DialTarget;
  readonly address: SeedAddress;
  readonly at: number;
}

let dialled: Dialled[] = [];
let linked = new Set<PeerId>();
let isSparing = false;
beforeEach(() => {
  vi.useFakeTimers();
  vi.setSystemTime(0);
  dialled = [];
  linked = new Set();
  isSparing = false;
});
afterEach(() => vi.useRealTimers());

function dialler(overrides: ReadonlyMap<PeerId, string> = new Map(), owner = {}): Dialler {
  const made = new Dialler(
    {
      isConnectedOrRedialling: (id) => linked.has(id),
      open: (target, { host, port }) =>
        dialled.push({ target, address: { id: null, host, port }, at: Date.now() }),
      random: () => 1,
      patienceMs: () => 0,
      isSparing: () => isSparing,
      leader: () => null,
      selfId: 1,
      ...owner,
    },
    overrides,
  );
  made.start();
  return made;
}

function member(id: PeerId, address = `h${id}:1`): PeerInfo {
  return { id, key: keyOf(id), name: '', address };
}

const seed = (id: PeerId | null, host: string): SeedAddress => ({ id, host, port: 1 });
const places = (): string[] => dialled.map(({ address }) => formatAddress(address));

/** Fails every attempt until `ms`; returns the delays between them. */
function failUntil(made: Dialler, ms: number, refused = false): number[] {
  const begin = dialled.length;
  for (let at = Date.now(); at < ms; at = Date.now()) {
    const before = dialled.length;
    vi.advanceTimersToNextTimer();
    if (dialled.length === before) break;
    made.onDialFailed((dialled.at(-1) as Dialled).target, refused);
  }
  const times = dialled.slice(Math.max(0, begin - 1)).map(({ at }) => at);
  return times.slice(1).map((time, i) => Math.round(time - (times[i] as number)));
}

describe('many members', () => {
  const members = [1, 2, 3, 4, 6, 7, 8, 9].map((id) => member(id));
  const ids = () => dialled.map(({ target }) => target.id);

  test('are dialled three at a time, around the ring, and absent ones hold nobody up for long', () => {
    dialler(undefined, { selfId: 5 }).setPeers(members);
    vi.advanceTimersByTime(DIAL_TURN_MS - 1);
    expect(ids()).toEqual([4, 3, 2]);
    vi.advanceTimersByTime(2 * DIAL_TURN_MS);
    expect(ids()).toEqual([4, 3, 2, 1, 9, 8, 7, 6]);
  });

  test('wait while the leader, which is dialled first, is slow, and go on when it is lost', () => {
    let leader = 7;
    const made = dialler(undefined, { selfId: 5, leader: () => leader, patienceMs: () => 4_000 });
    made.setPeers([member(7)]);
    made.setPeers(members);
    vi.advanceTimersByTime(3_999);
    expect(ids()).toEqual([7]);
    vi.advanceTimersByTime(1_000);
    for (const { target } of dialled.slice(1)) made.onConnected(target.id, target);
    vi.advanceTimersByTime(1_000);
    expect(ids()).toEqual([7, 4, 3, 2]);
    leader = null;
    vi.advanceTimersByTime(500);
    expect(ids()).toHaveLength(8);
  });
});

describe('a peer that does not answer', () => {
  test('leaves no timer if it was taken off the list during an attempt', () => {
    const made = dialler();
    made.setPeers([member(2)]);
    vi.advanceTimersToNextTimer();
    made.setPeers([]);
    made.onDialFailed((dialled[0] as Dialled).target, true);
    made.stop();
    expect(vi.getTimerCount()).toBe(0);
  });

  test('is dialled with exponential backoff, up to a cap', () => {
    const made = dialler();
    made.setPeers([member(2)]);
    const waits = failUntil(made, 20_000);
    expect(waits.slice(0, 7)).toEqual([50, 100, 200, 400, 800, 1_600, 2_000]);
    expect(waits[0]).toBe(REDIAL_FIRST_MS);
    expect(Math.max(...waits)).toBe(REDIAL_MAX_MS);
  });

  test('is dialled at each of its addresses before backing off', () => {
    const made = dialler();
    made.setPeers([member(2, 'a:1,b:1,c:1')]);
    const waits = failUntil(made, 1_000);
    expect(places().slice(0, 4)).toEqual(['a:1', 'b:1', 'c:1', 'a:1']);
    expect(waits.slice(0, 4)).toEqual([0, 0, 50, 0]);
  });

  test('is dialled through the DHT in parallel with TCP, later and with longer delays', () => {
    const made = dialler();
    const key = dhtAddress(keyOf(2)).host;
    made.setPeers([member(2, `a:1,${key}:1`)]);
    vi.advanceTimersByTime(REDIAL_INDIRECT_FIRST_MS - 1);
    expect(places()).toEqual(['a:1']);
    vi.advanceTimersByTime(1);
    expect(places()).toEqual(['a:1', `${key}:1`]);
    made.stop();
    const alone = dialler();
    alone.setPeers([member(3, `${key}:1`)]);
    const waits = failUntil(alone, 100_000).slice(1);
    expect([waits[0], Math.max(...waits)]).toEqual([
      REDIAL_INDIRECT_FIRST_MS,
      REDIAL_INDIRECT_MAX_MS,
    ]);
  });

  test('but waits for a hole punch is dialled again soon at the same key, though not for ever', () => {
    isSparing = true;
    const made = dialler(new Map(), { random: () => 0.5 });
    const [first, second] = [2, 3].map((id) => formatAddress(dhtAddress(keyOf(id))));
    made.setPeers([member(2, `${first},${second}`)]);
    vi.advanceTimersByTime(REDIAL_INDIRECT_FIRST_MS);
    for (let n = 0; n <= REDIALS_WHILE_BUSY; n++) {
      made.onBusy(dialled.at(-1).target);
      vi.advanceTimersByTime(RANDOM_PUNCH_MS);
    }
    expect(places()).toEqual([...Array(1 + REDIALS_WHILE_BUSY).fill(first), second]);
  });

  test('is not looked up under its link’s key once it has been connected', () => {
    const made = dialler();
    made.addSeed({ ...dhtAddress(keyOf(9)), id: 2 });
    failUntil(made, 1_000);
    made.setPeers([member(2)]);
    made.onConnected(2, null);
    dialled = [];
    made.onDisconnected(2, { good: true, refused: false });
    vi.advanceTimersByTime(REDIAL_INDIRECT_MAX_MS);
    expect(places()).toEqual(['h2:1']);
  });

  test('but refuses with a reason gets the long delay', () => {
    const made = dialler();
    made.setPeers([member(2)]);
    expect(failUntil(made, 25_000, true)[0]).toBe(REDIAL_REFUSED_MS);
  });

  test('is dialled at once when it has a new address', () => {
    const made = dialler();
    made.setPeers([member(2)]);
    failUntil(made, 5_000);
    const before = Date.now();
    made.setPeers([member(2, 'new:1')]);
    vi.advanceTimersByTime(0);
    expect([places().at(-1), dialled.at(-1)?.at]).toEqual(['new:1', before]);
  });
});

describe('a peer that stays offline', () => {
  const HOUR_MS = 3_600_000;

  /** `count` peers have been offline for an hour, and every attempt fails at once. */
  function afterAnHour(count: number, seeds: readonly SeedAddress[] = []): Dialler {
    const made: Dialler = new Dialler(
      {
        isConnectedOrRedialling: (id) => linked.has(id),
        open: (target, { host, port }) => {
          dialled.push({ target, address: { id: null, host, port }, at: Date.now() });
          made.onDialFailed(target, false);
        },
        random: () => 1,
        patienceMs: () => 0,
        isSparing: () => isSparing,
        leader: () => null,
        selfId: 1,
      },
      new Map(),
    );
    made.start();
    made.setPeers(Array.from({ length: count }, (_, i) => member(i + 2)));
    for (const each of seeds) made.addSeed(each);
    vi.advanceTimersByTime(HOUR_MS);
    return made;
  }

  function callsWithin(ms: number): string[] {
    dialled = [];
    vi.advanceTimersByTime(ms);
    return places();
  }

  test('is dialled once in minutes if many are offline', () => {
    afterAnHour(40);
    expect(callsWithin(REDIAL_OFFLINE_MAX_MS)).toHaveLength(40);
  });

  test('is dialled within seconds if it is the only one', () => {
    afterAnHour(1);
    expect(callsWithin(3 * REDIAL_OFFLINE_EACH_MS)).toHaveLength(3);
  });

  test('is dialled at once when it is expected, and often for as long as it is', () => {
    const made = afterAnHour(40);
    made.resetBackoff([7]);
    expect(callsWithin(0)).toEqual(['h7:1']);
    const expecting = setInterval(() => made.resetBackoff([7]), 1_000);
    vi.advanceTimersByTime(HOUR_MS);
    expect(callsWithin(5 * REDIAL_MAX_MS).filter((place) => place === 'h7:1')).toHaveLength(5);
    clearInterval(expecting);
  });

  test('is dialled twice an hour if mail reaches it, even if it is needed, and at once when it is up', () => {
    isSparing = true;
    const made = afterAnHour(3);
    made.resetBackoff([2, 3, 4], 'needed');
    expect(callsWithin(HOUR_MS)).toHaveLength(6);
    made.resetBackoff([3]);
    expect(callsWithin(0)).toEqual(['h3:1']);
  });

  test('is dialled at once after a network change', () => {
    afterAnHour(40, [seed(null, 'seed')]).resetAllBackoffs();
    expect(callsWithin(0)).toHaveLength(41);
  });

  test('gets the short backoff again after an inbound connection from it', () => {
    const made = afterAnHour(40);
    made.onConnected(7, null);
    made.onDisconnected(7, { good: true, refused: false });
    expect(callsWithin(2 * REDIAL_FIRST_MS)).toEqual(['h7:1', 'h7:1']);
  });

  test('is dialled often if it is the seed of a joining peer', () => {
    afterAnHour(0, [seed(null, 'seed')]);
    expect(callsWithin(5 * REDIAL_MAX_MS)).toHaveLength(5);
  });
});

describe('a peer is not dialled', () => {
  test('twice concurrently', () => {
    const made = dialler();
    made.setPeers([member(2)]);
    vi.advanceTimersByTime(60_000);
    expect(places()).toEqual(['h2:1']);
  });

  test('while it is connected', () => {
    const made = dialler();
    linked.add(2);
    made.setPeers([member(2)]);
    vi.advanceTimersByTime(60_000);
    expect(places()).toEqual([]);
    linked.delete(2);
    made.onDisconnected(2, { good: true, refused: false });
    vi.advanceTimersByTime(REDIAL_FIRST_MS);
    expect(places()).toEqual(['h2:1']);
  });

  test('once it is no longer listed', () => {
    const made = dialler();
    made.setPeers([member(2), member(3)]);
    made.setPeers([member(3)]);
    vi.advanceTimersByTime(0);
    expect(places()).toEqual(['h3:1']);
  });

  test('after stop()', () => {
    const made = dialler();
    made.setPeers([member(2)]);
    made.stop();
    vi.advanceTimersByTime(60_000);
    expect(places()).toEqual([]);
  });
});

describe('a seed', () => {
  test('is dialled until its peer is listed, and then as that peer', () => {
    const made = dialler();
    made.addSeed(seed(null, 'seed'));
    made.addSeed(seed(null, 'seed'));
    vi.advanceTimersByTime(0);
    const { target, address } = dialled[0] as Dialled;
    made.onPeerIdentified(target, 2, address);
    linked.add(2);
    made.onConnected(2, target);
    linked.delete(2);
    made.onDisconnected(2, { good: true, refused: false });
    vi.advanceTimersByTime(1_000);
    expect(places()).toEqual(['seed:1', 'seed:1']);
    made.setPeers([member(2)]);
    made.onDialFailed((dialled[1] as Dialled).target, false);
    vi.advanceTimersByTime(60_000);
    expect(places()).toEqual(['seed:1', 'seed:1', 'h2:1']);
  });

  test('that leads to this peer itself is given up', () => {
    const made = dialler();
    made.addSeed(seed(null, 'self'));
    vi.advanceTimersByTime(0);
    const { target, address } = dialled[0] as Dialled;
    made.onPeerIdentified(target, null, address);
    made.onDialFailed(target, false);
    vi.advanceTimersByTime(60_000);
    expect(places()).toEqual(['self:1']);
  });
});

test('an override replaces the address of a peer, and of a seed with its id', () => {
  const made = dialler(new Map([[2, '127.0.0.1:9']]));
  made.setPeers([member(2)]);
  made.addSeed(seed(2, 'seed'));
  vi.advanceTimersByTime(0);
  expect(places()).toEqual(['127.0.0.1:9', '127.0.0.1:9']);
  expect(made.overrideOf(2)).toMatchObject({ host: '127.0.0.1', port: 9 });
});

test('an address where another peer answered gets the long delay', () => {
  const made = dialler();
  made.setPeers([member(2)]);
  vi.advanceTimersByTime(0);
  made.onConnected(3, (dialled[0] as Dialled).target);
  vi.advanceTimersByTime(REDIAL_REFUSED_MS - 1);
  expect(dialled).toHaveLength(1);
  vi.advanceTimersByTime(1);
  expect(dialled).toHaveLength(2);
});

test('the TCP address of a peer is its last once it has no DHT address any more', () => {
  const made = dialler();
  made.setPeers([member(2, `h2:1,${formatAddress(dhtAddress(keyOf(2)))}`)]);
  vi.advanceTimersByTime(0);
  const { target } = dialled[0] as Dialled;
  expect(made.isLastAddress(target)).toBe(false);
  made.setPeers([member(2)]);
  expect(made.isLastAddress(target)).toBe(true);
});

test('sparing attempts become rare within a minute, also if each is slow to fail', () => {
  isSparing = true;
  const made = dialler(new Map(), {
    open(target, address) {
      dialled.push({ target, address, at: Date.now() });
      setTimeout(() => made.onDialFailed(target, false), 20_000);
    },
  });
  made.setPeers([member(2)]);
  vi.advanceTimersByTime(10 * 60_000);
  expect(dialled.at(-1).at).toBeLessThan(60_000);
});

describe('a member that mail reaches, and that is not found at the start', () => {
  const [LOOKUP_MS, MINUTE_MS] = [700, 60_000];

  function started(keys = 1): Dialler {
    isSparing = true;
    const made = dialler(new Map(), {
      open(target, address) {
        dialled.push({ target, address, at: Date.now() });
        setTimeout(() => made.onNotFound(target), LOOKUP_MS);
      },
    });
    const addresses = Array.from({ length: keys }, (_, n) => formatAddress(dhtAddress(keyOf(n))));
    made.setPeers([
      member(
        2,
        addresses.reduce((a, b) => joinAddresses(a, b)),
      ),
    ]);
    return made;
  }

  test.each([1, 2])(
    'is looked up once under each of %i keys, and again after the announcement',
    (keys) => {
      const made = started(keys);
      vi.advanceTimersByTime(MINUTE_MS);
      expect(dialled).toHaveLength(keys);
      made.resetAllBackoffs('announced');
      vi.advanceTimersByTime(MINUTE_MS);
      expect(dialled).toHaveLength(2 * keys);
    },
  );

  test('is looked up again if the announcement comes during a lookup', () => {
    const made = started();
    vi.advanceTimersByTime(REDIAL_INDIRECT_FIRST_MS + LOOKUP_MS / 2);
    made.resetAllBackoffs('announced');
    vi.advanceTimersByTime(MINUTE_MS);
    expect(dialled).toHaveLength(2);
  });

  test.each([
    ['a fresh letter', (made) => made.resetBackoff([2])],
    ['a change of network', (made) => made.resetAllBackoffs()],
    ['a lost connection', (made) => made.onDisconnected(2, { good: true, refused: false })],
  ])('is looked up repeatedly after %s', (_, happen) => {
    const made = started();
    vi.advanceTimersByTime(MINUTE_MS);
    happen(made);
    vi.advanceTimersByTime(MINUTE_MS);
    expect(dialled.length).toBeGreaterThan(5);
  });
});
