/**
 * Whether a peer whose link has just ended is still there. It is dialled once more at once: where nothing
 * listens any more the peer is gone, which the core may hear as a certainty. Anything else says nothing.
 */
import type { Timer } from '#platform/runtime';
import type { PeerId } from '../../../shared/protocol/types.ts';
import type { Address } from './addresses.ts';
import { GOOD_LINK_MS, REDIAL_VERDICT_MS } from './limits.ts';

/** A process that died may still accept for a moment: so often it is dialled before we decide. */
const TRIES = 8;
/** Short-lived links in a row to one process before the next end is reported without a redial. */
const SHORT_LINKS_MAX = 3;

/** What one more attempt has found. */
export type Redialled =
  /** Nothing listens there. */
  | 'gone'
  /** Accepted and cut: a process that is just dying, or one whose own redial came first. */
  | 'cut'
  | 'unknown';

/** What verdicts ask and tell their owner. */
export interface VerdictOwner {
  /** Dials a peer whose link has ended; {@link Verdicts.redialled} says how it went. */
  readonly redial: (id: PeerId, address: Address) => void;
  /** The end of the link can be told. `short`: links in a row to this process that hardly lived. */
  readonly decided: (id: PeerId, isGone: boolean, short: number) => void;
}

/** A peer that is dialled once more. */
interface Redial {
  readonly address: Address;
  readonly timer: Timer;
  tries: number;
}

/** The ends of links that are not reported yet. */
export class Verdicts {
  readonly #owner: VerdictOwner;
  readonly #open = new Map<PeerId, Redial>();
  readonly #short = new Map<PeerId, { readonly nonce: number; readonly count: number }>();

  constructor(owner: VerdictOwner) {
    this.#owner = owner;
  }

  /** The end of a link to this peer is not reported yet. */
  has(id: PeerId): boolean {
    return this.#open.has(id);
  }

  /** A link has ended that lived for `livedMs`; `address`: where to look, null for nowhere. */
  begin(
    { id, nonce }: { readonly id: PeerId; readonly nonce: number },
    livedMs: number,
    address: Address | null,
  ): void {
    const before = this.#short.get(id);
    const inARow = before?.nonce === nonce ? before.count : 0;
    const count = livedMs >= GOOD_LINK_MS ? 0 : inARow + 1;
    this.#short.set(id, { nonce, count });
    if (address === null || count > SHORT_LINKS_MAX) {
      this.#owner.decided(id, false, count);
      return;
    }
    const timer = setTimeout(() => this.decide(id, false), REDIAL_VERDICT_MS);
    this.#open.set(id, { address, timer, tries: 1 });
    this.#owner.redial(id, address);
  }

  /** How the redial went. */
  redialled(id: PeerId, found: Redialled): void {
    const redial = this.#open.get(id);
    if (redial === undefined) return;
    if (found !== 'cut' || redial.tries >= TRIES) {
      this.decide(id, found === 'gone');
      return;
    }
    redial.tries++;
    setTimeout(() => {
      if (this.#open.get(id) === redial) this.#owner.redial(id, redial.address);
    }, redial.tries);
  }

  /** Reports the end of a link, unless that was done. */
  decide(id: PeerId, isGone: boolean): void {
    const redial = this.#open.get(id);
    if (redial === undefined) return;
    clearTimeout(redial.timer);
    this.#open.delete(id);
    this.#owner.decided(id, isGone, this.#short.get(id)?.count ?? 0);
  }

  /** Nothing is reported any more. */
  stop(): void {
    for (const { timer } of this.#open.values()) clearTimeout(timer);
    this.#open.clear();
  }
}
