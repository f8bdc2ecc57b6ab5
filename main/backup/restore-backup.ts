/** The first half of a restore: unpacks and checks a backup file beside the data, and commits it with one rename. */
import { existsSync } from 'node:fs';
import { open, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import { makePrivateFolder } from '../platform/fs/private-folder.ts';
import { renameNew } from '../platform/fs/retry-busy.ts';
import { committedFolderOf } from './backup-folders.ts';
import { decodeEntries, type KeyFor, openBackup } from './backup-format.ts';
import type { BackupProblem } from './backup-task.ts';
import { type FileTask, readerOf, runInScratch } from './file-task.ts';
import { prepareRestore } from './prepare-restore.ts';
import { progressReader } from './progress-reader.ts';

/** Resolves with the titles of the groups that `completeRestore` will add. On failure nothing has changed. */
export function restoreBackupFile(
  task: FileTask,
): Promise<Result<readonly string[], BackupProblem>> {
  const { root, signal } = task;
  const committed = committedFolderOf(root);
  return runInScratch<readonly string[]>(task, async (unpacked, keyFor) => {
    if (existsSync(committed)) return err({ kind: 'awaits-restart' });
    await unpack(task, unpacked, keyFor);
    const groups = await prepareRestore(task, { exists: existsSync, pause });
    if (!groups.ok) return groups;
    fsyncPath(unpacked);
    await renameNew(unpacked, committed, signal);
    fsyncPath(dirname(committed));
    return ok(groups.value.map(({ title }) => title));
  });
}

async function unpack(task: FileTask, to: string, keyFor: KeyFor): Promise<void> {
  const folders = new Set([to]);
  const file = await open(task.file);
  try {
    const { size } = await file.stat();
    const plaintext = openBackup(progressReader(task, size)(readerOf(file), size), keyFor);
    for await (const { content, path } of decodeEntries(plaintext)) {
      const target = join(to, path);
      makePrivateFolder(dirname(target));
      for (let above = dirname(target); !folders.has(above); above = dirname(above))
        folders.add(above);
      await writeFile(target, content, { flag: 'wx', mode: 0o600 });
      fsyncPath(target);
    }
  } finally {
    await file.close();
  }
  for (const folder of folders) fsyncPath(folder);
}
