/** Read access to a fully downloaded file. */
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { t } from '../../../shared/i18n/texts.ts';

export interface CompleteFile {
  readonly size: number;
  /** Returns fewer bytes at the end of the file, or if it has just been deleted. Throws if the bytes are damaged. */
  readonly read: (from: number, length: number) => Promise<Uint8Array>;
}

/** Streams the file in chunks. Throws if it is damaged, or deleted meanwhile. */
export async function* streamChunks({ read, size }: CompleteFile): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < size;) {
    const bytes = await read(at, FILE_CHUNK_BYTES);
    if (bytes.length === 0) throw new Error(t.files.notHere);
    at += bytes.length;
    yield bytes;
  }
}
