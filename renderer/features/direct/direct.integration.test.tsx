/** Tests the window's part in chats of two: the card's button, the invitation, and what such a chat does not offer. */
import userEvent from '@testing-library/user-event';
import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { OWN_FEATURES } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerStatus } from '../../../shared/model.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  foundedRow,
  groupCard,
  keyOf,
  member,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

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

test('the button on a card writes to that member, or says that their app is too old', async () => {
  const { asked } = show({ members: [ann, { ...ben, features: OWN_FEATURES }, chiara] });
  await userEvent.click(await button(ben.name));
  await userEvent.click(await button(t.direct.write(ben.name)));
  await userEvent.click(await button(chiara.name));
  const description = t.direct.obstacles['too-old'](chiara.name);
  await userEvent.click(
    await screen.findByRole('button', { name: t.direct.write(chiara.name), description }),
  );
  expect(asked('writeTo')).toMatchObject([{ who: keyOf(2) }]);
});

test('an invitation that arrives is asked about', async () => {
  const { asked, change } = show({});
  await button(ben.name);
  const invitations = [{ chat: 'c', name: ben.name, group: groupCard().ref }];
  act(() => change(appView({ direct: { invitations, blocked: [], firstTexts: [] } })));
  await userEvent.click(await button(t.direct.ignore));
  expect(asked('answerInvitation')).toEqual([{ chat: 'c', answer: 'ignore' }]);
});

test('an accepted chat shows the first texts while it waits to open', async () => {
  const card = groupCard({ name: ben.name, state: 'joining' });
  const firstTexts = [{ group: card.ref, texts: ['Can I ride with <b>you</b>?'] }];
  const phase = { kind: 'joining', target: '', notice: null, mail: 'posted' } as const;
  const app = appView({ groups: [card], direct: { invitations: [], blocked: [], firstTexts } });
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) }));
  const list = await screen.findByRole('list', { name: t.direct.firstTexts(ben.name) });
  expect(list.textContent).toBe('Can I ride with <b>you</b>?');
  screen.getByRole('heading', { name: t.direct.joining.title });
  expect(screen.getAllByText(t.joining.waitsFor(ben.name))).toHaveLength(2);
});

test('a chat that is not accepted yet says so, and invites nobody', async () => {
  const direct = { founder: ann.key, to: ben.name };
  const groups = [groupCard({ name: ben.name, isDirect: true })];
  show({ direct, members: [ann], peers: [], voters: [1], leader: 1 }, appView({ groups }));
  await screen.findByText(t.direct.waiting.headline(ben.name));
  expect(screen.queryAllByRole('button', { name: new RegExp(t.header.invite) })).toEqual([]);
});

test('the other person has one colour in the list and in the chat', async () => {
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
});

test('a message has no tick before the chat is accepted', async () => {
  const direct = { founder: ann.key, to: ben.name };
  const chat = status({ direct, members: [ann], peers: [], leader: ann.id });
  const conversation = conversationOf([textRow(1, { author: ann.key })]);
  renderApp(createFakeBridge({ snapshot: snapshot({ status: chat, conversation }) }));
  const line = await screen.findByRole('article');
  expect(line.querySelector('.tick')?.getAttribute('data-tick')).toBe('sending');
});
