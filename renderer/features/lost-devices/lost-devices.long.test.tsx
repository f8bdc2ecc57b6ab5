/** Coming back with a new device, locking out, removing from several groups, and the lost only admin. */
import { cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import type { MemberDevice } from '../../../shared/model.ts';
import { createFakeBridge, type FakeAnswers } from '../../testing/fake-bridge.ts';
import {
  appWithPeople,
  contact,
  standings,
  statusWithAdmin,
} from '../../testing/people-samples.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { keyOf, snapshot } from '../../testing/samples.ts';

afterEach(cleanup);

const { lost, standing } = t.contacts;
const BEN = 'Ben Okafor';

/** `newcomer` changes Dmitri. */
function open(answers: Partial<FakeAnswers> = {}, newcomer: Partial<MemberDevice> = {}) {
  const status = statusWithAdmin(1);
  const members = status.members.map((one) => (one.id === 4 ? { ...one, ...newcomer } : one));
  const fake = createFakeBridge({
    app: appWithPeople(),
    snapshot: snapshot({ status: { ...status, members } }),
    standings: standings(),
    ...answers,
  });
  renderApp(fake);
  return (name: string) => fake.requests.filter((one) => one.name === name).map(({ args }) => args);
}

const checkbox = (name: string) => screen.findByRole('checkbox', { name });
const benIn = (...groups: string[]) => groups.map((group) => ({ group, who: keyOf(2) }));

test('an admin picks the newcomer, and reads what happens in each group', async () => {
  const asked = open();
  await press(BEN, lost.open, lost.comeBack.open);
  await screen.findByText(lost.comeBack.pick(BEN));
  await press(/^Dmitri/);
  await userEvent.click(await checkbox(lost.comeBack.passRights(['Committee'])));
  for (const sentence of [
    lost.invited(BEN, ['Chiara']),
    lost.voteNeeded(BEN),
    lost.appointed(BEN, ['Edda']),
    `${standing.otherAdmins('Benny', ['Grete'])} ${lost.readsOn} ${lost.told}`,
    standing.further(BEN),
  ])
    expect(screen.getByRole('dialog').textContent).toContain(sentence);
  await press(lost.comeBack.confirm);
  const heir = { group: 'here', who: keyOf(4) };
  expect(asked('lockOut')).toEqual([{ people: benIn('here', 'board'), heir, passesRights: true }]);
});

test('somebody who has come back in another group is offered first, and their lost device is not', async () => {
  const contacts = [contact(8, { name: BEN, adding: 'lost' }), contact(9, { name: `${BEN} (2)` })];
  const asked = open({ contacts });
  await press(BEN, lost.open, lost.comeBack.open);
  await screen.findByText(lost.comeBack.from('Choir'));
  const [first] = within(screen.getByRole('dialog')).getAllByRole('listitem');
  await userEvent.click(within(first).getByRole('button'));
  await checkbox(standing.as('Committee', BEN));
  await press(lost.comeBack.confirm);
  expect(asked('lockOut')).toMatchObject([{ heir: { group: 'choir', who: keyOf(9) } }]);
});

test('a namesake is proposed, and an unticked group is left out', async () => {
  const asked = open({}, { name: BEN });
  await press(`${BEN} (2)`, lost.isNamesake(BEN));
  await userEvent.click(await checkbox(standing.as('Committee', BEN)));
  await press(lost.comeBack.confirm);
  expect(asked('lockOut')).toMatchObject([{ people: benIn('here'), passesRights: false }]);
});

test('an invitation to come back is taken back in all its groups', async () => {
  const to = contact(4, { group: 'here' });
  const sent = ['here', 'board'].map((group) => ({ id: group, group, to, earlier: keyOf(2) }));
  const asked = open({ app: appWithPeople({ sent }) });
  await press(t.contacts.sent.takeBack('Dmitri'));
  expect(asked('withdrawInvitation')).toEqual([{ id: 'here' }, { id: 'board' }]);
});

test('a warning leads to the lock-out, without an heir', async () => {
  const warnings = [{ id: 'w1', group: 'here', who: keyOf(2), name: BEN, by: 'Grete' }];
  const asked = open({ app: appWithPeople({ warnings }) });
  await press(lost.review);
  await checkbox(standing.as('Committee', BEN));
  expect(screen.getByText(lost.onlyWord('Grete', BEN))).toBeDefined();
  await press(lost.lockOut.confirm);
  expect(asked('lockOut')).toEqual([
    { people: benIn('here', 'board'), heir: null, passesRights: false },
  ]);
});

test('a device that another admin has locked out is not said to read on', async () => {
  const warnings = [{ id: 'w1', group: 'here', who: keyOf(2), name: BEN, by: 'Grete' }];
  const [here, , choir] = standings();
  open({ app: appWithPeople({ warnings }), standings: [here, { ...choir, isLockedOut: true }] });
  await press(lost.review);
  await checkbox(standing.as('Choir', 'Benny'));
  const { textContent } = screen.getByRole('dialog');
  expect(textContent).toContain(lost.readsNoMore);
  for (const sentence of [lost.readsOn, lost.told]) expect(textContent).not.toContain(sentence);
});

test('the list of people marks somebody whose devices are locked out', async () => {
  open({}, { excluded: true, retired: true });
  const note = await screen.findByText(new RegExp(lost.lockedOut));
  expect(note.closest('li').textContent).toContain('Dmitri');
});

test('a removal offers the other groups, unticked', async () => {
  const asked = open();
  await press(BEN, t.person.remove);
  await userEvent.click(await checkbox(standing.as('Committee', BEN)));
  await press(t.person.removing.remove);
  expect(asked('removePeople')).toMatchObject([{ people: benIn('here', 'board') }]);
});

test('three taps replace the group of a lost only admin, without her and without lost devices', async () => {
  const here = (id: number, adding = 'possible') => {
    const place = { group: 'here', who: keyOf(id) };
    return contact(id, { ...place, memberships: [place], adding });
  };
  const asked = open({
    snapshot: snapshot({ status: statusWithAdmin(2) }),
    contacts: [here(2), here(3), here(4, 'lost'), contact(5)],
  });
  await press(BEN);
  await press(lost.open, lost.onlyAdmin.start, t.contacts.startWith(1));
  expect(asked('startGroupWith')).toMatchObject([
    { groupName: 'Rowing club', people: [{ group: 'here', who: keyOf(3) }] },
  ]);
});
