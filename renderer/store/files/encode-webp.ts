/** Encodes WebP, the only picture format in records. WebKit's canvas can't encode it, so on WebKit libwebp is loaded on demand. */

/** `quality` is 0 to 1, and 1 is lossless. Null if the encoder can't be loaded, as when the page is offline. */
export async function encodeWebp(
  canvas: OffscreenCanvas,
  quality: number,
): Promise<Uint8Array | null> {
  if (await canvasEncodesWebp()) {
    const blob = await canvas.convertToBlob({ type: 'image/webp', quality });
    return new Uint8Array(await blob.arrayBuffer());
  }
  const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height);
  if (pixels === undefined) return null;
  return import('./libwebp.ts')
    .then(({ encodeWithLibwebp }) => encodeWithLibwebp(pixels, quality))
    .catch(() => null);
}

/** Detects the WebP encoder by the result's type, because a canvas that lacks the encoder returns a PNG. */
async function canvasEncodesWebp(): Promise<boolean> {
  const canvas = new OffscreenCanvas(1, 1);
  canvas.getContext('2d');
  return (await canvas.convertToBlob({ type: 'image/webp' })).type === 'image/webp';
}
