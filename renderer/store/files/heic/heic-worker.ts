/**
 * Converts one HEIC photo with libheif. Runs as a web worker of the sandboxed renderer, under its own CSP that allows
 * WebAssembly.
 */
import createLibheif from 'libheif-js/libheif-wasm/libheif-bundle.mjs';
import { HEAD_BYTES } from '../../../../shared/files/sniff.ts';
import { unlessMalformed } from '../../../../shared/files/bytes.ts';
import { isDisplayP3 } from '../../../../shared/files/heif.ts';

const JPEG_QUALITY = 0.9;

async function convert(heic: Blob): Promise<Blob | null> {
  const bytes = new Uint8Array(await heic.arrayBuffer());
  const images = new (createLibheif().HeifDecoder)().decode(bytes);
  const image = images.find((candidate) => candidate.is_primary()) ?? images[0];
  if (image === undefined) return null;
  // libheif applies crop and rotation, and leaves the colours in the photo's own space.
  const isWide = unlessMalformed(() => isDisplayP3(bytes.subarray(0, HEAD_BYTES))) === true;
  const settings = { colorSpace: isWide ? 'display-p3' : 'srgb' } as const;
  const empty = new ImageData(image.get_width(), image.get_height(), settings);
  const pixels = await new Promise<ImageData | null>((resolve) => image.display(empty, resolve));
  if (pixels === null) return null;
  const canvas = new OffscreenCanvas(pixels.width, pixels.height);
  canvas.getContext('2d', settings)?.putImageData(pixels, 0, 0);
  const type = isOpaque(pixels) ? 'image/jpeg' : 'image/png';
  return canvas.convertToBlob({ type, quality: JPEG_QUALITY });
}

function isOpaque({ data }: ImageData): boolean {
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}

addEventListener('message', ({ data }: MessageEvent<Blob>) => {
  // A worker's message has no target origin.
  // oxlint-disable-next-line unicorn/require-post-message-target-origin
  void convert(data).then(postMessage, () => postMessage(null));
});
