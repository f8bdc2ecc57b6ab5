/** Ben loses his phone, which stays switched on, and comes back on a new one. */
import { expect, test } from 'vitest';
import { windowNamesOf } from '../../../shared/names.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { copyApp } from '../../backup/snapshot.ts';
import { temporaryFolder, until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../devices/testing/apps.ts';
import { meet, peerIn } from '../direct/testing/chats.ts';
import {
  answerInvitation,
  appoint,
  keyIn,
  linkTo,
  open,
  peopleViewOf,
  PICTURE,
  placeOf,
  requestsOf,
  untilContacts,
} from './testing/people.ts';

/** A list with one seat, which the first of `people` gets. The others wait in line. */
async function signUp(host, group, ...people) {
  const list = {
    text: 'Boat',
    style: 'list',
    isSingle: true,
    options: [{ label: 'Bow', seats: 1 }],
  };
  const message = valueOf(await peerIn(host, group).messages.sendList(list));
  for (const app of people) {
    await until(async () =>
      expect(await peerIn(app, group).lists.resultOf(message)).not.toBeNull(),
    );
    valueOf(await peerIn(app, group).lists.pick({ message, option: 1, isOn: true }));
    await untilLine(
      host,
      group,
      message,
      people.slice(0, people.indexOf(app) + 1).map((one) => keyIn(one, group)),
    );
  }
  return message;
}

/** Checks the peer's result and the window's row. */
function untilLine(app, group, message, people) {
  return until(async () => {
    const row = app
      .group(group)
      .snapshot()
      .conversation.rows.find(({ id }) => id === message);
    const result = await peerIn(app, group).lists.resultOf(message);
    expect([result.list.options[0].by, row.list.options[0].by]).toEqual([people, people]);
  });
}

async function confirm(ada, earlier, ben, passesRights = false) {
  const standings = await requestsOf(ada).getStandings(earlier);
  const people = standings
    .filter(({ reach }) => reach === 'covered')
    .map(({ group, who }) => ({ group, who }));
  const heir = placeOf(ben, 'Club', ada);
  valueOf(await requestsOf(ada).lockOut({ people, heir, passesRights }));
  return standings;
}

test('one confirmation locks the lost phone out of all her groups, and gives the new one name, seat and rights', async () => {
  const [ada, lost, cleo, ben] = await open('Ada', 'Ben', 'Cleo', 'Benjamin');
  await meet('Club', ada, lost, cleo);
  await meet('Committee', ada, lost, cleo);
  await meet('Chess', cleo, lost, ada);
  await untilContacts(ada, ['Ben 3', 'Cleo 3']);
  const message = await signUp(ada, 'Committee', lost, cleo);
  await appoint(ada, lost, 'Committee');
  const recovery = valueOf(
    await peerIn(lost, 'Committee').devices.makeInvite({ kind: 'recovery' }),
  );
  await lost.say('Club', 'earlier');
  await until(() => expect(ada.texts('Club')).toContain('earlier'));
  await lost.untilSettled('Committee');
  const earlier = { Club: keyIn(lost, 'Club'), Committee: keyIn(lost, 'Committee') };
  const { colour } = selfMemberOf(lost.status('Club'));
  await ben.join(await linkTo(ada, 'Club'), 'Club', 'Benjamin');

  const standings = await confirm(ada, placeOf(lost, 'Club', ada), ben, true);
  expect(
    standings
      .map(({ admins, isAdmin, reach }) => [reach, isAdmin, admins])
      .sort((a, b) => String(a).localeCompare(String(b))),
  ).toEqual([
    ['covered', false, []],
    ['covered', true, []],
    ['other-admins', false, ['Cleo']],
  ]);
  for (const group of ['Club', 'Committee']) await ada.say(group, 'secret');
  await until(() => expect(lost.groupNames).toEqual(['Chess']));
  const shown = lost.manager.list().map((session) => session.snapshot());
  expect(JSON.stringify(shown)).not.toContain('secret');
  await untilLine(ada, 'Committee', message, [earlier.Committee, keyIn(cleo, 'Committee')]);
  const thief = await TestApp.open('Thief');
  await thief.paste(recovery.link);
  await until(() =>
    expect(peopleViewOf(cleo).warnings).toMatchObject([
      { name: 'Ben', by: 'Ada', ...placeOf(lost, 'Chess', cleo) },
    ]),
  );

  expect(ben.groupNames).toEqual(['Club']);
  valueOf(await answerInvitation(ben, ['Club', 'Committee']));
  await until(() => expect(peopleViewOf(ada).sent).toEqual([]));
  for (const app of [ada, cleo, ben]) {
    await untilLine(app, 'Committee', message, [keyIn(ben, 'Committee'), keyIn(cleo, 'Committee')]);
    for (const group of ['Club', 'Committee'])
      await until(() => {
        const names = windowNamesOf(app.status(group).members);
        expect([names.get(earlier[group]), names.get(keyIn(ben, group))]).toEqual(['Ben', 'Ben']);
        expect(app.people(group)).toEqual(['Ada', 'Ben', 'Cleo']);
      });
  }
  expect(selfMemberOf(ben.status('Committee'))).toMatchObject({ admin: true, colour });
  expect(selfMemberOf(ben.status('Club')).admin).toBeUndefined();
  expect(thief.groupNames).toEqual([]);
  const { id } = ben
    .group('Club')
    .snapshot()
    .conversation.rows.find(({ text }) => text === 'earlier');
  await peerIn(ben, 'Club').messages.editMessage({ message: id, text: 'changed' });
  await peerIn(ben, 'Club').messages.deleteMessage({ message: id });
  await ben.say('Club', 'back');
  await until(() => expect(cleo.texts('Club')).toEqual(['earlier', 'secret', 'back']));

  const [{ group, who }] = peopleViewOf(cleo).warnings;
  valueOf(
    await requestsOf(cleo).lockOut({ people: [{ group, who }], heir: null, passesRights: false }),
  );
  await until(() => expect([lost.groupNames, peopleViewOf(cleo).warnings]).toEqual([[], []]));

  valueOf(await peerIn(ben, 'Committee').lists.pick({ message, option: 1, isOn: false }));
  await untilLine(ada, 'Committee', message, [keyIn(cleo, 'Committee')]);
  await until(() =>
    expect(cleo.group('Committee').snapshot().conversation.rows).toContainEqual(
      expect.objectContaining({ kind: 'seat-notice', who: keyIn(cleo, 'Committee') }),
    ),
  );
});

/** Ben has a picture in these groups, and loses his phone. Ada confirms his new one, which has not answered yet. */
async function lostWithPictureIn(...groups) {
  const [ada, lost, ben] = await open('Ada', 'Ben', 'Benjamin');
  await meet('Club', ada, lost, ben);
  await meet('Committee', ada, lost);
  await untilContacts(ada, ['Ben 2', 'Benjamin 1']);
  // A picture that only a group has would go to the groups that were joined since the start.
  await lost.quit();
  await lost.start();
  for (const group of groups) {
    await lost.untilSettled(group);
    valueOf(await peerIn(lost, group).info.setPicture({ of: 'self', bytes: PICTURE }));
    await until(() => expect(picturesOfBen(ada, group)).toEqual([true]));
  }
  const earlier = placeOf(lost, 'Club', ada);
  await lost.kill();
  await confirm(ada, earlier, ben);
  return [ada, ben];
}

/** For the earlier person and then the heir, whether the app has their picture's file. Undefined if it shows no picture. */
function picturesOfBen(app, group) {
  return app
    .group(group)
    .lastStatus.members.filter(({ name }) => name === 'Ben')
    .toSorted((a, b) => a.admissionSeq - b.admissionSeq)
    .map(({ picture }) => picture?.isDownloaded);
}

async function comeBack(ada, ben) {
  valueOf(await answerInvitation(ben, ['Club', 'Committee']));
  await until(() => expect(peopleViewOf(ada).sent).toEqual([]));
  for (const group of ['Club', 'Committee'])
    for (const app of [ada, ben]) await app.untilSettled(group);
}

test('the heir has his picture again, only where it was, until he removes it', async () => {
  const [ada, ben] = await lostWithPictureIn('Committee');
  await ada.quit();
  await ada.start();
  await comeBack(ada, ben);
  for (const app of [ada, ben])
    await until(() => expect(picturesOfBen(app, 'Committee')).toEqual([true, true]));
  expect((await requestsOf(ben).getProfile()).picture).toHaveLength(PICTURE.length);
  await meet('Chess', ada, ben);
  await untilContacts(ben, ['Ada 3']);
  for (const group of ['Club', 'Chess'])
    expect(selfMemberOf(ben.status(group)).picture).toBeUndefined();

  valueOf(await requestsOf(ben).setProfilePicture({ bytes: null }));
  for (const app of [ada, ben])
    await until(() => expect(picturesOfBen(app, 'Committee')).toEqual([undefined, undefined]));
});

test('an heir who has chosen to have no picture inherits none', async () => {
  const [ada, ben] = await lostWithPictureIn('Club', 'Committee');
  valueOf(await requestsOf(ben).setProfilePicture({ bytes: null }));
  await comeBack(ada, ben);
  for (const group of ['Club', 'Committee'])
    await until(() => expect(picturesOfBen(ada, group)).toEqual([undefined, undefined]));
});

test('a member who does not accept gets nothing, and the admin can take it back', async () => {
  const [ada, lost, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, lost, cleo);
  const message = await signUp(ada, 'Club', lost);
  const earlier = placeOf(lost, 'Club', ada);
  const wrong = { people: [placeOf(lost, 'Club', cleo)], heir: null, passesRights: false };
  expect((await requestsOf(cleo).lockOut(wrong)).ok).toBe(false);
  expect(await confirm(ada, earlier, cleo)).toMatchObject([{ isLockedOut: false }]);
  await until(() => expect(peopleViewOf(cleo).invitations).toMatchObject([{ earlierName: 'Ben' }]));
  expect(await requestsOf(cleo).getStandings(wrong.people[0])).toMatchObject([
    { reach: 'other-admins', isLockedOut: true },
  ]);
  const replaced = { who: earlier.who, replacedBy: keyIn(cleo, 'Club') };
  expect((await peerIn(ada, 'Club').membership.removeMember(replaced)).ok).toBe(false);

  await ada.kill();
  await ada.start();
  const { id } = await until(() => peopleViewOf(ada).sent[0] ?? expect.fail('not listed'));
  valueOf(await requestsOf(ada).withdrawInvitation({ id }));
  await until(() => expect(peopleViewOf(cleo).invitations).toEqual([]));
  await untilLine(ada, 'Club', message, [earlier.who]);
  expect(selfMemberOf(cleo.status('Club')).name).toBe('Cleo');
});

test('a tap counts for the groups that were shown, also if another has just arrived', async () => {
  const [ada, lost, ben] = await open('Ada', 'Ben', 'Benjamin');
  await meet('Club', ada, lost, ben);
  await meet('Committee', ada, lost);
  const heir = placeOf(ben, 'Club', ada);
  const shown = [];
  for (const group of ['Club', 'Committee']) {
    const people = [placeOf(lost, group, ada)];
    valueOf(await requestsOf(ada).lockOut({ people, heir, passesRights: false }));
    await until(() => expect(peopleViewOf(ben).invitations[0].groupNames).toContain(group));
    shown.push(peopleViewOf(ben).invitations[0]);
  }
  const tap = { id: shown[0].id, answer: 'accept' };
  valueOf(await requestsOf(ben).answerGroupInvitation(tap));
  await until(() => expect(ada.people('Club')).toEqual(['Ada', 'Ben']));
  expect((await requestsOf(ben).answerGroupInvitation(tap)).ok).toBe(false);
  expect(ben.groupNames).toEqual(['Club']);
  valueOf(await answerInvitation(ben, ['Committee']));
  await until(() => expect(peopleViewOf(ada).sent).toEqual([]));
  expect(ben.groupNames).toEqual(['Club', 'Committee']);
});

test('two admins who confirm at once bring him back once', async () => {
  const [ada, lost, cleo, ben] = await open('Ada', 'Ben', 'Cleo', 'Benjamin');
  for (const group of ['Club', 'Committee']) {
    await meet(group, ada, lost, cleo);
    await appoint(ada, cleo, group);
  }
  const message = await signUp(ada, 'Committee', lost, cleo);
  await untilContacts(ada, ['Ben 2', 'Cleo 2']);
  await untilContacts(cleo, ['Ada 2', 'Ben 2']);
  await ben.join(await linkTo(ada, 'Club'), 'Club', 'Benjamin');
  await untilContacts(cleo, ['Ada 2', 'Ben 2', 'Benjamin 1']);
  const places = [ada, cleo].map((admin) => placeOf(lost, 'Club', admin));
  await Promise.all([ada, cleo].map((admin, index) => confirm(admin, places[index], ben)));
  await until(() =>
    expect(peopleViewOf(ben).invitations.map(({ groupNames }) => groupNames.length)).toEqual([
      2, 2,
    ]),
  );
  valueOf(await answerInvitation(ben, ['Club', 'Committee']));

  await until(() =>
    expect([ada, cleo, ben].map(peopleViewOf)).toMatchObject(
      Array.from({ length: 3 }, () => ({ sent: [], invitations: [] })),
    ),
  );
  await untilLine(cleo, 'Committee', message, [keyIn(ben, 'Committee'), keyIn(cleo, 'Committee')]);
  expect(cleo.people('Committee')).toEqual(['Ada', 'Ben', 'Cleo']);
  const { rows } = cleo.group('Committee').snapshot().conversation;
  expect(rows.filter(({ kind }) => kind === 'removal')).toMatchObject([{ isInherited: true }]);
});

test('a lost device that has the vote costs a fork, of which the admin is told first', async () => {
  const [lost, ada, ben] = await open('Ben', 'Ada', 'Benjamin');
  await meet('Club', lost, ada);
  await appoint(lost, ada, 'Club');
  const message = await signUp(lost, 'Club', lost);
  await untilLine(ada, 'Club', message, [keyIn(lost, 'Club')]);
  const earlier = placeOf(lost, 'Club', ada);
  await lost.kill();
  const form = { id: null, name: 'Benjamin', host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(
    await ben.session.startScreen.joinGroup({ ...form, inviteLink: await linkTo(ada, 'Club') }),
  );
  await untilContacts(ada, ['Ben 1', 'Benjamin 1']);
  expect(await confirm(ada, earlier, ben)).toMatchObject([{ isVoteNeeded: true }]);
  valueOf(await answerInvitation(ben, ['Club']));
  await until(() => expect(peopleViewOf(ada).sent).toEqual([]));
  await untilLine(ada, 'Club', message, [keyIn(ben, 'Club')]);
});

test('an admin whose backup is older than her confirmation finishes with a second one', async () => {
  const [cleo, ada, lost, ben] = await open('Cleo', 'Ada', 'Ben', 'Benjamin');
  await meet('Club', cleo, ada, lost, ben);
  await appoint(cleo, ada, 'Club');
  const message = await signUp(cleo, 'Club', lost, cleo);
  const earlier = placeOf(lost, 'Club', ada);
  const backup = temporaryFolder();
  await ada.quit();
  expect(await copyApp(ada.root, backup)).toEqual([]);
  await ada.start();
  await ada.untilSettled('Club');
  await confirm(ada, earlier, ben);
  await until(() =>
    expect([lost.groupNames, peopleViewOf(ben).invitations.length]).toEqual([[], 1]),
  );
  await ada.kill();
  valueOf(await answerInvitation(ben, ['Club']));

  const restored = await TestApp.open('Ada', {}, backup);
  await until(() =>
    expect(restored.status('Club').members).toContainEqual(
      expect.objectContaining({ claimsToBe: earlier.who }),
    ),
  );
  await untilLine(restored, 'Club', message, [earlier.who, keyIn(cleo, 'Club')]);
  await confirm(restored, earlier, ben);
  for (const app of [restored, cleo, ben])
    await untilLine(app, 'Club', message, [keyIn(ben, 'Club'), keyIn(cleo, 'Club')]);
  await until(() => expect(peopleViewOf(ben).invitations).toEqual([]));
});

test('a new name that the admin had not seen is offered to the heir', async () => {
  const [cleo, ada, lost, ben] = await open('Cleo', 'Ada', 'Ben', 'Benjamin');
  await meet('Club', cleo, ada, lost, ben);
  await appoint(cleo, ada, 'Club');
  const message = await signUp(cleo, 'Club', lost);
  const [earlier, heir] = [lost, ben].map((app) => placeOf(app, 'Club', ada));
  await ada.quit();
  valueOf(await requestsOf(lost).setProfileName({ name: 'Benny' }));
  await lost.untilSettled('Club');
  await until(() => expect(ben.people('Club')).toContain('Benny'));
  await Promise.all([lost, cleo, ben].map((app) => app.kill()));

  await ada.start();
  await untilContacts(ada, ['Ben 1', 'Benjamin 1', 'Cleo 1']);
  valueOf(await requestsOf(ada).lockOut({ people: [earlier], heir, passesRights: false }));
  await Promise.all([cleo.start(), ben.start()]);
  await until(() =>
    expect(peopleViewOf(ben).invitations).toMatchObject([{ earlierName: 'Benny' }]),
  );
  valueOf(await answerInvitation(ben, ['Club']));
  await untilLine(cleo, 'Club', message, [keyIn(ben, 'Club')]);
});

test('a request that comes while a group restarts waits for it', async () => {
  const [ada, lost, ben] = await open('Ada', 'Ben', 'Benjamin');
  await meet('Club', ada, lost, ben);
  const [earlier, heir] = [lost, ben].map((app) => placeOf(app, 'Club', ada));
  const restart = (app) => void app.group('Club').opener.reopenGroup();
  restart(ada);
  expect(await requestsOf(ada).getStandings(earlier)).toMatchObject([{ reach: 'covered' }]);
  restart(ada);
  valueOf(await requestsOf(ada).lockOut({ people: [earlier], heir, passesRights: false }));
  const { id } = await until(() => peopleViewOf(ben).invitations[0] ?? expect.fail('no offer'));
  restart(ben);
  valueOf(await requestsOf(ben).answerGroupInvitation({ id, answer: 'accept' }));
  await until(() => expect(ada.people('Club')).toEqual(['Ada', 'Ben']));
});
