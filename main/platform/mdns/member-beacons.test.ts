/** When an answer is accepted. Delivery and attacks are tested in discovery.integration.test.ts. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { secureRandomBytes } from '../../peer/keys/identity.ts';
import { MemberBeacons } from './member-beacons.ts';

const group = secureRandomBytes(16);
const host = '10.0.0.1';
let ann: MemberBeacons;
let ben: MemberBeacons;
let found: string[];

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
  [ann, ben, found] = [new MemberBeacons(), new MemberBeacons(), []];
  ann.add({ groupId: group, port: 6001, found: () => undefined });
  ben.add({ groupId: group, port: 6002, found: (place) => found.push(place) });
});

afterEach(() => {
  vi.useRealTimers();
});

test('a late answer is ignored, since another host may have the address by then', () => {
  const late = ann.answer(ben.ask(), host);
  vi.advanceTimersByTime(6_000);
  expect(ben.receive(late, host)).toBe(false);
  expect(found).toEqual([]);
  ben.receive(ann.answer(ben.ask(), host), host);
  expect(found).toEqual(['10.0.0.1:6001']);
});

test('an address is reported once per network', () => {
  for (const step of ['first', 'again', 'moved']) {
    if (step === 'moved') ben.moved();
    ben.receive(ann.answer(ben.ask(), host), host);
  }
  expect(found).toEqual(['10.0.0.1:6001', '10.0.0.1:6001']);
});

test('an answer to a query is answered in turn, and that answer is not', () => {
  const answer = ann.answer(ben.ask(), host);
  expect(ben.receive(answer, host)).toBe(true);
  expect(ann.receive(ben.answer(answer.number, '10.0.0.2'), '10.0.0.2')).toBe(false);
});

test('two peers of one group in one process produce no linkable entries', () => {
  ann.add({ groupId: group, port: 6003, found: () => undefined });
  const marks = ann
    .answer(secureRandomBytes(16), host)
    .entries.map((entry) => Buffer.from(entry.subarray(0, 8)).toString('hex'));
  expect(new Set(marks).size).toBe(marks.length);
});

test('a joining peer finds members without being announced to them', () => {
  const [newcomer, places] = [new MemberBeacons(), [] as string[]];
  newcomer.add({ groupId: group, port: null, found: (place) => places.push(place) });
  newcomer.receive(ann.answer(newcomer.ask(), host), host);
  expect(places).toEqual(['10.0.0.1:6001']);
  ben.receive(newcomer.answer(ben.ask(), '10.0.0.3'), '10.0.0.3');
  expect(found).toEqual([]);
});
