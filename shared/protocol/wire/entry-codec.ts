/**
 * Binary encoding of messages, entries and voter sets, both for frames and in the canonical form that the hash chain
 * covers. The canonical form and the body of a `voters` entry are part of every stored history and must never change;
 * the frame encoding may change with the protocol version.
 */
import {
  BODY_BYTES_MAX,
  type PeerInfo,
  MEMBER_NAME_BYTES_MAX,
  MEMBER_NAME_LENGTH_MAX,
  TIME_MAX,
  VOTERS_MAX,
} from '../../model.ts';
import { assert } from '../../util/assert.ts';
import { err, ok, type Result } from '../../util/result.ts';
import type {
  ChainHash,
  Entry,
  EntryKind,
  Epoch,
  Message,
  PeerKey,
  Position,
  UnhashedEntry,
} from '../types.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { KEY_BYTES } from './key.ts';
import { decodeUtf8, encodeUtf8 } from './utf8.ts';

/** Length of a SHA-256 chain hash, bytes. */
export const HASH_BYTES = 32;
/**
 * Highest epoch number accepted: one election per millisecond for nine thousand years. A higher one can only be corrupt
 * or malicious, and would leave no room for the next election.
 */
const EPOCH_NUMBER_MAX = 2 ** 48;
/** UTF-8 bytes of an address: eight interfaces with IPv6 addresses and ports. */
export const ADDRESS_BYTES_MAX = 400;

/**
 * Maximum framing overhead of a message or entry: flags, two ids, author, time and length, plus an entry's epoch and
 * hash. Used to size batches.
 */
const FRAMING_BYTES = 128;

/** Bytes that an entry or a message with this body takes in a frame, at most. */
export function framedBytes(body: Uint8Array): number {
  return framedLength(body.length);
}

export function framedLength(bodyBytes: number): number {
  return bodyBytes + FRAMING_BYTES;
}

/** Minimum encoded size of an item, used to validate counts before allocating. */
const MESSAGE_BYTES_MIN = 1 + 16 + 8 + 4;
const ENTRY_BYTES_MIN = MESSAGE_BYTES_MIN + HASH_BYTES;
const MEMBER_BYTES_MIN = 4 + KEY_BYTES + 1 + 2;

const HAS_AFTER = 0x04;
const NEW_EPOCH = 0x08;
const NEW_AUTHOR = 0x10;

/** By code: the low two bits of an entry's first byte. */
const ENTRY_KINDS: readonly EntryKind[] = ['message', 'voters', 'leader'];

export function writeEpoch(writer: ByteWriter, epoch: Epoch): void {
  writer.u53(epoch.number);
  writer.peerOrZero(epoch.leader);
}

export function readEpoch(reader: ByteReader): Epoch {
  const number = reader.u53();
  const leader = reader.peerOrZero();
  if (number > EPOCH_NUMBER_MAX) reader.fail('epoch number out of range');
  if (leader === 0 && number > 0) reader.fail('epoch without a leader');
  return { number, leader };
}

export function writePosition(writer: ByteWriter, position: Position): void {
  writeEpoch(writer, position.epoch);
  writer.u53(position.seq);
}

export function readPosition(reader: ByteReader): Position {
  const epoch = readEpoch(reader);
  return { epoch, seq: reader.u53() };
}

/**
 * `flags` shares the first byte with the bit for `after`. The author is omitted if it equals the previous one in the
 * frame.
 */
function writeContent(
  writer: ByteWriter,
  message: Message,
  flags: number,
  body = message.body,
): void {
  writer.u8(message.after === null ? flags : flags | HAS_AFTER);
  writer.uuid(message.id);
  if (message.after !== null) writer.uuid(message.after);
  if ((flags & NEW_AUTHOR) !== 0) writer.key(message.author);
  writer.u53(message.sentAt);
  assert(body.length <= BODY_BYTES_MAX, 'body too long');
  writer.u32(body.length);
  writer.bytes(body);
}

function readContent(reader: ByteReader, flags: number, before: PeerKey | null): Message {
  const id = reader.uuid();
  const after = (flags & HAS_AFTER) === 0 ? null : reader.uuid();
  const author = (flags & NEW_AUTHOR) === 0 ? before : reader.key();
  if (author === null || (author === before && (flags & NEW_AUTHOR) !== 0)) {
    reader.fail('author missing or repeated');
  }
  const sentAt = reader.u53();
  if (sentAt > TIME_MAX) reader.fail('time out of range');
  const length = reader.u32();
  if (length > BODY_BYTES_MAX) reader.fail('body too long');
  return { id, author: author ?? '', after, sentAt, body: reader.bytes(length) };
}

