/** Matches the PINGs of one connection with their PONGs, which arrive in the same order. */
import type { Timer } from '#platform/runtime';

/** A caller that awaits the PONG for the PING with this number. */
interface Probe {
  readonly pingNumber: number;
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
  ping(): void {
    this.#pingsSent++;
    this.#sendPing();
  }

  /**
   * Resolves with the round-trip time in milliseconds, or with null once nothing has arrived for `limitMs`. Other bytes
   * extend the wait but are no answer: after an outage the remote kernel keeps sending what a dead process had queued.
   * `lastReadAt`: the time of the last read.
   */
  probe(limitMs: number, lastReadAt: () => number): Promise<number | null> {
    this.ping();
    const sentAt = performance.now();
    const pingNumber = this.#pingsSent;
    return new Promise((resolve) => {
      let timer: Timer;
      const settle = (isAnswered: boolean): void => {
        clearTimeout(timer);
        this.#probes.delete(probe);
        resolve(isAnswered ? performance.now() - sentAt : null);
      };
      const checkSilence = (): void => {
        const silentMs = performance.now() - Math.max(sentAt, lastReadAt());
        if (silentMs >= limitMs) settle(false);
        else timer = setTimeout(checkSilence, limitMs - silentMs);
      };
      const probe = { pingNumber, settle };
      this.#probes.add(probe);
      checkSilence();
    });
  }

  onPong(): void {
    if (this.#pongsReceived < this.#pingsSent) this.#pongsReceived++;
    for (const { pingNumber, settle } of this.#probes)
      if (pingNumber <= this.#pongsReceived) settle(true);
  }

  /** Fails all pending probes. */
  end(): void {
    for (const { settle } of this.#probes) settle(false);
  }
}
