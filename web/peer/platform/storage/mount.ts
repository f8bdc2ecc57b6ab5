/**
 * Opens the browser's storage, which also shows whether it is usable. `#platform/files`, `sql` and `workers` work once `mount` has
 * resolved.
 */
import { must } from '../../../../shared/util/assert.ts';
import type { Retention } from '../../../../shared/ipc/capabilities.ts';
import type { Blobs } from './blobs.ts';
import { Databases, openPool, type startSqlite } from './databases.ts';
import { fileError, FileTree } from './file-tree.ts';
import { type HandleProbe, openHandleProbe } from './handle-probe.ts';
import { indexedDbBlobs } from './indexed-db-blobs.ts';
import { LeasedDatabase, type StorageLoss } from './indexed-db.ts';
import { hasOpfsBlobs, openOpfsBlobs } from './opfs-blobs.ts';
import { MIRROR_ID, TreeMirror } from './tree-mirror.ts';

export interface MountedStorage {
  readonly retention: Retention;
  readonly tree: FileTree;
  readonly blobs: Blobs;
  readonly databases: Databases;
  /** Null without OPFS. */
  readonly probe: HandleProbe | null;
}

/**
 * Stores the retention chosen at the first start. It never changes: a later start without OPFS would write messages with the same
 * key, and the log in OPFS would then lack them.
 */
const RETENTION_PATH = '/retention';

let storage: MountedStorage | null = null;

export function mounted(): MountedStorage {
  return must(storage, 'the storage is mounted');
}

/** Rejects if the browser can store nothing. */
export async function mount(
  onLost: (loss: StorageLoss) => void,
  starting: ReturnType<typeof startSqlite>,
): Promise<MountedStorage> {
  const earlierProbe = (await hasOpfsBlobs()) ? await openHandleProbe() : null;
  // Opening IndexedDB writes too: see `LeasedDatabase.isDiskFull`.
  if (earlierProbe?.isDiskFull() === true) throw fileError('ENOSPC', '/');
  const leased = LeasedDatabase.open(onLost);
  const loaded = leased.then((opened) => FileTree.load(opened));
  const [sqlite, db, tree] = await Promise.all([starting, leased, loaded]);
  const node = tree.get(RETENTION_PATH);
  const stored = node?.kind === 'document' ? (node.value as Retention) : null;
  // After the loss of IndexedDB, a start that could not reach OPFS may have stored `membership`. That stands only if a group uses it.
  const isTreeUnused = stored !== 'everything' && tree.ids('database').size === 0;
  const chosen = isTreeUnused && earlierProbe !== null ? 'everything' : stored;
  const pool =
    chosen === 'membership'
      ? null
      : await openPool(sqlite).catch((error: unknown) => {
          if (chosen === null) return null;
          throw error;
        });
  const retention = pool === null ? 'membership' : 'everything';
  const databases = new Databases(sqlite, pool);
  const probe = pool && (earlierProbe ?? (await openHandleProbe()));
  if (probe !== null) {
    db.isDiskFull = probe.isDiskFull;
    await databases.reserveFor(MIRROR_ID, [MIRROR_ID]);
    TreeMirror.open(databases, (mirror) => {
      if (isTreeUnused) tree.restore(mirror.read());
      tree.mirrorTo(mirror);
    });
  }
  if (stored !== retention) tree.set(RETENTION_PATH, { kind: 'document', value: retention });
  await tree.saved();

  const blobs = pool === null ? indexedDbBlobs(db) : await openOpfsBlobs();
  // An open blob cannot be removed; the next start removes it, since the file tree no longer refers to it.
  const removeBlob = (id: string): void => void blobs.remove(id).catch(() => undefined);
  tree.onUnlinked = ({ id, kind }) => (kind === 'blob' ? removeBlob(id) : databases.remove(id));
  const namedBlobs = tree.ids('blob');
  const namedDatabases = new Set([MIRROR_ID, ...tree.ids('database')]);
  const storedBlobs = new Set(await blobs.ids());
  // A file that OPFS has lost would read as empty, and so as damaged.
  if (pool !== null) tree.retainBlobs(storedBlobs);
  for (const id of storedBlobs) if (!namedBlobs.has(id)) removeBlob(id);
  for (const id of databases.ids()) if (!namedDatabases.has(id)) databases.remove(id);
  storage = { retention, tree, blobs, databases, probe };
  return storage;
}
