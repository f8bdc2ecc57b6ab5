/** The first half of a restore: unpacks and checks a backup file beside the data, and commits it with one rename. */
import { existsSync } from 'node:fs';
import { open, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { commitSettings, peekSettings, readSettings } from '../groups/settings/settings-file.ts';
import { DATABASE_FILE } from '../peer/storage/file-names.ts';
import { GROUPS_FOLDER } from '../platform/control-socket.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import { documents } from '../platform/fs/json-documents.ts';
import { makePrivateFolder } from '../platform/fs/private-folder.ts';
import { retryWhileBusy } from '../platform/fs/retry-busy.ts';
import { createLogger } from '../platform/logger.ts';
import { markAsBackup } from '../platform/sqlite/backup.ts';
import { decodeEntries, type KeyFor, openBackup } from './backup-format.ts';
import { type BackupProblem, type BackupTask, runTask } from './backup-task.ts';
import { committedFolderOf, DAMAGED_FILE, groupsToAdd } from './complete-restore.ts';
import { progressReader } from './progress-reader.ts';

/** Resolves with the titles of the groups that `completeRestore` will add. On failure nothing has changed. */
export function restoreBackupFile(
  task: BackupTask,
): Promise<Result<readonly string[], BackupProblem>> {
  const { damaged = [], root, signal } = task;
  const committed = committedFolderOf(root);
  return runTask<readonly string[]>(task, async (unpacked, keyFor) => {
    if (existsSync(committed)) return err({ kind: 'awaits-restart' });
    await unpack(task, unpacked, keyFor);
    const backup = readSettings(unpacked, createLogger({ level: 'silent' })).content;
    const groups = groupsToAdd(
      backup,
      peekSettings(root) ?? { groups: [], joins: [] },
      damaged,
    ).filter(({ ref }) => existsSync(join(unpacked, GROUPS_FOLDER, ref, DATABASE_FILE)));
    if (groups.length === 0) return err({ kind: 'nothing-new' });
    for (const { ref } of groups) {
      const folder = join(unpacked, GROUPS_FOLDER, ref);
      // Also refuses the database of a newer version.
      const marked = markAsBackup(folder);
      if (!marked.ok) throw new Error(marked.error.message, { cause: marked.error });
      // The check blocks the thread, so a cancellation can only arrive now.
      await pause(0, null, { signal });
    }
    commitSettings(unpacked, { ...backup, groups });
    documents.write(join(unpacked, DAMAGED_FILE), damaged.join('\n'));
    fsyncPath(unpacked);
    signal?.throwIfAborted();
    await retryWhileBusy(() => rename(unpacked, committed));
    fsyncPath(dirname(committed));
    return ok(groups.map(({ title }) => title));
  });
}

async function unpack(task: BackupTask, to: string, keyFor: KeyFor): Promise<void> {
  const folders = new Set([to]);
  const file = await open(task.file);
  try {
    const { size } = await file.stat();
    const plaintext = openBackup(progressReader(task, size)(file, size), keyFor);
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
