/**
 * Serves attachments to the renderer at `lockstep-app://files/GROUP/MESSAGE`. The separate origin keeps a file's
 * content from reaching the app's page. The content type is sniffed from the first bytes, never taken from the name,
 * and nothing is decoded here.
 */
import { DRAWN_PIXELS_MAX, readSniffHead, sniffMedia } from '../../../shared/files/sniff.ts';
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { firstFrameFile } from '../../peer/files/first-frame.ts';
import type { CompleteFile } from '../../peer/files/complete-file.ts';

/** A message's file; null unless it is fully downloaded. */
export type FindFile = (group: string, message: string) => CompleteFile | null;

/** Pixel limit in the image viewer, which shows larger images than the message list. */
const LARGE_PIXELS_MAX = 200_000_000;

const HEADERS = {
  'content-security-policy': "default-src 'none'; sandbox",
  'x-content-type-options': 'nosniff',
  // The renderer may read an image's pixels in order to copy it.
  'access-control-allow-origin': 'lockstep-app://app',
  // A deleted file must not survive in the HTTP cache.
  'cache-control': 'no-store',
  'accept-ranges': 'bytes',
};

/**
 * Answers a request for `/GROUP/MESSAGE`; null if there is nothing to show. An animated image is served as its first
 * frame unless the query has `moving`.
 */
export async function serveAttachment(
  { pathname, searchParams }: Pick<URL, 'pathname' | 'searchParams'>,
  range: string | null,
  find: FindFile,
): Promise<Response | null> {
  const [, group = '', message = ''] = pathname.split('/');
  const whole = find(group, message);
  if (whole === null) return null;
  const kind = sniffMedia(await readSniffHead(whole));
  if (kind === null) return null;
  const most = searchParams.has('large') ? LARGE_PIXELS_MAX : DRAWN_PIXELS_MAX;
  if (kind.size !== null && kind.size.width * kind.size.height > most) return null;
  const file = searchParams.has('moving') ? whole : await firstFrameFile(whole, kind.type);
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

/** Parses an HTTP `Range` header; `to` is exclusive. Null if the range is not satisfiable. */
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

/**
 * Streams with backpressure. Reads end at chunk boundaries, because every chunk that a read touches is verified whole.
 */
function bytesOf(file: CompleteFile, from: number, to: number): ReadableStream<Uint8Array> {
  let at = from;
  return new ReadableStream({
    async pull(controller) {
      const bytes = await file.read(
        at,
        Math.min(FILE_CHUNK_BYTES - (at % FILE_CHUNK_BYTES), to - at),
      );
      at += bytes.length;
      if (bytes.length > 0) controller.enqueue(bytes);
      if (bytes.length === 0 || at >= to) controller.close();
    },
  });
}
