/** A picture of which the page gets the first frame only. */
import { assemble } from '../../../shared/files/bytes.ts';
import { HEAD_BYTES, kindOf } from '../../../shared/files/sniff.ts';
import { firstFrameOf } from '../../../shared/files/first-frame.ts';
import type { CompleteFile } from './complete-file.ts';

/** Bytes in which the end of the first frame is looked for at first, and at most. */
const LOOKED_MIN = 256 * 1024;
const LOOKED_MAX = 64 * 1024 * 1024;

/** The file itself if nothing in it moves. */
export async function stillOf(file: CompleteFile, type: string): Promise<CompleteFile> {
  for (let length = LOOKED_MIN; ; length *= 4) {
    const head = await file.read(0, Math.min(length, file.size));
    const parts = firstFrameOf(type, head, file.size);
    if (parts === null) return file;
    if (parts !== 'more') return assemble(file, parts);
    if (length >= Math.min(file.size, LOOKED_MAX)) return file;
  }
}

/** Whether it is a picture of several frames. */
export async function isAnimated(file: CompleteFile): Promise<boolean> {
  const type = kindOf(await file.read(0, HEAD_BYTES))?.type ?? '';
  const still = await stillOf(file, type);
  // The first frame of a GIF picture may be all of it.
  return type === 'image/gif' ? still.size < file.size : still !== file;
}
