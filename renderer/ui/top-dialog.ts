/** Tracks the topmost modal dialog. Everything outside it is inert, for input and for screen readers. */
import { type RefObject, useEffect, useRef } from 'react';
import { create } from 'zustand';
import { useReturnFocus } from './return-focus.ts';
import { useBackGesture } from './touch/back-stack.ts';

/** Open dialogs, the topmost last. */
const useOpenDialogs = create<readonly HTMLElement[]>(() => []);

/** Null if no dialog is open. */
export function useTopDialog(): HTMLElement | null {
  return useOpenDialogs((open) => open.at(-1) ?? null);
}

/**
 * Shows a `<dialog>` as a modal while the component is mounted, and restores the focus afterwards. The back gesture calls
 * `onClose`. Returns the element's ref.
 */
export function useModalDialog(onClose: () => void): RefObject<HTMLDialogElement | null> {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current;
    if (element === null) return undefined;
    element.showModal();
    // Focus the primary action or the dialog itself. The browser would choose the first button.
    (element.querySelector<HTMLElement>('.button-primary') ?? element).focus();
    useOpenDialogs.setState((open) => [...open, element], true);
    return () => {
      element.close();
      useOpenDialogs.setState((open) => open.filter((other) => other !== element), true);
    };
  }, []);
  useReturnFocus();
  useBackGesture(true, onClose);
  return dialog;
}
