/**
 * Tests whether a relay stores an event from an unknown key. It reads the event back on a new socket, because some relays serve an event
 * only to its writer.
 */
import { crypto } from '#platform/crypto';
import type { ServerProbe } from '../../../../shared/status/mailbox.ts';
import { Alarm, monotonicNow } from '../../../util/clock.ts';
import { eventOf, randomSigner, STORED_KIND } from './event.ts';
import type { RelayConnection } from './relay-connection.ts';
import { RelaySession } from './relay-session.ts';
import type { RelayEndpoint } from './relay-socket.ts';
import { relayRefusalOf } from './reply.ts';
import type { WriteFault } from './write-limiter.ts';

/** Two sockets, a write and a read, each with as much again to spare. */
const ROUND_TRIPS = 8;
const CONTENT_BYTES = 1_024;

type Outcome = Omit<ServerProbe, 'url'>;

export class Prober {
  readonly #relay: RelayConnection;
  #session: RelaySession | null = null;
  #isCancelled = false;

  constructor(relay: RelayConnection) {
    this.#relay = relay;
  }

  async run(): Promise<ServerProbe> {
    const { endpoint, url } = this.#relay;
    if (endpoint === null) return { url, result: 'forbidden' };
    const { timing } = endpoint;
    const start = monotonicNow();
    const checkDeadline = (): void => {
      const silenceMs = timing.roundTripMs === 0 ? timing.grownSilenceMs : timing.silenceMs;
      const at = start + Math.max(silenceMs, ROUND_TRIPS * timing.roundTripMs);
      if (monotonicNow() < at) return deadline.set(at);
      this.#session?.timeOut();
      this.cancel();
    };
    const deadline = new Alarm(checkDeadline);
    checkDeadline();
    try {
      return { url, ...(await this.#writeAndRead(endpoint)) };
    } finally {
      deadline.clear();
      this.cancel();
    }
  }

  cancel(): void {
    this.#isCancelled = true;
    this.#session?.close();
  }

  async #writeAndRead(endpoint: RelayEndpoint): Promise<Outcome> {
    const { lastStored, limiter } = this.#relay;
    if (limiter.tokens < 1) {
      if (limiter.fault !== null) return outcomeOf(limiter.fault);
      // The app's own rate limit is no fault of the relay, so the last stored event is read back instead of posting a probe event.
      return lastStored === null
        ? { result: 'refusing', detail: 'rate-limit' }
        : this.#read(endpoint, lastStored);
    }
    limiter.take();
    const session = await this.#open(endpoint);
    if (session === null) {
      limiter.refund();
      return this.#failure();
    }
    const signer = randomSigner();
    const event = eventOf(
      { signer, tag: null, content: crypto.randomFill(new Uint8Array(CONTENT_BYTES)) },
      STORED_KIND,
    );
    const answer = await session.publish(event, signer);
    if (answer === null) return this.#failure();
    if (!answer.isAccepted)
      return this.#report({ state: 'refusing', detail: relayRefusalOf(answer.reason) });
    return this.#read(endpoint, event.id);
  }

  async #read(endpoint: RelayEndpoint, id: string): Promise<Outcome> {
    const session = await this.#open(endpoint);
    if (session === null) return this.#failure();
    const isStored = await session.readBack(id);
    if (isStored === true) {
      this.#relay.lastStored = id;
      return this.#report(null);
    }
    if (session.end === 'unreadable')
      return this.#report({ state: 'refusing', detail: 'restricted' });
    return isStored === false ? this.#report({ state: 'dropping' }) : this.#failure();
  }

  async #open(endpoint: RelayEndpoint): Promise<RelaySession | null> {
    if (this.#isCancelled) return null;
    this.#session?.close();
    const session = new RelaySession(endpoint);
    this.#session = session;
    return (await session.opening) ? session : null;
  }

  #failure(): Outcome {
    return { result: this.#session?.end === 'forbidden' ? 'forbidden' : 'unreachable' };
  }

  #report(fault: WriteFault | null): Outcome {
    this.#relay.reportWrite(fault);
    return fault === null ? { result: 'keeps' } : outcomeOf(fault);
  }
}

function outcomeOf({ state, ...rest }: WriteFault): Outcome {
  return { result: state, ...rest };
}
