/** Checks the properties `thief` and `away` (schedule.ts) of one device, on the true time and without the key schedule's constants. */
import { DAY_MS } from '../../util/durations.ts';
import type { SimKeyring } from './keyring.ts';
import type { SimEvent } from './relays.ts';

export const WEEK_MS = 7 * DAY_MS;
const SHUT_AFTER_MS = 3 * WEEK_MS;

export class KeyChecker {
  /** Since then the device has read its mail at least weekly, on a clock that was not set. */
  #regularSince = Infinity;
  #readAt = -Infinity;
  /** The key in its newest stored envelope. Null after a restore, which loses that key. */
  #announced: string | null;
  /** The visits in a row at whose end its newest key was not announced. The second one may erase the announced key. */
  #muteVisits = 0;
  /** The letters that were sealed for `#announced` since its last visit. */
  #waiting: SimEvent[] = [];

  constructor(firstBox: string) {
    this.#announced = firstBox;
  }

  onStored(event: SimEvent, isOwn: boolean): void {
    if (isOwn) this.#announced = event.senderBox;
    else if (event.boxes.some((box) => box === this.#announced)) this.#waiting.push(event);
  }

  onClockSet(): void {
    this.#readAt = -Infinity;
  }

  onRestored(): void {
    [this.#readAt, this.#announced, this.#waiting] = [-Infinity, null, []];
  }

  /** Whether `thief` applies to the device now. */
  isRegular(time: number): boolean {
    return time - this.#readAt <= WEEK_MS && time - this.#regularSince >= SHUT_AFTER_MS;
  }

  /** Call it just before a visit, when the keys are oldest. `firstUses`: see `MailWorld`. */
  leaksOldLetter(keys: SimKeyring, firstUses: ReadonlyMap<string, number>, time: number): boolean {
    return keys.boxes.some((box) => time - (firstUses.get(box) ?? time) > SHUT_AFTER_MS);
  }

  /** Call it just before a visit. */
  missesWaitingLetter(keys: SimKeyring): boolean {
    return this.#muteVisits < 2 && this.#waiting.some((one) => keys.openerOf(one) === undefined);
  }

  onVisitEnded(keys: SimKeyring, startedAt: number, hasReadAll: boolean): void {
    this.#waiting = [];
    this.#muteVisits = keys.current.box === this.#announced ? 0 : this.#muteVisits + 1;
    if (!hasReadAll) return;
    if (startedAt - this.#readAt > WEEK_MS) this.#regularSince = startedAt;
    this.#readAt = startedAt;
  }
}
