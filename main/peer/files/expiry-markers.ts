/**
 * The marker `DIGEST.until-TIME` says that all messages with this file expire by that time. The log forgets a file's digest with its
 * message, so without the marker a backup, or a peer whose log may lack records, could not tell that a blob has expired.
 */
import type { SentFile } from './file-index.ts';
import type { MarkerFiles } from './marker-files.ts';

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
