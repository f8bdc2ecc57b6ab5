/** Opens the group list when the window is too narrow to show it beside the conversation. */
import { PanelLeft } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { titleUnreadCount } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import type { SidebarState } from '../../ui/use-sidebars.ts';
import { BackButton } from '../../ui/touch/back-button.tsx';

export function GroupsButton({ side }: { readonly side: SidebarState }) {
  const hasGroups = useChat((state) => state.app.groups.length > 0);
  const unreadElsewhere = useChat((state) =>
    state.app.groups
      .filter(({ ref }) => ref !== state.app.selected)
      .reduce((sum, group) => sum + titleUnreadCount(state, group), 0),
  );
  const isTouch = useIsTouch();
  if (!side.isOverlay || !hasGroups) return null;
  if (isTouch)
    return <BackButton label={t.groups.title} unread={unreadElsewhere} onClick={side.toggle} />;
  return (
    <IconButton
      className="groups-button"
      Icon={PanelLeft}
      label={t.groups.title}
      aria-expanded={side.shown}
      onClick={side.toggle}
    />
  );
}
