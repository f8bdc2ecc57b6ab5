/**
 * Erasure: replacing a deleted record with a tombstone. Only a record's author can delete it, with a signed deletion
 * record. The tombstone embeds that deletion:
 *
 *     header and Merkle path · digest of salt and content 32 · after 16 · time 8 · the deletion
 *
 * So any peer can tell an erased record from one whose content was withheld, without the rest of the log. The id, the
 * signature and the hash chain stay valid. Another device of the author's person can delete it too (device-deletion.ts).
 */
import type { PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { Sha256 } from '../protocol/wire/entry-codec.ts';
import { UUID_BYTES } from '../protocol/wire/uuid.ts';
import { deviceDeletionIn, isPathTo } from './device-deletion.ts';
import { deletedIdIn, isControlRecord, isErased, chainedLength, chainedPart } from './record.ts';

/** A deletion embedded in an erased record. Its author is the erased record's author, or the device that a DEVICE_DELETION names. */
type DeletionProof = Omit<Message, 'id'>;

/** The device that must have signed `deletion`; null if that is no deletion of this message. */
function deleterOf(
  { author, id }: Pick<Message, 'author' | 'id'>,
  deletion: Uint8Array,
): PeerKey | null {
  if (deletedIdIn(deletion) === id) return author;
  const deviceDeletion = deviceDeletionIn(deletion);
  return deviceDeletion?.message === id && isPathTo(deviceDeletion, author)
    ? deviceDeletion.by
    : null;
}

/** Length of the `after` and `time` fields that precede the embedded deletion. */
const HEAD_BYTES = UUID_BYTES + 8;

/**
 * Returns the erased form of a message's body. Null if it cannot be erased: the deletion targets another message or has
 * another author, the message is a control record, or it is already erased.
 */
export function erase(sha256: Sha256, message: Message, deletion: Message): Uint8Array | null {
  const { after, sentAt, author, body } = deletion;
  if (deleterOf(message, body) !== author) return null;
  // The author's own deletion follows the message, so it is never that device's first record.
  if (after === null && author === message.author) return null;
  const isWellFormed = chainedLength(message.body) !== null;
  if (!isWellFormed || isControlRecord(message.body) || isErased(message.body)) return null;
  const w = new ByteWriter();
  w.bytes(chainedPart(sha256, message.body));
  // `after` is null if the deletion is the deleting device's first record. Encode null as the deleted message's id. That is unambiguous,
  // because `after` always names a record of the same device, and the deleted message is another device's.
  w.uuid(after ?? message.id);
  w.u53(sentAt);
  w.bytes(body);
  return w.take();
}

/** The deletion embedded in an erased message; null if there is none that targets this message. */
export function deletionIn(message: Pick<Message, 'author' | 'id' | 'body'>): DeletionProof | null {
  const { body } = message;
  const at = isErased(body) ? chainedLength(body) : null;
  if (at === null || body.length < at + HEAD_BYTES) return null;
  const r = new ByteReader(body.subarray(at));
  const deletion = { after: r.uuid(), sentAt: r.u53(), body: r.bytes(r.remaining) };
  const author = r.error === null ? deleterOf(message, deletion.body) : null;
  if (author === null) return null;
  const isFirst = author !== message.author && deletion.after === message.id;
  return { ...deletion, author, ...(isFirst && { after: null }) };
}
