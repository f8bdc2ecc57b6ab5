/** The part of make-fixtures.ts that freezes threads, amendments, a hook, Slack's archives, a hole and a begun join. It runs under Vitest. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { writeBackupFile } from '../../main/backup/write-backup.ts';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { quit, World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { openLocalStore } from '../../main/peer/storage/testing/local-store.ts';
import { finalAt, linkOf, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { linkedApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { attemptOf, impossible, LATER } from '../../main/user/jobs/attempt.ts';
import { PeopleService } from '../../main/user/people/people-service.ts';
import { keyIn, open, placeOf } from '../../main/user/people/testing/people.ts';
import { createRecoveryWords } from '../../main/user/recovery/recovery-file.ts';
import { archiveLines } from '../../shared/archive/archive.ts';
import { archivesOf, LAB_DAYS, slackZip } from '../../shared/archive/testing/slack-exports.ts';
import { eventListOf } from '../../shared/i18n/event-text.ts';
import { asSpoiler } from '../../shared/markup/spoilers.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { DAMAGE } from '../damaged-log.ts';
import { freePort } from '../free-port.ts';
import { HeadlessGroup } from '../stories/headless-group.ts';
import { freeze, release } from './fixtures/freezing.ts';
import { runSubcommand } from './fixtures/subcommand.ts';
import { PeerProcess } from './peer-process.ts';

function copyOfFolders(folders: Readonly<Record<string, string>>): string {
  const all = temporaryFolder();
  for (const [name, folder] of Object.entries(folders))
    cpSync(folder, join(all, name), { recursive: true });
  return all;
}

test('threads and topics with their read marks, a changed series, a safety check, and a backup of it all', async () => {
  const [ada, ben, cleo, dan, eva, mia] = await open('Ada', 'Ben', 'Cleo', 'Dan', 'Eva', 'Mia');
  await meet('Club', ada, ben, cleo, dan, eva);
  const { ref: group } = ada.group('Club');
  const ask = async (name, args) => valueOf(await ada.request(name, { group, ...args }));
  const [peer, bens] = [peerIn(ada, 'Club'), peerIn(ben, 'Club')];
  const say = (text: string, placement: object = {}) =>
    finalAt(peer, bens.messages.sendText({ text, ...placement }));
  const shownSeq = () =>
    until(() => {
      const { seq } = ada.group('Club').snapshot().conversation;
      expect(seq).toBe(peer.status().commit);
      return seq;
    });

  const { link: inviteLink } = await ask('makeInvite', { until: 0, uses: 10, asks: true });
  const form = { id: null, name: 'Mia', host: '127.0.0.1', port: 0, seed: '', code: '' };
  void mia.request('joinGroup', { ...form, inviteLink });
  const [applicant] = await until(() => {
    expect(ada.card('Club').applicants).toHaveLength(1);
    return ada.card('Club').applicants;
  });
  valueOf(await mia.request('cancelJoin', { group: mia.manager.list()[0].ref }));
  await until(() => expect(ada.card('Club').applicants ?? []).toEqual([]));

  await ask('setGroupDescription', { text: 'We row on Tuesdays.' });
  const rule = { every: 'week', zone: 'Europe/Berlin', last: 10 };
  const schedule = { isAllDay: false, start: Date.UTC(2127, 0, 7, 17), end: null, place: 'Pier' };
  const event = { ...eventListOf(0), text: 'Training', schedule: { ...schedule, rule } };
  const series = await finalAt(peer, bens.messages.sendList(event));
  await until(async () => expect((await peer.lists.resultOf(series)).list.event).toBeDefined());
  await ask('pick', { message: series, option: 1, isOn: true, since: schedule.start + DAY_MS });
  const moved = { ...schedule, start: schedule.start + 8 * DAY_MS, place: 'Island' };
  await ask('moveEvent', { message: series, occurrence: 2, schedule: moved });
  await ask('cancelEvent', { message: series, occurrence: 4, endsSeries: true });
  const ring = { call: Date.now(), outcome: 'missed', seconds: 0, reason: 'declined' };
  await finalAt(bens, peer.messages.summariseCall(ring));
  const styled = await say(`The winner is ${asSpoiler('Ben')}.\n• oars\n• ropes`);

  const topics = {
    boats: await ask('getOrCreateTopic', { name: 'Boats' }),
    trips: await ask('getOrCreateTopic', { name: 'Trips' }),
  };
  await until(() => expect(bens.status().topics).toHaveLength(2));
  const inBoats = { topic: topics.boats };
  // Ada follows these threads, because she has begun them.
  const roots = {
    read: await finalAt(bens, peer.messages.sendText({ text: 'Who paints?', ...inBoats })),
    unread: await finalAt(bens, peer.messages.sendText({ text: 'Who mends?' })),
  };
  const inThread = (thread: string) => ({ thread, replyTo: thread, isThreadOnly: true });
  const files = [
    await sendFile(bens, Buffer.from('Blue'), {}, { text: 'The colour', ...inBoats }),
    await sendFile(bens, Buffer.from('Wide'), {}, { text: 'The brush', ...inThread(roots.read) }),
  ];
  const poll = {
    text: 'Which boat?',
    style: 'list',
    isSingle: true,
    options: [{ label: 'Swan', seats: 0 }],
  };
  await finalAt(peer, bens.messages.sendList({ ...poll, ...inBoats }));
  await say('I paint.', inThread(roots.read));
  await say('I mend.', inThread(roots.unread));
  await ada.untilSettled('Club');

  // Ada reads on without the muted topic, and later reads one of two topics alone.
  await ada.request('markRead', { group, seq: await shownSeq() });
  await ada.request('setTopicLevel', { group, topic: topics.trips, level: 'calls' });
  await say('To the island?', { topic: topics.trips });
  await ada.request('markRead', { group, seq: await shownSeq() });
  await say('The paint is dry.', inBoats);
  await say('Good night.');
  await ada.request('markRead', { group, seq: await shownSeq(), ...inBoats });

  const { digits } = await ada.request('getSafetyNumber', { group });
  const who = bens.status().key;
  const compared = await ada.request('confirmSafetyNumber', { group, digits, who });
  expect(compared).toHaveLength(1);

  // A job that fails after its tap was answered is in a table without a file of its own in backups.
  const work = vi.spyOn(PeopleService.prototype, 'work');
  onTestFinished(() => work.mockRestore());
  work.mockResolvedValueOnce(LATER).mockResolvedValue(attemptOf(impossible('Not now.')));
  await ada.request('removePeople', { people: [placeOf(dan, 'Club', ada)], revokesInvites: false });
  await until(() => expect(ada.user.view().failedJobs).toHaveLength(1));
  const { failedJobs } = ada.user.view();
  await ada.untilSettled('Club');

  // Without a quorum these two answers get no numbers. Ada reads the first.
  const keys = { ada: keyIn(ada, 'Club'), mia: applicant.key };
  await Promise.all([cleo.kill(), dan.kill(), eva.kill(), mia.kill()]);
  const answers = [];
  for (const [text, root] of [
    ['On Monday.', roots.read],
    ['On Friday.', roots.unread],
  ])
    answers.push(valueOf(await bens.messages.sendText({ text, ...inThread(root) })));
  await until(() => expect(peer.history.pending().map(({ id }) => id)).toEqual(answers));
  const pending = answers.slice(0, 1);
  await ada.request('markThreadRead', {
    group,
    thread: roots.read,
    seq: await shownSeq(),
    pending,
  });
  await ben.kill();
  await ada.quit();

  const folder = copyOfFolders({ ada: ada.root });
  const words = createRecoveryWords().join(' ');
  valueOf(await writeBackupFile({ root: ada.root, file: join(folder, 'backup'), words }));
  const told = { compared, failedJobs, files, keys, ring, roots, series, styled, topics, words };
  freeze('threads', folder, told);
});

test('amendments by authors, by an admin and by another device', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const tablet = await linkedApp('Tablet', ada);
  const apps = [ada, ben, tablet];
  const tap = async (app, name, args) => {
    const answer = valueOf(await app.request(name, { group: app.group('Club').ref, ...args }));
    await app.untilSettled('Club');
    const { commit } = app.status('Club');
    for (const one of apps)
      await until(() => expect(one.status('Club').commit).toBeGreaterThanOrEqual(commit));
    return answer;
  };
  const say = (app, text: string) => tap(app, 'sendText', { text, replyTo: null });
  const topic = await tap(ada, 'getOrCreateTopic', { name: 'Boats' });
  const message = await say(ben, 'See https://example.org/lake');
  const page = { address: 'https://example.org/lake', title: 'The lake', site: 'Example' };
  await tap(ben, 'addLinkPreview', { message, preview: { ...page, picture: new Uint8Array(0) } });
  await tap(ben, 'moveMessage', { message, topic });
  await tap(ada, 'moveMessage', { message: await say(ben, 'Who paints?'), topic });
  await tap(ada, 'hideMessage', { message: await say(ben, 'Something rude'), isHidden: true });
  await tap(tablet, 'deleteMessage', { message: await say(ada, 'A typo') });
  const options = [{ label: 'Swan', seats: 0 }];
  for (const closer of [ben, ada]) {
    const list = await tap(ben, 'sendList', {
      text: 'Boat',
      style: 'list',
      isSingle: true,
      options,
    });
    await tap(ben, 'addOption', { message: list, label: 'Duck', seats: 2 });
    await tap(closer, 'closeList', { message: list });
  }
  await tap(ada, 'restrictInfo', { isOn: true });
  await tap(ada, 'pinMessage', { message, isOn: true });
  const invite = await tap(ada, 'makeInvite', { until: 0, uses: 1 });
  await tap(ada, 'revokeInvite', { inviteKey: invite.key });
  await ada.quit();
  freeze('amendments', copyOfFolders({ ada: ada.root }), {});
});

test('a program with a hook, and a text from that hook', async () => {
  const home = temporaryFolder();
  const data = join(home, 'program');
  const pages = `127.0.0.1:${await freePort()}`;
  const args = ['--json', '--data', data, '--id', '1', '--port', '0', '--pages', pages];
  const peer = new PeerProcess({ home, args: [...args, '--program'] });
  onTestFinished(async () => void (await peer.kill()));
  await peer.event('ready');
  const added = await runSubcommand(['hook', '--data', data, 'add', 'CI', '--topic', 'Builds']);
  const url = new URL(added.stdout.trim());
  const body = JSON.stringify({ text: '*Build* #417 failed: rm a_b/*.o ||now||' });
  expect((await fetch(url, { method: 'POST', body })).status).toBe(200);
  const entry = await peer.until('the text', () => peer.final.find(({ text }) => text !== null));
  await peer.quit();
  freeze('hook', copyOfFolders({ program: data }), { entry, path: url.pathname });
});

test('a log with a hole, and a member who can fill it', async () => {
  const group = await HeadlessGroup.of([2, 1]);
  await group.commit(2, 'Before the hole', 'In the hole', 'After the hole');
  await group.commit(2, 'The end');
  await group.kill();
  DAMAGE.bytes(group.dataOf(2), 'In the hole');
  const ada = await group.start(2);
  const { entries } = await ada.ask({ cmd: 'history' });
  const holes = entries.filter(({ hole }) => hole);
  expect(holes).toHaveLength(1);
  await group.kill();
  freeze('hole', copyOfFolders({ 1: group.dataOf(1), 2: group.dataOf(2) }), { seq: holes[0].seq });
});

test('a guest who is admitted, and has stored no entry', async () => {
  const world = await World.create(1);
  const [ada, ben] = [await world.person(2, 'Ada').startAndRead(), world.person(1, 'Ben')];
  const openStore = async (options) => {
    const opened = await openLocalStore(options);
    valueOf(opened).write = () => undefined;
    return opened;
  };
  const peer = await ben.start({ inviteLink: await linkOf(ada), openStore });
  await until(() => expect(ben.events.map(({ kind }) => kind)).toContain('ready'));
  await peer.close();
  await quit(ada);
  freeze('admitted', copyOfFolders({ ben: ben.data }), {});
});

test('the archive of a Slack channel', async () => {
  const [{ archives }] = await archivesOf(slackZip(LAB_DAYS));
  const name = `../../shared/archive/testdata/${release}-slack.chat-archive.txt`;
  const text = [...archiveLines(archives[0])].join('');
  writeFileSync(new URL(name, import.meta.url), text, { flag: 'wx' });
});
