/** Reads blobs and databases like open files. */
import type { ReadAt } from '../../../../main/backup/progress-reader.ts';
import type { SqlDatabase } from '../../../../main/peer/platform/sql.ts';
import { must } from '../../../../shared/util/assert.ts';

export function blobReader(blob: Blob): ReadAt {
  return async (into, at) => {
    const bytes = new Uint8Array(await blob.slice(at, at + into.length).arrayBuffer());
    into.set(bytes);
    return bytes.length;
  };
}

/** The database file as a checkpoint would leave it. Synchronous, so that no write comes between two pages. */
export function pagesOf(db: SqlDatabase): Uint8Array<ArrayBuffer>[] {
  return db.prepare('SELECT data FROM sqlite_dbpage').pluck().all() as Uint8Array<ArrayBuffer>[];
}

export function sizeOf(db: SqlDatabase): number {
  return (
    Number(db.pragma('page_count', { simple: true })) *
    Number(db.pragma('page_size', { simple: true }))
  );
}

/** Takes a snapshot, to be read once, in order and in whole pages. Each page is dropped as it is read. */
export function snapshotReader(db: SqlDatabase): ReadAt {
  const pages = pagesOf(db).reverse();
  return async (into) => {
    for (let at = 0; at < into.length;) {
      const page = must(pages.pop(), 'a read ends within the database');
      into.set(page, at);
      at += page.length;
    }
    return into.length;
  };
}
