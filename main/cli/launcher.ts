#!/usr/bin/env node
/**
 * The `cli.js` launcher. It checks the Node version before loading anything else, because on an old Node the SQLite
 * addon crashes the process silently. In that case it relaunches on the newer Node that was installed with the package,
 * if there is one.
 */
import { dropEmptyVariables } from '../platform/environment.ts';
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';

/** The Node-API version that the addon's prebuilt binaries need, and the first Node that has it. */
const NODE_API = 10;
const OLDEST_NODE = '22.14';

/** Environment variable that identifies the launcher process to the relaunched child. */
const LAUNCHER = 'LOCKSTEP_LAUNCHER';

const program = fileURLToPath(import.meta.url);

/** The folder of an installed package; null if it is not installed. */
function packageFolderOf(name: string): string | null {
  try {
    return dirname(createRequire(import.meta.url).resolve(`${name}/package.json`));
  } catch {
    // The package is not installed.
    return null;
  }
}

/** Whether this Node can load the addon. In a source checkout it may have been compiled for an old Node. */
function isNewEnough(): boolean {
  if (Number(process.versions['napi']) >= NODE_API) return true;
  const addon = packageFolderOf('better-sqlite3');
  return addon !== null && existsSync(join(addon, 'build', 'Release', 'better_sqlite3.node'));
}

/** The newer Node that npm has installed with this program; null if there is none. */
function bundledNode(): string | null {
  const isWindows = process.platform === 'win32';
  const machine = `${isWindows ? 'win' : process.platform}-${process.arch}`;
  const name = isWindows ? 'node.exe' : 'node';
  const packages = [`node-${machine}`, `node-bin-${machine}`].map(packageFolderOf);
  const candidates = packages.flatMap((folder) =>
    folder === null ? [] : [join(folder, 'bin', name)],
  );
  return candidates.find((file) => existsSync(file)) ?? null;
}

/** Relaunches this program on another Node, forwarding standard streams and signals. Both processes exit together. */
function relaunchOn(node: string): void {
  const child = spawn(node, [program, ...process.argv.slice(2)], {
    // The IPC channel lets the child detect that this process has died.
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    env: { ...process.env, [LAUNCHER]: String(process.pid) },
  });
  // A terminal already signals both processes, and a second signal would force an immediate exit.
  const isAtTerminal = [0, 1, 2].some((file) => isatty(file));
  for (const signal of ['SIGINT', 'SIGHUP', 'SIGTERM'] as const) {
    process.on(signal, () => {
      if (signal === 'SIGTERM' || !isAtTerminal) child.kill(signal);
    });
  }
  child.once('error', reportOldNode);
  child.once('exit', (code, signal) =>
    process.exit(code ?? 128 + (signal === null ? 0 : constants.signals[signal])),
  );
}

function reportOldNode(): void {
  process.stderr.write(
    `Lockstep needs Node.js ${OLDEST_NODE} or newer, and this is ${process.versions.node}. Install a current one from https://nodejs.org\n`,
  );
  process.exitCode = 1;
}

if (process.argv[2] === 'judge') {
  // The judge needs no addon, and starts its many processes faster from a small one.
  const { runJudge } = await import('../judge/command.ts');
  const runsTypeScript = Boolean(Reflect.get(process.features, 'typescript'));
  const node = (runsTypeScript ? null : bundledNode()) ?? process.execPath;
  process.exitCode = await runJudge(process.argv.slice(3), node);
} else if (isNewEnough()) {
  dropEmptyVariables(process.env);
  if (process.env[LAUNCHER] === String(process.ppid)) {
    process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  }
  // A subcommand needs no prestarted storage thread. For a peer, start the thread now, so that it loads in parallel with the program.
  if (process.argv[2]?.startsWith('-') !== false) {
    (await import('../platform/workers/worker-thread.ts')).prestartWorker('storage-worker');
  }
  await import('../cli.ts');
} else {
  const newer = bundledNode();
  if (newer === null) reportOldNode();
  else relaunchOn(newer);
}
