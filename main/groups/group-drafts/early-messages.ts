/**
 * The texts that the user writes before being admitted to a group. They start as `queued`. The peer turns those that fit into its
 * join request into greetings, and sends these itself.
 */
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import type { EarlyMessageStore } from '../../peer/peer-options.ts';
import type { SessionContext } from '../session-context.ts';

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

  /** A greeting can't be deleted, since a member may have it already. */
  delete(index: number): void {
    this.write(this.read().filter(({ kind }, i) => i !== index || kind === 'greeting'));
  }

  /** Passes each queued text to `send`, and then removes them. */
  drain(send: (text: string) => void): void {
    const queued = this.read().filter(({ kind }) => kind === 'queued');
    for (const { text } of queued) send(text);
    if (queued.length > 0) this.write(this.read().filter(({ kind }) => kind === 'greeting'));
  }
}
