/** Byte access shared by the media parsers. In all of them a read past the end throws a RangeError. */

/** Random access to a file that may be larger than memory. */
export interface ByteSource {
  readonly size: number;
  /** May return fewer bytes than requested, and none at the end of the file. */
  readonly read: (from: number, length: number) => Promise<Uint8Array>;
}

/** Either a half-open byte range of the source file, or literal bytes. */
export type FilePart = readonly [from: number, to: number] | Uint8Array;

export function lengthOf(part: FilePart): number {
  return part instanceof Uint8Array ? part.length : part[1] - part[0];
}

/** A virtual file: the concatenation of these parts of `source`. */
export function concatParts(source: ByteSource, parts: readonly FilePart[]): ByteSource {
  let size = 0;
  const ends = parts.map((part) => (size += lengthOf(part)));
  const read: ByteSource['read'] = async (from, length) => {
    let low = 0;
    let high = parts.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((ends[middle] as number) > from) high = middle;
      else low = middle + 1;
    }
    const part = parts[low];
    if (part === undefined) return new Uint8Array(0);
    const at = from - (ends[low - 1] ?? 0);
    const count = Math.min(length, lengthOf(part) - at);
    return part instanceof Uint8Array
      ? part.subarray(at, at + count)
      : source.read(part[0] + at, count);
  };
  return { size, read };
}

/** A copy of `length` bytes, which the caller may change; shorter only where the file ends. */
export async function readRange(
  source: ByteSource,
  from: number,
  length: number,
): Promise<Uint8Array> {
  const bytes = new Uint8Array(Math.max(0, Math.min(length, source.size - from)));
  for (let at = 0; at < bytes.length;) {
    const more = await source.read(from + at, bytes.length - at);
    if (more.length === 0) return bytes.subarray(0, at);
    bytes.set(more, at);
    at += more.length;
  }
  return bytes;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** A few bytes as Latin-1 text, for comparison with a signature. */
export function latin1At(bytes: Uint8Array, at: number, length: number): string {
  let text = '';
  for (const byte of bytes.subarray(at, at + length)) text += String.fromCharCode(byte);
  return text;
}

/** Whether this Latin-1 text is at offset `at`. */
export function hasSignature(bytes: Uint8Array, at: number, signature: string): boolean {
  return latin1At(bytes, at, signature.length) === signature;
}

export function latin1Bytes(text: string): Uint8Array {
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}

/** Where this Latin-1 text first occurs; -1 if nowhere. */
export function indexOfLatin1(bytes: Uint8Array, text: string): number {
  const wanted = latin1Bytes(text);
  for (let at = 0; at + wanted.length <= bytes.length; at++) {
    let same = 0;
    while (same < wanted.length && bytes[at + same] === wanted[same]) same++;
    if (same === wanted.length) return at;
  }
  return -1;
}

/** The result of `parse`; null if the input is truncated or malformed. */
export function unlessMalformed<T>(parse: () => T): T | null {
  try {
    return parse();
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