export function writeMessages(writer: ByteWriter, messages: readonly Message[]): void {
  assert(messages.length > 0, 'no messages in a frame that carries messages');
  writer.u32(messages.length);
  let author: PeerKey | null = null;
  for (const message of messages) {
    writeContent(writer, message, message.author === author ? 0 : NEW_AUTHOR);
    author = message.author;
  }
}

export function readMessages(reader: ByteReader): Message[] {
  const count = reader.count(reader.u32(), MESSAGE_BYTES_MIN);
  if (count === 0) reader.fail('no messages');
  const messages: Message[] = [];
  let author: PeerKey | null = null;
  for (let i = 0; i < count && reader.error === null; i++) {
    const flags = reader.u8();
    if ((flags & ~(HAS_AFTER | NEW_AUTHOR)) !== 0) reader.fail('unknown flags of a message');
    const message = readContent(reader, flags, author);
    messages.push(message);
    ({ author } = message);
  }
  return messages;
}

/**
 * Writes the entries that directly follow `prev`. Seqs are implicit, and an epoch is omitted if it equals the previous
 * one.
 */
export function writeEntries(writer: ByteWriter, prev: Position, entries: readonly Entry[]): void {
  writer.u32(entries.length);
  let { seq, epoch } = prev;
  let author: PeerKey | null = null;
  for (const entry of entries) {
    assert(entry.seq === ++seq, 'entries of a frame are not contiguous');
    const same = entry.epoch.number === epoch.number && entry.epoch.leader === epoch.leader;
    const kind = ENTRY_KINDS.indexOf(entry.kind);
    const isNew = entry.author !== author;
    writeContent(writer, entry, kind | (same ? 0 : NEW_EPOCH) | (isNew ? NEW_AUTHOR : 0));
    if (!same) writeEpoch(writer, entry.epoch);
    ({ author, epoch } = entry);
    assert(entry.hash.length === HASH_BYTES, 'a chain hash has 32 bytes');
    writer.bytes(entry.hash);
  }
}

export function readEntries(reader: ByteReader, prev: Position): Entry[] {
  const count = reader.count(reader.u32(), ENTRY_BYTES_MIN);
  if (prev.seq + count > Number.MAX_SAFE_INTEGER) reader.fail('seq beyond 2^53');
  const entries: Entry[] = [];
  let epoch = prev.epoch;
  let before: PeerKey | null = null;
  for (let i = 1; i <= count && reader.error === null; i++) {
    const flags = reader.u8();
    const kind = ENTRY_KINDS[flags & 0x03];
    if (kind === undefined || flags > 0x1f) {
      reader.fail('unknown kind or flags of an entry');
      break;
    }
    const { id, author, after, sentAt, body } = readContent(reader, flags, before);
    before = author;
    if ((flags & NEW_EPOCH) !== 0) epoch = readNewEpoch(reader, epoch);
    checkBody(reader, kind, body);
    const hash = reader.bytes(HASH_BYTES);
    entries.push({ id, author, after, sentAt, body, seq: prev.seq + i, epoch, kind, hash });
  }
  return entries;
}

function readNewEpoch(reader: ByteReader, before: Epoch): Epoch {
  const epoch = readEpoch(reader);
  const same = epoch.number === before.number && epoch.leader === before.leader;
  if (same) reader.fail('epoch repeated');
  return epoch;
}

function checkBody(reader: ByteReader, kind: EntryKind, body: Uint8Array): void {
  if (kind === 'message' || reader.error !== null) return;
  if (kind === 'leader') {
    if (body.length > 0) reader.fail('a leader entry has no body');
    return;
  }
  const members = decodeVoters(body);
  if (!members.ok) reader.fail(members.error);
}

export function writeMemberName(writer: ByteWriter, name: string): void {
  assert(name.length <= MEMBER_NAME_LENGTH_MAX, 'name too long');
  const bytes = encodeUtf8(name);
  writer.u8(bytes.length);
  writer.bytes(bytes);
}

export function readMemberName(reader: ByteReader): string {
  const name = readText(reader, reader.u8(), MEMBER_NAME_BYTES_MAX);
  if (name.length > MEMBER_NAME_LENGTH_MAX) reader.fail('name too long');
  return name;
}

export function writeMember(writer: ByteWriter, member: PeerInfo): void {
  writer.peer(member.id);
  writer.key(member.key);
  writeMemberName(writer, member.name);
  const address = encodeUtf8(member.address);
  assert(address.length <= ADDRESS_BYTES_MAX, 'address too long');
  writer.u16(address.length);
  writer.bytes(address);
}

