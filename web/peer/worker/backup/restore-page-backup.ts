/** Both halves of a restore in the page's storage. */
import {
  committedFolderOf,
  groupsFolderOf,
  scratchFolderOf,
} from '../../../../main/backup/backup-folders.ts';
import {
  type BackupEntry,
  decodeEntries,
  openBackup,
} from '../../../../main/backup/backup-format.ts';
import {
  type BackupProblem,
  type BackupTask,
  runTask,
} from '../../../../main/backup/backup-task.ts';
import { type Folders, placeRestore } from '../../../../main/backup/place-restore.ts';
import { prepareRestore } from '../../../../main/backup/prepare-restore.ts';
import { progressReader } from '../../../../main/backup/progress-reader.ts';
import { DATABASE_FILE } from '../../../../main/peer/storage/file-names.ts';
import { loadStored } from '../../../../main/peer/storage/stored-state.ts';
import { yieldToEventLoop as pause } from '../../../../main/util/clock.ts';
import { err, ok, type Result } from '../../../../shared/util/result.ts';
import { files } from '../../platform/files.ts';
import { fileError } from '../../platform/storage/file-tree.ts';
import { mounted } from '../../platform/storage/mount.ts';
import { blobReader, pagesOf } from './snapshots.ts';

/** Without OPFS a log is in memory. This copy beside it carries it across the restart. */
const CARRIED_LOG = `${DATABASE_FILE}.carried`;

const FOLDERS: Folders = {
  exists: (path) => mounted().tree.get(path) !== null,
  list: (folder) =>
    mounted()
      .tree.list(folder)
      .map(({ name }) => name),
  rename: (from, to) => files.documents.rename(from, to),
  remove: (folder) => mounted().tree.remove(folder),
  // The tree stores the changes of one task in one transaction.
  sync: () => undefined,
};

/** Resolves with the titles of the groups that {@link completePageRestore} will add. On failure nothing has changed. */
export function restorePageBackup(
  task: BackupTask,
  file: Blob,
): Promise<Result<readonly string[], BackupProblem>> {
  const { probe, retention, tree } = mounted();
  const [scratch, committed] = [scratchFolderOf(task.root), committedFolderOf(task.root)];
  return runTask<readonly string[]>(task, async (keyFor) => {
    if (FOLDERS.exists(committed)) return err({ kind: 'awaits-restart' });
    try {
      // A browser may erase the whole storage once the disk is full, so a restore stops short of that if it can.
      const fits = file.size + files.reserveBytes <= (await files.freeBytes(task.root));
      const plaintext = openBackup(
        progressReader(task, file.size)(blobReader(file), file.size),
        keyFor,
      );
      for await (const entry of decodeEntries(plaintext)) {
        if (!fits) return err({ kind: 'disk-full' });
        await unpack(entry, scratch);
      }
      const groups = await prepareRestore(task, { exists: FOLDERS.exists, pause });
      if (!groups.ok) return groups;
      for (const { ref } of retention === 'membership' ? groups.value : []) {
        if (!(await carryLog(files.join(groupsFolderOf(scratch), ref))))
          return err({ kind: 'needs-storage' });
      }
      await files.rename(scratch, committed);
      return ok(groups.value.map(({ title }) => title));
    } catch (error) {
      // SQLite reports a full disk like any other failure of OPFS.
      const isFull = probe?.isDiskFull() === true;
      await discard(committed);
      throw isFull ? fileError('ENOSPC', scratch) : error;
    } finally {
      await discard(scratch);
      await tree.saved().catch(() => undefined);
    }
  });
}

/** Frees the contents first: on a full disk the tree could not be saved, and would keep them. */
async function discard(folder: string): Promise<void> {
  const { blobs, databases, tree } = mounted();
  for (const id of tree.ids('database', folder)) databases.remove(id);
  const removals = [...tree.ids('blob', folder)].map(blobs.remove);
  tree.remove(folder);
  await Promise.allSettled(removals);
}

async function unpack({ content, path, size }: BackupEntry, to: string): Promise<void> {
  const { databases, tree } = mounted();
  const target = files.join(to, path);
  const folder = files.join(target, '..');
  const nameInGroup = path.split('/').slice(2).join('/');
  tree.makeFolders(folder);
  if (nameInGroup === '') {
    const parts: BlobPart[] = [];
    for await (const chunk of content) parts.push(chunk.slice());
    files.documents.write(target, await new Blob(parts).text());
  } else if (nameInGroup === DATABASE_FILE) {
    await databases.reserveFor(folder);
    await databases.import(tree.create(target, 'database').id, size, content);
  } else {
    const file = await files.open(target, 'append');
    try {
      for await (const chunk of content) await file.append(chunk);
      await file.sync();
    } finally {
      await file.close();
    }
  }
}

/** False for a voter's log: the group relies on it, and this browser would lose it at the next reload. */
async function carryLog(folder: string): Promise<boolean> {
  const { databases, tree } = mounted();
  const { id } = tree.file(files.join(folder, DATABASE_FILE));
  const { durable, metadata } = databases.borrow(id, (db) =>
    loadStored(db, { entries: 1, bytes: 1 }),
  );
  if (durable?.voterSets.at(-1)?.voters.some((voter) => voter.id === metadata?.selfId) === true)
    return false;
  const bytes = await new Blob(databases.borrow(id, pagesOf)).arrayBuffer();
  await files.write(files.join(folder, CARRIED_LOG), new Uint8Array(bytes));
  return true;
}

/** Call it before the settings are read, if the committed folder exists. */
export async function completePageRestore(root: string): Promise<void> {
  const { databases, tree } = mounted();
  const groups = groupsFolderOf(committedFolderOf(root));
  const carried = FOLDERS.list(groups)
    .map((ref) => files.join(groups, ref, CARRIED_LOG))
    .filter(FOLDERS.exists);
  for (const path of carried) {
    const bytes = await files.read(path);
    databases.importInMemory(tree.file(files.join(path, '..', DATABASE_FILE)).id, bytes);
  }
  for (const path of carried) tree.remove(path);
  placeRestore(root, FOLDERS);
  await tree.saved();
}
