/** The blocks of a GIF picture. A read past the end throws a RangeError. */
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { indexOfLatin1, latin1At, unlessMalformed, viewOf } from './bytes.ts';
import type { Size } from './webp.ts';

/** The length of the header before the palette, and the marker bytes of blocks. */
const HEAD = 13;
const EXTENSION = 0x21;
const FRAME = 0x2c;
export const GIF_END = 0x3b;

export function isGif(head: Uint8Array): boolean {
  return /^GIF8[79]a/.test(latin1At(head, 0, 6));
}

/** The extensions that stripping keeps: timing, plain text, loop count and colour profile. Comments and XMP are dropped. */
const KEPT_EXTENSIONS = [
  '\xf9',
  '\x01',
  '\xff\vNETSCAPE2.0',
  '\xff\vANIMEXTS1.0',
  '\xff\vICCRGBG1012',
];

/** Removes comments and XMP. Like a decoder, this skips stray zeros, and stops at an unknown block. Null if no frame comes before that. */
export function stripGif(bytes: Uint8Array): Uint8Array | null {
  const view = viewOf(bytes);
  const out = new ByteWriter();
  let at = HEAD + paletteBytesOf(view.getUint8(10));
  let hasFrame = false;
  out.bytes(bytes.subarray(0, at));
  for (;;) {
    while (bytes[at] === 0) at++;
    const from = at;
    const isFrame = bytes[at] === FRAME;
    if (!isFrame && bytes[at] !== EXTENSION) break;
    const end = unlessMalformed(() =>
      isFrame ? endOfFrame(view, from) : endOfSubBlocks(view, from + 2),
    );
    if (end === null && !isFrame) break;
    const block = bytes.subarray(at, end ?? bytes.length);
    const label = latin1At(block, 1, 13);
    if (isFrame || KEPT_EXTENSIONS.some((kept) => label.startsWith(kept))) out.bytes(block);
    // A truncated frame extends to the end of the file, so it may contain an XMP extension.
    if (end === null) return indexOfLatin1(block, 'XMP DataXMP') < 0 ? out.peek() : null;
    hasFrame ||= isFrame;
    at = end;
  }
  out.u8(GIF_END);
  return hasFrame ? out.peek() : null;
}

/** The offset at which the first frame ends; null if another block is in its place. */
export function endOfFirstFrame(view: DataView): number | null {
  const at = startOfFirstFrame(view);
  return view.getUint8(at) === FRAME ? endOfFrame(view, at) : null;
}

function endOfFrame(view: DataView, at: number): number {
  // Skips the image descriptor, the local palette and the LZW code size.
  return endOfSubBlocks(view, at + 11 + paletteBytesOf(view.getUint8(at + 9)));
}

/** Decoders draw the whole first frame even if it is larger than the declared screen size. */
export function sizeOfGif(view: DataView): Size {
  const declared = { width: view.getUint16(6, true), height: view.getUint16(8, true) };
  const enlarged = unlessMalformed(() => {
    const at = startOfFirstFrame(view);
    if (view.getUint8(at) !== FRAME) return null;
    const right = view.getUint16(at + 1, true) + view.getUint16(at + 5, true);
    const bottom = view.getUint16(at + 3, true) + view.getUint16(at + 7, true);
    return { width: Math.max(declared.width, right), height: Math.max(declared.height, bottom) };
  });
  return enlarged ?? declared;
}

function startOfFirstFrame(view: DataView): number {
  let at = HEAD + paletteBytesOf(view.getUint8(10));
  while (view.getUint8(at) === EXTENSION) at = endOfSubBlocks(view, at + 2);
  return at;
}

/** The length of the palette that a flags byte declares. */
function paletteBytesOf(flags: number): number {
  return (flags & 0x80) === 0 ? 0 : 3 * 2 ** ((flags & 7) + 1);
}

/** Skips length-prefixed sub-blocks, up to the empty one that terminates them. */
function endOfSubBlocks(view: DataView, from: number): number {
  let at = from;
  for (;;) {
    const length = view.getUint8(at);
    at += 1 + length;
    if (length === 0) return at;
  }
}
