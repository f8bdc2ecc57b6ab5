/** Throttling and expiry of typing indicators, and last-seen times. */
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import { fakeSession } from '../testing/fake-session.ts';
import { PresenceTracker } from './presence.ts';
import { beforeEach, expect, test, vi } from 'vitest';

function trackerOf(session, onViewChanged = () => {}) {
  return new PresenceTracker(fakeSession(session), onViewChanged);
}

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

test('continuous typing is throttled, and the last frame has the final state', () => {
  const shown: EphemeralFrame[] = [];
  const presence = trackerOf({ peer: { sendEphemeral: (one) => shown.push(one) } });
  for (let time = 0; time < 6_000; time += 100) {
    presence.setTyping(true);
    vi.advanceTimersByTime(100);
  }
  presence.setTyping(false);
  expect(shown).toEqual([true, true, false].map((isTyping) => ({ kind: 'typing', isTyping })));
});

test('a typing indicator expires if its stop frame is lost', () => {
  const presence = trackerOf({});
  presence.receive('ben', { kind: 'typing', isTyping: true });
  expect(presence.view.typing).toEqual(['ben']);
  vi.advanceTimersByTime(6_000);
  expect(presence.view.typing).toEqual([]);
});

test('a known read mark never falls, whatever a later receipt lacks', () => {
  const presence = trackerOf({});
  const [one, two] = ['ffff000000000001', 'ffff000000000002'];
  presence.receive('ben', { kind: 'read-receipt', seq: 6, topics: { [one]: 7, [two]: 9 } });
  presence.receive('ben', { kind: 'read-receipt', seq: 5, topics: { [two]: 8 } });
  expect(presence.view).toMatchObject({
    readReceipts: { ben: 6 },
    readIn: { ben: { [one]: 7, [two]: 9 } },
  });
});

test('the last-seen state of offline members is persisted', () => {
  const stored = {};
  const start = () => trackerOf({ stored });
  const ben = { id: 2, key: 'ben', connected: true, suspected: false, phi: 0, rttMs: 1, commit: 7 };
  const presence = start();
  presence.receive('ben', { kind: 'read-receipt', seq: 6 });
  presence.updateOnline([ben]);
  vi.advanceTimersByTime(60_000);
  presence.trackStopping([ben]);
  const left = Date.now();
  vi.advanceTimersByTime(60_000);
  const again = start();
  // After a restart, Ben has not connected yet.
  again.updateOnline([{ ...ben, connected: false, commit: 0 }]);
  expect(again.view.readReceipts).toEqual({ ben: 6 });
  expect(again.view.lastSeen).toMatchObject({ ben: { at: left, storedTo: 7 } });
});

test('any evidence of activity updates aliveAt, which is persisted', () => {
  const stored = {};
  const start = () => trackerOf({ stored });
  const aliveAt = ({ view }: PresenceTracker, who: string): number | undefined =>
    view.lastSeen[who]?.aliveAt;
  const day = 86_400_000;
  const presence = start();
  // For days Cleo is connected only to other peers, and nothing else happens.
  presence.updateOnline([], ['cleo']);
  vi.advanceTimersByTime(8 * day);
  presence.updateOnline([]);
  expect(aliveAt(presence, 'cleo')).toBe(Date.now());
  vi.advanceTimersByTime(day);
  presence.trackHeardNow(['ben']);
  presence.updateOnline([]);
  expect(aliveAt(start(), 'ben')).toBe(Date.now());
  expect(aliveAt(start(), 'cleo')).toBe(Date.now() - day);
  // The clock was ahead, and is right now.
  vi.setSystemTime(Date.now() - 3 * day);
  expect(aliveAt(start(), 'ben')).toBe(Date.now());
});

test('a member that others no longer hear has gone, and is not active by mail', () => {
  const presence = trackerOf({});
  presence.updateOnline([], ['cleo']);
  vi.advanceTimersByTime(60_000);
  presence.updateOnline([]);
  expect(presence.view.lastSeen['cleo']).toMatchObject({ at: Date.now(), activeAt: undefined });
});

test('what a leader has committed stays known if it goes before its next heartbeat, but is no receipt', () => {
  const stored = {};
  const members = [{ id: 2, key: 'ben' }];
  const status = () => ({ id: 1, key: 'ann', established: true, leader: 2, members, peers: [] });
  const session = fakeSession({ stored, peer: { status } });
  session.setStatus(status());
  const presence = new PresenceTracker(session, () => {});
  presence.trackFinal([{ kind: 'message', author: 'ann', seq: 7 }]);
  presence.trackStopping([{ key: 'ben', connected: true, suspected: false, commit: 6 }]);
  expect(stored).toMatchObject({ people: { ben: { storedTo: 7, confirmedTo: 0 } } });
});

test('messages keep the ticks of an old settings file, up to a fork', () => {
  const presence = trackerOf({ stored: { people: { ben: { at: 1, storedTo: 7, readTo: 0 } } } });
  expect(presence.view.lastSeen['ben'].confirmedTo).toBe(7);
  presence.rewindTo(5);
  expect(presence.view.lastSeen['ben'].confirmedTo).toBe(5);
});

test('a confirmed id is kept until its message has a row that the confirmed seq covers', () => {
  const session = fakeSession({ peer: {} });
  session.openGroup.conversation = { allTopics: { seq: 8 }, pending: [{ id: 'b' }] };
  const presence = new PresenceTracker(session, () => {});
  presence.trackConfirmed('ben', { ids: ['a', 'b'] });
  presence.trackConfirmed('ben', { seq: 7 });
  expect(presence.view.lastSeen['ben'].holds).toEqual(['a', 'b']);
  presence.trackConfirmed('ben', { seq: 8 });
  expect(presence.view.lastSeen['ben'].holds).toEqual(['b']);
});

test.each([
  ['a letter of an hour ago', {}, -3_600_000, -3_600_000],
  ['a letter from a clock that is ahead', {}, 3_600_000, 0],
  ['a letter to a user without read receipts', { readReceipts: false }, 0, null],
])('last seen by mail: %s', (_, { readReceipts = true }, sent, seen) => {
  const changed = vi.fn();
  const presence = trackerOf({ settings: { readReceipts } }, changed);
  presence.trackReadByMail('ben', Date.now() + sent);
  // Mail arrives in any order.
  presence.trackReadByMail('ben', Date.now() - 86_400_000);
  expect(presence.view.lastSeen['ben']?.activeAt).toBe(
    seen === null ? undefined : Date.now() + seen,
  );
  expect(changed).toHaveBeenCalledTimes(seen === null ? 0 : 1);
});
