/** Refreshes the status on screen: periodically, and shortly after new entries, which change counts without an event. */
import type { SharedTimer } from '../../peer/network/shared-timer.ts';
import { Alarm } from '../../util/clock.ts';

/** Delay between new entries and the refresh. */
const SOON_MS = 50;

export class StatusPoller {
  readonly #ticks: Pick<SharedTimer, 'add'>;
  readonly #refresh: () => void;
  #unsubscribe: (() => void) | null = null;
  readonly #soon = new Alarm(() => this.#poll());

  constructor(ticks: Pick<SharedTimer, 'add'>, refresh: () => void) {
    this.#ticks = ticks;
    this.#refresh = refresh;
  }

  /** Refreshes now, and then on every tick. */
  start(): void {
    this.stop();
    this.#poll();
    this.#unsubscribe = this.#ticks.add(() => this.#poll());
  }

  /** Does nothing while the poller is stopped. */
  pollSoon(): void {
    if (this.#unsubscribe !== null) this.#soon.within(SOON_MS);
  }

  stop(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = null;
    this.#soon.clear();
  }

  #poll(): void {
    this.#soon.clear();
    this.#refresh();
  }
}
