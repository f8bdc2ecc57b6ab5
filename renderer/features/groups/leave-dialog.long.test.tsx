/** The confirmation before leaving a group, on a fake bridge. */
import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { err } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard, snapshot, status } from '../../testing/samples.ts';

afterEach(cleanup);

/** Two groups with one name; the first is selected. */
const groups = [groupCard({ name: 'Choir' }), groupCard({ ref: 'other', name: 'Choir' })];

async function askToLeave(index: number): Promise<void> {
  const list = within(await screen.findByRole('navigation', { name: t.groups.title }));
  fireEvent.contextMenu(list.getAllByRole('button', { name: /^Choir/ })[index]);
  await userEvent.click(await screen.findByRole('menuitem', { name: t.group.leave }));
  await screen.findByRole('button', { name: t.leaving.leave });
}

test('the last member is also warned when leaving a group that was not selected', async () => {
  const fake = createFakeBridge({ app: appView({ groups }) });
  renderApp(fake);
  await screen.findByRole('log');
  const alone = status({ members: status().members.slice(0, 1), peers: [] });
  fake.answers.snapshot = snapshot({ status: alone });
  await askToLeave(1);
  await screen.findByText(t.leaving.last);
  await userEvent.click(screen.getByRole('button', { name: t.leaving.leave }));
  expect(fake.requests.find(({ name }) => name === 'leaveGroup')?.args).toEqual({
    group: 'other',
    wasOpen: true,
  });
});

test('a refused leave stays in the dialog, which says why', async () => {
  const fake = createFakeBridge({ app: appView({ groups }) });
  fake.bridge.leaveGroup = async () => err({ message: 'The disk is full.' });
  renderApp(fake);
  await askToLeave(0);
  await userEvent.click(screen.getByRole('button', { name: t.leaving.leave }));
  await within(screen.getByRole('dialog')).findByText('The disk is full.');
});

test.each([
  ['here', true],
  ['other', false],
])('another device that is in “%s” leaves the selected group too: %s', async (ref, isSaid) => {
  const phone = {
    id: 'phone',
    name: 'Phone',
    kind: 'computer',
    isSelf: false,
    isOnline: false,
    linkedAt: null,
    groups: [{ ref, name: 'Choir' }],
    awaited: 0,
    descendants: [],
    isVouched: true,
    openInvites: 0,
  };
  const idle = { leftOut: [], withheld: [], initiator: null, responder: null, retiringFrom: null };
  const devices = { list: [phone], media: [], ...idle };
  renderApp(createFakeBridge({ app: appView({ groups, devices }) }));
  await askToLeave(0);
  expect(screen.queryByText(t.devices.leavesAll) !== null).toBe(isSaid);
});
