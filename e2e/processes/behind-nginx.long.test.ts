/** A club server behind Debian's nginx, with the block of docs/server.md and with an operator's mistakes in it. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../main/platform/testing/needs.ts';
import { parseInvite } from '../../main/peer/keys/invite.ts';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from './cluster.ts';
import { copyFrom, makeFile, sendFile } from './fixtures/files.ts';
import { exchangeKeys, mailboxOf } from './fixtures/mailbox.ts';
import { cliPath, PeerProcess } from './peer-process.ts';

const NGINX = '/usr/sbin/nginx';
const MANUAL = readFileSync(new URL('../../docs/server.md', import.meta.url), 'utf8');
const [, BLOCK] = /```nginx\n([^`]+)/.exec(MANUAL);
const withNginx = test.runIf(needs('nginx', existsSync(NGINX)));

/** Returns the function that restarts nginx with one replacement in the block. */
function nginxIn(home: string, port: number, upstream: number) {
  for (const name of ['own', 'stranger']) {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}-privkey.pem`;
    const args = `req -x509 ${key} -out ${name}-fullchain.pem -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1`;
    execFileSync('openssl', args.split(' '), { cwd: home, stdio: 'ignore' });
  }
  const block = BLOCK.replace('443', `127.0.0.1:${port}`)
    .replace(':8601', `:${upstream}`)
    .replaceAll(/\/etc\/\S+\//g, 'own-');
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((kind) => `${kind}_temp_path ${kind};`)
    .join(' ');
  let nginx;
  const stop = async () => void (nginx?.kill() && (await once(nginx, 'exit')));
  onTestFinished(stop);
  return async (from: RegExp | string = '', to = '') => {
    await stop();
    const http = `http { access_log off; ${folders} ${block.replace(from, to)} }`;
    writeFileSync(
      join(home, 'nginx.conf'),
      `daemon off; master_process off; pid nginx.pid; events {} ${http}`,
    );
    nginx = spawn(NGINX, ['-p', home, '-e', 'error.log', '-c', 'nginx.conf'], { stdio: 'ignore' });
    await expect.poll(() => existsSync(join(home, 'nginx.pid'))).toBe(true);
  };
}

async function setUp() {
  const group = new Cluster();
  onTestFinished(() => group.close());
  const { home } = group;
  const [port, upstream] = [await freePort(), await freePort()];
  const origin = `https://127.0.0.1:${port}`;
  const configure = nginxIn(home, port, upstream);
  await configure();
  // OpenSSL's variable stands in for the system's store.
  const env = { SSL_CERT_FILE: join(home, 'own-fullchain.pem') };
  const start = (name: string, ...args: string[]) => {
    const peer = new PeerProcess({ home, env, args: ['--data', join(home, name), ...args] });
    onTestFinished(async () => void (await peer.kill()));
    return peer;
  };
  const server = start('club', '--json', '--serve', origin, '--pages', String(upstream));
  const { link } = await server.event('admin-invite');
  const servers = ['--mailbox', parseInvite(link).value.relays[0], '--file-server', origin];
  const run = (...args: string[]) =>
    spawnSync(process.execPath, [cliPath, ...args, '--data', join(home, 'club')], {
      encoding: 'utf8',
    });
  return { configure, env, group, link, run, servers, start };
}

withNginx('check and status name the setting to change', async () => {
  const { configure, run } = await setUp();
  const status = () => JSON.parse(run('status', '--json').stdout);
  const kinds = () => status().publicAddress.findings.map(({ kind }) => kind);
  expect(kinds()).toEqual(['works', 'body-limit', 'private-here']);
  expect(run('check').status).toBe(0);
  await configure('location', 'client_max_body_size 2m; location');
  expect(kinds()).toEqual(['works', 'private-here']);
  expect(status().disk.fileBytes).toBe(0);
  for (const [from, to, setting] of [
    [/own-/g, 'stranger-', 'ssl_certificate'],
    [/proxy_pass .*/, 'return 502;', 'proxy_pass'],
    [/proxy_pass .*/, 'return 401;', 'auth_basic'],
    [/proxy_pass .*/, 'return 301 /elsewhere;', 'server_name'],
    ['location', 'location /peer { return 404; } location', 'at /peer'],
    ['location', 'client_max_body_size 100k; location', 'client_max_body_size'],
    [/proxy_set_header Upgrade.*/, '', 'proxy_set_header Upgrade'],
  ]) {
    await configure(from, to);
    expect(run('check')).toMatchObject({ status: 1, stdout: expect.stringContaining(setting) });
  }
  expect(run('status')).toMatchObject({ status: 0, stdout: expect.stringContaining('Upgrade') });
});

withNginx('a join in a terminal says why it fails, and goes on once that is mended', async () => {
  const { configure, link, servers, start } = await setUp();
  const guest = (id, ...args) => start(id, '--id', id, '--port', '0', '--invite', link, ...args);
  const prints = (peer, text) => peer.until(text, () => peer.garbage.join().includes(text));
  await configure(/own-/g, 'stranger-');
  await prints(guest('1'), 'is in a private network');
  const ben = guest('2', '--quiet', ...servers);
  await prints(ben, 'doesn’t trust the certificate');
  await configure();
  await prints(ben, 'the mailbox is on');
  expect(ben.garbage.filter((line) => line.startsWith('#'))).toEqual([]);
});

withNginx('a file passes the default body limit, and a raised one', async () => {
  const { configure, env, group, servers } = await setUp();
  const start = (id) => group.startPeer(id, servers, { env });
  const passFile = async (from, to) => {
    const sender = group.peer(from);
    const { bytes, path } = makeFile('form.pdf', 2_500_000 + from);
    const message = await sendFile(sender, path);
    await sender.event('file', ({ mail }) => mail?.kind === 'stored');
    await sender.statusWhere('all is posted', (status) => mailboxOf(status)?.unposted === 0);
    await sender.quit();
    const receiver = await start(to);
    await receiver.event('file', ({ here }) => here === bytes.length);
    expect((await copyFrom(receiver, message)).equals(bytes)).toBe(true);
  };
  for (const id of [2, 1]) await start(id);
  await exchangeKeys(group);
  await group.peer(2).quit();
  await passFile(1, 2);
  await configure('location', 'client_max_body_size 2m; location');
  await passFile(2, 1);
});

withNginx('nginx logs no URL of a request that has failed', async () => {
  const [home, port] = [temporaryFolder(), await freePort()];
  await nginxIn(home, port, await freePort())();
  const ca = readFileSync(join(home, 'own-fullchain.pem'));
  const [answer] = await once(
    get(`https://127.0.0.1:${port}/hooks/secret`, { ca, agent: false }),
    'response',
  );
  expect(answer.resume().statusCode).toBe(502);
  expect(readFileSync(join(home, 'error.log'), 'utf8')).not.toContain('secret');
});