export function readMember(reader: ByteReader): PeerInfo {
  const id = reader.peer();
  const key = reader.key();
  const name = readMemberName(reader);
  const address = readText(reader, reader.u16(), ADDRESS_BYTES_MAX);
  return { id, key, name, address };
}

/** A short text whose length has been read; too long, or not UTF-8, is an error of the frame. */
export function readText(reader: ByteReader, length: number, max: number): string {
  if (length > max) reader.fail('text too long');
  const text = decodeUtf8(reader.bytes(length));
  if (text === null) reader.fail('text is not UTF-8');
  return text ?? '';
}

/** Writes members in any order, duplicates allowed, as in an ADDRESSES frame. */
export function writeMemberRows(writer: ByteWriter, members: readonly PeerInfo[]): void {
  writer.u16(members.length);
  for (const member of members) writeMember(writer, member);
}

export function readMemberRows(reader: ByteReader): PeerInfo[] {
  const count = reader.count(reader.u16(), MEMBER_BYTES_MIN);
  const members: PeerInfo[] = [];
  for (let i = 0; i < count && reader.error === null; i++) members.push(readMember(reader));
  return members;
}

/** Fails unless ids ascend strictly. */
export function checkAscending(reader: ByteReader, ids: readonly { readonly id: number }[]): void {
  for (let i = 1; i < ids.length; i++) {
    const before = ids[i - 1];
    const here = ids[i];
    if (before !== undefined && here !== undefined && before.id >= here.id) {
      reader.fail('list is not ascending');
      return;
    }
  }
}

/**
 * Encodes the body of a `voters` entry. The caller must pass the full set, ascending by id, with 1 … {@link VOTERS_MAX}
 * members.
 */
export function encodeVoters(members: readonly PeerInfo[]): Uint8Array {
  assert(members.length > 0 && members.length <= VOTERS_MAX, 'a list has 1 to 128 members');
  const writer = new ByteWriter();
  writeMemberRows(writer, members);
  const body = writer.take();
  assert(decodeVoters(body).ok, 'members are not ascending by id');
  return body;
}

/**
 * Decodes the body of a `voters` entry. A later version may append per-voter data, which is skipped.
 */
export function decodeVoters(body: Uint8Array): Result<PeerInfo[], string> {
  const reader = new ByteReader(body);
  const members = readMemberRows(reader);
  if (reader.error === null) checkVoterSet(reader, members);
  return reader.error === null ? ok(members) : err(reader.error);
}

/** The voters that a `voters` entry of the log lists. */
export function votersIn({ body }: Entry): PeerInfo[] {
  const decoded = decodeVoters(body);
  return decoded.ok ? decoded.value : [];
}

/** Fails unless the ids form a valid voter set. */
export function checkVoterSet(
  reader: ByteReader,
  voterSet: readonly { readonly id: number }[],
): void {
  if (voterSet.length === 0) reader.fail('empty list of voters');
  if (voterSet.length > VOTERS_MAX) reader.fail('too many voters');
  checkAscending(reader, voterSet);
}

function writeCanonical(writer: ByteWriter, entry: UnhashedEntry, body = entry.body): void {
  writer.u53(entry.seq);
  writeEpoch(writer, entry.epoch);
  writeContent(writer, entry, ENTRY_KINDS.indexOf(entry.kind) | NEW_AUTHOR, body);
}

/**
 * The canonical encoding of an entry for the hash chain: every field but the hash, each fixed-length or
 * length-prefixed, so that no two entries encode alike.
 */
export function canonicalEntry(entry: UnhashedEntry): Uint8Array {
  const writer = new ByteWriter();
  writeCanonical(writer, entry);
  return writer.take();
}

/** SHA-256, provided by the host. `into` is an optional output buffer for a result that the caller does not retain. */
export type Sha256 = (bytes: Uint8Array, into?: Uint8Array) => Uint8Array;

/**
 * The production chain hash: SHA-256 of the previous hash and {@link canonicalEntry}. `bodyOf` selects what it covers
 * of the body; by default all of it.
 */
export function chainHashWith(
  sha256: Sha256,
  bodyOf: (entry: UnhashedEntry) => Uint8Array = (entry) => entry.body,
): ChainHash {
  const writer = new ByteWriter();
  return (previous, entry, into) => {
    writer.reset();
    writer.bytes(previous);
    writeCanonical(writer, entry, bodyOf(entry));
    return sha256(writer.peek(), into);
  };
}

/** Hash 0, before the first entry: two groups never share a history. */
export function groupHash(sha256: Sha256, groupId: Uint8Array): Uint8Array {
  return sha256(groupId);
}
