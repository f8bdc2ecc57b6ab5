/** The audio files that this user has played, persisted as `DIGEST.heard` markers. */
import type { MarkerFiles } from './marker-files.ts';

const ENDING = '.heard';

export class PlayedSounds {
  readonly #files: MarkerFiles;
  readonly #digests: Set<string>;

  constructor(files: MarkerFiles) {
    this.#files = files;
    const marks = files.names.filter((name) => name.endsWith(ENDING));
    this.#digests = new Set(marks.map((name) => name.slice(0, -ENDING.length)));
  }

  has(digest: string): boolean {
    return this.#digests.has(digest);
  }

  add(digest: string): void {
    this.#digests.add(digest);
    this.#files.change([], digest + ENDING);
  }

  /** Called when no message references the file any more. */
  forget(digest: string): void {
    if (this.#digests.delete(digest)) this.#files.change([digest + ENDING], null);
  }
}
