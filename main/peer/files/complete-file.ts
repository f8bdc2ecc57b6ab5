/** Read access to a fully downloaded file. */
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';

const UNREADABLE = {
  incomplete: 'Not all of this file is here yet.',
  damaged: 'The file is damaged on this computer. It is fetched again from somebody who has it.',
};

export class UnreadableFileError extends Error {
  readonly reason: keyof typeof UNREADABLE;

  constructor(reason: keyof typeof UNREADABLE) {
    super(UNREADABLE[reason]);
    this.reason = reason;
  }
}

export interface CompleteFile {
  readonly size: number;
  /** Returns fewer bytes at the end of the file, or if it has just been deleted. Throws if the bytes are damaged. */
  readonly read: (from: number, length: number) => Promise<Uint8Array>;
}

/** Streams the file in chunks. Throws if it is damaged, or deleted meanwhile. */
export async function* streamChunks({ read, size }: CompleteFile): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < size;) {
    const bytes = await read(at, FILE_CHUNK_BYTES);
    if (bytes.length === 0) throw new UnreadableFileError('incomplete');
    at += bytes.length;
    yield bytes;
  }
}
