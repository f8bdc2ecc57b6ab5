/**
 * Verifies the history: entries by the hash chain, messages by their ids and signatures. Before a message reaches the
 * core its id must match its record, and erased content needs the author's signed deletion. A message's own signature
 * is verified lazily, when it is read, and does not affect the order.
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
import { merkleRootOf } from '../../../shared/record/merkle-proof.ts';
import {
  decodeRecord,
  digestOf,
  isErased,
  chainedPart,
  recordId,
  REMOVAL,
} from '../../../shared/record/record.ts';
import { hexOf } from '../bytes.ts';
import { sha256, recordSignedBytes, verifySignature } from '../keys/identity.ts';

/** Size of the cache of verified Merkle roots: messages that were signed together are usually read together. */
const ROOTS_KEPT = 256;

/**
 * Signature checks a second for messages from non-voters; each takes 0.1 ms. Further messages are dropped, and honest
 * peers resubmit them.
 */
const CHECKED_A_SECOND = 200;

/** An entry's hash in the hash chain. Of a message it covers only the part that survives deletion. */
export const chainHash: ChainHash = chainHashWith(sha256, ({ body, kind }) =>
  kind === 'message' ? chainedPart(sha256, body) : body,
);

/** Checks ids and signatures in one group. */
export class RecordVerifier {
  readonly #group: Uint8Array;
  /** Cached verdicts, by author, root and signature. */
  readonly #known = new Map<string, boolean>();
  /** Signature checks for non-voters in the current second. */
  #checked = 0;
  #second = 0;

  constructor(group: Uint8Array) {
    this.#group = group;
  }

  /**
   * Whether every message in a frame passes {@link isIntact}. `waiting` looks up a pending message, which was verified
   * when it arrived: this peer's own messages come back with their sequence numbers, and comparing them is cheaper than
   * hashing.
   */
  areIntact(
    frame: ProtocolMessage,
    waiting: (id: MessageId) => Message | undefined = () => undefined,
  ): boolean {
    const isTrue = (message: Message): boolean => {
      const held = waiting(message.id);
      return (held !== undefined && isSame(held, message)) || this.isIntact(message);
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
   * Drops from a non-voter's frame the messages of other authors that lack a valid signature; null if nothing is left.
   * An id does not cover the signature, so an attacker could copy a pending message, corrupt its signature, and submit
   * it before its author does.
   *
   * A removal takes effect as soon as it arrives, in any kind of frame, so its signature is verified here too.
   */
  withoutForgeries(frame: ProtocolMessage, from: PeerKey): ProtocolMessage | null {
    if (frame.kind === 'tentative') {
      const removals = frame.messages.filter(({ body }) => body[0] === REMOVAL);
      const areProven = removals.every((each) => this.#mayCheck() && this.isSignedByAuthor(each));
      return areProven ? frame : null;
    }
    if (frame.kind !== 'submit') return frame;
    const messages = frame.messages.filter((message) => {
      const isOwn = message.author === from && !isErased(message.body);
      return isOwn || (this.#mayCheck() && this.isSignedByAuthor(message));
    });
    return messages.length === 0 ? null : { kind: 'submit', messages };
  }

  #mayCheck(): boolean {
    const second = Math.floor(performance.now() / 1_000);
    if (second !== this.#second) this.#checked = 0;
    this.#second = second;
    return ++this.#checked <= CHECKED_A_SECOND;
  }

  /** Whether a message's id matches its record, and its content is present unless its author has deleted it. */
  isIntact(message: Message): boolean {
    const { id, author, after, sentAt, body } = message;
    const digest = digestOf(sha256, { group: this.#group, author, after, sentAt }, body);
    if (digest === null || recordId(sentAt, digest) !== id) return false;
    return !isErased(body) || this.#isDeleted(message);
  }

  #isDeleted(message: Message): boolean {
    const deletion = deletionIn(message);
    return deletion !== null && this.isSignedByAuthor({ ...deletion, author: message.author });
  }

  /** Whether the message has a valid signature by its author. */
  isSignedByAuthor({ author, after, sentAt, body }: Omit<Message, 'id'>): boolean {
    const record = decodeRecord(body);
    const digest = digestOf(sha256, { group: this.#group, author, after, sentAt }, body);
    if (record === null || digest === null) return false;
    const { proof } = record;
    const root = merkleRootOf(sha256, digest, proof);
    const name = `${author}${hexOf(root)}${hexOf(proof.signature)}`;
    const known = this.#known.get(name);
    if (known !== undefined) return known;
    const isProven = verifySignature(author, recordSignedBytes(root), proof.signature);
    if (this.#known.size >= ROOTS_KEPT) this.#known.clear();
    this.#known.set(name, isProven);
    return isProven;
  }
}

/** Compares two messages that have the same id. */
function isSame(a: Message, b: Message): boolean {
  return (
    a.author === b.author &&
    a.after === b.after &&
    a.sentAt === b.sentAt &&
    bytesEqual(a.body, b.body)
  );
}
