/**
 * Empty files beside the bytes of files. Each says something about one of them by its name, `DIGEST.ending`, also after a
 * restart.
 */
import { files } from '#platform/files';

export class EmptyFiles {
  readonly #folder: string;
  /** All files that were in the folder when it was opened. */
  readonly names: readonly string[];
  /** One change after the other, or the disk could have the older one in the end. */
  #written: Promise<unknown> = Promise.resolve();

  private constructor(folder: string, names: readonly string[]) {
    this.#folder = folder;
    this.names = names;
  }

  static async open(folder: string): Promise<EmptyFiles> {
    // There is none before the first file.
    const entries = await files.list(folder).catch(() => []);
    return new EmptyFiles(
      folder,
      entries.map(({ name }) => name),
    );
  }

  /** Removes files, and then makes one. A disk that refuses it is full or gone, and then the next start knows less. */
  change(removed: readonly string[], made: string | null): void {
    this.#written = this.#written.then(() => this.#write(removed, made)).catch(() => undefined);
  }

  /** Resolves once the disk has every change. */
  async written(): Promise<void> {
    await this.#written;
  }

  async #write(removed: readonly string[], made: string | null): Promise<void> {
    for (const name of removed) {
      await files.remove(files.join(this.#folder, name));
    }
    if (made === null) return;
    await files.makeFolder(this.#folder, { parents: true });
    await files.write(files.join(this.#folder, made), new Uint8Array(0));
  }
}
