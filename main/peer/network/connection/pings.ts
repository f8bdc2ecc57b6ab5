/** Matches the PINGs of one connection with their PONGs, which arrive in the same order. */
import type { Timer } from '#platform/runtime';

/** A caller that awaits the PONG for the PING with this number. */
interface Probe {
  readonly question: number;
  readonly settle: (isAnswered: boolean) => void;
}

export class PingTracker {
  readonly #sendPing: () => void;
  /** The nth PONG answers the nth PING. */
  #pingsSent = 0;
  #pongsReceived = 0;
  readonly #probes = new Set<Probe>();

  constructor(sendPing: () => void) {
    this.#sendPing = sendPing;
  }

  /** Sends a keep-alive PING, whose PONG is not awaited. */
  ask(): void {
    this.#pingsSent++;
    this.#sendPing();
  }

  /**
   * Resolves with the round-trip time in milliseconds, or with null once nothing has arrived for `limitMs`. Other bytes
   * extend the wait but are no answer: after an outage the remote kernel keeps sending what a dead process had queued.
   * `lastReadAt`: the time of the last read.
   */
  probe(limitMs: number, lastReadAt: () => number): Promise<number | null> {
    this.ask();
    const [askedAt, question] = [performance.now(), this.#pingsSent];
    return new Promise((resolve) => {
      let timer: Timer;
      const settle = (isAnswered: boolean): void => {
        clearTimeout(timer);
        this.#probes.delete(probe);
        resolve(isAnswered ? performance.now() - askedAt : null);
      };
      const checkSilence = (): void => {
        const silentMs = performance.now() - Math.max(askedAt, lastReadAt());
        if (silentMs >= limitMs) settle(false);
        else timer = setTimeout(checkSilence, limitMs - silentMs);
      };
      const probe = { question, settle };
      this.#probes.add(probe);
      checkSilence();
    });
  }

  /** Call for each PONG. */
  answer(): void {
    if (this.#pongsReceived < this.#pingsSent) this.#pongsReceived++;
    for (const { question, settle } of this.#probes)
      if (question <= this.#pongsReceived) settle(true);
  }

  /** Fails all pending probes. */
  end(): void {
    for (const { settle } of this.#probes) settle(false);
  }
}
