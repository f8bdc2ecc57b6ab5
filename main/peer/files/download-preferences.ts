/**
 * The persistent download preference for each incomplete file. `DIGEST.wanted`: download automatically if the quota
 * allows. `DIGEST.asked`: the user requested it. `DIGEST.refused`: download only if the user requests it again.
 */
import type { MarkerFiles } from './marker-files.ts';

const MARKS = ['wanted', 'asked', 'refused'] as const;
type Mark = (typeof MARKS)[number];

export class DownloadPreferences {
  readonly #files: MarkerFiles;
  readonly #marks = new Map<string, Mark>();

  constructor(files: MarkerFiles) {
    this.#files = files;
    for (const name of files.names) {
      const [digest = '', ending] = name.split('.');
      const mark = MARKS.find((each) => each === ending);
      if (mark !== undefined) this.#marks.set(digest, mark);
    }
  }

  /** Undefined if the file has no preference, or is complete. */
  of(digest: string): Mark | undefined {
    return this.#marks.get(digest);
  }

  /** Null clears the preference. */
  note(digest: string, wish: Mark | null): void {
    if (this.#marks.get(digest) === (wish ?? undefined)) return;
    if (wish === null) this.#marks.delete(digest);
    else this.#marks.set(digest, wish);
    const others = MARKS.filter((mark) => mark !== wish).map((mark) => `${digest}.${mark}`);
    this.#files.change(others, wish === null ? null : `${digest}.${wish}`);
  }
}
