/** A question or an offer that takes the whole attention: modal, and closed by Escape or a click beside it. */
import { X } from 'lucide-react';
import { useEffect, useId, useRef } from 'react';
import type { ReactNode } from 'react';
import { t } from '../../shared/i18n/texts.ts';
import { useReturnFocus } from './return-focus.ts';
import { useCover } from './top-dialog.ts';
import './dialog.css';

export function Dialog(props: {
  readonly title: string;
  /** Without a head: its content says what it is. */
  readonly isPlain?: boolean;
  /** It takes as much of the window as there is. */
  readonly isLarge?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { children, isLarge = false, isPlain = false, onClose } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const title = useId();
  useEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // The first thing to do, not the way out.
    (element?.querySelector<HTMLElement>('.button-primary') ?? element)?.focus();
    return () => element?.close();
  }, []);
  useCover(dialog);
  useReturnFocus();
  return (
    <dialog
      ref={dialog}
      tabIndex={-1}
      className="dialog"
      data-plain={isPlain}
      data-large={isLarge}
      aria-labelledby={title}
      onClose={(event) => {
        // Another dialog may stand in this one.
        if (event.target === dialog.current) onClose();
      }}
      onClick={(event) => {
        if (event.target === dialog.current) onClose();
      }}
    >
      <div className="dialog-body">
        <header className={isPlain ? 'sr-only' : 'dialog-head'}>
          <h2 id={title}>{props.title}</h2>
          {!isPlain && (
            <button
              type="button"
              className="icon-button"
              aria-label={t.words.close}
              onClick={onClose}
            >
              <X size={18} aria-hidden />
            </button>
          )}
        </header>
        {children}
      </div>
    </dialog>
  );
}
