/** A menu item that opens a nested menu. */
import { Menu } from '@base-ui/react/menu';
import { ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { SheetBackdrop } from '../touch/sheet-backdrop.tsx';
import { useIsTouch } from '../touch/touch-context.ts';
import './menu.css';

export function Submenu(props: {
  readonly label: string;
  readonly icon: ReactNode;
  readonly children: ReactNode;
}) {
  const [isOpen, setOpen] = useState(false);
  const isTouch = useIsTouch();
  return (
    <Menu.SubmenuRoot open={isOpen} onOpenChange={setOpen}>
      <Menu.SubmenuTrigger className="menu-item" openOnHover={!isTouch}>
        {props.icon}
        {props.label}
        <ChevronRight className="menu-more" size={16} aria-hidden />
      </Menu.SubmenuTrigger>
      <Menu.Positioner className="menu-place" positionMethod="fixed" alignOffset={-5}>
        {isOpen && <SheetBackdrop onClose={() => setOpen(false)} />}
        <Menu.Popup className="menu">{props.children}</Menu.Popup>
      </Menu.Positioner>
    </Menu.SubmenuRoot>
  );
}
