/** Debian's Alertmanager posts through a hook behind Caddy, as docs/server.md sets both up, on the simulated internet. */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { startCaddy } from './fixtures/caddy.ts';
import { runSubcommand } from './fixtures/subcommand.ts';
import { SimulatedInternet } from './internet.ts';
import { PeerProcess } from './peer-process.ts';

const [SERVER, MONITOR] = [1, 2];
const ORIGIN = `https://45.0.${SERVER}.2`;
const ALERTMANAGER = '/usr/bin/prometheus-alertmanager';
const MANUAL = readFileSync(new URL('../../docs/server.md', import.meta.url), 'utf8');
const [, CONFIG] = /```yaml\n([^`]+)/.exec(MANUAL);

test.runIf(has('root on Linux') && needs('Alertmanager', existsSync(ALERTMANAGER)))(
  'an alert arrives once, also if the server was down, and no log has the secret',
  async () => {
    const internet = await SimulatedInternet.open(
      new Map([
        [SERVER, 'open'],
        [MONITOR, 'random-router'],
      ]),
    );
    onTestFinished(() => internet.close());
    const home = temporaryFolder();
    const data = join(home, 'club');
    const wrap = internet.wrapOf(SERVER);
    const authority = await startCaddy(home, ORIGIN, wrap);
    const start = () => {
      const args = ['--json', '--data', data, '--serve', ORIGIN, '--log-level', 'debug'];
      const peer = new PeerProcess({ args, home, wrap });
      onTestFinished(async () => void (await peer.kill()));
      return peer;
    };
    const first = start();
    await first.event('admin-invite');
    const added = await runSubcommand(['hook', 'add', 'Alerts', '--topic', 'Ops', '--data', data]);
    const url = added.stdout.trim();
    expect(url).toMatch(new RegExp(`^${ORIGIN}/hooks/[0-9a-f]{48}$`));
    await first.kill();

    const config = CONFIG.replace('URL', url).replace('route:', 'route:\n  group_wait: 0s');
    writeFileSync(join(home, 'alertmanager.yml'), config);
    const [command, ...inMonitor] = internet.wrapOf(MONITOR);
    const options = ['--config.file=alertmanager.yml', '--storage.path=alerts'];
    const alone = ['--cluster.listen-address=', '--web.listen-address=127.0.0.1:9093'];
    const alertmanager = spawn(command, [...inMonitor, ALERTMANAGER, ...options, ...alone], {
      cwd: home,
      env: { PATH: process.env.PATH, SSL_CERT_FILE: authority },
    });
    onTestFinished(() => void alertmanager.kill('SIGKILL'));
    let log = '';
    alertmanager.stderr.on('data', (text) => (log += text));
    await expect.poll(() => log).toContain('Listening on');
    const alert = ['alert', 'add', 'DiskFull', '--annotation=summary=*97 %* of /var is used'];
    const at = '--alertmanager.url=http://127.0.0.1:9093';
    expect(spawnSync(command, [...inMonitor, 'amtool', at, ...alert]).status).toBe(0);
    const caddyLog = () => readFileSync(join(home, 'caddy.log'), 'utf8');
    await expect.poll(caddyLog).toContain('"status":502');

    const server = start();
    const posted = await server.until('the alert', () =>
      server.final.find((one) => 'program' in one),
    );
    const { topics } = await server.status();
    expect(posted).toMatchObject({ program: 'Alerts', topic: topics[0].id });
    expect(topics).toMatchObject([{ name: 'Ops' }]);
    expect(posted.text).toContain('FIRING:1');
    expect(posted.text).toContain('DiskFull');
    expect(posted.text).toContain('**97 %** of /var is used');
    await expect.poll(() => log).toContain('Notify success');
    expect(server.final.filter((event) => 'program' in event)).toHaveLength(1);
    const output = JSON.stringify([first, server].map(({ events, stderr }) => [events, stderr]));
    expect(caddyLog() + output).not.toContain(url.split('/').at(-1));
  },
);
