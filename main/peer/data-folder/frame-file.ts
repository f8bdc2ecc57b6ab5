/** A file that is appended to: a sequence of frames, each with its CRC-32 and length. Reading stops at a torn one. */
import { files } from '#platform/files';
import { runtime } from '#platform/runtime';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { fileErrorCode } from '../../util/file-error.ts';

/** A missing file is empty. */
export async function readFrames<Item>(
  path: string,
  decode: (frame: ByteReader) => Item,
): Promise<{ readonly items: readonly Item[]; readonly isTorn: boolean }> {
  const bytes = await files.read(path).catch((error: unknown) => {
    if (fileErrorCode(error) !== 'ENOENT') throw error;
    return new Uint8Array(0);
  });
  const items: Item[] = [];
  for (const file = new ByteReader(bytes); file.remaining > 0;) {
    const crc = file.u32();
    const frame = file.bytes(file.u32());
    if (file.error !== null || runtime.crc32(frame) !== crc) return { items, isTorn: true };
    const content = new ByteReader(frame);
    const item = decode(content);
    if (content.error !== null) return { items, isTorn: true };
    items.push(item);
  }
  return { items, isTorn: false };
}

export async function appendFrames(path: string, frames: readonly Uint8Array[]): Promise<void> {
  const w = new ByteWriter();
  for (const frame of frames) {
    w.u32(runtime.crc32(frame));
    w.u32(frame.length);
    w.bytes(frame);
  }
  const file = await files.open(path, 'append');
  try {
    await file.append(w.take());
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Replaces the file atomically, through `PATH.new`. Without frames it is removed. */
export async function rewriteFrames(path: string, frames: readonly Uint8Array[]): Promise<void> {
  const temporary = `${path}.new`;
  await files.remove(temporary);
  if (frames.length === 0) return files.remove(path);
  await appendFrames(temporary, frames);
  await files.rename(temporary, path);
}
