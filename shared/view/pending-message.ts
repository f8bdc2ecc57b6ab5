/** A message that is not final yet. */
import type { TopicId } from '../model.ts';
import type { DecodedMessage } from '../record/payload.ts';

/** The decoded message, with what the conversation adds to it for display. */
export interface PendingMessage extends DecodedMessage {
  /** The signed timestamp, if `sentAt` has been corrected for clock skew. A backlog is sorted by this field. */
  readonly signedAt?: number;
  readonly topic?: TopicId;
  /** When the message reached this computer, if long after it was written. */
  readonly arrivedAt?: number;
  /** The user read the message before this browser lost its log. */
  readonly isRead?: true;
}
