/**
 * The alerts that no letter claims: an admission, and news of a direct chat or an invitation. Their owners repeat them for as long as they
 * are due, also after a restart. Each has a name, which is stored once its push service has answered, so that it rings once.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import type { ClaimState } from '../../../shared/push/claim-ledger.ts';
import type { PushAlert } from '../../../shared/push/push-scheduler.ts';
import { shortIdOf } from '../../../shared/push/section.ts';
import { hexOf } from '../../util/bytes.ts';

const ANNOUNCED_MAX = 256;

export class Announcements {
  readonly #state: ClaimState;
  /** This run has taken these on. */
  readonly #begun = new Set<number>();
  readonly #names = new WeakMap<PushAlert, number>();

  /** Changes `state` in place, which the host persists. */
  constructor(state: ClaimState) {
    this.#state = state;
  }

  /** False if an alert of this name has rung, or is under way. */
  begin(name: string, alert: PushAlert): boolean {
    const hash = shortIdOf(hexOf(sha256(encodeUtf8(name))));
    if (this.#begun.has(hash) || this.#state.announced?.includes(hash) === true) return false;
    this.#begun.add(hash);
    this.#names.set(alert, hash);
    return true;
  }

  onAnswered(alerts: readonly PushAlert[]): void {
    const hashes = alerts.flatMap((alert) => this.#names.get(alert) ?? []);
    if (hashes.length > 0)
      this.#state.announced = [...(this.#state.announced ?? []), ...hashes].slice(-ANNOUNCED_MAX);
  }
}
