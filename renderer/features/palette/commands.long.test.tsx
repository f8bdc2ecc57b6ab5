/** Tests that the palette finds the window's commands, and that a terminal's command is never sent unasked. */
import { act, cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { TERMINAL_COMMANDS } from '../../../shared/terminal-commands.ts';
import { HOST_COMMANDS } from '../../../shared/ui-commands.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, conversationOf, snapshot, textRow } from '../../testing/samples.ts';

afterEach(cleanup);

async function open() {
  const idle = { leftOut: [], withheld: [], initiator: null, responder: null, retiringFrom: null };
  const fake = createFakeBridge({
    app: appView({ devices: { list: [], media: ['computer'], ...idle } }),
    snapshot: snapshot({ conversation: conversationOf([textRow(1)]) }),
  });
  renderApp(fake);
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Message' });
  const asked = (request: string) =>
    fake.requests.filter(({ name }) => name === request).map(({ args }) => args);
  return { asked, field };
}

const choose = (query: string) => userEvent.keyboard(`{Control>}k{/Control}${query}{Enter}`);

test('the palette watches the protocol, runs the native menu’s commands, and calls', async () => {
  const { asked } = await open();
  await choose('Watch the protocol');
  expect(asked('openInspector')).toMatchObject([{ message: null }]);
  for (const command of HOST_COMMANDS) await choose(t.commands[command]);
  expect(asked('runHostCommand')).toEqual(HOST_COMMANDS.map((command) => ({ command })));
  await choose('Call');
  // The first call asks, as the button does.
  const question = await screen.findByRole('dialog');
  expect(asked('startCall')).toEqual([]);
  await userEvent.click(within(question).getByRole('button', { name: 'Continue' }));
  await expect.poll(() => asked('startCall')).toMatchObject([{ mustExist: false }]);
});

test.each([
  ['/status', t.commands.status],
  ['/status ', t.commands.status],
  ['/peers', t.commands.status],
  ['/help', t.palette.title],
  ['/name', t.renaming.self.title],
])('%j opens “%s”', async (line, name) => {
  const { asked, field } = await open();
  await userEvent.type(field, `${line}{Enter}`);
  await screen.findByRole('dialog', { name });
  expect([asked('sendText'), field.value]).toEqual([[], '']);
});

test('no command of the terminal is sent, or changes anything, by Enter', async () => {
  const { asked, field } = await open();
  for (const command of TERMINAL_COMMANDS) {
    await userEvent.clear(field);
    await userEvent.paste(command);
    await userEvent.keyboard('{Enter}');
    const shown = () => document.querySelector<HTMLDialogElement>('dialog[open]');
    await expect.poll(shown, { message: command }).not.toBeNull();
    act(() => shown()?.close());
  }
  for (const request of ['sendText', 'pinGroup', 'archiveGroup'])
    expect(asked(request)).toEqual([]);
});

test('a command with an argument stays in the field, until the user says that it is a message', async () => {
  const { asked, field } = await open();
  await userEvent.type(field, '/remove Ben{Enter}');
  const question = await screen.findByRole('dialog', { name: 'Send “/remove” as a message?' });
  await userEvent.keyboard('{Enter}');
  await userEvent.click(within(question).getByRole('button', { name: t.composer.command.keep }));
  expect([asked('sendText'), field.value]).toEqual([[], '/remove Ben']);
  await userEvent.type(field, '{Enter}');
  await press(t.composer.command.send);
  await expect.poll(() => asked('sendText')).toMatchObject([{ text: '/remove Ben' }]);
});
