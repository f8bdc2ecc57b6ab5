/**
 * Answers what the page shows and plays of the group's files, at `lockstep-app://files/GROUP/MESSAGE`. That is an origin of
 * its own: nothing in a file could reach the page. The type follows from the first bytes, never from a name, and nothing is
 * decoded here.
 */
import { DRAWN_PIXELS_MAX, headOf, kindOf } from '../../../shared/files/sniff.ts';
import { PIECE_BYTES } from '../../../shared/files/pieces.ts';
import { stillOf } from '../../peer/files/first-frame.ts';
import type { CompleteFile } from '../../peer/files/complete-file.ts';

/** The file of a message, if all of it is here. */
export type FindFile = (group: string, message: string) => CompleteFile | null;

/** The viewer shows larger pictures than the rows, up to this many pixels. */
const LARGE_PIXELS_MAX = 200_000_000;

const HEADERS = {
  'content-security-policy': "default-src 'none'; sandbox",
  'x-content-type-options': 'nosniff',
  // The page may read the pixels that it shows, to copy them.
  'access-control-allow-origin': 'lockstep-app://app',
  // A deleted file leaves this computer.
  'cache-control': 'no-store',
  'accept-ranges': 'bytes',
};

/**
 * Answers a request for the path `/GROUP/MESSAGE`; null if there is nothing to show. Pictures stand still unless the page asks
 * for one that is `moving`.
 */
export async function answerFile(
  { pathname, searchParams }: Pick<URL, 'pathname' | 'searchParams'>,
  range: string | null,
  find: FindFile,
): Promise<Response | null> {
  const [, group = '', message = ''] = pathname.split('/');
  const whole = find(group, message);
  if (whole === null) return null;
  const kind = kindOf(await headOf(whole));
  if (kind === null) return null;
  const most = searchParams.has('large') ? LARGE_PIXELS_MAX : DRAWN_PIXELS_MAX;
  if (kind.size !== null && kind.size.width * kind.size.height > most) return null;
  const file = searchParams.has('moving') ? whole : await stillOf(whole, kind.type);
  const headers = { ...HEADERS, 'content-type': kind.type };
  const part = partIn(range, file.size);
  if (part === null) {
    const none = { ...headers, 'content-range': `bytes */${file.size}` };
    return new Response(null, { status: 416, headers: none });
  }
  const { from, to } = part;
  const body = bytesOf(file, from, to);
  const length = { 'content-length': String(to - from) };
  if (range === null) return new Response(body, { headers: { ...headers, ...length } });
  const place = { 'content-range': `bytes ${from}-${to - 1}/${file.size}` };
  return new Response(body, { status: 206, headers: { ...headers, ...length, ...place } });
}

/** The bytes that a player asks for, up to `to` without that one; null for a range outside of the file. */
function partIn(
  range: string | null,
  size: number,
): { readonly from: number; readonly to: number } | null {
  if (range === null) return { from: 0, to: size };
  const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(range) ?? [];
  if (first === '' && last === '') return null;
  const from = first === '' ? Math.max(0, size - Number(last)) : Number(first);
  const to = first === '' || last === '' ? size : Math.min(size, Number(last) + 1);
  return from < to ? { from, to } : null;
}

/** Reads on as fast as the page takes it. Each read ends with a piece, because every piece that it touches is checked whole. */
function bytesOf(file: CompleteFile, from: number, to: number): ReadableStream<Uint8Array> {
  let at = from;
  return new ReadableStream({
    async pull(controller) {
      const bytes = await file.read(at, Math.min(PIECE_BYTES - (at % PIECE_BYTES), to - at));
      at += bytes.length;
      if (bytes.length > 0) controller.enqueue(bytes);
      if (bytes.length === 0 || at >= to) controller.close();
    },
  });
}
