/**
 * Turns this peer's messages into records: chains them, derives their ids, and signs each batch once, at the root of a
 * Merkle tree.
 */
import { runtime } from '#platform/runtime';
import type { MessageId } from '../../../shared/model.ts';
import type { Input } from '../../../shared/protocol/ready.ts';
import { withIdsReplaced } from './named-ids.ts';
import { buildMerkleTree, SIGNED_BATCH_MAX } from '../../../shared/record/merkle-proof.ts';
import {
  digestOfUnsigned,
  encodeRecord,
  recordId,
  SALT_BYTES,
} from '../../../shared/record/record.ts';
import { type Identity, recordSignedBytes, secureRandomBytes, sha256 } from '../keys/identity.ts';

/** A `submit` input for the core. The core tracks the author's previous message itself, and does not need `after`. */
export type SignedSubmission = Extract<Input, { kind: 'submit' }> & {
  readonly after: MessageId | null;
};

/** The content of a record that is yet to be written. */
export interface RecordRequest {
  /** Hybrid or wall clock, milliseconds since 1970. */
  readonly sentAt: number;
  readonly type: number;
  readonly content: Uint8Array;
  /** Null or missing for a record that stays. */
  readonly expiresAt?: number | null | undefined;
  /** For a record that is written twice and must get the same id; otherwise the salt is random. */
  readonly salt?: Uint8Array | undefined;
  /** For a record that is signed again: its former id. Where its content names the former id of an earlier such record, it gets the new one. */
  readonly formerId?: MessageId | undefined;
}

/** Each peer has one writer per group. */
export class RecordWriter {
  readonly #origin: Uint8Array;
  readonly #identity: Identity;
  #last: MessageId | null;
  /** See {@link RecordRequest.formerId}. */
  readonly #newIds = new Map<MessageId, MessageId>();

  /** `last`: this peer's last record. */
  constructor(origin: Uint8Array, identity: Identity, last: MessageId | null) {
    this.#origin = origin;
    this.#identity = identity;
    this.#last = last;
  }

  /** The records, in the order in which they must be submitted; nothing else may be submitted in between. */
  write(records: readonly RecordRequest[]): SignedSubmission[] {
    const written: SignedSubmission[] = [];
    for (let from = 0; from < records.length; from += SIGNED_BATCH_MAX) {
      written.push(...this.#writeBatch(records.slice(from, from + SIGNED_BATCH_MAX)));
    }
    return written;
  }

  #writeBatch(records: readonly RecordRequest[]): SignedSubmission[] {
    const author = this.#identity.publicKey;
    const salts = secureRandomBytes(records.length * SALT_BYTES);
    const chained = records.map(({ sentAt, type, content, expiresAt, salt, formerId }, i) => {
      const record = {
        type,
        expiresAt,
        content: formerId === undefined ? content : withIdsReplaced(content, this.#newIds),
        salt: salt ?? salts.subarray(i * SALT_BYTES, (i + 1) * SALT_BYTES),
      };
      const after = this.#last;
      const context = { origin: this.#origin, author, after, sentAt };
      const digest = digestOfUnsigned(sha256, context, record);
      this.#last = recordId(sentAt, digest);
      if (formerId !== undefined) this.#newIds.set(formerId, this.#last);
      return { id: this.#last, after, sentAt, record, digest };
    });
    const digests = chained.map(({ digest }) => digest);
    const { root, paths } = buildMerkleTree(sha256, digests);
    const signature = this.#identity.sign(recordSignedBytes(root));
    return chained.map(({ id, after, sentAt, record }, leafIndex) => {
      const proof = { leafIndex, path: paths[leafIndex] as Uint8Array, signature };
      // Pooled memory: for a short record it costs a tenth of an allocation of its own.
      const body = encodeRecord(record, proof, runtime.allocUnsafe);
      return { kind: 'submit', id, after, sentAt, body };
    });
  }
}
