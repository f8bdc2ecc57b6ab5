/** What the holder of a lost device, or an admin with a modified app, tries against locking out and coming back. */
import { expect, test } from 'vitest';
import { TIME_MAX } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { linkedApp } from '../devices/testing/apps.ts';
import { meet, peerIn } from '../direct/testing/chats.ts';
import { writeNote } from '../common/note-bus.ts';
import {
  addable,
  answerInvitation,
  appoint,
  keyIn,
  linkTo,
  open,
  peopleViewOf,
  placeOf,
  requestsOf,
  untilContacts,
} from './testing/people.ts';
import { stageText, storedText } from '../../groups/settings/testing/stored.ts';

const forge = (from, group, to, note) =>
  writeNote(peerIn(from, group), 'people', note, [to.status(group).key]);

async function lockOut(ada, earlier, more = {}) {
  const standings = await requestsOf(ada).getStandings(earlier);
  const people = standings
    .filter(({ reach }) => reach === 'covered')
    .map(({ group, who }) => ({ group, who }));
  valueOf(await requestsOf(ada).lockOut({ people, heir: null, passesRights: false, ...more }));
  return standings;
}

test('a thief who swaps the stolen device for his own is still listed', async () => {
  const [ada, lost, thief] = await open('Ada', 'Ben', 'Thief');
  await meet('Club', ada, lost);
  await meet('Committee', ada, lost);
  await untilContacts(ada, ['Ben 2']);
  const [stolen, earlier] = [lost.status('Committee').key, placeOf(lost, 'Club', ada)];
  await thief.paste(
    valueOf(await peerIn(lost, 'Committee').devices.makeInvite({ kind: 'recovery' })).link,
  );
  await thief.untilSettled('Committee');
  valueOf(await peerIn(thief, 'Committee').devices.retire({ device: stolen, force: true }));
  await until(() =>
    expect(ada.status('Committee').members.find(({ key }) => key === stolen).retired).toBe(true),
  );
  expect((await lockOut(ada, earlier)).map(({ isUncertain }) => isUncertain)).toEqual([
    undefined,
    true,
  ]);
  await until(() => expect(thief.groupNames).toEqual([]));
});

test('a device that the thief has linked while the admin was off is locked out when she hears of it', async () => {
  const [cleo, ada, lost, thief] = await open('Cleo', 'Ada', 'Ben', 'Thief');
  await meet('Club', cleo, lost, ada);
  await appoint(cleo, ada, 'Club');
  const earlier = keyIn(lost, 'Club');
  await ada.quit();
  await thief.paste(
    valueOf(await peerIn(lost, 'Club').devices.makeInvite({ kind: 'recovery' })).link,
  );
  await thief.untilSettled('Club');
  const linked = thief.status('Club').key;
  const deviceAt = (app) => app.status('Club').members.find(({ key }) => key === linked);
  await Promise.all([lost.kill(), thief.kill()]);
  await cleo.kill();

  await ada.start();
  await untilContacts(ada, ['Ben 1', 'Cleo 1']);
  await lockOut(ada, { group: ada.group('Club').ref, who: earlier });
  expect(deviceAt(ada)).toBeUndefined();
  await cleo.start();
  await until(() => expect(deviceAt(cleo)?.retired).toBe(true));
});

test('of the persons that a thief has become in a group, the heir inherits the oldest', async () => {
  const [ada, lost, ben, thief] = await open('Ada', 'Ben', 'Benjamin', 'Thief');
  await meet('Club', ada, lost, ben);
  await meet('Committee', ada, lost);
  await untilContacts(ada, ['Ben 2', 'Benjamin 1']);
  const original = keyIn(lost, 'Committee');
  await thief.quit();
  stageText(thief.root, 'people', storedText(lost.root, 'people'));
  await thief.start();
  await meet('Den', thief);
  await thief.join(await linkTo(ada, 'Committee'), 'Committee', 'Ben');
  const earlier = placeOf(lost, 'Club', ada);
  await until(async () => expect(await requestsOf(ada).getStandings(earlier)).toHaveLength(3));
  const people = [earlier, placeOf(thief, 'Committee', ada), placeOf(lost, 'Committee', ada)];
  const heir = placeOf(ben, 'Club', ada);
  valueOf(await requestsOf(ada).lockOut({ people, heir, passesRights: false }));
  valueOf(await answerInvitation(ben, ['Club', 'Committee']));
  await until(() => {
    const inherited = ada.status('Committee').members.filter(({ isInherited }) => isInherited);
    expect([inherited.map(({ key }) => key), thief.groupNames]).toEqual([[original], ['Den']]);
  });
});

