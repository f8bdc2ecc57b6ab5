/**
 * The part of a read receipt that its seq does not speak for: the topics that were read further, and the threads and muted topics, which
 * the view of all topics leaves out. It ends a presence frame or a letter, and is left out if it is empty.
 *
 *     count 1 · [topic 8 · seq 8]
 */
import type { Seq, TopicId } from '../model.ts';
import { isThreadMarkKey } from '../thread-marks.ts';
import type { ByteReader } from './wire/byte-reader.ts';
import type { ByteWriter } from './wire/byte-writer.ts';

/** For the topics that were read further, and for the threads. */
const MARKS_MAX = 16;
const MUTED_MARKS_MAX = 128;
const MARK_BYTES = 16;

export type TopicReads = Readonly<Record<TopicId, Seq>>;

/** The marks that `readTo` does not stand for; undefined if there are none. */
export function topicReadsOf(
  readIn: TopicReads | undefined,
  readTo: Seq,
  muted: readonly TopicId[] = [],
): TopicReads | undefined {
  const marks = Object.entries(readIn ?? {}).toSorted((a, b) => a[1] - b[1]);
  const highest = [
    ...marks.filter(([key, seq]) => seq > readTo && !isThreadMarkKey(key)).slice(-MARKS_MAX),
    ...marks.filter(([key, seq]) => seq <= readTo && muted.includes(key)).slice(0, MUTED_MARKS_MAX),
    ...marks.filter(([key]) => isThreadMarkKey(key)).slice(-MARKS_MAX),
  ];
  return highest.length === 0 ? undefined : Object.fromEntries(highest);
}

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
