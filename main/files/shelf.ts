/**
 * Where the bytes of a group's files lie: plain files in one folder, each called by its digest. `DIGEST` has the bytes, and
 * `DIGEST.list` the digests of its pieces; until all pieces are here, it is called `DIGEST.fetching`. The bytes have no ending,
 * so that previewers and virus scanners leave them alone. Only the log says which files may lie here.
 */
import { randomUUID, subtle } from 'node:crypto';
import {
  type FileHandle,
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  statfs,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  DIGEST_BYTES,
  FILE_BYTES_MAX,
  fileDigest,
  PIECE_BYTES,
  pieceBytes,
  pieceCount,
} from '../../shared/files/pieces.ts';
import { bytesEqual } from '../../shared/protocol/types.ts';
import { hexOf } from '../bytes.ts';
import { sha256 } from '../keys/identity.ts';
import { patiently } from '../patience.ts';
import { Loans } from './loans.ts';

/** What files leave free on the disk. */
const RESERVE_BYTES = 1024 ** 3;

/** Beside the folder of the files. */
const LOANS = 'opened.noindex';

const WHOLE = '.list';
const FETCHING = '.fetching';
const NOTHING = new Uint8Array(0);
/** What this app writes into the folder, with its digest. Whatever else lies there is left alone. */
const OWN_NAME = /^(?:new-[0-9a-f-]{36}|([0-9a-f]{64})(?:\.[a-z]+)?)$/;
/** What could not be removed is tried again after this time, milliseconds. */
const RETRY_MS = 60_000;

/** A file of which this computer has something. */
interface Held {
  readonly size: number;
  /** The digests of the pieces, one behind the other. */
  readonly list: Uint8Array;
  readonly pieces: Set<number>;
  readonly usedAt: number;
}

/** What has become of bytes that came. `refused`: the disk has not taken them, or they are not wanted any more. */
export type Stored = 'stored' | 'wrong' | 'refused';

/** What is known of a file here. */
export interface Holding {
  readonly size: number;
  readonly list: Uint8Array;
  readonly hasPiece: (piece: number) => boolean;
  readonly isWhole: boolean;
  /** Bytes that are here. */
  readonly bytes: number;
  /** When somebody had used it last as this was opened, milliseconds since 1970; 0 for a file that is new or not whole. */
  readonly usedAt: number;
}

export class Shelf {
  readonly #folder: string;
  readonly #loans: Loans;
  readonly #held = new Map<string, Held>();
  /** What is done to one file is done in turn: nothing is stored while it is being removed. */
  readonly #turns = new Map<string, Promise<unknown>>();
  /** Files that the system has refused to remove. On Windows it does so while another program has them open. */
  readonly #stuck = new Set<string>();
  #retrying: NodeJS.Timeout | null = null;

  private constructor(folder: string) {
    this.#folder = folder;
    this.#loans = new Loans(join(dirname(folder), LOANS));
  }

  /**
   * Opens the folder. `sizesOf` tells which sizes living records say of a file. One that no record names is removed, and so is
   * one that has none of these sizes.
   */
  static async open(
    folder: string,
    sizesOf: (digest: string) => readonly number[],
  ): Promise<Shelf> {
    const shelf = new Shelf(folder);
    await shelf.#loans.endAll();
    // There is none before the first file.
    const names = await readdir(folder).catch((): string[] => []);
    for (const name of names) {
      const [isOwn, digest = ''] = OWN_NAME.exec(name) ?? [];
      if (isOwn === undefined) continue;
      const sizes = sizesOf(digest);
      if (sizes.length === 0) await isRemoved(join(folder, name));
      else if (name === digest) await shelf.#find(digest, sizes, names.includes(digest + WHOLE));
    }
    return shelf;
  }

