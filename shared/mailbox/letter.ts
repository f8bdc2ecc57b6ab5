/**
 * A letter is the content of an envelope: the sender's receipt, committed entries with checkpoints, and pending records.
 * The sender's identity key signs these bytes. A later version may append fields, and changes none up to the protocol number.
 *
 *     group 16 · sender · time 8 · recipients · receipt · entries · checkpoints · messages · fork · welcome · push · blobs · reads · protocol 2 · topics · holes
 */
import { type PeerInfo, type MessageId, type PeerKey, type Seq, TIME_MAX } from '../model.ts';
import { UNNAMED_PROTOCOL } from '../protocol-number.ts';
import {
  type PendingReads,
  readPendingReads,
  writePendingReads,
} from '../protocol/pending-reads.ts';
import { readTopicReads, type TopicReads, writeTopicReads } from '../protocol/topic-reads.ts';
import type { Epoch, Message } from '../protocol/types.ts';
import { ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import {
  HASH_BYTES,
  readEpoch,
  readMember,
  readMemberRows,
  readMessages,
  writeEpoch,
  writeMember,
  writeMemberRows,
  writeMessages,
} from '../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import {
  type PushSection,
  readPushSection,
  readShortIds,
  writePushSection,
  writeShortIds,
} from '../push/section.ts';
import type { CheckpointRecord } from '../record/mailbox.ts';
import { CHECKPOINT, encodeValue } from '../record/record-types.ts';
import { SIGNATURE_BYTES } from '../record/record.ts';
import { isHole } from '../holes/holes.ts';
import { type BlobSection, readBlobSection, writeBlobSection } from './blob-section.ts';
import { type HoleSection, readHoleSection, writeHoleSection } from '../holes/hole-section.ts';
import { type LogSegment, readSegment, writeSegment } from '../protocol/wire/log-segment.ts';

const GROUP_BYTES = 16;
const CHECKPOINTS_MAX = 16;
/** An envelope holds one boxed key for each recipient, and counts them in one byte. */
const RECIPIENTS_MAX = 255;
export const ACK_RANGES_MAX = 1_024;

export const NO_PUSHES: PushSection = {
  canPush: false,
  at: 0,
  claimed: [],
  released: [],
  pushedTo: [],
  held: [],
  subscriptions: [],
};
const NO_BLOBS: BlobSection = { has: [], wants: [], triedPointer: 0, pointer: null };

/** A checkpoint signed by a voter. Any member may forward it. */
export interface SignedCheckpoint extends CheckpointRecord {
  readonly by: PeerKey;
  /** Over {@link checkpointSignedBytes}. */
  readonly signature: Uint8Array;
}

/**
 * A receipt's acknowledgement of one author's pending records: the contiguous range of that author's chain, from `first` to `last`, that
 * the receipt's sender holds.
 */
export interface AckRange {
  readonly author: PeerKey;
  /** Null if the member has all earlier records too. */
  readonly first: MessageId | null;
  readonly last: MessageId;
}

/** What the sender has stored. */
export interface StorageReceipt {
  readonly commit: Seq;
  readonly promised: Epoch;
  /**
   * The sender needs no entries up to this seq by mail. It exceeds `commit` only if the sender lacks more history than mail can bring,
   * and follows the newest entries without that history.
   */
  readonly coveredTo: Seq;
  readonly ackRanges: readonly AckRange[];
  /** The sender has found a gap, and asks for everything that it lacks. */
  readonly wantsRefill: boolean;
  /** The user's read mark; 0 if it is private. */
  readonly readTo: Seq;
}

/** What a joining peer needs besides the records. */
export interface Welcome {
  /** The sender's encoded credentials, as in a handshake. */
  readonly credentials: Uint8Array;
  /** If false, the letter has no entries, and its messages are the membership records and the newest messages. */
  readonly hasHistory: boolean;
  readonly members: readonly PeerInfo[];
}

