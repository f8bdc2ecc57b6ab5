/** The last record of a sole voter that leaves. It becomes final only in the successor's fork. */
import type { PeerKey } from '../model.ts';
import { bytesEqual, type Message } from '../protocol/types.ts';
import type { ValueOf } from './declaration.ts';
import type { SignatureCheck } from './payload.ts';
import { HANDOVER } from './record-types.ts';
import { valueIn } from './record.ts';

export type HandoverTerms = ValueOf<typeof HANDOVER>;

export type Handover = HandoverTerms & Pick<Message, 'author' | 'sentAt'>;

/** Each device's first handover in the current fork. Any member can write one, so readers must check that its author had the vote. */
export class HandoverDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #groupId: () => Uint8Array | null;
  readonly #byAuthor = new Map<PeerKey, Handover>();

  constructor(hasValidSignature: SignatureCheck, groupId: () => Uint8Array | null) {
    this.#hasValidSignature = hasValidSignature;
    this.#groupId = groupId;
  }

  applyPending(message: Message): boolean {
    const { author, body, sentAt } = message;
    const terms = valueIn(HANDOVER, body);
    if (terms === null || this.#byAuthor.has(author)) return false;
    const groupId = this.#groupId();
    if (groupId === null || !bytesEqual(terms.groupId, groupId)) return false;
    if (!this.#hasValidSignature(message)) return false;
    this.#byAuthor.set(author, { ...terms, author, sentAt });
    return true;
  }

  applyFinal(message: Message): boolean {
    return this.applyPending(message);
  }

  by(author: PeerKey | null): Handover | null {
    return this.#byAuthor.get(author ?? '') ?? null;
  }
}
