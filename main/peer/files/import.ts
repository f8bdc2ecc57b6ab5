/** Copies a file of this user into the group's folder, and hashes its pieces on the way. */
import type { OpenFile } from '#platform/files';
import { FILE_BYTES_MAX, PIECE_BYTES } from '../../../shared/files/pieces.ts';
import { concatBytes } from '../bytes.ts';
import { sha256 } from '../keys/identity.ts';

/** What becomes of a file that was taken in. */
interface IntakeEnds {
  /** Answers its digest. */
  readonly keep: (size: number, list: Uint8Array) => Promise<string>;
  readonly drop: () => Promise<unknown>;
}

/** A file of this user that is being copied. */
export class Intake {
  readonly #file: OpenFile;
  readonly #ends: IntakeEnds;
  readonly #digests: Uint8Array[] = [];
  /** The beginning of the next piece. */
  #rest: Uint8Array = new Uint8Array(0);
  #size = 0;

  constructor(file: OpenFile, ends: IntakeEnds) {
    this.#file = file;
    this.#ends = ends;
  }

  get size(): number {
    return this.#size;
  }

  /** The next bytes. False if the file becomes too large. */
  async add(bytes: Uint8Array): Promise<boolean> {
    if (this.#size + bytes.length > FILE_BYTES_MAX) return false;
    await this.#file.write(bytes, this.#size);
    this.#size += bytes.length;
    let rest = concatBytes(this.#rest, bytes);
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
      return await this.#ends.keep(this.#size, concatBytes(...this.#digests));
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
