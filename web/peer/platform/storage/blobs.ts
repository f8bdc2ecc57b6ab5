/** The bytes of files, under ids. opfs-blobs.ts and indexed-db-blobs.ts implement it. */
import type { OpenFile } from '../../../../main/peer/platform/files.ts';

export interface OpenBlob extends Omit<OpenFile, 'append'> {
  readonly truncate: (size: number) => Promise<void>;
}

export interface Blobs {
  /** An unknown id is an empty blob. A blob may be open several times at once. */
  readonly open: (id: string) => Promise<OpenBlob>;
  readonly remove: (id: string) => Promise<void>;
  readonly ids: () => Promise<readonly string[]>;
}
