/** The conversation header: group name, online members, who leads, and the invite button. */
import { Eye, PanelRight, Search, UserPlus } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useTooltipWithShortcut } from '../../hooks/use-shortcuts.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { authorName, groupTitle, peopleOf, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { CallButton } from '../calls/call-slots.tsx';
import { GroupAvatar, MemberAvatar } from '../group-info/avatars.tsx';
import { HeaderTimer } from '../group-info/timer-marks.tsx';
import { GroupMenu } from '../groups/group-menu.tsx';
import { GroupsButton } from '../groups/groups-button.tsx';
import { HeaderSubtitle } from './header-subtitle.tsx';
import { LeadLine } from './lead-line.tsx';
import type { Sidebars } from '../../ui/use-sidebars.ts';
import './header-bar.css';

interface HeaderBarProps {
  readonly health: GroupHealth | null;
  readonly sides: Sidebars;
}

/** Maximum number of avatars; the count beside them covers the rest. */
const AVATARS_MAX = 5;

export function HeaderBar({ sides, health }: HeaderBarProps) {
  const { details } = sides;
  const { endSearch, run } = useActions();
  const isSearching = useChat((state) => state.searchRequest !== null);
  const canInvite = useChat((state) => isCommandEnabled(state, 'invite'));
  const tooltipWithShortcut = useTooltipWithShortcut();
  const title = useChat(groupTitle);
  const group = useChat(({ app }) => selectedGroup(app));

  function toggleDetails(): void {
    // The search panel occupies the details panel's position.
    if (isSearching) endSearch();
    if (!isSearching || !details.shown) details.toggle();
  }

  return (
    <header className="header">
      <GroupsButton side={sides.groups} />
      {group?.picture !== undefined && <GroupAvatar group={group} size="large" />}
      <div className="header-group">
        <h1 className="header-title">
          <bdi>{title}</bdi>
          <HeaderTimer />
        </h1>
        {/* The button also covers the group name: in other chat apps a click there shows the members. */}
        <HeaderSubtitle
          health={health}
          title={details.shown ? undefined : t.header.showDetails}
          onClick={() => {
            if (isSearching || !details.shown) toggleDetails();
          }}
        >
          <Avatars />
        </HeaderSubtitle>
        <LeadLine health={health} />
      </div>
      <TraceSubscribersButton />
      <CallButton />
      <IconButton
        Icon={Search}
        label={t.common.search}
        title={tooltipWithShortcut(t.common.search, 'search')}
        onClick={() => run('search')}
      />
      {canInvite && (
        <Button look="soft" onClick={() => run('invite')}>
          <UserPlus size={16} aria-hidden />
          {t.header.invite}
        </Button>
      )}
      {group !== undefined && <GroupMenu group={group} />}
      <IconButton
        Icon={PanelRight}
        label={t.common.details}
        title={details.shown ? t.header.hideDetails : t.header.showDetails}
        aria-expanded={details.shown}
        onClick={toggleDetails}
      />
    </header>
  );
}

/** Shows that another member is inspecting this peer. A click leads to the `shareProtocol` setting. */
export function TraceSubscribersButton() {
  const { openDialog } = useActions();
  const status = useChat((state) => state.status);
  const traceSubscribers = useChat((state) => state.presence.traceSubscribers);
  if (traceSubscribers.length === 0) return null;
  const words = t.header.traceSubscribers(
    t.and(traceSubscribers.map((key) => authorName(status, key))),
    traceSubscribers.length,
  );
  return (
    <IconButton
      className="header-seen"
      Icon={Eye}
      label={words}
      onClick={() => openDialog({ kind: 'settings', page: 'advanced' })}
    />
  );
}

/** Avatars of the online members. A chat of two has none: the words beside them are about the other person only. */
function Avatars() {
  const status = useChat((state) => state.status);
  if (status === null || status.direct !== undefined) return null;
  const { online } = peopleOf(status);
  if (online.length === 0) return null;
  return (
    <span className="faces">
      {online.slice(0, AVATARS_MAX).map(({ key }) => (
        <MemberAvatar key={key} who={key} size="small" />
      ))}
    </span>
  );
}
