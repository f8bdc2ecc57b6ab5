/**
 * A record is the body of a message: typed, signed and encoded once, by its author. The same bytes are ordered, sent,
 * stored and hashed, and are opaque to the replication protocol.
 *
 *     type 1 · depth 1 · leaf index 2 · signature 64 · [expiry 6] · Merkle path depth × 16 · salt 16 · content
 *
 * Its id is derived from its content, and its signature proves its author (merkle-proof.ts). A type never changes its
 * meaning: a new rule needs a new type. The highest bit of the depth announces an expiry (expiry.ts), which no control record has.
 *
 * In an erased record (erasure.ts) the digest of salt and content replaces them, and the highest bit of the type is
 * set. The salt prevents guessing a short text from that digest.
 */
import type { MessageId, PeerKey } from '../model.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { HASH_BYTES, type Sha256 } from '../protocol/wire/entry-codec.ts';
import { SIGNATURE_BYTES, writeKey } from '../protocol/wire/key.ts';
import { readUuid, UUID_BYTES, writeUuid } from '../protocol/wire/uuid.ts';
import { assert } from '../util/assert.ts';
import type { RecordType } from './declaration.ts';
import {
  ADMISSION,
  APPOINTMENT,
  decodeValue,
  DELETION,
  DESCRIPTION,
  DEVICE_ADMISSION,
  EDIT,
  hasTrait,
  permissionOf,
  REACTION,
  TEXT_WITH_REFERENCES,
  REMOVAL,
  RETIREMENT,
  TEXT,
} from './record-types.ts';

/** This bit is set in the type of an erased record. */
export const ERASED = 0x80;

/** This bit is set in the depth of a record that expires. */
const EXPIRES = 0x80;
/** Milliseconds since 1970. */
export const EXPIRY_BYTES = 6;
/** An expiry is handled as two halves, because integer arithmetic is faster than a float's remainder. */
const U24_END = 0x100_0000;

/** Random salt before the content. */
export const SALT_BYTES = 16;
export { SIGNATURE_BYTES };
/** Length of each sibling hash in a Merkle path. */
export const NODE_BYTES = 16;
/**
 * Maximum Merkle tree depth: 2^5 records share one signature of 40 µs. Another level would save less than its 16 bytes
 * cost on every connection and disk.
 */
export const MERKLE_DEPTH_MAX = 5;
/** Length of the header before the Merkle path. */
export const HEADER_BYTES = 4 + SIGNATURE_BYTES;
/** What a record adds to its content at most. */
export const RECORD_OVERHEAD_MAX =
  HEADER_BYTES + EXPIRY_BYTES + MERKLE_DEPTH_MAX * NODE_BYTES + SALT_BYTES;

const NOTHING = new Uint8Array(0);

/** Reused buffer for hashing: allocating one per record costs more than the hash. */
const writer = new ByteWriter();
/** Reused buffers for {@link chainedPart}, by the offset of the digest. */
const chainedBuffers: Uint8Array[] = [];

/** Returns uninitialised memory. For many records, slices of a larger block cost a tenth of separate allocations. */
export type Allocate = (length: number) => Uint8Array;

const newBytes: Allocate = (length) => new Uint8Array(length);

/** The input of a record's digest: group 16 · author 32 · after 16 · time 8 · type 1 · content digest 32 · [expiry 6]. */
const expiringDigestInput = new Uint8Array(73 + HASH_BYTES + EXPIRY_BYTES);
const digestInput = expiringDigestInput.subarray(0, -EXPIRY_BYTES);
const digestInputView = new DataView(digestInput.buffer);
/** The last field of `digestInput`, so that the content digest is written in place. */
const contentHash = digestInput.subarray(73);
/** A buffer that {@link digestOf} reuses. */
const lastDigest = new Uint8Array(HASH_BYTES);

/** A record before it is signed. */
export interface UnsignedRecord {
  readonly type: number;
  readonly salt: Uint8Array;
  readonly content: Uint8Array;
  /** Null or missing for a record that stays. */
  readonly expiresAt?: number | null | undefined;
}

