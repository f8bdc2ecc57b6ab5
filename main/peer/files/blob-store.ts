/**
 * The content-addressed blob store for a group's files: one folder, with each blob named by its digest. `DIGEST` holds
 * the bytes and `DIGEST.list` the manifest, which is named `DIGEST.fetching` until all chunks have arrived. Blobs have
 * no extension, so that previewers and virus scanners ignore them. Only files that the log references are retained.
 *
 * Every read is verified. A chunk that fails its checksum counts as missing from then on, even after a restart.
 */
import { crypto } from '#platform/crypto';
import { files, type TemporaryCopies } from '#platform/files';
import { fileDigest, FILE_CHUNK_BYTES, fileChunkCount } from '../../../shared/files/chunks.ts';
import { concatBytes, hexOf } from '../../util/bytes.ts';
import { Timeouts, wallNow } from '../../util/clock.ts';
import { expiredAmong } from './marker-files.ts';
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

/** The suffixes of the manifest of a complete blob, and of a partial one. */
export const COMPLETE_SUFFIX = '.list';
const PARTIAL_SUFFIX = '.fetching';
const NOTHING = new Uint8Array(0);
/** Matches the names that this app creates, and captures the digest. Other files in the folder are left alone. */
const BLOB_FILE_NAME = /^(?:new-[0-9a-f-]{36}|([0-9a-f]{64})(?:\.[a-z]+(?:-[0-9a-f]{64}|-\d+)?)?)$/;
/** Delay before a failed removal is retried. On Windows it fails while another program has the file open. */
const RETRY_MS = 60_000;

/** A complete or partial blob. */
interface StoredBlob {
  readonly size: number;
  /** The manifest. For a complete blob it is loaded on the first read, and null until then. */
  chunkDigests: Uint8Array | null;
  missing: Set<number>;
}

/** The result of a write. `wrong`: verification failed. `refused`: the disk failed, or the blob is no longer wanted. */
export type BlobWriteResult = 'stored' | 'wrong' | 'refused';

/** Which parts of a blob are stored. */
export interface BlobPresence {
  readonly size: number;
  readonly hasChunk: (chunkIndex: number) => boolean;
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
  readonly #blobs = new Map<string, StoredBlob>();
  /** Serialises the operations on each blob, so that a write never overlaps a removal. */
  readonly #queues = new Map<string, Promise<unknown>>();
  readonly #retries = new Timeouts();
  readonly #sizesOf: (digest: string) => readonly number[];
  /** Complete blobs that no record named at opening. Each counts as stored once a record does. */
  readonly #unclaimed = new Map<string, number>();

  private constructor(
    folder: string,
    sizesOf: (digest: string) => readonly number[],
    listener: BlobStoreListener,
  ) {
    this.#sizesOf = sizesOf;
    this.#folder = folder;
    this.#listener = listener;
    this.#copies = files.temporaryCopies(files.join(folder, '..', COPIES_FOLDER));
  }

