/** Where a group works: the admin's question, a member's way out, and the link for members who missed the yes. */
import { act, cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { statusWithAdmin } from '../../testing/people-samples.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard, inviteView, keyOf, openPhase } from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

afterEach(cleanup);

async function show(scene: string, { status = {}, card = {}, phase = openPhase() } = {}) {
  const { app, snapshot } = sceneOf(scene);
  const fake = createFakeBridge({
    app: { ...app, groups: [{ ...app.groups[0], ...card }] },
    snapshot: { ...snapshot, phase, status: { ...snapshot.status, ...status } },
  });
  renderApp(fake);
  await screen.findByRole('log');
  return {
    ...fake,
    asked: (request) =>
      fake.requests.filter(({ name }) => name === request).map(({ args }) => args),
    become: (part) => act(async () => fake.emit('status-changed', { ...snapshot.status, ...part })),
    changeCard: (part) => act(async () => fake.change(appView({ groups: [groupCard(part)] }))),
  };
}

const question = () => screen.queryByText(t.reach.question);
const asMember = { members: statusWithAdmin(2).members };

test('the admin is asked when the first other person has joined, and answers with one click', async () => {
  const members = statusWithAdmin(1).members.slice(0, 1);
  const fake = await show('reach-question', { status: { members, peers: [] } });
  expect(question()).toBeNull();
  await fake.become({});
  await press(t.reach.yes);
  expect(fake.asked('setReach')).toMatchObject([{ isAnywhere: true }]);
  await fake.become({ reach: { isAnywhere: true, at: 0 } });
  expect(question()).toBeNull();
});

test.each([
  ['another member', { status: asMember }],
  ['an admin who has said no', { status: { reach: { isAnywhere: false, at: 0 } } }],
  ['an app without the mailbox', { card: { mailbox: undefined } }],
  [
    'a group on this computer',
    { phase: { ...openPhase(), self: { ...openPhase().self, host: '127.0.0.1' } } },
  ],
])('%s is not asked', async (_, given) => {
  await show('reach-question', given);
  expect(question()).toBeNull();
});

test('after “Not now” the panel leads to the yes', async () => {
  const fake = await show('reach-question');
  await press(t.reach.notNow);
  expect([fake.asked('dismissReachQuestion').length, fake.asked('setReach')]).toEqual([1, []]);
  await fake.changeCard({ mailbox: 'decided' });
  expect(question()).toBeNull();
  await press(t.reach.short.local, t.reach.yes);
  expect(fake.asked('setReach')).toMatchObject([{ isAnywhere: true }]);
});

test('“Invite” names the admin to a member who can’t say yes', async () => {
  await show('reach-question', { status: asMember });
  await press(t.header.invite);
  await screen.findByText(t.reach.askAdmin(['Ben Okafor']));
  expect(screen.queryByRole('button', { name: t.reach.yes })).toBeNull();
});

test('a member is asked before any public server is used, until the question is answered', async () => {
  const { question: asking, yes } = t.reach.consent;
  const fake = await show('reach-consent');
  await screen.findByText(asking);
  expect(screen.getByRole('log').textContent).not.toContain(t.reach.reveals);
  await press(t.reach.stayOut, yes);
  expect(fake.asked('setStaysOut')).toMatchObject([{ isOut: true }]);
  expect(fake.asked('allowPublicServers')).toHaveLength(1);
  await fake.changeCard({});
  expect(screen.queryByText(asking)).toBeNull();
});

test('the row says what the yes reveals, and a member stays out with one click', async () => {
  const fake = await show('reach-uninformed', { status: asMember });
  const log = screen.getByRole('log');
  expect(log.textContent).toContain(t.reach.reveals);
  await press(t.reach.stayOut);
  expect(fake.asked('setStaysOut')).toMatchObject([{ isOut: true }]);
  await fake.become({ ...asMember, staysOut: true, natTraversal: 'off' });
  within(log).getByRole('button', { name: t.reach.short.out });
  expect(screen.queryByRole('button', { name: t.reach.uninformed.copy })).toBeNull();
});

test('the admin is told who missed the yes, and copies a link for them', async () => {
  const { copied, copy, toSend, who } = t.reach.uninformed;
  const fake = await show('reach-uninformed');
  await screen.findByText(who(['Dmitri']));
  await press(copy);
  await screen.findByText(copied, { exact: false });
  expect(fake.asked('copyText')).toEqual([{ text: `${toSend('')}\n${inviteView().link}` }]);
  await press(t.header.dismiss);
  expect(fake.asked('dismissUninformed')).toHaveLength(1);
  await fake.changeCard({ knownUninformed: [keyOf(4)] });
  expect(screen.queryByRole('button', { name: copy })).toBeNull();
  await fake.become({ reach: { isAnywhere: true, at: 0, uninformed: [keyOf(3), keyOf(4)] } });
  await screen.findByText(who(['Chiara', 'Dmitri']));
});
