/** Persistent per-file flags, stored as empty files named `DIGEST.flag` in the blob folder. */
import { files } from '#platform/files';

export class MarkerFiles {
  readonly #folder: string;
  /** The folder's file names as listed at opening, plus all marker changes since then, including those not yet written to disk. */
  readonly #names: Set<string>;
  /** Serialises writes, so that an older change cannot overwrite a newer one. */
  #written: Promise<unknown> = Promise.resolve();

  private constructor(folder: string, names: Set<string>) {
    this.#folder = folder;
    this.#names = names;
  }

  get names(): ReadonlySet<string> {
    return this.#names;
  }

  static async open(folder: string): Promise<MarkerFiles> {
    // The folder is created with the first file.
    const entries = await files.list(folder).catch(() => []);
    return new MarkerFiles(folder, new Set(entries.map(({ name }) => name)));
  }

  /**
   * Removes markers, then creates one. Best effort: if the disk is full or gone, the change is lost at the next start.
   */
  change(removed: readonly string[], created: string | null): void {
    for (const name of removed) this.#names.delete(name);
    if (created !== null) this.#names.add(created);
    this.#written = this.#written.then(() => this.#write(removed, created)).catch(() => undefined);
  }

  /** Resolves when all changes so far have been written. */
  async written(): Promise<void> {
    await this.#written;
  }

  async #write(removed: readonly string[], created: string | null): Promise<void> {
    for (const name of removed) {
      await files.remove(files.join(this.#folder, name));
    }
    if (created === null) return;
    await files.makeFolder(this.#folder, { parents: true });
    await files.write(files.join(this.#folder, created), new Uint8Array(0));
  }
}
