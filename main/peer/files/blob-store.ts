/**
 * Where the bytes of a group's files lie: plain files in one folder, each called by its digest. `DIGEST` has the bytes, and
 * `DIGEST.list` the digests of its pieces; until all pieces are here, it is called `DIGEST.fetching`. The bytes have no ending,
 * so that previewers and virus scanners leave them alone. Only the log says which files may lie here.
 *
 * No byte leaves here unchecked. A piece that fails its checksum is missing from then on, also after a restart.
 */
import { crypto } from '#platform/crypto';
import { files, type TemporaryCopies } from '#platform/files';
import { runtime, type Timer } from '#platform/runtime';
import { fileDigest, PIECE_BYTES, pieceCount } from '../../../shared/files/pieces.ts';
import { concatBytes, hexOf } from '../bytes.ts';
import { sha256 } from '../keys/identity.ts';
import { fileErrorCode } from './file-error.ts';
import { Intake } from './import.ts';
import {
  allPieces,
  badPieces,
  hashPieces,
  isManifestOf,
  isPiece,
  type Manifest,
  readPieceAt,
} from './integrity.ts';

/** What files leave free on the disk. */
const RESERVE_BYTES = 1024 ** 3;

/** Beside the folder of the files. */
const COPIES_FOLDER = 'opened.noindex';

const WHOLE = '.list';
const FETCHING = '.fetching';
const NOTHING = new Uint8Array(0);
/** What this app writes into the folder, with its digest. Whatever else lies there is left alone. */
const OWN_NAME = /^(?:new-[0-9a-f-]{36}|([0-9a-f]{64})(?:\.[a-z]+(?:-[0-9a-f]{64})?)?)$/;
/** What could not be removed is tried again after this time, milliseconds. */
const RETRY_MS = 60_000;

/** A file of which this computer has something. */
interface Held {
  readonly size: number;
  /** The digests of the pieces. Null for a whole file until its first read. */
  list: Uint8Array | null;
  missing: Set<number>;
}

/** What has become of bytes that came. `refused`: the disk has not taken them, or they are not wanted any more. */
export type Stored = 'stored' | 'wrong' | 'refused';

/** What is known of a file here. */
export interface Holding {
  readonly size: number;
  readonly hasPiece: (piece: number) => boolean;
  readonly isWhole: boolean;
  /** Bytes that are here. */
  readonly bytes: number;
}

/** Hears that a file has other pieces than before: `scanned` after a check of all of them, `damaged` when a read fails. */
export type BlobStoreListener = (digest: string, why: 'damaged' | 'scanned') => void;

export class BlobStore {
  readonly #folder: string;
  readonly #listener: BlobStoreListener;
  readonly #copies: TemporaryCopies | null;
  readonly #held = new Map<string, Held>();
  /** What is done to one file is done in turn: nothing is stored while it is being removed. */
  readonly #turns = new Map<string, Promise<unknown>>();
  /** Files that the system has refused to remove. On Windows it does so while another program has them open. */
  readonly #stuck = new Set<string>();
  #retrying: Timer | null = null;

  private constructor(folder: string, listener: BlobStoreListener) {
    this.#folder = folder;
    this.#listener = listener;
    this.#copies = files.temporaryCopies(files.join(folder, '..', COPIES_FOLDER));
  }

