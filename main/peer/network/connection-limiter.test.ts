/** The rate and concurrency limits for unauthenticated connections, and which one is evicted. */
import { ConnectionLimiter, type LimiterSlot } from './connection-limiter.ts';
import {
  KNOWN_AFTER_MS,
  HANDSHAKES_PER_SECOND,
  HANDSHAKES_A_SECOND_PER_SOURCE,
  CONCURRENT_HANDSHAKES_MAX,
  CONCURRENT_HANDSHAKES_PER_SOURCE,
} from './limits.ts';
import { expect, test } from 'vitest';

/** A limiter with a fake clock, and a list of the evicted connections. */
function setUp() {
  const clock = { now: 0 };
  const gate = new ConnectionLimiter(() => clock.now);
  const sentAway: string[] = [];
  const enter = (address: string, name = address): LimiterSlot | null =>
    gate.enter(address, () => sentAway.push(name));
  return { clock, enter, sentAway };
}

test('over the per-source limit, only that source’s oldest connection is evicted', () => {
  const { enter, sentAway } = setUp();
  enter('10.0.0.1');
  const last = CONCURRENT_HANDSHAKES_PER_SOURCE + 2;
  for (let i = 1; i <= last; i++) expect(enter('10.0.0.2', `${i}`)).not.toBeNull();
  expect(sentAway).toEqual(['1', '2']);
});

test('a released slot is free again', () => {
  const { enter, sentAway } = setUp();
  for (let i = 0; i < HANDSHAKES_A_SECOND_PER_SOURCE; i++) {
    const slot = enter('10.0.0.2');
    slot?.release();
    slot?.release();
  }
  expect(sentAway).toEqual([]);
});

test('a source over its rate limit is refused until its bucket refills', () => {
  const { clock, enter } = setUp();
  for (let i = 0; i < HANDSHAKES_A_SECOND_PER_SOURCE; i++) enter('2001:db8:0:7::1');
  // The same /64 prefix, in another notation.
  expect(enter('2001:db8::7:1:2:3:4')).toBeNull();
  expect(enter('2001:db8:0:8::1')).not.toBeNull();
  expect(enter('10.0.0.1')).not.toBeNull();
  clock.now += 1_000 / HANDSHAKES_A_SECOND_PER_SOURCE;
  expect(enter('2001:db8:0:7::1')).not.toBeNull();
  expect(enter('2001:db8:0:7::1')).toBeNull();
});

test('over the total limit, the source with the most connections is evicted from', () => {
  const { clock, enter, sentAway } = setUp();
  enter('10.0.0.1', 'joiner');
  for (let i = 1; i < CONCURRENT_HANDSHAKES_MAX; i++) {
    clock.now += 1_000 / HANDSHAKES_PER_SECOND;
    enter(i % 2 === 0 || i > 90 ? `10.1.0.${i}` : '10.0.0.2', i % 2 === 0 ? 'few' : 'many');
  }
  enter('10.0.0.3');
  expect(sentAway).toEqual(['many']);
});

test.each([1, 100, 1_000, 5_000])(
  'first-time peers get in during a flood from %i addresses',
  (addresses) => {
    const { clock, enter } = setUp();
    let firstCalls = 0;
    for (let call = 0; call < 25_000; call++) {
      clock.now += 0.4;
      enter(`10.${(call % addresses) >> 8}.1.${(call % addresses) & 255}`);
      // Skips the start of the flood, when its addresses are first-time sources too.
      if (call < addresses + 2_500 || call % 250 !== 0) continue;
      expect(enter(`192.168.1.${call / 250}`)).not.toBeNull();
      firstCalls++;
    }
    expect(firstCalls).toBeGreaterThan(50);
  },
);

test('a previously authenticated address gets in during a flood from new addresses', () => {
  const { clock, enter } = setUp();
  const link = enter('10.0.0.1');
  link?.release();
  clock.now += KNOWN_AFTER_MS;
  link?.release(100_000);
  for (let n = 0; n < 10_000; n++) {
    clock.now += 0.4;
    enter(`172.16.${n >> 8}.${n & 255}`)?.release();
    if (n % 100 === 0) expect(enter('10.0.0.1')).not.toBeNull();
  }
});

test('sources that send many bytes before authenticating are admitted less often', () => {
  const { clock, enter } = setUp();
  const letIn = (bytes: number): number => {
    let count = 0;
    for (let n = 0; n < 10_000; n++) {
      clock.now += 1;
      const slot = enter(`10.0.0.${n % 100}`);
      slot?.release(bytes);
      if (slot !== null) count++;
    }
    return count;
  };
  const sendingLittle = letIn(1_000);
  expect(letIn(64 * 1_024)).toBeLessThan(sendingLittle / 10);
});