  /**
   * Finds out which pieces of a file are here. Those of a whole one are not read: the peer is starting, and there may be many
   * gigabytes of them. Whoever gets a piece checks it.
   */
  async #find(digest: string, sizes: readonly number[], isWhole: boolean): Promise<void> {
    const path = this.#pathOf(digest);
    try {
      const list = await readFile(path + (isWhole ? WHOLE : FETCHING)).catch(nothingIfMissing);
      const size = sizes.find((one) => hexOf(fileDigest(sha256, one, list)) === digest);
      if (size === undefined) {
        await this.remove(digest);
        return;
      }
      const held: Held = { size, list, pieces: new Set(), usedAt: 0 };
      const facts = await stat(path);
      if (isWhole && facts.size === size) {
        this.#held.set(digest, { ...held, pieces: allPieces(size), usedAt: facts.mtimeMs });
        return;
      }
      await readPieces(path, held);
      this.#held.set(digest, held);
    } catch {
      // What can't be read now is not here.
    }
  }

  /** What is here of a file; null if nothing is. */
  holding(digest: string): Holding | null {
    const held = this.#held.get(digest);
    if (held === undefined) return null;
    const { list, pieces, size, usedAt } = held;
    const isWhole = pieces.size === pieceCount(size);
    const bytes = isWhole ? size : Math.min(size, pieces.size * PIECE_BYTES);
    return { size, list, hasPiece: (piece) => pieces.has(piece), isWhole, bytes, usedAt };
  }

  /** Whether these bytes leave the disk enough for the conversation: a full one would end the peer. */
  async hasRoom(bytes: number): Promise<boolean> {
    try {
      await this.#makeFolder();
      const { bavail, bsize } = await statfs(this.#folder);
      return bavail * bsize - bytes >= RESERVE_BYTES;
    } catch {
      return false;
    }
  }

  /** Makes a place for a file whose digests are known. They are wrong if the file has others. */
  begin(digest: string, size: number, list: Uint8Array): Promise<Stored> {
    if (hexOf(fileDigest(sha256, size, list)) !== digest) return Promise.resolve('wrong');
    return this.#inTurn(digest, async () => {
      if (this.#held.has(digest)) return 'stored';
      const path = this.#pathOf(digest);
      return this.#storing(digest, async () => {
        await this.#makeFolder();
        await writeFile(path + (size === 0 ? WHOLE : FETCHING), list, { mode: 0o600 });
        await writeFile(path, NOTHING, { mode: 0o600 });
        this.#held.set(digest, { size, list, pieces: new Set(), usedAt: 0 });
      });
    });
  }

  /** Stores one piece. It is wrong if its bytes are not those of the file. */
  async put(digest: string, piece: number, bytes: Uint8Array): Promise<Stored> {
    const held = this.#held.get(digest);
    if (held === undefined) return 'refused';
    const isRight = isPiece(held, piece, bytes);
    return this.#inTurn(digest, async () => {
      if (!(await isRight)) return 'wrong';
      // Somebody has removed it, or has sent it from here.
      if (this.#held.get(digest) !== held) return 'refused';
      return this.#storing(digest, () => this.#write(digest, held, piece, bytes));
    });
  }

  async #write(digest: string, held: Held, piece: number, bytes: Uint8Array): Promise<void> {
    const path = this.#pathOf(digest);
    const file = await open(path, 'r+');
    try {
      await file.write(bytes, 0, bytes.length, piece * PIECE_BYTES);
    } finally {
      await file.close();
    }
    const isLast = !held.pieces.has(piece) && held.pieces.size === pieceCount(held.size) - 1;
    if (isLast) await patiently(() => rename(path + FETCHING, path + WHOLE));
    held.pieces.add(piece);
  }

  async #storing(digest: string, store: () => Promise<void>): Promise<Stored> {
    try {
      await store();
      return 'stored';
    } catch (error) {
      this.#noteFailure(digest, error);
      return 'refused';
    }
  }

  /** If somebody has taken a file away, perhaps a virus scanner, it has to be fetched again. */
  #noteFailure(digest: string, error: unknown): void {
    if (isMissing(error)) this.#held.delete(digest);
  }

  /** Does this after everything else that was to be done to the same file. */
  async #inTurn<Value>(digest: string, work: () => Promise<Value>): Promise<Value> {
    const turn = (this.#turns.get(digest) ?? Promise.resolve()).then(work);
    const settled = turn.catch(() => undefined);
    this.#turns.set(digest, settled);
    try {
      return await turn;
    } finally {
      if (this.#turns.get(digest) === settled) this.#turns.delete(digest);
    }
  }

  /** Bytes of a file; fewer where it ends, or where they are not here. They are read into `memory` if there is any. */
  async read(
    digest: string,
    from: number,
    length: number,
    memory: Uint8Array = Buffer.alloc(length),
  ): Promise<Uint8Array> {
    if (!this.#held.has(digest)) return new Uint8Array(0);
    try {
      const file = await open(this.#pathOf(digest), 'r');
      try {
        return await readFrom(file, from, memory.subarray(0, length));
      } finally {
        await file.close();
      }
    } catch (error) {
      this.#noteFailure(digest, error);
      return new Uint8Array(0);
    }
  }

  /** Takes in a file of this user, from its beginning to its end. */
  async take(): Promise<Intake> {
    await this.#makeFolder();
    const path = join(this.#folder, `new-${randomUUID()}`);
    const file = await open(path, 'wx', 0o600);
    return new Intake(file, {
      keep: (size, list) => {
        const digest = hexOf(fileDigest(sha256, size, list));
        return this.#inTurn(digest, async () => {
          await writeFile(this.#pathOf(digest) + WHOLE, list, { mode: 0o600 });
          await patiently(() => rename(path, this.#pathOf(digest)));
          this.#held.set(digest, { size, list, pieces: allPieces(size), usedAt: 0 });
          return digest;
        });
      },
      drop: () => isRemoved(path),
    });
  }

  /** Keeps for the next start when somebody has used a file. */
  async use(digest: string, at: number): Promise<void> {
    const seconds = at / 1_000;
    // Some disks keep no times, and a scanner may have taken the file away.
    await utimes(this.#pathOf(digest), seconds, seconds).catch(() => undefined);
  }

  /** Copies a whole file for other programs, under this name. Answers where the copy is. */
  lend(digest: string, name: string): Promise<string> {
    return this.#loans.lend(digest, this.#pathOf(digest), name);
  }

  /** Takes a file off the disk, as soon as the system lets it go. */
  async remove(digest: string): Promise<void> {
    // From now on nothing is read or stored.
    this.#held.delete(digest);
    await this.#inTurn(digest, async () => {
      this.#held.delete(digest);
      await this.#loans.end(digest);
      await this.#clear(digest);
    });
  }

  async #clear(digest: string): Promise<void> {
    const path = this.#pathOf(digest);
    const areRemoved = await Promise.all([path, path + WHOLE, path + FETCHING].map(isRemoved));
    if (areRemoved.every(Boolean)) this.#stuck.delete(digest);
    else this.#stuck.add(digest);
    if (this.#stuck.size > 0) this.#retrying ??= setTimeout(() => this.#retry(), RETRY_MS).unref();
  }

  #retry(): void {
    this.#retrying = null;
    for (const digest of this.#stuck) {
      void this.#inTurn(digest, async () => {
        // Somebody may have sent it again.
        if (this.#held.has(digest)) this.#stuck.delete(digest);
        else await this.#clear(digest);
      });
    }
  }

  /** Does nothing more by itself. */
  close(): void {
    if (this.#retrying !== null) clearTimeout(this.#retrying);
  }

  #pathOf(digest: string): string {
    return join(this.#folder, digest);
  }

  async #makeFolder(): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
  }
}

/** False if the system refuses, or if this is a folder. */
function isRemoved(path: string): Promise<boolean> {
  return patiently(() => rm(path, { force: true })).then(
    () => true,
    () => false,
  );
}

function isMissing(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT';
}

function nothingIfMissing(error: unknown): Uint8Array {
  if (isMissing(error)) return NOTHING;
  throw error;
}

function allPieces(size: number): Set<number> {
  return new Set(Array.from({ length: pieceCount(size) }, (_, piece) => piece));
}

/** What becomes of a file that was taken in. */
interface IntakeEnds {
  /** Answers its digest. */
  readonly keep: (size: number, list: Uint8Array) => Promise<string>;
  readonly drop: () => Promise<unknown>;
}

/** A file of this user that is being copied. */
export class Intake {
  readonly #file: FileHandle;
  readonly #ends: IntakeEnds;
  readonly #digests: Uint8Array[] = [];
  /** The beginning of the next piece. */
  #rest: Uint8Array = NOTHING;
  #size = 0;

  constructor(file: FileHandle, ends: IntakeEnds) {
    this.#file = file;
    this.#ends = ends;
  }

  get size(): number {
    return this.#size;
  }

  /** The next bytes. False if the file becomes too large. */
  async add(bytes: Uint8Array): Promise<boolean> {
    if (this.#size + bytes.length > FILE_BYTES_MAX) return false;
    await this.#file.write(bytes, 0, bytes.length, this.#size);
    this.#size += bytes.length;
    let rest = Buffer.concat([this.#rest, bytes]);
    while (rest.length >= PIECE_BYTES) {
      this.#digests.push(sha256(rest.subarray(0, PIECE_BYTES)));
      rest = rest.subarray(PIECE_BYTES);
    }
    this.#rest = rest;
    return true;
  }

  /** The file is whole: answers its digest. Throws if the disk refuses it; then nothing is left. */
  async end(): Promise<string> {
    if (this.#rest.length > 0) this.#digests.push(sha256(this.#rest));
    try {
      await this.#file.sync();
      await this.#file.close();
      return await this.#ends.keep(this.#size, Buffer.concat(this.#digests));
    } catch (error) {
      await this.drop();
      throw error;
    }
  }

  /** Nobody wants it any more. */
  async drop(): Promise<void> {
    await this.#file.close().catch(() => undefined);
    await this.#ends.drop();
  }
}

/** Notes which pieces of a file are right. */
async function readPieces(path: string, held: Held): Promise<void> {
  const { pieces, size } = held;
  const file = await open(path, 'r');
  try {
    for (let piece = 0; piece < pieceCount(size); piece++) {
      const memory = Buffer.alloc(pieceBytes(size, piece));
      const bytes = await readFrom(file, piece * PIECE_BYTES, memory);
      if (await isPiece(held, piece, bytes)) pieces.add(piece);
    }
  } finally {
    await file.close();
  }
}

/** Another thread hashes the bytes. That takes as long as the link needs to bring them, and no text waits for it. */
async function isPiece({ list, size }: Held, piece: number, bytes: Uint8Array): Promise<boolean> {
  if (bytes.length !== pieceBytes(size, piece)) return false;
  const digest = list.subarray(piece * DIGEST_BYTES, (piece + 1) * DIGEST_BYTES);
  return bytesEqual(new Uint8Array(await subtle.digest('SHA-256', bytes)), digest);
}

async function readFrom(file: FileHandle, from: number, memory: Uint8Array): Promise<Uint8Array> {
  const { bytesRead } = await file.read(memory, 0, memory.length, from);
  return memory.subarray(0, bytesRead);
}
