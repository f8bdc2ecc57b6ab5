/**
 * Lists the texts in a ZIP file, and unpacks one at a time. The photos beside them are never read, so the file may have any
 * size. No entry is written anywhere, so its name can do no harm. Pure, and so without zip.js, which needs the host's streams and timers.
 */
import { viewOf } from '../files/bytes.ts';
import { crc32 } from '../files/crc32.ts';
import { decodeUtf8 } from '../protocol/wire/utf8.ts';
import { type ArchiveSource, chunksOf, type ReaderDeps, StreamAbort } from './streams.ts';

export interface ZipEntry {
  /** Without its folders. */
  readonly name: string;
  /** The folders of its path, the outermost first. */
  readonly folders: readonly string[];
  readonly flags: number;
  readonly method: number;
  readonly crc: number;
  readonly packedSize: number;
  readonly size: number;
  readonly headerAt: number;
}

const SIGNATURE = { entry: 0x04034b50, listed: 0x02014b50, end: 0x06054b50, locator64: 0x07064b50 };
const STORED = 0;
const DEFLATED = 8;
/** The real value is in a ZIP64 field. */
const OVERFLOW = 0xff_ff_ff_ff;
/** Ids of extra fields. Info-ZIP's Unicode path follows a version and a CRC. */
const ZIP64 = 1;
const UNICODE_PATH = 0x70_75;
/** Size limit of the central directory; enough for 300,000 photos. */
const DIRECTORY_BYTES_MAX = 32_000_000;
/** Limit on the compression ratio. Chats compress about 5:1, Telegram's JSON 20:1, and a ZIP bomb 1000:1. */
const RATIO_MAX = 400;

export function isZip(head: Uint8Array): boolean {
  return (
    head.length >= 4 && [SIGNATURE.entry, SIGNATURE.end].includes(viewOf(head).getUint32(0, true))
  );
}

/**
 * Finds the ZIP entry that holds the chat. Other text files are attachments, which may have any name and may be exports themselves.
 * So this picks the entry that begins like a chat, in the topmost folder, with the likeliest name. A tie is an error.
 */
export async function findChat(
  entries: readonly ZipEntry[],
  zipName: string,
  isChat: (entry: ZipEntry) => Promise<boolean>,
): Promise<ZipEntry> {
  const stem = zipName.replace(/(?: \(\d+\))?\.zip$/i, '');
  const ranked = entries
    .map((entry) => ({ entry, rank: entry.folders.length * 3 + nameRank(entry.name, stem) }))
    .sort((a, b) => a.rank - b.rank);
  let found: (typeof ranked)[number] | undefined;
  for (const candidate of ranked) {
    if (found !== undefined && candidate.rank > found.rank) break;
    if (ranked.length > 1 && !(await isChat(candidate.entry))) continue;
    if (found !== undefined) throw new StreamAbort({ kind: 'several-chats' });
    found = candidate;
  }
  if (found === undefined) throw new StreamAbort({ kind: 'no-chat' });
  return found.entry;
}

/**
 * Ranks an entry's name, 0 being the likeliest. Android names the chat file after the ZIP file, which may have been renamed since.
 * An iPhone prefixes the names of attachments with a number.
 */
function nameRank(name: string, zipStem: string): 0 | 1 | 2 {
  if (name === `${zipStem}.txt`) return 0;
  return /^(?:_chat\.txt|result\.json|(?!\d{8}-).*whatsapp.*\.txt)$/i.test(name) ? 1 : 2;
}

/** The entries whose names end in `.txt` or `.json`. */
export function textEntries(source: ArchiveSource, host: ReaderDeps): Promise<readonly ZipEntry[]> {
  return listTexts(source, host).catch((error: unknown) => {
    // A `DataView` throws this for an offset beyond its bytes.
    throw error instanceof RangeError ? new StreamAbort({ kind: 'damaged' }) : error;
  });
}

