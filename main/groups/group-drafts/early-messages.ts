/**
 * The texts that the user writes before being admitted to a group. They start as `queued`. The peer turns those that fit into its
 * join request into greetings, and sends these itself.
 */
import { crypto } from '#platform/crypto';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { EarlyMessage, QueuedText } from '../../../shared/mailbox/early-message.ts';
import type { EarlyMessageStore } from '../../peer/peer-options.ts';
import type { SessionContext } from '../session-context.ts';

/** The key of a cancelled join's greetings. A new join to the same group must not find them. */
export function withdrawnKeyOf(ref: GroupRef): string {
  return `withdrawn-${ref}`;
}

export class EarlyMessages implements EarlyMessageStore {
  readonly #context: SessionContext;
  #key: string;

  constructor(context: SessionContext) {
    this.#key = context.ref;
    this.#context = context;
  }

  /** Sets the key under which the texts are stored. While joining it is the group id, so that they survive a retry with another invite. */
  storeUnder(key: string): void {
    this.#key = key;
  }

  read(): readonly EarlyMessage[] {
    return this.#context.settingsStore.earlyMessages(this.#key);
  }

  write(messages: readonly EarlyMessage[]): void {
    this.#context.settingsStore.saveEarlyMessages(this.#key, messages);
    this.#context.onCardChanged();
  }

  add(text: string): void {
    this.write([...this.read(), { kind: 'queued', text }]);
    const { peerHandle, phase } = this.#context;
    // A joining peer repeats its join request with the new text.
    if (phase.kind !== 'open') peerHandle?.newestInstance.mailbox.postGreetings();
  }

  /** A greeting goes only with the whole join request, since a member may have it already. */
  delete(index: number): void {
    this.write(this.read().filter(({ kind }, i) => i !== index || kind === 'greeting'));
  }

  /**
   * The texts that the open group must send. Each is first stored with a tap, so that it is sent once, and under the group's ref, where the
   * next start looks.
   */
  due(): readonly QueuedText[] {
    const { ref, settingsStore } = this.#context;
    const earlier = this.#key === ref ? [] : settingsStore.earlyMessages(ref);
    const all = [...earlier, ...this.read()];
    const due = all
      .filter((message) => message.kind === 'queued')
      .map((message) => ({ ...message, tap: message.tap ?? crypto.randomUuid() }));
    const greetings = all.filter(({ kind }) => kind === 'greeting');
    if (this.#key === ref) settingsStore.saveEarlyMessages(ref, [...greetings, ...due]);
    else settingsStore.saveEarlyMessages(ref, due, { [this.#key]: greetings });
    return due;
  }

  /** Removes a text of {@link due}. */
  remove({ tap }: QueuedText): void {
    const { ref, settingsStore } = this.#context;
    const others = settingsStore
      .earlyMessages(ref)
      .filter((other) => other.kind !== 'queued' || other.tap !== tap);
    settingsStore.saveEarlyMessages(ref, others);
  }
}
