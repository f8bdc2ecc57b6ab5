/**
 * The compact encoding of an ENTRIES or ACCEPT frame. It omits what the receiver can derive: ids, chain
 * hashes, an author's key and previous id, and the parts of a proof that the author's previous record had too. Contents
 * are copied as they are, so a frame's length depends on their lengths only.
 *
 *     length 4 · the frame with its first entry · count 4 · the other entries
 *
 * Each of those is the byte {@link IN_FULL} and a list of one entry as in any frame, or else:
 *
 *     repeated parts 1 · author's index 1 · time step 4 · body length 2 · the body without the repeated parts
 *
 * The last entry is in full. The receiver checks its hash against the derived chain, which verifies the entries before it.
 */
import { TIME_MAX } from '../../../shared/model.ts';
import type { Accept, Entries, ProtocolFrame } from '../../../shared/protocol/frames.ts';
import { isHoleHash } from '../../../shared/protocol/hole-hash.ts';
import {
  bytesEqual,
  compareEpochs,
  type Entry,
  type PeerKey,
} from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { decodeProtocolFrame, encodeProtocolFrame } from '../../../shared/protocol/wire/codec.ts';
import {
  framedBytes,
  HASH_BYTES,
  readEntries,
  writeEntries,
} from '../../../shared/protocol/wire/entry-codec.ts';
import {
  type Allocate,
  chainedLength,
  depthOf,
  HEADER_BYTES,
  MERKLE_DEPTH_MAX,
  NODE_BYTES,
} from '../../../shared/record/record.ts';
import { blockAllocator } from '../../util/block-allocator.ts';
import { chainHash, DerivedEntry } from '../record/verification.ts';
import { FRAME_BYTES_MAX } from './limits.ts';

/** A frame with fewer entries gains too little. */
const ENTRIES_MIN = 8;

/** The frames that have a compact encoding. */
export type EntryBatch = Entries | Accept;

function isEntryBatch(frame: ProtocolFrame): frame is EntryBatch {
  return frame.kind === 'entries' || frame.kind === 'accept';
}

export function travelsCompactly(frame: ProtocolFrame): frame is EntryBatch {
  return isEntryBatch(frame) && frame.entries.length >= ENTRIES_MIN;
}

const IN_FULL = 0x80;

/**
 * Boundaries of the proof fields that may equal those of the author's previous record: depth and leaf index, the signature, and each
 * node of the Merkle path.
 */
const PART_BOUNDS = [
  1,
  4,
  ...Array.from({ length: MERKLE_DEPTH_MAX + 1 }, (_, depth) => HEADER_BYTES + depth * NODE_BYTES),
];
const PARTS = PART_BOUNDS.length - 1;
const PROOF_BYTES_MAX = HEADER_BYTES + MERKLE_DEPTH_MAX * NODE_BYTES;
/** The number of proof parts before the Merkle path, which every record has. */
const PARTS_BEFORE_PATH = 2;

/** Added to a timestamp delta, which may be negative, so that it can be written as an unsigned integer. */
const TIME_BIAS = 2 ** 31;

/** Decoded bodies share blocks of this size, as in `ByteReader`: one retained entry must not pin the memory of a whole frame. */
const BLOCK_BYTES = 8 * 1024;

/** The authors of a frame so far, in the order of their first messages. */
class Authors {
  readonly #indexes = new Map<PeerKey, number>();
  readonly #lastMessages: Entry[] = [];

  indexOf(author: PeerKey): number {
    return this.#indexes.get(author) ?? -1;
  }

  lastMessageOf(index: number): Entry | undefined {
    return this.#lastMessages[index];
  }

