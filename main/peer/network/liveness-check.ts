/**
 * Checks whether a peer whose connection has just closed is still running, by redialling it at once. If the connection
 * is refused the process is gone, and the core may treat that as certain. Any other outcome proves nothing.
 */
import type { Timer } from '#platform/runtime';
import type { PeerId } from '../../../shared/protocol/types.ts';
import type { Address } from '../../util/addresses.ts';
import { STABLE_CONNECTION_MS, LIVENESS_CHECK_MS } from './limits.ts';

/** Redials before giving up: a dying process may still accept connections for a moment. */
const REDIALS_MAX = 8;
/** Consecutive short-lived connections to one process after which a close is reported without a redial. */
const SHORT_LIVED_MAX = 3;

export type RedialOutcome =
  /** Nothing listens there. */
  | 'gone'
  /** Accepted and then closed: by a dying process, or by one whose own redial came first. */
  | 'cut'
  | 'unknown';

export interface LivenessOwner {
  /** How late the network may make the refusal, milliseconds. */
  readonly patienceMs: () => number;
  /** Dials the peer; the owner reports the outcome to {@link LivenessChecks.redialled}. */
  readonly redial: (id: PeerId, address: Address) => void;
  /** The close can be reported now. `shortLivedCount`: consecutive short-lived connections to this process. */
  readonly onResult: (id: PeerId, isGone: boolean, shortLivedCount: number) => void;
}

interface Redial {
  readonly address: Address;
  readonly timer: Timer;
  tries: number;
}

/** Holds back the reports of closed connections until their checks are done. */
export class LivenessChecks {
  readonly #owner: LivenessOwner;
  readonly #running = new Map<PeerId, Redial>();
  readonly #shortLived = new Map<PeerId, { readonly nonce: number; readonly count: number }>();

  constructor(owner: LivenessOwner) {
    this.#owner = owner;
  }

  /** Whether a check of this peer is running. */
  has(id: PeerId): boolean {
    return this.#running.has(id);
  }

  /** Starts a check after a connection that lasted `livedMs`. A null `address` skips the redial. */
  begin(
    { id, nonce }: { readonly id: PeerId; readonly nonce: number },
    livedMs: number,
    address: Address | null,
  ): void {
    const before = this.#shortLived.get(id);
    const inARow = before?.nonce === nonce ? before.count : 0;
    const count = livedMs >= STABLE_CONNECTION_MS ? 0 : inARow + 1;
    this.#shortLived.set(id, { nonce, count });
    if (address === null || count > SHORT_LIVED_MAX) {
      this.#owner.onResult(id, false, count);
      return;
    }
    const timeoutMs = Math.max(LIVENESS_CHECK_MS, this.#owner.patienceMs());
    const timer = setTimeout(() => this.finish(id, false), timeoutMs);
    this.#running.set(id, { address, timer, tries: 1 });
    this.#owner.redial(id, address);
  }

  redialled(id: PeerId, outcome: RedialOutcome): void {
    const redial = this.#running.get(id);
    if (redial === undefined) return;
    if (outcome !== 'cut' || redial.tries >= REDIALS_MAX) {
      this.finish(id, outcome === 'gone');
      return;
    }
    redial.tries++;
    setTimeout(() => {
      if (this.#running.get(id) === redial) this.#owner.redial(id, redial.address);
    }, redial.tries);
  }

  /** Ends the check and reports its result, unless that has happened already. */
  finish(id: PeerId, isGone: boolean): void {
    const redial = this.#running.get(id);
    if (redial === undefined) return;
    clearTimeout(redial.timer);
    this.#running.delete(id);
    this.#owner.onResult(id, isGone, this.#shortLived.get(id)?.count ?? 0);
  }

  /** Cancels all checks without reporting them. */
  stop(): void {
    for (const { timer } of this.#running.values()) clearTimeout(timer);
    this.#running.clear();
  }
}
