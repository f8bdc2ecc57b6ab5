/**
 * The part of a letter that is about sealed blobs. It follows the push section; an old letter lacks it.
 *
 *     has · wants · tried pointer 4 · flag 1 · [recipients · key 32 · parts · signer 32 · seq 8 · hash 32 · signature 64]
 */
import type { PeerKey, Seq } from '../model.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { readShortIds, shortIdOf, writeShortIds } from '../push/section.ts';
import { partHashes } from '../record/layouts/fields.ts';

export const HAS_MAX = 512;
export const WANTS_MAX = 32;
/** A part holds 1 MiB of entries. */
export const HISTORY_PARTS_MAX = 128;
const RECIPIENTS_MAX = 255;

/** A `SignedCheckpoint` with its bytes in hex. */
export interface StoredCheckpoint {
  readonly by: PeerKey;
  readonly seq: Seq;
  readonly hash: string;
  readonly signature: string;
}

/** Points to a sealed blob of consecutive entries that ends at the checkpoint's seq. */
export interface HistoryPointer {
  /** The devices that it was made for, by `shortKeyOf`. */
  readonly to: readonly number[];
  /** The blob's random key, hex. */
  readonly key: string;
  readonly parts: readonly string[];
  readonly checkpoint: StoredCheckpoint;
}

/** Each file is identified by the `shortIdOf` of its message's id. */
export interface BlobSection {
  /** The recent files of which the sender has a complete copy. */
  readonly has: readonly number[];
  /** The files that the sender is trying to download, and that no server has. */
  readonly wants: readonly number[];
  /** The last history pointer that the sender has loaded or given up, by {@link historyPointerIdOf}; 0 if none. */
  readonly triedPointer: number;
  readonly pointer: HistoryPointer | null;
}

export function historyPointerIdOf({ parts: [first = '0'] }: HistoryPointer): number {
  return shortIdOf(first);
}

export function writeBlobSection(
  w: ByteWriter,
  { has, pointer, triedPointer, wants }: BlobSection,
): void {
  writeShortIds(w, has);
  writeShortIds(w, wants);
  w.u32(triedPointer);
  w.u8(Number(pointer !== null));
  if (pointer === null) return;
  const { by, hash, seq, signature } = pointer.checkpoint;
  writeShortIds(w, pointer.to);
  w.key(pointer.key);
  partHashes(HISTORY_PARTS_MAX).write(w, pointer.parts);
  w.key(by);
  w.u53(seq);
  for (const hex of [hash, signature.slice(0, 64), signature.slice(64)]) w.key(hex);
}

export function readBlobSection(r: ByteReader): BlobSection {
  return {
    has: readShortIds(r, HAS_MAX),
    wants: readShortIds(r, WANTS_MAX),
    triedPointer: r.u32(),
    pointer: r.flag()
      ? {
          to: readShortIds(r, RECIPIENTS_MAX),
          key: r.key(),
          parts: partHashes(HISTORY_PARTS_MAX).read(r),
          checkpoint: { by: r.key(), seq: r.u53(), hash: r.key(), signature: r.key() + r.key() },
        }
      : null,
  };
}
