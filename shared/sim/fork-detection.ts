/**
 * How the group has looked to one process so far, and what its node makes of that. It decides two things that the core
 * does not know of: whether this machine comes along with somebody who says that the group has gone on with him, and
 * how long somebody may stay whom the log has not let in. main/peer/node/membership/members.ts and main/peer/node/membership/admission.ts do the same.
 */
import { type Offer, reactionTo } from '../fork-policy.ts';
import type { ReplicaStatus } from '../model.ts';
import type { PeerKey, Seq } from '../protocol/types.ts';

/** Runs are about this many times faster than the app: nothing lasts for longer than a few seconds in them. */
const PACE = 20;

/** After this long with a quorum the log has told of everybody who was let in, milliseconds of the app. */
const SETTLED_MS = 5_000;

export class Outlook {
  /** When a quorum was last found or lost. */
  #since: number;
  #hasQuorum = false;
  /** When the last link with somebody ended. */
  readonly #partedAt = new Map<PeerKey, number>();
  #offer: Offer | null = null;

  constructor(now: number) {
    this.#since = now;
  }

  noteQuorum(now: number, isThere: boolean): void {
    if (isThere !== this.#hasQuorum) this.#since = now;
    this.#hasQuorum = isThere;
  }

  /** A link with somebody has ended. */
  part(now: number, from: PeerKey): void {
    this.#partedAt.set(from, now * PACE);
  }

  /** Somebody says that the group has gone on with him. */
  hear(now: number, by: PeerKey, from: Seq): void {
    const heardAt = now * PACE;
    this.#offer = { by, from, since: this.#offer?.since ?? heardAt, heardAt };
  }

  /** The log would have told by now of everybody who was let in. */
  isSettled(now: number): boolean {
    return this.#hasQuorum && (now - this.#since) * PACE >= SETTLED_MS;
  }

  /** Whom this machine comes along with now, without asking anybody; null if it stays. */
  leaderAway(now: number, status: () => ReplicaStatus): Offer | null {
    const offer = this.#offer;
    if (offer === null) return null;
    const reaction = reactionTo(offer, {
      now: now * PACE,
      withoutQuorumSince: this.#hasQuorum ? null : this.#since * PACE,
      partedAt: this.#partedAt.get(offer.by) ?? null,
      status,
    });
    // Whoever is asked stays.
    if (reaction !== 'wait') this.#offer = null;
    return reaction === 'come-along' ? offer : null;
  }
}
