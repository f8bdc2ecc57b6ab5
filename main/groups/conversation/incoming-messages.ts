/** Selects the other members' records that the notifier needs: new messages, and corrections (edits, deletions and hidings). */
import { isAnnouncement } from '../../../shared/announcements.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import { isMentioned } from '../../../shared/mentions.ts';
import type { MessageId, PersonKey, TopicId } from '../../../shared/model.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import { type Correction, isCorrection } from '../../../shared/view/changes.ts';
import { foldPending, type PendingMessageRow } from '../../../shared/view/fold-pending.ts';
import { wallNow } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { UnreadCounter, UnreadCounterDeps } from './unread-counter.ts';

/** Age threshold: while the peer is catching up, an older message is reported as missed. */
const SENT_WHILE_OFFLINE_AFTER_MS = 60_000;

/** A message as the group list and notifications show it. */
export type MessageSummary = Pick<PendingMessage, 'author' | 'writtenAt'> & {
  readonly text: string;
};

/** A new message from another member. */
export interface UnreadMessage extends MessageSummary {
  readonly message: MessageId;
  /** The message mentions the user, replies to one of their messages, or is an announcement. */
  readonly isMention: boolean;
  /** The message was sent while this peer was offline or partitioned. */
  readonly wasSentWhileOffline: boolean;
  /** The message is in a topic other than the selected one. */
  readonly isInOtherTopic: boolean;
}

export interface IncomingMessagesDeps extends Pick<UnreadCounterDeps, 'readState' | 'selfPerson'> {
  /** Whether others may have final messages that this peer lacks. */
  readonly isBehind: () => boolean;
  readonly listener: {
    /** Called once for each new unread message from another member. */
    readonly onUnread: (incoming: UnreadMessage) => void;
    /** Another member has edited or deleted a message, or an admin has hidden one. */
    readonly onCorrection: (correction: Correction) => void;
  };
}

interface ConversationAccess {
  readonly guard: Guard;
  readonly unread: UnreadCounter;
  readonly authorOf: (messageId: MessageId) => Promise<PersonKey | null>;
  readonly isPending: (messageId: MessageId) => boolean;
  readonly showsTopic: (topic: TopicId | undefined) => boolean;
  readonly isClosed: () => boolean;
}

export class IncomingMessages {
  readonly #deps: IncomingMessagesDeps;
  readonly #conversation: ConversationAccess;
  /** Messages deleted since the group was opened, with the deleter. A deletion is valid only if it is the author's or an admin's. */
  readonly #deleted = new Map<MessageId, PersonKey | 'admin'>();
  /** Messages that an admin has hidden since the group was opened. */
  readonly #hidden = new Set<MessageId>();

  constructor(deps: IncomingMessagesDeps, conversation: ConversationAccess) {
    this.#deps = deps;
    this.#conversation = conversation;
  }

  /** Reports another member's new message, edit, deletion or hiding. */
  report(message: PendingMessage): void {
    if (message.author === this.#deps.selfPerson) return;
    const { changes, rows } = foldPending([message]);
    for (const change of [...changes.values()].flat()) {
      if (!isCorrection(change)) continue;
      if (change.kind === 'hiding') {
        if (change.isHidden) this.#hidden.add(change.message);
        else this.#hidden.delete(change.message);
      }
      if (change.kind === 'deletion')
        this.#deleted.set(change.message, change.asAdmin ? 'admin' : change.author);
      this.#deps.listener.onCorrection(change);
    }
    const { readAsGuestUntil = -Infinity } = this.#deps.readState;
    for (const row of rows.filter(({ writtenAt }) => writtenAt > readAsGuestUntil))
      if (row.kind === 'text' && !this.#conversation.unread.isOldDetachedMessage(row.id))
        this.#conversation.guard(() => this.#reportText(row));
  }

  async #reportText(row: PendingMessageRow & { readonly kind: 'text' }): Promise<void> {
    const { author, id: message, replyTo, writtenAt } = row;
    const { isBehind, listener, selfPerson } = this.#deps;
    // Age alone is not enough, because the author's clock may be slow.
    const wasSentWhileOffline = isBehind() && wallNow() - writtenAt > SENT_WHILE_OFFLINE_AFTER_MS;
    let isMention = isMentioned(row, selfPerson);
    // The parent message may be outside the cached rows.
    if (!isMention && replyTo !== undefined)
      isMention = (await this.#conversation.authorOf(replyTo)) === selfPerson;
    // The topic's records may have come in the same turn of the peer, which ends with its status.
    if (row.topic !== undefined) await Promise.resolve();
    const { announcements, muted } = this.#deps.readState.topics();
    isMention ||= isAnnouncement(row, announcements);
    const deleter = this.#deleted.get(message);
    const isDeletedOrHidden =
      deleter === author || deleter === 'admin' || this.#hidden.has(message);
    const isMuted = !isMention && muted.includes(row.topic ?? '');
    if (this.#conversation.isClosed() || isDeletedOrHidden || isMuted) return;
    if (isMention && this.#conversation.isPending(message))
      this.#conversation.unread.trackMention(message);
    const text = messageSummaryOf(row);
    const isInOtherTopic = !this.#conversation.showsTopic(row.topic);
    listener.onUnread({
      author,
      message,
      writtenAt,
      text,
      isMention,
      wasSentWhileOffline,
      isInOtherTopic,
    });
  }
}
