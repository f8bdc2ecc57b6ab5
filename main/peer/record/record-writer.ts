/**
 * Turns this peer's messages into records: chains them, derives their ids, and signs each batch once, at the root of a
 * Merkle tree.
 */
import { runtime } from '#platform/runtime';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Input } from '../../../shared/protocol/ready.ts';
import { buildMerkleTree, SIGNED_BATCH_MAX } from '../../../shared/record/merkle-proof.ts';
import {
  digestOfUnsigned,
  encodeRecord,
  recordId,
  SALT_BYTES,
  type UnsignedRecord,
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
  /** For a record that is written twice and must get the same id; otherwise the salt is random. */
  readonly salt?: Uint8Array;
}

/** Each peer has one writer per group. */
export class RecordWriter {
  readonly #origin: Uint8Array;
  readonly #identity: Identity;
  #last: MessageId | null;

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
    const author: PeerKey = this.#identity.publicKey;
    const salts = secureRandomBytes(records.length * SALT_BYTES);
    const unsigned = records.map(({ type, content, salt }, i): UnsignedRecord => ({
      type,
      content,
      salt: salt ?? salts.subarray(i * SALT_BYTES, (i + 1) * SALT_BYTES),
    }));
    const before = this.#last;
    const ids: MessageId[] = [];
    const digests = unsigned.map((record, i) => {
      const { sentAt } = records[i] as RecordRequest;
      const context = { origin: this.#origin, author, after: this.#last, sentAt };
      const digest = digestOfUnsigned(sha256, context, record);
      this.#last = recordId(sentAt, digest);
      ids.push(this.#last);
      return digest;
    });
    const { root, paths } = buildMerkleTree(sha256, digests);
    const signature = this.#identity.sign(recordSignedBytes(root));
    return unsigned.map((record, leafIndex) => {
      const { sentAt } = records[leafIndex] as RecordRequest;
      const id = ids[leafIndex] as MessageId;
      const proof = { leafIndex, path: paths[leafIndex] as Uint8Array, signature };
      // Pooled memory: for a short record it costs a tenth of an allocation of its own.
      const body = encodeRecord(record, proof, runtime.allocUnsafe);
      return { kind: 'submit', id, after: ids[leafIndex - 1] ?? before, sentAt, body };
    });
  }
}
