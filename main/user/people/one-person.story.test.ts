/** Nicknames, namesakes, blocks and lock-outs hold for a person, whichever group they began in. */
import { expect, test } from 'vitest';
import { must } from '../../../shared/util/assert.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { linkedApp } from '../devices/testing/apps.ts';
import {
  answer,
  invitersAt,
  meet,
  peerIn,
  untilChatting,
  writeTo,
} from '../direct/testing/chats.ts';
import {
  addable,
  answerInvitation,
  keyIn,
  open,
  peopleViewOf,
  PICTURE,
  placeOf,
  requestsOf,
  selfIn,
  untilContacts,
} from './testing/people.ts';

async function chat(from, to, group) {
  valueOf(await from.direct.openDirectChat(placeOf(to, group, from)));
  await until(() => expect(invitersAt(to)).toHaveLength(1));
  valueOf(await answer(to, 'accept'));
}

async function invite(from, name, groupName) {
  valueOf(
    await requestsOf(from).startGroupWith({ groupName, people: await addable(from, [name]) }),
  );
}

test('a nickname stays in its group, and in the chats and groups to which the user is invited there', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Family', ben);
  await meet('Game', ada, ben);
  valueOf(await requestsOf(ben).setNameInGroup({ group: ben.group('Game').ref, name: 'Dragon' }));
  await invite(ada, 'Dragon', 'Board');
  await until(() => expect(peopleViewOf(ben).invitations).toMatchObject([{ joinsAs: 'Dragon' }]));
  valueOf(await answerInvitation(ben, ['Board']));
  await until(() => expect(selfIn(ben, 'Board').name).toBe('Dragon'));

  await chat(ada, ben, 'Game');
  await until(() => expect(selfIn(ben, 'Ada').name).toBe('Dragon'));
  valueOf(await requestsOf(ben).setProfileName({ name: 'Ben Example' }));
  await until(() => expect(selfIn(ben, 'Family').name).toBe('Ben Example'));
  expect(['Board', 'Game', 'Ada'].map((group) => selfIn(ben, group).name)).toEqual([
    'Dragon',
    'Dragon',
    'Dragon',
  ]);
});

test('a picture that only a group has goes to the next group, and to no earlier one', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Family', ben);
  await meet('Work', ben);
  await ben.quit().then(() => ben.start());
  await until(() => peerIn(ben, 'Family'));
  valueOf(await peerIn(ben, 'Family').info.setPicture({ of: 'self', bytes: PICTURE }));
  await meet('Club', ada, ben);
  await until(() => expect(selfIn(ben, 'Club').picture).toBeDefined());
  expect(selfIn(ben, 'Work').picture).toBeUndefined();
});

test('a chat has its partner’s label, whichever group it began in', async () => {
  const [ada, one, two, three] = await open('Ada', 'Anna', 'Anna', 'Anna');
  await meet('Club', ada, one, two);
  await meet('Choir', ada, three);
  await chat(ada, one, 'Club');
  await chat(ada, two, 'Club');
  await until(() => expect(ada.groupNames).toEqual(['Anna', 'Anna (2)', 'Choir', 'Club']));
  await chat(ada, three, 'Choir');
  await until(() => expect(ada.groupNames.slice(0, 3)).toEqual(['Anna', 'Anna (2)', 'Anna (3)']));
  const labels = (): unknown => new Set(ada.status('Anna (3)').members.map(({ label }) => label));
  await until(() => expect(labels()).toEqual(new Set(['Ada', 'Anna (3)'])));
});

test('a block outlasts the group in which it began, and one unblock lifts it everywhere', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  for (const group of ['Club', 'Choir', 'Chess']) await meet(group, ada, ben);
  await untilContacts(ben, ['Ada 3']);
  valueOf(await writeTo(ada, 'Club', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'block'));
  await ben.user.leaveGroup({ group: ben.group('Club').ref });
  await untilContacts(ada, ['Ben 2']);
  await invite(ada, 'Ben', 'Party');
  for (const group of ['Choir', 'Chess']) {
    await ada.say(group, 'after the invitation');
    await until(() => expect(ben.texts(group)).toHaveLength(1));
  }
  expect([peopleViewOf(ben).invitations, ben.direct.view().blocked.length]).toEqual([[], 2]);

  valueOf(await ben.direct.unblock(placeOf(ada, 'Chess', ben)));
  valueOf(await answerInvitation(ben, ['Party']));
  expect(ben.direct.view()?.blocked ?? []).toEqual([]);
});

test('a lock-out closes the chats of two, until their people open them again', async () => {
  const [ada, ben, lost] = await open('Ada', 'Ben', 'Cleo');
  for (const name of ['Lab', 'Choir']) await meet(name, ada, ben, lost);
  await chat(ben, lost, 'Lab');
  await ben.say('Cleo', 'before');
  await untilChatting(ben, lost, ['before']);
  const group = ben.group('Cleo').ref;
  const people = ['Lab', 'Choir'].map((name) => placeOf(lost, name, ada));
  valueOf(await requestsOf(ada).lockOut({ people, heir: null, passesRights: false }));
  await until(() => expect(ben.manager.get(group).card().replacement?.isLockOut).toBe(true));
  expect((await ben.session.drafts.sendText({ group, text: 'code', replyTo: null })).ok).toBe(
    false,
  );

  await until(() => expect(ben.status('Choir').members.some((one) => one.retired)).toBe(true));
  valueOf(await ben.direct.reopenChat({ group, isOpen: true }));
  for (const session of lost.manager.list().filter(({ directChat }) => directChat.isDirect))
    valueOf(await lost.direct.reopenChat({ group: session.ref, isOpen: true }));
  await ben.quit().then(() => ben.start());
  await until(() => expect(ben.group('Cleo').hasConnectedPeer).toBe(true));
  await ben.say('Cleo', 'found');
  await untilChatting(ben, lost, ['before', 'found']);
  expect(ben.card('Cleo').isOpenDespiteLockOut).toBe(true);
  valueOf(await ben.direct.reopenChat({ group, isOpen: false }));
  expect(ben.manager.get(group).card().replacement?.isLockOut).toBe(true);
});