/** The context that a record's digest binds it to. */
export interface DigestScope {
  /** The group's id before any fork. */
  readonly origin: Uint8Array;
  readonly author: PeerKey;
  /** The id of the author's previous record. */
  readonly after: MessageId | null;
  /**
   * The author's timestamp, milliseconds since 1970: from its hybrid clock (hybrid-clock.ts), or from its wall clock
   * for the `wall-time` types and for records that the peer writes on its own.
   */
  readonly sentAt: number;
}

/** A record's proof of authorship: the signature over a Merkle root, and the path to that root. */
export interface MerkleProof {
  /** The record's leaf index. */
  readonly leafIndex: number;
  /** The sibling hashes from the leaf to the root, {@link NODE_BYTES} each. */
  readonly path: Uint8Array;
  readonly signature: Uint8Array;
}

/** A decoded record. An erased one has neither salt nor content. */
export interface DecodedRecord extends UnsignedRecord {
  readonly proof: MerkleProof;
}

export function encodeRecord(
  { type, salt, content, expiresAt = null }: UnsignedRecord,
  { path, leafIndex, signature }: MerkleProof,
  allocate: Allocate = newBytes,
): Uint8Array {
  const pathAt = HEADER_BYTES + (expiresAt === null ? 0 : EXPIRY_BYTES);
  const saltAt = pathAt + path.length;
  const bytes = allocate(saltAt + SALT_BYTES + content.length);
  bytes[0] = type;
  bytes[1] = (path.length / NODE_BYTES) | (expiresAt === null ? 0 : EXPIRES);
  bytes[2] = leafIndex >>> 8;
  bytes[3] = leafIndex;
  bytes.set(signature, 4);
  if (expiresAt !== null) writeExpiry(expiresAt, bytes, HEADER_BYTES);
  bytes.set(path, pathAt);
  bytes.set(salt, saltAt);
  bytes.set(content, saltAt + SALT_BYTES);
  return bytes;
}

/** Null if malformed. The result's fields are views into `bytes`. */
export function decodeRecord(bytes: Uint8Array): DecodedRecord | null {
  const at = saltAt(bytes);
  if (at === null) return null;
  const erased = isErased(bytes);
  const expiresAt = expiryOf(bytes);
  return {
    ...(expiresAt !== null && { expiresAt }),
    type: (bytes[0] as number) & ~ERASED,
    salt: erased ? NOTHING : bytes.subarray(at, at + SALT_BYTES),
    content: erased ? NOTHING : bytes.subarray(at + SALT_BYTES),
    proof: {
      leafIndex: ((bytes[2] as number) << 8) | (bytes[3] as number),
      path: bytes.subarray(at - depthOf(bytes) * NODE_BYTES, at),
      signature: bytes.subarray(4, HEADER_BYTES),
    },
  };
}

/** The offset of the salt, or of the digest in an erased record; null if malformed. */
function saltAt(bytes: Uint8Array): number | null {
  const depth = depthOf(bytes);
  const expires = hasExpiry(bytes);
  const at = HEADER_BYTES + (expires ? EXPIRY_BYTES : 0) + depth * NODE_BYTES;
  if (depth > MERKLE_DEPTH_MAX || (bytes[0] ?? 0) >= (ERASED | DELETION)) return null;
  if (expires && isControlRecord(bytes)) return null;
  return bytes.length - at >= (isErased(bytes) ? HASH_BYTES : SALT_BYTES) ? at : null;
}

/** The number of hashes in a record's Merkle path. */
export function depthOf(bytes: Uint8Array): number {
  return (bytes[1] ?? 0) & ~EXPIRES;
}

function hasExpiry(bytes: Uint8Array): boolean {
  return (bytes[1] ?? 0) >= EXPIRES;
}

/** When a record expires, milliseconds since 1970, also if it is erased. Null if it stays, or is malformed. */
export function expiryOf(bytes: Uint8Array): number | null {
  if (!hasExpiry(bytes) || saltAt(bytes) === null) return null;
  return u24At(bytes, HEADER_BYTES) * U24_END + u24At(bytes, HEADER_BYTES + 3);
}

function u24At(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at] as number) << 16) | ((bytes[at + 1] as number) << 8) | (bytes[at + 2] as number)
  );
}