  /**
   * Opens the folder. `sizesOf` tells which sizes living records say of a file; one that no record names is removed. Whole
   * files are known by their names alone. Unfinished downloads are scanned in the background, see {@link settled}.
   */
  static async open(
    folder: string,
    sizesOf: (digest: string) => readonly number[],
    listener: BlobStoreListener = () => undefined,
  ): Promise<BlobStore> {
    const store = new BlobStore(folder, listener);
    await store.#copies?.removeAll();
    // There is none before the first file.
    const entries = await files.list(folder).catch(() => []);
    const names = new Set(entries.filter((one) => !one.isFolder).map(({ name }) => name));
    const unfinished: string[] = [];
    for (const name of names) {
      const [isOwn, digest = ''] = OWN_NAME.exec(name) ?? [];
      if (isOwn === undefined) continue;
      const sizes = sizesOf(digest);
      if (sizes.length === 0) await isRemoved(files.join(folder, name));
      else if (name !== digest) continue;
      else if (names.has(digest + WHOLE)) await store.#findWhole(digest, sizes);
      else unfinished.push(digest);
    }
    let before: Promise<void> = Promise.resolve();
    for (const digest of unfinished) {
      const previous = before;
      before = store.#inTurn(digest, () =>
        previous.then(() => store.#scan(digest, sizesOf(digest))),
      );
    }
    return store;
  }

  /** Resolves when the scans, writes and removals that have begun are done. */
  async settled(): Promise<void> {
    await Promise.all(this.#turns.values());
  }

  async #findWhole(digest: string, sizes: readonly number[]): Promise<void> {
    const [size] = sizes;
    if (size !== undefined && sizes.length === 1) {
      this.#held.set(digest, { size, list: null, missing: new Set() });
      return;
    }
    const manifest = await this.#readManifest(digest, sizes, WHOLE).catch(() => null);
    if (manifest !== null) this.#held.set(digest, { ...manifest, missing: new Set() });
  }

