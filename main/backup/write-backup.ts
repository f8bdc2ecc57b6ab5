/** Writes the app's groups, files and settings into one encrypted file. No plaintext leaves the data root. */
import { existsSync } from 'node:fs';
import { open, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { err, type Result } from '../../shared/util/result.ts';
import { readSettings } from '../groups/settings/data-root.ts';
import { BLOB_FOLDER } from '../peer/files/file-sharing.ts';
import { secureRandomBytes } from '../peer/keys/identity.ts';
import { DATABASE_FILE } from '../peer/storage/file-names.ts';
import { GROUPS_FOLDER } from '../platform/control-socket.ts';
import { writeFileAtomically } from '../platform/fs/atomic-write.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import {
  type BackupEntry,
  encodeEntries,
  isBackupPath,
  type KeyFor,
  openBackup,
  SALT_BYTES,
  sealBackup,
} from './backup-format.ts';
import {
  type BackupProblem,
  type BackupTask,
  type LeftOutGroups,
  leftOutOf,
} from './backup-task.ts';
import { type FileTask, readerOf, runInScratch } from './file-task.ts';
import { progressReader } from './progress-reader.ts';
import { copyApp, entriesIn, ignoreMissing, isInside, unexpiredNamesIn } from './snapshot.ts';

interface SourceFile {
  /** The data root or its snapshot. */
  readonly base: string;
  readonly path: string;
  readonly size: number;
}

/** Resolves with the groups left out. A running app must serve the root's control socket. On failure an existing file is unchanged. */
export function writeBackupFile(task: FileTask): Promise<Result<LeftOutGroups, BackupProblem>> {
  const { damaged = [], file, root, signal } = task;
  return runInScratch<LeftOutGroups>(task, async (snapshot, keyFor) => {
    if (isInside(file, root)) return err({ kind: 'inside-data' });
    // Blobs are content-addressed, so they are read in place, and need no room for a copy.
    await copyApp(root, snapshot, { except: BLOB_FOLDER, damaged, signal });
    const leftOut = leftOutOf(readSettings(snapshot).content.groups, (ref) =>
      existsSync(join(snapshot, GROUPS_FOLDER, ref, DATABASE_FILE)),
    );
    if (!leftOut.ok) return leftOut;
    const sources: SourceFile[] = [];
    await collect(snapshot, '', sources);
    for (const group of await entriesIn(join(snapshot, GROUPS_FOLDER))) {
      if (group.isDirectory() && task.omitsFiles !== true)
        await collect(root, `${GROUPS_FOLDER}/${group.name}/${BLOB_FOLDER}/`, sources);
    }
    const plaintext = encodeEntries(entriesOf(sources, task));
    await writeFileAtomically(file, sealBackup(plaintext, secureRandomBytes(SALT_BYTES), keyFor));
    fsyncPath(dirname(file));
    if (task.readsBack === true && !(await isReadable(task, keyFor))) {
      await rm(file, { force: true });
      signal?.throwIfAborted();
      return err({ kind: 'unreadable' });
    }
    return leftOut;
  });
}

async function isReadable(task: FileTask, keyFor: KeyFor): Promise<boolean> {
  const file = await open(task.file);
  try {
    const { size } = await file.stat();
    for await (const _ of openBackup(progressReader(task, size)(readerOf(file), size), keyFor));
    return true;
  } catch {
    return false;
  } finally {
    await file.close();
  }
}

/** Skips the names that a restore would refuse. Only other programs create them, such as `.DS_Store`. */
async function collect(base: string, folder: string, into: SourceFile[]): Promise<void> {
  for (const name of await unexpiredNamesIn(join(base, folder))) {
    const path = folder + name;
    const found = await stat(join(base, path)).catch(ignoreMissing);
    if (found?.isDirectory() === true) await collect(base, `${path}/`, into);
    else if (found?.isFile() === true && isBackupPath(path))
      into.push({ base, path, size: found.size });
  }
}

async function* entriesOf(
  sources: readonly SourceFile[],
  task: BackupTask,
): AsyncIterable<BackupEntry> {
  const totalBytes = sources.reduce((sum, { size }) => sum + size, 0);
  const read = progressReader(task, totalBytes);
  for (const { base, path } of sources) {
    // A running peer may delete or extend a blob at any moment.
    const file = await open(join(base, path)).catch(ignoreMissing);
    if (file === null) continue;
    try {
      const { size } = await file.stat();
      yield { path, size, content: read(readerOf(file), size) };
    } finally {
      await file.close();
    }
  }
}
