/**
 * The backup file, as streams of bytes. Sizes are in bytes, and numbers are big-endian:
 *
 *     file   = header · frame…
 *     header = "lockstep backup\n" · version 1 · salt 16 · key check 32 · first 4 bytes of the SHA-256 of all that
 *     frame  = 1 for the last frame, else 0 · length 4 · a part as in sealed-blob.ts
 *     entry  = length 1 · path · size 6 · bytes
 *
 * The parts' contents, 1 MiB each but for the last, join to a sequence of entries. The key check and the parts' key are HMAC-SHA-256 of a
 * label, under the key that the recovery file would derive from the words and the salt. The checksum tells damage from wrong words.
 */
import { BACKUP_MAGIC } from '../../shared/ipc/recovery.ts';
import { crypto } from '#platform/crypto';
import { FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import { bytesEqual } from '../../shared/protocol/types.ts';
import { encodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import {
  openPart,
  SEALED_PART_BYTES_MAX,
  sealPart,
} from '../peer/mailbox/file-servers/sealed-blob.ts';
import { concatBytes } from '../util/bytes.ts';

const MAGIC = encodeUtf8(BACKUP_MAGIC);
const VERSION = 1;
export const SALT_BYTES = 16;
const KEY_CHECK_BYTES = 32;
const CHECKSUM_BYTES = 4;
const LENGTH_BYTES = 4;
const SIZE_BYTES = 6;
const PATH_LENGTH_MAX = 255;

export type FormatProblem = 'no-backup' | 'newer' | 'wrong-words' | 'cut' | 'damaged';

/** Thrown, because it has to end a chain of generators. */
export class BackupFormatError extends Error {
  readonly problem: FormatProblem;

  constructor(problem: FormatProblem) {
    super(problem);
    this.problem = problem;
  }
}

export type KeyFor = (salt: Uint8Array) => Promise<Uint8Array>;

/** A producer may overwrite a chunk once the next one is requested. */
export type Chunks = AsyncIterable<Uint8Array>;

export interface BackupEntry {
  /** Relative to the data root, with slashes. */
  readonly path: string;
  readonly size: number;
  /** Must be read to its end before the next entry. */
  readonly content: Chunks;
}

/** The settings, a state file beside the groups, or a file of a group. No segment begins or ends with a dot. */
const PATH = /^(?:lockstep(?:\.copy)?\.json|groups\/[\w-]+(?:\.json|(?:\/[\w-]+(?:\.[\w-]+)*)+))$/;
const WINDOWS_DEVICE = /\/(?:con|prn|aux|nul|com\d|lpt\d)(?:[./]|$)/i;

export function isBackupPath(path: string): boolean {
  return path.length <= PATH_LENGTH_MAX && PATH.test(path) && !WINDOWS_DEVICE.test(path);
}

export async function* encodeEntries(entries: AsyncIterable<BackupEntry>): Chunks {
  for await (const { content, path, size } of entries) {
    yield concatBytes(Uint8Array.of(path.length), encodeUtf8(path), bigEndian(size, SIZE_BYTES));
    yield* content;
  }
}

export async function* decodeEntries(plaintext: Chunks): AsyncIterable<BackupEntry> {
  const reader = new ChunkReader(plaintext, 'damaged');
  while (await reader.hasMore()) {
    const length = await reader.number(1);
    const path = String.fromCharCode(...(await reader.read(length)));
    if (!isBackupPath(path)) throw new BackupFormatError('damaged');
    const size = await reader.number(SIZE_BYTES);
    yield { path, size, content: reader.stream(size) };
  }
}

/** `salt` must be fresh for each file. */
export async function* sealBackup(plaintext: Chunks, salt: Uint8Array, keyFor: KeyFor): Chunks {
  const { key, keyCheck } = subkeysOf(await keyFor(salt));
  yield headerOf(salt, keyCheck);
  const reader = new ChunkReader(plaintext, 'cut');
  const buffer = new Uint8Array(FILE_CHUNK_BYTES);
  try {
    for (let index = 0, isLast = false; !isLast; index++) {
      const content = await reader.readInto(buffer);
      isLast = !(await reader.hasMore());
      const part = sealPart(key, { index, isLast }, content);
      yield Uint8Array.of(Number(isLast), ...bigEndian(part.length, LENGTH_BYTES));
      yield part;
    }
  } finally {
    await reader.close();
  }
}

/** Yields only authenticated bytes, but the file is known to be whole only once this has ended. */
export async function* openBackup(file: Chunks, keyFor: KeyFor): Chunks {
  const reader = new ChunkReader(file, 'cut');
  const key = await readHeader(reader, keyFor);
  const buffer = new Uint8Array(SEALED_PART_BYTES_MAX);
  for (let index = 0, isLast = false; !isLast; index++) {
    const [flag, length] = [await reader.number(1), await reader.number(LENGTH_BYTES)];
    if (flag > 1 || length > buffer.length) throw new BackupFormatError('damaged');
    isLast = flag === 1;
    const content = openPart(key, { index, isLast }, await reader.read(length, buffer));
    if (content === null) throw new BackupFormatError('damaged');
    yield content;
  }
  if (await reader.hasMore()) throw new BackupFormatError('damaged');
}

/** Returns the parts' key. */
async function readHeader(reader: ChunkReader, keyFor: KeyFor): Promise<Uint8Array> {
  const magic = await reader.readInto(new Uint8Array(MAGIC.length));
  if (!bytesEqual(magic, MAGIC.subarray(0, magic.length))) throw new BackupFormatError('no-backup');
  const version = await reader.number(1);
  if (version !== VERSION) throw new BackupFormatError(version > VERSION ? 'newer' : 'damaged');
  const salt = await reader.read(SALT_BYTES);
  const storedCheck = await reader.read(KEY_CHECK_BYTES);
  const checksum = await reader.read(CHECKSUM_BYTES);
  if (!bytesEqual(checksum, headerOf(salt, storedCheck).subarray(-CHECKSUM_BYTES)))
    throw new BackupFormatError('damaged');
  const { key, keyCheck } = subkeysOf(await keyFor(salt));
  if (!crypto.timingSafeEqual(keyCheck, storedCheck)) throw new BackupFormatError('wrong-words');
  return key;
}

function headerOf(salt: Uint8Array, keyCheck: Uint8Array): Uint8Array {
  const body = concatBytes(MAGIC, Uint8Array.of(VERSION), salt, keyCheck);
  return concatBytes(body, crypto.sha256(body).subarray(0, CHECKSUM_BYTES));
}

function subkeysOf(secret: Uint8Array): Record<'key' | 'keyCheck', Uint8Array> {
  return {
    key: crypto.hmacSha256(secret, encodeUtf8('lockstep backup 1 parts')),
    keyCheck: crypto.hmacSha256(secret, encodeUtf8('lockstep backup 1 check')),
  };
}

function bigEndian(value: number, length: number): Uint8Array {
  return Uint8Array.from({ length }, (_, i) => Math.floor(value / 256 ** (length - 1 - i)) % 256);
}

/** Reads byte counts from chunks of any size. */
class ChunkReader {
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #ifShort: FormatProblem;
  #rest: Uint8Array = new Uint8Array(0);

  /** `read` and `stream` throw `ifShort` if the chunks end early. */
  constructor(chunks: Chunks, ifShort: FormatProblem) {
    this.#chunks = chunks[Symbol.asyncIterator]();
    this.#ifShort = ifShort;
  }

  async hasMore(): Promise<boolean> {
    while (this.#rest.length === 0) {
      const next = await this.#chunks.next();
      if (next.done === true) return false;
      this.#rest = next.value;
    }
    return true;
  }

  /** Returns the filled part of `buffer`, which is all of it unless the chunks end. */
  async readInto(buffer: Uint8Array): Promise<Uint8Array> {
    let at = 0;
    while (at < buffer.length && (await this.hasMore())) {
      const piece = this.#take(buffer.length - at);
      buffer.set(piece, at);
      at += piece.length;
    }
    return buffer.subarray(0, at);
  }

  async read(count: number, into: Uint8Array = new Uint8Array(count)): Promise<Uint8Array> {
    const bytes = await this.readInto(into.subarray(0, count));
    if (bytes.length < count) throw new BackupFormatError(this.#ifShort);
    return bytes;
  }

  async number(length: number): Promise<number> {
    return (await this.read(length)).reduce((sum, byte) => sum * 256 + byte, 0);
  }

  async *stream(count: number): Chunks {
    for (let left = count; left > 0;) {
      if (!(await this.hasMore())) throw new BackupFormatError(this.#ifShort);
      const piece = this.#take(left);
      left -= piece.length;
      yield piece;
    }
  }

  async close(): Promise<void> {
    await this.#chunks.return?.();
  }

  #take(most: number): Uint8Array {
    const piece = this.#rest.subarray(0, most);
    this.#rest = this.#rest.subarray(piece.length);
    return piece;
  }
}
