/** Tracks the topmost modal dialog. Everything outside it is inert, for input and for screen readers. */
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { create } from 'zustand';

/** Open dialogs, the topmost last. */
const useOpenDialogs = create<readonly HTMLElement[]>(() => []);

/** Null if no dialog is open. */
export function useTopDialog(): HTMLElement | null {
  return useOpenDialogs((open) => open.at(-1) ?? null);
}

/** Registers a dialog as open while the component is mounted. */
export function useRegisterDialog(dialog: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = dialog.current;
    if (element === null) return undefined;
    useOpenDialogs.setState((open) => [...open, element], true);
    return () => useOpenDialogs.setState((open) => open.filter((each) => each !== element), true);
  }, [dialog]);
}
