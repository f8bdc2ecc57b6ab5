/** Files and histories through file servers, between headless peers that are never online together. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import Database from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { decodeRecord } from '../../shared/record/record.ts';
import { Cluster, historyViolations } from './cluster.ts';
import { copyFrom, makeFile, saved, sendFile } from './fixtures/files.ts';
import { leaves, mailboxOf, part, reads, twoRelays } from './fixtures/mailbox.ts';
import { cliPath, type PeerProcess } from './peer-process.ts';
import { released } from './releases.ts';

async function twoServers() {
  const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
  for (const server of servers) onTestFinished(server.close);
  return servers;
}

/** Every peer of `group` gets the relays. `args` names the file servers, which a released peer would refuse. */
async function setUp() {
  const servers = await twoServers();
  const group = new Cluster((await twoRelays()).flatMap(({ url }) => ['--mailbox', url]));
  onTestFinished(() => group.close());
  return { args: servers.flatMap(({ url }) => ['--file-server', url]), group, servers };
}

async function quitOnceStored(peer: PeerProcess) {
  await peer.event('file', ({ mail }) => mail?.kind === 'stored' && mail.copies === 2);
  await peer.statusWhere('all is posted', (status) => mailboxOf(status)?.unposted === 0);
  await peer.quit();
}

async function downloaded(peer: PeerProcess, message: string) {
  await peer.event('file', ({ here, size }) => here === size);
  return copyFrom(peer, message);
}

function saltOf(folder: string, message: string): Buffer {
  const database = new Database(join(folder, 'lockstep.db'));
  const { body } = database.prepare("SELECT body FROM log WHERE id = unhex(?, '-')").get(message);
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

test('an upload that quit interrupts goes on, and an absent member saves, frees and fetches the file', async () => {
  const { args, group, servers } = await setUp();
  for (const id of [2, 1]) await group.startPeer(id, args);
  await part(group);
  const { bytes, path } = makeFile('form.pdf', 2_500_000);
  for (const { faults } of servers) faults.stalls = true;
  const ada = await group.startPeer(1, args);
  const message = await sendFile(ada, path);
  await ada.event('file', ({ mail }) => mail?.kind === 'uploading');
  await ada.statusWhere('the upload shows', (status) => mailboxOf(status)?.isTransferring === true);
  await ada.quit();
  expect(ada.exit).toMatchObject({ code: 0 });
  for (const { faults } of servers) faults.stalls = false;
  await quitOnceStored(await group.startPeer(1, args));

  const ben = await group.startPeer(2, args);
  expect((await downloaded(ben, message)).equals(bytes)).toBe(true);
  const state = () => ben.events.findLast(({ event }) => event === 'file');
  ben.send({ cmd: 'free', message, evenLast: true });
  await ben.until('it is gone', () => state().here === 0);
  ben.send({ cmd: 'fetch', message });
  await ben.until('it is back', () => state().here === bytes.length);
});

test('a newcomer by mail gets a long history with its numbers, and a file from it', async () => {
  const { args, group, servers } = await setUp();
  const founder = await group.startPeer(2, args);
  await founder.statusWhere(
    'the servers are chosen',
    (status) => mailboxOf(status)?.fileServers?.length === 2,
  );
  const { bytes, path } = makeFile('form.pdf', 90_000);
  const message = await sendFile(founder, path);
  for (let n = 0; n < 500; n++) founder.send({ cmd: 'send', text: `${n} ${'la '.repeat(1_000)}` });
  await group.allFinal([await founder.say({ cmd: 'send', text: 'the end' })]);
  const joinBy = ['--invite', await founder.invite({ uses: 1 })];
  await founder.quit();
  const asking = group.spawnPeer(1, args, { joinBy });
  onTestFinished(async () => void (await asking.kill()));
  await asking.statusWhere(
    'the request waits',
    (status) => mailboxOf(status)?.isRequestPosted === true,
  );
  await asking.quit();
  const admitter = await group.startPeer(2, args);
  await admitter.until('both parts and the file are there', () =>
    servers.every(({ blobs }) => blobs.size >= 3),
  );
  await admitter.statusWhere('they are announced', (status) => !mailboxOf(status).isTransferring);
  await admitter.quit();

  const ben = await group.startPeer(1, args, { joinBy });
  await ben.until('all is final', () => ben.texts().includes('the end'));
  expect(ben.texts()).toEqual(founder.texts());
  expect(historyViolations([founder.final, ben.final])).toEqual([]);
  expect((await saved(ben, message)).equals(bytes)).toBe(true);
});

test('a peer of 74bf3fa6 goes on by mail, gets the file over a connection, and erases its key', async () => {
  const { args, group, servers } = await setUp();
  const ids = [3, 2, 1];
  const start = (id: number) =>
    id === 2 ? group.startPeer(id, [], released('74bf3fa6')) : group.startPeer(id, args);
  for (const id of ids) await start(id);
  await part(group);
  const { bytes, path } = makeFile('form.pdf', 90_000);
  const message = await sendFile(await start(1), path, 'the form');
  await quitOnceStored(group.peer(1));
  await reads(await start(2), 'the form');
  await leaves(group.peer(2), 'thanks');
  await reads(await start(3), 'thanks');
  await downloaded(group.peer(3), message);
  await Promise.all([start(1), start(2)]);
  expect((await saved(group.peer(2), message)).equals(bytes)).toBe(true);
  await part(group);

  const salt = saltOf(group.dataOf(1), message);
  for (const id of ids) expect(filesWith(group.dataOf(id), salt)).not.toEqual([]);
  await Promise.all(ids.map(start));
  await group.allFinal([await group.peer(1).say({ cmd: 'delete', message })]);
  await expect.poll(() => ids.flatMap((id) => filesWith(group.dataOf(id), salt))).toEqual([]);
  await expect.poll(() => servers.map(({ blobs }) => blobs.size)).toEqual([0, 0]);
});

test('check tells a file server that keeps files from one that drops them, also among a group’s', async () => {
  const { args, group, servers } = await setUp();
  const [good, bad] = servers;
  const ada = await group.startPeer(1, args);
  await ada.statusWhere('the servers are in use', (status) => {
    const mailbox = mailboxOf(status);
    return mailbox?.state === 'on' && mailbox.fileServers?.length === 2;
  });
  bad.faults.drops = true;
  const check = (...urls) => promisify(execFile)(process.execPath, [cliPath, 'check', ...urls]);
  expect((await check(`${good.url}/`)).stdout).toBe(`${good.url}: keeps what it is given\n`);
  const lines = `${good.url}: keeps what it is given\n${bad.url}: accepts files, but does not keep them`;
  for (const what of [
    [good.url, bad.url],
    ['--data', group.dataOf(1)],
  ])
    await expect(check(...what)).rejects.toMatchObject({
      code: 1,
      stdout: expect.stringContaining(lines),
    });
});