test('a lock-out finds the group that somebody has joined by invitation, without a proof of their device', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  await invite(ada, 'Ben', 'Board');
  // His app never gets to prove its id.
  peerIn(ben, 'Club').persons.publishDeviceProof = async () => false;
  valueOf(await answerInvitation(ben, ['Board']));
  await until(async () => {
    const standings = await requestsOf(ada).getStandings(placeOf(ben, 'Club', ada));
    expect(standings[1]).toMatchObject({ who: keyIn(ben, 'Board'), isUncertain: true });
  });
});

test('a group that replaces one with a lost admin leaves a last message there, and archives it', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  const [succeeds, people] = [ben.group('Club').ref, await addable(ben, ['Cleo'])];
  valueOf(await requestsOf(ben).startGroupWith({ groupName: 'New club', people, succeeds }));
  await until(() => expect(cleo.texts('Club').join()).toContain('“New club”'));
  expect(ben.card('Club').isArchived).toBe(true);
});

test('those who follow a successor send the lost admin nothing more, on any device, until they open the group again', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  const apps = [ben, cleo, await linkedApp('desktop', cleo)];
  const refs = apps.map((app) => app.group('Club').ref);
  const [group] = refs;
  const people = await addable(ben, ['Cleo']);
  valueOf(await requestsOf(ben).startGroupWith({ groupName: 'New club', people, succeeds: group }));
  expect(await ben.session.drafts.sendText({ group, text: 'no', replyTo: null })).toMatchObject({
    ok: false,
  });
  const offer = await until(() => must(cleo.user.view().people?.invitations[0], 'an offer'));
  expect(offer.isSuccessor).toBe(true);
  valueOf(await requestsOf(cleo).answerGroupInvitation({ id: offer.id, answer: 'accept' }));
  const connected = () => ada.status('Club').peers.filter((peer) => peer.connected);
  await until(() => {
    expect(apps.map(({ groupNames }) => groupNames)).toEqual(apps.map(() => ['New club']));
    expect(connected()).toEqual([]);
  });

  for (const app of apps) await app.kill();
  for (const app of apps) await app.start();
  await ada.say('Club', 'anybody?');
  await new Promise((resolve) => setTimeout(resolve, 60_000));
  expect(connected()).toEqual([]);
  const cards = apps.map(({ manager }, at) => manager.get(refs[at]).card());
  expect(cards).toMatchObject(apps.map(() => ({ closing: 'succeeded', isArchived: true })));

  valueOf(await cleo.direct.reopenChat({ group: refs[1], isOpen: true }));
  await until(() => expect(apps[2].texts('Club')).toContain('anybody?'));
  expect(ben.groupNames).toEqual(['New club']);
});

/** Cleo's device is locked out of the lab, and is still in the choir. */
async function halfLockedOut() {
  const [ada, ben, lost, heir] = await open('Ada', 'Ben', 'Cleo', 'New');
  await meet('Lab', ada, ben, lost, heir);
  await meet('Choir', lost, ben);
  await untilContacts(ben, ['Ada 1', 'Cleo 2', 'New 1']);
  const people = [placeOf(lost, 'Lab', ada)];
  const newcomer = placeOf(heir, 'Lab', ada);
  valueOf(await requestsOf(ada).lockOut({ people, heir: newcomer, passesRights: false }));
  await until(() => expect(ben.status('Lab').members.some((one) => one.retired)).toBe(true));
  return { ben, heir, lost };
}

test.each(['Ben', 'Cleo'])(
  'a chat that %s begins in a group which still has the lost device is closed',
  async (who) => {
    const { ben, lost } = await halfLockedOut();
    if (who === 'Ben') valueOf(await writeTo(ben, 'Choir', 'Cleo'));
    else await chat(lost, ben, 'Choir');
    const session = ben.manager.list().find(({ directChat }) => directChat.isDirect);
    await until(() => expect(session.card().replacement?.isLockOut).toBe(true));
    expect(invitersAt(lost)).toEqual([]);
  },
);

test('a block of the thief does not reach the owner who comes back', async () => {
  const { ben, heir, lost } = await halfLockedOut();
  valueOf(await writeTo(lost, 'Choir', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Cleo']));
  valueOf(await answer(ben, 'block'));
  valueOf(await answerInvitation(heir, ['Lab']));
  await until(() => expect(ben.status('Lab').members.some((one) => one.isInherited)).toBe(true));
  valueOf(await writeTo(heir, 'Lab', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Cleo']));
});

test('a chat keeps the nickname of the only group', async () => {
  const [ada, ben] = await open('Ada', 'B');
  await meet('Game', ada, ben);
  valueOf(await requestsOf(ben).setNameInGroup({ group: ben.group('Game').ref, name: 'Dragon' }));
  await chat(ada, ben, 'Game');
  await until(() => expect(selfIn(ben, 'Ada').name).toBe('Dragon'));
  valueOf(await requestsOf(ben).setProfileName({ name: 'Ben Example' }));
  expect(selfIn(ben, 'Ada').name).toBe('Dragon');
});