/** The most significant byte comes first, so that the bytes sort like the times. */
export function writeExpiry(time: number, into: Uint8Array, at: number): void {
  const capped = Math.min(time, U24_END * U24_END - 1);
  const high = Math.floor(capped / U24_END);
  const low = capped - high * U24_END;
  for (let i = 0; i < 3; i++) {
    into[at + i] = high >>> (16 - 8 * i);
    into[at + 3 + i] = low >>> (16 - 8 * i);
  }
}

/** The type byte, with the {@link ERASED} bit if it is set. Undefined if there is no record. */
export function recordTypeOf(bytes: Uint8Array | undefined): number | undefined {
  return bytes?.[0];
}

export function isErased(bytes: Uint8Array): boolean {
  return ((bytes[0] ?? 0) & ERASED) !== 0;
}

/** True for a control record, which every peer interprets. */
export function isControlRecord(bytes: Uint8Array): boolean {
  const type = bytes[0] ?? 0;
  return type >= DELETION && type < ERASED;
}

/** True for a record from which peers derive the group's state: a control record, or the typed text of a decision unless it is erased. */
export function isReplayedRecord(bytes: Uint8Array): boolean {
  const type = bytes[0] ?? 0;
  return type >= DESCRIPTION && type < ERASED;
}

/** True for a record of a type that every version can read. */
export function isReadableByEveryVersion(bytes: Uint8Array): boolean {
  const type = bytes[0] ?? 0;
  const contentTypes: readonly number[] = [TEXT, TEXT_WITH_REFERENCES, EDIT, REACTION];
  return contentTypes.includes(type) || (type >= DELETION && type <= APPOINTMENT);
}

/** True for an edit, a link preview, an added option, a schedule or a reduced picture. These are deleted with their message. */
export function isAddition(bytes: Uint8Array): boolean {
  return hasTrait(bytes[0], 'deleted-with-message');
}

/** True for a message with a file, unless it is erased. */
export function hasFile(bytes: Uint8Array): boolean {
  return hasTrait(bytes[0], 'file');
}

/** True for an answer that was written to stay in its thread, also if it is erased. */
export function isThreadOnly(bytes: Uint8Array): boolean {
  return hasTrait((bytes[0] ?? 0) & ~ERASED, 'thread-only');
}

/** True for a message with a list, unless it is erased. */
export function hasList(bytes: Uint8Array): boolean {
  return hasTrait(bytes[0], 'list');
}

/** True for the admission of a person or of a linked device. */
export function isAdmission(bytes: Uint8Array): boolean {
  return bytes[0] === ADMISSION || bytes[0] === DEVICE_ADMISSION;
}

/** True for a removal or a retirement, which take effect as soon as they are seen. */
export function isExclusion(bytes: Uint8Array): boolean {
  return bytes[0] === REMOVAL || bytes[0] === RETIREMENT;
}

/** True for a control record that is valid only if its author is an admin. Membership and the browser policy have their own rules. */
export function needsAdmin(bytes: Uint8Array): boolean {
  return permissionOf(bytes[0]) === 'admin' || isServerChoice(bytes);
}

/** True for a choice of relays, of file servers or of the messages' lifetime. In a direct chat, which has no admin, both persons may write one. */
export function isServerChoice(bytes: Uint8Array): boolean {
  return permissionOf(bytes[0]) === 'admin-or-direct';
}

/** True for an amendment of an earlier message, even if erased. */
export function isAmendment(bytes: Uint8Array): boolean {
  const type = (bytes[0] ?? 0) & ~ERASED;
  return type >= EDIT && type < DELETION;
}

/** The part of a message that the hash chain covers; erasure does not change it. Valid until the next call. */
export function chainedPart(sha256: Sha256, bytes: Uint8Array): Uint8Array {
  const at = saltAt(bytes);
  if (at === null) return bytes;
  const chained = (chainedBuffers[at] ??= new Uint8Array(at + HASH_BYTES));
  chained.set(bytes.subarray(0, at));
  chained[0] = (bytes[0] as number) | ERASED;
  chained.set(contentDigest(sha256, bytes, at), at);
  return chained;
}

