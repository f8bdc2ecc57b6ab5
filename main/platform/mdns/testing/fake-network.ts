/**
 * A fake multicast network without sockets, in which a test chooses the hosts' addresses and can eavesdrop and inject
 * datagrams.
 */
import type { MulticastSocket, MulticastListener } from '../mdns-socket.ts';

export class FakeMulticastNetwork {
  /** All datagrams that were sent here, with their senders. */
  readonly payload: { readonly datagram: Uint8Array; readonly from: string }[] = [];
  readonly #listeners = new Map<string, MulticastListener>();
  /** The network that all hosts have moved to. */
  #next: FakeMulticastNetwork | null = null;

  /** A socket factory for the host with this address. */
  opener(host: string): (listener: MulticastListener) => MulticastSocket {
    return (listener) => {
      this.#enter(host, listener);
      return {
        send: (write) => this.say(write(host), host),
        close: () => this.#leave(host),
      };
    };
  }

  /** Delivers to all hosts but the sender, asynchronously. */
  say(datagram: Uint8Array, from: string): void {
    if (this.#next !== null) {
      this.#next.say(datagram, from);
      return;
    }
    this.payload.push({ datagram, from });
    queueMicrotask(() => {
      for (const [host, { received: heard }] of this.#listeners)
        if (host !== from) heard(datagram, from);
    });
  }

  /** Moves all hosts to another network, with the same addresses. */
  moveTo(next: FakeMulticastNetwork): void {
    this.#next = next;
    for (const [host, listener] of this.#listeners) next.#enter(host, listener);
    this.#listeners.clear();
  }

  #enter(host: string, listener: MulticastListener): void {
    this.#listeners.set(host, listener);
    listener.ready();
  }

  #leave(host: string): void {
    this.#listeners.delete(host);
    if (this.#next !== null) this.#next.#leave(host);
  }
}
