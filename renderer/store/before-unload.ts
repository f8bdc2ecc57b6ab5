/**
 * Work that has to be done before the page goes. The main process announces the end with a `pagehide` event whose `detail`
 * collects promises, and waits a moment for them (main/app/lifecycle.ts).
 */

/** Answers the function that unsubscribes. */
export function onLastWords(work: () => Promise<unknown>): () => void {
  const listener = (event: Event): void => {
    const done = work();
    if (event instanceof CustomEvent) (event.detail as Promise<unknown>[]).push(done);
  };
  window.addEventListener('pagehide', listener);
  return () => window.removeEventListener('pagehide', listener);
}
