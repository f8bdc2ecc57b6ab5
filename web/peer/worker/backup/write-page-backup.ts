/** Makes a backup of the page's storage. It makes no copy there, because a nearly full disk is a reason to back up. */
import { groupsFolderOf } from '../../../../main/backup/backup-folders.ts';
import {
  type BackupEntry,
  encodeEntries,
  isBackupPath,
  SALT_BYTES,
  sealBackup,
} from '../../../../main/backup/backup-format.ts';
import {
  type BackupProblem,
  type BackupTask,
  leftOutOf,
  runTask,
  throwIfCancelled,
} from '../../../../main/backup/backup-task.ts';
import { progressReader } from '../../../../main/backup/progress-reader.ts';
import { backupFilesOf, readSettings } from '../../../../main/groups/settings/data-root.ts';
import { BLOB_FOLDER } from '../../../../main/peer/files/file-sharing.ts';
import { secureRandomBytes } from '../../../../main/peer/keys/identity.ts';
import { DATABASE_FILE } from '../../../../main/peer/storage/file-names.ts';
import { checkAtOpening, checkChain } from '../../../../main/peer/storage/integrity-check.ts';
import { readingError } from '../../../../main/peer/storage/storage-errors.ts';
import { loadLastSeq } from '../../../../main/peer/storage/stored-state.ts';
import { yieldToEventLoop } from '../../../../main/util/clock.ts';
import { ok, type Result } from '../../../../shared/util/result.ts';
import { files } from '../../platform/files.ts';
import { mounted } from '../../platform/storage/mount.ts';
import { blobOf } from '../blob-of.ts';
import { blobReader, sizeOf, snapshotReader } from './snapshots.ts';

/** The peers share this thread, so a log is checked in steps. */
const ENTRIES_PER_STEP = 1_000;

/** A file of the backup. Without a `snapshot` it is read when its turn comes, and `size` only serves the progress. */
interface Source {
  readonly path: string;
  readonly size: number;
  readonly snapshot?: Blob;
}

export function writePageBackup(
  task: BackupTask,
): Promise<Result<{ readonly blob: Blob; readonly leftOut: readonly string[] }, BackupProblem>> {
  const { damaged = [], root } = task;
  return runTask(task, async (keyFor) => {
    const { groups, joins } = readSettings(root).content;
    const documents = [...backupFilesOf(root)].map(([name, text]) =>
      sourceOf(files.join(root, name), [text]),
    );
    const copies = new Map<string, readonly Source[]>();
    for (const { ref } of [...groups, ...joins]) {
      const folder = files.join(groupsFolderOf(root), ref);
      if (!damaged.includes(ref) && (await isIntact(folder, task)))
        copies.set(ref, await sourcesOfGroup(folder, task));
    }
    const leftOut = leftOutOf(groups, (ref) => copies.has(ref));
    if (!leftOut.ok) return leftOut;
    const plaintext = encodeEntries(entriesOf([documents, ...copies.values()].flat(), task));
    const blob = await blobOf(sealBackup(plaintext, secureRandomBytes(SALT_BYTES), keyFor));
    return ok({ blob, leftOut: leftOut.value.map(({ title }) => title) });
  });
}

function sourceOf(path: string, parts: BlobPart[]): Source {
  const snapshot = new Blob(parts);
  return { path, size: snapshot.size, snapshot };
}

function pathsIn(folder: string): readonly string[] {
  return mounted()
    .tree.list(folder)
    .map(({ name }) => files.join(folder, name));
}

function blobsBelow(path: string): readonly string[] {
  const kind = mounted().tree.get(path)?.kind;
  if (kind === 'folder') return pathsIn(path).flatMap(blobsBelow);
  return kind === 'blob' ? [path] : [];
}

/** A restore would refuse the whole file for one damaged log. */
async function isIntact(folder: string, task: BackupTask): Promise<boolean> {
  const { databases, tree } = mounted();
  const log = tree.get(files.join(folder, DATABASE_FILE));
  if (log?.kind !== 'database') return false;
  for (let from = 1; ; from += ENTRIES_PER_STEP) {
    try {
      const to = Math.min(from + ENTRIES_PER_STEP - 1, databases.borrow(log.id, loadLastSeq));
      if (to < from) return databases.borrow(log.id, checkAtOpening) === null;
      if (databases.borrow(log.id, (db) => checkChain(db, from, to)) !== null) return false;
    } catch (error) {
      if (readingError(error, folder).code === 'CORRUPT') return false;
      throw error;
    }
    await yieldToEventLoop();
    throwIfCancelled(task);
  }
}

/**
 * The state files come before the log, so that they name no letter as read that it lacks. A group's
 * documents are left out, since the page derives them from the log.
 */
async function sourcesOfGroup(
  folder: string,
  { omitsFiles }: BackupTask,
): Promise<readonly Source[]> {
  const { databases, tree } = mounted();
  const sources: Source[] = [];
  for (const path of pathsIn(folder)) {
    if (tree.get(path)?.kind === 'blob')
      sources.push(sourceOf(path, [(await files.read(path)) as BlobPart]));
  }
  const log = files.join(folder, DATABASE_FILE);
  sources.push({ path: log, size: databases.borrow(tree.file(log).id, sizeOf) });
  for (const { isFolder, name } of tree.list(folder)) {
    if (!isFolder || (omitsFiles === true && name === BLOB_FOLDER)) continue;
    for (const path of blobsBelow(files.join(folder, name))) {
      const { size } = await files.stat(path).catch(() => ({ size: 0 }));
      sources.push({ path, size });
    }
  }
  return sources;
}

async function* entriesOf(
  sources: readonly Source[],
  task: BackupTask,
): AsyncIterable<BackupEntry> {
  const totalBytes = sources.reduce((sum, { size }) => sum + size, 0);
  const reader = progressReader(task, totalBytes);
  // Most reads are synchronous, and would hold up the peers for a whole file.
  const read: typeof reader = (readAt, size) =>
    reader((into, at) => yieldToEventLoop().then(() => readAt(into, at)), size);
  for (const { path: absolute, snapshot } of sources) {
    const path = absolute.slice(task.root.length + 1);
    if (!isBackupPath(path)) continue;
    if (snapshot !== undefined) {
      yield { path, size: snapshot.size, content: read(blobReader(snapshot), snapshot.size) };
      continue;
    }
    // A running peer may delete or extend a blob at any moment.
    const node = mounted().tree.get(absolute);
    if (node === null) continue;
    if (node.kind === 'database') {
      yield mounted().databases.borrow(node.id, (db) => ({
        path,
        size: sizeOf(db),
        content: read(snapshotReader(db), sizeOf(db)),
      }));
      continue;
    }
    const file = await files.open(absolute, 'read');
    try {
      const size = await file.size();
      yield { path, size, content: read(file.read, size) };
    } finally {
      await file.close();
    }
  }
}
