/** A button with an icon that opens a menu. */
import { Menu } from '@base-ui/react/menu';
import { type ReactNode, useRef, useState } from 'react';
import { SheetBackdrop } from '../touch/sheet-backdrop.tsx';
import './menu.css';

export function MenuButton(props: {
  readonly label: string;
  readonly icon: ReactNode;
  readonly className?: string;
  /** Open above the button, aligned to its start. The default is below, aligned to its end. */
  readonly isAbove?: boolean;
  /** -1 in a list whose arrow keys reach the button. */
  readonly tabIndex?: -1;
  readonly children: ReactNode;
}) {
  const place =
    props.isAbove === true
      ? ({ side: 'top', align: 'start', sideOffset: 8 } as const)
      : ({ align: 'end', sideOffset: 4 } as const);
  // Portal container: keeps the menu inside its own region of the DOM.
  const container = useRef<HTMLSpanElement>(null);
  const [isOpen, setOpen] = useState(false);
  return (
    <span ref={container} className={props.className}>
      <Menu.Root modal={false} open={isOpen} onOpenChange={setOpen}>
        <Menu.Trigger
          className="icon-button"
          aria-label={props.label}
          title={props.label}
          tabIndex={props.tabIndex ?? 0}
        >
          {props.icon}
        </Menu.Trigger>
        <Menu.Portal container={container}>
          <Menu.Positioner className="menu-place" positionMethod="fixed" {...place}>
            <SheetBackdrop onClose={() => setOpen(false)} />
            <Menu.Popup className="menu">{props.children}</Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      </Menu.Root>
    </span>
  );
}
