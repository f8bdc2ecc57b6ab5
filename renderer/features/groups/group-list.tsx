/** The group list, with each group's last message and unread count, and the open group's topics. A search shows its hits in the same place. */
import { ContextMenu } from '@base-ui/react/context-menu';
import { Archive, BellOff, ChevronDown, Clock, Pin, Plus, Settings } from 'lucide-react';
import {
  type KeyboardEvent,
  lazy,
  memo,
  type ReactNode,
  useCallback,
  useRef,
  useState,
} from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { nameMatches } from '../../../shared/view/search-text.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { LINES_PER_FRAME, useGrowingCount } from '../../hooks/use-growing-count.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { useModalFocus } from '../../hooks/use-modal-focus.ts';
import { useTooltipWithShortcut } from '../../hooks/use-shortcuts.ts';
import { directChatOf } from '../../store/direct.ts';
import { hasReducedNotifications, unreadIn } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatBrief } from '../../text/dates.ts';
import { PreviewLine } from '../../text/preview-line.tsx';
import { moveFocusByArrow } from '../../ui/arrow-focus.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { useReturnFocus } from '../../ui/return-focus.ts';
import { SheetBackdrop } from '../../ui/touch/sheet-backdrop.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { OnDemand } from '../../ui/on-demand.tsx';
import { ReceivedInvitationsSlot } from '../contacts/invitation-slots.tsx';
import { InvitationLine } from '../direct/chat-invitation.tsx';
import { GroupAvatar } from '../group-info/avatars.tsx';
import { UpdateLine } from '../settings/update-dialog.tsx';
import { TopicList } from '../topics/topic-list.tsx';
import type { Sidebars } from '../../ui/use-sidebars.ts';
import { GroupMenuItems } from './group-menu.tsx';
import { GroupListSearch } from './group-list-search.tsx';
import { describeTimedMute } from './group-list-menu-items.tsx';
import './group-list.css';
import { useToday } from '../../hooks/use-today.ts';

const GroupHits = lazy(async () => ({
  default: (await import('../overview/group-hits.tsx')).GroupHits,
}));

const ContactHits = lazy(async () => ({
  default: (await import('../contacts/contact-hits.tsx')).ContactHits,
}));

/** Larger unread counts are capped. */
const UNREAD_SHOWN_MAX = 99;

/** Author names in the preview are truncated to this length, UTF-16 units. */
const NAME_LENGTH = 14;

/** The left sidebar; renders nothing until there is a group. */
export function GroupList({ sides }: { readonly sides: Sidebars }) {
  const isAdding = useChat(
    ({ app, phase }) => phase.kind === 'start' && app.shownInvitation === undefined,
  );
  const { run, selectGroup } = useActions();
  const { isOverlay } = sides.groups;
  // As a screen of its own, the list needs a heading.
  const isScreen = useIsTouch() && isOverlay;
  const isUpdating = useChat(({ app }) =>
    app.groups.some(({ isFetching, phase }) => isFetching === true || phase === 'opening'),
  );
  const Title = isScreen ? 'h1' : 'strong';
  const addLabel = useCapabilities().startsGroups ? t.common.newGroup : t.start.invite.title;
  const tooltipWithShortcut = useTooltipWithShortcut();
  const side = useModalFocus(isOverlay);
  const { closeOverlay } = sides;
  const choose = useCallback(
    (ref: GroupCard['ref'] | null): void => {
      void selectGroup({ group: ref });
      closeOverlay();
    },
    [closeOverlay, selectGroup],
  );
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- The keys come from its controls.
    <nav
      ref={side}
      tabIndex={-1}
      className="groups"
      data-over={isOverlay}
      aria-label={t.groups.title}
      onKeyDown={onListKeyDown}
    >
      <header className="groups-head">
        <Title>{isScreen && isUpdating ? t.mailbox.fetching : 'Lockstep'}</Title>
        <IconButton
          Icon={Plus}
          label={addLabel}
          title={tooltipWithShortcut(addLabel, 'new-group')}
          aria-current={isAdding ? 'page' : undefined}
          onClick={() => choose(null)}
        />
      </header>
      <GroupListSearch />
      <ListContent showsTopics={!isOverlay} onChoose={choose} onLeave={closeOverlay} />
      <footer className="groups-foot">
        <IconButton
          Icon={Settings}
          label={t.settings.title}
          title={tooltipWithShortcut(t.settings.title, 'settings')}
          onClick={() => run('settings')}
        />
        <UpdateLine />
      </footer>
    </nav>
  );
}

