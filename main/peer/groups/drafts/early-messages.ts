/**
 * The texts that the user writes before being admitted to a group. They start as `queued`. The peer turns those that fit into its
 * join request into greetings, and sends these itself.
 */
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import type { EarlyMessage } from '../../../../shared/mailbox/early-message.ts';
import type { EarlyMessageStore } from '../../replica-host/commands/greetings.ts';
import type { SettingsStore } from '../settings-store.ts';

export interface EarlyMessagesDeps {
  readonly store: SettingsStore;
  readonly onChanged: () => void;
  /** Lets a joining peer repeat its join request with the new text. */
  readonly postGreetings: () => void;
}

export class EarlyMessages implements EarlyMessageStore {
  readonly #deps: EarlyMessagesDeps;
  #key: string;

  constructor(ref: GroupRef, deps: EarlyMessagesDeps) {
    this.#key = ref;
    this.#deps = deps;
  }

  /** While joining, the key is the group id, so that the texts survive a retry with another invite. */
  storeUnder(key: string): void {
    this.#key = key;
  }

  read(): readonly EarlyMessage[] {
    return this.#deps.store.early(this.#key);
  }

  write(messages: readonly EarlyMessage[]): void {
    this.#deps.store.saveEarly(this.#key, messages);
    this.#deps.onChanged();
  }

  add(text: string): void {
    this.write([...this.read(), { kind: 'queued', text }]);
    this.#deps.postGreetings();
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
