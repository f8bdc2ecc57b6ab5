/** The packed program with `--serve`, behind Caddy with its internal certificates. Only port 443 listens outside loopback. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCaddy } from '../processes/fixtures/caddy.ts';
import { installServer } from '../processes/installed-server.ts';
import { PeerProcess } from '../processes/peer-process.ts';
import type { AppLauncher } from './electron-app.ts';

/** `wrap` is the command prefix of the server's network namespace. */
export async function openClub(launcher: AppLauncher, origin: string, wrap: readonly string[]) {
  const home = join(launcher.folder, 'club');
  const data = join(home, 'data');
  mkdirSync(home);
  const program = await installServer(home);
  const certificate = await startCaddy(launcher.folder, origin, wrap);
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
