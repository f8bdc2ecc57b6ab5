/** Tests that the window's words about the mailbox are true, and that only admins are offered the group's choices. */
import userEvent from '@testing-library/user-event';
import { act, cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard, GroupSnapshot } from '../../../shared/ipc/contract.ts';
import type { MailboxStatus } from '../../../shared/status/mailbox.ts';
import { DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { err } from '../../../shared/util/result.ts';
import { describeGroupHealth } from '../../store/group-health.ts';
import { lostVoters } from '../../store/selectors.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { chooseInGroupMenu } from '../../testing/group-menu.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  groupCard,
  keyOf,
  member,
  snapshot,
  status,
  textRow,
  waitingMessage,
} from '../../testing/samples.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

afterEach(cleanup);

const DAY_MS = 86_400_000;
const [ben, chiara] = [member(2), member(3)];

function mailbox(part: Partial<MailboxStatus> = {}): MailboxStatus {
  const relays = ['wss://a.example', 'wss://b.example'].map((url) => ({ url, state: 'ok' }));
  return { state: 'on', relays, unreachable: [], unposted: 0, ...part };
}

/** The user is Ann (1), and the only one online. */
function alone(part: Partial<PeerStatus> = {}, admin = 1): PeerStatus {
  const members = status().members.map((one) => ({
    ...one,
    ...(one.id === admin && { admin: true }),
  }));
  return status({ established: false, leader: null, peers: [], members, ...part });
}

function show(part: Partial<GroupSnapshot>, card: Partial<GroupCard> = { mailbox: 'decided' }) {
  const app = appView({ groups: [groupCard(card)] });
  const fake = createFakeBridge({ app, snapshot: snapshot(part) });
  renderApp(fake);
  const asked = (name: string) => fake.requests.filter((one) => one.name === name);
  return { ...fake, asked };
}

const click = async (name: string | RegExp) =>
  userEvent.click((await screen.findAllByRole('button', { name }))[0]);
const tickOf = (line: HTMLElement) => line.querySelector('.tick')?.getAttribute('data-tick');

test('a message is left for members only once the peer says so, and delivered only on a receipt', async () => {
  const sent = waitingMessage('Anybody?');
  const fake = show({ status: alone({ mailbox: mailbox({ unposted: 1 }) }), pending: [sent] });
  const line = (await screen.findAllByRole('article')).at(-1);
  expect(tickOf(line)).toBe('sending');
  const report = (leftFor, deliveredTo) =>
    act(() => fake.emit('deliveries-changed', [{ message: sent.id, leftFor, deliveredTo }]));
  report([ben.key], []);
  expect(tickOf(line)).toBe('sent');
  report([ben.key, chiara.key], []);
  expect(tickOf(line)).toBe('sent');
  report([chiara.key], [ben.key]);
  expect(tickOf(line)).toBe('delivered');
});

test('a message in the mailbox whose file is only here has one status', async () => {
  const file = {
    digest: 'd',
    size: 9,
    media: 'file',
    name: 'film.mkv',
    width: 0,
    height: 0,
    thumbnail: new Uint8Array(0),
  };
  const row = textRow(1, { author: keyOf(1), file });
  const fake = createFakeBridge({
    snapshot: snapshot({
      status: alone({ mailbox: mailbox() }),
      conversation: conversationOf([row]),
      deliveries: [{ message: row.id, leftFor: [ben.key, chiara.key], deliveredTo: [] }],
    }),
  });
  const state = {
    digest: 'd',
    size: 9,
    localBytes: 9,
    sources: 0,
    repairs: 0,
    holders: [],
    isWanted: false,
    isHeldBack: false,
    isPlayedOrOwn: true,
    isUndelivered: true,
  };
  renderApp({ ...fake, bridge: { ...fake.bridge, getFile: () => Promise.resolve(state) } });
  await screen.findByText(t.delivery.sending);
  expect(tickOf(screen.getByRole('article'))).toBe('sending');
});

test('the user’s newest message counts its readers, also above an answer', async () => {
  const conversation = conversationOf([
    ...[1, 2].map((seq) => textRow(seq, { author: keyOf(1) })),
    textRow(3),
  ]);
  const presence = { ...snapshot().presence, readReceipts: { [ben.key]: 3, [chiara.key]: 1 } };
  show({ status: status({ mailbox: mailbox() }), conversation, presence });
  const [older, line] = await screen.findAllByRole('article');
  expect(tickOf(line)).toBe('read');
  within(line).getByText(t.delivery.readBy(1, 2));
  expect(older.getAttribute('aria-label')).toContain(t.delivery.readBy(2, 2));
  expect(older.textContent).not.toContain(t.delivery.readBy(2, 2));
});

test('a receipt names nobody, since members who are not connected may have the message too', async () => {
  const conversation = conversationOf([textRow(1, { author: keyOf(1) })]);
  const peers = [{ ...status().peers.find(({ key }) => key === ben.key), commit: 1 }];
  show({ status: status({ mailbox: mailbox(), peers }), conversation });
  const line = await screen.findByRole('article');
  expect(line.textContent).not.toContain(ben.name);
  expect(tickOf(line)).toBe('delivered');
});

test.each([
  ['with', mailbox()],
  ['without', undefined],
])('%s the mailbox, a message keeps its tick when its holder has gone', async (_, state) => {
  const pending = [waitingMessage('Hello')];
  const [{ id }] = pending;
  const lastSeen = { [ben.key]: { at: 1, storedTo: 0, holds: [id] } };
  show({
    status: alone({ mailbox: state }),
    pending,
    presence: { ...snapshot().presence, lastSeen },
    deliveries: [{ message: id, leftFor: [ben.key], deliveredTo: [] }],
  });
  expect(tickOf((await screen.findAllByRole('article')).at(-1))).toBe('delivered');
});

