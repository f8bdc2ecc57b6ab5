/** The screen of an open group: header, conversation and composer, with the details panel beside them. */
import { type ComponentProps, use, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupPhase } from '../../../shared/ipc/contract.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { must } from '../../../shared/util/assert.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { describeGroupHealth, type GroupHealth } from '../../store/group-health.ts';
import { healthDisplayDelay } from '../../store/panel-state.ts';
import { shownPlace } from '../../store/composer/place.ts';
import { describePartnerLastSeen, removerName, selectedGroup } from '../../store/selectors.ts';
import { PlaceContext, useActions, useChat } from '../../store/store-context.tsx';
import { BannerPlace } from '../../ui/banner.tsx';
import { useBackGesture } from '../../ui/touch/back-stack.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { Composer } from '../composer/composer.tsx';
import { ReceivedInvitationBanner } from '../contacts/invitation-slots.tsx';
import { MessageList } from '../conversation/message-list.tsx';
import { ClosedNotice } from '../direct/closed-notice.tsx';
import { ReplacedPartner } from '../direct/replaced-partner.tsx';
import { SelectionBar } from '../conversation/selection-bar.tsx';
import { InfoBar } from '../group-info/info-bar.tsx';
import { FileServerPrompt } from '../mailbox/file-server-prompt.tsx';
import { NowPlaying } from '../media/now-playing.tsx';
import { ConsentQuestion } from '../reach/consent-question.tsx';
import { ReachQuestion } from '../reach/reach-question.tsx';
import { RecoveryPrompt } from '../recovery/recovery-banners.tsx';
import { SoleAdminPrompt } from '../recovery/sole-admin-prompt.tsx';
import { SearchPanel } from '../search/search-panel.tsx';
import { AlwaysOnPrompt } from '../status/always-on-prompt.tsx';
import { AlwaysOnForPhonesPrompt } from '../status/always-on-for-phones-prompt.tsx';
import { ThreadPanel } from '../thread/thread-panel.tsx';
import { TopicBar, TopicNotice } from '../topics/topic-bar.tsx';
import { TouchHeader } from './touch-header.tsx';
import { useIsOffline, useIsServingPeerGone, withoutRelays } from './connection-notice.tsx';
import { DetailsPanel } from './details-panel.tsx';
import { HeaderBar } from './header-bar.tsx';
import { HostHint, IsConversationCovered } from './host-slots.ts';
import { LeadLine } from './lead-line.tsx';
import { Notices } from './notices.tsx';
import type { Sidebars } from '../../ui/use-sidebars.ts';
import './chat-window.css';
import { useMinute } from '../../hooks/use-today.ts';
import { ClubNamePrompt } from '../groups/club-name-prompt.tsx';

// The windows of a join import it from here, which puts this window's styles before theirs.
export { HostHint };

/** A group that opens gets its composer together with its draft. After a tap that leads here, the composer is there at once, and stays. */
function ComposerWithDraft(props: ComponentProps<typeof Composer>) {
  const isDue = useChat(
    ({ destination, storedDrafts }) => destination !== null || storedDrafts !== null,
  );
  const [wasDue, setWasDue] = useState(isDue);
  if (isDue && !wasDue) setWasDue(true);
  return (isDue || wasDue) && <Composer key={props.place.topic} {...props} />;
}

function hasRows({ conversation, destination }: ChatState): boolean {
  return destination === null || conversation.isRecalled === true;
}

