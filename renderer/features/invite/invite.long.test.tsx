/** Inviting phones: what the dialog offers with and without a site, and the notice about people who were turned away. */
import { act, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  groupCard,
  inviteView,
  keyOf,
  openPhase,
  snapshot,
  status,
} from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

const byMail = `${inviteView().link}&name=Choir&relay=a.example`;
const onSite = `https://chat.example/join/#${byMail}`;

afterEach(cleanup);

const asked = (fake, request: string) => fake.requests.filter(({ name }) => name === request);

async function inviteElsewhere(invite: Parameters<typeof inviteView>[0]) {
  const fake = createFakeBridge({ invites: [inviteView(invite)] });
  fake.answers.snapshot = { ...fake.answers.snapshot, status: status({ natTraversal: 'on' }) };
  renderApp(fake);
  await press(t.header.invite);
  return fake;
}

test('with a site, the limit is in sight, the QR code a click away, and the invitation is one sentence', async () => {
  const fake = await inviteElsewhere({ link: onSite });
  await press(t.invite.qrCode);
  await screen.findByRole('img', { name: t.phones.code });
  const limit = screen.getByRole('combobox', { name: t.invite.people });
  expect(limit.closest('details')).toBeNull();
  expect(limit.textContent).toBe('50 people');
  screen.getByText(t.invite.trustAsking);
  await press(t.invite.copy);
  expect(asked(fake, 'copyText')).toMatchObject([
    { args: { text: `Join “Choir” in Lockstep, on your phone or computer:\n\n${onSite}` } },
  ]);
  expect(asked(fake, 'makeInvite')).toEqual([]);
});

test('the link is in sight, and open invitations have their date and say who came', async () => {
  const fake = createFakeBridge({
    invites: [
      inviteView({
        key: keyOf(51),
        link: null,
        used: 1,
        madeAt: new Date(2020, 2, 3, 9).getTime(),
      }),
      inviteView({ madeAt: Date.now() }),
    ],
  });
  const members = status().members.map((one) =>
    one.id === 3 ? { ...one, invitedWith: keyOf(51) } : one,
  );
  fake.answers.snapshot = snapshot({ status: status({ members }) });
  renderApp(fake);
  await press(t.header.invite);
  expect((await screen.findByLabelText(t.invite.link)).closest('details')).toBeNull();
  expect([...document.querySelectorAll('.open-invite')].map((one) => one.textContent)).toEqual([
    expect.stringMatching(/^By you · Mar 3, 2020, 9:00\sAM 50 people.*Chiara has joined/),
    expect.stringMatching(/^By you · Today, .*shown above.*nobody has joined yet/),
  ]);
});

test('a browser’s first invitation says where messages wait, and only creating it switches the mailbox on', async () => {
  const { app, snapshot } = sceneOf('dialog-invite-first');
  const fake = createFakeBridge({ snapshot, app: { ...app!, capabilities: BROWSER_CAPABILITIES } });
  renderApp(fake);
  await press(t.header.invite);
  const create = await screen.findByRole('button', { name: t.invite.create });
  expect(create.closest('dialog')?.textContent).toMatch(
    /wait sealed on volunteers’ public servers/,
  );
  expect(asked(fake, 'chooseRelays')).toEqual([]);
  await userEvent.click(create);
  expect(asked(fake, 'chooseRelays')).toMatchObject([{ args: { customUrls: null } }]);
});

test('an open invitation for fewer people is neither reused nor revoked', async () => {
  const fake = await inviteElsewhere({ key: keyOf(9), link: onSite, uses: 10 });
  await waitFor(() => expect(fake.answers.invites).toMatchObject([{ uses: 10 }, { uses: 50 }]));
});

test('narrower terms revoke every wider invitation that was made here and not copied', async () => {
  const fake = createFakeBridge({ invites: [] });
  renderApp(fake);
  await press(t.header.invite);
  for (const [uses, open] of [
    [0, [50, 0]],
    [1, [1]],
  ]) {
    const limit = await screen.findByRole('combobox', { name: t.invite.people });
    await userEvent.click(limit);
    await userEvent.click(screen.getByRole('option', { name: t.invite.uses(uses) }));
    await waitFor(() => expect(limit.textContent).toBe(t.invite.uses(uses)));
    await waitFor(() => expect(fake.answers.invites.map((one) => one.uses)).toEqual(open));
  }
});

test('a partly used invitation says how much room is left', async () => {
  await inviteElsewhere({ link: onSite, used: 47 });
  const limit = await screen.findByRole('combobox', { name: t.invite.people });
  expect(limit.textContent).toBe('3 more people');
});