test('in a pair, a final message is not ticked before it is in the mailbox', async () => {
  const conversation = conversationOf([textRow(1, { author: keyOf(1) })]);
  show({ status: alone({ mailbox: mailbox({ unposted: 1 }) }), conversation });
  expect(tickOf(await screen.findByRole('article'))).toBe('sending');
});

test('another member’s message without a number carries no label', async () => {
  const pending = [waitingMessage('Hello', { author: ben.key })];
  show({ status: alone({ mailbox: mailbox() }), pending });
  const line = (await screen.findAllByRole('article')).at(-1);
  expect(line.querySelector('.row-number')?.textContent).toBe('');
});

test.each([
  ['works', mailbox(), 'calm'],
  ['is off', undefined, 'waiting'],
  ['is used without this app', mailbox({ state: 'opted-out' }), 'waiting'],
  ['reaches nobody', mailbox({ unreachable: [ben.key, chiara.key] }), 'waiting'],
  ['has no relay', mailbox({ relays: [{ url: 'wss://a.example', state: 'dropping' }] }), 'waiting'],
])('being alone while the mailbox %s', (_, state, tone) => {
  const health = describeGroupHealth(alone({ mailbox: state }));
  expect([health.tone, health.composerHint === '']).toEqual([tone, tone === 'calm']);
});

test('going on is offered after 14 days without a quorum, and not before', () => {
  const now = 100 * DAY_MS;
  const lostAfter = (ms: number) =>
    lostVoters(
      {
        ...snapshot({ status: alone({ mailbox: mailbox({ withoutQuorumSince: now - ms }) }) }),
        app: appView({ groups: [groupCard({ joinedAt: 0 })] }),
      },
      now,
    );
  expect(lostAfter(14 * DAY_MS - 1)).toEqual([]);
  expect(lostAfter(14 * DAY_MS)).toEqual([ben.name, chiara.name]);
});

test('the settings say whom mail does not reach, and why', async () => {
  show({ status: alone({ mailbox: mailbox({ unreachable: [ben.key, chiara.key] }) }) });
  await chooseInGroupMenu(t.reach.menu);
  await screen.findByText(t.mailbox.unreachable([ben.name, chiara.name]));
});

test('a member who is no admin can stay out, but not decide for the group', async () => {
  const fake = show({ status: alone({ mailbox: mailbox() }, 2) });
  await chooseInGroupMenu(t.reach.menu);
  screen.getByText(t.mailbox.onlyAdmins([ben.name]));
  expect(screen.queryByRole('button', { name: t.mailbox.switchOff })).toBe(null);
  await userEvent.click(screen.getByRole('checkbox', { name: t.reach.stayOut }));
  expect(fake.asked('setStaysOut')).toMatchObject([{ args: { isOut: true } }]);
});

test('while the user stays out, no other control leads back in', async () => {
  show({ status: alone({ mailbox: mailbox({ state: 'opted-out' }), staysOut: true }, 2) });
  await chooseInGroupMenu(t.reach.menu);
  expect(screen.getAllByRole('checkbox')).toEqual([
    screen.getByRole('checkbox', { name: t.reach.stayOut, checked: true }),
  ]);
  expect(screen.queryByText(t.mailbox.endOptOut)).toBeNull();
});

test('a stored opt-out of the mailbox alone is shown, and lasts until the user ends it', async () => {
  const fake = show({
    status: alone({ mailbox: mailbox({ state: 'opted-out' }), natTraversal: 'on' }, 2),
  });
  await chooseInGroupMenu(t.reach.menu);
  screen.getByText(t.mailbox.standing.out);
  expect(fake.asked('setMailboxOptOut')).toEqual([]);
  await userEvent.click(screen.getByRole('button', { name: t.mailbox.endOptOut }));
  expect(fake.asked('setMailboxOptOut')).toMatchObject([{ args: { isOptedOut: false } }]);
});

test('a browser on public relays can stay out too', async () => {
  const app = appView({
    groups: [groupCard({ mailbox: 'decided' })],
    capabilities: { ...DESKTOP_CAPABILITIES, host: 'browser', listens: false },
  });
  renderApp(
    createFakeBridge({ app, snapshot: snapshot({ status: alone({ mailbox: mailbox() }) }) }),
  );
  await chooseInGroupMenu(t.reach.menu);
  const toggle = screen.getByRole('checkbox', { name: t.reach.stayOut });
  expect(toggle.closest('details')?.open).toBe(false);
});

test('a club’s phone is offered no choice that would cut it off', async () => {
  const capabilities = { ...DESKTOP_CAPABILITIES, host: 'browser', listens: false, relays: 'club' };
  const app = appView({ capabilities, groups: [groupCard({ mailbox: 'decided' })] });
  renderApp(
    createFakeBridge({ app, snapshot: snapshot({ status: alone({ mailbox: mailbox() }) }) }),
  );
  await chooseInGroupMenu(t.reach.menu);
  await screen.findByText(t.mailbox.noPromise);
  for (const offer of [t.mailbox.switchOff, t.mailbox.chooseAgain, t.reach.stayOut])
    expect(screen.queryByText(offer)).toBeNull();
});

test('the settings say so if no relay passes', async () => {
  const fake = show({ status: alone() });
  const message = t.mailbox.nonePasses;
  fake.answers.relayChoice = err({ code: 'NOT_READY', message, fatal: false });
  await chooseInGroupMenu(t.reach.menu);
  await click(t.mailbox.switchOn);
  await screen.findByText(message);
});
