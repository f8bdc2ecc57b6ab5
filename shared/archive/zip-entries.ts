/**
 * Lists the texts in a ZIP file, within limits, and picks the chat among them. The host's zip.js reads the format. The photos beside the
 * texts are never read, so the file may have any size. No entry is written anywhere, so its name can do no harm. Pure.
 */
import {
  type ArchiveSource,
  type PackedFile,
  type ReaderDeps,
  StreamAbort,
  withReadCache,
} from './streams.ts';

export interface ZipEntry {
  /** Without its folders. */
  readonly name: string;
  /** The folders of its path, the outermost first. */
  readonly folders: readonly string[];
  readonly packed: PackedFile;
}

/** The options of zip.js's `ZipReader`. */
export const ZIP_OPTIONS = {
  checkCrc32: true,
  filenameValidation: 'tolerant',
  useWebWorkers: false,
} as const;

/** Size limit of one read, and so of the central directory; enough for 300,000 photos. */
const READ_BYTES_MAX = 32_000_000;
/** zip.js keeps about 2 kB for each entry. Slack's export has one for each channel and day. */
const TEXTS_MAX = 100_000;
/** Limit on the compression ratio. Chats compress about 5:1, Telegram's JSON 20:1, and a ZIP bomb 1000:1. */
const RATIO_MAX = 400;

/** A ZIP file begins with the signature of an entry, or if it is empty with that of its end. */
export function isZip(head: Uint8Array): boolean {
  return ['80,75,3,4', '80,75,5,6'].includes(head.subarray(0, 4).join());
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
export async function textEntries(
  source: ArchiveSource,
  host: ReaderDeps,
): Promise<readonly ZipEntry[]> {
  const cached = withReadCache(source);
  const read: ArchiveSource['read'] = (from, length) => {
    if (Math.min(length, source.size - from) > READ_BYTES_MAX)
      throw new StreamAbort({ kind: 'too-large' });
    return cached.read(from, length);
  };
  const entries: ZipEntry[] = [];
  for await (const packed of orDamaged(host.listZip({ size: source.size, read }))) {
    await host.pause();
    // macOS decomposes letters, and adds a `._` file for each file that it packs.
    const folders = packed.filename.normalize().split(/[/\\]/);
    const name = folders.pop() ?? '';
    if (!/\.(?:txt|json)$/i.test(name) || name.startsWith('._')) continue;
    if (entries.push({ name, folders, packed }) > TEXTS_MAX)
      throw new StreamAbort({ kind: 'too-large' });
  }
  return entries;
}

/** Decompresses an entry, and checks its CRC. Never yields more than the entry's declared size, which the caller has checked. */
export function unpack({ packed }: ZipEntry): AsyncGenerator<Uint8Array> {
  return orDamaged(bytesOf(packed));
}

async function* bytesOf(packed: PackedFile): AsyncGenerator<Uint8Array> {
  if (packed.encrypted) throw new StreamAbort({ kind: 'encrypted' });
  if (packed.uncompressedSize > packed.compressedSize * RATIO_MAX)
    throw new StreamAbort({ kind: 'too-large' });
  // Safari cannot iterate over a stream.
  const reader = packed.createReadable().getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}

async function* orDamaged<Item>(items: AsyncIterable<Item>): AsyncGenerator<Item> {
  try {
    yield* items;
  } catch (error) {
    throw error instanceof StreamAbort ? error : new StreamAbort({ kind: 'damaged' });
  }
}
