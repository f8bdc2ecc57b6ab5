/**
 * Simulates two decisions that the real node makes outside the core, from one process's view of the group: whether to
 * follow an announced fork, and how long a peer without an admission in the log may stay connected. It mirrors
 * main/peer/group/member-describer.ts and main/peer/admission/admission-control.ts.
 */
import { type ForkAnnouncement, reactionToFork } from '../fork-policy.ts';
import type { ReplicaStatus } from '../model.ts';
import type { PeerKey, Seq } from '../protocol/types.ts';

/** Time compression relative to the app: no condition in a run lasts longer than a few seconds. */
const TIME_SCALE = 20;

/** After this long with a quorum, the log holds every admission; milliseconds of app time. */
const SETTLED_MS = 5_000;

/** Decides for one process whether it follows an announced fork, and whether its log must hold every admission by now. */
export class ForkDetector {
  /** When a quorum was last found or lost. */
  #since: number;
  #hasQuorum = false;
  /** When the last connection to each peer closed. */
  readonly #disconnectedAt = new Map<PeerKey, number>();
  #announcement: ForkAnnouncement | null = null;

  constructor(now: number) {
    this.#since = now;
  }

  trackQuorum(now: number, hasQuorum: boolean): void {
    if (hasQuorum !== this.#hasQuorum) this.#since = now;
    this.#hasQuorum = hasQuorum;
  }

  onDisconnected(now: number, from: PeerKey): void {
    this.#disconnectedAt.set(from, now * TIME_SCALE);
  }

  onForkAnnouncement(now: number, by: PeerKey, from: Seq): void {
    const heardAt = now * TIME_SCALE;
    this.#announcement = { by, from, since: this.#announcement?.since ?? heardAt, heardAt };
  }

  /** True once the log must hold every admission. */
  isSettled(now: number): boolean {
    return this.#hasQuorum && (now - this.#since) * TIME_SCALE >= SETTLED_MS;
  }

  /** The fork that this host now follows automatically; null if it stays. */
  forkToFollow(now: number, status: () => ReplicaStatus): ForkAnnouncement | null {
    const announcement = this.#announcement;
    if (announcement === null) return null;
    const reaction = reactionToFork(announcement, {
      now: now * TIME_SCALE,
      withoutQuorumSince: this.#hasQuorum ? null : this.#since * TIME_SCALE,
      partedAt: this.#disconnectedAt.get(announcement.by) ?? null,
      status: status(),
    });
    // A simulated user who is asked always stays.
    if (reaction !== 'wait') this.#announcement = null;
    return reaction === 'follow' ? announcement : null;
  }
}
