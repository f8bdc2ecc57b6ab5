/** `--serve` as its operator uses it. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseInvite } from '../../main/peer/keys/invite.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from './cluster.ts';
import { copyFrom, makeFile, sendFile } from './fixtures/files.ts';
import { exchangeKeys, mailboxOf, twoRelays } from './fixtures/mailbox.ts';
import { shortWait } from './injected-wait.ts';
import { cliPath, PeerProcess } from './peer-process.ts';

async function setUp(env = {}) {
  const group = new Cluster();
  onTestFinished(() => group.close());
  const data = join(group.home, 'club');
  const port = String(await freePort());
  const origin = `http://127.0.0.1:${port}`;
  const start = (...args: string[]) => {
    const server = new PeerProcess({ home: group.home, args: ['--data', data, ...args], env });
    onTestFinished(async () => void (await server.kill()));
    return server;
  };
  const run = (...args: string[]) => {
    const { status, stderr, stdout } = spawnSync(process.execPath, [
      cliPath,
      ...args,
      '--data',
      data,
    ]);
    return { code: status, text: `${String(stdout)}${String(stderr)}`.trim() };
  };
  const serve = (...args: string[]) => start('--json', '--serve', origin, ...args);
  const serversOf = (link: string) => ['--mailbox', relayOf(link), '--file-server', origin];
  const stateFile = join(data, 'server', 'server.json');
  return { group, origin, port, run, serve, serversOf, start, stateFile };
}

function relayOf(link: string): string {
  return parseInvite(link).value.relays[0];
}

async function makesFinal(peer: PeerProcess, text: string) {
  await peer.say({ cmd: 'send', text });
  await peer.until(`"${text}" is final`, () => peer.texts().includes(text));
}

test('as a service it prints one link across restarts, and works while its proxy is down', async () => {
  const { origin, port, run, start, stateFile } = await setUp();
  const site = `https://localhost:${await freePort()}`;
  const args = ['--quiet', '--serve', site, '--pages', port];
  const startService = async () => {
    const server = start(...args);
    server.child.stdin.end();
    await server.until('the QR code', () => server.garbage.some((line) => line.includes('▄')));
    return { server, link: server.garbage.find((line) => line.startsWith(`${site}/#`)) };
  };
  const { link, server } = await startService();
  const { groupId, seeds } = parseInvite(link).value;
  const pass = relayOf(link).slice(-32);
  expect(seeds).toEqual([]);
  for (const query of ['', '?probe'])
    expect((await fetch(`${origin}/healthz${query}`)).status).toBe(200);
  const page = await (await fetch(origin)).text();
  const hash = createHash('sha256').update('lockstep served group\0').update(groupId).digest('hex');
  expect(page).toContain(`<meta name="club-server" content="${hash}">`);
  expect(page).toContain(`<meta name="forwarder" content="${site}/push">`);
  expect(await (await fetch(`${origin}/service-worker.js`)).text()).toMatch(/"id":"\w{72}"/);
  expect(await (await fetch(`${origin}/push`, { method: 'POST', body: '[]' })).json()).toEqual([]);
  const [check, status] = [run('check').text, run('status').text];
  expect(check.match(/keeps what it is given/g)).toHaveLength(2);
  expect(check).toContain(`public address ${site}: does not answer`);
  expect(status).toContain('the quota is 5000 MB');
  expect(page + check + status).not.toContain(pass);
  expect(JSON.parse(run('status', '--json').text).disk.letterBytes).toBeGreaterThan(0);
  expect(run(...args)).toEqual({ code: 2, text: expect.stringContaining('is in use already') });

  await server.kill();
  const again = await startService();
  expect(again.link).toBe(link);
  again.server.signal('SIGTERM');
  expect(await again.server.ended()).toMatchObject({ code: 0 });
  writeFileSync(stateFile, '{');
  expect(run(...args)).toEqual({ code: 2, text: expect.stringContaining('is damaged') });
  rmSync(stateFile);
  expect(relayOf((await startService()).link)).not.toContain(pass);
});

test('it writes nothing into a folder that it has not locked', async () => {
  const { origin, run, start, stateFile } = await setUp();
  const other = start('--json', '--id', '5', '--port', '0');
  await makesFinal(other, 'mine');
  // Like a group's folder in the app, which has no control socket.
  rmSync(join(stateFile, '..', '..', 'peer.sock'));
  expect(run('--serve', origin).text).toContain('DATA_IN_USE');
  expect(existsSync(join(stateFile, '..'))).toBe(false);
});

test('stores that fail to open end it with a code after which systemd tries again', async () => {
  const { origin, run, stateFile } = await setUp();
  mkdirSync(join(stateFile, '..', 'relay.db'), { recursive: true });
  expect(run('--serve', origin)).toEqual({ code: 1, text: expect.stringContaining('relay.db') });
});

test('the server keeps a request by mail across a restart, until its operator answers', async () => {
  const { group, run, serve, serversOf } = await setUp();
  const first = serve();
  await first.event('admin-invite');
  const link = run('invite', '--uses', '30', '--asks').text.replaceAll(/&seed=[^&]*/g, '');
  const args = ['--json', '--id', '7', '--port', '0', '--name', 'Mia', '--invite', link];
  const mia = new PeerProcess({ home: group.home, args: [...args, ...serversOf(link)] });
  onTestFinished(async () => void (await mia.kill()));
  await mia.event('asking');
  await first.kill();
  await serve().statusWhere('Mia waits', ({ applicants }) => applicants?.length === 1);
  const [, tag] = /^(\w{8}) "Mia"$/.exec(run('admit').text);
  expect(run('admit', 'Mia')).toEqual({ code: 1, text: expect.stringContaining(tag) });
  expect(run('admit', tag)).toEqual({ code: 0, text: `${tag} "Mia" is let in` });
  await mia.event('ready');
  expect(run('admit')).toEqual({ code: 0, text: 'nobody asks to join' });
});

