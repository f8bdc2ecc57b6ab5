/** Translates one group's message and file events into renderer events and notifications. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupEvent, GroupPhase, GroupRef, ListNotice } from '../../../shared/ipc/contract.ts';
import type { PeerEvent, PeerStatus, PendingMessage } from '../../../shared/model.ts';
import { notificationLevelAt } from '../../../shared/mute.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { wallNow } from '../clock.ts';
import type { Conversation, UnreadMessage } from './conversation.ts';
import type { ReadMarkSync } from './reading/read-mark-sync.ts';
import { newestMessageOf } from './group-card.ts';
import type { ContentEvent } from './opening/group-opener.ts';
import type { NotifiableMessage, Notifier } from './notifier.ts';
import type { GroupMarks } from './overview/group-marks.ts';
import type { ReadState } from './reading/read-state.ts';
import type { GroupSettings } from './settings-schema.ts';
import type { SettingsStore } from './settings-store.ts';

export interface EventTranslatorOptions {
  readonly notifier: Pick<Notifier, 'onListNotice' | 'onMessage'>;
  readonly store: SettingsStore;
  /** Emits an event to the windows. */
  readonly emit: (event: GroupEvent) => void;
  /** The group's entry in the group list may have changed. */
  readonly onCardChanged: () => void;
}

/** The parts of `GroupSession` that the events affect. */
interface SessionParts {
  readonly ref: GroupRef;
  readonly phase: GroupPhase;
  readonly conversation: Conversation | null;
  readonly lastStatus: PeerStatus | null;
  readonly stored: GroupSettings | null;
  readonly marks: GroupMarks;
  readonly readMarkSync: ReadMarkSync;
  readonly readState: ReadState;
}

export class EventTranslator {
  readonly #group: SessionParts;
  readonly #options: EventTranslatorOptions;

  constructor(group: SessionParts, options: EventTranslatorOptions) {
    this.#group = group;
    this.#options = options;
  }

  onFinal(conversation: Conversation | null, entries: readonly Entry[]): void {
    const sentElsewhere = this.#group.readMarkSync.lastSentElsewhereIn(entries);
    if (sentElsewhere !== undefined) {
      this.#group.readState.trackSentElsewhere(sentElsewhere);
      this.#group.readMarkSync.onSentElsewhere();
    }
    conversation?.addFinal(entries);
  }

  onEvent(event: Exclude<ContentEvent, { kind: 'status' }>): void {
    switch (event.kind) {
      case 'accepted':
      case 'pending':
        this.#onPending(event);
        return;
      case 'mail-deliveries':
        this.#options.emit({ kind: 'deliveries-changed', payload: event.deliveries });
        return;
      case 'file': {
        const { kind: _, ...state } = event;
        this.#options.emit({ kind: 'file-changed', payload: state });
        return;
      }
      case 'progress':
        // Progress reaches the renderer through the polled status.
        return;
    }
  }

  #onPending(event: Extract<PeerEvent, { kind: 'accepted' | 'pending' }>): void {
    const message = this.#group.conversation?.addPending(event.message) ?? null;
    if (this.#group.phase.kind !== 'open' || message === null) return;
    if (this.#group.readMarkSync.isSentElsewhere(message))
      this.#group.readMarkSync.onSentElsewhere();
    const kind = event.kind === 'accepted' ? 'message-accepted' : 'message-pending';
    this.#options.emit({ kind, payload: message });
    if (event.kind === 'accepted' && message.payload.kind === 'text') this.#group.marks.onSent();
    // Compares timestamps, because `Conversation.newest` would sort all pending messages again for each new one.
    const isNewest =
      message.payload.kind === 'text' && message.sentAt > (this.#group.stored?.activeAt ?? 0);
    this.onActivity(isNewest ? message : null);
  }

  onUnread({ isInOtherTopic, isMention, isMissed, message, ...unread }: UnreadMessage): void {
    const summary = newestMessageOf(unread, this.#group.lastStatus);
    const { stored } = this.#group;
    if (summary === null || stored === null) return;
    this.#group.marks.onReceived({ isMention });
    this.#options.notifier.onMessage({
      ...notificationFieldsOf(stored),
      message,
      author: summary.author,
      by: unread.author,
      text: summary.text,
      isMention,
      isMissed,
      ...(isInOtherTopic && { isInOtherTopic }),
      ...(this.#group.readMarkSync.hasConnectedDevice && { hasOtherDeviceOnline: true }),
    });
  }

  onListNotice(notice: ListNotice): void {
    const { stored } = this.#group;
    if (stored !== null) this.#options.notifier.onListNotice(notificationFieldsOf(stored), notice);
    this.#options.emit({ kind: 'list-notice', payload: notice });
  }

  onActivity(newest: Pick<PendingMessage, 'sentAt'> | null): void {
    // If an author's clock is ahead, the group must not stay at the top of the list.
    const activeAt = Math.min(newest?.sentAt ?? 0, wallNow());
    if (newest !== null) this.#options.store.updateGroupLater(this.#group.ref, { activeAt });
    this.#options.onCardChanged();
  }
}

function notificationFieldsOf(
  stored: GroupSettings,
): Pick<NotifiableMessage, 'notificationLevel' | 'group' | 'title'> {
  const { ref, title } = stored;
  const notificationLevel = notificationLevelAt(stored, wallNow());
  return { group: ref, title: title === '' ? t.common.newGroup : title, notificationLevel };
}
