/** The interface of all state that is derived from the log's messages. `RecordApplier` has the list of listeners. */
import type { Entry, Message } from '../../../shared/protocol/types.ts';

/** The stage that a message has reached: detached, pending or final. A listener may see a message in each stage, or only in some. */
export type MessageArrival = {
  /** True during the replay at startup, which covers the final control records and every message that is not final. */
  readonly isReplay: boolean;
} & (
  | { readonly stage: 'detached' | 'pending'; readonly entry: null }
  | { readonly stage: 'final'; readonly entry: Entry }
);

export interface MessageListener {
  /** Whether {@link apply} is also called for plain texts, the bulk of a log. Only a listener that waits for messages by id needs them. */
  readonly wantsPlainTexts: boolean;
  /** Called after the roster and the directories have applied the message. */
  readonly apply: (message: Message, arrival: MessageArrival) => void;
}
