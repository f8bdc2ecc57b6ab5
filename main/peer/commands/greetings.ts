/**
 * Greetings: messages that the user writes before being admitted. They are sent with the join request, from which the admitting member
 * extracts them, so they arrive even while their author is offline. The joining peer also submits them itself once it knows its group.
 * Both copies have the same ids, because the timestamp and the salt are stored, so the leader orders each only once.
 */
import { type Greeting, GREETINGS_BYTES_MAX } from '../../../shared/mailbox/early-message.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { framedLength } from '../../../shared/protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { DELETION, TEXT } from '../../../shared/record/record-types.ts';
import { RECORD_OVERHEAD_MAX, SALT_BYTES } from '../../../shared/record/record.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { secureRandomBytes } from '../keys/identity.ts';
import { type RecordRequest, RecordWriter } from '../record/record-writer.ts';
import type { RuntimeParts } from '../runtime/parts.ts';

export type GreetingsDeps = Pick<RuntimeParts, 'identity' | 'options' | 'outbox'>;

export class Greetings {
  readonly #deps: GreetingsDeps;
  /** The promise behind {@link whenStored}; null until {@link submit} is called. */
  #stored: Promise<void> | null = null;

  constructor(deps: GreetingsDeps) {
    this.#deps = deps;
  }

  /** Whether the next join request would carry a greeting that has not been posted yet. */
  get isDue(): boolean {
    return this.#fittingGreetings().some(({ isPosted }) => !isPosted);
  }

  /** Converts queued early messages into greetings, as many as fit into a join request. */
  addQueued(): void {
    this.#replaceFirst(this.#fittingGreetings());
  }

  /** The first text, for those who answer a request. It leaves this device, so it becomes a greeting, which goes only with the whole request. */
  takeFirst(): string {
    const [first] = this.#fittingGreetings();
    if (first !== undefined && this.#greetings().length === 0) this.#replaceFirst([first]);
    return first?.text ?? '';
  }

  /** Returns all greetings as signed records. */
  sign(origin: Uint8Array): readonly Message[] {
    const { identity } = this.#deps;
    const author = identity.publicKey;
    return new RecordWriter(origin, identity, null)
      .write(this.#greetings().map(requestOf))
      .map(({ after, body, id, sentAt }) => ({ id, author, after, sentAt, body }));
  }

  markUnposted(): void {
    this.#replaceFirst(this.#greetings().map((greeting) => ({ ...greeting, isPosted: false })));
  }

  /** Call once the relays have stored a join request with the first `count` greetings. Returns those that were not posted before. */
  markPosted(count: number): readonly Greeting[] {
    const posted = this.#greetings().slice(0, count);
    this.#replaceFirst(posted.map((greeting) => ({ ...greeting, isPosted: true })));
    return posted.filter(({ isPosted }) => !isPosted);
  }

  /**
   * Submits the greetings to the outbox, and removes them from the early message store once they are durable. Call before the outbox opens.
   * If `hasWritten`, this peer submitted them before its last restart, so they are only removed. If the user has cancelled joining, but
   * was admitted all the same, their deletions follow in the same write.
   */
  submit(hasWritten: boolean, origin: Uint8Array): void {
    const { earlyMessages, isLeaving } = this.#deps.options;
    for (const { id } of isLeaving?.() === true ? this.sign(origin) : [])
      void this.#deps.outbox.send(DELETION, { message: id });
    this.#stored = this.#deps.outbox
      .sendFirst(hasWritten ? [] : this.#greetings().map(requestOf))
      .then((outcomes) => {
        if (outcomes.every(({ ok }) => ok))
          earlyMessages?.write(earlyMessages.read().filter(({ kind }) => kind === 'queued'));
      });
  }

  /** Resolves once the submitted greetings are durable and removed from the early message store, or are rejected. */
  async whenStored(): Promise<void> {
    await this.#stored;
  }

  #greetings(): readonly Greeting[] {
    return (this.#deps.options.earlyMessages?.read() ?? []).filter(
      (message) => message.kind === 'greeting',
    );
  }

  /**
   * The existing greetings, then the queued texts as new greetings, up to the first that does not fit into a join request. Once
   * the greetings are submitted to the replica, no queued text is added.
   */
  #fittingGreetings(): readonly Greeting[] {
    if (this.#stored !== null) return this.#greetings();
    const fitting: Greeting[] = [];
    let bytesLeft = GREETINGS_BYTES_MAX;
    for (const message of this.#deps.options.earlyMessages?.read() ?? []) {
      bytesLeft -= framedLength(RECORD_OVERHEAD_MAX + encodeUtf8(message.text).length);
      if (bytesLeft < 0 || message.text === '') break;
      fitting.push(message.kind === 'greeting' ? message : greetingOf(message.text));
    }
    return fitting;
  }

  #replaceFirst(greetings: readonly Greeting[]): void {
    const { earlyMessages } = this.#deps.options;
    earlyMessages?.write([...greetings, ...earlyMessages.read().slice(greetings.length)]);
  }
}

function greetingOf(text: string): Greeting {
  const salt = hexOf(secureRandomBytes(SALT_BYTES));
  return { kind: 'greeting', text, sentAt: wallNow(), salt, isPosted: false };
}

/** A greeting stays: its author has seen no timer, and an expiry would give the second copy another id. */
function requestOf({ salt, sentAt, text }: Greeting): RecordRequest {
  return { type: TEXT, content: encodeUtf8(text), sentAt, salt: bytesOfHex(salt), expiresAt: null };
}
