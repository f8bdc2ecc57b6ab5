/**
 * The texts that the user writes before being admitted to a group. They start as `queued`. The peer turns those that fit into its
 * join request into greetings, and sends these itself.
 */
import type { EarlyMessage } from '../../../../shared/mailbox/early-message.ts';
import type { EarlyMessageStore } from '../../replica-host/commands/greetings.ts';
import type { SettingsStore } from '../settings-store.ts';

export class EarlyMessages implements EarlyMessageStore {
  readonly #key: string;
  readonly #store: SettingsStore;
  readonly #onChanged: () => void;

  constructor(key: string, store: SettingsStore, onChanged: () => void) {
    this.#key = key;
    this.#store = store;
    this.#onChanged = onChanged;
  }

  read(): readonly EarlyMessage[] {
    return this.#store.early(this.#key);
  }

  write(messages: readonly EarlyMessage[]): void {
    this.#store.saveEarly(this.#key, messages);
    this.#onChanged();
  }

  add(text: string): void {
    this.write([...this.read(), { kind: 'queued', text }]);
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
