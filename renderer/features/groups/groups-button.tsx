/** Opens the group list when the window is too narrow to show it beside the conversation. */
import { PanelLeft } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import type { SidebarState } from '../shell/use-sidebars.ts';

export function GroupsButton({ side }: { readonly side: SidebarState }) {
  const hasGroups = useChat((state) => state.app.groups.length > 0);
  if (!side.over || !hasGroups) return null;
  return (
    <button
      type="button"
      className="icon-button groups-button"
      aria-label={t.groups.title}
      title={t.groups.title}
      aria-expanded={side.shown}
      onClick={side.toggle}
    >
      <PanelLeft size={18} aria-hidden />
    </button>
  );
}
