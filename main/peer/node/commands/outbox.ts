/**
 * Messages that this process was asked to send, until they are durably accepted: held back while the
 * group is not known yet, then made records and given to the core in order. It keeps
 * what the asker wants back with the answer. A message that is never accepted is reported, not lost
 * silently.
 */
import type {
  MessageId,
  NodeError,
  SendOutcome,
  WaitingMessage,
} from '../../../../shared/model.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import { err, ok, type Result } from '../../../../shared/result.ts';
import type { SignedSubmission, RecordRequest } from '../../record/record-writer.ts';
import { wallNow } from '../../clock.ts';
import { waitingOf } from '../../../../shared/record/payload.ts';

/** The answer to a message that comes too late: this peer is about to close. */
export const NOT_READY: NodeError = {
  code: 'NOT_READY',
  message: 'This peer closed before the message was stored. It was not sent.',
  fatal: false,
};

/** The answer to something that this user cannot say, with the reason. */
export function refused(message: string): Result<never, NodeError> {
  return err({ code: 'BAD_COMMAND', message, fatal: false });
}

/** The same for a caller that waits. */
export function badCommand(message: string): Promise<SendOutcome> {
  return Promise.resolve(refused(message));
}

/** The caller that asked for a message. */
export interface SendRequest {
  /** Comes back with the answer. */
  readonly ref: unknown;
  /** Told the outcome instead of events about refusals; null: events only. */
  readonly settle: ((outcome: SendOutcome) => void) | null;
  /** The peer says it by itself: nobody outside waits for an answer. */
  readonly isUnasked?: true;
}

/** What the caller is asked and told. */
export interface OutboxHandlers {
  /** The peer is leaving, or has ended: nothing more can be said. */
  readonly isEnding: () => boolean;
  /** There is something to {@link Outbox.flush}. */
  readonly added: () => void;
  readonly submit: (submission: SignedSubmission) => void;
  readonly accepted: (message: WaitingMessage, ref: unknown) => void;
  readonly refused: (error: NodeError, ref: unknown) => void;
}

/** The sends of one process. */
export class Outbox {
  readonly #handlers: OutboxHandlers;
  readonly #asked = new Map<MessageId, SendRequest>();
  #held: { readonly wish: RecordRequest; readonly asked: SendRequest }[] = [];
  #write: ((wishes: readonly RecordRequest[]) => readonly SignedSubmission[]) | null = null;
  #drained: (() => void) | null = null;

  constructor(handlers: OutboxHandlers) {
    this.#handlers = handlers;
  }

  /** Messages that were asked for and are not accepted yet. */
  get unaccepted(): number {
    return this.#asked.size + this.#held.length;
  }

  /** Takes a message, which goes to the core with the next {@link flush}. */
  say(what: Pick<RecordRequest, 'type' | 'content'>, asked: SendRequest): void {
    if (this.#handlers.isEnding()) {
      this.#refuse(asked, NOT_READY);
      return;
    }
    this.#held.push({ wish: { ...what, sentAt: wallNow() }, asked });
    this.#handlers.added();
  }

  /** The same; resolves once the disk has it, or with the reason why it was refused. */
  act(type: number, content: Uint8Array, ref?: unknown): Promise<SendOutcome> {
    return new Promise((settle) => {
      this.say({ type, content }, { ref, settle });
    });
  }

  /** The same without an event; false if it was refused. */
  sayUnasked(type: number, content: Uint8Array): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (outcome: SendOutcome): void => resolve(outcome.ok);
      this.say({ type, content }, { ref: undefined, settle, isUnasked: true });
    });
  }

  /** The core is there, and records can be made. */
  open(write: (wishes: readonly RecordRequest[]) => readonly SignedSubmission[]): void {
    this.#write = write;
  }

  /** Gives the core everything that was added since the last time, as records that are signed together. */
  flush(): void {
    if (this.#write === null || this.#held.length === 0) return;
    const held = this.#held;
    this.#held = [];
    for (const [i, submission] of this.#write(held.map(({ wish }) => wish)).entries()) {
      const asked = held[i]?.asked;
      if (asked !== undefined) this.#asked.set(submission.id, asked);
      this.#handlers.submit(submission);
    }
  }

  /** The core has it on disk. */
  accepted(message: Message): void {
    const { id } = message;
    const asked = this.#asked.get(id);
    if (asked === undefined) return;
    this.#asked.delete(id);
    const told = waitingOf(message, null, () => true);
    if (asked.isUnasked !== true) this.#handlers.accepted(told, asked.ref);
    asked.settle?.(ok(id));
    if (this.unaccepted === 0) this.#drained?.();
  }

  /** Resolves once everything that was added is accepted. */
  async settled(): Promise<void> {
    if (this.unaccepted === 0) return;
    await new Promise<void>((resolve) => {
      this.#drained = resolve;
    });
  }

  /** Gives up what is still held back. */
  refuseHeld(error: NodeError): void {
    const held = this.#held;
    this.#held = [];
    for (const { asked } of held) this.#refuse(asked, error);
  }

  /** Gives up everything that is not accepted: this peer has ended. */
  refuseAll(error: NodeError): void {
    this.refuseHeld(error);
    for (const id of this.#asked.keys()) this.refuse(id, error);
    this.#drained?.();
  }

  /** Gives up one message, if it is not accepted. */
  refuse(id: MessageId, error: NodeError): void {
    const asked = this.#asked.get(id);
    this.#asked.delete(id);
    if (asked !== undefined) this.#refuse(asked, error);
  }

  #refuse(asked: SendRequest, error: NodeError): void {
    if (asked.settle === null) this.#handlers.refused(error, asked.ref);
    else asked.settle(err(error));
  }
}
