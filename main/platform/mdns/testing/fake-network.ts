/** Networks without sockets: computers with chosen addresses, and strangers who hear and say what they like. */
import type { Air, Listener } from '../mdns-socket.ts';

/** One network. */
export class TestAir {
  /** Everything that was said here, with the place it came from. */
  readonly said: { readonly datagram: Uint8Array; readonly from: string }[] = [];
  readonly #listeners = new Map<string, Listener>();
  /** Where everybody has gone. */
  #next: TestAir | null = null;

  /** For a computer with this address. */
  opener(host: string): (listener: Listener) => Air {
    return (listener) => {
      this.#enter(host, listener);
      return {
        say: (write) => this.say(write(host), host),
        close: () => this.#leave(host),
      };
    };
  }

  /** Everybody but the one who says it hears it, a moment later. */
  say(datagram: Uint8Array, from: string): void {
    if (this.#next !== null) {
      this.#next.say(datagram, from);
      return;
    }
    this.said.push({ datagram, from });
    queueMicrotask(() => {
      for (const [host, { heard }] of this.#listeners) if (host !== from) heard(datagram, from);
    });
  }

  /** All computers of this network are in another one from now on, with the same addresses. */
  moveTo(next: TestAir): void {
    this.#next = next;
    for (const [host, listener] of this.#listeners) next.#enter(host, listener);
    this.#listeners.clear();
  }

  #enter(host: string, listener: Listener): void {
    this.#listeners.set(host, listener);
    listener.tuned();
  }

  #leave(host: string): void {
    this.#listeners.delete(host);
    if (this.#next !== null) this.#next.#leave(host);
  }
}
