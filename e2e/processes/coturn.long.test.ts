/** A club server with Debian's coturn, as docs/server.md sets it up, on the simulated internet. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { has } from '../../main/platform/testing/needs.ts';
import { TURN_PATH } from '../../shared/mailbox/club-server.ts';
import { startCaddy } from './fixtures/caddy.ts';
import { hasCoturn, startCoturn } from './fixtures/coturn.ts';
import { SimulatedInternet } from './internet.ts';
import { cliPath, PeerProcess } from './peer-process.ts';

const [SERVER, MEMBER] = [1, 2];
const HOST = `45.0.${SERVER}.2`;
const ORIGIN = `https://${HOST}`;
const withCoturn = test.runIf(has('root on Linux') && hasCoturn());

async function setUp() {
  const internet = await SimulatedInternet.open(
    new Map([
      [SERVER, 'open'],
      [MEMBER, 'random-router'],
    ]),
  );
  onTestFinished(() => internet.close());
  const home = temporaryFolder();
  const data = join(home, 'club');
  const wrap = internet.wrapOf(SERVER);
  const env = { NODE_EXTRA_CA_CERTS: await startCaddy(home, ORIGIN, wrap) };
  async function start() {
    const args = ['--json', '--data', data, '--serve', ORIGIN];
    const server = new PeerProcess({ args, env, home, wrap });
    onTestFinished(async () => void (await server.kill()));
    await server.event('admin-invite');
    return server;
  }
  const run = (...args) =>
    spawnSync(process.execPath, [cliPath, ...args, '--data', data], { encoding: 'utf8' });
  const runAt = (id, ...args) => {
    const { stderr, stdout } = spawnSync('ip', [...internet.wrapOf(id).slice(1), ...args], {
      encoding: 'utf8',
      env: { ...process.env, ...env },
    });
    return `${stdout}${stderr}`;
  };
  return { data, home, run, runAt, start, wrap };
}

const stateIn = (data) => JSON.parse(readFileSync(join(data, 'server', 'server.json'), 'utf8'));

withCoturn('check follows each step of the set-up, and the secret lasts', async () => {
  const { data, home, run, runAt, start, wrap } = await setUp();
  const expectCheck = (status, text) =>
    expect(run('check')).toMatchObject({ status, stdout: expect.stringContaining(text) });
  expect(run('coturn')).toMatchObject({ status: 1, stdout: '' });
  const server = await start();
  expectCheck(0, 'calls: no coturn is set up');
  const config = run('coturn').stdout;
  expectCheck(1, 'calls: coturn does not answer');

  // Without a configuration it asks nobody for a credential.
  let stop = await startCoturn(home, 'no-cli\nno-tls\nno-dtls\n', wrap);
  expectCheck(1, 'grants no TURN allocation');
  await stop();
  runAt(SERVER, 'ip', 'addr', 'add', '10.0.0.2/32', 'dev', 'wan');
  stop = await startCoturn(home, `${config}relay-ip=10.0.0.2\n`, wrap);
  expectCheck(1, 'external-ip');
  await stop();
  await startCoturn(home, config, wrap);
  expectCheck(0, 'calls: coturn answers STUN, and grants a TURN allocation');

  const { turnSecret } = stateIn(data);
  expect(run('backup', join(home, 'copy')).status).toBe(0);
  expect(stateIn(join(home, 'copy')).turnSecret).toBe(turnSecret);
  await server.kill();
  await start();
  const status = run('status', '--json').stdout;
  expect(JSON.parse(status).publicAddress.turn).toBe('works');
  expect(run('coturn').stdout).toBe(config);
  expect(status + JSON.stringify([server.events, server.stderr])).not.toContain(turnSecret);
});

withCoturn("a member's credential relays to public addresses alone", async () => {
  const { data, home, run, runAt, start, wrap } = await setUp();
  await start();
  // Every address that the test names is one of the server's own.
  const inside = ['10.0.0.2', '172.31.0.2', '192.168.9.2', '100.64.0.2', '169.254.7.2', 'fd00::2'];
  await startCoturn(home, run('coturn').stdout, wrap);
  for (const address of inside) runAt(SERVER, 'ip', 'addr', 'add', address, 'dev', 'lo');
  const url = ORIGIN + TURN_PATH + stateIn(data).pass;
  const fetching = `fetch('${url}').then((answer) => answer.text()).then(console.log)`;
  const { credential, username } = JSON.parse(runAt(MEMBER, process.execPath, '-e', fetching));
  const relay = (...args) =>
    runAt(
      MEMBER,
      'turnutils_uclient',
      '-n1',
      '-c',
      '-u',
      username,
      '-w',
      credential,
      ...args,
      HOST,
    );

  expect(relay('-y')).toMatch(/tot_recv_msgs=[1-9]/);
  for (const address of [...inside, '127.0.0.1', '::1', '::ffff:127.0.0.1'])
    expect(relay('-e', address), address).toContain('error 403');
});
