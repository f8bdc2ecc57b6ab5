/** The offer of notifications names the group's limit, before and after it is accepted. An inviter learns that guests wait. */
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { PageInviteDialog } from '../../../renderer/features/invite/page-invite-dialog.tsx';
import { createChatStore } from '../../../renderer/store/chat-store.ts';
import { ChatProvider } from '../../../renderer/store/store-context.tsx';
import { createFakeBridge } from '../../../renderer/testing/fake-bridge.ts';
import {
  appView,
  groupCard,
  inviteView,
  settings,
  snapshot,
  status,
} from '../../../renderer/testing/samples.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { english } from '../i18n/en.ts';
import { NotificationHint, NotificationPermission } from './notification-hint.tsx';
import * as notifications from './notifications.ts';

const FORWARDER = 'https://forwarder.invalid';
const { accept, guestsWait, limits, offer, on } = english.notifications;
const mailbox = { state: 'on', relays: [], unreachable: [], unposted: 0 } as const;
const phones = status().members.map((one) => ({ ...one, learner: true as const }));
const GROUPS = {
  computers: snapshot({ status: status({ mailbox }) }),
  phones: snapshot({ status: status({ mailbox, members: phones }) }),
  'no mailbox': snapshot({ status: status() }),
  joining: snapshot({ status: null, phase: { kind: 'joining', mail: 'posted' } as never }),
};

afterEach(cleanup);

test.each([
  ['phones', FORWARDER, ''],
  ['joining', FORWARDER, ''],
  ['computers', null, limits['while-computer-on']],
  ['joining', null, limits['while-computer-on']],
  ['phones', null, limits.never],
  ['no mailbox', FORWARDER, limits.never],
] as const)('%s, forwarder %s: “%s”', async (group, forwarder, limit) => {
  vi.spyOn(notifications, 'FORWARDER', 'get').mockReturnValue(forwarder);
  const { setState } = notifications.useNotificationState;
  setState('unasked', true);
  const chat = createChatStore(createFakeBridge({ snapshot: GROUPS[group] }).bridge);
  onTestFinished(chat.close);
  render(
    <ChatProvider chat={chat}>
      <NotificationHint onAccept={() => setState('on', true)} />
    </ChatProvider>,
  );
  expect((await screen.findByText(offer)).textContent).toBe(`${offer} ${limit}`.trim());
  await userEvent.click(screen.getByRole('button', { name: accept }));
  expect(screen.queryByText(on)?.textContent).toBe(limit === '' ? undefined : `${on} ${limit}`);
});

test('a later visit does not confirm again that notifications are on', async () => {
  vi.spyOn(notifications, 'FORWARDER', 'get').mockReturnValue(null);
  notifications.useNotificationState.setState('on', true);
  const chat = createChatStore(createFakeBridge({ snapshot: GROUPS.phones }).bridge);
  onTestFinished(chat.close);
  await expect.poll(() => chat.store.getState().status).not.toBeNull();
  render(
    <ChatProvider chat={chat}>
      <NotificationHint onAccept={vi.fn()} />
    </ChatProvider>,
  );
  expect(screen.queryByText(on)).toBeNull();
});

async function invite(
  state,
  { forwarder = FORWARDER, members = phones, relay = '&relay=a.example', app = appView() } = {},
) {
  vi.spyOn(notifications, 'FORWARDER', 'get').mockReturnValue(forwarder);
  const { setState } = notifications.useNotificationState;
  setState(state, true);
  const { bridge } = createFakeBridge({
    app,
    snapshot: snapshot({ status: status({ mailbox, members }) }),
    invites: [inviteView({ link: `${inviteView().link}${relay}` })],
  });
  const setNotificationLevel = vi.fn(bridge.setNotificationLevel);
  const chat = createChatStore({ ...bridge, setNotificationLevel });
  onTestFinished(chat.close);
  await expect.poll(() => chat.store.getState().status).not.toBeNull();
  render(
    <ChatProvider chat={chat}>
      <NotificationPermission onAccept={() => setState('on', true)}>
        <PageInviteDialog onClose={vi.fn()} />
      </NotificationPermission>
    </ChatProvider>,
  );
  await screen.findByRole('button', { name: t.invite.copy });
  return setNotificationLevel;
}

test.each(['all', 'off'] as const)(
  'a founder with the setting “%s” is told that guests wait, until notifications are on',
  async (level) => {
    const app = appView({ settings: settings({ notifications: level }) });
    await invite('unasked', { app, members: phones.slice(0, 1) });
    screen.getByText(guestsWait.forYou);
    await userEvent.click(screen.getByRole('button', { name: accept }));
    await expect.poll(() => screen.queryByText(guestsWait.forYou)).toBeNull();
  },
);

test.each([
  [{ notificationLevel: 'off' }, 'all'],
  [{ mutedUntil: Number.MAX_SAFE_INTEGER }, null],
] as const)('an inviter can unmute a group with %j', async (mute, notificationLevel) => {
  const card = groupCard(mute);
  const setLevel = await invite('on', { app: appView({ groups: [card] }) });
  await userEvent.click(screen.getByRole('button', { name: accept }));
  expect(setLevel).toHaveBeenCalledWith({
    group: card.ref,
    tap: expect.any(String),
    notificationLevel,
  });
});

test.each([
  ['unasked', null],
  ['on', null],
  ['blocked', FORWARDER],
  ['needs-home-screen', FORWARDER],
])('%s, forwarder %s: guests wait, and no button can help', async (state, forwarder) => {
  await invite(state, { forwarder });
  screen.getByText(guestsWait.forMember);
  expect(screen.queryByRole('button', { name: accept })).toBeNull();
});

test('an invite without the mailbox says nothing about waiting guests', async () => {
  await invite('unasked', { relay: '' });
  expect(screen.queryByText(guestsWait.forMember)).toBeNull();
});
