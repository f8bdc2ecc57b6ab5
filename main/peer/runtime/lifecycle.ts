/**
 * The lifecycle state of a peer and its event stream to the host. Any component may read the state, emit an event or report
 * a fatal error here. shutdown.ts does the teardown that follows.
 */
import type { PeerError } from '../../../shared/model.ts';
import { Timeouts } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { Logger } from '../../util/logger.ts';
import type { Rollback } from '../data-folder/rejoin.ts';
import type { PeerEvent } from '../peer-event.ts';

export interface LifecycleOwner {
  readonly guard: Guard;
  readonly onEvent: (event: PeerEvent) => void;
  /** A fatal error was emitted: the peer must close. */
  readonly close: () => void;
  /** An admin has removed this peer. */
  readonly stopAsExcluded: () => void;
}

/** A peer never leaves a state, and can be in several at once. */
type LifecycleState = 'read-only' | 'stopping' | 'closing' | 'silenced';

export class Lifecycle {
  /** Cancelled when the peer closes. */
  readonly timeouts: Timeouts;
  readonly #owner: LifecycleOwner;
  readonly #logger: Logger;
  #startError: PeerError | null = null;
  readonly #entered = new Set<LifecycleState>();
  #rollback: Rollback | null = null;

  constructor(logger: Logger, owner: LifecycleOwner) {
    this.#logger = logger;
    this.#owner = owner;
    this.timeouts = new Timeouts(owner.guard);
  }

  /** The peer stays open for reading only, as after its removal from the group. */
  get isReadOnly(): boolean {
    return this.#entered.has('read-only');
  }

  /** The peer accepts no new messages from its user. */
  get rejectsCommands(): boolean {
    return this.#entered.has('stopping') || this.isClosing || this.isReadOnly;
  }

  get isClosing(): boolean {
    return this.#entered.has('closing');
  }

  /** The peer is closing, or its store failed during startup. */
  get isClosingOrFailed(): boolean {
    return this.isClosing || this.#startError !== null;
  }

  get startError(): PeerError | null {
    return this.#startError;
  }

  /** Null unless a member has detected a rollback of this peer's data. */
  get rollback(): Rollback | null {
    return this.#rollback;
  }

  enter(state: LifecycleState): void {
    this.#entered.add(state);
    if (state === 'closing') this.timeouts.close();
  }

  /** Emits an event. Errors are dropped once the peer is closing, because callers treat the last error as the cause of the close. */
  readonly emit = (event: PeerEvent): void => {
    if (event.kind === 'error' && this.isClosing) return;
    if (!this.#entered.has('silenced')) this.#owner.guard(() => this.#owner.onEvent(event));
  };

  /** Emits a fatal error and closes the peer. */
  fail(error: PeerError): void {
    if (this.isClosing) return;
    this.#logger.error('peer-failed', { code: error.code, why: error.message });
    this.emit({ kind: 'error', error });
    this.#owner.close();
  }

  failStart(error: PeerError): void {
    this.#startError ??= error;
  }

  /**
   * A member has seen a higher promise from this peer than its data folder holds. The peer closes, and its host reopens it
   * (main/peer/data-folder/rejoin.ts).
   */
  failAsRolledBack(error: PeerError, rollback: Rollback): void {
    if (this.isClosing) return;
    this.#rollback = rollback;
    this.emit({ kind: 'error', error });
    this.#owner.close();
  }

  stopAsExcluded(): void {
    this.#owner.stopAsExcluded();
  }
}
