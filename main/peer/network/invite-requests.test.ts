import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { err, ok } from '../../../shared/util/result.ts';
import {
  INVITE_REQUEST_MS,
  type InviteRequester,
  InviteRequests,
  type InviteRequestsOwner,
} from './invite-requests.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function create(given: Partial<InviteRequestsOwner<string>> = {}) {
  const inviteTo = vi.fn<(group: string) => Promise<string>>((group) =>
    Promise.resolve(`link to ${group}`),
  );
  const list = new InviteRequests(
    {
      audienceOf: () => 'local',
      inviteTo,
      onAdded: () => undefined,
      onRemoved: () => undefined,
      ...given,
    },
    () => Date.now(),
  );
  const ask = (requester: Partial<InviteRequester> = {}) =>
    list.handle('club', {
      name: 'Ben',
      number: '4711',
      host: '10.0.0.2',
      isLocal: true,
      gone: new Promise(() => undefined),
      ...requester,
    });
  return { ask, inviteTo, list };
}

const countOf = (length: number, isShown: (at: number) => boolean): number =>
  Array.from({ length }, (_, at) => isShown(at)).filter(Boolean).length;

test('only an admitted request gets an invite, and its first answer counts', async () => {
  const { ask, inviteTo, list } = create();
  const [ben, eve] = [ask(), ask()];
  expect([
    list.settle(1, 'admitted'),
    list.settle(2, 'declined'),
    list.settle(2, 'admitted'),
  ]).toEqual([true, true, false]);
  expect([await ben.value, await eve.value]).toEqual([ok('link to club'), err('declined')]);
  expect(inviteTo).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

test('a request ends with its connection, or expires', async () => {
  const { ask, list } = create();
  const waiting = ask();
  ask({ gone: Promise.resolve() });
  await vi.advanceTimersByTimeAsync(INVITE_REQUEST_MS - 1);
  expect(list.pending).toMatchObject([{ id: 1 }]);
  await vi.advanceTimersByTimeAsync(1);
  expect([await waiting.value, list.pending]).toEqual([err('unanswered'), []]);
});

test.each([
  ['nobody', false, false],
  ['local', true, false],
  ['anywhere', true, true],
] as const)('audience %s: local %s, remote %s', (audience, ...areShown) => {
  const { ask } = create({ audienceOf: () => audience });
  expect([ask().ok, ask({ isLocal: false }).ok]).toEqual(areShown);
});

test('pending requests are bounded by source and in total; a remote IPv6 prefix is one source', () => {
  const { ask, list } = create({ audienceOf: () => 'anywhere' });
  expect(countOf(9, () => ask().ok)).toBe(4);
  expect(countOf(9, (at) => ask({ host: `2001:db8::${at}`, isLocal: false }).ok)).toBe(4);
  countOf(99, (at) => ask({ host: `fd00::${at}` }).ok);
  expect(list.pending).toHaveLength(64);
});

test('retries are rate-limited by source and in total', () => {
  const { ask, list } = create();
  const retry = (host: string): boolean =>
    ask({ host }).ok && list.settle(list.pending[0].id, 'declined');
  expect(countOf(200, () => retry('10.0.0.2'))).toBe(10);
  expect(countOf(200, (at) => retry(`10.0.1.${at}`))).toBe(90);
  vi.advanceTimersByTime(61_000);
  expect(countOf(200, () => retry('10.0.0.2'))).toBe(4);
});