async function listTexts(source: ArchiveSource, host: ReaderDeps): Promise<readonly ZipEntry[]> {
  const bytes = await centralDirectory(source);
  const view = viewOf(bytes);
  // A ZIP file does not name its code page. This one at least keeps different names apart.
  const legacy = host.decoder('windows-1252');
  const u16 = (at: number): number => view.getUint16(at, true);
  const u32 = (at: number): number => view.getUint32(at, true);
  const entries: ZipEntry[] = [];
  for (let [at, count] = [0, 1]; at < bytes.length; count++) {
    if (count % 5_000 === 0) await host.pause();
    if (u32(at) !== SIGNATURE.listed) throw new StreamAbort({ kind: 'damaged' });
    const extraAt = at + 46 + u16(at + 28);
    const extraEnd = extraAt + u16(at + 30);
    const extra = bytes.subarray(extraAt, extraEnd);
    // Slack and macOS write UTF-8 without setting its flag, and macOS decomposes letters.
    const path = extraField(extra, UNICODE_PATH)?.subarray(5) ?? bytes.subarray(at + 46, extraAt);
    const folders = (decodeUtf8(path) ?? legacy.decode(path)).normalize().split(/[/\\]/);
    const name = folders.pop() ?? '';
    // macOS adds a `._` file for each file that it packs.
    if (/\.(?:txt|json)$/i.test(name) && !name.startsWith('._')) {
      const zip64Fields = zip64Values(extra).values();
      const [size = 0, packedSize = 0, headerAt = 0] = [24, 20, 42].map((field) =>
        u32(at + field) === OVERFLOW ? zip64Fields.next().value : u32(at + field),
      );
      const flags = u16(at + 8);
      const method = u16(at + 10);
      const crc = u32(at + 16);
      entries.push({ name, folders, flags, method, crc, packedSize, size, headerAt });
    }
    at = extraEnd + u16(at + 32);
  }
  return entries;
}

async function centralDirectory(source: ArchiveSource): Promise<Uint8Array> {
  const tailBytes = Math.min(source.size, 20 + 22 + 0xff_ff);
  const tail = viewOf(await source.read(source.size - tailBytes, tailBytes));
  let end = tailBytes - 22;
  while (tail.getUint32(end, true) !== SIGNATURE.end) end -= 1;
  let length = tail.getUint32(end + 12, true);
  let at = tail.getUint32(end + 16, true);
  if (end >= 20 && tail.getUint32(end - 20, true) === SIGNATURE.locator64) {
    const end64 = viewOf(await source.read(Math.min(u64(tail, end - 12), source.size), 56));
    [length, at] = [u64(end64, 40), u64(end64, 48)];
  }
  if (at + length > source.size) throw new StreamAbort({ kind: 'damaged' });
  if (length > DIRECTORY_BYTES_MAX) throw new StreamAbort({ kind: 'too-large' });
  return source.read(at, length);
}

function extraField(extra: Uint8Array, id: number): Uint8Array | undefined {
  const view = viewOf(extra);
  for (let at = 0; at + 4 <= extra.length; at += 4 + view.getUint16(at + 2, true)) {
    if (view.getUint16(at, true) === id)
      return extra.subarray(at + 4, at + 4 + view.getUint16(at + 2, true));
  }
  return undefined;
}

function zip64Values(extra: Uint8Array): readonly number[] {
  const view = viewOf(extraField(extra, ZIP64) ?? new Uint8Array(0));
  return Array.from({ length: Math.floor(view.byteLength / 8) }, (_, index) =>
    u64(view, 8 * index),
  );
}

function u64(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}

/** Decompresses an entry, and checks its CRC. Never yields more than the entry's declared size, which the caller has checked. */
export async function* unpack(
  source: ArchiveSource,
  entry: ZipEntry,
  host: ReaderDeps,
): AsyncGenerator<Uint8Array> {
  const { crc, flags, headerAt, method, packedSize, size } = entry;
  const damaged = new StreamAbort({ kind: 'damaged' });
  if ((flags & 1) !== 0) throw new StreamAbort({ kind: 'encrypted' });
  if (size > packedSize * RATIO_MAX) throw new StreamAbort({ kind: 'too-large' });
  if (headerAt + 30 > source.size || (method !== STORED && method !== DEFLATED)) throw damaged;
  const header = viewOf(await source.read(headerAt, 30));
  const from = headerAt + 30 + header.getUint16(26, true) + header.getUint16(28, true);
  const packed = chunksOf(source, from, from + packedSize);
  let length = 0;
  let sum = 0;
  try {
    for await (const bytes of method === STORED ? packed : host.inflate(packed)) {
      length += bytes.length;
      if (length > size) throw damaged;
      sum = crc32(bytes, sum);
      yield bytes;
    }
  } catch {
    throw damaged;
  }
  if (length !== size || sum !== crc) throw damaged;
}
