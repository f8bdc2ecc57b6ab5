/**
 * The persistent download preference for each incomplete file. `DIGEST.wanted`: download automatically if the quota
 * allows. `DIGEST.asked`: the user requested it. `DIGEST.refused`: download only if the user requests it again.
 */
import type { MarkerFiles } from './marker-files.ts';

const MARKS = ['wanted', 'asked', 'refused'] as const;
type Mark = (typeof MARKS)[number];

export class DownloadPreferences {
  readonly #files: MarkerFiles;

  constructor(files: MarkerFiles) {
    this.#files = files;
  }

  /** Undefined if the file has no preference, or is complete. */
  of(digest: string): Mark | undefined {
    return MARKS.findLast((mark) => this.#files.names.has(`${digest}.${mark}`));
  }

  /** Null clears the preference. */
  set(digest: string, preference: Mark | null): void {
    if (this.of(digest) === (preference ?? undefined)) return;
    const others = MARKS.filter((mark) => mark !== preference).map((mark) => `${digest}.${mark}`);
    this.#files.change(others, preference === null ? null : `${digest}.${preference}`);
  }
}
