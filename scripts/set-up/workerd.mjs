/**
 * Installs workerd, the Cloudflare Workers runtime, in which the long test suite runs the push forwarder. It is large, so it is
 * kept in the per-user cache.
 */
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { cacheFolder, isWindows } from '../lib/paths.mjs';
import { runNpm, tail } from '../lib/processes.mjs';
import { UserError, step } from '../lib/terminal.mjs';

/** The workerd version used by the wrangler that scripts/lib/build-forwarder.mjs names. */
const version = '1.20261208.1';
const program = isWindows ? 'workerd.exe' : 'workerd';
/** The platform, spelled as in the names of workerd's binary packages. */
const machine = `${isWindows ? 'windows' : process.platform}-${process.arch.replace('x64', '64')}`;

/** The path of the executable, installed or not; null if workerd has no build for this platform. */
export function workerdExecutable() {
  if (!/^(?:(?:linux|darwin)-(?:arm)?64|windows-64)$/.test(machine)) return null;
  return join(cacheFolder(), `workerd-${version}`, program);
}

export function workerdIsMissing() {
  const executable = workerdExecutable();
  return executable !== null && !existsSync(executable);
}

/** The executable appears atomically. */
export async function installWorkerd() {
  const folder = join(cacheFolder(), `workerd-${version}`);
  const work = join(folder, 'download');
  await rm(work, { recursive: true, force: true });
  await mkdir(work, { recursive: true });
  await step(`Fetching workerd ${version} from npm`, async () => {
    const args = [
      '--prefix=.',
      '--ignore-scripts',
      '--include=optional',
      '--no-audit',
      '--no-fund',
    ];
    const { code, output } = await runNpm(['install', `workerd@${version}`, ...args], {
      cwd: work,
    });
    const fetched = join(work, 'node_modules', '@cloudflare', `workerd-${machine}`, 'bin', program);
    if (code !== 0 || !existsSync(fetched)) {
      throw new UserError(`${tail(output)}\n\nnpm could not install workerd; its reason is above.`);
    }
    await rename(fetched, join(folder, program));
  });
  await rm(work, { recursive: true });
}