test('the admin is warned when the lost device turns up in another of her groups, but not of one that she has left unticked', async () => {
  const [ada, lost] = await open('Ada', 'Ben');
  for (const group of ['Club', 'Chess']) await meet(group, ada, lost);
  await meet('Committee', ada);
  await untilContacts(ada, ['Ben 2']);
  const people = [placeOf(lost, 'Club', ada)];
  valueOf(await requestsOf(ada).lockOut({ people, heir: null, passesRights: false }));
  await lost.join(await linkTo(ada, 'Committee'), 'Committee', 'Ben');
  await until(() =>
    expect(peopleViewOf(ada).warnings).toMatchObject([
      { ...placeOf(lost, 'Committee', ada), by: null },
    ]),
  );
});

test('a joiner whose admission has lost against the revocation of its invite is not listed', async () => {
  const [ada, cleo, ben] = await open('Ada', 'Cleo', 'Ben');
  await meet('Club', ada, cleo);
  const { key, link } = valueOf(
    await peerIn(cleo, 'Club').membership.makeInvite({ uses: 1, until: 0 }),
  );
  await until(() =>
    expect(peerIn(ada, 'Club').membership.invites()).toContainEqual(
      expect.objectContaining({ key }),
    ),
  );
  await ada.kill();
  const form = { id: null, name: 'Ben', host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await ben.session.startScreen.joinGroup({ ...form, inviteLink: link }));
  await until(() => expect(cleo.people('Club')).toContain('Ben'));
  await Promise.all([cleo.quit(), ben.kill()]);
  await ada.start();
  await ada.untilSettled('Club');
  valueOf(await peerIn(ada, 'Club').membership.revokeInvite({ inviteKey: key }));
  await ada.untilSettled('Club');
  await cleo.start();
  await cleo.untilSettled('Club');
  for (const app of [cleo, ada])
    await until(() => expect(app.people('Club')).toEqual(['Ada', 'Cleo']));
});

test('a lock-out ends his link and her invitations to him, and a report about himself silences no warning', async () => {
  const [ada, lost, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada);
  await lost.join(
    valueOf(await peerIn(ada, 'Club').membership.makeInvite({ uses: 0, until: 0 })).link,
    'Club',
    'Ben',
  );
  await meet('Chess', cleo, lost, ada);
  await meet('Committee', ada);
  await untilContacts(ada, ['Ben 2', 'Cleo 1']);
  await addable(ada, ['Ben'], 'Committee');
  const people = [placeOf(lost, 'Chess', ada)];
  valueOf(await requestsOf(ada).addPeople({ group: ada.group('Committee').ref, people }));
  await forge(lost, 'Chess', cleo, { kind: 'lost', devices: [lost.status('Chess').key] });
  await until(() => expect(peopleViewOf(lost).invitations).toHaveLength(1));
  await lockOut(ada, placeOf(lost, 'Club', ada));
  await until(() => {
    for (const group of ['Club', 'Committee'])
      expect(peerIn(ada, group).membership.invites()).toMatchObject([{ isRevoked: true }]);
    expect(peopleViewOf(cleo).warnings).toMatchObject([{ by: 'Ada' }]);
  });
  await requestsOf(cleo).dismissLostWarning({ id: peopleViewOf(cleo).warnings[0].id });
  expect(peopleViewOf(cleo).warnings).toEqual([]);
});

test('a lock-out that every group refuses takes back no invitation, and warns nobody', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Chess', cleo, ben, ada);
  await meet('Committee', ada);
  const people = await addable(ada, ['Ben'], 'Committee');
  valueOf(await requestsOf(ada).addPeople({ group: ada.group('Committee').ref, people }));
  const outcome = await requestsOf(ada).lockOut({ people, heir: null, passesRights: false });
  expect(outcome).toMatchObject({ error: { message: expect.stringContaining('Chess') } });
  expect(peopleViewOf(ada).sent).toHaveLength(1);
  // Cleo would read a report before this note.
  const invited = await addable(ada, ['Cleo'], 'Committee');
  valueOf(await requestsOf(ada).addPeople({ group: ada.group('Committee').ref, people: invited }));
  await until(() => expect(peopleViewOf(cleo).invitations).toHaveLength(1));
  expect(peopleViewOf(cleo).warnings).toEqual([]);
});

