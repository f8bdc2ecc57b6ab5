/**
 * The part of a read receipt that has the floor and the marks of topics and threads (`ReadMarks.readIn`). It ends a presence frame or a letter.
 *
 *     count 1 · [place 8 · seq 8]
 */
import type { PlaceMarks } from '../read-marks.ts';
import type { ByteReader } from './wire/byte-reader.ts';
import type { ByteWriter } from './wire/byte-writer.ts';

/** A receipt has this many marks besides the floor. */
export const RECEIPT_MARKS_MAX = 64;
const MARK_BYTES = 16;

export type TopicReads = PlaceMarks;

export function writeTopicReads(w: ByteWriter, reads: TopicReads): void {
  w.u8(Object.keys(reads).length);
  for (const [topic, seq] of Object.entries(reads)) {
    w.u32(Number.parseInt(topic.slice(0, 8), 16));
    w.u32(Number.parseInt(topic.slice(8), 16));
    w.u53(seq);
  }
}

export function readTopicReads(r: ByteReader): TopicReads {
  const half = (): string => r.u32().toString(16).padStart(8, '0');
  const length = r.count(r.u8(), MARK_BYTES);
  return Object.fromEntries(Array.from({ length }, () => [half() + half(), r.u53()]));
}
