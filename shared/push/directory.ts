/** The members' sealed push subscriptions, derived from the control records. Pending records count too. */
import type { MessageId, PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import type { ValueOf } from '../record/declaration.ts';
import type { SignatureCheck } from '../record/payload.ts';
import { PUSH } from '../record/record-types.ts';
import { recordTypeOf, valueIn } from '../record/record.ts';

/** A browser's push subscription, as it gives it to the members' computers. */
export type SealedSubscription = NonNullable<ValueOf<typeof PUSH>['sealed']>;

export class PushDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #current = new Map<PeerKey, SealedSubscription>();
  /** The id of each author's newest pending record. The author's older records are skipped on commit, so that they don't overwrite it. */
  readonly #pending = new Map<PeerKey, MessageId>();

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** Each author's current subscription, including those of former members. */
  get all(): ReadonlyMap<PeerKey, SealedSubscription> {
    return this.#current;
  }

  /** In log order. */
  applyFinal(entry: Message): boolean {
    if (!this.#isPushRecord(entry)) return false;
    if (this.#pending.get(entry.author) === entry.id) this.#pending.delete(entry.author);
    else if (!this.#pending.has(entry.author)) this.#apply(entry);
    return true;
  }

  applyPending(message: Message): boolean {
    if (!this.#isPushRecord(message)) return false;
    this.#pending.set(message.author, message.id);
    this.#apply(message);
    return true;
  }

  #isPushRecord(message: Message): boolean {
    return recordTypeOf(message.body) === PUSH && this.#hasValidSignature(message);
  }

  #apply({ author, body }: Message): void {
    // A malformed record counts as a withdrawal.
    const sealed = valueIn(PUSH, body)?.sealed ?? null;
    if (sealed === null) this.#current.delete(author);
    else this.#current.set(author, sealed);
  }
}
