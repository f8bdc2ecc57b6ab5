/** `npm run cluster` without a display, through the README's steps. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '../free-port.ts';
import { ISOLATED_ENV } from '../setup/isolated-env.ts';

const SCRIPT = fileURLToPath(new URL('../../scripts/cluster.mjs', import.meta.url));

test('--help names the options and what can be typed', () => {
  const { status, stdout } = spawnSync(process.execPath, [SCRIPT, '--help'], { encoding: 'utf8' });
  expect(status).toBe(0);
  expect(stdout).toMatch(/^`npm run cluster`[^*]+--peers N[^*]+3 \/start/);
});

test('3 leads, 2 when 3 is killed, and 3 takes the lead back, by the steps that the command prints', async () => {
  const data = mkdtempSync(join(tmpdir(), 'lockstep-cluster-'));
  const ports = [await freePort(), await freePort(), await freePort()];
  writeFileSync(join(data, 'cluster.json'), JSON.stringify({ ports }));
  const home = { LOCKSTEP_HOME: join(data, 'home'), DISPLAY: '', WAYLAND_DISPLAY: '' };
  const cluster = spawn(process.execPath, [SCRIPT, '--data', data], {
    env: { ...process.env, ...ISOLATED_ENV, ...home },
  });
  const closed = once(cluster, 'close');
  onTestFinished(async () => {
    cluster.kill();
    await closed;
    rmSync(data, { recursive: true, force: true });
  });
  let printed = '';
  for (const stream of [cluster.stdout, cluster.stderr])
    stream.setEncoding('utf8').on('data', (text) => (printed += text));
  const prints = (pattern: RegExp) => expect.poll(() => printed).toMatch(pattern);
  const type = (line: string): void => {
    printed = '';
    cluster.stdin.write(`${line}\n`);
  };
  const quoted = (pattern: RegExp): string => pattern.exec(printed)[1];

  await prints(/^\[1\] #\d+ -- Peer 3 leads, epoch/m);
  await prints(/^\[1\] #\d+ -- Peer 3 runs protocol \d+$/m);
  // Until peer 2 has joined, there is no second peer to take over.
  await prints(/^\[2\] #\d+ -- voters: Peer 1, Peer 2, Peer 3$/m);
  type(quoted(/Type "(.+?)" here to kill peer 3/));
  await prints(/^\[1\] #\d+ -- Peer 2 leads, epoch/m);
  type(quoted(/Type "(.+?)" here to start peer 3 again/));
  await prints(new RegExp(`peer 3 listens at 127.0.0.1:${ports[2]}`));
  await prints(/^\[1\] #\d+ -- Peer 3 leads, epoch/m);

  // A peer that has quit comes back too, and lines wait for the ones before them.
  type('2 /quit');
  await prints(/"2 \/start"/);
  type('2 /start\n1 /kill\n1 /start\n3 back again');
  for (const id of [1, 2, 3])
    await prints(new RegExp(`^\\[${id}\\] #\\d+ Peer 3: back again`, 'm'));
  cluster.stdin.end();
  expect(await closed).toEqual([0, null]);
});