test('without a site, the dialog says so and takes the address of one', async () => {
  const fake = await inviteElsewhere({ link: byMail });
  await press(t.invite.qrCode);
  await screen.findByText(t.phones.withoutSite);
  await press(t.phones.enterSite);
  const field = screen.getByLabelText(t.invite.site.label);
  await userEvent.type(field, 'http://chat.example{Enter}');
  screen.getByText(t.invite.site.wrong);
  expect(asked(fake, 'saveSettings')).toEqual([]);
  fake.answers.invites = [inviteView({ link: onSite })];
  await userEvent.clear(field);
  await userEvent.type(field, 'https://chat.example/{Enter}');
  expect(asked(fake, 'saveSettings')).toMatchObject([{ args: { site: 'https://chat.example' } }]);
  await waitFor(() => expect(screen.queryByText(t.phones.withoutSite)).toBeNull());
  screen.getByRole('img', { name: t.phones.code });
});

test.each([
  ['without a site', byMail, []],
  ['with a site', onSite, [t.phones.inviteHere]],
])('%s, the page server starts only for the code for this Wi-Fi', async (_, link, more) => {
  const fake = await inviteElsewhere({ link });
  await screen.findByRole('button', { name: t.invite.copy });
  for (const name of [t.invite.qrCode, ...more]) {
    expect(asked(fake, 'servePage')).toEqual([]);
    await press(name);
  }
  await screen.findByText(t.phones.trust);
  expect(asked(fake, 'servePage')).toHaveLength(1);
});

test('the join code stays until the group is reopened, which ends it', async () => {
  const phase = { ...openPhase(), self: { ...openPhase().self, host: '127.0.0.1' } };
  const fake = createFakeBridge({ snapshot: snapshot({ phase }) });
  renderApp(fake);
  await press(t.header.invite);
  await screen.findByText('K7QF-M2XA-9RTBC');
  await act(async () => fake.emit('status-changed', status({ natTraversal: 'on' })));
  expect(asked(fake, 'makeJoinCode')).toHaveLength(1);
  fake.answers.snapshot = snapshot();
  act(() => fake.emit('phase-changed', openPhase()));
  await waitFor(() => expect(asked(fake, 'makeJoinCode')).toHaveLength(2));
});

function withTurnedAway() {
  const turnedAway = [
    { invite: keyOf(50), why: 'used', who: keyOf(11), name: 'Kim' },
    // A member by now.
    { invite: keyOf(50), why: 'used', who: keyOf(2), name: 'Ben' },
  ] as const;
  const fake = createFakeBridge({ app: appView({ groups: [groupCard({ turnedAway })] }) });
  renderApp(fake);
  return fake;
}

test('“Make room” copies a new invitation, and says to whom to send it', async () => {
  const fake = withTurnedAway();
  await screen.findByText('Kim could not join: your invitation is full.');
  await press(t.invite.turnedAway.makeRoom);
  await screen.findByText(t.invite.turnedAway.copied('Kim'));
  expect(asked(fake, 'makeInvite')).toMatchObject([{ args: { uses: 50 } }]);
  expect(asked(fake, 'copyText')).toHaveLength(1);
  await press(t.header.dismiss);
  expect(asked(fake, 'dismissTurnedAway')).toMatchObject([{ args: { state: 'answered' } }]);
});

test('in a full group, “Make room” leads an admin to removing a silent member', async () => {
  renderApp(createFakeBridge(sceneOf('group-full')));
  await screen.findByText('Mia could not join: the group was full.');
  await press(t.invite.turnedAway.makeRoom);
  const dialog = within(await screen.findByRole('dialog'));
  dialog.getByText(t.invite.full.title(150));
  const silent = within(dialog.getByRole('list', { name: t.people.silent.title }));
  await userEvent.click(silent.getByRole('button'));
  await screen.findByRole('button', { name: t.person.remove });
});

test('the inviter is told of an app that is too old, and is offered no new invitation', async () => {
  const turnedAway = [{ invite: keyOf(50), why: 'too-old', who: keyOf(11), name: 'Kim' }] as const;
  const fake = createFakeBridge({ app: appView({ groups: [groupCard({ turnedAway })] }) });
  renderApp(fake);
  await screen.findByText(t.invite.turnedAway.tooOld('Kim', 1));
  expect(screen.queryByText(t.invite.turnedAway.makeRoom)).toBeNull();
  await press(t.header.dismiss);
  expect(asked(fake, 'dismissTurnedAway')).toMatchObject([{ args: { state: 'answered' } }]);
});

test('dismissing the notice mutes the invitation', async () => {
  const fake = withTurnedAway();
  await press(t.header.dismiss);
  expect(asked(fake, 'dismissTurnedAway')).toMatchObject([{ args: { state: 'muted' } }]);
  await act(async () => fake.change(appView()));
  expect(screen.queryByText(/could not join/)).toBeNull();
});

