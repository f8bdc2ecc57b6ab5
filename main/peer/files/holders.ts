/**
 * Which members have all of a file, as far as this peer has heard. For the files of this user that survives a restart:
 * `DIGEST.at-KEY` names a member that has one, and `DIGEST.undelivered` marks one that no other member has had yet.
 */
import type { PeerKey } from '../../../shared/model.ts';
import type { EmptyFiles } from './marker-files.ts';

const AT = '.at-';
const UNDELIVERED = '.undelivered';

export class Holders {
  readonly #files: EmptyFiles;
  /** What each member has said last: whether it has all of the file. */
  readonly #heard = new Map<string, Map<PeerKey, boolean>>();
  readonly #undelivered = new Set<string>();

  constructor(files: EmptyFiles) {
    this.#files = files;
    for (const name of files.names) {
      const [digest = '', key] = name.split(AT);
      if (key !== undefined) this.#heardOf(digest).set(key, true);
      else if (name.endsWith(UNDELIVERED))
        this.#undelivered.add(name.slice(0, -UNDELIVERED.length));
    }
  }

  /** Files of this user that no other member has had yet. */
  get undelivered(): ReadonlySet<string> {
    return this.#undelivered;
  }

  /** Senders count until they say otherwise: the quota never removes their copies. */
  of(digest: string, senders: Iterable<PeerKey>): readonly PeerKey[] {
    const heard = this.#heard.get(digest);
    const all = new Set([...senders, ...(heard?.keys() ?? [])]);
    return [...all].filter((key) => heard?.get(key) !== false);
  }

  /** This user is about to send a file that is new to the group. */
  markUndelivered(digest: string): void {
    this.#undelivered.add(digest);
    this.#files.change([], digest + UNDELIVERED);
  }

  /** A member has all of a file, or has not. `isOwn`: this user has sent it. False if that is no news. */
  note(digest: string, key: PeerKey, hasAll: boolean, isOwn: boolean): boolean {
    const heard = this.#heardOf(digest);
    const before = heard.get(key);
    heard.set(key, hasAll);
    const name = digest + AT + key;
    const isFirst = hasAll && this.#undelivered.delete(digest);
    if (before === hasAll && !isFirst) return false;
    if (hasAll && isOwn) this.#files.change(isFirst ? [digest + UNDELIVERED] : [], name);
    else if (isFirst) this.#files.change([digest + UNDELIVERED], null);
    else if (before === true) this.#files.change([name], null);
    return true;
  }

  /** No message has the file any more. */
  forget(digest: string): void {
    const names = this.of(digest, []).map((key) => digest + AT + key);
    if (this.#undelivered.delete(digest)) names.push(digest + UNDELIVERED);
    this.#heard.delete(digest);
    if (names.length > 0) this.#files.change(names, null);
  }

  #heardOf(digest: string): Map<PeerKey, boolean> {
    const heard = this.#heard.get(digest) ?? new Map<PeerKey, boolean>();
    this.#heard.set(digest, heard);
    return heard;
  }
}
