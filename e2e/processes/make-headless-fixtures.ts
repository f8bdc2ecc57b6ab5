/** The part of make-fixtures.ts that freezes open links, an export and waiting letters, through the JSON interface. It runs under Vitest. */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { Cluster } from './cluster.ts';
import { freeze } from './fixtures/freezing.ts';
import { mailboxOf } from './fixtures/mailbox.ts';
import { cliPath, type PeerProcess } from './peer-process.ts';

const [ADA, TABLET, BEN, CLEO, DAN, EVE] = [9, 5, 4, 3, 2, 1];

/** Each has more than 64 bytes. One is given at the join, and one by a rename. */
const [LONG_NAME, LONG_RENAME] = ['สุภาภรณ์ ศรีสวัสดิ์วงศ์', '𠮷'.repeat(32)];

function newGroup(args: readonly string[] = []): Cluster {
  const group = new Cluster(args);
  onTestFinished(() => group.close());
  return group;
}

function copyOfData(group: Cluster, ids: readonly number[]): string {
  const folder = temporaryFolder();
  for (const id of ids) cpSync(group.dataOf(id), join(folder, `peer-${id}`), { recursive: true });
  return folder;
}

test('a group whose members have come and gone, with its open links and its export', async () => {
  const group = newGroup();
  const writes = async (peer: PeerProcess, command: object): Promise<string> => {
    const message = await peer.say(command);
    await group.allFinal([message]);
    return message;
  };
  const ada = await group.startPeer(ADA, ['--name', 'Ada']);
  const admit = async (id: number, name: string): Promise<PeerProcess> => {
    const joinBy = ['--invite', await ada.invite({ uses: 1 })];
    const peer = await group.startPeer(id, ['--name', name], { joinBy });
    await group.settled();
    return peer;
  };
  const ben = await admit(BEN, LONG_NAME);
  const [cleo, dan] = [await admit(CLEO, 'Cleo'), await admit(DAN, 'Dan')];
  const keyOf = async (peer: PeerProcess): Promise<string> => (await peer.event('ready')).key;

  await writes(ada, { cmd: 'name-group', name: 'Lake weekend' });
  const question = await writes(ben, { cmd: 'send', text: 'Who is coming, @Ada?', topic: 'Trip' });
  await writes(cleo, { cmd: 'react', message: question, emoji: '👍' });
  await writes(ada, { cmd: 'pin', message: question });
  const options = [{ label: 'Bow', seats: 1 }];
  const message = await writes(ada, { cmd: 'list', text: 'Boat', options });
  for (const peer of [dan, cleo, ben, ada]) await writes(peer, { cmd: 'pick', message });
  await writes(ada, { cmd: 'admin', member: await keyOf(ben) });
  await writes(ada, { cmd: 'name-self', name: LONG_RENAME });
  await ada.say({ cmd: 'remove', member: await keyOf(dan) });
  await dan.ended();
  cleo.send({ cmd: 'leave' });
  await cleo.ended();
  await group.settled();

  const deviceLink = async (recovery: boolean) =>
    (await ada.ask({ cmd: 'link-device', recovery })).link;
  const joinBy = ['--device-link', await deviceLink(false)];
  await writes(await group.startPeer(TABLET, [], { joinBy }), { cmd: 'send', text: 'Me too' });
  await group.settled();

  const links = {
    once: await ada.invite({ uses: 1, hours: 24 }),
    lasting: await ada.invite(),
    device: await deviceLink(false),
    recovery: await deviceLink(true),
  };
  await writes(ada, { cmd: 'send', text: 'Until Friday, then.' });
  await group.settled();
  const ids = [...group.peers].flatMap(([id, peer]) => (peer.exit === null ? id : []));
  // A read queues behind all earlier writes, so the kill loses no commit index.
  await Promise.all(group.running().map((peer) => peer.ask({ cmd: 'history', limit: 1 })));
  await group.stop();

  const folder = copyOfData(group, ids);
  const args = ['export', join(folder, 'export.json'), '--data', group.dataOf(ADA)];
  execFileSync(process.execPath, [cliPath, ...args]);
  freeze('group', folder, { links, peers: ids.map((id) => ({ id, port: group.portOf(id) })) });
});

test('letters that wait: a text for the voter, a numbered one, a welcome and a join request', async () => {
  const relay = await startTestRelay();
  onTestFinished(relay.close);
  const group = newGroup(['--mailbox', relay.url]);
  const open = (id: number) => group.startPeer(id, [], { joinBy: [] });
  const quitWhenPosted = async (peer: PeerProcess): Promise<void> => {
    await peer.statusWhere('all is posted', (status) => mailboxOf(status)?.unposted === 0);
    await peer.quit();
  };

  let ada = await group.startPeer(ADA, ['--name', 'Ada']);
  await ada.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
  await group.allFinal([await ada.say({ cmd: 'send', text: 'Welcome to the club.' })]);
  const link = await ada.invite();
  await ada.quit();

  const joinBy = ['--invite', link];
  const request = async (id: number, name: string): Promise<void> => {
    const guest = group.spawnPeer(id, ['--name', name], { joinBy });
    group.peers.set(id, guest);
    await guest.statusWhere('it waits', (status) => mailboxOf(status)?.isRequestPosted === true);
    await guest.quit();
  };
  const admit = async (size: number, text: string): Promise<void> => {
    ada = await open(ADA);
    await ada.statusWhere('all are admitted', ({ members }) => members.length === size);
    await group.allFinal([await ada.say({ cmd: 'send', text })]);
    await quitWhenPosted(ada);
  };
  await request(BEN, 'Ben');
  await request(CLEO, 'Cleo');
  await admit(3, 'Hello, you two.');
  for (const id of [BEN, CLEO]) {
    const guest = await group.startPeer(id, [], { joinBy });
    await guest.until('the history', () => guest.texts().includes('Hello, you two.'));
    await quitWhenPosted(guest);
  }

  await request(DAN, 'Dan');
  await admit(4, 'We sail on Friday.');
  const ben = await open(BEN);
  await ben.until('the text', () => ben.texts().includes('We sail on Friday.'));
  const before = relay.events.length;
  await ben.say({ cmd: 'send', text: 'I bring the ropes.' });
  await ben.until('a letter', () => relay.events.length > before);
  await quitWhenPosted(ben);
  await request(EVE, 'Eve');

  const folder = copyOfData(group, [ADA, BEN, CLEO, DAN, EVE]);
  const { hash, seq } = ada.final.find(({ text }) => text === 'We sail on Friday.');
  freeze('letters', folder, { link, hash, seq, relay: relay.url, events: relay.events });
});
