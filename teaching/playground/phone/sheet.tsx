/** A bottom sheet for phones, within reach of the thumb. */
import './sheet.css';
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { IconButton } from '../../../renderer/ui/icon-button.tsx';
import { texts } from '../../i18n/index.ts';

export function BottomSheet(props: {
  readonly title: string;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { children, isOpen, onClose, title } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const { current } = dialog;
    if (current === null || current.open === isOpen) return;
    if (isOpen) current.showModal();
    else current.close();
  }, [isOpen]);
  return (
    <dialog
      ref={dialog}
      className="sheet"
      aria-label={title}
      onClose={onClose}
      // Pressing the backdrop closes the sheet, as Escape does.
      onPointerDown={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
    >
      <div className="sheet-card">
        <header>
          <h2>{title}</h2>
          <IconButton label={texts.close} size={24} Icon={X} onClick={onClose} />
        </header>
        {children}
      </div>
    </dialog>
  );
}
