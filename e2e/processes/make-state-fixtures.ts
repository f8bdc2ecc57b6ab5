/** The part of make-fixtures.ts that freezes what is under way, and what only one device knows. It runs under Vitest. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { linkedApp, type TestApp } from '../../main/user/devices/testing/apps.ts';
import { answer, invitersAt, meet, peerIn, writeTo } from '../../main/user/direct/testing/chats.ts';
import { DirectService } from '../../main/user/direct/direct-service.ts';
import { LATER } from '../../main/user/jobs/attempt.ts';
import { Leaving } from '../../main/user/leaving.ts';
import { PeopleService } from '../../main/user/people/people-service.ts';
import {
  addable,
  answerInvitation,
  keyIn,
  open,
  peopleViewOf,
  placeOf,
  untilContacts,
} from '../../main/user/people/testing/people.ts';
import { quit, World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { subscriptionOf } from '../../main/peer/push/testing/phones.ts';
import {
  finalAt,
  joinPeer,
  startPeer,
  temporaryFolder,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { dhtKeyIn } from '../../main/util/addresses.ts';
import { selfMemberOf } from '../../shared/persons.ts';
import { must } from '../../shared/util/assert.ts';
import { eventListOf } from '../../shared/i18n/event-text.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { openJournal } from '../year/cuts/page.ts';
import { CLUB, joinAs, newServer } from './fixtures/club-move.ts';
import { freeze } from './fixtures/freezing.ts';

function copyOfRoots(apps: Readonly<Record<string, TestApp>>): string {
  const folder = temporaryFolder();
  for (const [name, app] of Object.entries(apps))
    cpSync(app.root, join(folder, name), { recursive: true });
  return folder;
}

test('everyday state: drafts, labels, a block, synced choices, a series, applicants and unanswered taps', async () => {
  const [ada, thomas, tom, mia, ned] = await open('Ada', 'Tom', 'Tom', 'Mia', 'Ned');
  await meet('Club', ada, thomas, tom);
  const tablet = await linkedApp('Tablet', ada);
  const { ref: group } = ada.group('Club');
  const ask = async (name, args) => valueOf(await ada.request(name, { group, ...args }));
  const [peer, toms] = [peerIn(ada, 'Club'), peerIn(tom, 'Club')];

  // Only Ada's labels still know that another Tom was first.
  valueOf(await thomas.request('setProfileName', { name: 'Thomas' }));
  await ask('setGroupDescription', { text: 'We row on Tuesdays.' });
  const rule = { every: 'week', zone: 'Europe/Berlin', last: 10 };
  const schedule = { isAllDay: false, start: Date.UTC(2127, 0, 7, 17), end: null, place: 'Pier' };
  const event = { ...eventListOf(4), text: 'Training', schedule: { ...schedule, rule } };
  const series = await finalAt(toms, peer.messages.sendList(event));
  await finalAt(peer, toms.lists.pick({ message: series, occurrence: 2, option: 1, isOn: true }));
  const moved = { ...schedule, start: schedule.start + 8 * DAY_MS, place: 'Island' };
  await ask('moveEvent', { message: series, occurrence: 2, schedule: moved });
  await ask('cancelEvent', { message: series, occurrence: 3 });
  const call = { call: Date.now(), outcome: 'held', seconds: 754 };
  await finalAt(peer, peer.messages.summariseCall(call));
  const rude = await finalAt(peer, toms.messages.sendText({ text: 'Something rude' }));
  await ask('deleteMessage', { message: rude });
  const question = await finalAt(peer, toms.messages.sendText({ text: 'Who has the key?' }));
  await ada.request('bookmarkMessage', { group, message: question, isOn: true });
  await ask('block', { who: keyIn(thomas, 'Club') });

  const { link: inviteLink } = await ask('makeInvite', { until: 0, uses: 10, asks: true });
  for (const guest of [mia, ned]) {
    const form = { id: null, name: guest.name, host: '127.0.0.1', port: 0, seed: '', code: '' };
    void guest.request('joinGroup', { ...form, inviteLink });
  }
  await until(() => expect(ada.card('Club').applicants).toHaveLength(2));
  const neds = ada.card('Club').applicants.filter(({ name }) => name === 'Ned');
  await ask('answerApplicants', { applicants: neds.map(({ key }) => key), isAccepted: false });

  const topics = {
    boats: await ask('getOrCreateTopic', { name: 'Boats' }),
    trips: await ask('getOrCreateTopic', { name: 'Trips' }),
  };
  const choose = (app: TestApp, choices: object): void =>
    app.store.saveSettings({ ...app.store.settings(), ...choices });
  await ada.untilSettled('Club');
  await ada.request('setTopicLevel', { group, topic: topics.trips, level: 'calls' });
  choose(tablet, { readReceipts: false });
  await tablet.quit();
  await tablet.start();
  await until(() => {
    expect(ada.store.settings().readReceipts).toBe(false);
    expect(tablet.group('Club').snapshot().topicUnread?.muted).toEqual({ [topics.trips]: true });
    expect(tablet.card('Club').blocked).toHaveLength(1);
  });
  for (const app of [ada, tablet, tom, thomas]) await app.untilSettled('Club');
  await tablet.quit();

  // The tablet has yet to hear of these.
  choose(ada, { typingIndicators: false });
  await ada.request('setNotificationLevel', { group, notificationLevel: 'calls' });
  await ada.request('saveDraft', { group, text: 'The oars are', topic: topics.boats });
  await ada.request('saveDraft', { group, text: 'In May we', topic: topics.trips });
  const draftTarget = { kind: 'reply', message: question };
  await ada.request('saveDraftTarget', { group, draftTarget, topic: topics.boats });

  // The first tap has had its effect, and the others have not arrived. None is answered.
  const never = new Promise(() => undefined);
  const journal = openJournal(
    { folder: ada.root },
    {
      request: (name, args) =>
        args.text === 'I have it.' ? ada.request(name, args).then(() => never) : never,
    },
  );
  void journal.ask('sendText', { group, text: 'I have it.', replyTo: null });
  void journal.ask('sendText', { group, text: 'It is under the mat.', replyTo: null });
  void journal.ask('react', { group, message: question, emoji: '👍', isOn: true });
  void journal.ask('saveDraft', { group, text: 'And the' });
  await until(() => expect(tom.texts('Club')).toContain('I have it.'));
  await ada.untilSettled('Club');
  const keys = { tom: keyIn(tom, 'Club'), thomas: keyIn(thomas, 'Club') };
  for (const app of [mia, ned, ada, tom, thomas]) await app.kill();
  const told = { call, keys, question, rude, series, topics };
  freeze('everyday', copyOfRoots({ ada, tablet, tom }), told);
});

test('jobs of every kind, stored and not yet tried', async () => {
  const [ada, ben, cleo, dan, eva] = await open('Ada', 'Ben', 'Cleo', 'Dan', 'Eva');
  await meet('Club', ada, ben, cleo, dan, eva);
  await meet('Choir', ben, ada, dan);
  await meet('Band', cleo, ada, ben);
  await untilContacts(ada, ['Ben 3', 'Cleo 2', 'Dan 2', 'Eva 1']);
  const people = await addable(ben, ['Ada']);
  valueOf(await ben.request('startGroupWith', { groupName: 'Board', people }));
  valueOf(await writeTo(cleo, 'Club', 'Ada'));
  await until(() => {
    expect(invitersAt(ada)).toEqual(['Cleo']);
    expect(peopleViewOf(ada).invitations).toHaveLength(1);
  });
  for (const app of [ada, ben, cleo]) await app.untilSettled('Club', 'Band');

  // Each tap is left as by a kill just after its first write.
  const kinds = new Set<string>();
  onTestFinished(() => void vi.restoreAllMocks());
  for (const { prototype } of [DirectService, Leaving, PeopleService])
    vi.spyOn(prototype, 'work').mockImplementation(async ({ kind }) => kinds.add(kind) && LATER);
  await answerInvitation(ada, ['Board']);
  await answer(ada, 'accept');
  await writeTo(ada, 'Club', 'Ben');
  const chess = [placeOf(cleo, 'Club', ada)];
  await ada.request('startGroupWith', { groupName: 'Chess', people: chess });
  await ada.request('removePeople', { people: [placeOf(eva, 'Club', ada)], revokesInvites: true });
  const lost = [placeOf(dan, 'Club', ada)];
  await ada.request('lockOut', { people: lost, heir: null, passesRights: false });
  void ada.request('leaveGroup', { group: ada.group('Band').ref });
  await until(() => expect(kinds.size).toBe(9));
  for (const app of [ada, ben, cleo, dan, eva]) await app.kill();
  freeze('jobs', copyOfRoots({ ada, ben, cleo }), {});
});

test('held mail: all fragments of a letter but one', async () => {
  const world = await World.create(1);
  const [ada, ben] = await world.pairByMail();
  await quit(await ada.startAndRead());
  const posted = world.watch();
  const peer = await ada.startAndRead();
  valueOf(await peer.messages.sendText({ text: 'la'.repeat(25_000) }));
  await quit(peer);
  const fragments = posted().filter(({ content }) => content.length > 5_000);
  expect(fragments.length).toBeGreaterThan(1);
  const last = fragments.at(-1);
  world.relays[0].lose((event) => event.id === last.id);
  await quit(await ben.startAndRead());

  const folder = temporaryFolder();
  cpSync(ben.data, join(folder, 'ben'), { recursive: true });
  freeze('held', folder, { relay: world.relays[0].url, events: [last] });
});

test('a phone that has reminded its user of an event', async () => {
  const [world, service] = [await World.create(1), await MockPushService.start()];
  const ada = world.person(1, 'Ada');
  const peer = await ada.startAndRead({ reminderLead: () => 1, pushTransport: null });
  await peer.ownSubscription.publish(subscriptionOf(await service.newTarget()));
  const schedule = { isAllDay: false, start: Date.now() + HOUR_MS + 5_000, end: null, place: '' };
  const sent = peer.messages.sendList({ ...eventListOf(3), text: 'Training', schedule });
  const message = await finalAt(peer, sent);
  await finalAt(peer, peer.lists.pick({ message, option: 1, isOn: true }));
  await until(() => expect(ada.events.map(({ kind }) => kind)).toContain('reminder'), 60_000);
  await finalAt(peer, peer.messages.sendText({ text: 'On my way.' }));
  await quit(peer);

  const folder = temporaryFolder();
  cpSync(ada.data, join(folder, 'ada'), { recursive: true });
  freeze('reminder', folder, { message, schedule });
});

test('a group in the DHT, whose keys have changed at a removal', async () => {
  const dht = await openLocalDht();
  onTestFinished(dht.close);
  const given = { usesNatTraversal: true, bootstrap: dht.bootstrap };
  const data = temporaryFolder();
  const { peer: ada } = await startPeer(2, { ...given, data });
  const { peer: ben } = await joinPeer(1, ada);
  const ownKey = (): string | null => dhtKeyIn(selfMemberOf(ada.status()).address);
  const before = await until(() => must(ownKey(), 'a DHT key'));
  await finalAt(ada, ada.membership.removeMember({ who: ben.status().key }));
  await until(() => expect([null, before]).not.toContain(ownKey()));
  const after = ownKey();
  await ada.close();

  const folder = temporaryFolder();
  cpSync(data, join(folder, 'ada'), { recursive: true });
  freeze('dht', folder, { before, after });
});

test('a passkey: the club server with its file, and the page that keeps it current', async () => {
  const server = await newServer();
  const ada = await joinAs('Ada', server.link);
  const { sharedId } = ada.card(CLUB);
  await ada.say(CLUB, 'Welcome to the club.');
  await ada.quit();
  ada.homeServer = { origin: server.origin, isOwnGroup: (group) => group === sharedId };
  await ada.start();
  const output = new Uint8Array(32).fill(7);
  await until(async () =>
    valueOf(await ada.request('setUpPasskey', { output, isBackupEligible: true })),
  );
  await until(() => expect(ada.recovery.view()?.passkey?.state).toBe('on'));
  await ada.quit();
  await server.peer.quit();

  const folder = copyOfRoots({ ada });
  cpSync(join(server.home, 'club'), join(folder, 'club'), { recursive: true });
  freeze('passkey', folder, { origin: server.origin, output: [...output], sharedId });
});
