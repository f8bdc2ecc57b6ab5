/** A message that has no row yet: it is pending, or has only just become final. */
import type { TopicId } from '../model.ts';
import type { DecodedMessage } from '../record/payload.ts';

/** The decoded message, with what the conversation adds to it for display. */
export interface PendingMessage extends DecodedMessage {
  /** See `Row.writtenAt`. */
  readonly writtenAt: number;
  readonly topic?: TopicId;
  /** When the message reached this computer, if long after it was written. */
  readonly arrivedAt?: number;
  /** The user read the message before this browser lost its log. */
  readonly isRead?: true;
}
