/** Persistent per-file flags, stored as empty files named `DIGEST.flag` in the blob folder. */
import { files } from '#platform/files';
import type { SentFile } from './file-index.ts';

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

/**
 * The marker `DIGEST.until-TIME` says that all messages with this file expire by that time. The log forgets a file's digest with its
 * message, so without the marker a backup, or a peer whose log may lack records, could not tell that a blob has expired.
 */
const MARKER = /^([0-9a-f]{64})\.until-(\d+)$/;

function expiriesAmong(names: Iterable<string>): Map<string, number> {
  const markers = [...names].map((name) => MARKER.exec(name)).filter((match) => match !== null);
  return new Map(markers.map(([, digest = '', time]) => [digest, Number(time)]));
}

/** Given the names in a blob folder, returns a test of whether a name belongs to a blob that has expired. */
export function expiredAmong(names: Iterable<string>, now: number): (name: string) => boolean {
  const expiries = expiriesAmong(names);
  return (name) => (expiries.get(name.split('.')[0] ?? '') ?? Infinity) <= now;
}

export class ExpiryMarkers {
  readonly #markers: MarkerFiles;
  readonly #byDigest: Map<string, number>;

  constructor(markers: MarkerFiles) {
    this.#markers = markers;
    this.#byDigest = expiriesAmong(markers.names);
  }

  /** Call with all records that name a file, whenever those have changed. */
  update(digest: string, sent: readonly SentFile[]): void {
    const last = sent.reduce((time, { expiresAt }) => Math.max(time, expiresAt ?? Infinity), 0);
    const wanted = last === 0 || last === Infinity ? undefined : last;
    const marked = this.#byDigest.get(digest);
    if (wanted === marked) return;
    if (wanted === undefined) this.#byDigest.delete(digest);
    else this.#byDigest.set(digest, wanted);
    const nameOf = (time: number): string => `${digest}.until-${time}`;
    this.#markers.change(
      marked === undefined ? [] : [nameOf(marked)],
      wanted === undefined ? null : nameOf(wanted),
    );
  }
}
