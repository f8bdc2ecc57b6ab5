/** Detects messages that reached this computer long after they were written. Pure. */
import type { MessageId, PersonKey, Seq } from '../model.ts';
import { type Clocks, type TimestampedMessage, correctedTimeOf } from './written-at.ts';

/** A message delayed by more than this is late. */
const LATE_MS = 15 * 60_000;

/** What a peer knows about the arrival of the messages that have just become final. */
export interface ArrivalInfo {
  readonly selfPerson: PersonKey;
  /** Messages up to this seq were written before this user joined: they are history, not late. */
  readonly admissionSeq: Seq;
  /** Messages that were shown while pending, with their arrival time if that was late. */
  readonly shownWhilePending: ReadonlyMap<MessageId, number | undefined>;
}

/** The current time if a message that arrives now is late; otherwise undefined. */
export function lateArrival(message: TimestampedMessage, clocks: Clocks): number | undefined {
  const { now } = clocks;
  return Number.isFinite(now) && now - correctedTimeOf(message, clocks) > LATE_MS ? now : undefined;
}

/** The arrival time of a message that has just become final, if it was late; otherwise undefined. */
export function finalArrival(
  entry: TimestampedMessage & { readonly id: MessageId; readonly seq: Seq },
  author: PersonKey,
  clocks: Clocks,
  arrivals: ArrivalInfo | undefined,
): number | undefined {
  if (arrivals === undefined || entry.seq <= arrivals.admissionSeq) return undefined;
  if (arrivals.shownWhilePending.has(entry.id)) return arrivals.shownWhilePending.get(entry.id);
  return author === arrivals.selfPerson ? undefined : lateArrival(entry, clocks);
}

/** Whether a message is shown below one that was written clearly later. Only then is its arrival time worth showing. */
export function isOutOfOrder(writtenAt: number, aboveWrittenAt: number): boolean {
  return aboveWrittenAt - writtenAt > LATE_MS;
}
