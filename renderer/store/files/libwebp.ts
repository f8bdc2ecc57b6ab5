/** libwebp's encoder in WebAssembly. The package's own entry point would bundle a second build of it, for SIMD. */
import createEncoder, { type WebPModule } from '@jsquash/webp/codec/enc/webp_enc.js';
import { defaultOptions } from '@jsquash/webp/meta.js';

/** Null until the module has loaded, so that a failed download is tried again. */
let encoder: WebPModule | null = null;

export async function encodeWithLibwebp(
  { data, height, width }: ImageData,
  quality: number,
): Promise<Uint8Array | null> {
  encoder ??= await (createEncoder as () => Promise<WebPModule>)();
  const options = { ...defaultOptions, quality: 100 * quality, lossless: quality === 1 ? 1 : 0 };
  return encoder.encode(data, width, height, options);
}
