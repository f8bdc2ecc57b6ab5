/**
 * Records without their content. Only their authors can delete them, and a deletion is a record like any other. An erased
 * record carries the deletion that is about it:
 *
 *     all that stands before its salt · digest of salt and content 32 · after 16 · time 8 · the deletion
 *
 * So everybody can tell an erased record from one whose content somebody has withheld, without knowing anything else of
 * the history. Id, signature and hash chain hold as before.
 */
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { Message } from '../protocol/types.ts';
import { UUID_BYTES } from '../protocol/wire/uuid.ts';
import { deletedBy, isAct, isErased, lastingBytes, lastingPart, type Sha256 } from './record.ts';

/** A deletion on its own: its author is that of the record that it deletes. */
type Deletion = Pick<Message, 'after' | 'sentAt' | 'body'>;

/** Bytes before the record of the deletion. */
const HEAD_BYTES = UUID_BYTES + 8;

/**
 * The body of a message without its content. Null if it stays as it is: because the deletion is about another one or by
 * somebody else, because every peer has to know what it says, or because it is erased already.
 */
export function erase(sha256: Sha256, message: Message, deletion: Message): Uint8Array | null {
  const { after, sentAt, author, body } = deletion;
  // Nobody deletes what others have written, and nobody's first message can delete anything.
  if (deletedBy(body) !== message.id || author !== message.author || after === null) return null;
  const isThere = lastingBytes(message.body) !== null;
  if (!isThere || isAct(message.body) || isErased(message.body)) return null;
  const w = new ByteWriter();
  w.bytes(lastingPart(sha256, message.body));
  w.uuid(after);
  w.u53(sentAt);
  w.bytes(body);
  return w.take();
}

/** The deletion that the body of an erased message carries; null if there is none that is about this message. */
export function deletionIn({ id, body }: Pick<Message, 'id' | 'body'>): Deletion | null {
  const at = isErased(body) ? lastingBytes(body) : null;
  if (at === null || body.length < at + HEAD_BYTES) return null;
  const r = new ByteReader(body.subarray(at));
  const deletion = { after: r.uuid(), sentAt: r.u53(), body: r.bytes(r.remaining) };
  return r.error === null && deletedBy(deletion.body) === id ? deletion : null;
}
