import { expect, test, vi } from 'vitest';
import { takeAccepted } from '../../../../renderer/store/site-storage.ts';
import type { Retention } from '../../../../shared/ipc/capabilities.ts';
import type { PageInfo, WorkerCall } from '../../messages.ts';
import { earlyFormOf, holdBehindForm } from './early-form.ts';

const SECRET = 'A'.repeat(184);
const linkWith = (route: string) =>
  `lockstep://join?invite=${SECRET}&name=Choir${route}&group=${'A'.repeat(22)}`;
const LINK = linkWith('&seed=10.0.0.1:6001');
const JOIN: WorkerCall = {
  kind: 'request',
  name: 'joinGroup',
  args: { inviteLink: LINK, name: 'Ben' },
};

const formOf = (inviteLink: string) =>
  earlyFormOf(
    {
      inviteLink,
      relays: [],
      fileServers: [],
      clubServer: null,
      site: null,
    } as unknown as PageInfo,
    'everything',
  );

/** Taps Join, and then starts a worker that has this retention. */
async function joinEarly(retention: Retention) {
  const { promise, resolve } = Promise.withResolvers();
  const ask = vi.fn(() => promise);
  const joined = holdBehindForm({ ask, subscribe: vi.fn() }, formOf(LINK)).ask(JOIN);
  expect(ask).not.toHaveBeenCalledWith(JOIN);
  resolve({ capabilities: { retention } });
  await joined;
  return ask;
}

test('only a usable link gets a form before the worker', () => {
  expect(formOf(LINK)?.invite).toMatchObject({ groupName: 'Choir', existingGroup: null });
  for (const link of [LINK.slice(0, -1), linkWith(''), linkWith('&seed=nonsense')])
    expect(formOf(link)).toBeNull();
});

test('an early tap goes to the worker, and is then no longer stored', async () => {
  expect(await joinEarly('everything')).toHaveBeenLastCalledWith(JOIN);
  expect(takeAccepted(SECRET)).toBeNull();
});

test('an early tap does not use the invite in a browser that keeps less than the form said', async () => {
  expect(await joinEarly('membership')).not.toHaveBeenCalledWith(JOIN);
});
