import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, member, snapshot, status, waitingMessage } from '../../testing/samples.ts';

afterEach(cleanup);

test('a member’s last message may be one that is not final yet', async () => {
  const pending = [waitingMessage('By mail', { author: keyOf(2) })];
  renderApp(createFakeBridge({ snapshot: snapshot({ pending }) }));
  await screen.findByText('By mail');
  await userEvent.click(document.querySelector('[data-peer="2"] button'));
  expect((await screen.findByText(/^Last message/)).textContent).toContain('“By mail”');
});

test('a member’s card shows what one can do, and folds the explanations away', async () => {
  const ben = { ...member(2), admin: true, learner: true, invitedBy: keyOf(1) };
  const members = [{ ...member(1), admin: true }, ben];
  renderApp(createFakeBridge({ snapshot: snapshot({ status: status({ members }) }) }));
  await userEvent.click(await screen.findByRole('button', { name: ben.name }));
  for (const name of [t.people.compare, t.person.dismiss, t.person.remove])
    screen.getByRole('button', { name });
  screen.getByText(`${t.people.admin} · ${t.browser.mark}`);
  for (const text of [t.browser.member(ben.name), t.person.admin, t.person.invitedByYou])
    expect(screen.getByText(text).closest('details')?.open).toBe(false);
});