  /** Finds out which pieces of a file are here. */
  async #scan(digest: string, sizes: readonly number[]): Promise<void> {
    const path = this.#pathOf(digest);
    try {
      const manifest = await this.#readManifest(digest, sizes, FETCHING);
      if (manifest === null) return;
      const missing = await badPieces(path, manifest);
      if (missing.size === 0) await files.rename(path + FETCHING, path + WHOLE);
      this.#held.set(digest, { ...manifest, missing });
    } catch {
      // What can't be read now is not here.
      return;
    }
    this.#listener(digest, 'scanned');
  }

  /** Rebuilds a damaged list from the bytes, which may be the last good copy. If they don't fit either, the file is removed. */
  async #readManifest(
    digest: string,
    sizes: readonly number[],
    ending: string,
  ): Promise<Manifest | null> {
    const path = this.#pathOf(digest);
    const list = await files.read(path + ending).catch(() => NOTHING);
    const listed = sizes.find((size) => isManifestOf(digest, { size, list }));
    if (listed !== undefined) return { size: listed, list };
    const { size } = await files.stat(path);
    const rebuilt = sizes.includes(size) ? { size, list: await hashPieces(path, size) } : null;
    if (rebuilt === null || !isManifestOf(digest, rebuilt)) {
      await this.#clear(digest);
      return null;
    }
    await files.write(path + ending, rebuilt.list);
    return rebuilt;
  }

  /** What is here of a file; null if nothing is. */
  holding(digest: string): Holding | null {
    const held = this.#held.get(digest);
    if (held === undefined) return null;
    const { missing, size } = held;
    const count = pieceCount(size);
    const isWhole = missing.size === 0;
    const bytes = isWhole ? size : (count - missing.size) * PIECE_BYTES;
    return { size, hasPiece: (piece) => piece < count && !missing.has(piece), isWhole, bytes };
  }

  /** The digests of a file's pieces; null if they are not here. */
  async listOf(digest: string): Promise<Uint8Array | null> {
    const held = this.#held.get(digest);
    if (held === undefined || held.list !== null) return held?.list ?? null;
    return this.#inTurn(digest, async () => {
      if (this.#held.get(digest) !== held || held.list !== null) return held.list;
      try {
        held.list = (await this.#readManifest(digest, [held.size], WHOLE))?.list ?? null;
        if (held.list === null) this.#lose(digest);
      } catch (error) {
        this.#noteFailure(digest, error);
      }
      return held.list;
    });
  }

  /** Whether these bytes leave the disk enough for the conversation: a full one would end the peer. */
  async hasRoom(bytes: number): Promise<boolean> {
    try {
      await this.#makeFolder();
      return (await files.freeBytes(this.#folder)) - bytes >= RESERVE_BYTES;
    } catch {
      return false;
    }
  }

  /** Makes a place for a file whose digests are known. They are wrong if the file has others. */
  begin(digest: string, size: number, list: Uint8Array): Promise<Stored> {
    if (!isManifestOf(digest, { size, list })) return Promise.resolve('wrong');
    return this.#inTurn(digest, async () => {
      if (this.#held.has(digest)) return 'stored';
      const path = this.#pathOf(digest);
      return this.#storing(digest, async () => {
        await this.#makeFolder();
        // The list of a file that was taken away would make the new one look whole at the next start.
        await isRemoved(path + WHOLE);
        await files.write(path + (size === 0 ? WHOLE : FETCHING), list);
        await files.write(path, NOTHING);
        this.#held.set(digest, { size, list, missing: allPieces(size) });
      });
    });
  }

  /** Stores one piece. It is wrong if its bytes are not those of the file. */
  async put(digest: string, piece: number, bytes: Uint8Array): Promise<Stored> {
    const held = this.#held.get(digest);
    if (held === undefined || held.list === null) return 'refused';
    const isRight = isPiece({ size: held.size, list: held.list }, piece, bytes);
    return this.#inTurn(digest, async () => {
      if (!(await isRight)) return 'wrong';
      // Somebody has removed it, or has sent it from here.
      if (this.#held.get(digest) !== held) return 'refused';
      return this.#storing(digest, () => this.#write(digest, held, piece, bytes));
    });
  }

  async #write(digest: string, held: Held, piece: number, bytes: Uint8Array): Promise<void> {
    const path = this.#pathOf(digest);
    const file = await files.open(path, 'update');
    try {
      await file.write(bytes, piece * PIECE_BYTES);
    } finally {
      await file.close();
    }
    const isLast = held.missing.size === 1 && held.missing.has(piece);
    if (isLast) await files.rename(path + FETCHING, path + WHOLE);
    held.missing.delete(piece);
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
    if (fileErrorCode(error) === 'ENOENT') this.#lose(digest);
  }

  #lose(digest: string): void {
    if (this.#held.delete(digest)) this.#listener(digest, 'damaged');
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

  /** One checked piece, in `memory` if there is any. Null if it is missing, damaged, or can't be read now. */
  async readPiece(digest: string, piece: number, memory?: Uint8Array): Promise<Uint8Array | null> {
    const list = await this.listOf(digest);
    const held = this.#held.get(digest);
    if (held === undefined || list === null) return null;
    if (this.holding(digest)?.hasPiece(piece) !== true) return null;
    const manifest = { size: held.size, list };
    try {
      const bytes = await readPieceAt(this.#pathOf(digest), held.size, piece, memory);
      if (await isPiece(manifest, piece, bytes)) return bytes;
      if (!held.missing.has(piece)) this.#noteDamage(digest, held, manifest, piece);
    } catch (error) {
      if (this.#held.get(digest) === held) this.#noteFailure(digest, error);
    }
    return null;
  }

  /** Damage may not end at one piece, so all are checked before any is stored again. */
  #noteDamage(digest: string, held: Held, manifest: Manifest, piece: number): void {
    if (this.#held.get(digest) !== held) return;
    held.missing.add(piece);
    const path = this.#pathOf(digest);
    void this.#inTurn(digest, async () => {
      if (this.#held.get(digest) !== held) return;
      await this.#storing(digest, async () => {
        await files.write(path + FETCHING, manifest.list);
        await isRemoved(path + WHOLE);
        for (const bad of await badPieces(path, manifest)) held.missing.add(bad);
      });
      this.#listener(digest, 'scanned');
    });
    this.#listener(digest, 'damaged');
  }

  /** Checked bytes of a file; fewer where it ends, or where they are missing or damaged. */
  async read(digest: string, from: number, length: number): Promise<Uint8Array> {
    const to = Math.min(from + length, this.#held.get(digest)?.size ?? 0);
    const parts: Uint8Array[] = [];
    for (let at = from; at < to; at += PIECE_BYTES - (at % PIECE_BYTES)) {
      const bytes = await this.readPiece(digest, Math.floor(at / PIECE_BYTES));
      if (bytes === null) break;
      parts.push(bytes.subarray(at % PIECE_BYTES).subarray(0, to - at));
    }
    return parts.length > 1 ? concatBytes(...parts) : (parts[0] ?? NOTHING);
  }

  /** Takes in a file of this user, from its beginning to its end. `onKept` runs before the intake ends. */
  async take(onKept?: (digest: string) => Promise<void>): Promise<Intake> {
    await this.#makeFolder();
    const path = files.join(this.#folder, `new-${crypto.randomUuid()}`);
    const file = await files.open(path, 'create');
    return new Intake(file, {
      keep: async (size, list) => {
        const digest = hexOf(fileDigest(sha256, size, list));
        await this.#inTurn(digest, async () => {
          await files.write(this.#pathOf(digest) + WHOLE, list);
          await files.rename(path, this.#pathOf(digest));
          this.#held.set(digest, { size, list, missing: new Set() });
        });
        await onKept?.(digest);
        return digest;
      },
      drop: () => isRemoved(path),
    });
  }

  /** Keeps for the next start when somebody has used a file. */
  async use(digest: string, at: number): Promise<void> {
    // Some disks keep no times, and a scanner may have taken the file away.
    await files.touch(this.#pathOf(digest), at).catch(() => undefined);
  }

  /** What {@link use} has kept, milliseconds since 1970; 0 if the disk does not tell. */
  async usedAt(digest: string): Promise<number> {
    return (await files.stat(this.#pathOf(digest)).catch(() => null))?.modifiedAt ?? 0;
  }

  /** Changes whenever a program writes to the file or replaces it; null if the disk does not tell. */
  async versionOf(digest: string): Promise<string | null> {
    return (await files.stat(this.#pathOf(digest)).catch(() => null))?.version ?? null;
  }

  /** Copies a whole file for other programs, under this name. Answers where the copy is; null if the file fails its check. */
  async lend(digest: string, name: string): Promise<string | null> {
    const size = this.#held.get(digest)?.size;
    if (size === undefined) return null;
    const memory = new Uint8Array(Math.min(size, PIECE_BYTES));
    for (let piece = 0; piece < pieceCount(size); piece++) {
      if ((await this.readPiece(digest, piece, memory)) === null) return null;
    }
    const path = this.#pathOf(digest);
    // No checksum covers bytes behind the end.
    if ((await files.stat(path)).size > size) await files.truncate(path, size);
    return this.#copies?.create(digest, path, name) ?? null;
  }

  /** Takes a file off the disk, as soon as the system lets it go. */
  async remove(digest: string): Promise<void> {
    // From now on nothing is read or stored.
    this.#held.delete(digest);
    await this.#inTurn(digest, async () => {
      this.#held.delete(digest);
      await this.#copies?.remove(digest);
      await this.#clear(digest);
    });
  }

  async #clear(digest: string): Promise<void> {
    const path = this.#pathOf(digest);
    const areRemoved = await Promise.all([path, path + WHOLE, path + FETCHING].map(isRemoved));
    if (areRemoved.every(Boolean)) this.#stuck.delete(digest);
    else this.#stuck.add(digest);
    if (this.#stuck.size > 0)
      this.#retrying ??= runtime.unref(setTimeout(() => this.#retry(), RETRY_MS));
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
    return files.join(this.#folder, digest);
  }

  async #makeFolder(): Promise<void> {
    await files.makeFolder(this.#folder, { parents: true });
  }
}

/** False if the system refuses, or if this is a folder. */
function isRemoved(path: string): Promise<boolean> {
  return files.remove(path).then(
    () => true,
    () => false,
  );
}
