/**
 * Erasure: replacing a deleted record with a tombstone. Only a record's author can delete it, with a signed deletion
 * record. The tombstone embeds that deletion:
 *
 *     header and Merkle path · digest of salt and content 32 · after 16 · time 8 · the deletion
 *
 * So any peer can tell an erased record from one whose content was withheld, without the rest of the log. The id, the
 * signature and the hash chain stay valid.
 */
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { Message } from '../protocol/types.ts';
import { UUID_BYTES } from '../protocol/wire/uuid.ts';
import {
  deletedBy,
  isControlRecord,
  isErased,
  chainedLength,
  chainedPart,
  type Sha256,
} from './record.ts';

/** A deletion embedded in an erased record. Its author is implied: it is that record's author. */
type Deletion = Pick<Message, 'after' | 'sentAt' | 'body'>;

/** Length of the `after` and `time` fields that precede the embedded deletion. */
const HEAD_BYTES = UUID_BYTES + 8;

/**
 * Returns the erased form of a message's body. Null if it cannot be erased: the deletion targets another message or has
 * another author, the message is a control record, or it is already erased.
 */
export function erase(sha256: Sha256, message: Message, deletion: Message): Uint8Array | null {
  const { after, sentAt, author, body } = deletion;
  // Only the author can delete a message, so a deletion is never its author's first record.
  if (deletedBy(body) !== message.id || author !== message.author || after === null) return null;
  const isThere = chainedLength(message.body) !== null;
  if (!isThere || isControlRecord(message.body) || isErased(message.body)) return null;
  const w = new ByteWriter();
  w.bytes(chainedPart(sha256, message.body));
  w.uuid(after);
  w.u53(sentAt);
  w.bytes(body);
  return w.take();
}

/** The deletion embedded in an erased message; null if there is none that targets this message. */
export function deletionIn({ id, body }: Pick<Message, 'id' | 'body'>): Deletion | null {
  const at = isErased(body) ? chainedLength(body) : null;
  if (at === null || body.length < at + HEAD_BYTES) return null;
  const r = new ByteReader(body.subarray(at));
  const deletion = { after: r.uuid(), sentAt: r.u53(), body: r.bytes(r.remaining) };
  return r.error === null && deletedBy(deletion.body) === id ? deletion : null;
}
