/**
 * The persistent download preference for each incomplete file. `DIGEST.wanted`: download automatically if the quota
 * allows. `DIGEST.asked`: the user requested it. `DIGEST.refused`: download only if the user requests it again.
 */
import type { MarkerFiles } from './marker-files.ts';

const PREFERENCES = ['wanted', 'asked', 'refused'] as const;
type Preference = (typeof PREFERENCES)[number];

export class DownloadPreferences {
  readonly #markers: MarkerFiles;

  constructor(markers: MarkerFiles) {
    this.#markers = markers;
  }

  /** Undefined if the file has no preference, or is complete. */
  of(digest: string): Preference | undefined {
    return PREFERENCES.findLast((suffix) => this.#markers.names.has(`${digest}.${suffix}`));
  }

  /** Null clears the preference. */
  set(digest: string, preference: Preference | null): void {
    if (this.of(digest) === (preference ?? undefined)) return;
    const others = PREFERENCES.filter((other) => other !== preference);
    const removed = others.map((other) => `${digest}.${other}`);
    this.#markers.change(removed, preference === null ? null : `${digest}.${preference}`);
  }
}
