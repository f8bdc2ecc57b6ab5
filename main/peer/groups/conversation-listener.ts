/** Passes the events of one group's conversation to the windows and the notifier. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import { notificationLevelAt } from '../../../shared/mute.ts';
import { wallNow } from '../clock.ts';
import type { Conversation, ConversationListener } from './conversation.ts';
import { newestMessageOf } from './group-card.ts';
import type { NotifiableMessage, Notifier } from './notifier.ts';
import type { OverviewState } from './overview/overview-state.ts';
import type { Reading } from './reading/reading.ts';
import type { ReportedStatus } from './reported-status.ts';
import type { GroupSettings } from './settings-schema.ts';
import type { SettingsStore } from './settings-store.ts';

export interface ConversationListenerDeps {
  readonly notifier: Pick<Notifier, 'onCorrection' | 'onListNotice' | 'onMessage'>;
  readonly overview: OverviewState;
  readonly reading: Reading;
  readonly reported: ReportedStatus;
  readonly store: Pick<SettingsStore, 'group'>;
  readonly emit: (event: GroupEvent) => void;
  /** The conversation if the windows show it; null while they show that of an earlier or later attempt. */
  readonly shown: () => Conversation | null;
}

export function createConversationListener(
  ref: GroupRef,
  { emit, notifier, overview, reading, reported, shown, store }: ConversationListenerDeps,
): ConversationListener {
  return {
    onRowsChanged: (change) => {
      const conversation = shown();
      if (conversation === null) return;
      emit({ kind: 'rows-changed', payload: change });
      overview.onActivity(conversation.newest);
    },
    onCounted: () => reading.onCounted(),
    onUnread: ({ isInOtherTopic, isMention, isMissed, message, ...unread }) => {
      const [summary, settings] = [newestMessageOf(unread, reported.last), store.group(ref)];
      if (summary === null || settings === null) return;
      overview.onReceived({ isMention });
      notifier.onMessage({
        ...notificationFieldsOf(settings),
        message,
        author: summary.author,
        by: unread.author,
        text: summary.text,
        isMention,
        isMissed,
        ...(isInOtherTopic && { isInOtherTopic }),
        ...(reading.sync.hasConnectedDevice && { hasOtherDeviceOnline: true }),
      });
    },
    onListNotice: (notice) => {
      const settings = store.group(ref);
      if (settings !== null) notifier.onListNotice(notificationFieldsOf(settings), notice);
      emit({ kind: 'list-notice', payload: notice });
    },
    onCorrection: (correction) => notifier.onCorrection(ref, correction),
  };
}

function notificationFieldsOf(
  settings: GroupSettings,
): Pick<NotifiableMessage, 'notificationLevel' | 'group' | 'title'> {
  const { ref, title } = settings;
  const notificationLevel = notificationLevelAt(settings, wallNow());
  return { group: ref, title: title === '' ? t.common.newGroup : title, notificationLevel };
}
