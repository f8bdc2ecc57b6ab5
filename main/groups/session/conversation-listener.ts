/** Passes the events of one group's conversation to the windows and the notifier. */
import { t } from '../../../shared/i18n/texts.ts';
import { notificationLevelAt } from '../../../shared/mute.ts';
import { wallNow } from '../../util/clock.ts';
import { createGuard } from '../../util/guard.ts';
import type { ConversationListener } from '../conversation/conversation.ts';
import type { NotifiableMessage, Notifier } from '../notifier.ts';
import type { PeerWithGroup } from '../opener/group-opener.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';
import { takeSeatNews } from './cut-memory.ts';
import { newestMessageOf } from './group-card.ts';
import type { SessionParts } from './peer-event-handler.ts';

/** The listener for the session's current attempt. */
export function createConversationListener(
  context: SessionContext,
  { groupListPreferences, readTracker }: SessionParts,
  notifier: Pick<Notifier, 'onCorrection' | 'onListNotice' | 'onMessage'>,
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
  return {
    onRowsChanged: (update) => {
      // Emit only for the current attempt, and only once it is shown: otherwise the windows display another attempt's conversation.
      if (attempt !== context.attempt || attempt?.isOpen !== true) return;
      emit({ kind: 'rows-changed', payload: update });
      groupListPreferences.onActivity(context.conversation?.newest ?? null);
    },
    onCounted: () => {
      readTracker.onCounted();
      tellSeatNews();
    },
    onUnread: ({ isInOtherTopic, isMention, wasSentWhileOffline, message, ...unread }) => {
      const summary = newestMessageOf(unread, context.lastStatus);
      const settings = context.groupSettings;
      if (summary === null || settings === null) return;
      groupListPreferences.onReceived({ isMention });
      notifier.onMessage({
        ...notificationFieldsOf(settings),
        message,
        author: summary.author,
        by: unread.author,
        text: summary.text,
        isMention,
        wasSentWhileOffline,
        ...(isInOtherTopic && { isInOtherTopic }),
        ...(readTracker.sync.hasConnectedDevice && { hasOtherDeviceOnline: true }),
      });
    },
    onListNotice,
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
