/** How many strangers get as far as a key exchange, and who has to go for whom. */
import { expect, test } from 'vitest';
import { ConnectionLimiter, type Guest } from './connection-limiter.ts';
import {
  KNOWN_AFTER_MS,
  STRANGERS_A_SECOND,
  STRANGERS_A_SECOND_FROM_ONE,
  STRANGERS_AT_ONCE,
  STRANGERS_AT_ONCE_FROM_ONE,
} from './limits.ts';

/** A gate with a clock, and who was sent away. */
function setUp() {
  const clock = { now: 0 };
  const gate = new ConnectionLimiter(() => clock.now);
  const sentAway: string[] = [];
  const enter = (address: string, name = address): Guest | null =>
    gate.enter(address, () => sentAway.push(name));
  return { clock, enter, sentAway };
}

test('where too many from one place wait, its oldest goes, and nobody else', () => {
  const { enter, sentAway } = setUp();
  enter('10.0.0.1');
  const last = STRANGERS_AT_ONCE_FROM_ONE + 2;
  for (let i = 1; i <= last; i++) expect(enter('10.0.0.2', `${i}`)).not.toBeNull();
  expect(sentAway).toEqual(['1', '2']);
});

test('a guest that has left makes room', () => {
  const { enter, sentAway } = setUp();
  for (let i = 0; i < STRANGERS_A_SECOND_FROM_ONE; i++) {
    const guest = enter('10.0.0.2');
    guest?.leave();
    guest?.leave();
  }
  expect(sentAway).toEqual([]);
});

test('where too many come within a second, the next is not let in, until a moment later', () => {
  const { clock, enter } = setUp();
  for (let i = 0; i < STRANGERS_A_SECOND_FROM_ONE; i++) enter('2001:db8:0:7::1');
  // One household, whatever the second half says; another way to write the address is the same one.
  expect(enter('2001:db8::7:1:2:3:4')).toBeNull();
  expect(enter('2001:db8:0:8::1')).not.toBeNull();
  expect(enter('10.0.0.1')).not.toBeNull();
  clock.now += 1_000 / STRANGERS_A_SECOND_FROM_ONE;
  expect(enter('2001:db8:0:7::1')).not.toBeNull();
  expect(enter('2001:db8:0:7::1')).toBeNull();
});

test('where too many wait from everywhere, those go that are most from one place', () => {
  const { clock, enter, sentAway } = setUp();
  enter('10.0.0.1', 'joiner');
  for (let i = 1; i < STRANGERS_AT_ONCE; i++) {
    clock.now += 1_000 / STRANGERS_A_SECOND;
    enter(i % 2 === 0 || i > 90 ? `10.1.0.${i}` : '10.0.0.2', i % 2 === 0 ? 'few' : 'many');
  }
  enter('10.0.0.3');
  expect(sentAway).toEqual(['many']);
});

test.each([1, 100, 1_000, 5_000])(
  'while strangers call again and again from %i addresses, people who come for the first time get in',
  (addresses) => {
    const { clock, enter } = setUp();
    let firstCalls = 0;
    for (let call = 0; call < 25_000; call++) {
      clock.now += 0.4;
      enter(`10.${(call % addresses) >> 8}.1.${(call % addresses) & 255}`);
      // Before, the strangers have come for the first time, too.
      if (call < addresses + 2_500 || call % 250 !== 0) continue;
      expect(enter(`192.168.1.${call / 250}`)).not.toBeNull();
      firstCalls++;
    }
    expect(firstCalls).toBeGreaterThan(50);
  },
);

test('somebody who was linked before gets in, however many others call for the first time', () => {
  const { clock, enter } = setUp();
  const link = enter('10.0.0.1');
  link?.leave();
  clock.now += KNOWN_AFTER_MS;
  link?.leave(100_000);
  for (let n = 0; n < 10_000; n++) {
    clock.now += 0.4;
    enter(`172.16.${n >> 8}.${n & 255}`)?.leave();
    if (n % 100 === 0) expect(enter('10.0.0.1')).not.toBeNull();
  }
});

test('strangers who send much get in more seldom', () => {
  const { clock, enter } = setUp();
  const letIn = (bytes: number): number => {
    let count = 0;
    for (let n = 0; n < 10_000; n++) {
      clock.now += 1;
      const guest = enter(`10.0.0.${n % 100}`);
      guest?.leave(bytes);
      if (guest !== null) count++;
    }
    return count;
  };
  const sendingLittle = letIn(1_000);
  expect(letIn(64 * 1_024)).toBeLessThan(sendingLittle / 10);
});
