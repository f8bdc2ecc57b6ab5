/** Decides which composer gets keys, pastes and drops while a thread is open, and two composers are mounted. */

/** Whether input at `target` is for the open thread: it happens inside the thread, or the thread covers the conversation. */
export function isForThread(target: EventTarget | null): boolean {
  const thread = document.querySelector<HTMLElement>('.thread');
  if (thread === null) return false;
  return (
    thread.dataset['covering'] === 'true' || (target instanceof Node && thread.contains(target))
  );
}

export function composerFieldFor(target: EventTarget | null): HTMLTextAreaElement | null {
  return document.querySelector(`${isForThread(target) ? '.thread ' : ''}.composer-field`);
}
