/**
 * The content-addressed blob store for a group's files: one folder, with each blob named by its digest. `DIGEST` holds
 * the bytes and `DIGEST.list` the manifest, which is named `DIGEST.fetching` until all chunks have arrived. Blobs have
 * no extension, so that previewers and virus scanners ignore them. Only files that the log references are retained.
 *
 * Every read is verified. A chunk that fails its checksum counts as missing from then on, even after a restart.
 */
import { crypto } from '#platform/crypto';
import { files, type TemporaryCopies } from '#platform/files';
import { runtime, type Timer } from '#platform/runtime';
import { fileDigest, FILE_CHUNK_BYTES, fileChunkCount } from '../../../shared/files/chunks.ts';
import { concatBytes, hexOf } from '../../util/bytes.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import { sha256 } from '../keys/identity.ts';
import { FileImport } from './import.ts';
import {
  allChunks,
  badChunks,
  hashChunks,
  isManifestOf,
  isValidChunk,
  type Manifest,
  readChunkAt,
} from './integrity.ts';

/** The folder of temporary copies, a sibling of the blob folder. */
const COPIES_FOLDER = 'opened.noindex';

const WHOLE = '.list';
const FETCHING = '.fetching';
const NOTHING = new Uint8Array(0);
/** Matches the names that this app creates, and captures the digest. Other files in the folder are left alone. */
const OWN_NAME = /^(?:new-[0-9a-f-]{36}|([0-9a-f]{64})(?:\.[a-z]+(?:-[0-9a-f]{64})?)?)$/;
/** Delay before a failed removal is retried. */
const RETRY_MS = 60_000;

/** A complete or partial blob. */
interface StoredBlob {
  readonly size: number;
  /** The manifest. For a complete blob it is loaded on the first read, and null until then. */
  list: Uint8Array | null;
  missing: Set<number>;
}

/** The result of a write. `wrong`: verification failed. `refused`: the disk failed, or the blob is no longer wanted. */
export type BlobWriteResult = 'stored' | 'wrong' | 'refused';

/** Which parts of a blob are stored. */
export interface BlobPresence {
  readonly size: number;
  readonly hasChunk: (piece: number) => boolean;
  readonly isWhole: boolean;
  /** Bytes stored so far. */
  readonly bytes: number;
}

/** Called when a blob's set of chunks has changed: `scanned` after a full verification, `damaged` when a read fails. */
export type BlobStoreListener = (digest: string, why: 'damaged' | 'scanned') => void;

export class BlobStore {
  readonly #folder: string;
  readonly #listener: BlobStoreListener;
  readonly #copies: TemporaryCopies | null;
  readonly #held = new Map<string, StoredBlob>();
  /** Serialises the operations on each blob, so that a write never overlaps a removal. */
  readonly #queues = new Map<string, Promise<unknown>>();
  /** Blobs whose removal failed, as it does on Windows while another program has them open. */
  readonly #stuck = new Set<string>();
  #retrying: Timer | null = null;

  private constructor(folder: string, listener: BlobStoreListener) {
    this.#folder = folder;
    this.#listener = listener;
    this.#copies = files.temporaryCopies(files.join(folder, '..', COPIES_FOLDER));
  }

  /**
   * Opens the folder. `sizesOf` returns the sizes that undeleted records claim for a digest; unreferenced blobs are
   * removed. Complete blobs are recognised by name, without being read. Partial ones are scanned in the background, see
   * {@link idle}.
   */
  static async open(
    folder: string,
    sizesOf: (digest: string) => readonly number[],
    listener: BlobStoreListener = () => undefined,
  ): Promise<BlobStore> {
    const store = new BlobStore(folder, listener);
    await store.#copies?.removeAll();
    // The folder is created with the first blob.
    const entries = await files.list(folder).catch(() => []);
    const names = new Set(entries.filter((one) => !one.isFolder).map(({ name }) => name));
    const unfinished: string[] = [];
    for (const name of names) {
      const [isOwn, digest = ''] = OWN_NAME.exec(name) ?? [];
      if (isOwn === undefined) continue;
      const sizes = sizesOf(digest);
      if (sizes.length === 0) await tryRemove(files.join(folder, name));
      else if (name !== digest) continue;
      else if (names.has(digest + WHOLE)) await store.#findWhole(digest, sizes);
      else unfinished.push(digest);
    }
    let lastScan = Promise.resolve();
    for (const digest of unfinished) {
      const previous = lastScan;
      lastScan = store.#enqueue(digest, () =>
        previous.then(() => store.#scan(digest, sizesOf(digest))),
      );
    }
    return store;
  }

