/** A button with an icon that opens a picker for a text field. */
import { Popover } from '@base-ui/react/popover';
import type { LucideIcon } from 'lucide-react';
import { type ReactNode, type RefObject, useRef, useState } from 'react';
import { SheetBackdrop } from './touch/sheet-backdrop.tsx';

export function PopoverButton(props: {
  readonly Icon: LucideIcon;
  readonly label: string;
  readonly className?: string;
  readonly popupClassName: string;
  readonly side: 'top' | 'bottom';
  /** Gets the focus when the popover closes. */
  readonly field: RefObject<HTMLElement | null>;
  readonly children: (close: () => void) => ReactNode;
}) {
  const { field, Icon, label, side } = props;
  const place = { side, align: 'end', sideOffset: side === 'top' ? 8 : 4 } as const;
  const [isOpen, setOpen] = useState(false);
  // Portal container: keeps the popover inside its own region of the DOM.
  const container = useRef<HTMLSpanElement>(null);
  return (
    <span ref={container} className={props.className}>
      <Popover.Root open={isOpen} onOpenChange={setOpen}>
        <Popover.Trigger className="icon-button" aria-label={label} title={label}>
          <Icon size={18} aria-hidden />
        </Popover.Trigger>
        <Popover.Portal container={container}>
          <Popover.Positioner className="menu-place" positionMethod="fixed" {...place}>
            <SheetBackdrop onClose={() => setOpen(false)} />
            <Popover.Popup className={props.popupClassName} aria-label={label} finalFocus={field}>
              {props.children(() => setOpen(false))}
            </Popover.Popup>
          </Popover.Positioner>
        </Popover.Portal>
      </Popover.Root>
    </span>
  );
}
