/** Setting the timer of disappearing messages, and what the window does when one has gone. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  keyOf,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

afterEach(cleanup);

const WEEK = 604_800;
const secret = textRow(1, { author: keyOf(1), text: 'Code 4711', expiresAt: Date.now() + 60_000 });
const answer = textRow(2, { text: 'Thanks', replyTo: secret.id });
const admins = status().members.map((member) => ({ ...member, admin: true }));

async function open(more = {}, answers = {}) {
  const conversation = conversationOf([secret, answer]);
  const fake = createFakeBridge({
    snapshot: snapshot({ status: status(more), conversation }),
    ...answers,
  });
  renderApp(fake);
  await screen.findByText('Thanks');
  return fake;
}

const dialog = async () => within(await screen.findByRole('dialog', { name: t.timer.title }));
const asked = (fake, wanted: string) =>
  fake.requests.flatMap(({ args, name }) => (name === wanted ? args : []));
const field = () => screen.getByRole('textbox', { name: t.composer.field });

function expire(fake) {
  const { text: _, ...rest } = secret;
  const gone = { ...rest, kind: 'erased', isExpired: true, staysInThread: true };
  fake.answers.far = [gone];
  fake.answers.snapshot = snapshot({ conversation: conversationOf([{ ...answer, rowIndex: 1 }]) });
  const shift = { isShifted: true, removed: [1], elsewhere: [gone] };
  act(() => {
    fake.emit('rows-changed', { ...changeTo({ ...answer, rowIndex: 1 }), ...shift });
  });
}

async function choose(item: string) {
  fireEvent.contextMenu(document.querySelector(`[data-message="${secret.id}"] .row-head`));
  await userEvent.click(await screen.findByRole('menuitem', { name: item }));
}

test('`/disappear 3d` warns first, and then sets the timer', async () => {
  const fake = await open({ members: admins });
  await userEvent.type(field(), '/disappear 3d{Enter}');
  const form = await dialog();
  form.getByText(t.timer.copies);
  form.getByText(t.timer.away);
  expect(asked(fake, 'setLifetime')).toEqual([]);
  await userEvent.click(form.getByRole('button', { name: t.timer.save }));
  expect(asked(fake, 'setLifetime')).toMatchObject([{ seconds: 3 * 86_400 }]);
  expect(asked(fake, 'sendText')).toEqual([]);
});

test('a time that cannot be read sets nothing', async () => {
  const fake = await open({ members: admins });
  await userEvent.type(field(), '/disappear soon{Enter}');
  const form = await dialog();
  await userEvent.click(form.getByRole('button', { name: t.timer.save }));
  expect(form.getByRole('alert').textContent).toBe(t.timer.unreadable);
  expect(asked(fake, 'setLifetime')).toEqual([]);
});

test('a member sees the timer in header and composer, and cannot change it', async () => {
  await open({ lifetime: WEEK });
  const name = t.timer.state(WEEK);
  screen.getByRole('img', { name });
  await userEvent.click(screen.getByRole('button', { name }));
  const form = await dialog();
  form.getByText(t.timer.adminsOnly);
  expect(form.queryByRole('radio')).toBeNull();
});

test('either person of a chat of two can set it', async () => {
  const app = appView({ groups: [groupCard({ isDirect: true })] });
  const fake = await open({ direct: { founder: keyOf(1), to: 'Ben' } }, { app });
  await userEvent.click(await screen.findByRole('button', { name: t.timer.title }));
  const form = await dialog();
  await userEvent.click(form.getByRole('radio', { name: t.timer.time(WEEK) }));
  await userEvent.click(form.getByRole('button', { name: t.timer.save }));
  expect(asked(fake, 'setLifetime')).toMatchObject([{ seconds: WEEK }]);
});

test.each(['disappear', 'timer'])('the palette finds “%s”', async (word) => {
  await open();
  await userEvent.keyboard('{Control>}k{/Control}');
  await userEvent.type(await screen.findByPlaceholderText(t.palette.placeholder), word);
  expect(screen.getAllByRole('option')[0].textContent).toContain(t.commands.disappear);
});

test('the details say when a message disappears, and go with it, as does its quote', async () => {
  const fake = await open();
  await choose(t.common.details);
  await screen.findByText(t.messageDetails.disappears);
  expire(fake);
  expect(screen.queryByText(t.messageDetails.disappears)).toBeNull();
  expect(document.body.textContent).not.toContain('4711');
  await screen.findByText(t.rows.expired);
});

test('an edit ends with its message', async () => {
  const fake = await open();
  await choose(t.message.edit);
  expect(field().value).toBe('Code 4711');
  expire(fake);
  await waitFor(() => expect(field().value).toBe(''));
});

test('a thread without answers closes with its message', async () => {
  const fake = await open();
  await choose(t.thread.start);
  await screen.findByRole('complementary', { name: t.thread.title });
  expire(fake);
  await waitFor(() =>
    expect(screen.queryByRole('complementary', { name: t.thread.title })).toBeNull(),
  );
});
