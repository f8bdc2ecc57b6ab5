/** Asks connected peers whether they have a complete replica of a file. */
import type { Timer } from '#platform/runtime';
import type { PeerId } from '../../../shared/model.ts';

/** A peer that has the file replies or reports progress within this time. A peer without it stays silent. */
const ANSWER_MS = 2_000;

interface ReplicaQuery {
  /** The highest chunk count that each queried peer has reported. */
  readonly asked: Map<PeerId, number>;
  readonly owners: Set<PeerId>;
  readonly enough: number;
  timer: Timer;
  readonly settle: () => void;
}

export class FileCopyCheck {
  readonly #find: (digest: string, to: PeerId) => void;
  readonly #questions = new Map<string, Set<ReplicaQuery>>();

  /** `find` sends FIND to one peer. */
  constructor(find: (digest: string, to: PeerId) => void) {
    this.#find = find;
  }

  /** Those of `peers` that report a complete copy. Resolves early once there are `enough`. */
  holdersAmong(
    peers: readonly PeerId[],
    enough: number,
    digest: string,
  ): Promise<ReadonlySet<PeerId>> {
    const owners = new Set<PeerId>();
    if (peers.length < Math.max(1, enough)) return Promise.resolve(owners);
    return new Promise((resolve) => {
      const questions = this.#questions.get(digest) ?? new Set();
      const settle = (): void => {
        clearTimeout(question.timer);
        questions.delete(question);
        if (questions.size === 0) this.#questions.delete(digest);
        resolve(owners);
      };
      const asked = new Map(peers.map((peer) => [peer, 0]));
      const question = { asked, owners, enough, settle, timer: setTimeout(settle, ANSWER_MS) };
      this.#questions.set(digest, questions.add(question));
      for (const peer of peers) this.#find(digest, peer);
    });
  }

  /** Handles a HAVE. A growing chunk count means that the peer is still verifying its copy, and extends the timeout. */
  onHave(from: PeerId, digest: string, pieces: number, isWhole: boolean): void {
    for (const question of this.#questions.get(digest) ?? []) {
      const { asked, enough, owners, settle } = question;
      const before = asked.get(from);
      if (before === undefined) continue;
      if (pieces > before) {
        clearTimeout(question.timer);
        question.timer = setTimeout(settle, ANSWER_MS);
      }
      asked.set(from, Math.max(before, pieces));
      if (isWhole) owners.add(from);
      else owners.delete(from);
      if (owners.size >= enough) settle();
    }
  }

  /** Resolves all open queries. */
  end(): void {
    for (const questions of this.#questions.values()) {
      for (const { settle } of questions) settle();
    }
  }
}
