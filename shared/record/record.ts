/**
 * A record is what somebody says: typed, signed, and encoded once, by its author. The same bytes are ordered, sent,
 * stored and hashed as the body of a message; the protocol never looks into them.
 *
 *     type 1 · steps 1 · place 2 · signature 64 · steps × 16 of its path · salt 16 · content
 *
 * Its id proves what it says, and its signature who says it (merkle-proof.ts). A type never changes its meaning: a new rule is
 * a new type.
 *
 * A record can be erased (erasure.ts): in the place of salt and content stands their digest then, and the highest bit of
 * its type is set. The salt is there so that nobody can guess a short text from the digest.
 */
import { assert } from '../assert.ts';
import type { MessageId, PeerKey } from '../model.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { writeKey } from '../protocol/wire/key.ts';
import { readUuid, UUID_BYTES, writeUuid } from '../protocol/wire/uuid.ts';

/**
 * Types of records. A peer keeps and passes on those that it does not know. Types from 1 to 63 are said to people, and
 * their authors can delete them.
 */
export const TEXT = 1;
/** A text that answers a message or mentions somebody (contents.ts). */
export const REFERRING_TEXT = 2;
/** A file, with or without a text (attachment.ts). */
export const FILE = 3;
/** A question with options that people can pick (list.ts). */
export const LIST = 4;
/**
 * Types from here to 63 are *changes* of an earlier message. They have no line of their own, also in a version that does
 * not know them. This one gives a message of the same author another text.
 */
export const EDIT = 32;
/** An emoji below a message, from anybody. */
export const REACTION = 33;
/** A preview for a link in a text of the same author (link-preview.ts). */
export const LINK_PREVIEW = 34;
/** One more option for a list of the same author. */
export const OPTION = 35;
/** The author's next record belongs to a topic (topic.ts). */
export const FILING = 36;
/** Moves a message of the same author to another topic. */
export const MOVE = 37;
/**
 * Types from here to 127 are *acts*: every peer takes note of them, whether it has a screen or not. They stay,
 * because later members have to know them, too. This one's content is the id of an earlier record of the same author,
 * which is to be erased everywhere.
 */
export const DELETION = 64;
/** Its content is the group's name from here on. */
export const GROUP_NAME = 65;
/** Its content is its author's name from here on. */
export const MEMBER_NAME = 66;
/** Its author has left the group for good. It has no content. */
export const DEPARTURE = 67;
/** Acts about who belongs to the group (membership.ts). With this one its author makes an invite. */
export const INVITE = 68;
/** Its author lets somebody in who has shown an invite. */
export const ADMISSION = 69;
/** An invite counts no longer. */
export const REVOCATION = 70;
/** Somebody belongs to the group no longer. */
export const REMOVAL = 71;
/** Somebody becomes an admin, or is one no longer. */
export const APPOINTMENT = 72;
/** Tells what its author's app can read from here on (features.ts): four bytes. */
export const FEATURES = 73;
/**
 * An admin hides a message, or shows it again. The bytes of the message stay: only its author can have them erased, and
 * every app refuses a record that is erased without that author's deletion.
 */
export const HIDING = 74;
/**
 * Its author puts themselves on an option of a list, or takes themselves off. As an act it can't be deleted, so nobody changes
 * the result of a closed list by that.
 */
export const PICK = 75;
/** Closes a list of the same author. */
export const CLOSING = 76;
/** An admin closes somebody else's list. */
export const ADMIN_CLOSING = 77;
/** An admin moves somebody else's message to another topic. */
export const ADMIN_MOVE = 78;
/** Opens a topic, renames it, closes it, or opens it again. */
export const TOPIC = 79;
/** This bit of a type says that the content is gone. */
export const ERASED = 0x80;
/** Bytes of a digest. */
const DIGEST_BYTES = 32;

/** Bytes of chance before the content. */
export const SALT_BYTES = 16;
/** Bytes of a signature. */
export const SIGNATURE_BYTES = 64;
/** Bytes of each step on the path from a record to what was signed. */
export const STEP_BYTES = 16;
/**
 * Most steps of a path: 2^5 records are signed together. They share the 40 µs of a signature; one more step would save
 * less than its 16 bytes cost on every link and disk.
 */
export const STEPS_MAX = 5;
/** Bytes before the path. */
const HEAD_BYTES = 4 + SIGNATURE_BYTES;
/** What a record adds to its content at most. */
export const RECORD_OVERHEAD_MAX = HEAD_BYTES + STEPS_MAX * STEP_BYTES + SALT_BYTES;

const NOTHING = new Uint8Array(0);

/** Lays out the bytes for a hash. New memory for each record would cost more than the hash. */
const writer = new ByteWriter();
/** The same for {@link lastingPart}: its length follows from the number of steps. */
const lastingByStep = Array.from(
  { length: STEPS_MAX + 1 },
  (_, steps) => new Uint8Array(HEAD_BYTES + steps * STEP_BYTES + DIGEST_BYTES),
);

