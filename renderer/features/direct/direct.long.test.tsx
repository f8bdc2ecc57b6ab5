/** Tests the window's part in chats of two: the card's button, the invitation, and what such a chat does not offer. */
import userEvent from '@testing-library/user-event';
import { act, cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { LIMITATION } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  foundedRow,
  groupCard,
  keyOf,
  member,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

afterEach(cleanup);

const [ann, ben, chiara] = [member(1), member(2), member(3)];
const button = (name: string) => screen.findByRole('button', { name });

function show(part: Partial<PeerStatus>, app = appView()) {
  const conversation = conversationOf([foundedRow()]);
  const fake = createFakeBridge({
    app,
    snapshot: snapshot({ status: status(part), conversation }),
  });
  renderApp(fake);
  const asked = (name: string) =>
    fake.requests.filter((one) => one.name === name).map(({ args }) => args);
  return { ...fake, asked };
}

test('the chat with a member has its own field at once, which stays while the chat is made', async () => {
  const groups = [groupCard(), groupCard({ ref: 'ben', name: ben.name, isDirect: true })];
  const { asked, bridge } = show({ members: [ann, ben, chiara] }, appView({ groups }));
  const answer = Promise.withResolvers();
  bridge.openDirectChat = () => answer.promise;
  const clubField = await screen.findByRole('textbox', { name: t.composer.field });
  await userEvent.click(await button(ben.name));
  await userEvent.click(await button(t.direct.write(ben.name)));
  expect([clubField.isConnected, screen.queryByRole('dialog')]).toEqual([false, null]);
  screen.getByRole('heading', { name: ben.name, level: 1 });
  const field = screen.getByRole('textbox', { name: t.composer.field });
  await userEvent.keyboard('Hi ');
  await act(async () => answer.resolve({ ok: true, value: 'ben' }));
  expect(document.activeElement).toBe(field);
  await userEvent.keyboard('Ben{Enter}');
  expect(asked('sendText')).toMatchObject([{ group: 'ben', text: 'Hi Ben' }]);
});

test('the button on a card writes to that member', async () => {
  const { asked } = show({ members: [ann, ben, chiara] });
  await userEvent.click(await button(ben.name));
  await userEvent.click(await button(t.direct.write(ben.name)));
  expect(asked('openDirectChat')).toMatchObject([{ who: keyOf(2) }]);
});

test.each([true, false])('a served page can be written to only by its host: %s', async (isHost) => {
  const page = { ...ben, learner: true, features: 1 << LIMITATION.noRelays };
  show(
    { members: [ann, page] },
    appView({ servedGroups: [isHost ? appView().selected : 'other'] }),
  );
  await userEvent.click(await button(ben.name));
  await screen.findByText(isHost ? t.direct.write(ben.name) : t.direct.unavailable['no-relays']);
});

const CHAT = {
  chat: 'c',
  group: 'choir',
  name: ben.name,
  colour: 9,
  picture: 'portrait',
  own: { name: ann.name, colour: 2 },
  texts: [{ text: 'Can I ride with <b>you</b>?', sentAt: Date.now() }],
};
const NO_CHATS = { invitations: [], chats: [], blocked: [] };
const tickOf = (row: HTMLElement) => row.querySelector('.tick')?.getAttribute('data-tick');

test('an invitation opens as a chat, with the question in place of the composer', async () => {
  const { asked, change } = show({});
  await button(ben.name);
  const direct = { ...NO_CHATS, invitations: [CHAT] };
  act(() => change(appView({ direct })));
  await userEvent.click(await button(t.direct.show));
  expect(asked('selectGroup')).toEqual([{ group: 'c' }]);
  act(() => change(appView({ direct, selected: null, shownInvitation: 'c' })));
  await screen.findByRole('heading', { name: ben.name, level: 1 });
  within(screen.getByRole('article')).getByText('Can I ride with <b>you</b>?');
  expect(screen.queryByRole('textbox', { name: t.composer.field })).toBeNull();
  await userEvent.click(await button(t.direct.ignore));
  expect(asked('answerChatInvitation')).toEqual([{ chat: 'c', answer: 'ignore' }]);
});

test('an accepted chat has faces, ticks and a composer before it opens, and loses no answer meanwhile', async () => {
  const card = groupCard({
    sharedId: 'c',
    name: ben.name,
    phase: 'joining',
    isDirect: true,
    colours: { own: 2, partner: 9 },
  });
  const greeting = { kind: 'greeting', sentAt: Date.now(), salt: '' } as const;
  const earlyMessages = [
    { ...greeting, text: 'Yes', isPosted: true },
    { ...greeting, text: 'At nine', isPosted: false },
  ];
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail: 'posted' } as const;
  const direct = { ...NO_CHATS, chats: [CHAT] };
  const app = appView({ groups: [{ ...card, earlyMessages }], direct });
  const fake = createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) });
  renderApp(fake);
  await screen.findByRole('textbox', { name: t.composer.field });
  expect(screen.getAllByRole('article').map(tickOf)).toEqual([undefined, 'sent', 'sending']);
  const faces = [...document.querySelectorAll<HTMLElement>('.group .avatar, article .avatar')];
  expect(
    faces.map((face) => [face.style.getPropertyValue('--face'), face.querySelector('img')?.src]),
  ).toEqual([
    ['var(--face-9)', 'lockstep-app://files/choir/portrait?avatar'],
    ['var(--face-9)', 'lockstep-app://files/choir/portrait?avatar'],
    ['var(--face-2)', undefined],
  ]);
  act(() => fake.change(appView({ groups: [{ ...card, name: 'Benjamin' }], direct })));
  await screen.findByRole('heading', { name: 'Benjamin', level: 1 });
  expect(screen.getAllByRole('article')).toHaveLength(3);
});

