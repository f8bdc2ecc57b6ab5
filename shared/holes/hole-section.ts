/**
 * What two devices tell each other about holes (holes.ts), in a letter or in a frame.
 *
 *     count 2 · [from 8 · to 8] · is an answer 1 · count 2 · [segment]
 */
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { SeqRange } from './holes.ts';
import { type LogSegment, readSegment, writeSegment } from '../protocol/wire/log-segment.ts';

/** A device with more holes names the oldest. */
export const HOLE_RANGES_MAX = 256;
const RANGE_BYTES = 16;
const SEGMENT_BYTES_MIN = 56;

export interface HoleSection {
  /** The sender's holes, ascending. */
  readonly holes: readonly SeqRange[];
  /** Whole entries for the holes that the receiver has named; null unless the section answers that. */
  readonly answer: readonly LogSegment[] | null;
}

export function writeHoleSection(w: ByteWriter, { answer, holes }: HoleSection): void {
  w.u16(holes.length);
  for (const seq of holes.flat()) w.u53(seq);
  w.u8(Number(answer !== null));
  if (answer === null) return;
  w.u16(answer.length);
  for (const segment of answer) writeSegment(w, segment);
}

export function readHoleSection(r: ByteReader): HoleSection {
  const length = r.count(r.u16(), RANGE_BYTES);
  const holes = Array.from({ length }, (): SeqRange => [r.u53(), r.u53()]);
  const ascend = holes.every(([from, to], at) => (holes[at - 1]?.[1] ?? 0) < from && from <= to);
  if (length > HOLE_RANGES_MAX || !ascend) r.fail('the holes are too many, or do not ascend');
  const answer = r.flag()
    ? Array.from({ length: r.count(r.u16(), SEGMENT_BYTES_MIN) }, () => readSegment(r))
    : null;
  return { holes, answer };
}