  /** Resolves when the scans, writes and removals in progress have finished: those of one blob, or of all. */
  async idle(digest?: string): Promise<void> {
    await (digest === undefined ? Promise.all(this.#queues.values()) : this.#queues.get(digest));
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

  /** Verifies a partial blob to find out which chunks it has. */
  async #scan(digest: string, sizes: readonly number[]): Promise<void> {
    const path = this.#pathOf(digest);
    try {
      const manifest = await this.#readManifest(digest, sizes, FETCHING);
      if (manifest === null) return;
      const missing = await badChunks(path, manifest);
      if (missing.size === 0) await files.rename(path + FETCHING, path + WHOLE);
      this.#held.set(digest, { ...manifest, missing });
    } catch {
      // An unreadable blob counts as absent.
      return;
    }
    this.#listener(digest, 'scanned');
  }

  /**
   * Reads a blob's manifest. A damaged one is rebuilt from the blob, which may be the last good copy. If the blob is damaged
   * too, removes it and returns null.
   */
  async #readManifest(
    digest: string,
    sizes: readonly number[],
    extension: string,
  ): Promise<Manifest | null> {
    const path = this.#pathOf(digest);
    const list = await files.read(path + extension).catch(() => NOTHING);
    const listed = sizes.find((size) => isManifestOf(digest, { size, list }));
    if (listed !== undefined) return { size: listed, list };
    const { size } = await files.stat(path);
    const rebuilt = sizes.includes(size) ? { size, list: await hashChunks(path, size) } : null;
    if (rebuilt === null || !isManifestOf(digest, rebuilt)) {
      await this.#clear(digest);
      return null;
    }
    await files.write(path + extension, rebuilt.list);
    return rebuilt;
  }

  /** Null if nothing of the blob is stored. */
  holding(digest: string): BlobPresence | null {
    const held = this.#held.get(digest);
    if (held === undefined) return null;
    const { missing, size } = held;
    const count = fileChunkCount(size);
    const isWhole = missing.size === 0;
    const bytes = isWhole ? size : (count - missing.size) * FILE_CHUNK_BYTES;
    return { size, hasChunk: (piece) => piece < count && !missing.has(piece), isWhole, bytes };
  }

  /** A blob's manifest; null if it is unavailable. */
  async manifestOf(digest: string): Promise<Uint8Array | null> {
    const held = this.#held.get(digest);
    if (held === undefined || held.list !== null) return held?.list ?? null;
    return this.#enqueue(digest, async () => {
      if (this.#held.get(digest) !== held || held.list !== null) return held.list;
      try {
        held.list = (await this.#readManifest(digest, [held.size], WHOLE))?.list ?? null;
        if (held.list === null) this.#lose(digest);
      } catch (error) {
        this.#trackFailure(digest, error);
      }
      return held.list;
    });
  }

  /** Whether these bytes fit on the disk without using up the reserved free space. A full disk would stop the peer. */
  async hasRoom(bytes: number): Promise<boolean> {
    try {
      await this.#makeFolder();
      return (await files.freeBytes(this.#folder)) - bytes >= files.reserveBytes;
    } catch {
      return false;
    }
  }

  /** Creates an empty blob for a download. Returns `wrong` if size and manifest do not match the digest. */
  begin(digest: string, size: number, list: Uint8Array): Promise<BlobWriteResult> {
    if (!isManifestOf(digest, { size, list })) return Promise.resolve('wrong');
    return this.#enqueue(digest, async () => {
      if (this.#held.has(digest)) return 'stored';
      const path = this.#pathOf(digest);
      return this.#storing(digest, async () => {
        await this.#makeFolder();
        // A stale manifest of a vanished blob would make the new one look complete at the next start.
        await tryRemove(path + WHOLE);
        await files.write(path + (size === 0 ? WHOLE : FETCHING), list);
        await files.write(path, NOTHING);
        this.#held.set(digest, { size, list, missing: allChunks(size) });
      });
    });
  }

