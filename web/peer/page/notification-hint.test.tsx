/** The offer of notifications names the group's limit, before and after it is accepted. */
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { createChatStore } from '../../../renderer/store/chat-store.ts';
import { ChatProvider } from '../../../renderer/store/store-context.tsx';
import { createFakeBridge } from '../../../renderer/testing/fake-bridge.ts';
import { snapshot, status } from '../../../renderer/testing/samples.ts';
import { english } from '../i18n/en.ts';
import { NotificationHint } from './notification-hint.tsx';
import * as notifications from './notifications.ts';

const FORWARDER = 'https://forwarder.invalid';
const { accept, joining, limits, ...usual } = english.notifications;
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
  const { offer, on } = group === 'joining' ? joining : usual;
  expect((await screen.findByText(offer)).textContent).toBe(`${offer} ${limit}`.trim());
  await userEvent.click(screen.getByRole('button', { name: accept }));
  expect(screen.getByText(on).textContent).toBe(`${on} ${limit}`.trim());
});
