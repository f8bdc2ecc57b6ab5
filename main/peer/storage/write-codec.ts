/**
 * The binary encoding of writes sent to the storage server, and of entries sent back. The bytes are transferred,
 * because structured cloning of a hundred small objects costs more than storing them. Both ends are in one process, so
 * the input is trusted.
 *
 * The legacy journal (legacy-journal.ts) contains packed writes, so the encoding of these operations must not change.
 */
import { runtime } from '#platform/runtime';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import type { Entry, Message, MessageId } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { HASH_BYTES } from '../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import { assertNever } from '../../../shared/util/assert.ts';
import { ENTRY_KINDS, withoutSeqSuffix, type LogRow } from './log-row.ts';
import type { StoreOp, TapReceipt } from './log-store.ts';

export const OP = {
  cut: 1,
  append: 2,
  'add-pending': 3,
  promise: 4,
  commit: 5,
  'last-own': 6,
  'known-peer': 7,
  tap: 10,
} as const satisfies Record<StoreOp['kind'], number>;
/** For `LogStore.erase`, which is no operation of the core. */
export const ERASE = 8;
/** For `LogStore.restore`. */
export const RESTORE = 9;
/** For `LogStore.replace`. */
export const REPLACE = 11;
/** For `LogStore.expire`. */
export const EXPIRE = 12;

/**
 * Locates a packed message. Layout in bytes: id 16 · flag 1 · `after` 16 or 0 · author 32 · time 8 · length 4 · body.
 */
export type MessageSpan = [at: number, afterBytes: number, sentAt: number, bodyBytes: number];

/** Locates a packed entry. Its hash precedes its message. */
export type EntrySpan = [
  ...message: MessageSpan,
  seq: number,
  epochNumber: number,
  epochLeader: number,
  kind: number,
];

export type PackedSpan = Readonly<[...MessageSpan, ...number[]]>;

/** Bytes of a packed message without `after` and body. */
export const FIXED_BYTES = UUID_BYTES + 1 + KEY_BYTES + 8 + 4;

export function bodyAt(span: PackedSpan): number {
  return span[0] + span[1] + FIXED_BYTES;
}

export function endOf(span: PackedSpan): number {
  return bodyAt(span) + span[3];
}

export function unpackMessage(packed: Uint8Array, span: PackedSpan): Message {
  return readMessage(new ByteReader(packed.subarray(span[0], endOf(span))));
}

/** Appends one operation to the writer. */
export function packOp(w: ByteWriter, op: StoreOp): void {
  w.u8(OP[op.kind]);
  switch (op.kind) {
    case 'cut':
      return w.u53(op.after);
    case 'append':
      w.u32(op.entries.length);
      for (const entry of op.entries) packEntry(w, entry);
      return;
    case 'add-pending':
      w.u8(op.at === 'front' ? 1 : 0);
      w.u32(op.messages.length);
      for (const message of op.messages) packMessage(w, message);
      return;
    case 'promise':
      w.u53(op.epoch.number);
      return w.u32(op.epoch.leader);
    case 'commit':
      return w.u53(op.seq);
    case 'last-own':
      return w.uuid(op.id);
    case 'known-peer':
      return packJson(w, op.peer);
    case 'tap':
      return packJson(w, op.receipt);
    default:
      assertNever(op, 'write');
  }
}

export function packErasure(w: ByteWriter, deletion: Message): void {
  w.u8(ERASE);
  packMessage(w, deletion);
}

export function packRestoration(w: ByteWriter, message: Message): void {
  w.u8(RESTORE);
  packMessage(w, message);
}

export function packReplacement(w: ByteWriter, entries: readonly Entry[]): void {
  w.u8(REPLACE);
  w.u32(entries.length);
  for (const entry of entries) packEntry(w, entry);
}

/** Packs operations into a new buffer. */
export function packOps(ops: readonly StoreOp[]): Uint8Array {
  const w = new ByteWriter();
  for (const op of ops) packOp(w, op);
  return w.take();
}

function packEntry(w: ByteWriter, entry: Entry): void {
  w.u53(entry.seq);
  w.u53(entry.epoch.number);
  w.u32(entry.epoch.leader);
  w.u8(ENTRY_KINDS.indexOf(entry.kind));
  w.bytes(entry.hash);
  packMessage(w, entry);
}

function packMessage(w: ByteWriter, message: Message): void {
  w.uuid(message.id);
  w.u8(message.after === null ? 0 : 1);
  if (message.after !== null) w.uuid(message.after);
  w.key(message.author);
  w.u53(message.sentAt);
  w.u32(message.body.length);
  w.bytes(message.body);
}