  /**
   * Opens the folder. `sizesOf` returns the sizes that undeleted records claim for a digest; unreferenced blobs are
   * removed, except the complete ones of a log that `mayLackRecords`, unless they have expired. Complete blobs are recognised by name, without being read. Partial ones are scanned in the background, see
   * {@link idle}.
   */
  static async open(
    folder: string,
    sizesOf: (digest: string) => readonly number[],
    listener: BlobStoreListener = () => undefined,
    mayLackRecords = false,
  ): Promise<BlobStore> {
    const store = new BlobStore(folder, sizesOf, listener);
    await store.#copies?.removeAll();
    // The folder is created with the first blob.
    const entries = await files.list(folder).catch(() => []);
    const names = new Set(entries.filter((entry) => !entry.isFolder).map(({ name }) => name));
    const hasExpired = expiredAmong(names, wallNow());
    const unfinished: string[] = [];
    for (const name of names) {
      const [matchedName, digest = ''] = BLOB_FILE_NAME.exec(name) ?? [];
      if (matchedName === undefined) continue;
      const sizes = sizesOf(digest);
      const isKept = mayLackRecords && names.has(digest + COMPLETE_SUFFIX) && !hasExpired(name);
      if (sizes.length === 0 && !isKept) await tryRemove(files.join(folder, name));
      else if (name !== digest) continue;
      else if (sizes.length === 0) await store.#trackUnclaimed(digest);
      else if (names.has(digest + COMPLETE_SUFFIX)) await store.#registerComplete(digest, sizes);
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

  async #trackUnclaimed(digest: string): Promise<void> {
    const stat = await files.stat(this.#pathOf(digest)).catch(() => null);
    if (stat !== null) this.#unclaimed.set(digest, stat.size);
  }

  #claim(digest: string): void {
    const size = this.#unclaimed.get(digest);
    if (size === undefined || !this.#sizesOf(digest).includes(size)) return;
    this.#unclaimed.delete(digest);
    if (!this.#blobs.has(digest))
      this.#blobs.set(digest, { size, chunkDigests: null, missing: new Set() });
  }

  async #registerComplete(digest: string, sizes: readonly number[]): Promise<void> {
    const [size] = sizes;
    if (size !== undefined && sizes.length === 1) {
      this.#blobs.set(digest, { size, chunkDigests: null, missing: new Set() });
      return;
    }
    const manifest = await this.#readManifest(digest, sizes, COMPLETE_SUFFIX).catch(() => null);
    if (manifest !== null) this.#blobs.set(digest, { ...manifest, missing: new Set() });
  }

  /** Verifies a partial blob to find out which chunks it has. */
  async #scan(digest: string, sizes: readonly number[]): Promise<void> {
    const path = this.#pathOf(digest);
    try {
      const manifest = await this.#readManifest(digest, sizes, PARTIAL_SUFFIX);
      if (manifest === null) return;
      const missing = await badChunks(path, manifest);
      if (missing.size === 0) await files.rename(path + PARTIAL_SUFFIX, path + COMPLETE_SUFFIX);
      this.#blobs.set(digest, { ...manifest, missing });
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
    suffix: string,
  ): Promise<Manifest | null> {
    const path = this.#pathOf(digest);
    const chunkDigests = await files.read(path + suffix).catch(() => NOTHING);
    const matchingSize = sizes.find((size) => isManifestOf(digest, { size, chunkDigests }));
    if (matchingSize !== undefined) return { size: matchingSize, chunkDigests };
    const { size } = await files.stat(path);
    const rebuilt = sizes.includes(size)
      ? { size, chunkDigests: await hashChunks(path, size) }
      : null;
    if (rebuilt === null || !isManifestOf(digest, rebuilt)) {
      await this.#removeFiles(digest);
      return null;
    }
    await files.write(path + suffix, rebuilt.chunkDigests);
    return rebuilt;
  }

  /** Which chunks of a blob are stored; null if the store has nothing of it. */
  presenceOf(digest: string): BlobPresence | null {
    this.#claim(digest);
    const blob = this.#blobs.get(digest);
    if (blob === undefined) return null;
    const { missing, size } = blob;
    const count = fileChunkCount(size);
    const isWhole = missing.size === 0;
    const bytes = isWhole ? size : (count - missing.size) * FILE_CHUNK_BYTES;
    return {
      size,
      hasChunk: (chunkIndex) => chunkIndex < count && !missing.has(chunkIndex),
      isWhole,
      bytes,
    };
  }

  /** A blob's manifest; null if it is unavailable. */
  async manifestOf(digest: string): Promise<Uint8Array | null> {
    const blob = this.#blobs.get(digest);
    if (blob === undefined || blob.chunkDigests !== null) return blob?.chunkDigests ?? null;
    return this.#enqueue(digest, async () => {
      if (this.#blobs.get(digest) !== blob || blob.chunkDigests !== null) return blob.chunkDigests;
      try {
        blob.chunkDigests =
          (await this.#readManifest(digest, [blob.size], COMPLETE_SUFFIX))?.chunkDigests ?? null;
        if (blob.chunkDigests === null) this.#markMissing(digest);
      } catch (error) {
        this.#trackFailure(digest, error);
      }
      return blob.chunkDigests;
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
  begin(digest: string, size: number, chunkDigests: Uint8Array): Promise<BlobWriteResult> {
    if (!isManifestOf(digest, { size, chunkDigests })) return Promise.resolve('wrong');
    return this.#enqueue(digest, async () => {
      this.#claim(digest);
      if (this.#blobs.has(digest)) return 'stored';
      const path = this.#pathOf(digest);
      return this.#tryWrite(digest, async () => {
        await this.#makeFolder();
        // A stale manifest of a vanished blob would make the new one look complete at the next start.
        await tryRemove(path + COMPLETE_SUFFIX);
        await files.write(path + (size === 0 ? COMPLETE_SUFFIX : PARTIAL_SUFFIX), chunkDigests);
        await files.write(path, NOTHING);
        this.#blobs.set(digest, { size, chunkDigests, missing: allChunks(size) });
      });
    });
  }

  /** Verifies and stores one chunk. */
  async put(digest: string, chunkIndex: number, bytes: Uint8Array): Promise<BlobWriteResult> {
    const blob = this.#blobs.get(digest);
    if (blob === undefined || blob.chunkDigests === null) return 'refused';
    const isValid = isValidChunk(
      { size: blob.size, chunkDigests: blob.chunkDigests },
      chunkIndex,
      bytes,
    );
    return this.#enqueue(digest, async () => {
      if (!(await isValid)) return 'wrong';
      // Meanwhile the blob was removed, or replaced by an import.
      if (this.#blobs.get(digest) !== blob) return 'refused';
      return this.#tryWrite(digest, () => this.#writeChunk(digest, blob, chunkIndex, bytes));
    });
  }

  async #writeChunk(
    digest: string,
    blob: StoredBlob,
    chunkIndex: number,
    bytes: Uint8Array,
  ): Promise<void> {
    const path = this.#pathOf(digest);
    const file = await files.open(path, 'update');
    try {
      await file.write(bytes, chunkIndex * FILE_CHUNK_BYTES);
    } finally {
      await file.close();
    }
    const isLast = blob.missing.size === 1 && blob.missing.has(chunkIndex);
    if (isLast) await files.rename(path + PARTIAL_SUFFIX, path + COMPLETE_SUFFIX);
    blob.missing.delete(chunkIndex);
  }

