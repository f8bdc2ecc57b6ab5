/**
 * Tracks which members are known to have a complete copy of each file. For this user's own files that is persisted:
 * `DIGEST.at-KEY` names a holder, and `DIGEST.undelivered` marks a file that no other person has received yet.
 */
import type { PeerKey } from '../../../shared/model.ts';
import type { MarkerFiles } from './marker-files.ts';

const HOLDER_INFIX = '.at-';
const UNDELIVERED = '.undelivered';

export class HolderRegistry {
  readonly #markers: MarkerFiles;
  /** Per file, each member's latest report of whether it has a complete copy. */
  readonly #reports = new Map<string, Map<PeerKey, boolean>>();
  readonly #undelivered = new Set<string>();

  constructor(markers: MarkerFiles) {
    this.#markers = markers;
    for (const name of markers.names) {
      const [digest = '', key] = name.split(HOLDER_INFIX);
      if (key !== undefined) this.#reportsOf(digest).set(key, true);
      else if (name.endsWith(UNDELIVERED))
        this.#undelivered.add(name.slice(0, -UNDELIVERED.length));
    }
  }

  /** This user's files that no other person has received yet. */
  get undelivered(): ReadonlySet<string> {
    return this.#undelivered;
  }

  /** Senders count as holders unless they report otherwise, because the quota never evicts their copies. */
  of(digest: string, senders: Iterable<PeerKey>): readonly PeerKey[] {
    const reports = this.#reports.get(digest);
    const all = new Set([...senders, ...(reports?.keys() ?? [])]);
    return [...all].filter((key) => reports?.get(key) !== false);
  }

  /** Called before this user sends a file that is new to the group. */
  markUndelivered(digest: string): void {
    this.#undelivered.add(digest);
    this.#markers.change([], digest + UNDELIVERED);
  }

  /** Records that another person has the file. Returns true if that was not known before. */
  markDelivered(digest: string): boolean {
    const isFirst = this.#undelivered.delete(digest);
    if (isFirst) this.#markers.change([digest + UNDELIVERED], null);
    return isFirst;
  }

  /**
   * Records whether a member has a complete copy. `isOwn`: this user sent the file. Returns whether anything changed.
   */
  track(digest: string, key: PeerKey, hasAll: boolean, isOwn: boolean): boolean {
    const reports = this.#reportsOf(digest);
    const before = reports.get(key);
    reports.set(key, hasAll);
    if (before === hasAll) return false;
    const name = digest + HOLDER_INFIX + key;
    if (hasAll && isOwn) this.#markers.change([], name);
    else if (before === true) this.#markers.change([name], null);
    return true;
  }

  /** Called when no message references the file any more. */
  forget(digest: string): void {
    const names = this.of(digest, []).map((key) => digest + HOLDER_INFIX + key);
    if (this.#undelivered.delete(digest)) names.push(digest + UNDELIVERED);
    this.#reports.delete(digest);
    if (names.length > 0) this.#markers.change(names, null);
  }

  #reportsOf(digest: string): Map<PeerKey, boolean> {
    const reports = this.#reports.get(digest) ?? new Map<PeerKey, boolean>();
    this.#reports.set(digest, reports);
    return reports;
  }
}
