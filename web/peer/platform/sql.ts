/** `Sql` on sqlite-wasm. A database is a node of the file tree, so it is moved and deleted together with its folder. */
import type { LogFile, Sql, SqlDatabase } from '../../../main/peer/platform/sql.ts';
import { DATABASE_FILE } from '../../../main/peer/storage/file-names.ts';
import { corrupt, readingError, storageError } from '../../../main/peer/storage/storage-errors.ts';
import { damageInWal } from '../../../main/peer/storage/wal-frames.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { files } from './files.ts';
import { mounted } from './storage/mount.ts';

/** Page cache of the log, KiB: writes touch only the ends of three B-trees. */
const CACHE_KIB = 2_048;

function idOf(folder: string, name: string): string {
  const { tree } = mounted();
  const path = files.join(folder, name);
  return (tree.get(path) === null ? tree.create(path, 'database') : tree.file(path)).id;
}

function configure(db: SqlDatabase): void {
  db.pragma('journal_mode = WAL');
  db.pragma('synchronous = FULL');
  // wal-checkpointer.ts makes the checkpoints.
  db.pragma('wal_autocheckpoint = 0');
  db.pragma(`cache_size = -${CACHE_KIB}`);
  db.pragma('trusted_schema = OFF');
  db.pragma('secure_delete = ON');
}

export const sql: Sql = {
  openLog(folder) {
    const { databases, tree } = mounted();
    let db: SqlDatabase | null = null;
    try {
      tree.makeFolders(folder);
      const id = idOf(folder, DATABASE_FILE);
      const wal = databases.walOf(id);
      const damage =
        wal && damageInWal((at, length) => new DataView(wal.buffer, at, length), wal.length);
      if (damage !== null) return err(corrupt(folder, damage));
      db = databases.open(id);
      configure(db);
      return ok<LogFile>({
        db,
        wal: wal === null ? 'none' : 'written',
        // No other program can reach these files.
        watch: () => () => null,
        readLegacyJournal: () => ok({ writes: [], isTruncated: true }),
        removeLegacyJournal: () => undefined,
        openingError: (error) => readingError(error, folder),
      });
    } catch (error) {
      db?.close();
      return err(storageError(error, folder));
    }
  },
  open: (folder, name) => mounted().databases.open(idOf(folder, name)),
  remove(folder, name) {
    const { databases, tree } = mounted();
    const path = files.join(folder, name);
    // At once, not when the tree is saved: after an update all groups replace their views, and the pool has no room for both.
    for (const id of tree.ids('database', path)) databases.remove(id);
    tree.remove(path);
  },
  openTemporary: () => mounted().databases.openInMemory(),
};
