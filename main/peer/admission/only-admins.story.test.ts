/** A group in which only admins let people in. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { ADMISSION } from '../../../shared/record/record-types.ts';
import { sleep } from '../../util/clock.ts';
import { createIdentity } from '../keys/identity.ts';
import { admissionFor, parseInvite } from '../keys/invite.ts';
import { parseJoinCode } from '../keys/join-code.ts';
import {
  finalTexts,
  letPass,
  openedWith,
  quit,
  requestToJoin,
  World,
} from '../mailbox/scenarios/testing/world.ts';
import { Outbox } from '../runtime/outbox.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  linkPeer,
  openTestPeer,
  startPeer,
  until,
  valueOf,
} from '../testing/peers.ts';

const SECRET = 'The key is under the blue pot';

const waitingAt = (peer) => (peer.status().applicants ?? []).map(({ name }) => name);
const sees = (peer, names) => until(() => expect(waitingAt(peer)).toEqual(names));
const hears = (peer, approval) => until(() => expect(peer.status().approval).toBe(approval));
const reads = (peer) => until(async () => expect(await finalTexts(peer)).toContain(SECRET));
const addressOf = (peer) => peer.status().members.find(({ id }) => id === peer.status().id).address;

async function answer(admin, isAccepted) {
  const applicants = admin.status().applicants.map(({ key }) => key);
  valueOf(await admin.approvals.answerApplicants({ applicants, isAccepted }));
}

/** Ada is the admin. Ben has made `link` before her choice. */
async function club() {
  const { peer: ada } = await startPeer(9, { name: 'Ada' });
  const { peer: ben } = await joinPeer(8, ada);
  await finalAt(ada, ada.messages.sendText({ text: SECRET }));
  const link = await linkOf(ben);
  await finalAt(ben, ada.membership.restrictInvites({ isOn: true }));
  return { ada, ben, link };
}

test('a member’s earlier link only asks, an admin’s yes lets in, and the member’s new links ask', async () => {
  const { ada, ben, link: inviteLink } = await club();
  expect(await ben.membership.restrictInvites({ isOn: false })).toMatchObject({
    error: { reason: 'not-admin' },
  });
  const mia = await openTestPeer(1, { name: 'Mia', inviteLink });
  await Promise.all([sees(ada, ['Mia']), hears(mia.peer, 'recorded')]);
  expect([waitingAt(ben), mia.peer.status().commit]).toEqual([[], 0]);
  await answer(ada, true);
  await reads(mia.peer);

  await hears((await openTestPeer(2, { inviteLink })).peer, 'ended');
  const made = [ada, ben].map((peer) => peer.membership.makeInvite({ until: 0, uses: 1 }));
  expect((await Promise.all(made)).map((one) => valueOf(one).asks)).toEqual([undefined, true]);
});

test.each([
  [
    'code',
    async (ben) => ({
      code: parseJoinCode(valueOf(await ben.membership.makeJoinCode()).code),
      seeds: [addressOf(ben)],
    }),
  ],
  [
    'yes to a request by address',
    (ben) => ({ inviteLink: ben.membership.requestedLink(), isInviteRequested: true }),
  ],
])(
  'a member’s %s asks the admins, who may take longer than its ten minutes',
  async (_, optionsOf) => {
    const { ada, ben } = await club();
    const { peer: mia } = await openTestPeer(1, { name: 'Mia', ...(await optionsOf(ben)) });
    await Promise.all([sees(ada, ['Mia']), hears(mia, 'recorded')]);
    expect(ben.membership.invites().at(-1)).toMatchObject({ link: null });
    letPass(60 * 60_000);
    await sleep(30_000);
    expect(mia.status()).toMatchObject({ approval: 'recorded', commit: 0 });
    await answer(ada, true);
    await reads(mia);
  },
);

test('the holder of an earlier link can withdraw her request', async () => {
  const { ada, link: inviteLink } = await club();
  let isLeaving = false;
  const { peer: mia } = await openTestPeer(1, {
    name: 'Mia',
    inviteLink,
    isLeaving: () => isLeaving,
  });
  await sees(ada, ['Mia']);
  isLeaving = true;
  await Promise.all([sees(ada, []), hears(mia, 'ended')]);
});

test('a member still adds a device of his own', async () => {
  const { ben } = await club();
  const { peer: phone } = await linkPeer(7, ben);
  await reads(phone);
  expect(phone.status()).toMatchObject({ invitesRestricted: true, person: ben.status().key });
});

test('every peer voids the admission that a modified member writes', async () => {
  const { ada, ben, link } = await club();
  const sending = vi.spyOn(Outbox.prototype, 'sendWithoutEvent');
  onTestFinished(() => sending.mockRestore());
  await linkOf(ben);
  const [bensOutbox] = sending.mock.contexts;
  const eve = createIdentity();
  const admission = admissionFor(valueOf(parseInvite(link)).bearerInvite, eve);
  const id = valueOf(await bensOutbox.send(ADMISSION, admission));
  for (const peer of [ada, ben]) {
    await finalAt(peer, id);
    expect(peer.status().members.map(({ key }) => key)).not.toContain(eve.publicKey);
    expect(peer.membership.invites().find(({ key }) => key === admission.invite.key).used).toBe(0);
  }
});

test('a dismissed admin’s link only asks, and admits again once the choice ends', async () => {
  const { ada, ben } = await club();
  const who = ben.status().key;
  await finalAt(ben, ada.membership.setAdmin({ who, isAdmin: true }));
  const { link: inviteLink } = valueOf(await ben.membership.makeInvite({ until: 0, uses: 2 }));
  await reads((await startPeer(1, { inviteLink })).peer);
  await finalAt(ben, ada.membership.setAdmin({ who, isAdmin: false }));
  const { peer: mia } = await openTestPeer(2, { name: 'Mia', inviteLink });
  await Promise.all([sees(ada, ['Mia']), hears(mia, 'recorded')]);
  valueOf(await ada.membership.restrictInvites({ isOn: false }));
  await Promise.all([reads(mia), sees(ada, [])]);
});

test('by mail a member’s earlier link only asks, and the guest hears that', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail([SECRET]);
  const mia = world.person(1, 'Mia');
  let peer = await ben.startAndRead();
  const inviteLink = await linkOf(peer);
  await quit(peer);
  peer = await ada.startAndRead();
  valueOf(await peer.membership.restrictInvites({ isOn: true }));
  await quit(peer);
  await requestToJoin(mia, inviteLink);

  letPass(60 * 60_000);
  peer = await ben.startAndRead();
  await sleep(10_000);
  await quit(peer);
  expect(openedWith(await mia.keys(), world.events)).toEqual([]);
  peer = await mia.start({ inviteLink });
  await hears(peer, 'recorded');
  await peer.stop();

  peer = await ada.startAndRead();
  await sees(peer, ['Mia']);
  await answer(peer, true);
  await quit(peer);
  peer = await mia.start({ inviteLink });
  await until(() => expect(peer.status().invitesRestricted).toBe(true));
  await until(() => expect(peer.status().members.map(({ name }) => name)).toContain('Ben'));
});
