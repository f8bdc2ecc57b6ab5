/**
 * The frame of the subprotocol `storageReceipts`. A later version may append fields.
 *
 *     seq 8 · chain hash 32 · count 2 · [message 16]
 */
import type { MessageId, Seq } from '../../../shared/model.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { HASH_BYTES } from '../../../shared/protocol/wire/entry-codec.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';

/** What the sender has on its disk: the log up to `seq`, and these pending messages of the recipient's user. */
export interface StorageReceiptFrame {
  readonly seq: Seq;
  readonly hash: Uint8Array;
  readonly ids: readonly MessageId[];
}

export function encodeStorageReceipt({ hash, ids, seq }: StorageReceiptFrame): Uint8Array {
  const w = new ByteWriter();
  w.u53(seq);
  w.bytes(hash);
  w.u16(ids.length);
  for (const id of ids) w.uuid(id);
  return w.take();
}

/** Null if malformed. */
export function decodeStorageReceipt(content: Uint8Array): StorageReceiptFrame | null {
  const r = new ByteReader(content);
  const [seq, hash] = [r.u53(), r.bytes(HASH_BYTES)];
  const ids = Array.from({ length: r.count(r.u16(), UUID_BYTES) }, () => r.uuid());
  return r.error === null ? { seq, hash, ids } : null;
}
