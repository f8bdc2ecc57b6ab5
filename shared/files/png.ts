/** The chunks of a PNG file. The last one may be cut off. */
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { hasSignature, indexOfLatin1, latin1At, latin1Bytes, viewOf } from './bytes.ts';
import { crc32 } from './crc32.ts';
import { exifWith, orientationIn } from './exif.ts';

export function isPng(head: Uint8Array): boolean {
  return hasSignature(head, 0, '\x89PNG\r\n\x1a\n');
}

/** Yields the chunks, each with its length, type and checksum. */
function* chunksOf(bytes: Uint8Array): Generator<readonly [type: string, chunk: Uint8Array]> {
  const view = viewOf(bytes);
  for (let at = 8; at + 8 <= bytes.length;) {
    const end = at + 12 + view.getUint32(at);
    yield [latin1At(bytes, at + 4, 4), bytes.subarray(at, end)];
    at = end;
  }
}

/** Decoders honour the Exif chunk only if it precedes the pixel data. */
export function orientationOfPng(head: Uint8Array): number | null {
  for (const [type, chunk] of chunksOf(head)) {
    if (type === 'IDAT') break;
    if (type === 'eXIf') return orientationIn(chunk.subarray(8));
  }
  return null;
}

/** The chunk types that stripping keeps: pixels, colours, and the frames of an animation. */
const KEPT =
  /^(?:IHDR|CgBI|PLTE|IDAT|IEND|tRNS|cHRM|gAMA|iCCP|sBIT|sRGB|cICP|mDCV|cLLI|bKGD|pHYs|hIST|sPLT|acTL|fcTL|fdAT)$/;

/** Removes the metadata, except the orientation. Null if the file is too damaged to tell the image from the metadata. */
export function stripPng(bytes: Uint8Array): Uint8Array | null {
  const out = new ByteWriter();
  out.bytes(bytes.subarray(0, 8));
  for (const [type, chunk] of chunksOf(bytes)) {
    if (!/^[a-z]{4}$/i.test(type)) return null;
    if (KEPT.test(type) && type !== 'IEND' && chunk.length < 12 + viewOf(chunk).getUint32(0)) {
      // A chunk that contains IEND has a wrong length, and has swallowed other chunks.
      if (indexOfLatin1(chunk, '\0\0\0\0IEND') >= 0) return null;
      out.bytes(chunk);
      return out.peek();
    }
    const orientation = type === 'eXIf' ? orientationIn(chunk.subarray(8, -4)) : null;
    if (KEPT.test(type)) out.bytes(chunk);
    else if (orientation !== null) out.bytes(chunkOf(type, exifWith(orientation)));
    if (type === 'IEND') return out.peek();
  }
  out.bytes(chunkOf('IEND', new Uint8Array(0)));
  return out.peek();
}

function chunkOf(type: string, content: Uint8Array): Uint8Array {
  const chunk = new Uint8Array(content.length + 12);
  chunk.set(latin1Bytes(type), 4);
  chunk.set(content, 8);
  viewOf(chunk).setUint32(0, content.length);
  viewOf(chunk).setUint32(chunk.length - 4, crc32(chunk.subarray(4, -4)));
  return chunk;
}
