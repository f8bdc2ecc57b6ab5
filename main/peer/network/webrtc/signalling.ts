/**
 * WebRTC signalling: delivers a browser's offer to a member's computer, and the answer back. Each is one complete SDP: there is no
 * trickle ICE.
 */

export interface OutgoingOffer {
  /** Called at most once, when the offer can be sent. Null cancels it. */
  readonly createSdp: () => Promise<string | null>;
  /** The number of failed offers since the last connection. It selects the computer that answers first. */
  readonly attempt: number;
  readonly signal: AbortSignal;
}

export interface IncomingOffer {
  readonly sdp: string;
  /** The rate-limit key: the offering member, or one key that all guests share. */
  readonly source: string;
}

/** Resolves with the answer; null refuses the offer. */
export type OfferHandler = (offer: IncomingOffer) => Promise<string | null>;

export interface Signalling {
  /** Whether a member's computer could answer an offer. */
  readonly canOffer: boolean;
  /** A counter that increases whenever connecting has become more useful or more likely to succeed, e.g. when a member sends a message. */
  readonly demand: number;
  /** Resolves with the first answer; with null if none comes in time. */
  readonly exchange: (offer: OutgoingOffer) => Promise<string | null>;
  /** Null stops answering. */
  readonly setAnswerer: (answerer: OfferHandler | null) => void;
}

/**
 * Forwards to the mailbox's `Signalling` while one is plugged in. The transport holds this slot, because the transport and the
 * mailbox start and stop independently.
 */
export class SignallingSlot implements Signalling {
  #current: Signalling | null = null;
  #answerer: OfferHandler | null = null;

  get canOffer(): boolean {
    return this.#current?.canOffer === true;
  }

  get demand(): number {
    return this.#current?.demand ?? 0;
  }

  exchange(offer: OutgoingOffer): Promise<string | null> {
    return this.#current?.exchange(offer) ?? Promise.resolve(null);
  }

  setAnswerer(answerer: OfferHandler | null): void {
    this.#answerer = answerer;
    this.#current?.setAnswerer(answerer);
  }

  plug(signalling: Signalling | null): void {
    this.#current = signalling;
    signalling?.setAnswerer(this.#answerer);
  }
}