  track(entry: Entry): void {
    if (entry.kind !== 'message') return;
    const index = this.#indexes.get(entry.author) ?? this.#lastMessages.length;
    if (index === this.#lastMessages.length) this.#indexes.set(entry.author, index);
    this.#lastMessages[index] = entry;
  }
}

const writer = new ByteWriter();

/** The frame must have an entry. The result is valid until the next call. */
export function encodeCompactEntries(frame: EntryBatch): Uint8Array {
  const { entries } = frame;
  const head = encodeProtocolFrame({ ...frame, entries: entries.slice(0, 1) });
  writer.reset();
  writer.u32(head.length);
  writer.bytes(head);
  writer.u32(entries.length - 1);
  const authors = new Authors();
  for (let i = 1; i < entries.length; i++) {
    const before = entries[i - 1] as Entry;
    const entry = entries[i] as Entry;
    authors.track(before);
    if (i < entries.length - 1 && writeShort(entry, before, authors)) continue;
    writer.u8(IN_FULL);
    writeEntries(writer, before, [entry]);
  }
  return writer.peek();
}

/** Writes nothing and returns false if the entry has no short form. */
function writeShort(entry: Entry, before: Entry, authors: Authors): boolean {
  const { body } = entry;
  const index = authors.indexOf(entry.author);
  const last = authors.lastMessageOf(index);
  const timeStep = entry.sentAt - before.sentAt + TIME_BIAS;
  if (entry.kind !== 'message' || compareEpochs(entry.epoch, before.epoch) !== 0) return false;
  // The hash of a hole, and that of the entry behind it, can't be derived.
  if (isHoleHash(entry.hash) || isHoleHash(before.hash)) return false;
  if (last === undefined || last.id !== entry.after || chainedLength(body) === null) return false;
  if (index > 0xff || body.length > 0xffff || timeStep < 0 || timeStep > 0xffff_ffff) return false;
  const repeated = repeatedParts(body, last.body);
  writer.u8(repeated);
  writer.u8(index);
  writer.u32(timeStep);
  writer.u16(body.length);
  let from = 0;
  for (let part = 0; part < PARTS; part++) {
    if ((repeated & (1 << part)) === 0) continue;
    const start = PART_BOUNDS[part] as number;
    if (start > from) writer.bytes(body.subarray(from, start));
    from = PART_BOUNDS[part + 1] as number;
  }
  writer.bytes(body.subarray(from));
  return true;
}

/** A bit for each part of a record's proof that equals the same bytes of `earlier`. */
function repeatedParts(record: Uint8Array, earlier: Uint8Array): number {
  let repeated = 0;
  for (let part = 0; part < PARTS_BEFORE_PATH + depthOf(record); part++) {
    const end = PART_BOUNDS[part + 1] as number;
    let at = PART_BOUNDS[part] as number;
    while (at < end && record[at] === earlier[at]) at++;
    if (at === end) repeated |= 1 << part;
  }
  return repeated;
}

/** A compact frame with only its first entry decoded. Decoding the rest requires hashing, so the sender is checked first. */
export interface CompactEntries {
  /** The frame with only its first entry. */
  readonly head: EntryBatch;
  /** The whole frame; null if it is malformed, or expands to more than a frame may hold. Call it once. */
  readonly expand: (origin: Uint8Array) => EntryBatch | null;
}

/** Null if malformed. `content` must not change before `expand` has returned. */
export function decodeCompactEntries(content: Uint8Array): CompactEntries | null {
  const reader = new ByteReader(content);
  const decoded = decodeProtocolFrame(reader.bytes(reader.u32()));
  if (!decoded.ok || !isEntryBatch(decoded.value) || decoded.value.entries.length !== 1)
    return null;
  const head = decoded.value;
  const expand = (origin: Uint8Array): EntryBatch | null => {
    const entries = readAfter(reader, head.entries[0] as Entry, origin);
    return entries && { ...head, entries };
  };
  return { head, expand };
}

function readAfter(reader: ByteReader, first: Entry, origin: Uint8Array): Entry[] | null {
  const count = reader.u32();
  if (first.seq + count > Number.MAX_SAFE_INTEGER) return null;
  const entries = [first];
  const authors = new Authors();
  const allocate = blockAllocator(BLOCK_BYTES);
  let before = first;
  let bytes = framedBytes(first.body);
  while (entries.length <= count) {
    authors.track(before);
    const form = reader.u8();
    const entry =
      form < IN_FULL
        ? readShort(reader, form, { allocate, authors, before, origin })
        : readInFull(reader, before);
    if (entry === null || form > IN_FULL || reader.error !== null) return null;
    bytes += framedBytes(entry.body);
    if (bytes > FRAME_BYTES_MAX) return null;
    entries.push(entry);
    before = entry;
  }
  reader.end();
  return reader.error === null && !(before instanceof DerivedEntry) ? entries : null;
}

/** Null unless the entry continues the derived hash chain: a record corrupted on the sender's disk would otherwise get a new id. */
function readInFull(reader: ByteReader, before: Entry): Entry | null {
  const [entry, ...more] = readEntries(reader, before);
  if (entry === undefined || more.length > 0 || reader.error !== null) return null;
  const mustCheckHash = before instanceof DerivedEntry;
  return !mustCheckHash || bytesEqual(chainHash(before.hash, entry), entry.hash) ? entry : null;
}

interface ShortContext {
  readonly allocate: Allocate;
  readonly authors: Authors;
  readonly before: Entry;
  readonly origin: Uint8Array;
}

function readShort(reader: ByteReader, repeated: number, context: ShortContext): Entry | null {
  const { allocate, authors, before, origin } = context;
  const last = authors.lastMessageOf(reader.u8());
  const sentAt = before.sentAt + reader.u32() - TIME_BIAS;
  const body = allocate(reader.u16());
  if (last === undefined || sentAt < 0 || sentAt > TIME_MAX) return null;
  const earlier = last.body;
  // One copy of the earlier proof, of which the parts that differ are overwritten.
  body.set(earlier.subarray(0, Math.min(body.length, PROOF_BYTES_MAX)));
  let from = 0;
  for (let part = 0; part < PARTS; part++) {
    if ((repeated & (1 << part)) === 0) continue;
    const start = PART_BOUNDS[part] as number;
    const end = PART_BOUNDS[part + 1] as number;
    if (end > body.length || end > earlier.length) return null;
    if (start > from) reader.copyInto(body, from, start);
    from = end;
  }
  reader.copyInto(body, from, body.length);
  if (reader.error !== null || chainedLength(body) === null) return null;
  const message = { author: last.author, after: last.id, sentAt, body };
  return new DerivedEntry(origin, before, message, allocate(HASH_BYTES));
}