export interface Letter {
  readonly groupId: Uint8Array;
  readonly sender: PeerInfo;
  readonly sentAt: number;
  /** The devices that the letter is sealed for, as {@link shortKeyOf} numbers. */
  readonly recipients: readonly number[];
  readonly receipt: StorageReceipt;
  readonly segment: LogSegment | null;
  readonly checkpoints: readonly SignedCheckpoint[];
  readonly messages: readonly Message[];
  /** The evidence of a GONE_ON refusal, for members that have not followed the sender's fork yet; otherwise empty. */
  readonly fork: Uint8Array;
  readonly welcome: Welcome | null;
  /** A stored letter may end before any of the following fields. An absent section is written as an empty one. */
  readonly push?: PushSection;
  readonly blobs?: BlobSection;
  /** The user's read marks for pending messages, which `receipt.readTo` can't express. Absent if the user's read marks are private. */
  readonly pendingReads?: PendingReads;
  /** The sender's protocol number. */
  readonly protocol: number;
  /** The user's read marks of topics. Absent if there are none, or they are private. */
  readonly topicReads?: TopicReads | undefined;
  /** Absent unless the sender's log has holes, or it answers another device's. */
  readonly holes?: HoleSection | undefined;
}

export function checkpointSignedBytes(groupId: Uint8Array, claim: CheckpointRecord): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep checkpoint\0'));
  w.bytes(groupId);
  w.bytes(encodeValue(CHECKPOINT, claim));
  return w.take();
}

/** The records in a letter, committed or not. */
export function recordsIn({
  messages,
  segment,
}: Pick<Letter, 'messages' | 'segment'>): readonly Message[] {
  const entries = segment?.entries ?? [];
  return [...entries.filter((entry) => entry.kind === 'message' && !isHole(entry)), ...messages];
}

/** Whether a letter has no record, and no key that opens one. Only such a letter may be sealed for lasting keys. */
export function isBare(
  letter: Pick<Letter, 'blobs' | 'holes' | 'messages' | 'segment' | 'welcome'>,
): boolean {
  const { blobs, holes, welcome } = letter;
  const { answer = null, confirmation = null, deletions = [] } = holes ?? {};
  const parts = [welcome, blobs?.pointer ?? null, answer, confirmation];
  return recordsIn(letter).length + deletions.length === 0 && parts.every((part) => part === null);
}

export function encodeLetter(letter: Letter): Uint8Array {
  const w = new ByteWriter();
  w.bytes(letter.groupId);
  writeMember(w, letter.sender);
  w.u53(letter.sentAt);
  writeShortIds(w, letter.recipients);
  writeStorageReceipt(w, letter.receipt);
  writeOptional(w, letter.segment, (segment) => writeSegment(w, segment));
  const checkpoints = letter.checkpoints.slice(-CHECKPOINTS_MAX);
  w.u8(checkpoints.length);
  for (const checkpoint of checkpoints) writeCheckpoint(w, checkpoint);
  const { messages } = letter;
  writeOptional(w, messages.length === 0 ? null : messages, (all) => writeMessages(w, all));
  writeSized(w, letter.fork);
  writeOptional(w, letter.welcome, ({ credentials, hasHistory, members }) => {
    writeSized(w, credentials);
    w.u8(Number(hasHistory));
    writeMemberRows(w, members);
  });
  writePushSection(w, letter.push ?? NO_PUSHES);
  writeBlobSection(w, letter.blobs ?? NO_BLOBS);
  writePendingReads(w, letter.pendingReads ?? []);
  w.u16(letter.protocol);
  if (letter.topicReads ?? letter.holes) writeTopicReads(w, letter.topicReads ?? {});
  if (letter.holes !== undefined) writeHoleSection(w, letter.holes);
  return w.take();
}

