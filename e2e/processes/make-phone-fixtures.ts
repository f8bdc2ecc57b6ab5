/** The part of make-fixtures.ts that freezes the learners of mailbox groups. It runs under Vitest. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { admit, PHONE, sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  pendingTexts,
  type Person,
  quit,
  requestToJoin,
  World,
} from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { finalAt, linkOf, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { pack } from '../../main/platform/testing/tarballs.ts';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { SEAT_NOTICE } from '../../shared/record/record-types.ts';
import { must } from '../../shared/util/assert.ts';
import { MAIL_ONLY } from './fixtures/frozen-mailbox.ts';

const release = must(process.env['LOCKSTEP_FROZEN'], 'make-fixtures.ts names the release');

/** Packs `folder` with these people's data folders and the time. */
function freeze(kind: string, people: readonly Person[], folder = temporaryFolder()): void {
  for (const { data, name } of people)
    cpSync(data, join(folder, name.toLowerCase()), { recursive: true });
  writeFileSync(join(folder, 'frozen-at.txt'), new Date(Date.now()).toISOString());
  pack(folder, new URL(`testdata/${release}-${kind}.tar.gz`, import.meta.url));
}

test('the blobs of a history and a file, and a newcomer who has loaded neither', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(2, 'Ada'), world.person(1, 'Ben')];
  let peer = await ada.start();
  // Too much for a welcome.
  for (let n = 1; n <= 250; n++) void peer.messages.sendText({ text: `Verse ${n}` });
  await finalAt(peer, peer.messages.sendText({ text: 'The end' }));
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await admit(ada, ben, inviteLink);
  peer = await ada.startAndRead();
  const message = await sendFile(peer, Buffer.from('North along the shore.\n'));
  const { blobs } = must(world.servers[0], 'a file server');
  await until(() => expect(blobs.size).toBe(2));
  await quit(peer);

  for (const { faults } of world.servers) faults.requestsLeft = 0;
  peer = await ben.start({ inviteLink, ...PHONE });
  await until(() => {
    expect(peer.status()).toMatchObject({ commit: 0, mailbox: { historyFraction: 0 } });
    expect(peer.files.stateOf(message)?.mail?.kind).toBe('unreachable');
  });
  await quit(peer);

  const folder = temporaryFolder();
  mkdirSync(join(folder, 'server'));
  for (const [hash, part] of blobs) writeFileSync(join(folder, 'server', hash), part);
  writeFileSync(join(folder, 'message.txt'), message);
  freeze('blobs', [ben], folder);
});

test('the records of a moved event, a seat notice, a replacement and a handover', async () => {
  const world = await World.create();
  const ada = await world.person(APP_FOUNDER_ID, 'Ada').startAndRead();
  const enter = async (guest: Person) => {
    const peer = await guest.startAndRead({ inviteLink: await linkOf(ada), ...PHONE });
    await until(() => expect(peer.status().mailbox?.state).toBe('on'));
    await finalAt(peer, peer.messages.sendText({ text: 'Hello' }));
    return peer;
  };
  const successor = world.person(3, 'Ben');
  const ben = await enter(successor);
  const [lost, cleo] = [await enter(world.person(2, 'Cleo')), await enter(world.person(1, 'Cleo'))];
  const replacement = { who: lost.status().key, replacedBy: cleo.status().key };
  await quit(lost);
  await finalAt(ben, ada.membership.removeMember(replacement));

  const schedule = { isAllDay: true, start: Date.UTC(2127, 2, 27), end: null, place: 'Pier' };
  const options = [{ label: 'Going', seats: 1 }];
  const sent = ben.messages.sendList({
    text: 'Regatta',
    style: 'list',
    isSingle: true,
    options,
    schedule,
  });
  await finalAt(cleo, sent);
  const message = valueOf(await sent);
  for (const peer of [ben, cleo])
    await finalAt(ada, peer.lists.pick({ message, option: 1, isOn: true }));
  await finalAt(ada, ben.lists.pick({ message, option: 1, isOn: false }));
  const entries = () => ben.history.entries(1, 1_000);
  await until(async () =>
    expect((await entries()).map(({ body }) => body[0])).toContain(SEAT_NOTICE),
  );
  await finalAt(ben, ada.lists.moveEvent({ message, schedule: { ...schedule, place: 'Island' } }));

  await finalAt(ben, ada.membership.setAdmin({ who: ben.status().key, isAdmin: true }));
  await quit(cleo);
  await ada.stop('depart');
  await until(() => expect(successor.events).toContainEqual({ kind: 'takeover-due' }));
  const hashes = (await entries()).map(({ hash }) => Buffer.from(hash).toString('hex'));
  await quit(ben);
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'told.json'), JSON.stringify({ hashes, message, replacement }));
  freeze('records', [successor], folder);
});

// In this release a peer without an address that forks signs no checkpoints, so its followers get no numbers by mail.
test.runIf(release === '93946768')('a fork by Ben’s phone, which Cleo’s has followed', async () => {
  const world = await World.create();
  const [ada, ben, cleo] = [
    world.person(3, 'Ada'),
    world.person(2, 'Ben'),
    world.person(1, 'Cleo'),
  ];
  let peer = await ada.start(MAIL_ONLY);
  await finalAt(peer, peer.messages.sendText({ text: 'Welcome to the club.' }));
  const { link } = valueOf(await peer.membership.makeInvite({ until: 0, uses: 2 }));
  const inviteLink = must(link, 'an invite link');
  await quit(peer);
  for (const guest of [ben, cleo]) {
    await requestToJoin(guest, inviteLink, MAIL_ONLY);
    peer = await ada.start(MAIL_ONLY);
    await until(() => expect(namesAt(peer)).toContain(guest.name));
    await quit(peer);
    peer = await guest.start({ inviteLink, ...MAIL_ONLY });
    await until(() => expect(peer.status().mailbox?.state).toBe('on'));
    await quit(peer);
  }
  for (const person of [ada, ben, cleo]) {
    peer = await person.startAndRead(MAIL_ONLY);
    await until(() => expect(peer.history.pending()).toEqual([]));
    expect(peer.status().voterSets).toEqual([[3]]);
    await quit(peer);
  }

  // Ada's phone never returns.
  letPass(15 * DAY_MS);
  peer = await ben.startAndRead({ fork: { kind: 'create' }, ...MAIL_ONLY });
  await until(() => expect(peer.status().established).toBe(true));
  const { groupId } = peer.status();
  await quit(peer);
  peer = await cleo.startAndRead(MAIL_ONLY);
  const { roots } = await until(() =>
    must(
      cleo.events.find((event) => event.kind === 'fork-announced'),
      'the announcement',
    ),
  );
  await quit(peer);
  peer = await cleo.startAndRead({ fork: { kind: 'follow', roots }, ...MAIL_ONLY });
  valueOf(await peer.messages.sendText({ text: 'Who has the key?' }));
  await quit(peer);
  peer = await ben.startAndRead(MAIL_ONLY);
  await until(async () => expect(await finalTexts(peer)).toContain('Who has the key?'));
  await finalAt(peer, peer.messages.sendText({ text: 'I have it.' }));
  await quit(peer);

  for (const person of [cleo, ben, cleo, ben]) await quit(await person.startAndRead(MAIL_ONLY));
  peer = await cleo.startAndRead(MAIL_ONLY);
  expect(peer.status().groupId).toBe(groupId);
  expect(await finalTexts(peer)).toEqual(['Welcome to the club.']);
  expect(pendingTexts(peer)).toEqual(['Who has the key?', 'I have it.']);
  await quit(peer);
  freeze('fork', [ben, cleo]);
});
