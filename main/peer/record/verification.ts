/**
 * Verifies the history: entries by the hash chain, messages by their ids and signatures. Before a message reaches the
 * core its id must match its record, and erased content needs a signed deletion. A message's own signature
 * is verified lazily, when it is read, and does not affect the order.
 */
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import {
  bytesEqual,
  type ChainHash,
  type Entry,
  type Epoch,
  type Message,
  type MessageId,
  type PeerKey,
  type Seq,
} from '../../../shared/protocol/types.ts';
import { chainHashWith } from '../../../shared/protocol/wire/codec.ts';
import { HASH_BYTES } from '../../../shared/protocol/wire/entry-codec.ts';
import { deviceDeletionIn } from '../../../shared/record/device-deletion.ts';
import { deletionIn } from '../../../shared/record/erasure.ts';
import { isExpiredForm } from '../../../shared/record/expiry.ts';
import { verifyAdmission } from '../../../shared/record/membership.ts';
import { merkleRootOf } from '../../../shared/record/merkle-proof.ts';
import { ADMISSION, encodeValue } from '../../../shared/record/record-types.ts';
import {
  chainedPart,
  decodeRecord,
  digestOf,
  isControlRecord,
  isErased,
  isExclusion,
  recordId,
} from '../../../shared/record/record.ts';
import { acrossHoles, isHole } from '../../../shared/holes/holes.ts';
import { must } from '../../../shared/util/assert.ts';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { blockAllocator } from '../../util/block-allocator.ts';
import { hexOf } from '../../util/bytes.ts';
import { sha256, recordSignedBytes, verifySignature } from '../keys/identity.ts';

/** Size of the cache of verified Merkle roots: messages that were signed together are usually read together. */
const SIGNATURE_CACHE_SIZE = 256;

/**
 * Rate limit on signature checks for messages from non-voters, per second; each check takes 0.1 ms. Messages over the limit are dropped,
 * and honest peers resubmit them.
 */
const SIGNATURE_CHECKS_PER_SECOND = 200;

const computeChainHash: ChainHash = acrossHoles(
  chainHashWith(sha256, ({ body, kind }) =>
    kind === 'message' ? chainedPart(sha256, body) : body,
  ),
);

const allocateHash = blockAllocator(64 * HASH_BYTES);

/** An entry's hash in the hash chain. Of a message it covers only the part that survives deletion. */
export const chainHash: ChainHash = (previous, entry, into) =>
  entry instanceof DerivedEntry && entry.follows(previous)
    ? entry.hash
    : computeChainHash(previous, entry, into ?? allocateHash(HASH_BYTES));

/**
 * A message's entry whose id and hash this peer has computed, instead of receiving them (compact-entries.ts). The checks
 * in this file don't compute them a second time.
 */
export class DerivedEntry implements Entry {
  readonly id: MessageId;
  readonly author: PeerKey;
  readonly after: MessageId | null;
  readonly sentAt: number;
  readonly body: Uint8Array;
  readonly seq: Seq;
  readonly epoch: Epoch;
  readonly kind = 'message';
  readonly hash: Uint8Array;
  readonly #previousHash: Uint8Array;

  /** The entry after `before`, in the same epoch. The record must be well-formed. `hash` is overwritten. */
  constructor(origin: Uint8Array, before: Entry, message: Omit<Message, 'id'>, hash: Uint8Array) {
    const { after, author, body, sentAt } = message;
    const { epoch } = before;
    const seq = before.seq + 1;
    // The erased form has the same id and hash, so the content is hashed only once. A control record has no such form.
    const erased = isControlRecord(body) ? body : chainedPart(sha256, body);
    const digest = digestOf(sha256, { origin, author, after, sentAt }, erased);
    const id = recordId(sentAt, must(digest, 'the record is well-formed'));
    const unhashed = {
      id,
      author,
      after,
      sentAt,
      body: erased,
      seq,
      epoch,
      kind: this.kind,
    } as const;
    this.id = id;
    this.author = author;
    this.after = after;
    this.sentAt = sentAt;
    this.body = body;
    this.seq = seq;
    this.epoch = epoch;
    this.hash = computeChainHash(before.hash, unhashed, hash);
    this.#previousHash = before.hash;
  }

  follows(hash: Uint8Array): boolean {
    return hash === this.#previousHash || bytesEqual(hash, this.#previousHash);
  }
}

