/** A menu item with an icon before its label. */
import { Menu } from '@base-ui/react/menu';
import type { LucideIcon } from 'lucide-react';

interface MenuItemProps {
  readonly Icon: LucideIcon;
  readonly label: string;
  readonly isDestructive?: true;
  readonly onClick: () => void;
}

export function MenuItem({ Icon, isDestructive, label, onClick }: MenuItemProps) {
  return (
    <Menu.Item className="menu-item" data-danger={isDestructive} onClick={onClick}>
      <Icon size={16} aria-hidden />
      {label}
    </Menu.Item>
  );
}