/** The CRC of a `pending` row, computed over the packed message. */
export function crcOfMessage(message: Message): number {
  const w = new ByteWriter();
  packMessage(w, message);
  return runtime.crc32(w.peek());
}

/** The CRC of a `known` row. */
export function crcOfKnown({ member, bound, promised, nonce }: KnownPeer): number {
  const { id, key, name, address } = member;
  const { number, leader } = promised;
  return runtime.crc32(
    encodeUtf8(JSON.stringify([id, key, name, address, bound, number, leader, nonce])),
  );
}

/** Known peers and receipts are written rarely and are small, so JSON is enough. */
function packJson(w: ByteWriter, value: KnownPeer | TapReceipt): void {
  const text = encodeUtf8(JSON.stringify(value));
  w.u32(text.length);
  w.bytes(text);
}

export function readKnownPeer(r: ByteReader): KnownPeer {
  return JSON.parse(decodeUtf8(r.bytes(r.u32())) ?? '') as KnownPeer;
}

export function readTapReceipt(r: ByteReader): TapReceipt {
  return JSON.parse(decodeUtf8(r.bytes(r.u32())) ?? '') as TapReceipt;
}

/** Reads a count, and locates that many entries or messages without copying them. */
export function readSpans<Span>(r: ByteReader, read: (r: ByteReader) => Span): Span[] {
  const spans: Span[] = [];
  for (let left = r.count(r.u32(), FIXED_BYTES); left > 0; left--) spans.push(read(r));
  return spans;
}

export function readEntrySpan(r: ByteReader): EntrySpan {
  const seq = r.u53();
  const epochNumber = r.u53();
  const epochLeader = r.u32();
  const kind = r.u8();
  r.skip(HASH_BYTES);
  const message = readMessageSpan(r);
  return [message[0], message[1], message[2], message[3], seq, epochNumber, epochLeader, kind];
}

export function readMessageSpan(r: ByteReader): MessageSpan {
  const { at } = r;
  r.skip(UUID_BYTES);
  const afterBytes = r.u8() * UUID_BYTES;
  r.skip(afterBytes + KEY_BYTES);
  const sentAt = r.u53();
  const bodyBytes = r.u32();
  r.skip(bodyBytes);
  return [at, afterBytes, sentAt, bodyBytes];
}

/** Entries as {@link unpackEntries} reads them. */
export function packEntries(entries: readonly Entry[]): Uint8Array {
  const w = new ByteWriter();
  for (const entry of entries) packEntry(w, entry);
  return w.take();
}

/** Packs one stored row as an entry. */
export function packRow(w: ByteWriter, row: LogRow): void {
  const [seq, epochNumber, epochLeader, kind, id, author, after, sentAt, body, hash] = row;
  w.u53(seq);
  w.u53(epochNumber);
  w.u32(epochLeader);
  w.u8(kind);
  w.bytes(hash);
  w.bytes(withoutSeqSuffix(id));
  w.u8(after === null ? 0 : 1);
  if (after !== null) w.bytes(after);
  w.bytes(author);
  w.u53(sentAt);
  w.u32(body.length);
  w.bytes(body);
}

/** Decodes packed entries. They share small memory blocks, and never retain `bytes` itself. */
export function unpackEntries(bytes: Uint8Array): Entry[] {
  const r = new ByteReader(bytes);
  const entries: Entry[] = [];
  let epoch = { number: -1, leader: 0 };
  while (r.remaining > 0) {
    const seq = r.u53();
    const number = r.u53();
    const leader = r.u32();
    // Consecutive entries of one epoch share one object.
    if (number !== epoch.number || leader !== epoch.leader) epoch = { number, leader };
    const kind = ENTRY_KINDS[r.u8()] ?? 'message';
    const hash = r.bytes(HASH_BYTES);
    const { id, author, after, sentAt, body } = readMessage(r);
    if (r.error !== null) throw new RangeError(`packed entries: ${r.error}`);
    entries.push({ id, author, after, sentAt, body, seq, epoch, kind, hash });
  }
  return entries;
}

function readMessage(r: ByteReader): Message {
  const id = r.uuid();
  const after = r.u8() === 1 ? r.uuid() : null;
  const author = r.key();
  const sentAt = r.u53();
  return { id, author, after, sentAt, body: r.bytes(r.u32()) };
}

/** Ids in 16 bytes each. */
export function packIds(ids: readonly MessageId[]): Uint8Array {
  const w = new ByteWriter();
  for (const id of ids) w.uuid(id);
  return w.take();
}