/** The groups and the archive; during a search, the groups whose name or description matches, the people, and the hits. */
function ListContent(props: {
  /** Otherwise the topics are above the conversation. */
  readonly showsTopics: boolean;
  readonly onChoose: (group: GroupCard['ref']) => void;
  readonly onLeave: () => void;
}) {
  const { onChoose } = props;
  const { direct, groups, selected } = useChat((state) => state.app);
  const query = useChat(({ groupListSearch }) => groupListSearch.query.trim());
  const lineOf = (group: GroupCard): ReactNode => (
    <GroupLine
      key={group.ref}
      group={group}
      isSelected={group.ref === selected}
      showsTopics={
        group.ref === selected && props.showsTopics && query === '' && group.isArchived !== true
      }
      onChoose={onChoose}
    />
  );
  const listed = groups.filter(({ description = '', isArchived, name }) =>
    query === ''
      ? isArchived !== true
      : nameMatches(name, query) || nameMatches(description, query),
  );
  const count = useGrowingCount(listed.length, LINES_PER_FRAME);
  // An accepted invitation stays in `invitations` for a moment after its group has appeared; don't list both.
  const invitations = (direct?.invitations ?? []).filter(
    ({ chat }) => query === '' && !groups.some(({ sharedId }) => sharedId === chat),
  );
  const archived = query === '' ? groups.filter(({ isArchived }) => isArchived === true) : [];
  return (
    <div className="groups-scroller">
      {query === '' && <ReceivedInvitationsSlot />}
      <ul className="groups-list" hidden={invitations.length + listed.length === 0}>
        {invitations.map((invitation) => (
          <InvitationLine
            key={invitation.chat}
            invitation={invitation}
            onChoose={() => onChoose(invitation.chat)}
          />
        ))}
        {listed.slice(0, count).map(lineOf)}
      </ul>
      {archived.length > 0 && <ArchivedGroups groups={archived} lineOf={lineOf} />}
      {query !== '' && (
        <OnDemand>
          <ContactHits query={query} onOpened={props.onLeave} />
          <GroupHits query={query} />
        </OnDemand>
      )}
    </div>
  );
}

/** The arrow keys step from the search field through the groups, topics and hits. Enter in the field opens the first. */
function onListKeyDown(event: KeyboardEvent<HTMLElement>): void {
  const { altKey, currentTarget, key, target } = event;
  if (altKey) return;
  const lines = '.group, .topic, .topic-action, .groups-archive, .listed';
  moveFocusByArrow(event, `input, ${lines}`);
  if (key !== 'Enter' || !(target instanceof HTMLInputElement) || target.value === '') return;
  const first = currentTarget.querySelector<HTMLElement>(lines);
  // Ignore Enter while the first hit is marked busy, because it may belong to an earlier query.
  if (first?.closest('[aria-busy="true"]') === null) first.click();
}

/** The archive, folded into one line at the end of the list. */
function ArchivedGroups(props: {
  readonly groups: readonly GroupCard[];
  readonly lineOf: (group: GroupCard) => ReactNode;
}) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className="groups-archive"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Archive size={18} aria-hidden />
        <span>
          {t.groupMarks.archived}{' '}
          <span className="groups-archive-count">{t.count(props.groups.length)}</span>
        </span>
        <ChevronDown size={16} aria-hidden />
      </button>
      {isOpen && (
        <>
          <ul className="groups-list" aria-label={t.groupMarks.archived}>
            {props.groups.map(props.lineOf)}
          </ul>
          <p className="groups-note">{t.groupMarks.archiveHint}</p>
        </>
      )}
    </>
  );
}

