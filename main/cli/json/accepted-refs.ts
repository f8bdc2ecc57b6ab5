/**
 * Gives each `accepted` event the `ref` of its command. The peer emits that event, and often `final` too, in the turn in which it
 * settles the command's promise, and only the promise's handler learns which record was the command's. So from an `accepted` event on,
 * all output waits, in order, until the handlers of that turn have run.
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
  #waiting: (() => void)[] | null = null;
  /** The commands whose outcome is not known yet. Without any, nothing has to wait. */
  #unsettled = 0;

  constructor(output: Output) {
    this.#output = output;
  }

  /** Call when a command is stored. The command must report that without further I/O. */
  set(message: MessageId, correlationId: CorrelationId): void {
    if (correlationId !== undefined) this.#refs.set(message, correlationId);
  }

  /** Awaits a running command whose handlers may call {@link set}. */
  async during(command: Promise<void>): Promise<void> {
    this.#unsettled += 1;
    await command;
    this.#unsettled -= 1;
  }

  writeAccepted(message: MessageId): void {
    if (this.#waiting === null && this.#unsettled > 0) {
      this.#waiting = [];
      // A tick that is queued by a microtask runs after all microtasks, and before any further input.
      queueMicrotask(() => process.nextTick(() => this.#release()));
    }
    this.#write(() => {
      const ref = refField(this.#refs.get(message));
      this.#refs.delete(message);
      this.#output.line(`{"event":"accepted","message":"${message}"${ref}}`);
    });
  }

  line(text: string): void {
    if (this.#waiting === null) this.#output.line(text);
    else this.#waiting.push(() => this.#output.line(text));
  }

  longLine(parts: () => AsyncIterable<string>): void {
    this.#write(() => this.#output.longLine(parts));
  }

  #write(write: () => void): void {
    if (this.#waiting === null) write();
    else this.#waiting.push(write);
  }

  #release(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    for (const write of waiting) write();
  }
}
