/** Which devices have left the group. A device leaves by a departure record, and returns by a later name record. */
import type { MessageId, PeerKey } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { payloadOf, type SignatureCheck } from '../payload.ts';
import { DEPARTURE, MEMBER_NAME } from '../record-types.ts';
import { recordTypeOf } from '../record.ts';

export class Departures {
  readonly keys = new Set<PeerKey>();
  /** The newest departure record of each of `keys`. */
  readonly records = new Map<PeerKey, MessageId>();
  readonly #hasValidSignature: SignatureCheck;

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** Returns whether the message's author has left or returned with it; null for any other record, or an invalid one. */
  apply(message: Message): 'left' | 'returned' | null {
    const { author, body } = message;
    const isReturn = recordTypeOf(body) === MEMBER_NAME && this.keys.has(author);
    if (!isReturn && recordTypeOf(body) !== DEPARTURE) return null;
    if (payloadOf(body).kind === 'opaque' || !this.#hasValidSignature(message)) return null;
    if (isReturn) {
      this.keys.delete(author);
      this.records.delete(author);
      return 'returned';
    }
    this.keys.add(author);
    this.records.set(author, message.id);
    return 'left';
  }
}
