/** Ends a run whose program keeps the judge busy while hardly any simulated time passes. */
import type { JudgeEvent } from './lines.ts';
import { excerpt, quoted } from './wording.ts';

/** Five peers that all beat every 10 ms, and acknowledge each beat, need 4,500 events and 4,000 messages a second. */
const PER_SECOND_MAX = 20_000;

export class FloodGuard {
  #second = 0;
  /** The events of that simulated second. */
  #events: JudgeEvent[] = [];
  #sentBefore = 0;

  /** Counts an event; `sent` counts the run's messages. Returns what the program has done wrong, or null. */
  track(event: JudgeEvent, sent: number): string | null {
    const isFlooded = sent - this.#sentBefore > PER_SECOND_MAX;
    const second = Math.floor(event.now / 1_000);
    if (!isFlooded && second !== this.#second)
      [this.#second, this.#events, this.#sentBefore] = [second, [], sent];
    if (this.#events.push(event) <= PER_SECOND_MAX && !isFlooded) return null;
    const limit = `the limit is ${PER_SECOND_MAX.toLocaleString('en')} events in one simulated second`;
    const names = this.#events.flatMap((one) => (one.event === 'timer' ? [one.name] : []));
    const types = this.#events.flatMap((one) =>
      one.event === 'message' ? [JSON.stringify(one.body['type'] ?? '')] : [],
    );
    if (names.length > types.length)
      return `has caused a flood of timers: ${limit}.\nIt probably sets the timer ${quoted(mostFrequent(names))} again and again to 0 ms, so that no time passes. A timer counts milliseconds from now.`;
    const most = types.length === 0 ? '' : ` Most have the type ${excerpt(mostFrequent(types))}.`;
    return `has sent a flood of messages: ${limit}.${most}\nLook for a message that is answered with more of its kind, and for a timer that is too short: it counts milliseconds.`;
  }
}

function mostFrequent(names: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? '';
}