export function ChatWindow(props: {
  /** Null from the tap that leads here until the snapshot arrives, unless the place is a recent one. */
  readonly phase: Extract<GroupPhase, { readonly kind: 'open' }> | null;
  readonly sides: Sidebars;
}) {
  const { phase, sides } = props;
  const { closeOverlay, details } = sides;
  const isNarrow = details.isOverlay || sides.isStacked;
  const isOverlaid = details.shown && details.isOverlay;
  const { endSearch } = useActions();
  const isTouch = useIsTouch();
  const Header = isTouch ? TouchHeader : HeaderBar;
  const isSearching = useChat((state) => state.searchRequest !== null);
  const thread = useChat((state) => state.threadRoot);
  const hasThread = thread !== null;
  // The sidebar folds an archived group away, and its topics with it.
  const isListed = useChat(({ app }) => selectedGroup(app)?.isArchived !== true);
  const isSelecting = useChat((state) => state.selection !== null);
  const place = must(useChat(useShallow(shownPlace)), 'a conversation is on screen');
  const isLoaded = useChat(hasRows) && phase !== null;
  const isWritable = useChat(isSelectedGroupWritable);
  const { hidesElections, showsProtocol } = useChat((state) => state.app.settings);
  const language = useLanguage();
  const hostHint = use(HostHint);
  const health = useHealth();
  useBackGesture(isSearching, endSearch);
  const hint = useComposerHint(health);
  const detailsPanel = details.shown && (details.isOverlay || (!isSearching && !hasThread)) && (
    <DetailsPanel over={details.isOverlay} health={health} onClose={closeOverlay} />
  );
  return (
    <div
      className="window"
      data-searching={isSearching && !isNarrow && !hasThread}
      data-stacked={sides.isStacked}
    >
      <div className="window-centre" onPointerDown={closeOverlay} onFocus={closeOverlay}>
        <Header health={health} sides={sides} />
        {sides.isStacked && detailsPanel}
        {isSearching && <SearchPanel above={isNarrow || hasThread} />}
        <InfoBar />
        <TopicBar hasSidebar={!sides.groups.isOverlay && isListed} />
        <NowPlaying />
        <main className="window-main" aria-label={t.conversation.chat}>
          {isLoaded ? (
            <PlaceContext value={place}>
              {/* Protocol rows and the language change row heights, so they remount the list. */}
              <MessageList
                key={`${language} ${showsProtocol} ${hidesElections}`}
                selfPerson={personKeyOf(phase)}
                isCovered={sides.isCovering || (hasThread && isNarrow)}
              />
            </PlaceContext>
          ) : (
            <div className="conversation" />
          )}
          {isSelecting && <SelectionBar />}
          {!isSelecting && <TopicNotice />}
          <ReplacedPartner />
          <ClosedNotice key={`closed ${phase?.origin}`} />
          {phase !== null && (
            <BannerPlace isCovered={isOverlaid || sides.isCovering}>
              <Notices health={health} />
              {!sides.groups.shown && <ReceivedInvitationBanner />}
              {isWritable && (
                <>
                  <AlwaysOnPrompt health={health} />
                  <ConsentQuestion key={`consent ${phase.origin}`} />
                  <ReachQuestion key={phase.origin} />
                  <FileServerPrompt key={`files ${phase.origin}`} />
                  <ClubNamePrompt key={`name ${phase.origin}`} />
                  <AlwaysOnForPhonesPrompt />
                  <SoleAdminPrompt />
                  <RecoveryPrompt />
                  <IsConversationCovered
                    value={sides.isCovering && sides.groups.isOverlay && sides.groups.shown}
                  >
                    {hostHint}
                  </IsConversationCovered>
                </>
              )}
            </BannerPlace>
          )}
          {isWritable && <ComposerWithDraft place={place} hint={hint} />}
        </main>
      </div>
      {isLoaded && hasThread && (
        <ThreadPanel
          key={thread}
          group={place.group}
          root={thread}
          selfPerson={personKeyOf(phase)}
          subtitle={isNarrow && !isTouch && <LeadLine health={health} />}
          isCovering={isNarrow}
          isCovered={sides.isCovering}
        />
      )}
      {!sides.isStacked && detailsPanel}
    </div>
  );
}

function isSelectedGroupWritable({ app, status }: ChatState): boolean {
  const { closing, replacement } = selectedGroup(app) ?? {};
  if (status === null) return (closing ?? replacement) === undefined;
  return removerName(status) === null && status.closed === undefined;
}

/** The group's health, without the states that pass too quickly to be read. */
function useHealth(): GroupHealth | null {
  const status = useChat((state) => state.status);
  const minute = useMinute();
  const language = useLanguage();
  const partnerSeen = useChat((state) => describePartnerLastSeen(state, minute));
  const isOffline = useIsOffline();
  const currentHealth = useMemo(
    () =>
      status === null
        ? null
        : describeGroupHealth(isOffline ? withoutRelays(status) : status, partnerSeen),
    // oxlint-disable-next-line react/exhaustive-deps -- The texts in the result depend on `language`.
    [isOffline, language, partnerSeen, status],
  );
  return useDelayedValue(currentHealth, (next, shown) =>
    healthDisplayDelay(next?.state ?? null, shown?.state ?? null),
  );
}

/** The composer's hint. The hint about absent members is omitted while this device is offline: `ConnectionNotice` gives the real cause. */
function useComposerHint(health: GroupHealth | null): string {
  const isHostGone = useIsServingPeerGone();
  const hasNoConnection = useIsOffline() || isHostGone;
  return hasNoConnection && health?.kind === 'alone' ? '' : (health?.composerHint ?? '');
}
