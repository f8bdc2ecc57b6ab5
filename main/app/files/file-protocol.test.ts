/** Serving attachments to the renderer: content sniffing and range requests. */
import { expect, test } from 'vitest';
import { serveAttachment, type FindFile } from './file-protocol.ts';

const text = (words: string): Uint8Array => Uint8Array.from(words, (sign) => sign.charCodeAt(0));

/** The header of a square PNG with this side length. */
function png(side: number): Uint8Array {
  const bytes = new Uint8Array(40);
  bytes.set(text('\x89PNG\r\n\x1a\n\0\0\0\rIHDR'));
  new DataView(bytes.buffer).setUint32(16, side);
  new DataView(bytes.buffer).setUint32(20, side);
  return bytes;
}

const finds =
  (bytes: Uint8Array): FindFile =>
  (group, message) =>
    group === 'lake' && message === 'm1'
      ? {
          size: bytes.length,
          read: async (from, length) => bytes.subarray(from, from + length),
        }
      : null;

async function ask(bytes: Uint8Array, range: string | null = null, path = '/lake/m1') {
  const address = new URL(path, 'lockstep-app://files');
  const answer = await serveAttachment(address, range, finds(bytes));
  if (answer === null) return null;
  const header = (name: string): string | null => answer.headers.get(name);
  return {
    status: answer.status,
    type: header('content-type'),
    range: header('content-range'),
    length: header('content-length'),
    body: new Uint8Array(await answer.arrayBuffer()),
  };
}

test.each([
  ['image/png', png(100)],
  ['image/gif', text('GIF89a\x01\0\x01\0 and more')],
  ['video/mp4', text('\0\0\0\x20ftypisom and more')],
  ['audio/mpeg', text('ID3 and more, and more')],
])('%s is served with the sniffed type', async (type, bytes) => {
  expect(await ask(bytes)).toMatchObject({ status: 200, type, body: bytes });
});

test.each([
  ['a drawing, which can have scripts', text('<svg xmlns="http://www.w3.org/2000/svg"/>')],
  ['a page', text('<!doctype html><script>1</script>')],
  ['a document', text('%PDF-1.7 and more, and more')],
  ['a program', text('MZ and more, and more and more')],
  ['a picture of a phone that Chromium can’t show', text('\0\0\0\x20ftypheic and more')],
  ['a picture that would take all memory', png(30_000)],
  ['nothing', new Uint8Array(0)],
])('%s is not served', async (_what, bytes) => {
  expect(await ask(bytes)).toBeNull();
});

test('an animated image is served as a still unless the renderer asks for the animation', async () => {
  const frame = [0x2c, 0, 0, 0, 0, 1, 0, 1, 0, 0, 2, 2, 0x44, 1, 0];
  const gif = Uint8Array.from([...text('GIF89a\x01\0\x01\0\0\0\0'), ...frame, ...frame, 0x3b]);
  expect((await ask(gif))?.body).toEqual(Uint8Array.from([...gif.subarray(0, 28), 0x3b]));
  expect((await ask(gif, null, '/lake/m1?moving'))?.body).toEqual(gif);
});

test('a very large image is served only to the image viewer', async () => {
  expect(await ask(png(8_000))).toBeNull();
  expect(await ask(png(8_000), null, '/lake/m1?large')).toMatchObject({ status: 200 });
  expect(await ask(png(15_000), null, '/lake/m1?large')).toBeNull();
});

test('an unknown path is not served', async () => {
  for (const path of ['/', '/lake', '/lake/m2', '/other/m1']) {
    expect(await ask(png(1), null, path)).toBeNull();
  }
});

test.each([
  ['bytes=0-', 206, 'bytes 0-39/40', 40],
  ['bytes=8-15', 206, 'bytes 8-15/40', 8],
  ['bytes=30-99', 206, 'bytes 30-39/40', 10],
  ['bytes=-4', 206, 'bytes 36-39/40', 4],
  ['bytes=40-', 416, 'bytes */40', 0],
  ['bytes=9-8', 416, 'bytes */40', 0],
  ['bytes=-', 416, 'bytes */40', 0],
  ['bytes=0-1,4-5', 416, 'bytes */40', 0],
])('the range %s gets status %i', async (range, status, place, length) => {
  const whole = png(100);
  const from = Number(/^bytes (\d+)/.exec(place)?.[1] ?? 0);
  expect(await ask(whole, range)).toMatchObject({
    status,
    range: place,
    body: whole.subarray(from, from + length),
  });
});
