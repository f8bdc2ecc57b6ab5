import { ClockSkew } from './clock-skew.ts';
import { expect, test } from 'vitest';

const DAY = 86_400_000;

test('the local clock is reported as wrong, once, if two other clocks agree', () => {
  const check = new ClockSkew();
  expect(check.addSample('ada', 5 * DAY, 0)).toBeNull();
  expect(check.addSample('ben', 5 * DAY + 2_000, 0)).toBe(5 * DAY + 2_000);
  expect(check.addSample('cleo', 5 * DAY, 0)).toBeNull();
  // It was set right, and is wrong again.
  expect(check.addSample('ada', 5 * DAY, 5 * DAY)).toBeNull();
  expect(check.addSample('ben', 5 * DAY, 5 * DAY)).toBeNull();
  expect(check.addSample('cleo', 5 * DAY, 5 * DAY)).toBeNull();
  check.addSample('ada', 9 * DAY, 5 * DAY);
  expect(check.addSample('ben', 9 * DAY, 5 * DAY)).toBe(4 * DAY);
});

test('one peer with a wrong clock causes no warning on the others', () => {
  const check = new ClockSkew();
  for (const who of ['ada', 'ben', 'cleo']) expect(check.addSample(who, 1_000, 0)).toBeNull();
  expect(check.addSample('dan', 9 * DAY, 0)).toBeNull();
  expect(check.addSample('eve', 9 * DAY, 0)).toBeNull();
  check.forget('ada');
  check.forget('ben');
  expect(check.addSample('eve', 9 * DAY, 0)).toBe(9 * DAY);
});

test('a joining peer’s clock counts once it is a member', () => {
  const check = new ClockSkew();
  check.addSample('ada', 5 * DAY, 0);
  expect(check.addSample('ben', 5 * DAY, 0, false)).toBeNull();
  expect(check.addSample('cleo', 5 * DAY, 0, false)).toBeNull();
  expect(check.includeNewVoters(() => true)).toBeNull();
  check.forget('cleo');
  expect(check.includeNewVoters((who) => who === 'cleo')).toBe(5 * DAY);
  expect(check.includeNewVoters(() => false)).toBeNull();
});

const HOUR = 3_600_000;

test('each of two peers takes its own clock as the reference', () => {
  const check = new ClockSkew();
  check.addSample('ada', -3 * HOUR, 0);
  expect(check.all('me', 100)).toEqual({ now: 100, ahead: { me: 0, ada: -3 * HOUR } });
  // Messages of a disconnected member may still arrive.
  check.forget('ada');
  expect(check.all('me', 100).ahead).toMatchObject({ ada: -3 * HOUR });
});

test('a majority of agreeing clocks identifies the wrong one', () => {
  const check = new ClockSkew();
  check.addSample('ada', 3 * HOUR, 0);
  check.addSample('ben', 3 * HOUR + 2_000, 0);
  check.addSample('cleo', 5_000, 0, false);
  const { ahead, now } = check.all('me', 100);
  expect(now).toBe(3 * HOUR + 100);
  expect(ahead).toEqual({ ada: 0, ben: 0, cleo: 5_000 - 3 * HOUR, me: -3 * HOUR });
});

test('a jump of the system clock is detected once, and discards the measured offsets', () => {
  const check = new ClockSkew();
  check.addSample('ada', -3 * HOUR, 0);
  const looks = [0, 1_000, 3 * HOUR, 3 * HOUR + 500].map((own, steady) =>
    check.hasJumped(own, steady),
  );
  expect(looks).toEqual([false, false, true, false]);
  expect(check.all('me', 0).ahead).toEqual({ me: 0 });
});

test('the fastest clock is a member’s, also one who has left, and never a newcomer’s', () => {
  const check = new ClockSkew();
  check.addSample('ada', 60_000, 0);
  check.addSample('ben', -DAY, 0);
  check.addSample('cleo', 9 * DAY, 0, false);
  expect(check.fastest()).toBeNull();
  check.addSample('dan', 2 * DAY, 0);
  check.addSample('eve', DAY, 0);
  for (const who of ['cleo', 'dan']) check.forget(who);
  expect(check.fastest()).toEqual({ who: 'dan', aheadMs: 2 * DAY });
});
