/** Snapshots as `Blob`s, which the browser can keep on disk. */
import type { ReadAt } from '../../../../main/backup/progress-reader.ts';
import type { SqlDatabase } from '../../../../main/peer/platform/sql.ts';

const PAGES_PER_BLOB = 256;

export function blobReader(blob: Blob): ReadAt {
  return async (into, at) => {
    const bytes = new Uint8Array(await blob.slice(at, at + into.length).arrayBuffer());
    into.set(bytes);
    return bytes.length;
  };
}

/** The database file as a checkpoint would leave it. Synchronous, so that no write comes between two pages. */
export function pagesOf(db: SqlDatabase): Blob[] {
  const blobs: Blob[] = [];
  const pages: BlobPart[] = [];
  for (const page of db.prepare('SELECT data FROM sqlite_dbpage').pluck().iterate()) {
    if (pages.push(page as BlobPart) === PAGES_PER_BLOB) blobs.push(new Blob(pages.splice(0)));
  }
  return [...blobs, new Blob(pages)];
}
