/**
 * Serves attachments to the renderer at `lockstep-app://files/GROUP/MESSAGE`. The separate origin keeps a file's
 * content from reaching the app's page. Nothing is decoded here.
 */
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { type AttachmentUrl, type FindFile, viewableFile } from '../../peer/files/viewable-file.ts';
import type { CompleteFile } from '../../peer/files/complete-file.ts';

export type { FindFile };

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
  url: AttachmentUrl,
  range: string | null,
  find: FindFile,
): Promise<Response | null> {
  const found = await viewableFile(url, find);
  if (found === null) return null;
  const { file, type } = found;
  const headers = { ...HEADERS, 'content-type': type };
  const part = parseRange(range, file.size);
  if (part === null) {
    const unsatisfiable = { ...headers, 'content-range': `bytes */${file.size}` };
    return new Response(null, { status: 416, headers: unsatisfiable });
  }
  const { from, to } = part;
  const body = streamRange(file, from, to);
  const length = { 'content-length': String(to - from) };
  if (range === null) return new Response(body, { headers: { ...headers, ...length } });
  const contentRange = { 'content-range': `bytes ${from}-${to - 1}/${file.size}` };
  return new Response(body, { status: 206, headers: { ...headers, ...length, ...contentRange } });
}

/** Parses an HTTP `Range` header; `to` is exclusive. Null if the range is not satisfiable. */
function parseRange(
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
function streamRange(file: CompleteFile, from: number, to: number): ReadableStream<Uint8Array> {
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
