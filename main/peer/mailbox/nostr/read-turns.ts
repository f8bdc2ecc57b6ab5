/**
 * Lets the relays whose reads were cut take turns. Only a whole event is progress, and on a slow line that five relays share, none may
 * complete one before the next cut.
 */
import { Alarm } from '../../../util/clock.ts';

/** A relay loses its turn after this long without an event. The largest event takes 6 s at 64 kbit/s. */
const SILENCE_MS = 8_000;
/** After this long the next relay starts in any case, so that one which trickles holds nobody up. */
const TURN_MS_MAX = 60_000;

interface Turn {
  readonly relay: string;
  /** Starts the pages that wait for this turn. */
  readonly starts: (() => void)[];
  pages: number;
}

export class ReadTurns {
  /** The first one is the current turn. */
  readonly #turns: Turn[] = [];
  readonly #silence = new Alarm(() => this.#pass());
  readonly #deadline = new Alarm(() => this.#pass());

  /** Fetches a page in the relay's turn, which lasts until none of its pages is open. `fetch` calls `onEvent` for each event. */
  async run<Result>(
    relay: string,
    fetch: (onEvent: () => void) => Promise<Result>,
  ): Promise<Result> {
    const turn = this.#turns.find((one) => one.relay === relay) ?? { relay, starts: [], pages: 0 };
    if (turn.pages++ === 0) this.#turns.push(turn);
    const isCurrent = (): boolean => this.#turns[0] === turn;
    if (!isCurrent()) await new Promise<void>((start) => void turn.starts.push(start));
    this.#silence.within(SILENCE_MS);
    this.#deadline.within(TURN_MS_MAX);
    const result = await fetch(() => {
      if (!isCurrent()) return;
      this.#silence.clear();
      this.#silence.within(SILENCE_MS);
    });
    if (--turn.pages === 0 && isCurrent()) this.#pass();
    return result;
  }

  #pass(): void {
    this.#silence.clear();
    this.#deadline.clear();
    this.#turns.shift();
    for (const start of this.#turns[0]?.starts ?? []) start();
  }
}
