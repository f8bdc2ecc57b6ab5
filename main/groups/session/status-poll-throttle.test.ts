/** Which status changes are sent to the renderer. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { statusAt } from '../testing/fake-peer.ts';
import { StatusPollThrottle } from './status-poll-throttle.ts';
import { expect, test } from 'vitest';

function statusWith(rttMs: number | null, commit = 1): PeerStatus {
  const peer = { id: 2, key: keyOf(2), connected: true, suspected: false, phi: rttMs ?? 0 };
  return { ...statusAt(1), peers: [{ ...peer, rttMs, commit }] };
}

test('latency changes are throttled, and all other changes are sent at once', () => {
  const news = new StatusPollThrottle();
  const told = statusWith(1);
  const looks = Array.from({ length: 20 }, (_, at) => news.shouldSend(statusWith(20 + at), told));
  expect(looks.filter(Boolean)).toHaveLength(2);
  expect(news.shouldSend(statusWith(1, 2), told)).toBe(true);
  expect(news.shouldSend(told, statusWith(null))).toBe(true);
  expect(news.shouldSend(told, told)).toBe(false);
});

test.each([
  [1, 5],
  [200, 240],
])('a latency change from %i ms to %i ms is never sent', (before, now) => {
  const news = new StatusPollThrottle();
  const looks = Array.from({ length: 20 }, () =>
    news.shouldSend(statusWith(now), statusWith(before)),
  );
  expect(looks).not.toContain(true);
});
