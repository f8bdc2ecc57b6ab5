/** Tests how members in browsers are shown, and the admins' switch for them. */
import userEvent from '@testing-library/user-event';
import { cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { chooseInGroupMenu } from '../../testing/group-menu.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, keyOf, member, snapshot, status } from '../../testing/samples.ts';

afterEach(cleanup);

/** Members 1 to 3, of whom `learner` is in a browser. The user is member 1. */
function renderGroup(learner: number, admin: number, app = appView()) {
  const members = [1, 2, 3].map((id) => ({
    ...member(id),
    voter: id !== learner,
    ...(id === learner && { learner: true as const }),
    ...(id === admin && { admin: true as const }),
  }));
  const voters = [1, 2, 3].filter((id) => id !== learner);
  const group = status({ members, voters, voterSets: [voters] });
  const fake = createFakeBridge({ app, snapshot: snapshot({ status: group }) });
  renderApp(fake);
  return fake;
}

test('People marks nobody if all are in a browser', async () => {
  const members = [1, 2, 3].map((id) => ({ ...member(id), learner: true }));
  renderApp(createFakeBridge({ snapshot: snapshot({ status: status({ members }) }) }));
  await screen.findByRole('list', { name: t.people.here });
  expect(screen.queryAllByRole('img', { name: t.browser.mark })).toEqual([]);
});

test('People marks only the member in a browser, and the quorum leaves that member out', async () => {
  renderGroup(2, 3);
  const people = within(await screen.findByRole('list', { name: t.people.here }));
  const marked = people
    .getAllByRole('listitem')
    .filter((row) => within(row).queryByRole('img', { name: t.browser.mark }) !== null);
  // Its words would wrap the line below the name.
  expect(marked[0]?.textContent).not.toContain(t.browser.mark);
  expect(marked.map((row) => row.dataset['peer'])).toEqual(['2']);
  await userEvent.click(screen.getByRole('tab', { name: t.protocolPanel.title }));
  const quorum = within(screen.getByRole('region', { name: t.protocolPanel.quorum }));
  expect(quorum.getAllByRole('listitem')).toHaveLength(2);
});

test('a member who has just been active by mail was last seen then, and is not online', async () => {
  const mailbox = { state: 'on', relays: [], unreachable: [], unposted: 0 } as const;
  const group = status({ mailbox, peers: [], leader: null, established: false });
  const lastSeen = { [keyOf(2)]: { at: 1, storedTo: 0, activeAt: Date.now() } };
  const presence = { ...snapshot().presence, lastSeen };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: group, presence }) }));
  const others = await screen.findByRole('list', { name: t.people.others });
  expect(others.textContent).toContain(`id 2 · ${t.people.lastSeen.justNow}`);
  await screen.findAllByText(t.health.members(3, 1));
});

test('the status panel explains the role to a learner', async () => {
  renderGroup(1, 3, appView({ capabilities: BROWSER_CAPABILITIES }));
  const panel = await screen.findByRole('region', { name: t.status.title });
  expect(panel.textContent).toContain(t.browser.role);
  expect(panel.textContent).toContain(t.browser.explained);
});

test('an admin forbids browsers, and the switch says that this is not in force yet', async () => {
  const fake = renderGroup(2, 1);
  await chooseInGroupMenu(t.groupInfo.title);
  await userEvent.click(await screen.findByRole('checkbox', { name: t.browser.allow }));
  await screen.findByText(t.browser.allowPending);
  expect(fake.requests.filter(({ name }) => name === 'allowBrowsers')).toMatchObject([
    { args: { isAllowed: false } },
  ]);
});

test('other members have no such switch', async () => {
  renderGroup(2, 3);
  await chooseInGroupMenu(t.groupInfo.title);
  await screen.findByRole('dialog');
  expect(screen.queryByRole('checkbox', { name: t.browser.allow })).toBeNull();
});
