/** The messages that one browser may not have got. Throttles its pushes, and collapses a batch into its newest message. */
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import type { Timeouts } from '../clock.ts';
import type { PushOutcome } from '../platform/push.ts';

/** Time for a page that is open to confirm a message. */
export const GRACE_MS = 3_000;
/** The least time between two pushes to one browser. It doubles with each failure in a row. */
export const PAUSE_MS = 30_000;
/** A page that stays connected for this many looks has the message, even if this peer sees no confirmation. */
const LOOKS_MAX = 5;
/** A message waits this many looks to be read on another device of the person, or for the end of a catch-up. */
const WAITING_LOOKS = 3;
const TRIES_MAX = 4;
/** Only the newest message is shown; the others stand in for it if it is deleted. */
const QUEUED_MAX = 8;

export interface QueuedMessage {
  readonly id: MessageId;
  readonly author: PeerKey;
  text: string;
  /** Null while it is pending. */
  seq: Seq | null;
}

export interface SubscriberState {
  /** This computer is the one that notifies the browser. */
  readonly isSender: boolean;
  /** To this peer or to one of its peers. */
  readonly isConnected: boolean;
  /** Another device of the same person is online. */
  readonly ringsElsewhere: boolean;
  /** The browser has confirmed the log up to here, or its user has read that far on another device. */
  readonly confirmed: Seq;
  /** Whether the browser's receipt covers a message that was still pending there. */
  readonly holds: (message: QueuedMessage) => boolean;
  /** Newer messages, or the browser's receipt, may still be on their way to this computer. */
  readonly isCatchingUp: boolean;
}

export interface PushQueueHandlers {
  /** Null once nothing may be pushed any more. */
  readonly state: () => SubscriberState | null;
  readonly push: (message: QueuedMessage) => Promise<PushOutcome>;
}

function isFresh({ looks }: { readonly looks: number }): boolean {
  return looks < WAITING_LOOKS;
}

export class PushQueue {
  readonly #handlers: PushQueueHandlers;
  readonly #timeouts: Timeouts;
  #queued: { readonly message: QueuedMessage; looks: number }[] = [];
  /** Also during a push and the pause after it. */
  #isBusy = false;
  #failures = 0;

  constructor(timeouts: Timeouts, handlers: PushQueueHandlers) {
    this.#timeouts = timeouts;
    this.#handlers = handlers;
  }

  add(message: QueuedMessage): void {
    this.#queued = [...this.#queued, { message, looks: 0 }].slice(-QUEUED_MAX);
    if (!this.#isBusy) this.#lookIn(GRACE_MS);
  }

  remove(id: MessageId): void {
    this.#queued = this.#queued.filter(({ message }) => message.id !== id);
  }

  #lookIn(ms: number): void {
    this.#isBusy = true;
    this.#timeouts.after(ms, () => void this.#look());
  }

  async #look(): Promise<void> {
    const state = this.#handlers.state();
    this.#queued = this.#queued.filter(
      ({ looks, message }) =>
        state !== null &&
        (message.seq ?? Infinity) > state.confirmed &&
        !state.holds(message) &&
        looks < LOOKS_MAX,
    );
    const batch = this.#queued;
    const newest = batch.at(-1);
    if (state === null || newest === undefined) {
      this.#isBusy = false;
    } else if (
      state.isConnected ||
      ((state.ringsElsewhere || state.isCatchingUp) && batch.every(isFresh))
    ) {
      // A page that has just been frozen still looks connected.
      for (const one of batch) one.looks += 1;
      this.#lookIn(GRACE_MS);
    } else {
      const outcome = state.isSender ? await this.#handlers.push(newest.message) : 'sent';
      this.#failures = outcome === 'failed' ? (this.#failures + 1) % TRIES_MAX : 0;
      if (this.#failures === 0) this.#queued = this.#queued.filter((one) => !batch.includes(one));
      this.#lookIn(PAUSE_MS * 2 ** this.#failures);
    }
  }
}
