/**
 * The life of a peer, from its start to its end: it leaves its group, is closed, fails, or goes on for reading only after
 * an admin has removed it. Nothing is told of a peer that is closed.
 */
import type { NodeError, NodeEvent } from '../../../../shared/model.ts';
import { type Epoch, EPOCH_ZERO } from '../../../../shared/protocol/types.ts';
import { DEPARTURE } from '../../../../shared/record/record.ts';
import { err, type Result } from '../../../../shared/result.ts';
import { NOT_READY } from '../commands/outbox.ts';
import { rejoinWithNewId } from '../membership/rejoin.ts';
import type { Parts } from '../parts.ts';

/** How long a leave may wait for the group, milliseconds; closing takes the rest of three seconds. */
const LEAVE_MS = 2_300;

const UNKNOWN: NodeError = {
  code: 'NOT_READY',
  message: 'This peer ended before it knew that the message was stored. It may still be sent.',
  fatal: false,
};

/** Whether this peer will come back. */
export type Leaving = 'for-now' | 'for-good';

type Needs = Pick<
  Parts,
  | 'core'
  | 'door'
  | 'facts'
  | 'files'
  | 'identity'
  | 'options'
  | 'own'
  | 'ownLinks'
  | 'status'
  | 'store'
>;

export class Lifecycle {
  readonly #peer: Needs;
  readonly #onEvent: (event: NodeEvent) => void;
  #hasBegun = false;
  #failedAtStart: NodeError | null = null;
  #isRemoved = false;
  #hasLeft: (() => void) | null = null;
  #leaving: Promise<void> | null = null;
  #closing: Promise<void> | null = null;
  #isClosed = false;
  /** Of the member who has refused this peer, because its data are an old copy. */
  #heardPromise: Epoch | null = null;

  constructor(peer: Needs, onEvent: (event: NodeEvent) => void) {
    this.#peer = peer;
    this.#onEvent = onEvent;
  }

  /** An admin has removed this peer: it neither says nor hears anything any more, and stays open for reading. */
  get isRemoved(): boolean {
    return this.#isRemoved;
  }

  /** Its user can say nothing more. */
  get isEnding(): boolean {
    return this.#leaving !== null || this.#closing !== null || this.#isRemoved;
  }

  /** It closes, or its store failed while it was starting. */
  get isOver(): boolean {
    return this.#closing !== null || this.#failedAtStart !== null;
  }

  /** Takes what has come of the start. If that failed, closes this peer and tells nothing more. */
  async begun(outcome: Result<null, NodeError>): Promise<Result<null, NodeError>> {
    const failure = this.#failedAtStart ?? (outcome.ok ? null : outcome.error);
    this.#hasBegun = true;
    if (failure === null) return outcome;
    this.#isClosed = true;
    await this.close();
    return err(failure);
  }

  /** The error that ends a peer is its last one: programs read it as the cause. */
  tell(event: NodeEvent): void {
    if (event.kind === 'error' && this.#closing !== null) return;
    if (!this.#isClosed) this.#onEvent(event);
  }

  /** Ends this peer with an error that its user sees. */
  fail(error: NodeError): void {
    if (this.#closing !== null) return;
    this.#peer.options.log.error('peer-failed', { code: error.code, why: error.message });
    this.tell({ kind: 'error', error });
    void this.close();
  }

  /**
   * The data are an old copy. This peer closes, and its host opens it again: then it has another id, and gets a new vote.
   * `heard`: the promise of the member who says so.
   */
  losesVote(error: NodeError, heard: Epoch | null): void {
    if (this.#closing !== null) return;
    this.#heardPromise = heard ?? EPOCH_ZERO;
    this.tell({ kind: 'error', error });
    void this.close();
  }

  /**
   * The store has given up. What it said before is heard first: a message that it has made durable is accepted, not
   * refused. While the peer begins, this makes that fail.
   */
  storeFailed(error: NodeError): void {
    if (!this.#hasBegun) {
      this.#failedAtStart ??= error;
      return;
    }
    this.#peer.core.drain();
    this.fail(error);
  }

  /** An admin has removed this peer. What it has stays readable. */
  endRemoved(): void {
    const { door, identity, options, status } = this.#peer;
    if (options.readsOn === true) {
      this.#readOn();
      return;
    }
    const removal = door()?.roster.removed.get(identity.publicKey);
    const by = status().members.find(({ key }) => key === removal?.author)?.name ?? null;
    const message = `${by ?? 'An admin'} has removed you from this group. You can still read what is here.`;
    this.fail({ code: 'REMOVED', message, fatal: true, ...(by !== null && { about: by }) });
  }

  #readOn(): void {
    if (this.#isRemoved) return;
    this.#isRemoved = true;
    const { core, own, ownLinks, status } = this.#peer;
    core.stop();
    void ownLinks.links?.close();
    own.refuseHeld(NOT_READY);
    this.tell({ kind: 'status', status: status() });
  }

  /** See `Peer.leave`. */
  leave(how: Leaving): Promise<void> {
    if (how === 'for-good') void this.#peer.own.act(DEPARTURE, new Uint8Array(0));
    this.#leaving ??= this.#isRemoved ? this.close() : this.#leave();
    return this.#leaving;
  }

  async #leave(): Promise<void> {
    this.#peer.core.drain();
    this.#peer.own.refuseHeld(NOT_READY);
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<void>((resolve) => {
      timer = setTimeout(resolve, LEAVE_MS);
    });
    await Promise.race([this.#leaveGroup(), late]);
    clearTimeout(timer);
    await this.close();
  }

  /** Leaves once the disk has this user's messages: an accepted one is never lost. */
  async #leaveGroup(): Promise<void> {
    const { core, own } = this.#peer;
    await own.settled();
    if (core.replica === null || this.#closing !== null) return;
    await new Promise<void>((resolve) => {
      this.#hasLeft = resolve;
      core.input({ kind: 'leave' });
    });
  }

  /** The group knows that this peer leaves. */
  left(): void {
    this.#hasLeft?.();
  }

  /** See `Peer.close`. */
  close(): Promise<void> {
    if (this.#closing === null) {
      this.#closing = this.#close();
      this.#peer.core.answerInbox();
    }
    return this.#closing;
  }

  async #close(): Promise<void> {
    const { core, files, own, ownLinks, store } = this.#peer;
    core.stop();
    await files.close();
    await ownLinks.close();
    if (this.#heardPromise !== null) {
      await rejoinWithNewId(this.#peer, ownLinks.promised, this.#heardPromise);
    }
    await store.close();
    own.refuseAll(UNKNOWN);
    this.tell({ kind: 'closed' });
    this.#isClosed = true;
  }

  /** See `Peer.abandon`. */
  abandon(): Promise<void> {
    const gone = this.#peer.store.abandon();
    // Questions to the store end without an answer: nothing may be made of that.
    this.#peer.core.stop();
    this.#closing ??= gone;
    return gone;
  }
}
