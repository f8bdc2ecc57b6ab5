/** One profile, one list of people, and adding them to a group. */
import { expect, onTestFinished, test } from 'vitest';
import { mailOnlyTransport } from '../../../web/peer/worker/mail-only-transport.ts';
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { linkedApp, TestApp } from '../devices/testing/apps.ts';
import {
  answer,
  contactIn,
  invitersAt,
  meet,
  peerIn,
  untilChatting,
  writeTo,
} from '../direct/testing/chats.ts';
import { MailServerProvider } from '../../groups/mailbox/mail-server-provider.ts';
import { decodeValue, DEVICE_PROOF } from '../../../shared/record/record-types.ts';
import { decodeRecord, recordTypeOf } from '../../../shared/record/record.ts';
import {
  addable,
  answerInvitation,
  linkTo,
  open,
  peopleViewOf,
  PICTURE,
  placeOf,
  requestsOf,
  selfIn,
  untilContacts,
} from './testing/people.ts';

const invitedTo = (app) => peopleViewOf(app).invitations.flatMap(({ groupNames }) => groupNames);
const awaited = (app) => peopleViewOf(app).sent.map(({ to }) => to.name);

test('a name and a picture reach all groups and chats, a later group, and a device that was off', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ben, ada);
  await meet('Chess', ada, ben);
  await meet('Team', ben, ada);
  valueOf(await writeTo(ada, 'Club', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  valueOf(await answer(ben, 'accept'));
  await untilChatting(ada, ben, []);
  const phone = await TestApp.open('Phone');
  await ada.link(phone);
  await until(() => expect(phone.groupNames).toEqual(ada.groupNames));
  await phone.untilSettled(...phone.groupNames);
  await phone.quit();

  valueOf(await requestsOf(ada).setNameInGroup({ group: ada.group('Team').ref, name: 'Coach' }));
  expect((await requestsOf(ada).setProfileName({ name: ' ' })).ok).toBe(false);
  expect((await requestsOf(ada).setProfilePicture({ bytes: new Uint8Array(9) })).ok).toBe(false);
  valueOf(await requestsOf(ada).setProfileName({ name: 'Ada L.' }));
  valueOf(await requestsOf(ada).setProfilePicture({ bytes: PICTURE }));
  await until(() => {
    const seen = ['Club', 'Chess', 'Team', 'Ada L.'].map((group) =>
      ben.status(group).members.find(({ key }) => key !== ben.status(group).key),
    );
    expect(seen.map(({ name }) => name)).toEqual(['Ada L.', 'Ada L.', 'Coach', 'Ada L.']);
    expect(seen.map(({ picture }) => picture?.isDownloaded)).toEqual([true, true, true, true]);
    expect(seen.slice(0, 3).map(({ colour }) => colour)).toEqual([1, 1, 1]);
  });

  await phone.start();
  const otherNames = [{ group: phone.group('Team').ref, name: 'Coach', isKept: true }];
  await until(async () => {
    const { picture, ...profile } = await requestsOf(phone).getProfile();
    expect([profile, picture?.length]).toEqual([
      { name: 'Ada L.', colour: 1, otherNames },
      PICTURE.length,
    ]);
  });
  await ada.quit();
  valueOf(
    await requestsOf(phone).startGroupWith({
      groupName: 'Later',
      people: await addable(phone, ['Ben']),
    }),
  );
  await until(() =>
    expect(selfIn(phone, 'Later')).toMatchObject({
      name: 'Ada L.',
      colour: 1,
      picture: { size: PICTURE.length },
    }),
  );
  valueOf(await requestsOf(phone).setProfileName({ name: 'Ada Lovelace' }));
  expect(['Club', 'Team', 'Later'].map((group) => selfIn(phone, group).name)).toEqual([
    'Ada Lovelace',
    'Coach',
    'Ada Lovelace',
  ]);
  valueOf(await requestsOf(phone).setNameInGroup({ group: phone.group('Team').ref, name: null }));
  expect(selfIn(phone, 'Team').name).toBe('Ada Lovelace');
});

test('people are merged by their devices, never by name, and one group publishes nothing', async () => {
  const [ada, ben, namesake] = await open('Ada', 'Ben', 'Ben');
  await meet('Club', ada, ben);
  await meet('Chess', ada, ben);
  await meet('Go', ada, namesake);
  await untilContacts(ada, ['Ben (3) 1', 'Ben 2']);
  await untilContacts(namesake, ['Ada 1']);
  expect(selfIn(namesake, 'Go').deviceId).toBeUndefined();

  // Ben's proof from another group is signed for another key.
  const [{ body }] = (
    await Array.fromAsync(peerIn(ada, 'Club').history.all('control-records', Infinity))
  )
    .flat()
    .filter(
      (entry) =>
        entry.author === ben.status('Club').key && recordTypeOf(entry.body) === DEVICE_PROOF,
    );
  expect(
    await peerIn(namesake, 'Go').persons.publishDeviceProof(
      decodeValue(DEVICE_PROOF, decodeRecord(body).content),
    ),
  ).toBe(true);
  await namesake.say('Go', 'after');
  await until(() => expect(ada.texts('Go')).toEqual(['after']));
  await untilContacts(ada, ['Ben (3) 1', 'Ben 2']);
});

