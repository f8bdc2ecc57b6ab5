/** The profile, finding people by name, and invitations without a link. */
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge, type FakeAnswers } from '../../testing/fake-bridge.ts';
import { appWithPeople, contact, contacts } from '../../testing/people-samples.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  conversationOf,
  foundedRow,
  inviteView,
  keyOf,
  snapshot,
  status,
} from '../../testing/samples.ts';

afterEach(cleanup);

function open(answers: Partial<FakeAnswers> = {}, width?: number) {
  const fake = createFakeBridge({ app: appWithPeople(), contacts: contacts(), ...answers });
  renderApp(fake, width);
  return (name: string) => fake.requests.filter((one) => one.name === name).map(({ args }) => args);
}

const checkbox = (name: string) => screen.findByRole('checkbox', { name: new RegExp(`^${name}`) });
const inChoir = (id: number) => ({ group: 'choir', who: keyOf(id) });

test('the profile renames the user, and ends another name in a group', async () => {
  const otherNames = [{ group: 'choir', name: 'Annie', isKept: true }];
  const asked = open({ profile: { name: 'Ann', colour: 0, picture: null, otherNames } });
  await press(t.settings.title, /^Ann Your name/, t.profile.useIn('Ann', 'Choir'));
  expect(asked('setNameInGroup')).toEqual([{ group: 'choir', name: null }]);
  await press(t.pictures.changeName);
  await userEvent.keyboard('Anna{Enter}');
  expect(asked('setProfileName')).toEqual([{ name: 'Anna' }]);
});

test('a new name in a group is for the profile, unless the user keeps it there', async () => {
  const asked = open();
  await press('Ann', t.pictures.changeName);
  await userEvent.keyboard('Anna{Enter}');
  await press('Ann', t.pictures.changeName);
  await userEvent.keyboard('Annie');
  await userEvent.click(await checkbox(t.profile.onlyInGroup));
  await press(t.common.save);
  expect(asked('setProfileName')).toEqual([{ name: 'Anna' }]);
  expect(asked('setNameInGroup')).toEqual([{ group: 'here', name: 'Annie' }]);
});

test('the search and the start card open a chat of two', async () => {
  const asked = open();
  await userEvent.type(await screen.findByRole('searchbox', { name: t.allGroups.search }), 'oka');
  await press(
    'Ben Okafor Committee (as Treasurer), Choir',
    t.common.newGroup,
    t.direct.write('Edda'),
  );
  expect(asked('openDirectChat')).toMatchObject([inChoir(2), inChoir(5)]);
});

test('the search and the list of people find a person by their name in any group', async () => {
  open();
  await userEvent.type(await screen.findByRole('searchbox', { name: t.allGroups.search }), 'trea');
  await press('Ben Okafor Committee (as Treasurer), Choir', t.common.newGroup);
  const list = await screen.findByRole('group', { name: t.contacts.title });
  await userEvent.type(within(list).getByLabelText(t.people.search), 'trea');
  expect(within(list).getAllByRole('checkbox')).toEqual([await checkbox('Ben')]);
});

test('a group starts with the ticked people, and some can’t be ticked', async () => {
  const asked = open();
  await press(t.common.newGroup);
  for (const name of ['Ben', 'Chiara', 'Dmitri', 'Farid', 'Grete'])
    await userEvent.click(await checkbox(name));
  await userEvent.type(screen.getByLabelText(t.start.groupName), 'Regatta');
  await press(t.contacts.startWith(2));
  expect(asked('startGroupWith')).toMatchObject([
    { groupName: 'Regatta', people: [inChoir(2), inChoir(4)] },
  ]);
  expect(asked('startGroup')).toEqual([]);
});

test('a further group asks for no name, but takes another one', async () => {
  const asked = open();
  await press(t.common.newGroup);
  await userEvent.click(await checkbox('Ben'));
  expect(screen.queryByLabelText(t.start.name)).toBeNull();
  await press(/^Use another name/);
  await userEvent.keyboard('{Control>}a{/Control}Coach');
  await press(t.contacts.startWith(1));
  expect(asked('startGroupWith')).toMatchObject([{ name: 'Coach' }]);
});

