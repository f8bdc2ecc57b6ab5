import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  type BackgroundDemand,
  demandOf,
  GRACE_MS,
  PageSuspender,
  UNFINISHED_MS_MAX,
} from './page-suspender.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function hiddenPage(demand: BackgroundDemand) {
  const calls: string[] = [];
  const peers = {
    suspend: async () => void calls.push('suspend'),
    resume: async () => void calls.push('resume'),
  };
  const suspender = new PageSuspender({ peers, demands: () => [demand] });
  suspender.setVisible(false);
  return { calls, suspender };
}

test('a page suspends after the grace, keeps no timer, and resumes at once', () => {
  const { calls, suspender } = hiddenPage('none');
  vi.advanceTimersByTime(GRACE_MS - 1);
  expect(calls).toEqual([]);
  vi.advanceTimersByTime(1);
  expect([calls, vi.getTimerCount()]).toEqual([['suspend'], 0]);
  suspender.setVisible(true);
  expect([calls, vi.getTimerCount()]).toEqual([['suspend', 'resume'], 0]);
});

test('a use resumes a hidden page for another grace', () => {
  const { calls, suspender } = hiddenPage('none');
  vi.advanceTimersByTime(GRACE_MS);
  suspender.trackUse();
  vi.advanceTimersByTime(GRACE_MS);
  expect(calls).toEqual(['suspend', 'resume', 'suspend']);
});

test('unfinished work delays the suspension for a while, and a need for good', () => {
  const [unfinished, needed] = [hiddenPage('unfinished'), hiddenPage('needed')];
  vi.advanceTimersByTime(UNFINISHED_MS_MAX - 1);
  expect(unfinished.calls).toEqual([]);
  vi.advanceTimersByTime(UNFINISHED_MS_MAX);
  expect([unfinished.calls, needed.calls]).toEqual([['suspend'], []]);
});

test.each([
  ['an idle learner', {}, true, 'none'],
  ['a message on its way', { pendingCount: 1 }, true, 'unfinished'],
  ['a message that can go nowhere', { pendingCount: 1 }, false, 'none'],
  ['a letter that is not posted', { mailbox: { unposted: 1 } }, false, 'unfinished'],
  ['a founder with members', { voters: [7] }, true, 'needed'],
  ['a founder alone', { voters: [7] }, false, 'unfinished'],
])('the demand of %s', (_, part, hasConnectedPeer, demand) => {
  const status = { id: 7, voters: [1], pendingCount: 0, progress: null, ...part };
  const group = {
    phase: { kind: 'open' },
    lastStatus: status,
    hasConnectedPeer,
    undeliveredFiles: 0,
  };
  expect(demandOf(group as never)).toBe(demand);
});
