/** Tests of the invite dialogs' offer to write a welcome for guests. */
import { act, cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  inviteView,
  keyOf,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

afterEach(cleanup);

const byMail = `${inviteView().link}&name=Choir&relay=a.example`;
const made = { by: keyOf(1), at: 0 };
const OFFER = 'Write a welcome for guests';

const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));
const offer = () => screen.queryByRole('button', { name: OFFER });
const editor = () => screen.queryByRole('dialog', { name: OFFER });

describe.each([
  ['the app', appView()],
  ['a browser', appView({ capabilities: BROWSER_CAPABILITIES })],
])('in %s', (_where, app) => {
  async function invite(part = {}, link = byMail, rows = []) {
    const fake = createFakeBridge({
      app,
      invites: [inviteView({ link })],
      snapshot: snapshot({
        status: status({ natTraversal: 'on', ...part }),
        conversation: conversationOf(rows),
      }),
    });
    renderApp(fake);
    await userEvent.click(await screen.findByRole('button', { name: t.header.invite }));
    await screen.findByRole('button', { name: t.invite.copy });
    return fake;
  }

  test('a welcome becomes the description, and the invitation stays open', async () => {
    const fake = await invite();
    expect(screen.queryByText(t.mailbox.invite.trust)).toBeNull();
    await press(OFFER);
    await userEvent.keyboard('Hi');
    await press(t.common.save);
    expect(fake.requests.filter(({ name }) => name === 'setGroupDescription')).toMatchObject([
      { args: { text: 'Hi' } },
    ]);
    const description = { text: 'Hi', ...made };
    act(() => fake.emit('status-changed', status({ natTraversal: 'on', description })));
    screen.getByText(t.mailbox.invite.trust);
    expect([offer(), editor()]).toEqual([null, null]);
    expect(document.activeElement).toBe(screen.getByRole('dialog'));
  });

  test('a founder who is alone is told that guests see her messages, and needs no welcome', async () => {
    const rows = [textRow(1, { author: keyOf(1), text: 'Rehearsal is on Tuesday' })];
    await invite({ members: status().members.slice(0, 1), peers: [] }, byMail, rows);
    screen.getByText(t.mailbox.invite.trustWithIntro);
    expect(offer()).toBeNull();
  });

  test('the invite that brought the first guest still names the founder’s messages', async () => {
    const [self, guest] = status().members;
    await invite({ members: [self, { ...guest, invitedWith: inviteView().key }] });
    screen.getByText(t.mailbox.invite.trustWithIntro);
  });

  test('the offer stays after copying, and closing the editor keeps the draft', async () => {
    await invite();
    await press(t.invite.copy);
    await press(OFFER);
    await userEvent.keyboard('Hi');
    await userEvent.click(within(editor()).getByRole('button', { name: t.common.close }));
    await press(OFFER);
    expect(within(editor()).getByRole('textbox').value).toBe('Hi');
    await press(t.common.cancel);
  });

  test.each([
    ['with a pin', { pins: [{ message: textRow(1).id, ...made }] }, byMail],
    ['without the right to describe the group', { infoRestricted: true }, byMail],
    ['without the mailbox', {}, inviteView().link],
  ])('no welcome is offered %s', async (_when, part, link) => {
    await invite(part, link);
    expect(offer()).toBeNull();
  });
});