const GroupLine = memo(function GroupLine(props: {
  readonly group: GroupCard;
  readonly isSelected: boolean;
  readonly showsTopics: boolean;
  readonly onChoose: (group: GroupCard['ref']) => void;
}) {
  const { group, isSelected } = props;
  const { earlyMessages, newest, problem } = group;
  const writtenAt =
    newest?.writtenAt ?? earlyMessages?.findLast((message) => message.kind === 'greeting')?.sentAt;
  const today = useToday();
  useLanguage();
  const muted = hasReducedNotifications(group);
  const unread = useChat((state) => unreadIn(state, group));
  const hasFiles = useChat(({ draftAttachments }) =>
    draftAttachments.some((file) => file.group === group.ref && file.person === undefined),
  );
  const container = useRef<HTMLLIElement>(null);
  const [hasMenu, setHasMenu] = useState(false);
  // Restore the focus when this line unmounts, as it does when its group is archived.
  useReturnFocus();
  return (
    <li ref={container}>
      <ContextMenu.Root open={hasMenu} onOpenChange={setHasMenu}>
        <ContextMenu.Trigger
          // Lifting the finger would otherwise tap the sheet that has opened below it.
          onTouchEnd={(event) => {
            if (hasMenu && event.cancelable) event.preventDefault();
          }}
        >
          <button
            type="button"
            className="group"
            aria-current={isSelected ? 'page' : undefined}
            data-ref={group.ref}
            data-muted={muted}
            data-problem={problem !== null}
            onClick={() => props.onChoose(group.ref)}
          >
            <GroupAvatar group={group} size="large" />
            <span className="group-top">
              <bdi className="group-name">{sanitizeLine(group.name)}</bdi>
              {muted && (
                <BellOff size={12} aria-label={describeTimedMute(group) || t.groups.muted} />
              )}
              {group.isPinned && <Pin size={12} aria-label={t.groupMarks.pinned} />}
              {writtenAt !== undefined && (
                <time className="group-time">{formatBrief(writtenAt, today)}</time>
              )}
            </span>
            <span className="group-bottom">
              {(group.hasDraft || hasFiles) && !isSelected && (
                <span className="group-draft">{t.groups.draft}</span>
              )}
              <GroupPreview group={group} />
              {group.hasUnsent && (
                <Clock className="group-unsent" size={12} role="img" aria-label={t.groups.unsent} />
              )}
              {unread > 0 && group.mentions > 0 && (
                <span className="group-calls" title={t.groups.called}>
                  @<span className="sr-only"> {t.groups.calledAloud}</span>
                </span>
              )}
              {unread > 0 && (
                <span className="group-unread">
                  {unread > UNREAD_SHOWN_MAX ? `${UNREAD_SHOWN_MAX}+` : unread}
                  <span className="sr-only"> {t.groups.newAloud}</span>
                </span>
              )}
              {unread === 0 && group.isMarkedUnread && (
                <span
                  className="group-unread group-marked"
                  role="img"
                  aria-label={t.groupMarks.markedUnread}
                />
              )}
            </span>
          </button>
        </ContextMenu.Trigger>
        <ContextMenu.Portal container={container}>
          <ContextMenu.Positioner className="menu-place" positionMethod="fixed">
            <SheetBackdrop onClose={() => setHasMenu(false)} />
            <ContextMenu.Popup className="menu">
              <GroupMenuItems group={group} />
            </ContextMenu.Popup>
          </ContextMenu.Positioner>
        </ContextMenu.Portal>
      </ContextMenu.Root>
      {props.showsTopics && <TopicList />}
    </li>
  );
});

/** The group's error, or else its last message. Text whose writing direction differs from the UI's is truncated at the other side. */
function GroupPreview({ group }: { readonly group: GroupCard }) {
  const { earlyMessages, isDirect, name, ref, phase, problem } = group;
  const first = useChat(({ app }) => directChatOf(app, ref)?.texts.at(-1));
  const lastEarlyMessage = earlyMessages?.at(-1);
  const beforeAdmission = lastEarlyMessage
    ? { ...lastEarlyMessage, author: '', isSelf: true }
    : first && { ...first, author: name, isSelf: false };
  const newest = group.newest ?? beforeAdmission ?? null;
  const program = group.newest?.program;
  if (problem !== null || newest === null) {
    const words = isDirect && phase === 'joining' ? t.groups.noMessages : describeState(phase);
    return <span className="group-line">{problem === null ? words : sanitizeLine(problem)}</span>;
  }
  return (
    <span className="group-line group-said">
      {(newest.isSelf || !isDirect || program !== undefined) && group.newest?.isCall !== true && (
        <span>
          {t.groups.says(program ?? (newest.isSelf ? t.groups.you : shortName(newest.author)))}
        </span>
      )}
      <PreviewLine className="group-words" text={newest.text} />
    </span>
  );
}

function describeState(state: GroupCard['phase']): string {
  if (state === 'opening') return t.cards.opening;
  return state === 'joining' ? t.joining.waiting : t.groups.noMessages;
}

/**
 * Truncates a name to leave room for the message. Bidi isolation comes after truncation, because an unclosed isolate
 * would affect all following text.
 */
function shortName(name: string): string {
  return sanitizeLine(truncateWithEllipsis(name, NAME_LENGTH));
}
