/**
 * The part of a read receipt that covers messages without a sequence number. It is appended to a presence frame or a
 * letter. A letter that waits on a relay may lack it.
 *
 *     count 1 · [author 4 · message 16]
 */
import type { MessageId, PersonKey } from '../model.ts';
import type { ByteReader } from './wire/byte-reader.ts';
import type { ByteWriter } from './wire/byte-writer.ts';

const AUTHORS_MAX = 64;
const MARK_BYTES = 20;

/** For each author, identified by the first four bytes of their key, the newest pending message that the user has read. */
export type PendingReads = readonly { readonly author: number; readonly last: MessageId }[];

function prefixOf(author: PersonKey): number {
  return Number.parseInt(author.slice(0, 8), 16);
}

/** Keeps the authors of the newest messages: ids sort by time. */
export function pendingReadsOf(marks: Readonly<Record<PersonKey, MessageId>>): PendingReads {
  return Object.entries(marks)
    .map(([author, last]) => ({ author: prefixOf(author), last }))
    .toSorted((a, b) => (a.last < b.last ? -1 : 1))
    .slice(-AUTHORS_MAX);
}

export function lastReadOf(reads: PendingReads, author: PersonKey): MessageId | undefined {
  return reads.find((read) => read.author === prefixOf(author))?.last;
}

export function writePendingReads(w: ByteWriter, reads: PendingReads): void {
  w.u8(reads.length);
  for (const { author, last } of reads) {
    w.u32(author);
    w.uuid(last);
  }
}

export function readPendingReads(r: ByteReader): PendingReads {
  const length = r.count(r.u8(), MARK_BYTES);
  return Array.from({ length }, () => ({ author: r.u32(), last: r.uuid() }));
}