/** Null if malformed. The result's byte fields are views into `bytes`. */
export function decodeLetter(bytes: Uint8Array): Letter | null {
  const r = new ByteReader(bytes);
  const letter: Letter = {
    groupId: r.bytes(GROUP_BYTES),
    sender: readMember(r),
    sentAt: r.u53(),
    recipients: readShortIds(r, RECIPIENTS_MAX),
    receipt: readStorageReceipt(r),
    segment: r.flag() ? readSegment(r) : null,
    checkpoints: readList(r, r.u8(), CHECKPOINTS_MAX, readCheckpoint),
    messages: r.flag() ? readMessages(r) : [],
    fork: r.bytes(r.u32()),
    welcome: r.flag()
      ? { credentials: r.bytes(r.u32()), hasHistory: r.flag(), members: readMemberRows(r) }
      : null,
    ...(r.remaining > 0 && { push: readPushSection(r) }),
    ...(r.remaining > 0 && { blobs: readBlobSection(r) }),
    ...(r.remaining > 0 && unlessEmpty(readPendingReads(r))),
    protocol: r.remaining > 0 ? r.u16() : UNNAMED_PROTOCOL,
    ...(r.remaining > 0 && { topicReads: readTopicReads(r) }),
    ...(r.remaining > 0 && { holes: readHoleSection(r) }),
  };
  return r.error === null && letter.sentAt <= TIME_MAX ? letter : null;
}

function unlessEmpty(pendingReads: PendingReads): Pick<Letter, 'pendingReads'> {
  return pendingReads.length === 0 ? {} : { pendingReads };
}

function writeStorageReceipt(w: ByteWriter, receipt: StorageReceipt): void {
  w.u53(receipt.commit);
  writeEpoch(w, receipt.promised);
  w.u53(receipt.coveredTo);
  const ackRanges = receipt.ackRanges.slice(0, ACK_RANGES_MAX);
  w.u16(ackRanges.length);
  for (const { author, first, last } of ackRanges) {
    w.key(author);
    writeOptional(w, first, (id) => w.uuid(id));
    w.uuid(last);
  }
  w.u8(Number(receipt.wantsRefill));
  w.u53(receipt.readTo);
}

function readStorageReceipt(r: ByteReader): StorageReceipt {
  return {
    commit: r.u53(),
    promised: readEpoch(r),
    coveredTo: r.u53(),
    ackRanges: readList(r, r.u16(), ACK_RANGES_MAX, () => ({
      author: r.key(),
      first: r.flag() ? r.uuid() : null,
      last: r.uuid(),
    })),
    wantsRefill: r.flag(),
    readTo: r.u53(),
  };
}

/** The content of one part of a history's sealed blob. */
export function encodeSegment(segment: LogSegment): Uint8Array {
  const w = new ByteWriter();
  writeSegment(w, segment);
  return w.take();
}

/** Null if malformed. */
export function decodeSegment(bytes: Uint8Array): LogSegment | null {
  return decodeWhole(bytes, readSegment);
}

function writeCheckpoint(w: ByteWriter, { by, hash, seq, signature }: SignedCheckpoint): void {
  w.key(by);
  w.u53(seq);
  w.bytes(hash);
  w.bytes(signature);
}

function readCheckpoint(r: ByteReader): SignedCheckpoint {
  const by = r.key();
  const seq = r.u53();
  return { by, seq, hash: r.bytes(HASH_BYTES), signature: r.bytes(SIGNATURE_BYTES) };
}

function readList<Item>(
  r: ByteReader,
  count: number,
  max: number,
  read: (r: ByteReader) => Item,
): readonly Item[] {
  if (count > max) r.fail('too many items');
  const items: Item[] = [];
  while (items.length < count && r.error === null) items.push(read(r));
  return items;
}

function writeOptional<Value>(
  w: ByteWriter,
  value: Value | null,
  write: (value: Value) => void,
): void {
  w.u8(Number(value !== null));
  if (value !== null) write(value);
}

function writeSized(w: ByteWriter, bytes: Uint8Array): void {
  w.u32(bytes.length);
  w.bytes(bytes);
}
