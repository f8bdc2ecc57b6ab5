/**
 * Copies a data folder consistently, whether it is in use or not, and marks the copy as a backup. Failures are thrown; one of a database
 * has its `PeerError` as `cause`. Run it outside the peers' process: closing the copied file would end their POSIX lock on it.
 */
import { type Dirent, existsSync, realpathSync } from 'node:fs';
import { constants, copyFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import type { PeerError } from '../../shared/model.ts';
import { backupFilesOf } from '../groups/settings/data-root.ts';
import { expireDetached } from '../peer/data-folder/detached-file.ts';
import { describeStale } from '../peer/data-folder/stale-folder.ts';
import { expiredAmong } from '../peer/files/marker-files.ts';
import { DATABASE_FILE } from '../peer/storage/file-names.ts';
import type { DatabasePin } from '../peer/storage/sqlite-log-store.ts';
import { GROUPS_FOLDER, pinRunningDatabase } from '../platform/control-socket.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import { makePrivateFolder } from '../platform/fs/private-folder.ts';
import { INCOMING_FOLDER, RELAY_DATABASE_FILE, SERVER_FOLDER } from '../platform/server-folder.ts';
import {
  copyClosedDatabase,
  copyLockedFile,
  copySharedDatabase,
} from '../platform/sqlite/backup.ts';
import { openLogDatabaseFile } from '../platform/sqlite/log-file.ts';
import { markAsBackup } from './mark-as-backup.ts';

/** Skipped in a group's folder: the database, which is copied separately, files that a peer recreates, and the temporary copies of `lockstep send`. */
const NOT_COPIED =
  /^(?:lockstep\.(?:db|journal)|view\.db|peer\.(?:sock|pipe)|opened\.noindex|sending-)/;

interface CopyOptions {
  /** An entry of each group's folder that is left out. */
  readonly except?: string;
  /** The refs of groups that are left out. */
  readonly damaged?: readonly string[];
  readonly signal?: AbortSignal | undefined;
}

/** Resolves with a warning for each group whose data is stale, or proves damaged and is left out. */
export async function copyApp(
  root: string,
  to: string,
  options: CopyOptions = {},
): Promise<readonly string[]> {
  const warnings: string[] = [];
  // Copy the store first: the app creates a group's folder before it lists the group.
  for (const [name, text] of backupFilesOf(root)) {
    makePrivateFolder(dirname(join(to, name)));
    await writeFile(join(to, name), text, { mode: 0o600 });
    fsyncPath(join(to, name));
  }
  for (const entry of await entriesIn(join(root, GROUPS_FOLDER))) {
    // A dot in the name marks a group that the user has left.
    if (!entry.isDirectory() || entry.name.includes('.')) continue;
    if (options.damaged?.includes(entry.name) === true) continue;
    const path = join(GROUPS_FOLDER, entry.name);
    const pin = (): Promise<DatabasePin | null> => pinRunningDatabase(root, entry.name);
    try {
      warnings.push(...(await copyGroup(join(root, path), join(to, path), pin, options)));
    } catch (error) {
      const { cause, message } = error as Error;
      if ((cause as PeerError | undefined)?.code !== 'CORRUPT') throw error;
      await rm(join(to, path), { recursive: true });
      warnings.push(`A group is left out. ${message}`);
    }
    fsyncPath(join(to, GROUPS_FOLDER));
  }
  return warnings;
}

/** Copies the database before the blobs: a blob is always on disk before the record that refers to it. */
export async function copyGroup(
  folder: string,
  to: string,
  pin: () => Promise<DatabasePin | null>,
  { except, signal }: CopyOptions = {},
): Promise<readonly string[]> {
  signal?.throwIfAborted();
  makePrivateFolder(to);
  const warnings: string[] = [];
  if (existsSync(join(folder, DATABASE_FILE))) {
    const pinned = await pin();
    await copyDatabase(folder, to, pinned);
    fsyncPath(join(to, DATABASE_FILE));
    // A pin begins with a checkpoint, so the copy of a pinned database is complete without its WAL.
    const marked = markAsBackup(
      to,
      openLogDatabaseFile(to, pinned === null ? undefined : 'written'),
    );
    if (!marked.ok) {
      const { code, message } = marked.error;
      throw new Error(message.replaceAll(to, code === 'DISK' ? to : folder), {
        cause: marked.error,
      });
    }
    if (marked.value !== null) warnings.push(describeStale(folder, marked.value));
  }
  if (existsSync(join(folder, SERVER_FOLDER)))
    await copyServer(join(folder, SERVER_FOLDER), join(to, SERVER_FOLDER));
  await copyTree(
    folder,
    to,
    (name) => name !== except && name !== SERVER_FOLDER && !NOT_COPIED.test(name),
  );
  await expireDetached(to, Date.now());
  return warnings;
}

/** Copies a club server's letters, then its state and the blobs that the letters point to. */
async function copyServer(folder: string, to: string): Promise<void> {
  makePrivateFolder(to);
  if (existsSync(join(folder, RELAY_DATABASE_FILE))) {
    copySharedDatabase(join(folder, RELAY_DATABASE_FILE), join(to, RELAY_DATABASE_FILE));
    fsyncPath(join(to, RELAY_DATABASE_FILE));
  }
  await copyTree(
    folder,
    to,
    (name) => name !== INCOMING_FOLDER && !name.startsWith(RELAY_DATABASE_FILE),
  );
}

async function copyDatabase(folder: string, to: string, pin: DatabasePin | null): Promise<void> {
  if (pin === null) {
    const refusal = copyClosedDatabase(folder, to);
    if (refusal === null) return;
    throw new Error(refusal.code === 'DATA_IN_USE' ? inUseMessage(folder) : refusal.message, {
      cause: refusal,
    });
  }
  try {
    copyLockedFile(join(folder, DATABASE_FILE), join(to, DATABASE_FILE));
  } catch (error) {
    await pin.release();
    throw error;
  }
  if (!(await pin.release())) throw new Error(`The peer on ${folder} ended meanwhile. Try again.`);
}

function inUseMessage(folder: string): string {
  return (
    `A program uses ${folder} and does not answer. If it is starting, try again; otherwise stop it ` +
    'first. For a group of the app, give --data the folder of the whole app.'
  );
}

async function copyTree(
  from: string,
  to: string,
  isWanted: (name: string) => boolean = () => true,
): Promise<void> {
  makePrivateFolder(to);
  for (const name of await unexpiredNamesIn(from)) {
    if (!isWanted(name)) continue;
    // Follows symlinks: the blob store may be on another drive.
    const found = await stat(join(from, name)).catch(ignoreMissing);
    if (found?.isDirectory() === true) await copyTree(join(from, name), join(to, name));
    else if (found?.isFile() === true) await copyIfExists(join(from, name), join(to, name));
  }
  fsyncPath(to);
}

/** Skips a missing file, because a running peer may delete one at any moment. */
async function copyIfExists(from: string, to: string): Promise<void> {
  const copied = await copyFile(from, to, constants.COPYFILE_FICLONE).catch(ignoreMissing);
  if (copied !== null) fsyncPath(to);
}

/** The names in a folder, without those of blobs that have expired while no peer ran. */
export async function unexpiredNamesIn(folder: string): Promise<readonly string[]> {
  const names = (await entriesIn(folder)).map(({ name }) => name);
  const hasExpired = expiredAmong(names, Date.now());
  return names.filter((name) => !hasExpired(name));
}

export async function entriesIn(folder: string): Promise<readonly Dirent[]> {
  return (await readdir(folder, { withFileTypes: true }).catch(ignoreMissing)) ?? [];
}

export function ignoreMissing(error: unknown): null {
  if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
  throw error;
}

export function isInside(path: string, folder: string): boolean {
  const relativePath = relative(realpathSync(folder), realPathOf(path));
  return !isAbsolute(relativePath) && relativePath.split(sep)[0] !== '..';
}

/** Resolves the symlinks in a path whose last components may not exist yet. */
function realPathOf(path: string): string {
  if (existsSync(path)) return realpathSync(path);
  return dirname(path) === path ? path : join(realPathOf(dirname(path)), basename(path));
}
