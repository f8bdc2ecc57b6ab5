/** Relays and file servers beside real processes: their options, `check`, and the exit. stories/mailbox.story.test.ts has the stories. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import Database from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { decodeRecord } from '../../shared/record/record.ts';
import { Cluster } from './cluster.ts';
import { copyFrom, makeFile, sendFile } from './fixtures/files.ts';
import { mailboxOf, part, reads, twoRelays } from './fixtures/mailbox.ts';
import { cliPath } from './peer-process.ts';

const urlsOf = (relays) => relays.map(({ url }) => url);
const lockstep = (...args) =>
  promisify(execFile)(process.execPath, [cliPath, ...args]).catch((failure) => failure);

async function setUp() {
  const [relays, servers] = [
    await twoRelays(),
    [await startTestFileServer(), await startTestFileServer()],
  ];
  for (const server of servers) onTestFinished(server.close);
  const group = new Cluster();
  onTestFinished(() => group.close());
  const relayArgs = urlsOf(relays).flatMap((url) => ['--mailbox', url]);
  const args = [...relayArgs, ...urlsOf(servers).flatMap((url) => ['--file-server', url])];
  return { args, group, relays, servers };
}

function saltOf(folder: string, message: string): Buffer {
  const database = new Database(join(folder, 'lockstep.db'));
  const { body } = database
    .prepare(
      "SELECT body FROM (SELECT id, body FROM log UNION ALL SELECT id, body FROM pending) WHERE id = unhex(?, '-')",
    )
    .get(message);
  database.close();
  return Buffer.from(decodeRecord(body).salt);
}

function filesWith(folder: string, bytes: Buffer): string[] {
  const forms = [bytes, bytes.toString('hex'), bytes.toString('base64').replaceAll('=', '')];
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => join(parentPath, name))
    .filter((path) => forms.some((form) => readFileSync(path).includes(form)));
}

test('a relay that the own options do not name is never contacted, nor any while the mailbox is off', async () => {
  const relays = await twoRelays();
  const group = await Cluster.start(2);
  onTestFinished(() => group.close());
  expect(mailboxOf(await group.peer(1).status())).toBeUndefined();
  await group.peer(1).say({ cmd: 'mailbox', relays: urlsOf(relays) });
  await group.allStatus(
    'forbidden',
    (status) => mailboxOf(status)?.relays[0]?.state === 'forbidden',
  );
  expect(await group.peer(2).ask({ cmd: 'mailbox', relays: [] })).toMatchObject({
    code: 'BAD_COMMAND',
  });
  await group.peer(2).quit();
  const ben = await group.startPeer(2, ['--no-mailbox']);
  await ben.statusWhere('stays out', (status) => mailboxOf(status)?.state === 'opted-out');
  expect(relays.map(({ counters }) => counters.connections)).toEqual([0, 0]);
});

test('members who are all online post nothing, one without the mailbox is named, and check finds the servers that drop', async () => {
  const { args, group, relays, servers } = await setUp();
  const ada = await group.startPeer(3, args);
  const ben = await group.startPeer(2, ['--no-mailbox']);
  await group.settled();
  await ada.say({ cmd: 'send', text: 'hello' });
  await reads(ben, 'hello');
  expect((await lockstep('status', '--data', group.dataOf(3))).stdout).toContain(
    'mail does not reach peer_2',
  );
  expect(relays.map(({ counters }) => counters.received)).toEqual([0, 0]);
  await ada.statusWhere(
    'the servers are in use',
    (status) => mailboxOf(status)?.fileServers?.length === 2,
  );
  const [good, bad] = urlsOf(servers);
  expect(await lockstep('check', `${good}/`)).toEqual({
    stdout: `${good}: keeps what it is given\n`,
    stderr: '',
  });
  relays[1].faults.drop = true;
  servers[1].faults.drops = true;
  for (const what of [['--data', group.dataOf(3)], urlsOf([...relays, ...servers])]) {
    const { code, stdout } = await lockstep('check', ...what);
    expect([code, stdout.trim().split('\n')]).toEqual([
      1,
      [
        `${relays[0].url}: keeps what it is given`,
        expect.stringContaining(`${relays[1].url}: accepts mail, but does not keep it`),
        `${good}: keeps what it is given`,
        expect.stringContaining(`${bad}: accepts files, but does not keep them`),
      ],
    ]);
  }
});

test('an upload goes on after an exit, and a deletion erases the file’s key and its copies on the servers', async () => {
  const { args, group, servers } = await setUp();
  await group.startPeer(2, args);
  await group.startPeer(1, args);
  await part(group);
  const { bytes, path } = makeFile('form.pdf', 90_000);
  for (const { faults } of servers) faults.stalls = true;
  let ada = await group.startPeer(2, args);
  const message = await sendFile(ada, path, 'the form');
  await ada.event('file', ({ mail }) => mail?.kind === 'uploading');
  // An open upload does not hold up the exit.
  expect(await ada.quit()).toMatchObject({ code: 0 });
  for (const { faults } of servers) faults.stalls = false;
  ada = await group.startPeer(2, args);
  await ada.event('file', ({ mail }) => mail?.kind === 'stored' && mail.copies === 2);
  await ada.statusWhere('all is posted', (status) => mailboxOf(status)?.unposted === 0);
  await ada.quit();
  const salt = saltOf(group.dataOf(2), message);
  const ben = await group.startPeer(1, args);
  await ben.event('file', ({ here }) => here === bytes.length);
  expect((await copyFrom(ben, message)).equals(bytes)).toBe(true);
  await group.startPeer(2, args);
  const holders = () => [1, 2].filter((id) => filesWith(group.dataOf(id), salt).length > 0);
  await expect.poll(holders).toEqual([1, 2]);
  await group.allFinal([await group.peer(2).say({ cmd: 'delete', message })]);
  await expect.poll(holders).toEqual([]);
  await expect.poll(() => servers.map(({ blobs }) => blobs.size)).toEqual([0, 0]);
});
