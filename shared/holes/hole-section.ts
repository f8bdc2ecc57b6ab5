/**
 * What two devices tell each other about holes (holes.ts), in a letter or in a frame. Stored letters may end after the segments.
 *
 *     holes · is an answer 1 · count 2 · [segment] · suspects · deletions · is confirmed 1 · count 2 · [device 32] · ranges · records
 *     ranges: count 2 · [from 8 · to 8]
 */
import type { Message, PeerKey } from '../protocol/types.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../protocol/wire/key.ts';
import { RANGES_MAX, type SeqRange } from '../util/seq-ranges.ts';
import { type LogSegment, readSegment, writeSegment } from '../protocol/wire/log-segment.ts';

const RANGE_BYTES = 16;
const SEGMENT_BYTES_MIN = 56;

export interface HoleSection {
  /** The sender's holes, ascending. */
  readonly holes: readonly SeqRange[];
  /** Whole entries for the holes that the receiver has named; null unless the section answers that. */
  readonly answer: readonly LogSegment[] | null;
  /** The entries that the sender lacks, and that may have taken a right away; ascending. */
  readonly suspects: readonly SeqRange[];
  /** Deletions that the sender has only in tombstones. */
  readonly deletions: readonly Message[];
  /** The sender's user, an admin, has confirmed the members for these devices, which have lost these entries. The records hold her corrections. */
  readonly confirmation: {
    readonly devices: readonly PeerKey[];
    readonly covers: readonly SeqRange[];
    readonly records: readonly Message[];
  } | null;
}

export const EMPTY_HOLE_SECTION: HoleSection = {
  holes: [],
  answer: null,
  suspects: [],
  deletions: [],
  confirmation: null,
};

export function writeHoleSection(w: ByteWriter, section: HoleSection): void {
  const { answer, confirmation, deletions, holes, suspects } = section;
  writeRanges(w, holes);
  w.u8(Number(answer !== null));
  if (answer !== null) w.u16(answer.length);
  for (const segment of answer ?? []) writeSegment(w, segment);
  writeRanges(w, suspects);
  writeRecords(w, deletions);
  w.u8(Number(confirmation !== null));
  if (confirmation === null) return;
  w.u16(confirmation.devices.length);
  for (const device of confirmation.devices) w.key(device);
  writeRanges(w, confirmation.covers);
  writeRecords(w, confirmation.records);
}

export function readHoleSection(r: ByteReader): HoleSection {
  const holes = readRanges(r);
  const answer = r.flag()
    ? Array.from({ length: r.count(r.u16(), SEGMENT_BYTES_MIN) }, () => readSegment(r))
    : null;
  if (r.remaining === 0) return { ...EMPTY_HOLE_SECTION, holes, answer };
  return {
    holes,
    answer,
    suspects: readRanges(r),
    deletions: readRecords(r),
    confirmation: r.flag()
      ? {
          devices: Array.from({ length: r.count(r.u16(), KEY_BYTES) }, () => r.key()),
          covers: readRanges(r),
          records: readRecords(r),
        }
      : null,
  };
}

function writeRanges(w: ByteWriter, ranges: readonly SeqRange[]): void {
  w.u16(ranges.length);
  for (const seq of ranges.flat()) w.u53(seq);
}

function readRanges(r: ByteReader): readonly SeqRange[] {
  const length = r.count(r.u16(), RANGE_BYTES);
  const ranges = Array.from({ length }, (): SeqRange => [r.u53(), r.u53()]);
  const ascend = ranges.every(([from, to], at) => (ranges[at - 1]?.[1] ?? 0) < from && from <= to);
  if (length > RANGES_MAX || !ascend) r.fail('the ranges are too many, or do not ascend');
  return ranges;
}

function writeRecords(w: ByteWriter, records: readonly Message[]): void {
  w.u8(Number(records.length > 0));
  if (records.length > 0) writeMessages(w, records);
}

function readRecords(r: ByteReader): readonly Message[] {
  return r.flag() ? readMessages(r) : [];
}
