/**
 * Detects clock skew from the times that peers send when they connect. The local clock counts as wrong only if at least
 * two others agree. Skew makes invites expire at the wrong moment, and timestamps wrong.
 */
import type { PeerError, PeerKey } from '../../../shared/model.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';

/** Smaller skew is not reported. */
const SKEW_MIN_MS = 5 * 60_000;
/** Two clocks that differ by less than this agree. */
const CLOCK_TOLERANCE_MS = 60_000;

/** A member's clock that is ahead of this computer's. */
interface FastClock {
  readonly who: PeerKey;
  readonly aheadMs: number;
}

export class ClockSkew {
  /** Each peer's offset from the local clock, milliseconds. */
  readonly #offsetsMs = new Map<PeerKey, number>();
  /** The connected peers whose offsets count when deciding whether the local clock is wrong. */
  readonly #connectedVoters = new Set<PeerKey>();
  /** Connected peers whose offsets will count once they are voters. */
  readonly #nonVoters = new Set<PeerKey>();
  #isReported = false;
  /** Wall clock minus monotonic clock. */
  #wallMinusMonotonicMs: number | null = null;

  /**
   * Records a peer's wall-clock time. It does not count towards the majority unless the peer has been a voter. Returns how far the local
   * clock is behind, milliseconds, if it has just been found wrong; otherwise null. That is reported once, until the clocks agree again.
   */
  addSample(
    device: PeerKey,
    remoteWallMs: number,
    localWallMs: number,
    wasEverVoter = true,
  ): number | null {
    const ahead = remoteWallMs - localWallMs;
    this.#offsetsMs.set(device, ahead);
    if (!wasEverVoter) {
      this.#nonVoters.add(device);
      return null;
    }
    this.#nonVoters.delete(device);
    this.#connectedVoters.add(device);
    const isInSync = Math.abs(ahead) < SKEW_MIN_MS;
    if (isInSync) this.#isReported = false;
    if (isInSync || this.#isReported || !this.#isMajorityOffset(ahead)) return null;
    this.#isReported = true;
    return ahead;
  }

  /** Starts counting the offsets of peers that have become voters. Returns the same as `addSample`. */
  includeNewVoters(isKnownNeverToHaveVoted: (device: PeerKey) => boolean): number | null {
    const newVoters = [...this.#nonVoters].filter((device) => !isKnownNeverToHaveVoted(device));
    const behind = newVoters.map((device) =>
      this.addSample(device, this.#offsetsMs.get(device) ?? 0, 0),
    );
    return behind.find((ms) => ms !== null) ?? null;
  }

  /** Call when a peer disconnects. A voter's offset leaves the majority vote, but is kept because its messages may still arrive. */
  forget(device: PeerKey): void {
    this.#nonVoters.delete(device);
    if (!this.#connectedVoters.delete(device)) this.#offsetsMs.delete(device);
  }

  /**
   * Whether the wall clock has jumped against the monotonic clock since the last call, by an adjustment or a suspend. A jump
   * discards all offsets.
   */
  hasJumped(localWallMs: number, monotonicMs: number): boolean {
    const offset = localWallMs - monotonicMs;
    const jump = Math.abs(offset - (this.#wallMinusMonotonicMs ?? offset));
    if (this.#wallMinusMonotonicMs === null || jump >= CLOCK_TOLERANCE_MS)
      this.#wallMinusMonotonicMs = offset;
    if (jump < CLOCK_TOLERANCE_MS) return false;
    this.#offsetsMs.clear();
    this.#connectedVoters.clear();
    this.#nonVoters.clear();
    return true;
  }

  /**
   * The reference time, and each known peer's offset from it. The reference is the local clock, unless a majority of the counted
   * clocks agrees on another time.
   */
  all(self: PeerKey, localWallMs: number): Clocks {
    const counted = [...this.#connectedVoters].map((device) => this.#offsetsMs.get(device) ?? 0);
    const referenceOffset = counted.find((ahead) => this.#isMajorityOffset(ahead)) ?? 0;
    const ahead = [...this.#offsetsMs, [self, 0] as const].map(([device, offsetMs]) => {
      const skew = offsetMs - referenceOffset;
      return [device, Math.abs(skew) < CLOCK_TOLERANCE_MS ? 0 : skew] as const;
    });
    return { now: localWallMs + referenceOffset, ahead: Object.fromEntries(ahead) };
  }

  /** The member whose clock is furthest ahead, connected or not; null if none is noticeably ahead. */
  fastest(): FastClock | null {
    let fastest: FastClock | null = null;
    for (const [who, aheadMs] of this.#offsetsMs) {
      if (this.#nonVoters.has(who) || aheadMs < (fastest?.aheadMs ?? SKEW_MIN_MS)) continue;
      fastest = { who, aheadMs };
    }
    return fastest;
  }

  /** Whether a majority of the counted clocks, and at least two, have this offset. */
  #isMajorityOffset(ahead: number): boolean {
    const agreeing = [...this.#connectedVoters].filter(
      (device) => Math.abs((this.#offsetsMs.get(device) ?? 0) - ahead) < CLOCK_TOLERANCE_MS,
    );
    return agreeing.length >= 2 && agreeing.length > this.#connectedVoters.size / 2;
  }
}

/** A negative `behindMs` means that the local clock is ahead. */
export function clockSkewError(behindMs: number): PeerError {
  const message = `The clock of this computer is ${durationOf(behindMs)} ${behindMs > 0 ? 'behind' : 'ahead of'} those of the others. Set its date and time.`;
  return { code: 'CLOCK', message, fatal: false };
}

/** A single member's clock is enough to trigger this warning, so it does not say whose clock is wrong. */
export function inviteExpiredBySkew(name: string, aheadMs: number): PeerError {
  const message =
    `The clock of this computer is ${durationOf(aheadMs)} behind that of ${name}, by which your invite has expired already. ` +
    'Check date and time on both computers, then make a new invite.';
  return { code: 'CLOCK', message, fatal: false, about: name };
}

function durationOf(ms: number): string {
  const minutes = Math.round(Math.abs(ms) / 60_000);
  return minutes < 180 ? `${minutes} minutes` : `${Math.round(minutes / 60)} hours`;
}
