/**
 * Proves the history: entries by the hash chain, messages by their ids and signatures. Before the core hears of a message,
 * its id must belong to its record, and if its content is gone, the author must have deleted it. The signature of a
 * message is checked only when somebody reads it. It changes nothing of the order.
 */
import { chainHashWith } from '../../../shared/protocol/wire/codec.ts';
import type { ProtocolMessage } from '../../../shared/protocol/messages.ts';
import {
  bytesEqual,
  type ChainHash,
  type Message,
  type MessageId,
  type PeerKey,
} from '../../../shared/protocol/types.ts';
import { deletionIn } from '../../../shared/record/erasure.ts';
import { rootOf } from '../../../shared/record/merkle-proof.ts';
import {
  decodeRecord,
  digestOf,
  isErased,
  lastingPart,
  recordId,
  REMOVAL,
} from '../../../shared/record/record.ts';
import { hexOf } from '../bytes.ts';
import { sha256, signedBytes, verifySignature } from '../keys/identity.ts';

/** How many signed roots are remembered: people read together what somebody has written together. */
const ROOTS_KEPT = 256;

/**
 * This many signatures are checked in a second for messages from peers without a vote. Each check takes 0.1 ms.
 * Further messages are dropped, and honest peers submit them again.
 */
const CHECKED_A_SECOND = 200;

/** The hash of an entry behind another. Of a message it covers the part that stays when its author deletes it. */
export const chainHash: ChainHash = chainHashWith(sha256, ({ body, kind }) =>
  kind === 'message' ? lastingPart(sha256, body) : body,
);

/** Checks ids and signatures in one group. */
export class Signatures {
  readonly #group: Uint8Array;
  /** By author and root. */
  readonly #known = new Map<string, boolean>();
  /** Signatures checked for newcomers in this second. */
  #checked = 0;
  #second = 0;

  constructor(group: Uint8Array) {
    this.#group = group;
  }

  /**
   * True if each message in a frame has the id of its record, and no content is missing that was not deleted. `waiting`
   * gives a message that this peer holds: it was checked when it came. An own message comes back with its number, and to
   * compare it costs less than to hash it.
   */
  areTrue(
    frame: ProtocolMessage,
    waiting: (id: MessageId) => Message | undefined = () => undefined,
  ): boolean {
    const isTrue = (message: Message): boolean => {
      const held = waiting(message.id);
      return (held !== undefined && isSame(held, message)) || this.isTrue(message);
    };
    switch (frame.kind) {
      case 'submit':
      case 'tentative':
        return frame.messages.every(isTrue);
      case 'accept':
      case 'entries':
        return frame.entries.every((entry) => entry.kind !== 'message' || isTrue(entry));
      default:
        return true;
    }
  }

  /**
   * Takes forgeries out of a frame by somebody without a vote: messages in the name of others, who have not signed them.
   * An id does not cover the signature. So he could take a text that still waits for its place, spoil the signature,
   * and be faster than its author. Null if nothing is left.
   *
   * A removal is acted on as soon as it is heard, in whichever frame it comes. So its signature is checked here, too.
   */
  withoutForgeries(frame: ProtocolMessage, from: PeerKey): ProtocolMessage | null {
    if (frame.kind === 'tentative') {
      const removals = frame.messages.filter(({ body }) => body[0] === REMOVAL);
      const areProven = removals.every((each) => this.#mayCheck() && this.isProven(each));
      return areProven ? frame : null;
    }
    if (frame.kind !== 'submit') return frame;
    const messages = frame.messages.filter((message) => {
      const isOwn = message.author === from && !isErased(message.body);
      return isOwn || (this.#mayCheck() && this.isProven(message));
    });
    return messages.length === 0 ? null : { kind: 'submit', messages };
  }

  #mayCheck(): boolean {
    const second = Math.floor(performance.now() / 1_000);
    if (second !== this.#second) this.#checked = 0;
    this.#second = second;
    return ++this.#checked <= CHECKED_A_SECOND;
  }

  /** True if a message has the id of its record, and its content is there unless its author has deleted it. */
  isTrue(message: Message): boolean {
    const { id, author, after, sentAt, body } = message;
    const digest = digestOf(sha256, { group: this.#group, author, after, sentAt }, body);
    if (digest === null || recordId(sentAt, digest) !== id) return false;
    return !isErased(body) || this.#isDeleted(message);
  }

  #isDeleted(message: Message): boolean {
    const deletion = deletionIn(message);
    return deletion !== null && this.isProven({ ...deletion, author: message.author });
  }

  /** True if the author itself has signed the message. */
  isProven({ author, after, sentAt, body }: Omit<Message, 'id'>): boolean {
    const record = decodeRecord(body);
    const digest = digestOf(sha256, { group: this.#group, author, after, sentAt }, body);
    if (record === null || digest === null) return false;
    const { proof } = record;
    const root = rootOf(sha256, digest, proof);
    const name = `${author}${hexOf(root)}${hexOf(proof.signature)}`;
    const known = this.#known.get(name);
    if (known !== undefined) return known;
    const isProven = verifySignature(author, signedBytes(root), proof.signature);
    if (this.#known.size >= ROOTS_KEPT) this.#known.clear();
    this.#known.set(name, isProven);
    return isProven;
  }
}

/** Of two messages with one id. */
function isSame(a: Message, b: Message): boolean {
  return (
    a.author === b.author &&
    a.after === b.after &&
    a.sentAt === b.sentAt &&
    bytesEqual(a.body, b.body)
  );
}
