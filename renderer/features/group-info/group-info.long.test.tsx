/** What the window offers to whom, and what it says about refusals. */
import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { conversationOf, keyOf, snapshot, status, textRow } from '../../testing/samples.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

afterEach(cleanup);

const [old, recent] = [textRow(1, { text: '3 July' }), textRow(2, { text: 'Booking 4711' })];
const made = { by: keyOf(2), at: 0 };
const info = {
  description: { text: 'Hut 4', ...made },
  pins: [recent, old].map(({ id }) => ({ message: id, ...made })),
};

async function open(more: Partial<PeerStatus>) {
  const now = status({ ...info, ...more });
  const fake = createFakeBridge({
    snapshot: snapshot({ status: now, conversation: conversationOf([old, recent]) }),
  });
  renderApp(fake);
  return { fake, bar: within(await screen.findByRole('region', { name: t.groupInfo.title })) };
}

test('a click on the bar jumps to its pin, and turns to the next one, round and round', async () => {
  const { bar, fake } = await open({});
  for (const text of ['Booking 4711', '3 July', 'Booking 4711'])
    await userEvent.click(bar.getByText(text));
  const jumps = fake.requests.filter(({ name }) => name === 'findRowIndex');
  expect(jumps).toMatchObject([2, 1, 2].map((seq) => ({ args: { seq } })));
});

test('under Privacy a member sees that only admins let people in, and cannot change it', async () => {
  const { bar } = await open({ invitesRestricted: true });
  await userEvent.click(bar.getByText('Hut 4'));
  const privacy = within(await screen.findByRole('region', { name: t.groupInfo.privacy }));
  const toggle = privacy.getByRole('checkbox', { name: t.groupInfo.restrictInvites });
  expect([toggle.checked, toggle.disabled]).toEqual([true, true]);
  privacy.getByRole('button', { name: t.people.compare });
});

test.each([
  ['verify', 'safety-number'],
  ['privacy', 'group-info'],
  ['admins', 'group-info'],
])('the palette finds “%s”', async (word, command) => {
  await open({});
  await userEvent.keyboard('{Control>}k{/Control}');
  await userEvent.type(await screen.findByPlaceholderText(t.palette.placeholder), word);
  expect(screen.getAllByRole('option')[0].textContent).toContain(t.commands[command]);
});

test('in a restricted group a member is offered nothing, and is told why', async () => {
  const { bar } = await open({ infoRestricted: true });
  fireEvent.contextMenu(within(screen.getByRole('log')).getByText('3 July'));
  await screen.findByRole('menu');
  expect(screen.queryByRole('menuitem', { name: t.pins.unpin })).toBeNull();
  await userEvent.click(bar.getByText('Hut 4'));
  const dialog = within(await screen.findByRole('dialog'));
  expect(dialog.getByText(t.groupInfo.adminsOnly)).toBeTruthy();
  for (const name of [t.pictures.add, t.groupInfo.editDescription])
    expect(dialog.queryByRole('button', { name })).toBeNull();
});
