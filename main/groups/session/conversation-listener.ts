/** Passes the events of one group's conversation to the windows and the notifier. */
import { t } from '../../../shared/i18n/texts.ts';
import type { UnreadMessages } from '../../../shared/notifications.ts';
import { isErasedOrHidden } from '../../../shared/view/row.ts';
import { createGuard } from '../../util/guard.ts';
import type { ConversationListener } from '../conversation/conversation.ts';
import type { UnreadMessage } from '../conversation/unread-list.ts';
import type { Notifier } from '../notifier.ts';
import type { PeerWithGroup } from '../opener/group-opener.ts';
import { topicLevelsOf } from '../reading/read-state.ts';
import type { SessionContext } from '../session-context.ts';
import { takeSeatNews } from './cut-memory.ts';
import { newestMessageOf } from './group-card.ts';
import { notificationFieldsOf } from './notified-group.ts';
import type { SessionParts } from './peer-event-handler.ts';

/** The listener for the session's current attempt. */
export function createConversationListener(
  context: SessionContext,
  { groupListPreferences, readTracker }: SessionParts,
  notifier: Pick<Notifier, 'onListNotice' | 'onMessageRemoved' | 'update'>,
  { onFailed, selfPerson }: PeerWithGroup,
): ConversationListener {
  const { attempt, emit, ref } = context;
  const guard = createGuard(onFailed);
  const onListNotice: ConversationListener['onListNotice'] = (notice) => {
    const settings = context.groupSettings;
    if (settings !== null) notifier.onListNotice(notificationFieldsOf(settings), notice);
    emit({ kind: 'list-notice', payload: notice });
  };
  // Places that are remembered later belong to the next cut.
  const placesAtOpening = context.groupSettings?.placesBeforeCut;
  const tellSeatNews = (): void => {
    const places = context.groupSettings?.placesBeforeCut;
    if (places === undefined || places !== placesAtOpening) return;
    if (attempt !== context.attempt || attempt?.isOpen !== true) return;
    guard(async () => (await takeSeatNews(context, selfPerson)).forEach(onListNotice));
  };
  const notify = ({ messages, unlisted }: UnreadMessages<UnreadMessage>): void => {
    const { conversation, groupSettings: settings, lastStatus } = context;
    if (settings === null || attempt !== context.attempt) return;
    const fresh = messages.filter(({ isNew }) => isNew);
    for (const message of fresh) groupListPreferences.onReceived(message);
    const shownTopic = conversation?.shown.topic;
    notifier.update({
      ...notificationFieldsOf(settings),
      topicLevels: topicLevelsOf(context),
      messages: messages.map(({ mentions, ...message }) => {
        const shown = newestMessageOf({ ...message, mentions }, lastStatus);
        return {
          ...message,
          author: shown?.author ?? t.people.newcomer,
          text: shown?.text ?? message.text,
        };
      }),
      unlisted,
      arrivals: fresh.map(({ id, isAside, thread, topic, wasSentWhileOffline }) => {
        const isInOtherTopic = shownTopic === undefined ? isAside === true : shownTopic !== topic;
        return { id, wasSentWhileOffline, isInOtherTopic, ...(thread && { isInThread: true }) };
      }),
      hasOtherDeviceOnline: readTracker.sync.hasConnectedDevice,
    });
  };
  return {
    onRowsChanged: (update) => {
      // Emit only for the current attempt, and only once it is shown: otherwise the windows display another attempt's conversation.
      if (attempt !== context.attempt || attempt?.isOpen !== true) return;
      emit({ kind: 'rows-changed', payload: update });
      for (const { id } of [...update.rows, ...(update.elsewhere ?? [])].filter(isErasedOrHidden))
        notifier.onMessageRemoved(ref, id);
      groupListPreferences.onActivity(context.conversation?.newest ?? null);
    },
    onCounted: (unread, settled) => {
      notify(unread);
      if (attempt === context.attempt) readTracker.onCounted(settled);
      tellSeatNews();
    },
    onListNotice,
  };
}
