/** The bytes of files, under ids. opfs-blobs.ts and indexed-db-blobs.ts implement it. */
import type { OpenFile } from '../../../../main/peer/platform/files.ts';

export type OpenBlob = Omit<OpenFile, 'append'>;

export interface Blobs {
  /** An unknown id is an empty blob. A blob may be open several times at once. */
  readonly open: (id: string) => Promise<OpenBlob>;
  readonly remove: (id: string) => Promise<void>;
  readonly ids: () => Promise<readonly string[]>;
}
