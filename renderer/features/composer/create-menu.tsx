/** The composer's menu: a poll, an event, a list or a topic. */
import { CalendarDays, ChartBarBig, Hash, ListChecks, Plus } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

const ITEMS = [
  ['poll', ChartBarBig],
  ['event', CalendarDays],
  ['list', ListChecks],
  ['topic', Hash],
] as const;

export function CreateMenu() {
  return (
    <MenuButton
      className="composer-together"
      label={t.lists.add}
      icon={<Plus size={18} aria-hidden />}
      isAbove
    >
      <CreateMenuItems />
    </MenuButton>
  );
}

export function CreateMenuItems() {
  const { run } = useActions();
  const texts = useIsTouch() ? t.touch.creates : t.commands;
  return (
    <>
      {ITEMS.map(([command, Icon]) => (
        <MenuItem key={command} Icon={Icon} label={texts[command]} onClick={() => run(command)} />
      ))}
    </>
  );
}
