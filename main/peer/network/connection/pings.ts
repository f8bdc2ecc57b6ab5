/** PINGs on one link, and who waits for their answers. These come in the order of the PINGs. */
import type { Timer } from '#platform/runtime';

/** Somebody waits for the answer to the PING of this number. */
interface Probe {
  readonly question: number;
  readonly settle: (isAnswered: boolean) => void;
}

export class Probes {
  readonly #sendPing: () => void;
  /** PINGs sent, and PONGs that came. */
  #asked = 0;
  #answered = 0;
  #probes: readonly Probe[] = [];

  constructor(sendPing: () => void) {
    this.#sendPing = sendPing;
  }

  /** Asks for an answer for which nobody waits: it shows that the link carries bytes. */
  ask(): void {
    this.#asked++;
    this.#sendPing();
  }

  /**
   * How long the process at the other end takes to answer, milliseconds, however long that is while other bytes come. Null
   * once none have come for `limitMs`. After an outage a system goes on sending what a process had left when it ended, so
   * other bytes alone prove nothing. `lastReadAt`: when bytes came last.
   */
  probe(limitMs: number, lastReadAt: () => number): Promise<number | null> {
    this.ask();
    const [askedAt, question] = [performance.now(), this.#asked];
    return new Promise((resolve) => {
      let timer: Timer;
      const settle = (isAnswered: boolean): void => {
        clearTimeout(timer);
        this.#probes = this.#probes.filter((each) => each.settle !== settle);
        resolve(isAnswered ? performance.now() - askedAt : null);
      };
      const look = (): void => {
        const silentMs = performance.now() - Math.max(askedAt, lastReadAt());
        if (silentMs >= limitMs) settle(false);
        else timer = setTimeout(look, limitMs - silentMs);
      };
      this.#probes = [...this.#probes, { question, settle }];
      look();
    });
  }

  /** A PONG has come. */
  answer(): void {
    if (this.#answered < this.#asked) this.#answered++;
    for (const { question, settle } of this.#probes) if (question <= this.#answered) settle(true);
  }

  /** No answer comes any more. */
  end(): void {
    for (const { settle } of this.#probes) settle(false);
  }
}