test('a chat that is not accepted yet invites nobody', async () => {
  const direct = { founder: ann.key, to: ben.name };
  const groups = [groupCard({ name: ben.name, isDirect: true })];
  show({ direct, members: [ann], peers: [], voters: [1], leader: 1 }, appView({ groups }));
  await screen.findByRole('heading', { name: t.direct.empty.title(ben.name), level: 2 });
  expect(screen.queryAllByRole('button', { name: new RegExp(t.header.invite) })).toEqual([]);
});

test('the other person has one colour in the list and in the chat, and no face is beside their state', async () => {
  const app = appView({
    groups: [groupCard({ isDirect: true, name: ben.name, colours: { own: 2, partner: 9 } })],
  });
  const chat = status({
    direct: { founder: ann.key, to: ben.name },
    members: [ann, { ...ben, colour: 1 }],
  });
  const conversation = conversationOf([textRow(1, { author: ben.key })]);
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: chat, conversation }) }));
  await screen.findByRole('article');
  const faces = [...document.querySelectorAll<HTMLElement>('.group .avatar, article .avatar')];
  expect(faces.map(({ style }) => style.getPropertyValue('--face'))).toEqual([
    'var(--face-9)',
    'var(--face-9)',
  ]);
  expect(document.querySelector('.header .faces')).toBeNull();
});

test('before the chat is accepted, only a text that has left beside the invitation has a tick', async () => {
  const direct = { founder: ann.key, to: ben.name };
  const chat = status({ direct, members: [ann], peers: [], leader: ann.id });
  const rows = [1, 2].map((seq) => textRow(seq, { author: ann.key }));
  const app = appView({ groups: [groupCard({ isDirect: true, sentAhead: [rows[0].id] })] });
  const conversation = conversationOf(rows);
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: chat, conversation }) }));
  expect((await screen.findAllByRole('article')).map(tickOf)).toEqual(['sent', 'sending']);
});

