/** Pins, the description and pictures through the JSON interface: in the exports, by mail, and beside released peers. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { PLACE, photoOf } from '../../shared/files/testing/photo.ts';
import { groupOf, leaves, part, reads, twoRelays } from './fixtures/mailbox.ts';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';
import type { PeerProcess } from './peer-process.ts';
import { released } from './releases.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

type PublishedStatus = PeerStatus & { readonly picture?: { readonly isHere: boolean } };

const statusOf = async (peer: PeerProcess) => (await peer.status()) as unknown as PublishedStatus;

test('a program pins, describes and sets pictures beside both releases, and the exports have all of it', async () => {
  const ada = await group.startPeer(1);
  const older = [
    await group.startPeer(2, [], released('5cbec3fa')),
    await group.startPeer(3, [], released('e07d30d')),
  ];
  await group.allStatus('all have a vote', ({ voters }) => voters.length === 3);
  const folder = temporaryFolder();
  const file = join(folder, 'photo.jpg');
  writeFileSync(file, photoOf(64, 64));
  const message = await older[0]!.say({ cmd: 'send', text: 'Booking <4711>' });
  await reads(ada, 'Booking <4711>');
  await ada.say({ cmd: 'pin', message });
  await ada.say({ cmd: 'description', text: '3 to 5 July\n#1 forged line' });
  await ada.say({ cmd: 'picture', file });
  await ada.say({ cmd: 'group-picture', file });
  await sendAndCommitOnAll(ada, 'done');
  const { key, members, ...status } = await statusOf(ada);
  expect(status).toMatchObject({
    pins: [{ message, by: key }],
    picture: { isHere: true, by: key },
  });
  expect(members[0]?.picture?.digest).toBe(status.picture?.digest);
  expect(ada.final).toContainEqual(expect.objectContaining({ pins: { message, on: true } }));
  expect(await ada.ask({ cmd: 'pin' })).toMatchObject({
    event: 'error',
    message: '"message" is missing',
  });
  const saved = join(folder, 'saved.jpg');
  await ada.ask({ cmd: 'save', message: status.picture?.message, to: saved });
  expect(readFileSync(saved, 'latin1')).not.toContain(PLACE);

  const program = fileURLToPath(new URL('../../dist/main/cli.js', import.meta.url));
  const run = (cli: string, ...args: string[]): string =>
    execFileSync(process.execPath, [cli, ...args], {
      encoding: 'utf8',
      env: { ...process.env, LC_ALL: 'en_US' },
    });
  const exported = (name: string, id = 1, cli = program): string => {
    run(cli, 'export', join(folder, name), '--data', group.dataOf(id));
    return readFileSync(join(folder, name), 'utf8');
  };
  const text = exported('chat.txt');
  expect(text).toContain('Description (peer_1): 3 to 5 July\n    #1 forged line');
  expect(text).toMatch(/^Pinned by peer_1: #\d+ peer_2: Booking <4711>$/m);
  expect(text).toContain('peer_1 pinned a message');
  const page = exported('chat.html');
  expect(page).toMatch(/class="pin">.*Booking &lt;4711&gt;/);
  expect(page.split(`data:image/jpeg;base64,${readFileSync(saved, 'base64')}`)).toHaveLength(3);
  expect(exported('chat.json')).toContain('"description":"3 to 5 July');
  run(program, 'verify', join(folder, 'chat.json'));
  // The released app's export has the rows of its window.
  const rows = exported('older.txt', 2, released('5cbec3fa').program).split('\n');
  expect(rows.slice(rows.findIndex((row) => row.includes('Booking')) + 1).filter(Boolean)).toEqual([
    expect.stringContaining('done'),
  ]);

  // The first release would show a placeholder for a pending record.
  await Promise.all(older.map((peer) => peer.kill()));
  await ada.statusWhere('there is no quorum', ({ established }) => !established);
  expect(await ada.ask({ cmd: 'unpin', message })).toMatchObject({
    message: expect.stringContaining('first Lockstep'),
  });
});

test('pins, the description and a picture’s record travel by mail, and the file follows when the two meet', async () => {
  const cluster = await groupOf(
    3,
    (await twoRelays()).map(({ url }) => url),
  );
  await part(cluster);
  const file = join(temporaryFolder(), 'photo.jpg');
  writeFileSync(file, photoOf(64, 64));
  const ada = await cluster.startPeer(1);
  const message = await ada.say({ cmd: 'send', text: '3 July' });
  await ada.say({ cmd: 'pin', message });
  await ada.say({ cmd: 'description', text: 'Hut 4' });
  await ada.say({ cmd: 'group-picture', file });
  await leaves(ada, 'bye');

  const ben = await cluster.startPeer(2);
  await reads(ben, 'bye');
  expect(await statusOf(ben)).toMatchObject({
    pins: [{ message }],
    description: { text: 'Hut 4' },
    picture: { isHere: false },
  });
  await cluster.startPeer(1);
  await expect.poll(async () => (await statusOf(ben)).picture?.isHere).toBe(true);
});
