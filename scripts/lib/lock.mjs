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
  let turn = await tryTake(folder, self);
  for (let told = false; turn === null; turn = await tryTake(folder, self)) {
    if (!told) {
      const other = (await holderOf(folder))?.pid ?? 'ending';
      say(`• Waiting for another run of this (process ${other}) to finish …`);
    }
    told = true;
    await wait(pollMs);
  }
  const file = join(folder, String(turn));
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
  const server = createServer((visitor) => visitor.destroy());
  server.listen(socket).unref();
  await once(server, 'listening');
  return { socket, close: () => void server.close() };
}

/**
 * @param {string} folder
 * @param {Holder} self
 * @returns {Promise<number | null>} the number of the lock file that this process created; null if it did not get the lock
 */
async function tryTake(folder, self) {
  const last = turnsIn(folder).at(-1) ?? 0;
  if ((await holderOf(folder, last)) !== null) return null;
  const turn = last + 1;
  if (!make(folder, turn, self)) return null;
  const turns = turnsIn(folder);
  if (turns.at(-1) !== turn) {
    // `last` was outdated: other processes have already used this number and later ones.
    rmSync(join(folder, String(turn)));
    return null;
  }
  for (const past of turns.slice(0, -1)) rmSync(join(folder, String(past)), { force: true });
  return turn;
}

/** @param {string} folder @returns {readonly number[]} in order */
function turnsIn(folder) {
  const names = readdirSync(folder).filter((name) => /^\d+$/.test(name));
  return names.map(Number).toSorted((a, b) => a - b);
}

/**
 * Creates the file by a hard link, so that it appears atomically with its content.
 * @param {string} folder
 * @param {number} turn
 * @param {Holder} self
 */
function make(folder, turn, self) {
  const draft = join(folder, `${randomUUID()}.new`);
  writeFileSync(draft, JSON.stringify(self));
  try {
    linkSync(draft, join(folder, String(turn)));
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false;
    throw error;
  } finally {
    rmSync(draft);
  }
}

/**
 * The process that holds this turn, if it is alive.
 * @param {string} folder
 * @param {number} [turn]
 * @returns {Promise<Holder | null>}
 */
async function holderOf(folder, turn = turnsIn(folder).at(-1) ?? 0) {
  try {
    const holder = JSON.parse(readFileSync(join(folder, String(turn)), 'utf8'));
    return (await isOpen(holder.socket)) ? holder : null;
  } catch {
    // The lock is free, or a later holder has removed the file, which the next poll detects.
    return null;
  }
}

/** @param {string} socket @returns {Promise<boolean>} */
function isOpen(socket) {
  return new Promise((settle) => {
    const visit = connect(socket, () => {
      visit.destroy();
      settle(true);
    });
    visit.once('error', (/** @type {NodeJS.ErrnoException} */ { code }) =>
      // Any other error means that the holder is busy or belongs to another user.
      settle(code !== 'ENOENT' && code !== 'ECONNREFUSED'),
    );
  });
}