/** The length of {@link chainedPart}; null if malformed. */
export function chainedLength(bytes: Uint8Array): number | null {
  const at = saltAt(bytes);
  return at === null ? null : at + HASH_BYTES;
}

/** The digest of salt and content, which start at offset `at`. The result is valid until the next call. */
function contentDigest(sha256: Sha256, bytes: Uint8Array, at: number): Uint8Array {
  if (isErased(bytes)) return bytes.subarray(at, at + HASH_BYTES);
  return sha256(bytes.subarray(at), contentHash);
}

/** What a record of this type holds; null for another type, and if it is erased or malformed. */
export function valueIn<Value>(type: RecordType<Value>, bytes: Uint8Array): Value | null {
  const at = bytes[0] === type ? saltAt(bytes) : null;
  return at === null ? null : decodeValue(type, bytes.subarray(at + SALT_BYTES));
}

/** The id that a deletion targets; null for other records. */
export function deletedIdIn(bytes: Uint8Array): MessageId | null {
  return valueIn(DELETION, bytes)?.message ?? null;
}

/** The UTF-8 bytes of a text, without copying; null for another record type, or if malformed. */
export function textIn(bytes: Uint8Array): Uint8Array | null {
  const at = bytes[0] === TEXT ? saltAt(bytes) : null;
  return at === null ? null : bytes.subarray(at + SALT_BYTES);
}

/** The digest of a record's content and context, from which its signature and id derive. Valid until the next call. */
export function digestOf(
  sha256: Sha256,
  context: DigestScope,
  bytes: Uint8Array,
): Uint8Array | null {
  const at = saltAt(bytes);
  if (at === null) return null;
  const type = (bytes[0] as number) & ~ERASED;
  const content = contentDigest(sha256, bytes, at);
  return sha256(digestInputOf(context, type, content, expiryOf(bytes)), lastDigest);
}

/** Like {@link digestOf}, for an unsigned record. The result is newly allocated. */
export function digestOfUnsigned(
  sha256: Sha256,
  context: DigestScope,
  unsigned: UnsignedRecord,
): Uint8Array {
  writer.reset();
  writer.bytes(unsigned.salt);
  writer.bytes(unsigned.content);
  const content = sha256(writer.peek(), contentHash);
  return sha256(digestInputOf(context, unsigned.type, content, unsigned.expiresAt ?? null));
}

/** Lays out the bytes that a record's digest covers; `content` is the digest of salt and content. */
function digestInputOf(
  context: DigestScope,
  type: number,
  content: Uint8Array,
  expiresAt: number | null,
): Uint8Array {
  const { origin, author, after, sentAt } = context;
  digestInput.set(origin);
  assert(writeKey(author, digestInput, 16), 'the author is a valid public key');
  if (after === null) digestInput.fill(0, 48, 64);
  else assert(writeUuid(after, digestInput, 48), 'the previous message id is a valid UUID');
  digestInputView.setUint32(64, Math.floor(sentAt / 0x1_0000_0000));
  digestInputView.setUint32(68, sentAt >>> 0);
  digestInput[72] = type;
  if (content !== contentHash) contentHash.set(content);
  if (expiresAt === null) return digestInput;
  writeExpiry(expiresAt, expiringDigestInput, digestInput.length);
  return expiringDigestInput;
}

/** A buffer that {@link recordId} reuses. */
const idBytes = new Uint8Array(UUID_BYTES);
const idView = new DataView(idBytes.buffer);

/** A record's id: a UUIDv7 of its timestamp, with the random bits taken from its digest. */
export function recordId(sentAt: number, digest: Uint8Array): MessageId {
  idView.setUint32(0, Math.floor(sentAt / 0x1_0000));
  idView.setUint16(4, sentAt);
  for (let i = 6; i < UUID_BYTES; i++) idBytes[i] = digest[i - 6] as number;
  idBytes[6] = 0x70 | ((idBytes[6] as number) & 0x0f);
  idBytes[8] = 0x80 | ((idBytes[8] as number) & 0x3f);
  return readUuid(idBytes, 0) as MessageId;
}

/** The `sentAt` of the record with this id. */
export function timeOfId(id: MessageId): number {
  return Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16);
}
