/** Keeps the sealed parts of a history on disk during its transfer, which bounds memory and lets the transfer resume. */
import { files } from '#platform/files';
import { hashOfPart } from './blossom-client.ts';

export class PartSpool {
  readonly #folder: string;
  #mayHaveParts = true;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Throws if the disk is nearly full: the log needs that space. */
  async write(hash: string, part: Uint8Array): Promise<void> {
    this.#mayHaveParts = true;
    await files.makeFolder(this.#folder, { parents: true });
    if ((await files.freeBytes(this.#folder)) - part.length < files.reserveBytes)
      throw new Error('no space for the history');
    await files.write(files.join(this.#folder, hash), part);
  }

  /** Null if the part is missing or damaged. */
  async read(hash: string): Promise<Uint8Array | null> {
    const part = await files.read(files.join(this.#folder, hash)).catch(() => null);
    return part !== null && (await hashOfPart(part)) === hash ? part : null;
  }

  get mayHaveParts(): boolean {
    return this.#mayHaveParts;
  }

  async clear(): Promise<true> {
    await files.removeFolder(this.#folder);
    this.#mayHaveParts = false;
    return true;
  }
}
