/**
 * A per-user, cross-process lock that serialises set-up and builds. The lock is a folder of numbered files; the file
 * with the highest number names the holder, or is empty if the lock is free. A process acquires the lock by exclusively
 * creating the file with the next number. Numbers are never reused, so two processes that both find the holder dead
 * cannot both acquire it.
 *
 * While a process holds or awaits the lock, it listens on its own socket as proof of life. The OS closes that socket
 * however the process ends, so an interrupted run never blocks the next one. A process id would not do, because it may
 * be reused after a reboot.
 */
import {
  existsSync,
  linkSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { cacheFolder, isWindows } from './paths.mjs';
import { say } from './terminal.mjs';

const pollMs = 200;
/** Longest folder path, in bytes, that keeps a socket path within every OS's limit. */
const socketFolderMax = 70;

/** @typedef {{ pid: number, socket: string }} Holder */

/**
 * @template T
 * @param {string} name
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withLock(name, work) {
  const folder = join(cacheFolder(), 'locks', name);
  mkdirSync(folder, { recursive: true });
  const { socket, close } = await openSocket();
  const self = { pid: process.pid, socket };
  let number = await tryAcquire(folder, self);
  for (let hasReportedWait = false; number === null; number = await tryAcquire(folder, self)) {
    if (!hasReportedWait) {
      const other = (await holderOf(folder))?.pid ?? 'ending';
      say(`• Waiting for another run of this (process ${other}) to finish …`);
    }
    hasReportedWait = true;
    await wait(pollMs);
  }
  const file = join(folder, String(number));
  const release = () => {
    if (existsSync(file)) writeFileSync(file, '');
    close();
  };
  process.once('exit', release);
  try {
    return await work();
  } finally {
    process.off('exit', release);
    release();
  }
}

/** Opens the socket that proves this process is alive. */
async function openSocket() {
  const name = `lockstep-${randomBytes(8).toString('hex')}`;
  const folder = Buffer.byteLength(tmpdir()) > socketFolderMax ? '/tmp' : tmpdir();
  const socket = isWindows ? `\\\\.\\pipe\\${name}` : join(folder, name);
  const server = createServer((client) => client.destroy());
  server.listen(socket).unref();
  await once(server, 'listening');
  return { socket, close: () => void server.close() };
}

/**
 * @param {string} folder
 * @param {Holder} self
 * @returns {Promise<number | null>} the number of the lock file that this process created; null if it did not get the lock
 */
async function tryAcquire(folder, self) {
  const last = numbersIn(folder).at(-1) ?? 0;
  if ((await holderOf(folder, last)) !== null) return null;
  const number = last + 1;
  if (!createLockFile(folder, number, self)) return null;
  const numbers = numbersIn(folder);
  if (numbers.at(-1) !== number) {
    // `last` was outdated: other processes have already used this number and later ones.
    rmSync(join(folder, String(number)));
    return null;
  }
  for (const past of numbers.slice(0, -1)) rmSync(join(folder, String(past)), { force: true });
  return number;
}

/** @param {string} folder @returns {readonly number[]} in order */
function numbersIn(folder) {
  const names = readdirSync(folder).filter((name) => /^\d+$/.test(name));
  return names.map(Number).toSorted((a, b) => a - b);
}

/**
 * Creates the file by a hard link, so that it appears atomically with its content.
 * @param {string} folder
 * @param {number} number
 * @param {Holder} self
 */
function createLockFile(folder, number, self) {
  const draft = join(folder, `${randomUUID()}.new`);
  writeFileSync(draft, JSON.stringify(self));
  try {
    linkSync(draft, join(folder, String(number)));
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false;
    throw error;
  } finally {
    rmSync(draft);
  }
}

/**
 * The process that the lock file with this number names, if it is alive.
 * @param {string} folder
 * @param {number} [number]
 * @returns {Promise<Holder | null>}
 */
async function holderOf(folder, number = numbersIn(folder).at(-1) ?? 0) {
  try {
    const holder = JSON.parse(readFileSync(join(folder, String(number)), 'utf8'));
    return (await isOpen(holder.socket)) ? holder : null;
  } catch {
    // The lock is free, or a later holder has removed the file, which the next poll detects.
    return null;
  }
}

/** @param {string} socket @returns {Promise<boolean>} */
function isOpen(socket) {
  return new Promise((settle) => {
    const probe = connect(socket, () => {
      probe.destroy();
      settle(true);
    });
    probe.once('error', (/** @type {NodeJS.ErrnoException} */ { code }) =>
      // Any other error means that the holder is busy or belongs to another user.
      settle(code !== 'ENOENT' && code !== 'ECONNREFUSED'),
    );
  });
}