/**
 * Gives memory of this length, with anything in it. Where records are many, parts of a larger block cost a tenth of
 * what a new block costs for each.
 */
export type Allocate = (length: number) => Uint8Array;

const newBytes: Allocate = (length) => new Uint8Array(length);

/** Computes SHA-256, into the memory given for a result that nobody keeps. */
export type Sha256 = (bytes: Uint8Array, into?: Uint8Array) => Uint8Array;

/** What a record's digest is over: group 16 · author 32 · after 16 · time 8 · type 1 · digest of the content 32. */
const digested = new Uint8Array(73 + DIGEST_BYTES);
const digestedView = new DataView(digested.buffer);
/** The end of it, where the content is hashed in place. */
const contentHash = digested.subarray(73);
/** For {@link digestOf}. */
const lastDigest = new Uint8Array(DIGEST_BYTES);

/** A record before it is signed. */
export interface Draft {
  readonly type: number;
  readonly salt: Uint8Array;
  readonly content: Uint8Array;
}

/** Where and when somebody says it. */
export interface Saying {
  /** The group's id. */
  readonly group: Uint8Array;
  readonly author: PeerKey;
  /** The author's record before this one. */
  readonly after: MessageId | null;
  /** The author's wall clock, milliseconds since 1970. */
  readonly sentAt: number;
}

/** The proof that a record carries: a signature over the root of a hash tree, and the way there. */
export interface Proof {
  /** Which leaf of the tree this record is. */
  readonly place: number;
  /** The neighbours on the way to the root, {@link STEP_BYTES} each. */
  readonly path: Uint8Array;
  readonly signature: Uint8Array;
}

/** A record as it is read. Of an erased one there is neither salt nor content. */
export interface Record extends Draft {
  readonly proof: Proof;
}

/** The bytes of a record. */
export function encodeRecord(
  { type, salt, content }: Draft,
  { path, place, signature }: Proof,
  allocate: Allocate = newBytes,
): Uint8Array {
  const saltAt = HEAD_BYTES + path.length;
  const bytes = allocate(saltAt + SALT_BYTES + content.length);
  bytes[0] = type;
  bytes[1] = path.length / STEP_BYTES;
  bytes[2] = place >>> 8;
  bytes[3] = place;
  bytes.set(signature, 4);
  bytes.set(path, HEAD_BYTES);
  bytes.set(salt, saltAt);
  bytes.set(content, saltAt + SALT_BYTES);
  return bytes;
}

/** Reads a record; null for bytes that are none. Its parts are views of these bytes. */
export function decodeRecord(bytes: Uint8Array): Record | null {
  const at = saltAt(bytes);
  if (at === null) return null;
  const erased = isErased(bytes);
  return {
    type: (bytes[0] as number) & ~ERASED,
    salt: erased ? NOTHING : bytes.subarray(at, at + SALT_BYTES),
    content: erased ? NOTHING : bytes.subarray(at + SALT_BYTES),
    proof: {
      place: ((bytes[2] as number) << 8) | (bytes[3] as number),
      path: bytes.subarray(HEAD_BYTES, at),
      signature: bytes.subarray(4, HEAD_BYTES),
    },
  };
}

/** Where salt and content begin, or the digest of an erased one; null for bytes that are no record. */
function saltAt(bytes: Uint8Array): number | null {
  const steps = bytes[1] ?? 0;
  const at = HEAD_BYTES + steps * STEP_BYTES;
  if (steps > STEPS_MAX || (bytes[0] ?? 0) >= (ERASED | DELETION)) return null;
  return bytes.length - at >= (isErased(bytes) ? DIGEST_BYTES : SALT_BYTES) ? at : null;
}

/** True for a record whose content is gone. */
export function isErased(bytes: Uint8Array): boolean {
  return ((bytes[0] ?? 0) & ERASED) !== 0;
}

/** True for a record that every peer takes note of. */
export function isAct(bytes: Uint8Array): boolean {
  const type = bytes[0] ?? 0;
  return type >= DELETION && type < ERASED;
}

/** True for a record of a type that every version can read. */
export function isOfFirstRelease(bytes: Uint8Array): boolean {
  const type = bytes[0] ?? 0;
  return (
    [TEXT, REFERRING_TEXT, EDIT, REACTION].includes(type) ||
    (type >= DELETION && type <= APPOINTMENT)
  );
}

/** True for an edit, the preview of a link, or an added option. Its author deletes it together with its message. */
export function isAddition(bytes: Uint8Array): boolean {
  return bytes[0] === EDIT || bytes[0] === LINK_PREVIEW || bytes[0] === OPTION;
}