test('the first guest becomes admin once, and the operator manages the members', async () => {
  const { group, run, serve, serversOf, stateFile } = await setUp();
  const first = serve();
  const { link } = await first.event('admin-invite');
  const stateBefore = readFileSync(stateFile);
  const ada = await group.startPeer(7, ['--name', 'Ada', ...serversOf(link)], {
    joinBy: ['--invite', link.replaceAll(/&seed=[^&]*/g, '')],
  });
  await first.statusWhere('Ada is admin and votes', ({ lists, members }) => {
    return lists.every((ids) => ids.includes(7)) && members.every(({ admin }) => admin);
  });
  expect(await ada.ask({ cmd: 'invite' })).toMatchObject({
    link: expect.stringMatching(/^lockstep:/),
    url: expect.stringContaining(`${new URL(link).origin}/join/#lockstep:`),
  });
  await ada.kill();
  await makesFinal(first, 'the laptop is closed');
  expect(run('unadmin', 'Ada')).toEqual({ code: 0, text: 'Ada is no admin any more' });
  await makesFinal(first, 'dismissed');
  await first.kill();

  // As after a crash between the appointment and the write of this file.
  writeFileSync(stateFile, stateBefore);
  const second = serve();
  await second.until('the invite is done', () => !readFileSync(stateFile).equals(stateBefore));
  expect(run('members').text.split('\n').toSorted()).toEqual([
    '1000000\tadmin\tServer',
    '7\tmember\tAda',
  ]);
  const { invite } = parseInvite(run('invite', '--uses', '30', '--hours', '2').text).value
    .bearerInvite;
  expect([invite.uses, Math.round((invite.until - Date.now()) / 3_600_000)]).toEqual([30, 2]);
  expect(run('admin', 'Ben')).toEqual({ code: 1, text: expect.stringContaining('nobody here') });
  expect(run('admin', '7')).toEqual({ code: 0, text: 'Ada is an admin now' });
  const { key } = JSON.parse(run('members', '--json').text).find(({ id }) => id === 7);
  expect(run('remove', `key:${key}`).code).toBe(0);
  await makesFinal(second, 'alone again');
  expect(JSON.parse(run('members', '--json').text)).toHaveLength(1);
  expect(second.events.map(({ event }) => event)).not.toContain('admin-invite');
  expect([...first.garbage, ...second.garbage]).toEqual([]);
});