test('an offer to come back is shown only under the true name, and only where its sender is an admin', async () => {
  const [ada, mal, cleo, ben] = await open('Ada', 'Mal', 'Cleo', 'Ben');
  await meet('Club', ada, cleo);
  await meet('Chess', mal, cleo, ben);
  const [chess, club, person] = [
    mal.group('Chess').phase.origin,
    ada.group('Club').phase.origin,
    keyIn(ben, 'Chess'),
  ];
  await lockOut(mal, placeOf(ben, 'Chess', mal));
  const offer = (id, group, earlier) =>
    forge(mal, 'Chess', cleo, {
      kind: 'invitation',
      id: id.repeat(32),
      group,
      until: Date.now() + DAY_MS,
      earlier,
    });
  await offer('a', chess, { person, name: 'Cleo' });
  await offer('b', club, { person: keyIn(ada, 'Club'), name: 'Ada' });
  await offer('c', chess, { person, name: 'Ben' });
  await until(() =>
    expect(peopleViewOf(cleo).invitations).toMatchObject([
      { earlierName: 'Ben', groupNames: ['Chess'] },
    ]),
  );
});

test('who has agreed to a name that the log does not have is still offered the true one', async () => {
  const [mal, cleo, ben] = await open('Mal', 'Cleo', 'Ben');
  await meet('Club', mal, cleo);
  await meet('Chess', mal, ben);
  const [group, person] = [mal.group('Chess').phase.origin, keyIn(ben, 'Chess')];
  await lockOut(mal, placeOf(ben, 'Chess', mal));
  const offer = {
    kind: 'invitation',
    group,
    link: await linkTo(mal, 'Chess'),
    until: Date.now() + DAY_MS,
  };
  await forge(mal, 'Club', cleo, { ...offer, id: 'a'.repeat(32), earlier: { person, name: 'Bo' } });
  valueOf(await answerInvitation(cleo, ['Chess']));
  await forge(mal, 'Club', cleo, {
    ...offer,
    id: 'b'.repeat(32),
    earlier: { person, name: 'Ben' },
  });
  await until(() => expect(peopleViewOf(cleo).invitations).toMatchObject([{ earlierName: 'Ben' }]));
});

test('an answer in time counts after the 30 days, but rights that were taken meanwhile do not come back', async () => {
  const [ada, lost, ben] = await open('Ada', 'Ben', 'Benjamin');
  await meet('Club', ada, lost, ben);
  const earlier = placeOf(lost, 'Club', ada);
  const setAdmin = async (isAdmin) =>
    valueOf(await peerIn(ada, 'Club').membership.setAdmin({ who: earlier.who, isAdmin }));
  await setAdmin(true);
  await lockOut(ada, earlier, { heir: placeOf(ben, 'Club', ada), passesRights: true });
  await setAdmin(false);
  await until(() => expect(peopleViewOf(ben).invitations).toHaveLength(1));
  await ada.untilSettled('Club');
  await ada.quit();
  valueOf(await answerInvitation(ben, ['Club']));
  stageText(
    ada.root,
    'people',
    storedText(ada.root, 'people').replaceAll(
      /"until":\d+/g,
      `"until":${Date.now() - 10 * DAY_MS}`,
    ),
  );
  await ada.start();
  await until(() =>
    expect(ben.status('Club').members.find(({ key }) => key === earlier.who).isInherited).toBe(
      true,
    ),
  );
  expect(selfMemberOf(ben.status('Club')).admin).toBeUndefined();
});

test('a stolen device can’t set a name that no later change outdates', async () => {
  const [ada] = await open('Ada');
  await meet('Club', ada);
  const phone = await linkedApp('Phone', ada);
  const rename = (value, at) =>
    forge(phone, 'Club', ada, {
      kind: 'profile',
      groups: [],
      profile: { ownNames: {}, name: { value, at } },
    });
  await rename('For good', TIME_MAX);
  await rename('Stolen', Date.now() + 300 * DAY_MS);
  await until(() => expect(selfMemberOf(ada.status('Club')).name).toBe('Stolen'));
  valueOf(await requestsOf(ada).setProfileName({ name: 'Zoe' }));
  expect(selfMemberOf(ada.status('Club')).name).toBe('Zoe');
});
