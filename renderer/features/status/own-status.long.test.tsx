/** Tests of the role and leader display, the join code, and gaps in sequence numbers. */
import { act, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  joinedRow,
  member,
  peer,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

afterEach(cleanup);

const asked = (fake, request) =>
  fake.requests.filter(({ name }) => name === request).map(({ args }) => args);
const panel = () => screen.findByRole('region', { name: 'Status' });
const factsIn = (region) =>
  within(region)
    .getAllByRole('definition')
    .map((fact) => fact.textContent);

test('every tab shows the own name, id, role, leader and address; members show id and state', async () => {
  const now = status({ peers: [peer(2, { connected: false }), peer(3)] });
  renderApp(createFakeBridge({ snapshot: snapshot({ status: now }) }));
  const facts = ['Follower', 'Yes, 2 of 3', '192.168.1.11:6001', 'In this network'];
  expect((await panel()).textContent).toContain('Ann (id 1)Chiara leads highest id online: 3');
  expect(factsIn(await panel())).toEqual(facts);
  const roster = within(screen.getByRole('tabpanel', { name: 'People' })).getAllByRole('listitem');
  expect(roster.map((line) => line.textContent)).toEqual([
    expect.stringMatching(/Ann.*id 1 · online/),
    expect.stringMatching(/Chiara.*leads.*id 3 · online/),
    expect.stringMatching(/Ben.*id 2$/),
  ]);
  await userEvent.click(screen.getByRole('tab', { name: 'Lists' }));
  expect(factsIn(await panel())).toEqual(facts);
});

test('drawn ids and the quorum are under the hood, and the leader comes right after the user', async () => {
  const members = status().members.map((one) => (one.id === 3 ? { ...one, id: 1_000_000 } : one));
  const peers = [peer(2), peer(3, { id: 1_000_000 })];
  const now = status({ members, peers, leader: 1_000_000, voters: [1, 2, 1_000_000] });
  renderApp(createFakeBridge({ snapshot: snapshot({ status: now }) }));
  const roster = await screen.findByRole('list', { name: 'Online' });
  expect(roster.textContent).toMatch(/^\D*Ann\D*Chiara\D*leads\D*Ben\D*$/);
  expect((await panel()).textContent).toMatch(
    /^StatusAnnChiara leads first choice of those onlineYour roleFollowerAddress/,
  );
  await userEvent.click(screen.getByRole('tab', { name: 'Under the hood' }));
  const hood = within(screen.getByRole('tabpanel', { name: 'Under the hood' }));
  expect(hood.getByText('Your id').nextSibling?.textContent).toBe('1');
  hood.getByRole('region', { name: 'Quorum' });
});

test('one banner shows at a time, and the next one when it is dismissed', async () => {
  const fake = createFakeBridge({ app: appView({ damage: ['A file was damaged.'] }) });
  renderApp(fake);
  await panel();
  const banners = () => screen.getAllByRole('alert').map((one) => one.textContent);
  act(() => fake.emit('error-reported', { code: 'DISK_FULL', message: 'The disk is full.' }));
  await waitFor(() => expect(banners()).toEqual(['The disk is full.']));
  await userEvent.click(within(screen.getByRole('alert')).getByRole('button'));
  expect(banners()).toEqual(['A file was damaged.']);
  expect(screen.getByRole('alert').parentElement?.className).toBe('banners');
});

/** The lines about the lead in the headers. */
const leadLines = () =>
  [...document.querySelectorAll('header .header-role')].map(({ textContent }) => textContent);

test.each([400, 1280])(
  'at %i px the header says who leads, also beside the search',
  async (width) => {
    const fake = createFakeBridge();
    renderApp(fake, width);
    await expect.poll(leadLines).toEqual(['Follower · Chiara leads']);
    await userEvent.keyboard('{Control>}f{/Control}');
    await screen.findByRole('search');
    expect(screen.queryByRole('region', { name: 'Status' })).toBeNull();
    expect(leadLines()).toEqual(['Follower · Chiara leads']);
    act(() => fake.emit('status-changed', status({ role: 'leader', leader: 1 })));
    await expect.poll(leadLines).toEqual(['You lead']);
    act(() => fake.emit('status-changed', status({ leader: null, established: false })));
    await expect.poll(leadLines).toEqual(['Choosing a leader…']);
    act(() => fake.emit('status-changed', status({ leader: null, established: false, peers: [] })));
    await expect.poll(leadLines).toEqual(['Nobody leads']);
  },
);

test('a narrow lab tile keeps the panel visible, and its title follows the role', async () => {
  const fake = createFakeBridge({ app: appView({ isTile: true }) });
  renderApp(fake, 500);
  const order = (await screen.findByRole('banner')).compareDocumentPosition(await panel());
  expect(order).toBe(Node.DOCUMENT_POSITION_FOLLOWING);
  await waitFor(() => expect(document.title).toBe('Ann · follower'));
  act(() => fake.emit('status-changed', status({ role: 'leader', leader: 1 })));
  await waitFor(() => expect(document.title).toBe('Ann · leader'));
});

test('“Invite” has address and code; a used code names the new member, and offers another', async () => {
  const fake = createFakeBridge();
  renderApp(fake);
  await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
  const part = await screen.findByRole('dialog');
  within(part).getByText(/^In this network they can type/);
  await within(part).findByText('K7QF-M2XA-9RTBC');
  expect(factsIn(part)).toEqual(['192.168.1.11:6001', 'K7QF-M2XA-9RTBC']);
  const came = (invitedWith) => {
    const members = [...status().members, { ...member(4), voter: true, invitedWith }];
    act(() => fake.emit('status-changed', status({ members })));
  };
  came('11'.repeat(32));
  expect(factsIn(part)).toHaveLength(2);
  came('c0'.repeat(32));
  await within(part).findByText('Dmitri has joined with this code.');
  expect(factsIn(part)).toEqual(['192.168.1.11:6001']);
  await userEvent.click(within(part).getByRole('button', { name: 'Make a new code' }));
  await waitFor(() => expect(asked(fake, 'makeJoinCode')).toHaveLength(2));
});

test('the panel and “Invite” follow a change of network, with the other addresses a click away', async () => {
  const fake = createFakeBridge();
  renderApp(fake);
  const parts = [await panel()];
  await userEvent.click(screen.getByRole('button', { name: 'Invite' }));
  parts.push(await screen.findByRole('dialog'));
  await within(parts[1]).findByText('192.168.1.11:6001');
  expect(screen.queryByText('Other addresses')).toBeNull();
  const address = `10.5.0.7:6002,10.8.0.2:6002,${'a'.repeat(64)}.dht.alt:1`;
  const members = status().members.map((one) => (one.id === 1 ? { ...one, address } : one));
  act(() => fake.emit('status-changed', status({ members })));
  for (const part of parts) {
    await within(part).findByText('10.5.0.7:6002');
    const others = within(part).getByText('Other addresses').closest('details');
    expect([others.open, others.querySelector('ul').textContent]).toEqual([false, '10.8.0.2:6002']);
  }
});

test('hovering over #14 after #9 explains the gap', async () => {
  const rows = [textRow(1, { seq: 9, text: 'before' }), textRow(2, { seq: 14, text: 'after' })];
  const fake = createFakeBridge({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
  renderApp(fake);
  const number = await screen.findByText('#14');
  expect(asked(fake, 'getSeqGap')).toEqual([]);
  await userEvent.hover(number);
  await waitFor(() =>
    expect(number.title).toMatch(/^#10 to #13 went to 1 choice of a leader and 3 reactions\.\n/),
  );
  expect(asked(fake, 'getSeqGap')).toMatchObject([{ from: 10, to: 13 }]);
});

test('a number that skips is marked, and a tap on it says why', async () => {
  const rows = [textRow(1), textRow(2), textRow(3, { seq: 7 })];
  renderApp(createFakeBridge({ snapshot: snapshot({ conversation: conversationOf(rows) }) }));
  const number = await screen.findByText('#7');
  expect([...document.querySelectorAll('[data-skips]')]).toEqual([number]);
  await userEvent.click(number);
  await within(await screen.findByRole('dialog')).findByText(/^#3 to #6 went to /);
});

test('a gap reaches up to the number that is shown above, past collapsed joins', async () => {
  const rows = [textRow(1), joinedRow(2, [2]), joinedRow(3, [3]), joinedRow(4, [4])];
  const app = appView({ settings: { ...appView().settings, hidesElections: true } });
  const fake = createFakeBridge({
    app,
    snapshot: snapshot({ conversation: conversationOf(rows) }),
  });
  renderApp(fake);
  const number = await screen.findByText('#4');
  await userEvent.hover(number);
  expect(asked(fake, 'getSeqGap')).toMatchObject([{ from: 2, to: 3 }]);
  await waitFor(() => expect(number.title).toMatch(/^#2 to #3 went to /));
});

test('the panel follows an election, a slow network and a lost quorum, and copies the address', async () => {
  const fake = createFakeBridge();
  renderApp(fake);
  const region = await panel();
  const become = (part) => act(() => fake.emit('status-changed', status(part)));
  become({ established: false, leader: null, role: 'candidate' });
  await within(region).findByText('Choosing a leader…');
  become({ established: false, leader: null, peers: [] });
  await within(region).findByText('No, 1 of 3');
  expect(region.textContent).not.toMatch(/choosing/i);
  become({ isNetworkSlow: true });
  await within(region).findByText('The network is slow.');
  await userEvent.click(within(region).getByRole('button', { name: 'Copy address' }));
  expect(asked(fake, 'copyText')).toMatchObject([{ text: '192.168.1.11:6001' }]);
});

test('the panel names the absent members once, and leaves the waiting messages to the composer', async () => {
  const fake = createFakeBridge();
  renderApp(fake);
  const region = await panel();
  act(() => fake.emit('status-changed', status({ established: false, leader: null, peers: [] })));
  await within(region).findByText('No, 1 of 3');
  expect(region.textContent.match(/Ben Okafor or Chiara/g)).toHaveLength(1);
  expect(screen.getAllByText(/^Your messages are sent as soon as/)).toHaveLength(1);
});