/** Checks ids and signatures in one group. */
export class RecordVerifier {
  readonly #origin: Uint8Array;
  /** Results of signature checks, by author, root and signature. */
  readonly #signatureCache = new Map<string, boolean>();
  /** Several listeners ask about the same message, and each check hashes its Merkle path. */
  readonly #signed = new WeakSet<object>();
  readonly #checkLimit = TokenBucket.perSecond(SIGNATURE_CHECKS_PER_SECOND, performance.now());

  constructor(origin: Uint8Array) {
    this.#origin = origin;
  }

  /**
   * Whether every message in a frame passes {@link isIntact}. `pending` looks up a pending message, which was verified when it arrived:
   * this peer's own messages come back as entries, and comparing them with the pending copy is cheaper than hashing.
   */
  areIntact(
    frame: ProtocolFrame,
    pending: (id: MessageId) => Message | undefined = () => undefined,
  ): boolean {
    const isKnownOrIntact = (message: Message): boolean => {
      const pendingCopy = pending(message.id);
      return (pendingCopy !== undefined && isSame(pendingCopy, message)) || this.isIntact(message);
    };
    switch (frame.kind) {
      case 'submit':
      case 'tentative':
        return frame.messages.every(isKnownOrIntact);
      case 'accept':
      case 'entries':
        return frame.entries.every(
          (entry) =>
            entry.kind !== 'message' ||
            (isHole(entry) ? entry.seq <= frame.commitIndex : isKnownOrIntact(entry)),
        );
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
  withoutForgeries(frame: ProtocolFrame, from: PeerKey): ProtocolFrame | null {
    const isProven = (message: Message): boolean =>
      this.#checkLimit.tryTake(1, performance.now()) && this.isSignedByAuthor(message);
    if (frame.kind === 'tentative') {
      const removals = frame.messages.filter(({ body }) => isExclusion(body));
      return removals.every(isProven) ? frame : null;
    }
    if (frame.kind !== 'submit') return frame;
    const messages = frame.messages.filter((message) => {
      const isOwn = message.author === from && !isErased(message.body);
      return isOwn || isProven(message);
    });
    return messages.length === 0 ? null : { kind: 'submit', messages };
  }

  /** Whether a message's id matches its record, and its content is present unless it has an expiry or a deletion replaces it. Only the roster can tell whether an admin's is valid, and only a clock whether the expiry has come. */
  isIntact(message: Message): boolean {
    if (isHole(message)) return false;
    if (!(message instanceof DerivedEntry) && !this.#hasMatchingId(message)) return false;
    return (
      !isErased(message.body) || isExpiredForm(message.body) || this.#carriesValidDeletion(message)
    );
  }

  #hasMatchingId({ id, author, after, sentAt, body }: Message): boolean {
    const digest = digestOf(sha256, { origin: this.#origin, author, after, sentAt }, body);
    return digest !== null && recordId(sentAt, digest) === id;
  }

  #carriesValidDeletion(message: Message): boolean {
    const deletion = deletionIn(message);
    return deletion !== null && this.isValidDeletion(deletion);
  }

  /** Verifies a deletion's signature. If another of the author's devices wrote it, also verifies the admissions that it carries. */
  isValidDeletion(deletion: Omit<Message, 'id'>): boolean {
    if (!this.isSignedByAuthor(deletion)) return false;
    return (deviceDeletionIn(deletion.body)?.path ?? []).every((admission) =>
      this.#cached(hexOf(encodeValue(ADMISSION, admission)), () =>
        verifyAdmission(admission, verifySignature),
      ),
    );
  }

  /** Whether the message has a valid signature by its author. */
  isSignedByAuthor(message: Omit<Message, 'id'>): boolean {
    if (this.#signed.has(message)) return true;
    const { after, author, body, sentAt } = message;
    const record = decodeRecord(body);
    const digest = digestOf(sha256, { origin: this.#origin, author, after, sentAt }, body);
    if (record === null || digest === null) return false;
    const { proof } = record;
    const root = merkleRootOf(sha256, digest, proof);
    const cacheKey = `${author}${hexOf(root)}${hexOf(proof.signature)}`;
    const isSigned = this.#cached(cacheKey, () =>
      verifySignature(author, recordSignedBytes(root), proof.signature),
    );
    if (isSigned) this.#signed.add(message);
    return isSigned;
  }

  #cached(cacheKey: string, verify: () => boolean): boolean {
    const cachedResult = this.#signatureCache.get(cacheKey);
    if (cachedResult !== undefined) return cachedResult;
    const isValid = verify();
    if (this.#signatureCache.size >= SIGNATURE_CACHE_SIZE) this.#signatureCache.clear();
    this.#signatureCache.set(cacheKey, isValid);
    return isValid;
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