test('a committee starts by mail, with nobody online together', async () => {
  const relay = await startTestRelay();
  onTestFinished(() => relay.close());
  const mailbox = () =>
    new MailServerProvider({ allowed: [relay.url], candidates: [], logger: SILENT });
  const ada = await TestApp.open('Ada', { mailbox: mailbox(), createTransport: mailOnlyTransport });
  const ben = await TestApp.open('Ben', { mailbox: mailbox(), createTransport: mailOnlyTransport });
  await ada.startGroup('Club');
  valueOf(await peerIn(ada, 'Club').mailbox.servers.chooseRelays({ relays: [relay.url] }));
  const link = await linkTo(ada, 'Club');
  const form = { id: null, name: 'Ben', host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await ben.session.startScreen.joinGroup({ ...form, inviteLink: link }));
  const people = await addable(ada, ['Ben']);
  await ben.quit();

  valueOf(await requestsOf(ada).startGroupWith({ groupName: 'Committee', people }));
  expect([awaited(ada), ada.session.selected]).toEqual([['Ben'], ada.group('Committee').ref]);
  await ada.say('Committee', 'Welcome');
  await ada.quit();
  await ben.start();
  valueOf(await answerInvitation(ben, ['Committee']));
  await until(() => expect(ben.manager.get(ben.session.selected).phase.mail).toBe('posted'));
  await ben.quit();
  await ada.start();
  await until(() => expect([ada.people('Committee'), awaited(ada)]).toEqual([['Ada', 'Ben'], []]));
  await ada.quit();
  await ben.start();
  await until(() => expect(ben.texts('Committee')).toEqual(['Welcome']));
});

test('two people’s invitations to one group are one card, and one Ignore ends both', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  await meet('Trip', ada, cleo);
  ben.ringing.clear();
  for (const app of [ada, cleo]) {
    const people = await addable(app, ['Ben'], 'Trip');
    valueOf(await requestsOf(app).addPeople({ group: app.group('Trip').ref, people }));
    await until(() => expect([...ben.ringing.values()].at(-1).body).toContain(app.name));
  }
  expect(invitedTo(ben)).toEqual(['Trip']);
  valueOf(await answerInvitation(ben, ['Trip'], 'ignore'));
  expect([invitedTo(ben), ben.ringing.size]).toEqual([[], 0]);
});

test('where only admins let people in, a person whom a member adds waits for an admin’s yes', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben);
  await meet('Chess', ben, cleo);
  valueOf(await peerIn(ada, 'Club').membership.restrictInvites({ isOn: true }));
  await until(() => expect(ben.status('Club').invitesRestricted).toBe(true));
  const people = await addable(ben, ['Cleo'], 'Club');
  valueOf(await requestsOf(ben).addPeople({ group: ben.group('Club').ref, people }));
  await until(() => expect(invitedTo(cleo)).toEqual(['Club']));
  valueOf(await answerInvitation(cleo, ['Club'], 'accept'));
  await until(() => expect(ada.status('Club').applicants).toMatchObject([{ name: 'Cleo' }]));
  const applicants = ada.status('Club').applicants.map(({ key }) => key);
  valueOf(await peerIn(ada, 'Club').approvals.answerApplicants({ applicants, isAccepted: true }));
  await cleo.untilSettled('Club');
  await until(() => expect(awaited(ben)).toEqual([]));
});

test('an invitation can be taken back or ignored, and is bounded; a blocked person adds nobody', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  const otto = await TestApp.open('Otto');
  await meet('Club', ada, ben, otto);
  await meet('Chess', ada, ben);
  const tablet = await linkedApp('Tablet', ben);
  await untilContacts(ben, ['Ada 2', 'Otto 1']);
  const start = async (groupName, people) => requestsOf(ada).startGroupWith({ groupName, people });
  const people = [placeOf(ben, 'Club', ada)];

  ben.ringing.clear();
  valueOf(await start('A', people));
  await until(() => expect([invitedTo(ben), invitedTo(tablet)]).toEqual([['A'], ['A']]));
  expect([...ben.ringing.values()]).toMatchObject([{ body: 'Ada invites you to a group.' }]);
  expect(ben.groupNames).toEqual(['Chess', 'Club']);
  const contacts = await requestsOf(ada).getContacts({ to: ada.group('A').ref });
  expect(contacts.map(({ adding }) => adding)).toEqual(['invited', 'possible']);
  valueOf(await requestsOf(ada).withdrawInvitation({ id: peopleViewOf(ada).sent[0].id }));
  expect([awaited(ada), peerIn(ada, 'A').membership.invites()]).toMatchObject([
    [],
    [{ isRevoked: true }],
  ]);
  await until(() => expect(invitedTo(ben)).toEqual([]));
  expect(ben.ringing.size).toBe(0);

  for (const name of ['B', 'C', 'D', 'E']) valueOf(await start(name, people));
  await until(() => expect(invitedTo(ben)).toEqual(['C', 'D', 'E']));
  valueOf(await answerInvitation(ben, ['E'], 'ignore'));
  await until(() => expect(invitedTo(tablet)).toEqual(['B', 'C', 'D']));

  valueOf(await answerInvitation(ben, ['D'], 'block'));
  valueOf(await start('F', [placeOf(ben, 'Chess', ada)]));
  await ada.say('Chess', 'after');
  await until(() =>
    expect([ben.texts('Chess'), invitedTo(ben), invitedTo(tablet)]).toEqual([['after'], [], []]),
  );
  for (const group of ['Club', 'Chess'])
    valueOf(await ben.direct.unblock(contactIn(ben, group, 'Ada')));
  await until(() => expect(invitedTo(ben).sort()).toEqual(['B', 'C', 'F']));
});