test('it goes on hosting after its removal and a restart, and can be invited back', async () => {
  const { group, origin, run, serve, serversOf, stateFile } = await setUp();
  const first = serve();
  const { link } = await first.event('admin-invite');
  const ada = await group.startPeer(7, ['--name', 'Ada', ...serversOf(link)], {
    joinBy: ['--invite', link],
  });
  await ada.statusWhere('Ada is admin', ({ members }) => members.every(({ admin }) => admin));
  // A headless peer removes no voter that its quorum needs.
  const ben = await group.startPeer(8, serversOf(link), {
    joinBy: ['--invite', await ada.invite()],
  });
  await ada.statusWhere('all vote', ({ lists }) => lists.every(({ length }) => length === 3));
  await ada.say({ cmd: 'remove', member: (await first.event('ready')).key });
  await first.event('server-removed');
  await first.kill();
  const second = serve();
  await second.event('server-removed');
  expect((await fetch(origin)).status).toBe(200);
  for (const command of [['invite'], ['admin', 'Ada']])
    expect(run(...command)).toEqual({ code: 1, text: expect.stringContaining('has removed') });
  expect(run('status')).toEqual({ code: 0, text: expect.stringContaining('has removed') });
  expect(run('check').text.match(/keeps what it is given/g)).toHaveLength(2);
  expect(run('backup', join(group.home, 'backup')).code).toBe(0);
  await makesFinal(ada, 'without the server');
  const invite = await ada.invite();
  for (const peer of [ben, ada, second]) await peer.quit();

  // The steps of docs/server.md.
  const data = join(stateFile, '..', '..');
  renameSync(data, `${data}.old`);
  mkdirSync(data);
  renameSync(join(`${data}.old`, 'server'), join(data, 'server'));
  const third = serve('--id', '2000001', '--invite', invite);
  await expect.poll(() => fetch(origin).then(({ status }) => status, String)).toBe(200);
  for (const id of [7, 8]) await group.startPeer(id, serversOf(link));
  await third.until('it has the history', () => third.texts().includes('without the server'));
  expect(run('invite').code).toBe(0);
});

test('it joins a group with other relays, and replaces them once it is made admin', async () => {
  const { group, origin, serve } = await setUp();
  const ada = await group.startPeer(
    1,
    (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]),
  );
  const server = serve('--invite', await ada.invite());
  await server.event('needs-admin');
  await server.statusWhere(
    'its mailbox runs',
    (status) => mailboxOf(status)?.state === 'on' && mailboxOf(status).unreachable.length === 0,
  );
  const { id, key } = await server.event('ready');
  expect(id).toBe(2_000_000);
  await ada.say({ cmd: 'admin', member: key });
  await ada.statusWhere(
    'the servers are chosen',
    (status) => mailboxOf(status).fileServers?.[0] === origin,
  );
  expect(relayOf(await ada.invite())).toContain('/lockstep-relay/');
  expect(server.events.map(({ event }) => event)).not.toContain('admin-invite');
});

test('a folder of --pages keeps its id, name and history', async () => {
  const { port, run, serve, start } = await setUp();
  const before = start('--json', '--id', '5', '--name', 'Attic', '--port', '0', '--pages', port);
  await makesFinal(before, 'earlier');
  await before.quit();
  const server = serve();
  await server.event('admin-invite');
  expect((await server.event('ready')).commit).toBeGreaterThanOrEqual(before.final.at(-1).seq);
  expect(run('members').text).toBe('5\tadmin\tAttic');
});

test('peers that are never online together pass a file through it', async () => {
  const { group, serve, serversOf } = await setUp();
  const args = serversOf((await serve().event('admin-invite')).link);
  for (const id of [2, 1]) await group.startPeer(id, args);
  await exchangeKeys(group);
  await group.peer(2).quit();
  const ada = group.peer(1);
  const { bytes, path } = makeFile('form.pdf', 2_500_000);
  const message = await sendFile(ada, path);
  await ada.event('file', ({ mail }) => mail?.kind === 'stored');
  await ada.statusWhere('all is posted', (status) => mailboxOf(status)?.unposted === 0);
  await ada.quit();

  const ben = await group.startPeer(2, args);
  await ben.event('file', ({ here, size }) => here === size);
  expect((await copyFrom(ben, message)).equals(bytes)).toBe(true);
});

test('a new server with the pass of a lost one joins through its own relay', async () => {
  const { group, serve, serversOf, stateFile } = await setUp(shortWait('MISSING_MS', 100));
  const lost = serve();
  const { link } = await lost.event('admin-invite');
  const ada = await group.startPeer(7, serversOf(link), { joinBy: ['--invite', link] });
  await ada.statusWhere('all have keys', (status) => mailboxOf(status)?.unreachable.length === 0);
  await makesFinal(ada, 'before the loss');
  await lost.kill();
  rmSync(join(stateFile, '..', '..'), { recursive: true });
  mkdirSync(join(stateFile, '..'), { recursive: true });
  writeFileSync(stateFile, JSON.stringify({ pass: /lockstep-relay%2F(\w{32})/.exec(link)[1] }));
  const server = serve('--invite', (await ada.invite()).replaceAll(/&seed=[^&]*/g, ''));
  await server.until('the history', () => server.texts().includes('before the loss'));
  ada.send({ cmd: 'go-on' });
  await server.event('gone-on');
  await server.until(
    'it has followed',
    () => server.events.filter(({ event }) => event === 'ready')[1],
  );
  await makesFinal(server, 'after the loss');
});
