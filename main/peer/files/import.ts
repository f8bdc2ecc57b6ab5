/** Imports a local file into the blob store, hashing its chunks as they are written. */
import type { OpenFile } from '#platform/files';
import { FILE_BYTES_MAX, FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { concatBytes } from '../../util/bytes.ts';
import { sha256 } from '../keys/identity.ts';

/** How the blob store commits or discards an import. */
interface ImportTarget {
  /** Returns the file's digest. */
  readonly commit: (size: number, list: Uint8Array) => Promise<string>;
  readonly discard: () => Promise<unknown>;
}

export class FileImport {
  readonly #file: OpenFile;
  readonly #target: ImportTarget;
  readonly #digests: Uint8Array[] = [];
  /** Written bytes that do not yet fill a chunk. */
  #partialChunk: Uint8Array = new Uint8Array(0);
  #size = 0;

  constructor(file: OpenFile, target: ImportTarget) {
    this.#file = file;
    this.#target = target;
  }

  get size(): number {
    return this.#size;
  }

  /** Appends bytes. Returns false if they would exceed the file size limit. */
  async add(bytes: Uint8Array): Promise<boolean> {
    if (this.#size + bytes.length > FILE_BYTES_MAX) return false;
    await this.#file.write(bytes, this.#size);
    this.#size += bytes.length;
    let rest = concatBytes(this.#partialChunk, bytes);
    while (rest.length >= FILE_CHUNK_BYTES) {
      this.#digests.push(sha256(rest.subarray(0, FILE_CHUNK_BYTES)));
      rest = rest.subarray(FILE_CHUNK_BYTES);
    }
    this.#partialChunk = rest;
    return true;
  }

  /** Commits the import and returns the digest. On a disk error it discards the import and throws. */
  async end(): Promise<string> {
    if (this.#partialChunk.length > 0) this.#digests.push(sha256(this.#partialChunk));
    try {
      await this.#file.sync();
      await this.#file.close();
      return await this.#target.commit(this.#size, concatBytes(...this.#digests));
    } catch (error) {
      await this.drop();
      throw error;
    }
  }

  /** Discards the import. */
  async drop(): Promise<void> {
    await this.#file.close().catch(() => undefined);
    await this.#target.discard();
  }
}
