/** Tests that the words about a file's way through the file servers are true, and who is asked to switch them on. */
import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES, DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../shared/record/file-servers.ts';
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

afterEach(cleanup);

const [ben, chiara] = [member(2), member(3)];
const FILE = {
  digest: 'd',
  size: 9,
  media: 'file',
  name: 'form.pdf',
  width: 0,
  height: 0,
  thumbnail: new Uint8Array(0),
};
const PHOTO = { ...FILE, media: 'picture', width: 4, height: 3 };
const WHOLE = {
  digest: 'd',
  size: 9,
  localBytes: 9,
  sources: 0,
  repairs: 0,
  holders: [],
  isWanted: false,
  isHeldBack: false,
  isPlayedOrOwn: true,
  isUndelivered: false,
};
const MISSING = { ...WHOLE, localBytes: 0, isWanted: true };
const ON = { fileServers: ['https://p.example', 'https://q.example'] };
const { download, tooLarge, uploading } = t.delivery;

/** The user is Ann (1), and the only one online. Null switches the mailbox off. */
function alone(part, admin = 1) {
  const relays = ['wss://a.example', 'wss://b.example'].map((url) => ({ url, state: 'ok' }));
  const mailbox =
    part === null ? undefined : { state: 'on', relays, unreachable: [], unposted: 0, ...part };
  const members = status().members.map((one) => (one.id === admin ? { ...one, admin: true } : one));
  return status({
    established: false,
    leader: null,
    peers: [],
    natTraversal: 'on',
    members,
    mailbox,
  });
}

function show({ can = {}, rows = [textRow(1)], state = WHOLE, ...part }) {
  const capabilities = { ...DESKTOP_CAPABILITIES, hasFileServers: true, ...can };
  const deliveries = rows.map(({ id }) => ({ message: id, leftFor: [ben.key], deliveredTo: [] }));
  const fake = createFakeBridge({
    app: { ...appView({ groups: [groupCard({ mailbox: 'undecided' })] }), capabilities },
    snapshot: snapshot({
      status: alone(ON),
      conversation: conversationOf(rows),
      deliveries,
      ...part,
    }),
    files: Object.fromEntries(rows.map(({ id }) => [id, state])),
  });
  renderApp(fake);
  const asked = (name) => fake.requests.filter((one) => one.name === name).map(({ args }) => args);
  return { ...fake, asked };
}

function sent(mail) {
  const all = { copies: 0, receivedBy: [], awaitedBy: [chiara.key], ...mail };
  return { ...WHOLE, isUndelivered: all.copies < 2, mail: all };
}

const own = (seq, part) => textRow(seq, { author: keyOf(1), text: '', ...part });
const click = async (name) => userEvent.click(await screen.findByRole('button', { name }));
const offer = () => screen.queryByRole('button', { name: t.mailbox.files.switchOn });

test.each([
  ['a file', { file: FILE }],
  ['a photo with a reduced copy', { file: PHOTO, reducedPicture: Uint8Array.of(1) }],
])('%s is sent once its upload has ended with a copy on a server', async (_, content) => {
  const fake = show({ rows: [own(1, content)], state: sent({ kind: 'uploading', fraction: 0 }) });
  await screen.findByText(uploading(0));
  const line = screen.getByRole('article');
  for (const [mail, words, tick] of [
    [{ kind: 'uploading', fraction: 0.75, copies: 1 }, uploading(75), 'sending'],
    [{ kind: 'uploading', fraction: 1 }, t.delivery.sending, 'sending'],
    [{ kind: 'refused' }, t.delivery.refused, 'refused'],
    [{ kind: 'refused', copies: 1 }, t.delivery.sent, 'sent'],
    [{ kind: 'stored', copies: 2 }, t.delivery.sent, 'sent'],
  ]) {
    act(() => fake.emit('file-changed', sent(mail)));
    expect(line.getAttribute('aria-label')).toContain(words);
    expect(line.textContent.includes(words)).toBe(tick !== 'sent');
    expect(line.textContent).not.toContain('100');
    expect(line.querySelector('.tick').dataset.tick).toBe(tick);
  }
});

test('each picture of an album shows that it is still being sent', async () => {
  const rows = [1, 2].map((seq) => own(seq, { file: PHOTO }));
  show({ rows, state: sent({ kind: 'uploading', fraction: 0.5 }) });
  expect(await screen.findAllByLabelText(uploading(50))).toHaveLength(2);
});

test('the details say who has the file and who waits', async () => {
  show({
    rows: [own(1, { file: FILE })],
    state: sent({ kind: 'stored', copies: 2, receivedBy: [ben.key] }),
  });
  await userEvent.pointer({ keys: '[MouseRight]', target: await screen.findByRole('article') });
  await userEvent.click(await screen.findByRole('menuitem', { name: t.common.more }));
  await userEvent.keyboard('{ArrowRight}');
  fireEvent.click(await screen.findByRole('menuitem', { name: t.common.details }));
  const fact = async (term) => (await screen.findByText(term)).nextElementSibling.textContent;
  expect(await fact(t.delivery.holders)).toContain(t.and([ben.name, t.common.you]));
  expect(await fact(t.delivery.awaitedBy)).toContain(chiara.name);
});

