/** A file all of whose bytes are on this computer. */
import { PIECE_BYTES } from '../../../shared/files/pieces.ts';
import { t } from '../../../shared/i18n/texts.ts';

export interface CompleteFile {
  readonly size: number;
  /** Fewer than were asked for where it ends, or if it has just been deleted. Throws if they are damaged. */
  readonly read: (from: number, length: number) => Promise<Uint8Array>;
}

/** Its bytes from the first to the last. Throws if it is damaged, or deleted meanwhile. */
export async function* piecesOf({ read, size }: CompleteFile): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < size;) {
    const bytes = await read(at, PIECE_BYTES);
    if (bytes.length === 0) throw new Error(t.files.notHere);
    at += bytes.length;
    yield bytes;
  }
}
