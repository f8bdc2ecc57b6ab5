/** Ends a run whose program keeps the judge busy while hardly any simulated time passes. */
import type { JudgeEvent } from './lines.ts';
import { quoted } from './wording.ts';

/** Five peers that all beat every 10 ms, and acknowledge each beat, need 4,500 events and 4,000 messages a second. */
const PER_SECOND_MAX = 20_000;

export class FloodGuard {
  #second = 0;
  #events = 0;
  #timers = 0;
  #sentBefore = 0;

  /** Counts an event; `sent` counts the run's messages. Returns what the program has done wrong, or null. */
  track(event: JudgeEvent, sent: number): string | null {
    const limit = PER_SECOND_MAX.toLocaleString('en');
    const isFlooded = sent - this.#sentBefore > PER_SECOND_MAX;
    const second = Math.floor(event.now / 1_000);
    if (!isFlooded && second !== this.#second) {
      [this.#second, this.#events, this.#timers, this.#sentBefore] = [second, 0, 0, sent];
    }
    this.#events += 1;
    if (event.event === 'timer') this.#timers += 1;
    if (!isFlooded && this.#events <= PER_SECOND_MAX) return null;
    if (isFlooded || this.#timers < this.#events / 2)
      return `has sent a flood of messages: the limit is ${limit} events in one simulated second.\nLook for a message that is answered with more of its kind, such as an ELECTION that always starts a new election.`;
    const timer = event.event === 'timer' ? `the timer ${quoted(event.name)}` : 'a timer';
    return `has caused a flood of timers: the limit is ${limit} events in one simulated second.\nIt probably sets ${timer} again and again to 0 ms, so that no time passes. A timer counts milliseconds from now.`;
  }
}