test.each([
  [t.files.coming(3, 9), { mail: { kind: 'downloading' }, localBytes: 3, sources: 1 }],
  [download.later, { mail: { kind: 'not-uploaded' } }],
  [download.later, { mail: { kind: 'gone' } }],
  [download.unreachable, { mail: { kind: 'unreachable' } }],
  [t.delivery.tooLarge, { mail: { kind: 'too-large' } }],
  [t.delivery.download.needsConnection, {}],
])('a page without a connection says “%s”', async (words, part) => {
  show({
    can: BROWSER_CAPABILITIES,
    rows: [textRow(1, { file: FILE })],
    state: { ...MISSING, ...part },
  });
  await screen.findByText(words);
});

test('the app, too, says that a missing file is too large for the mailbox', async () => {
  show({ rows: [textRow(1, { file: FILE })], state: { ...MISSING, mail: { kind: 'too-large' } } });
  await screen.findByText(tooLarge);
});

test.each([FILE, PHOTO])('on a metered connection only a tap fetches a $media', async (file) => {
  const fake = show({
    rows: [textRow(1, { file })],
    state: { ...MISSING, mail: { kind: 'metered' } },
  });
  await click(t.files.fetch(9));
  expect(fake.asked('setDownloadRequested')).toMatchObject([{ isOn: true }]);
});

test.each([0, 1])('a draft’s file of 100 MB and %i bytes', async (excess) => {
  show({});
  await screen.findByRole('log');
  const files = [new File([new Uint8Array(MAILED_FILE_BYTES_MAX + excess)], 'all.zip')];
  fireEvent.change(document.querySelector('input[type=file][multiple]'), { target: { files } });
  await screen.findByRole('list', { name: t.files.toSend });
  expect(screen.queryAllByText(tooLarge)).toHaveLength(excess);
});

test.each([
  ['is loading', { historyFraction: 0.25 }, 0, 'Loading earlier messages… 25%'],
  ['is offered', { historyFraction: 0 }, 0, 'Loading earlier messages…'],
  ['waits for a member', {}, 3_600_000, t.conversation.earlierMissing],
  ['does not come from a member who is active by mail', {}, 0, undefined],
])('the line above detached messages, while the history %s', async (_, mailbox, ago, words) => {
  const pending = [
    waitingMessage('Hello', { author: ben.key, isDetached: true, after: 'earlier' }),
  ];
  const fake = show({ rows: [], pending, status: alone({ ...ON, ...mailbox }) });
  await screen.findByRole('article');
  const lastSeen = { [ben.key]: { at: 0, storedTo: 0, activeAt: Date.now() - ago } };
  act(() =>
    fake.emit('presence-changed', { typing: [], readReceipts: {}, traceSubscribers: [], lastSeen }),
  );
  expect(document.querySelector('.divider-history-gap')?.textContent).toBe(words);
});

test.each([
  ['a group that has them', { status: alone(ON) }],
  ['a group that has declined', { status: alone({ fileServers: [] }) }],
  ['a member who is no admin', { status: alone({}, 2) }],
  ['an app that stays out', { status: alone({ state: 'opted-out' }) }],
  ['an app that knows none', { status: alone({}), can: { hasFileServers: false } }],
])('file servers are not offered to %s', async (_, given) => {
  show(given);
  await screen.findByRole('log');
  expect(offer()).toBeNull();
});

test('an admin of an undecided group can accept the offer, or decline it', async () => {
  const fake = show({ status: alone({}) });
  await click(t.mailbox.files.switchOn);
  expect(fake.asked('chooseFileServers')).toMatchObject([{ customUrls: null }]);
  await userEvent.click(within(offer().closest('[role=status]')).getAllByRole('button').at(-1));
  expect(fake.asked('switchFileServersOff')).toHaveLength(1);
});

test('the consent to the mailbox covers the file servers, so no offer follows it', async () => {
  const fake = show({ status: alone(null) });
  await chooseInGroupMenu(t.reach.menu);
  await screen.findByText(t.mailbox.explainedWithFiles, { exact: false });
  await click(t.mailbox.switchOn);
  act(() => fake.emit('status-changed', alone({})));
  await screen.findByText(t.mailbox.standing.on);
  await click(t.common.close);
  expect(offer()).toBeNull();
});

test('in the settings an admin names own servers, or switches them off', async () => {
  const fake = show({});
  await chooseInGroupMenu(t.reach.menu);
  await userEvent.click(screen.getByText(t.mailbox.files.own.title));
  await userEvent.type(screen.getByLabelText(t.mailbox.files.own.field), 'x.example{Enter}');
  await click(t.mailbox.files.switchOff);
  expect(fake.asked('chooseFileServers')).toMatchObject([{ customUrls: 'x.example' }]);
  expect(fake.asked('switchFileServersOff')).toHaveLength(1);
});

test('another member only sees the servers', async () => {
  show({ status: alone(ON, 2) });
  await chooseInGroupMenu(t.reach.menu);
  const section = within(screen.getByRole('region', { name: t.mailbox.files.title }));
  section.getByText('q.example');
  expect(section.queryByRole('button')).toBeNull();
});
