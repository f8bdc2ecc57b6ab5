/** Serves the renderer only the first frame of an animated picture. */
import { concatParts } from '../../../shared/files/bytes.ts';
import { firstFrameOf } from '../../../shared/files/first-frame.ts';
import { HEAD_BYTES, sniffMedia } from '../../../shared/files/sniff.ts';
import type { CompleteFile } from './complete-file.ts';

/** The initial and the largest prefix that is searched for the end of the first frame. */
const PREFIX_BYTES_MIN = 256 * 1024;
const PREFIX_BYTES_MAX = 64 * 1024 * 1024;

/** Returns the file itself if it is not animated. */
export async function firstFrameFile(file: CompleteFile, type: string): Promise<CompleteFile> {
  for (let length = PREFIX_BYTES_MIN; ; length *= 4) {
    const head = await file.read(0, Math.min(length, file.size));
    const parts = firstFrameOf(type, head, file.size);
    if (parts === null) return file;
    if (parts !== 'more') return concatParts(file, parts);
    if (length >= Math.min(file.size, PREFIX_BYTES_MAX)) return file;
  }
}

export async function isAnimated(file: CompleteFile): Promise<boolean> {
  const type = sniffMedia(await file.read(0, HEAD_BYTES))?.type ?? '';
  const still = await firstFrameFile(file, type);
  // A GIF's first frame may be its only one.
  return type === 'image/gif' ? still.size < file.size : still !== file;
}
