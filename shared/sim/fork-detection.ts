/**
 * Simulates two decisions that the real node makes outside the core, from one process's view of the group: whether to
 * follow an announced fork, and how long a peer without an admission in the log may stay connected. It mirrors
 * main/peer/group/member-describer.ts and main/peer/admission/admission-control.ts.
 */
import { type ForkAnnouncement, reactionToFork } from '../fork-policy.ts';
import type { ReplicaStatus } from '../model.ts';
import type { PeerKey, Seq } from '../protocol/types.ts';

/** Time compression relative to the app: no condition in a run lasts longer than a few seconds. */
const PACE = 20;

/** After this long with a quorum, the log holds every admission; milliseconds of app time. */
const SETTLED_MS = 5_000;

export class ForkDetector {
  /** When a quorum was last found or lost. */
  #since: number;
  #hasQuorum = false;
  /** When the last connection to each peer closed. */
  readonly #partedAt = new Map<PeerKey, number>();
  #offer: ForkAnnouncement | null = null;

  constructor(now: number) {
    this.#since = now;
  }

  trackQuorum(now: number, isThere: boolean): void {
    if (isThere !== this.#hasQuorum) this.#since = now;
    this.#hasQuorum = isThere;
  }

  /** Records that the connection to a peer closed. */
  onDisconnected(now: number, from: PeerKey): void {
    this.#partedAt.set(from, now * PACE);
  }

  /** Records a fork announcement. */
  onForkAnnouncement(now: number, by: PeerKey, from: Seq): void {
    const heardAt = now * PACE;
    this.#offer = { by, from, since: this.#offer?.since ?? heardAt, heardAt };
  }

  /** True once the log must hold every admission. */
  isSettled(now: number): boolean {
    return this.#hasQuorum && (now - this.#since) * PACE >= SETTLED_MS;
  }

  /** The fork that this host now follows automatically; null if it stays. */
  forkToFollow(now: number, status: () => ReplicaStatus): ForkAnnouncement | null {
    const offer = this.#offer;
    if (offer === null) return null;
    const reaction = reactionToFork(offer, {
      now: now * PACE,
      withoutQuorumSince: this.#hasQuorum ? null : this.#since * PACE,
      partedAt: this.#partedAt.get(offer.by) ?? null,
      status,
    });
    // A simulated user who is asked always stays.
    if (reaction !== 'wait') this.#offer = null;
    return reaction === 'come-along' ? offer : null;
  }
}
