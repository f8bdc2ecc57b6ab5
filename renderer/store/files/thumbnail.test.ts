/** The sizes of the copies that travel in records, with an encoder whose output grows with pixels and quality. */
import { afterEach, expect, test, vi } from 'vitest';
import { REDUCED_BYTES_MAX } from '../../../shared/files/attachment.ts';
import { createReducedPicture, createThumbnail } from './thumbnail.ts';

vi.mock('./libwebp.ts', () => ({ encodeWithLibwebp: () => Promise.reject(new Error('offline')) }));

afterEach(() => void vi.unstubAllGlobals());

const photo = { width: 4000, height: 3000 } as ImageBitmap;

function encodeAs(type: string): void {
  function Canvas(width: number, height: number) {
    const convertToBlob = async ({ quality }: { quality: number }) =>
      new Blob([new Uint8Array(Math.ceil((width * height * quality) / 10))], { type });
    const context = { drawImage: () => undefined, getImageData: () => ({}) };
    return { convertToBlob, getContext: () => context };
  }
  vi.stubGlobal('OffscreenCanvas', Canvas);
}

test('a picture of an album gets less than half the bytes, and a tiny one no reduced copy', async () => {
  encodeAs('image/webp');
  expect((await createReducedPicture(photo, 3))?.length).toBeGreaterThan(REDUCED_BYTES_MAX / 2);
  expect((await createReducedPicture(photo, 4))?.length).toBeLessThan(REDUCED_BYTES_MAX / 2);
  expect(await createReducedPicture({ width: 256, height: 99 } as ImageBitmap, 1)).toBeNull();
});

test('a browser that answers with a PNG, and can’t load libwebp, sends the photo without copies', async () => {
  encodeAs('image/png');
  expect(await createThumbnail(photo)).toHaveLength(0);
  expect(await createReducedPicture(photo, 1)).toBeNull();
});
