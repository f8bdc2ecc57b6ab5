/** A modal dialog, closed by Escape or a click on the backdrop. */
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useId } from 'react';
import { t } from '../../shared/i18n/texts.ts';
import { IconButton } from './icon-button.tsx';
import { useModalDialog } from './top-dialog.ts';
import { BackButton } from './touch/back-button.tsx';
import './dialog.css';

export function Dialog(props: {
  readonly title: string;
  /** No header: the content explains itself. */
  readonly isPlain?: boolean;
  /** Fills the available space. */
  readonly isLarge?: boolean;
  /** Stands above the title, and both are centred. */
  readonly picture?: ReactNode;
  /** Set on a page within the dialog: leads back to the page before. */
  readonly onBack?: (() => void) | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { children, isLarge = false, isPlain = false, onBack, onClose, picture } = props;
  const dialog = useModalDialog(onClose);
  const title = useId();
  // The button that had the focus is gone after a change of page.
  const isSubpage = onBack !== undefined;
  useEffect(() => {
    if (document.activeElement === document.body) dialog.current?.focus();
  }, [dialog, isSubpage]);
  return (
    <dialog
      ref={dialog}
      tabIndex={-1}
      className="dialog"
      data-plain={isPlain}
      data-large={isLarge}
      aria-labelledby={title}
      onClose={(event) => {
        // Ignore events from a nested dialog.
        if (event.target === dialog.current) onClose();
      }}
      onClick={(event) => {
        if (event.target === dialog.current) onClose();
      }}
    >
      <div className="dialog-body">
        <header
          className={isPlain ? 'sr-only' : 'dialog-head'}
          data-portrait={picture !== undefined}
        >
          {picture}
          {onBack && <BackButton label={t.touch.back} onClick={onBack} />}
          <h2 id={title}>{props.title}</h2>
          {!isPlain && (
            <IconButton Icon={X} label={t.common.close} title={undefined} onClick={onClose} />
          )}
        </header>
        {children}
      </div>
    </dialog>
  );
}
