/** The packed program with `--serve`, behind Caddy with its internal certificates. Only port 443 listens outside loopback. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { installServer } from '../processes/installed-server.ts';
import { PeerProcess } from '../processes/peer-process.ts';
import type { AppLauncher } from './electron-app.ts';

/** `wrap` is the command prefix of the server's network namespace. */
export async function openClub(launcher: AppLauncher, origin: string, wrap: readonly string[]) {
  const home = join(launcher.folder, 'club');
  const data = join(home, 'data');
  mkdirSync(home);
  const program = await installServer(home);
  const certificate = await startCaddy(launcher, origin, wrap);
  async function serve(folder: string, options: readonly string[], prefix: readonly string[] = []) {
    const args = ['--json', '--data', folder, ...options];
    const server = new PeerProcess({ args, home, program, wrap: prefix });
    launcher.onClose(async () => void (await server.kill()));
    await server.event('ready');
    return server;
  }
  return {
    certificate,
    start: () => serve(data, ['--serve', origin], wrap),
    /** A fresh server on the members' loopback. */
    startAnother: (port: number) =>
      serve(join(home, 'another'), [
        '--serve',
        `http://localhost:${port}`,
        '--pages',
        String(port),
      ]),
    run: (...args: string[]) =>
      String(execFileSync(process.execPath, [program, ...args, '--data', data])),
    /** The contents of all files in the server's folder. */
    disk: () =>
      Buffer.concat(
        readdirSync(data, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map(({ name, parentPath }) => readFileSync(join(parentPath, name))),
      ),
  };
}

/** Returns the path of its root certificate. */
async function startCaddy(
  launcher: AppLauncher,
  origin: string,
  [command, ...wrap]: readonly string[],
) {
  const { folder } = launcher;
  writeFileSync(
    join(folder, 'Caddyfile'),
    `{
      admin off
      skip_install_trust
      auto_https disable_redirects
    }
    ${origin} {
      tls internal
      reverse_proxy 127.0.0.1:8601
    }`,
  );
  const env = { ...process.env, XDG_CONFIG_HOME: folder, XDG_DATA_HOME: folder };
  const caddy = spawn(command, [...wrap, 'caddy', 'run'], { cwd: folder, env });
  launcher.onClose(async () => void caddy.kill('SIGKILL'));
  let log = '';
  caddy.stderr.on('data', (text) => (log += text));
  await expect.poll(() => log).toContain('certificate obtained successfully');
  return join(folder, 'caddy', 'pki', 'authorities', 'local', 'root.crt');
}