  async #tryWrite(digest: string, write: () => Promise<void>): Promise<BlobWriteResult> {
    try {
      await write();
      return 'stored';
    } catch (error) {
      this.#trackFailure(digest, error);
      return 'refused';
    }
  }

  /** A blob that has vanished, perhaps into a virus scanner's quarantine, must be downloaded again. */
  #trackFailure(digest: string, error: unknown): void {
    if (fileErrorCode(error) === 'ENOENT') this.#markMissing(digest);
  }

  #markMissing(digest: string): void {
    if (this.#blobs.delete(digest)) this.#listener(digest, 'damaged');
  }

  /** Runs `work` after all earlier operations on the same blob. */
  async #enqueue<Value>(digest: string, work: () => Promise<Value>): Promise<Value> {
    const result = (this.#queues.get(digest) ?? Promise.resolve()).then(work);
    const settled = result.catch(() => undefined);
    this.#queues.set(digest, settled);
    try {
      return await result;
    } finally {
      if (this.#queues.get(digest) === settled) this.#queues.delete(digest);
    }
  }

  /** Reads and verifies one chunk, into `buffer` if given. Null if it is missing, damaged, or currently unreadable. */
  async readChunk(
    digest: string,
    chunkIndex: number,
    buffer?: Uint8Array,
  ): Promise<Uint8Array | null> {
    const chunkDigests = await this.manifestOf(digest);
    const blob = this.#blobs.get(digest);
    if (blob === undefined || chunkDigests === null) return null;
    if (this.presenceOf(digest)?.hasChunk(chunkIndex) !== true) return null;
    const manifest = { size: blob.size, chunkDigests };
    try {
      const bytes = await readChunkAt(this.#pathOf(digest), blob.size, chunkIndex, buffer);
      if (await isValidChunk(manifest, chunkIndex, bytes)) return bytes;
      if (!blob.missing.has(chunkIndex)) this.#trackDamage(digest, blob, manifest, chunkIndex);
    } catch (error) {
      if (this.#blobs.get(digest) === blob) this.#trackFailure(digest, error);
    }
    return null;
  }

  /** Damage may span several chunks, so the whole blob is verified before any chunk is stored again. */
  #trackDamage(digest: string, blob: StoredBlob, manifest: Manifest, chunkIndex: number): void {
    if (this.#blobs.get(digest) !== blob) return;
    blob.missing.add(chunkIndex);
    const path = this.#pathOf(digest);
    void this.#enqueue(digest, async () => {
      if (this.#blobs.get(digest) !== blob) return;
      await this.#tryWrite(digest, async () => {
        await files.write(path + PARTIAL_SUFFIX, manifest.chunkDigests);
        await tryRemove(path + COMPLETE_SUFFIX);
        for (const bad of await badChunks(path, manifest)) blob.missing.add(bad);
      });
      this.#listener(digest, 'scanned');
    });
    this.#listener(digest, 'damaged');
  }

  /** Reads a verified range. The result is short at the end of the blob, or at a missing or damaged chunk. */
  async read(digest: string, from: number, length: number): Promise<Uint8Array> {
    const to = Math.min(from + length, this.#blobs.get(digest)?.size ?? 0);
    const parts: Uint8Array[] = [];
    for (let at = from; at < to; at += FILE_CHUNK_BYTES - (at % FILE_CHUNK_BYTES)) {
      const bytes = await this.readChunk(digest, Math.floor(at / FILE_CHUNK_BYTES));
      if (bytes === null) break;
      parts.push(bytes.subarray(at % FILE_CHUNK_BYTES).subarray(0, to - at));
    }
    return parts.length > 1 ? concatBytes(...parts) : (parts[0] ?? NOTHING);
  }

  /** Starts importing a local file. `onStored` runs once the blob is stored, before the import resolves. */
  async startImport(onStored?: (digest: string) => Promise<void>): Promise<FileImport> {
    await this.#makeFolder();
    const path = files.join(this.#folder, `new-${crypto.randomUuid()}`);
    const file = await files.open(path, 'create');
    return new FileImport(file, {
      commit: async (size, list) => {
        const digest = hexOf(fileDigest(sha256, size, list));
        await this.#enqueue(digest, async () => {
          await files.write(this.#pathOf(digest) + COMPLETE_SUFFIX, list);
          await files.rename(path, this.#pathOf(digest));
          this.#blobs.set(digest, { size, chunkDigests: list, missing: new Set() });
        });
        await onStored?.(digest);
        return digest;
      },
      discard: () => tryRemove(path),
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
  async createTemporaryCopy(digest: string, name: string): Promise<string | null> {
    const size = this.#blobs.get(digest)?.size;
    if (size === undefined) return null;
    const buffer = new Uint8Array(Math.min(size, FILE_CHUNK_BYTES));
    for (let chunkIndex = 0; chunkIndex < fileChunkCount(size); chunkIndex++) {
      if ((await this.readChunk(digest, chunkIndex, buffer)) === null) return null;
    }
    // No checksum covers trailing bytes, so the copy leaves them out.
    return this.#copies?.create(digest, { path: this.#pathOf(digest), size }, name) ?? null;
  }

  /** Removes a blob and its temporary copies. A failed removal is retried later. */
  async remove(digest: string): Promise<void> {
    // Reject reads and writes at once, before the queued removal runs.
    this.#blobs.delete(digest);
    await this.#enqueue(digest, async () => {
      this.#blobs.delete(digest);
      await this.#copies?.remove(digest);
      await this.#removeFiles(digest);
    });
  }

  async #removeFiles(digest: string): Promise<void> {
    const path = this.#pathOf(digest);
    const areRemoved = await Promise.all(
      [path, path + COMPLETE_SUFFIX, path + PARTIAL_SUFFIX].map(tryRemove),
    );
    if (areRemoved.every(Boolean)) return;
    this.#retries.after(RETRY_MS, () => {
      void this.#enqueue(digest, async () => {
        // The same file may have been stored again meanwhile.
        if (!this.#blobs.has(digest)) await this.#removeFiles(digest);
      });
    });
  }

  /** Stops retrying removals. */
  close(): void {
    this.#retries.close();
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
