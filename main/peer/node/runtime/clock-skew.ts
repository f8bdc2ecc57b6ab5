/**
 * Compares this computer's clock with those of others, which they tell when a link comes up. One of them alone may be the
 * wrong one, so two have to agree. A wrong clock ends invites for the wrong people, and shows wrong times.
 */
import type { NodeError, PeerKey } from '../../../../shared/model.ts';
import type { Clocks } from '../../../../shared/view/written-at.ts';

/** Nobody notices less, milliseconds. */
const ODD_MS = 5 * 60_000;
/** Two clocks that differ by less than this agree, milliseconds. */
const AGREE_MS = 60_000;

/** A member's clock that is ahead of this computer's. */
interface FastClock {
  readonly who: PeerKey;
  readonly aheadMs: number;
}

export class ClockSkew {
  /** How far the clocks of others are ahead of this one, milliseconds. */
  readonly #ahead = new Map<PeerKey, number>();
  /** Those of them that say whether this one is wrong. */
  readonly #counted = new Set<PeerKey>();
  /** Those who are here, and whose clocks count once they are no newcomers any more. */
  readonly #newcomers = new Set<PeerKey>();
  #isTold = false;
  /** The clock that is compared, less one that nobody can set. */
  #offset: number | null = null;

  /**
   * Takes the time of another computer, which counts unless anybody could have sent it. Returns how far this one's clock is
   * behind, milliseconds, if that has just turned out to be much; else null. It is told once until the clocks agree again.
   */
  note(who: PeerKey, theirs: number, own: number, counts = true): number | null {
    const ahead = theirs - own;
    this.#ahead.set(who, ahead);
    if (!counts) {
      this.#newcomers.add(who);
      return null;
    }
    this.#newcomers.delete(who);
    this.#counted.add(who);
    const isFine = Math.abs(ahead) < ODD_MS;
    if (isFine) this.#isTold = false;
    if (isFine || this.#isTold || !this.#isCommon(ahead)) return null;
    this.#isTold = true;
    return ahead;
  }

  /** Counts the clocks of those who were newcomers when they told them; returns the same as `note`. */
  count(isNewcomer: (who: PeerKey) => boolean): number | null {
    const members = [...this.#newcomers].filter((who) => !isNewcomer(who));
    const behind = members.map((who) => this.note(who, this.#ahead.get(who) ?? 0, 0));
    return behind.find((ms) => ms !== null) ?? null;
  }

  /** Somebody is gone. What a member has written may still come. */
  forget(who: PeerKey): void {
    this.#newcomers.delete(who);
    if (!this.#counted.delete(who)) this.#ahead.delete(who);
  }

  /**
   * True if somebody has set this computer's clock, or it has slept, since this was asked last. `steady`: a clock that
   * nobody can set. What is known of other clocks does not hold then.
   */
  hasJumped(own: number, steady: number): boolean {
    const offset = own - steady;
    const jump = Math.abs(offset - (this.#offset ?? offset));
    if (this.#offset === null || jump >= AGREE_MS) this.#offset = offset;
    if (jump < AGREE_MS) return false;
    this.#ahead.clear();
    this.#counted.clear();
    this.#newcomers.clear();
    return true;
  }

  /** The clocks of all who were heard. This computer's is the right one, unless others agree that it is not. */
  all(self: PeerKey, own: number): Clocks {
    const counted = [...this.#counted].map((who) => this.#ahead.get(who) ?? 0);
    const right = counted.find((ahead) => this.#isCommon(ahead)) ?? 0;
    const ahead = [...this.#ahead, [self, 0] as const].map(([who, theirs]) => {
      const wrong = theirs - right;
      return [who, Math.abs(wrong) < AGREE_MS ? 0 : wrong] as const;
    });
    return { now: own + right, ahead: Object.fromEntries(ahead) };
  }

  /** The member whose clock is furthest ahead, also if they have left since; null if none is noticeably ahead. */
  fastest(): FastClock | null {
    let fastest: FastClock | null = null;
    for (const [who, aheadMs] of this.#ahead) {
      if (this.#newcomers.has(who) || aheadMs < (fastest?.aheadMs ?? ODD_MS)) continue;
      fastest = { who, aheadMs };
    }
    return fastest;
  }

  /** Whether most clocks that count are ahead by so much, and two at least. */
  #isCommon(ahead: number): boolean {
    const agreeing = [...this.#counted].filter(
      (who) => Math.abs((this.#ahead.get(who) ?? 0) - ahead) < AGREE_MS,
    );
    return agreeing.length >= 2 && agreeing.length > this.#counted.size / 2;
  }
}

/** This computer's clock is behind by so much; ahead if that is negative. */
export function wrongClock(behindMs: number): NodeError {
  const message = `The clock of this computer is ${durationOf(behindMs)} ${behindMs > 0 ? 'behind' : 'ahead of'} those of the others. Set its date and time.`;
  return { code: 'CLOCK', message, fatal: false };
}

/** One member is enough for this warning: which of the two clocks is wrong, nobody can tell here. */
export function inviteIsOverFor(name: string, aheadMs: number): NodeError {
  const message =
    `The clock of this computer is ${durationOf(aheadMs)} behind that of ${name}, by which your invite has expired already. ` +
    'Check date and time on both computers, then make a new invite.';
  return { code: 'CLOCK', message, fatal: false, about: name };
}

function durationOf(ms: number): string {
  const minutes = Math.round(Math.abs(ms) / 60_000);
  return minutes < 180 ? `${minutes} minutes` : `${Math.round(minutes / 60)} hours`;
}
