/**
 * Adds a command's `ref` to the `accepted` event of its record. The peer emits its `durable` event, and often `final` too, before the
 * handler of the command's promise has run, and only that handler learns the record's id. So an `accepted` event and all output after
 * it are queued, in order, until the pending promise handlers have run.
 */
import type { MessageId } from '../../../shared/model.ts';
import type { BufferedStdout } from '../output.ts';
import { type CorrelationId, refField } from './correlation-id.ts';

type Output = Pick<BufferedStdout, 'line' | 'longLine'>;

/** Wraps the output, and holds lines back until the `ref` of an `accepted` event is known. */
export class AcceptedRefs implements Output {
  readonly #output: Output;
  readonly #refs = new Map<MessageId, string>();
  /** Deferred writes; null while output is written directly. */
  #deferredWrites: (() => void)[] | null = null;
  /** Number of commands whose outcome is not known yet. While it is 0, an `accepted` event need not be delayed. */
  #unsettledCount = 0;

  constructor(output: Output) {
    this.#output = output;
  }

  /** Call once a command's record is durable, with no I/O in between: the `accepted` event is delayed only until the next tick. */
  set(messageId: MessageId, correlationId: CorrelationId): void {
    if (correlationId !== undefined) this.#refs.set(messageId, correlationId);
  }

  /** Awaits a running command whose handlers may call {@link set}. */
  async during(command: Promise<void>): Promise<void> {
    this.#unsettledCount += 1;
    await command;
    this.#unsettledCount -= 1;
  }

  writeAccepted(messageId: MessageId): void {
    if (this.#deferredWrites === null && this.#unsettledCount > 0) {
      this.#deferredWrites = [];
      // A tick that is queued by a microtask runs after all microtasks, and before any further input.
      queueMicrotask(() => process.nextTick(() => this.#release()));
    }
    if (this.#deferredWrites === null) this.#writeAcceptedNow(messageId);
    else this.#deferredWrites.push(() => this.#writeAcceptedNow(messageId));
  }

  #writeAcceptedNow(messageId: MessageId): void {
    const ref = refField(this.#refs.get(messageId));
    this.#refs.delete(messageId);
    this.#output.line(`{"event":"accepted","message":"${messageId}"${ref}}`);
  }

  line(text: string): void {
    if (this.#deferredWrites === null) this.#output.line(text);
    else this.#deferredWrites.push(() => this.#output.line(text));
  }

  longLine(parts: () => AsyncIterable<string>): void {
    if (this.#deferredWrites === null) this.#output.longLine(parts);
    else this.#deferredWrites.push(() => this.#output.longLine(parts));
  }

  #release(): void {
    const waiting = this.#deferredWrites ?? [];
    this.#deferredWrites = null;
    for (const write of waiting) write();
  }
}
