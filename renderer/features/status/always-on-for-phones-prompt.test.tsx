/** Who is offered always-on mode for a group's phones, and what the answers store. */
import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import type { AppView } from '../../../shared/ipc/contract.ts';
import { createChatStore } from '../../store/chat-store.ts';
import { ChatProvider } from '../../store/store-context.tsx';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { appView, club, keyOf, settings, snapshot } from '../../testing/samples.ts';
import { Banner } from '../../ui/banner.tsx';
import { AlwaysOnForPhonesPrompt } from './always-on-for-phones-prompt.tsx';
import type { PeerStatus } from '../../../shared/status/peer.ts';

const NEXT = 'next note';
const RINGING = { state: 'on', relays: [], unreachable: [], unposted: 0 } as const;
const NEEDY = { ...RINGING, phonesNeedComputer: true } as const;

afterEach(cleanup);

async function show(status: Partial<PeerStatus> = {}, app: Partial<AppView> = {}) {
  const fake = createFakeBridge({
    app: appView(app),
    snapshot: snapshot({ status: { ...club(), mailbox: NEEDY, ...status } }),
  });
  const chat = createChatStore(fake.bridge);
  onTestFinished(chat.close);
  await expect.poll(() => chat.store.getState().phase.kind).toBe('open');
  render(
    <ChatProvider chat={chat}>
      <AlwaysOnForPhonesPrompt />
      <Banner kind="leaving">{NEXT}</Banner>
    </ChatProvider>,
  );
  return fake;
}

test.each([
  [t.alwaysOn.accept, true],
  [t.header.dismiss, false],
])('“%s” is stored, and makes way for the next note', async (name, alwaysOn) => {
  const fake = await show({ mailbox: RINGING });
  act(() => fake.emit('status-changed', { ...club(), mailbox: NEEDY }));
  expect(screen.queryByText(NEXT)).toBeNull();
  await userEvent.click(screen.getByRole('button', { name }));
  expect(fake.requests.at(-1)).toMatchObject({ name: 'saveSettings', args: { alwaysOn } });
  expect(document.body.textContent).toBe(NEXT);
});

test.each([
  ['where phones ring by themselves', { mailbox: RINGING }, {}],
  ['outside the mailbox', { mailbox: { ...NEEDY, state: 'opted-out' } }, {}],
  ['to another member', { key: keyOf(2) }, {}],
  ['twice', {}, { settings: settings({ alwaysOn: false }) }],
  ['in a browser', {}, { capabilities: BROWSER_CAPABILITIES }],
] as const)('it is not offered %s', async (_, status, app) => {
  await show(status, app);
  expect(document.body.textContent).toBe(NEXT);
});
