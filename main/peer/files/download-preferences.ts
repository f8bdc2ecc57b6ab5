/**
 * What this user wants of the files that are not here, also after a restart. `DIGEST.wanted` stands for one that comes by itself
 * if the quota allows it, `DIGEST.asked` for one that the user has asked for, and `DIGEST.refused` for one that comes only if the
 * user asks for it again.
 */
import type { EmptyFiles } from './marker-files.ts';

const MARKS = ['wanted', 'asked', 'refused'] as const;
type Mark = (typeof MARKS)[number];

export class Wishes {
  readonly #files: EmptyFiles;
  readonly #marks = new Map<string, Mark>();

  constructor(files: EmptyFiles) {
    this.#files = files;
    for (const name of files.names) {
      const [digest = '', ending] = name.split('.');
      const mark = MARKS.find((each) => each === ending);
      if (mark !== undefined) this.#marks.set(digest, mark);
    }
  }

  /** Undefined if nobody has said anything about this file, or all of it has come. */
  of(digest: string): Mark | undefined {
    return this.#marks.get(digest);
  }

  /** Null: there is nothing to want any more. */
  note(digest: string, wish: Mark | null): void {
    if (this.#marks.get(digest) === (wish ?? undefined)) return;
    if (wish === null) this.#marks.delete(digest);
    else this.#marks.set(digest, wish);
    const others = MARKS.filter((mark) => mark !== wish).map((mark) => `${digest}.${mark}`);
    this.#files.change(others, wish === null ? null : `${digest}.${wish}`);
  }
}