test('of 500 people few are rendered, and the filter finds the others', async () => {
  open({ contacts: Array.from({ length: 500 }, (_, i) => contact(i + 2, { name: `P${i}` })) });
  await press(t.common.newGroup);
  const list = await screen.findByRole('group', { name: t.contacts.title });
  expect(list.querySelectorAll('li')).toHaveLength(40);
  await userEvent.type(within(list).getByLabelText(t.people.search), 'p499{Enter}');
  expect(list.querySelectorAll('li')).toHaveLength(1);
});

test('in Invite nothing arrives above the link, which would move it from under a finger', async () => {
  const sent = [{ id: 's1', group: 'here', to: contact(9, { name: 'Ida' }), inviteKey: keyOf(77) }];
  open({ app: appWithPeople({ sent }) });
  const above = [];
  const observer = new MutationObserver(() => {
    if (screen.queryByLabelText(t.invite.link, { exact: true }) === null) return;
    const titles = [t.contacts.title, t.contacts.sent.title];
    above.push(...titles.filter((title) => screen.queryAllByText(title).length > 0));
    observer.disconnect();
  });
  observer.observe(document.body, { childList: true, subtree: true });
  await press(t.header.invite);
  await screen.findByLabelText(t.invite.link, { exact: true });
  expect(above).toEqual([t.contacts.title, t.contacts.sent.title]);
});

test('Invite adds people, takes an invitation back, and never offers its link', async () => {
  const personal = inviteView({ key: keyOf(77), link: 'lockstep:personal' });
  const sent = [
    { id: 's1', group: 'here', to: contact(9, { name: 'Ida' }), inviteKey: personal.key },
  ];
  const asked = open({ app: appWithPeople({ sent }), invites: [personal] });
  await press(t.header.invite);
  await userEvent.click(await checkbox('Edda'));
  await press(t.contacts.add(1), t.contacts.sent.takeBack('Ida'));
  expect(asked('addPeople')).toEqual([{ group: 'here', people: [inChoir(5)] }]);
  expect(asked('withdrawInvitation')).toEqual([{ id: 's1' }]);
  await waitFor(() => expect(asked('makeInvite')).toHaveLength(1));
  expect(screen.queryByDisplayValue(personal.link)).toBeNull();
});

test.each([1200, 400])('at %i px an invitation is accepted with one tap', async (width) => {
  const invitations = [{ id: 'i1', from: contact(2), groupNames: ['Regatta'], joinsAs: 'Ann' }];
  const asked = open({ app: appWithPeople({ invitations }) }, width);
  await screen.findByText(t.contacts.received.body('Ben Okafor', 'Choir', 'Regatta', 'Ann'));
  await press(t.direct.accept);
  expect(asked('answerGroupInvitation')).toEqual([{ id: 'i1', answer: 'accept' }]);
});

test('invitations to a group and to a chat count in the title', async () => {
  const invitations = [{ id: 'i1', from: contact(2), groupNames: ['Regatta'], joinsAs: 'Ann' }];
  const chat = { ...contact(3), chat: 'c1', own: contact(1), texts: [] };
  const app = appWithPeople({ invitations });
  const groups = app.groups.map((group) => ({ ...group, unread: 0 }));
  open({ app: { ...app, groups, direct: { invitations: [chat], chats: [], blocked: [] } } });
  await waitFor(() => expect(document.title).toBe(t.groups.windowTitle(2)));
});

test('a new group names the people who are invited to it', async () => {
  const sent = ['Ida', 'Jon'].map((name, i) => ({
    id: name,
    group: 'here',
    to: contact(9 + i, { name }),
  }));
  const alone = status({ members: status().members.slice(0, 1) });
  open({
    app: appWithPeople({ sent }),
    snapshot: snapshot({ status: alone, conversation: conversationOf([foundedRow()]) }),
  });
  await screen.findByText(t.conversation.emptyAlone.invited(['Ida', 'Jon'], 0));
  expect(screen.queryByText(t.conversation.emptyAlone.body)).toBeNull();
});