test('accepting a chat is no receipt for a text that has left beside the invitation', async () => {
  const direct = { founder: ann.key, to: ben.name };
  const chat = status({ direct, members: [ann, ben], peers: [], leader: ann.id });
  const row = textRow(1, { author: ann.key });
  const app = appView({ groups: [groupCard({ isDirect: true, sentAhead: [row.id] })] });
  const conversation = conversationOf([row]);
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: chat, conversation }) }));
  expect(tickOf(await screen.findByRole('article'))).toBe('sent');
});

test('a chat with a replaced person says so, and offers the new one in place of the field', async () => {
  const contact = { group: 'choir', who: keyOf(9) };
  const card = groupCard({
    name: 'Ben',
    isDirect: true,
    replacement: { admin: 'Ada', ...contact },
  });
  const { asked } = show(
    { members: [ann, ben], direct: { founder: ann.key, to: 'Ben' }, closed: 'replaced' },
    appView({ groups: [card] }),
  );
  await screen.findByText(/^Ada confirmed Ben’s new device/);
  expect(screen.queryByRole('textbox', { name: t.composer.field })).toBeNull();
  await userEvent.click(await button(t.direct.replaced.write));
  expect(asked('openDirectChat')).toMatchObject([contact]);
});

test('a member is blocked from their card, after a question', async () => {
  const { asked } = show({ members: [ann, ben, chiara] });
  await userEvent.click(await button(ben.name));
  await userEvent.click(await button(t.direct.blocking.ask));
  const confirm = await button(t.direct.block);
  expect(asked('block')).toEqual([]);
  await userEvent.click(confirm);
  expect(asked('block')).toMatchObject([{ who: ben.key }]);
});

test('a blocked member’s messages are folded away, and a tap shows one', async () => {
  const rows = [1, 2].map((seq) => textRow(seq, { author: ben.key, text: `rude ${seq}` }));
  const app = appView({ groups: [groupCard({ blocked: [ben.key] })] });
  const conversation = conversationOf(rows);
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: status(), conversation }) }));
  const [, second] = await screen.findAllByRole('button', { name: t.direct.show });
  expect(screen.queryByRole('article')).toBeNull();
  await userEvent.click(second);
  expect(screen.getByRole('article').textContent).toContain('rude 2');
});

test('a blocked member’s words are in no quote or pin, and are not read out', async () => {
  const rude = textRow(1, { author: ben.key, text: 'rude 1' });
  const rows = [rude, textRow(2, { author: chiara.key, text: 'Stop it', replyTo: rude.id })];
  const fake = createFakeBridge({
    app: appView({ groups: [groupCard({ blocked: [ben.key] })] }),
    snapshot: snapshot({
      status: status({ pins: [{ message: rude.id, by: chiara.key, at: 1 }] }),
      conversation: conversationOf(rows),
    }),
  });
  renderApp(fake);
  await screen.findByText('Stop it');
  const added = [
    textRow(3, { author: ben.key, text: 'rude 3' }),
    textRow(4, { author: chiara.key, text: 'Enough' }),
  ];
  act(() => fake.emit('rows-changed', changeTo(...added)));
  await screen.findByText(`${chiara.name}: Enough`);
  expect(document.body.textContent).not.toContain('rude');
  for (const place of ['.quote', '.info-pin'])
    expect(document.querySelector(place).textContent).toContain(t.direct.blocking.folded);
});

test.each([
  ['blocked', t.direct.unblock('Ben'), 'unblock'],
  ['left', t.closed.begin, 'openDirectChat'],
])('a chat that is %s has a button in place of the field', async (closing, label, request) => {
  const { asked } = show(
    { members: [ann, ben], direct: { founder: ann.key, to: 'Ben' }, closed: closing },
    appView({ groups: [groupCard({ name: 'Ben', isDirect: true, closing })] }),
  );
  await userEvent.click(await button(label));
  expect(screen.queryByRole('textbox', { name: t.composer.field })).toBeNull();
  expect(asked(request)).toMatchObject([{ who: null }]);
});
