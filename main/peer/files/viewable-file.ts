/** Decides whether the renderer may load an attachment, and as what. The type is sniffed, never taken from the name. */
import { DRAWN_PIXELS_MAX, readSniffHead, sniffMedia } from '../../../shared/files/sniff.ts';
import { pictureTypeOf } from '../../../shared/group-info/picture-format.ts';
import { PICTURE_BYTES_MAX } from '../../../shared/record/group-info-limits.ts';
import type { CompleteFile } from './complete-file.ts';
import { firstFrameFile } from './first-frame.ts';

/** A message's file; null unless it is fully downloaded. */
export type FindFile = (ref: string, message: string) => CompleteFile | null;

/** The parts of an attachment's URL: `/GROUP/MESSAGE`, and the options `large`, `moving` and `avatar`. */
export interface AttachmentUrl {
  readonly pathname: string;
  readonly searchParams: { readonly has: (name: string) => boolean };
}

/** Pixel limit in the image viewer, which shows larger images than the message list. */
const LARGE_PIXELS_MAX = 200_000_000;

/** Null if there is nothing to show. An animated image is cut to its first frame, unless the URL asks for `moving`. */
export async function viewableFile(
  { pathname, searchParams }: AttachmentUrl,
  find: FindFile,
): Promise<{ readonly file: CompleteFile; readonly type: string } | null> {
  const [, ref = '', message = ''] = pathname.split('/');
  const whole = find(ref, message);
  if (whole === null) return null;
  if (
    searchParams.has('avatar') &&
    pictureTypeOf(await whole.read(0, PICTURE_BYTES_MAX + 1)) === null
  )
    return null;
  const kind = sniffMedia(await readSniffHead(whole));
  if (kind === null) return null;
  const pixelsMax = searchParams.has('large') ? LARGE_PIXELS_MAX : DRAWN_PIXELS_MAX;
  if (kind.size !== null && kind.size.width * kind.size.height > pixelsMax) return null;
  const file = searchParams.has('moving') ? whole : await firstFrameFile(whole, kind.type);
  return { file, type: kind.type };
}