/** True for an act that counts only if its author is an admin. */
export function needsAdmin(bytes: Uint8Array): boolean {
  return bytes[0] === HIDING || bytes[0] === ADMIN_CLOSING || bytes[0] === ADMIN_MOVE;
}

/** True for a record that changes an earlier message, also if its content is gone. */
export function isChange(bytes: Uint8Array): boolean {
  const type = (bytes[0] ?? 0) & ~ERASED;
  return type >= EDIT && type < DELETION;
}

/** The part of a message that the hash chain covers: it stays when the message is erased. Valid until the next call. */
export function lastingPart(sha256: Sha256, bytes: Uint8Array): Uint8Array {
  const at = saltAt(bytes);
  if (at === null) return bytes;
  const lasting = lastingByStep[bytes[1] as number] as Uint8Array;
  lasting.set(bytes.subarray(0, at));
  lasting[0] = (bytes[0] as number) | ERASED;
  lasting.set(contentDigest(sha256, bytes, at), at);
  return lasting;
}

/** The length of {@link lastingPart}; null for bytes that are no record. */
export function lastingBytes(bytes: Uint8Array): number | null {
  const at = saltAt(bytes);
  return at === null ? null : at + DIGEST_BYTES;
}

/** Valid until the next call. */
function contentDigest(sha256: Sha256, bytes: Uint8Array, at: number): Uint8Array {
  if (isErased(bytes)) return bytes.subarray(at, at + DIGEST_BYTES);
  return sha256(bytes.subarray(at), contentHash);
}

/** Which record a deletion is about; null for other records. */
export function deletedBy(bytes: Uint8Array): MessageId | null {
  const at = bytes[0] === DELETION ? saltAt(bytes) : null;
  if (at === null || bytes.length !== at + SALT_BYTES + UUID_BYTES) return null;
  return readUuid(bytes, at + SALT_BYTES);
}

/** The content of a deletion. */
export function deletionOf(id: MessageId): Uint8Array {
  const content = new Uint8Array(UUID_BYTES);
  writeUuid(id, content, 0);
  return content;
}

/** The UTF-8 bytes of a text, without copying; null for a record of another type, or none. */
export function textIn(bytes: Uint8Array): Uint8Array | null {
  const at = bytes[0] === TEXT ? saltAt(bytes) : null;
  return at === null ? null : bytes.subarray(at + SALT_BYTES);
}

/** What a record is signed by, and its id made of: everything that it says, and where. Valid until the next call. */
export function digestOf(sha256: Sha256, saying: Saying, bytes: Uint8Array): Uint8Array | null {
  const at = saltAt(bytes);
  if (at === null) return null;
  const type = (bytes[0] as number) & ~ERASED;
  return sha256(digestedOf(saying, type, contentDigest(sha256, bytes, at)), lastDigest);
}

/** The same of one that is not signed yet, in memory of its own. */
export function digestOfDraft(sha256: Sha256, saying: Saying, draft: Draft): Uint8Array {
  writer.reset();
  writer.bytes(draft.salt);
  writer.bytes(draft.content);
  return sha256(digestedOf(saying, draft.type, sha256(writer.peek(), contentHash)));
}

/** Lays out the bytes that a record's digest covers; `content` is the digest of salt and content. */
function digestedOf(saying: Saying, type: number, content: Uint8Array): Uint8Array {
  const { group, author, after, sentAt } = saying;
  digested.set(group);
  assert(writeKey(author, digested, 16), 'an author is a key');
  if (after === null) digested.fill(0, 48, 64);
  else assert(writeUuid(after, digested, 48), 'a message is known by a UUID');
  digestedView.setUint32(64, Math.floor(sentAt / 0x1_0000_0000));
  digestedView.setUint32(68, sentAt >>> 0);
  digested[72] = type;
  if (content !== contentHash) contentHash.set(content);
  return digested;
}

function writeTime(bytes: Uint8Array, at: number, time: number): void {
  const high = Math.floor(time / 0x1_0000);
  bytes[at] = high >>> 24;
  bytes[at + 1] = high >>> 16;
  bytes[at + 2] = high >>> 8;
  bytes[at + 3] = high;
  bytes[at + 4] = time >>> 8;
  bytes[at + 5] = time;
}

/** For {@link recordId}. */
const idBytes = new Uint8Array(UUID_BYTES);

/** The id of a record: a UUIDv7 of its time whose bits of chance are those of its digest. */
export function recordId(sentAt: number, digest: Uint8Array): MessageId {
  const bytes = idBytes;
  writeTime(bytes, 0, sentAt);
  for (let i = 6; i < UUID_BYTES; i++) bytes[i] = digest[i - 6] as number;
  bytes[6] = 0x70 | ((bytes[6] as number) & 0x0f);
  bytes[8] = 0x80 | ((bytes[8] as number) & 0x3f);
  return readUuid(bytes, 0) as MessageId;
}