  /** Verifies and stores one chunk. */
  async put(digest: string, piece: number, bytes: Uint8Array): Promise<BlobWriteResult> {
    const held = this.#held.get(digest);
    if (held === undefined || held.list === null) return 'refused';
    const isRight = isValidChunk({ size: held.size, list: held.list }, piece, bytes);
    return this.#enqueue(digest, async () => {
      if (!(await isRight)) return 'wrong';
      // Meanwhile the blob was removed, or replaced by an import.
      if (this.#held.get(digest) !== held) return 'refused';
      return this.#storing(digest, () => this.#write(digest, held, piece, bytes));
    });
  }

  async #write(digest: string, held: StoredBlob, piece: number, bytes: Uint8Array): Promise<void> {
    const path = this.#pathOf(digest);
    const file = await files.open(path, 'update');
    try {
      await file.write(bytes, piece * FILE_CHUNK_BYTES);
    } finally {
      await file.close();
    }
    const isLast = held.missing.size === 1 && held.missing.has(piece);
    if (isLast) await files.rename(path + FETCHING, path + WHOLE);
    held.missing.delete(piece);
  }

  async #storing(digest: string, store: () => Promise<void>): Promise<BlobWriteResult> {
    try {
      await store();
      return 'stored';
    } catch (error) {
      this.#trackFailure(digest, error);
      return 'refused';
    }
  }

  /** A blob that has vanished, perhaps into a virus scanner's quarantine, must be downloaded again. */
  #trackFailure(digest: string, error: unknown): void {
    if (fileErrorCode(error) === 'ENOENT') this.#lose(digest);
  }

  #lose(digest: string): void {
    if (this.#held.delete(digest)) this.#listener(digest, 'damaged');
  }

  /** Runs `work` after all earlier operations on the same blob. */
  async #enqueue<Value>(digest: string, work: () => Promise<Value>): Promise<Value> {
    const turn = (this.#queues.get(digest) ?? Promise.resolve()).then(work);
    const settled = turn.catch(() => undefined);
    this.#queues.set(digest, settled);
    try {
      return await turn;
    } finally {
      if (this.#queues.get(digest) === settled) this.#queues.delete(digest);
    }
  }

  /** Reads and verifies one chunk, into `memory` if given. Null if it is missing, damaged, or currently unreadable. */
  async readChunk(digest: string, piece: number, memory?: Uint8Array): Promise<Uint8Array | null> {
    const list = await this.manifestOf(digest);
    const held = this.#held.get(digest);
    if (held === undefined || list === null) return null;
    if (this.holding(digest)?.hasChunk(piece) !== true) return null;
    const manifest = { size: held.size, list };
    try {
      const bytes = await readChunkAt(this.#pathOf(digest), held.size, piece, memory);
      if (await isValidChunk(manifest, piece, bytes)) return bytes;
      if (!held.missing.has(piece)) this.#trackDamage(digest, held, manifest, piece);
    } catch (error) {
      if (this.#held.get(digest) === held) this.#trackFailure(digest, error);
    }
    return null;
  }

  /** Damage may span several chunks, so the whole blob is verified before any chunk is stored again. */
  #trackDamage(digest: string, held: StoredBlob, manifest: Manifest, piece: number): void {
    if (this.#held.get(digest) !== held) return;
    held.missing.add(piece);
    const path = this.#pathOf(digest);
    void this.#enqueue(digest, async () => {
      if (this.#held.get(digest) !== held) return;
      await this.#storing(digest, async () => {
        await files.write(path + FETCHING, manifest.list);
        await tryRemove(path + WHOLE);
        for (const bad of await badChunks(path, manifest)) held.missing.add(bad);
      });
      this.#listener(digest, 'scanned');
    });
    this.#listener(digest, 'damaged');
  }

  /** Reads a verified range. The result is short at the end of the blob, or at a missing or damaged chunk. */
  async read(digest: string, from: number, length: number): Promise<Uint8Array> {
    const to = Math.min(from + length, this.#held.get(digest)?.size ?? 0);
    const parts: Uint8Array[] = [];
    for (let at = from; at < to; at += FILE_CHUNK_BYTES - (at % FILE_CHUNK_BYTES)) {
      const bytes = await this.readChunk(digest, Math.floor(at / FILE_CHUNK_BYTES));
      if (bytes === null) break;
      parts.push(bytes.subarray(at % FILE_CHUNK_BYTES).subarray(0, to - at));
    }
    return parts.length > 1 ? concatBytes(...parts) : (parts[0] ?? NOTHING);
  }

  /** Starts importing a local file. `onKept` runs once the blob is stored, before the import resolves. */
  async startImport(onKept?: (digest: string) => Promise<void>): Promise<FileImport> {
    await this.#makeFolder();
    const path = files.join(this.#folder, `new-${crypto.randomUuid()}`);
    const file = await files.open(path, 'create');
    return new FileImport(file, {
      keep: async (size, list) => {
        const digest = hexOf(fileDigest(sha256, size, list));
        await this.#enqueue(digest, async () => {
          await files.write(this.#pathOf(digest) + WHOLE, list);
          await files.rename(path, this.#pathOf(digest));
          this.#held.set(digest, { size, list, missing: new Set() });
        });
        await onKept?.(digest);
        return digest;
      },
      drop: () => tryRemove(path),
    });
  }

  /** Persists the time of last use as the blob's modification time. */
  async touch(digest: string, at: number): Promise<void> {
    // Some file systems have no timestamps, and a virus scanner may have removed the blob.
    await files.touch(this.#pathOf(digest), at).catch(() => undefined);
  }

  /** The time that {@link touch} persisted, milliseconds since 1970; 0 if unavailable. */
  async usedAt(digest: string): Promise<number> {
    return (await files.stat(this.#pathOf(digest)).catch(() => null))?.modifiedAt ?? 0;
  }

  /** A token that changes whenever the blob is written to or replaced; null if unavailable. */
  async versionOf(digest: string): Promise<string | null> {
    return (await files.stat(this.#pathOf(digest)).catch(() => null))?.version ?? null;
  }

  /**
   * Verifies a complete blob and copies it under `name` for other programs. Returns the path; null if verification
   * fails or the platform has no temporary copies.
   */
  async lend(digest: string, name: string): Promise<string | null> {
    const size = this.#held.get(digest)?.size;
    if (size === undefined) return null;
    const memory = new Uint8Array(Math.min(size, FILE_CHUNK_BYTES));
    for (let piece = 0; piece < fileChunkCount(size); piece++) {
      if ((await this.readChunk(digest, piece, memory)) === null) return null;
    }
    // No checksum covers trailing bytes, so the copy leaves them out.
    return this.#copies?.create(digest, { path: this.#pathOf(digest), size }, name) ?? null;
  }

  /** Removes a blob and its temporary copies. A failed removal is retried later. */
  async remove(digest: string): Promise<void> {
    // Reject reads and writes at once, before the queued removal runs.
    this.#held.delete(digest);
    await this.#enqueue(digest, async () => {
      this.#held.delete(digest);
      await this.#copies?.remove(digest);
      await this.#clear(digest);
    });
  }

  async #clear(digest: string): Promise<void> {
    const path = this.#pathOf(digest);
    const areRemoved = await Promise.all([path, path + WHOLE, path + FETCHING].map(tryRemove));
    if (areRemoved.every(Boolean)) this.#stuck.delete(digest);
    else this.#stuck.add(digest);
    if (this.#stuck.size > 0)
      this.#retrying ??= runtime.unref(setTimeout(() => this.#retry(), RETRY_MS));
  }

  #retry(): void {
    this.#retrying = null;
    for (const digest of this.#stuck) {
      void this.#enqueue(digest, async () => {
        // The same file may have been stored again meanwhile.
        if (this.#held.has(digest)) this.#stuck.delete(digest);
        else await this.#clear(digest);
      });
    }
  }

  /** Stops retrying removals. */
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

/** False if the removal fails, as it does for a folder. */
function tryRemove(path: string): Promise<boolean> {
  return files.remove(path).then(
    () => true,
    () => false,
  );
}
