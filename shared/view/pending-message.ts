/** A message that has no row yet: it is pending, or has only just become final. */
import type { PersonKey, TopicId } from '../model.ts';
import type { DecodedMessage } from '../record/payload.ts';
import { type Barred, barredTopicsOf, type TopicState } from '../topic-rights.ts';
import { isChangePayload } from './changes.ts';

/** The decoded message, with what the conversation adds to it for display. */
export interface PendingMessage extends DecodedMessage, Barred {
  /** See `Row.writtenAt`. */
  readonly writtenAt: number;
  readonly topic?: TopicId;
  /** When the message reached this computer, if long after it was written. */
  readonly arrivedAt?: number;
  /** The user read the message before this browser lost its log. */
  readonly isRead?: true;
}

/**
 * Applies topic-rights.ts to pending messages, whose place in the log is not known yet. `topics` include the pending records. A message that was
 * written before a pending closing is expected to precede it. The function returns the same message if its verdict is the same.
 */
export function pendingJudge(
  pending: readonly DecodedMessage[],
  topics: readonly TopicState[],
  isAdmin: (person: PersonKey) => boolean,
): (message: PendingMessage) => PendingMessage {
  const closedAt = new Map<TopicId, number>();
  for (const { payload, sentAt } of pending) {
    if (payload.kind === 'topic' && payload.verb === 'close')
      closedAt.set(payload.topic, Math.max(sentAt, closedAt.get(payload.topic) ?? 0));
  }
  return (message) => {
    const { barredTopics: before, topic, ...rest } = message;
    const assigned = isChangePayload(message.payload) ? undefined : (topic ?? before?.[0]);
    const barred = barredTopicsOf(message.payload, assigned, () => ({
      topics: topics.filter(({ id }) => (closedAt.get(id) ?? 0) <= message.sentAt),
      isAdmin: isAdmin(message.author),
    }));
    if (barred.barredTopics?.join() === before?.join()) return message;
    return { ...rest, ...barred, ...(assigned && !barred.barredTopics && { topic: assigned }) };
  };
}