test('an inviter is offered to add a phone until she has one, and comes back to the invitation', async () => {
  const fake = await inviteElsewhere({ link: onSite });
  const own = (...kinds) => {
    const list = kinds.map((kind) => ({ id: kind, kind, name: kind, isSelf: true, groups: [] }));
    const initiator =
      kinds.length > 1 ? null : { kind: 'waiting', medium: 'site', link: onSite, until: 0 };
    const devices = {
      list,
      media: ['site'],
      leftOut: [],
      withheld: [],
      initiator,
      responder: null,
      retiringFrom: null,
    };
    act(() => fake.emit('app-changed', appView({ devices })));
  };
  own('computer');
  await press(t.mailbox.invite.addPhone);
  expect(asked(fake, 'createPairingLink')).toMatchObject([{ args: { medium: 'site' } }]);
  await screen.findByRole('img', { name: t.devices.offer.code });
  screen.getByText(t.devices.offer.trustSite(new URL(onSite).host));
  own('computer', 'phone');
  await screen.findByRole('button', { name: t.invite.copy });
  expect(screen.queryByText(t.mailbox.invite.addPhone)).toBeNull();
});

test.each([
  ['a week’s invitation on its sixth day is replaced', 5, 2, 1],
  ['a fresh invitation for one day is offered again', 0.1, 0.9, 0],
])('%s', async (_, daysOld, daysLeft, made) => {
  const [madeAt, until] = [-daysOld, daysLeft].map((days) => Date.now() + days * 86_400_000);
  const fake = await inviteElsewhere({ link: onSite, madeAt, until });
  await screen.findByText(t.invite.all(1 + made));
  await act(async () => undefined);
  expect(asked(fake, 'makeInvite')).toHaveLength(made);
});

async function choose(label: string, option: string) {
  await userEvent.click(await screen.findByRole('combobox', { name: label }));
  await userEvent.click(await screen.findByRole('option', { name: option }));
}

const termsMade = (fake) =>
  asked(fake, 'makeInvite').map(({ args: { asks, uses } }) => ({ asks, uses }));

test('a link for many that admits unasked is not offered again, and only an admin’s choice makes one', async () => {
  const fake = createFakeBridge({ invites: [inviteView({ asks: false })] });
  const members = status().members.map((one) => ({ ...one, admin: true }));
  fake.answers.snapshot = { ...fake.answers.snapshot, status: status({ members }) };
  renderApp(fake);
  await press(t.header.invite);
  await screen.findByText(t.invite.trustAsking);
  await choose(t.invite.entry, t.invite.withoutAsking);
  await screen.findByText(t.invite.trust);
  await choose(t.invite.people, t.invite.uses(1));
  await waitFor(() => expect(screen.queryByLabelText(t.invite.entry)).toBeNull());
  await choose(t.invite.people, t.invite.uses(10));
  await screen.findByText(t.invite.trustAsking);
  expect(termsMade(fake)).toEqual([
    { asks: true, uses: 50 },
    { asks: false, uses: 50 },
    { asks: false, uses: 1 },
    { asks: true, uses: 10 },
  ]);
});

test('after somebody has joined with the dialog open, “one person” is what is copied', async () => {
  const fake = await inviteElsewhere({});
  await screen.findByText(t.invite.uses(50));
  fake.answers.invites = [inviteView({ used: 1 })];
  act(() => fake.emit('status-changed', status({ commit: 99 })));
  await screen.findByText(t.invite.usesLeft(49));
  await choose(t.invite.people, t.invite.uses(1));
  await screen.findByText(t.invite.trust);
  await act(async () => undefined);
  expect(termsMade(fake)).toEqual([{ asks: false, uses: 1 }]);
});

test('requests by address and by link are one list', async () => {
  const fake = createFakeBridge(sceneOf('applicant'));
  renderApp(fake);
  await screen.findByText(/May I come along/);
  const { app } = fake.answers;
  const incomingRequests = [{ id: 3, group: 'here', name: 'Edda', number: '4711' }];
  await act(async () => fake.change({ ...app, nearby: { ...app.nearby, incomingRequests } }));
  const list = await screen.findByRole('region', { name: t.nearby.requests });
  expect(list.textContent).toMatch(/4711Edda.*Mia Rossi/);
  const letIn = screen.getByRole('button', { name: t.nearby.letAllIn });
  await waitFor(() => expect(letIn.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.click(letIn);
  expect([asked(fake, 'answerInviteRequests'), asked(fake, 'answerApplicants')]).toMatchObject([
    [{ args: { requests: [3], isAccepted: true } }],
    [{ args: { applicants: { length: 1 }, isAccepted: true } }],
  ]);
});

test('those who ask are let in with one tap, and can be put off until another comes', async () => {
  const fake = createFakeBridge(sceneOf('applicant'));
  renderApp(fake);
  await screen.findByText(/May I come along/);
  await press(t.nearby.later);
  expect(screen.queryByText(/May I come along/)).toBeNull();
  await act(async () => fake.change(sceneOf('applicants').app));
  const letIn = await screen.findByRole('button', { name: t.nearby.letAllIn });
  await waitFor(() => expect(letIn.getAttribute('aria-disabled')).toBe('false'));
  await userEvent.click(letIn);
  expect(asked(fake, 'answerApplicants')).toMatchObject([
    { args: { applicants: { length: 4 }, isAccepted: true } },
  ]);
});
