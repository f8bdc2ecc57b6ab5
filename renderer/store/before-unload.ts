/**
 * Async work that must finish before the renderer unloads. The main process dispatches a `pagehide` event whose
 * `detail` collects promises, and waits briefly for them (main/app/lifecycle.ts).
 */

/** Returns an unsubscribe function. */
export function onBeforeUnload(work: () => Promise<unknown>): () => void {
  return listen('pagehide', work);
}

/** Registers work that quitting would abort: the app waits for it, or asks the user. Returns an unsubscribe function. */
export function onBeforeQuit(work: () => Promise<unknown>): () => void {
  return listen('beforequit', work);
}

function listen(type: string, work: () => Promise<unknown>): () => void {
  const listener = (event: Event): void => {
    const done = work();
    if (event instanceof CustomEvent) (event.detail as Promise<unknown>[]).push(done);
  };
  window.addEventListener(type, listener);
  return () => window.removeEventListener(type, listener);
}

/** Runs the {@link onBeforeUnload} callbacks now, for a page that is about to reload itself. */
export async function saveDrafts(): Promise<void> {
  const detail: Promise<unknown>[] = [];
  dispatchEvent(new CustomEvent('pagehide', { detail }));
  await Promise.allSettled(detail);
}
