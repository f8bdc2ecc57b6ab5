/** The dialog that lies over the rest of the window. Only in it can anything be pressed or be read out. */
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { create } from 'zustand';

/** Open dialogs, the topmost last. */
const useOpenDialogs = create<readonly HTMLElement[]>(() => []);

/** Null if the window itself is on top. */
export function useTopDialog(): HTMLElement | null {
  return useOpenDialogs((open) => open.at(-1) ?? null);
}

/** Tells the window that this dialog covers it, as long as the component is on screen. */
export function useCover(dialog: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = dialog.current;
    if (element === null) return undefined;
    useOpenDialogs.setState((open) => [...open, element], true);
    return () => useOpenDialogs.setState((open) => open.filter((each) => each !== element), true);
  }, [dialog]);
}
