/** A window that stays open. Like renderer/store/chat-store.ts, which only Vite can load, it feeds each event to the reducer. */
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { applyEvent, type ChatEvent, INITIAL_STATE } from '../../../renderer/store/reducer.ts';
import type { RendererEvent } from '../../../shared/ipc/contract.ts';
import type { App } from '../app.ts';

/** Calls `onChange` with every state. Returns the function that closes the window. */
export function openWindow(
  app: Pick<App, 'onEvent' | 'request' | 'setVisible'>,
  onChange: (screen: ChatState) => void,
): () => void {
  let screen = INITIAL_STATE;
  /** The events that wait for a snapshot. */
  let buffered: RendererEvent[] | null = null;
  let isOpen = true;

  function apply(event: ChatEvent): void {
    screen = applyEvent(screen, event);
    if (isOpen) onChange(screen);
  }

  async function reload(): Promise<void> {
    buffered = [];
    const view = await app.request('getApp', {});
    const group = view.selected;
    const snapshot = group === null ? null : await app.request('getSnapshot', { group });
    apply({ kind: 'snapshot-loaded', app: view, snapshot });
    const events = buffered;
    buffered = null;
    for (const event of events) handle(event);
  }

  function handle(event: RendererEvent): void {
    if (!isOpen || event.kind === 'command-chosen' || event.kind === 'group-changed') return;
    if (buffered !== null) return void buffered.push(event);
    const isOutdated =
      (event.kind === 'app-changed' && event.payload.selected !== screen.app.selected) ||
      (event.kind === 'phase-changed' && event.payload.kind === 'open') ||
      (event.kind === 'rows-changed' &&
        event.payload.rowGeneration !== screen.conversation.rowGeneration);
    if (isOutdated) void reload();
    else apply(event);
  }

  app.onEvent = handle;
  app.setVisible();
  void reload();
  return () => void (isOpen = false);
}
