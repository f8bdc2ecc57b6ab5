/**
 * Erasure: replacing a deleted record with a tombstone. The tombstone embeds the signed deletion:
 *
 *     header and Merkle path · digest of salt and content 32 · after 16 · time 8 · the deletion
 *
 * So any peer can tell an erased record from one whose content was withheld, without the rest of the log. The id, the
 * signature and the hash chain stay valid. Another device of the author's person can delete it too (device-deletion.ts).
 *
 * An admin's right does not follow from the tombstone. Such a tombstone is justified only if the final log has a valid
 * ADMIN_DELETION of the record (`Roster.adminDeletions`).
 */
import type { MessageId, PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { Sha256 } from '../protocol/wire/entry-codec.ts';
import { readUuid, UUID_BYTES } from '../protocol/wire/uuid.ts';
import { lazyFor } from '../util/lazy.ts';
import type { ValueOf } from './declaration.ts';
import { deletionTargetOf, deviceDeletionIn, isPathTo } from './device-deletion.ts';
import { ADMIN_DELETION, EDIT, hasTrait } from './record-types.ts';
import {
  chainedLength,
  chainedPart,
  decodeRecord,
  deletedIdIn,
  digestOf,
  ERASED,
  isAddition,
  isControlRecord,
  isErased,
  recordId,
  recordTypeOf,
  valueIn,
} from './record.ts';

export type AdminDeletion = ValueOf<typeof ADMIN_DELETION>;

/** The roster, the store and many listeners ask about the same deletion. */
const decodedAdminDeletion = lazyFor((body: Uint8Array) => valueIn(ADMIN_DELETION, body));

/** Null for a record of another type, or if malformed. */
export function adminDeletionIn(body: Uint8Array): AdminDeletion | null {
  return recordTypeOf(body) === ADMIN_DELETION ? decodedAdminDeletion(body) : null;
}

/** The records that a deletion of any type names; empty for other records. */
export function erasureTargetsOf(body: Uint8Array): readonly MessageId[] {
  const byAdmin = adminDeletionIn(body);
  if (byAdmin !== null) return [byAdmin.message, ...byAdmin.additions];
  const target = deletionTargetOf(body);
  return target === null ? [] : [target];
}

/** A deletion embedded in an erased record. Its author is the erased record's author, or the device that the deletion names. */
type DeletionProof = Omit<Message, 'id'>;

/** The device that must have signed `deletion`; null if that is no deletion of this message. */
function deleterOf(
  { author, body, id }: Pick<Message, 'author' | 'id' | 'body'>,
  deletion: Uint8Array,
): PeerKey | null {
  if (deletedIdIn(deletion) === id) return author;
  const byAdmin = adminDeletionIn(deletion);
  if (byAdmin !== null) {
    const type = (recordTypeOf(body) ?? 0) & ~ERASED;
    const isNamed = hasTrait(type, 'deleted-with-message')
      ? byAdmin.additions.includes(id)
      : (type < EDIT || hasTrait(type, 'deleted-by-admins')) && byAdmin.message === id;
    return isNamed ? byAdmin.by : null;
  }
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
  // An addition goes only with its message, or an admin could undo an edit.
  const byAdmin = adminDeletionIn(body);
  if (byAdmin !== null && byAdmin.message !== (addedToIn(message.body) ?? message.id)) return null;
  const w = new ByteWriter();
  w.bytes(chainedPart(sha256, message.body));
  // `after` is null if the deletion is the deleting device's first record. Encode null as the deleted message's id. That is unambiguous,
  // because `after` always names a record of the same device, and the deleted message is another device's.
  w.uuid(after ?? message.id);
  w.u53(sentAt);
  w.bytes(body);
  return w.take();
}

/** The message to which an addition belongs; null for other records. The content of every addition begins with that id. */
export function addedToIn(body: Uint8Array): MessageId | null {
  const content = isAddition(body) ? decodeRecord(body)?.content : undefined;
  return content === undefined || content.length < UUID_BYTES ? null : readUuid(content, 0);
}

/** The device whose ADMIN_DELETION a tombstone embeds; null for other records. */
export function deletingAdminIn(body: Uint8Array): PeerKey | null {
  const at = isErased(body) ? chainedLength(body) : null;
  return at === null ? null : (adminDeletionIn(body.subarray(at + HEAD_BYTES))?.by ?? null);
}

/** Like {@link deletionIn}, as the message that its author has sent in the group with this origin. */
export function sentDeletionIn(
  sha256: Sha256,
  origin: Uint8Array,
  tombstone: Message,
): Message | null {
  const deletion = deletionIn(tombstone);
  const digest = deletion && digestOf(sha256, { ...deletion, origin }, deletion.body);
  return deletion && digest && { ...deletion, id: recordId(deletion.sentAt, digest) };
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
