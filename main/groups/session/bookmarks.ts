/** The messages that the user has saved in one group. No other member learns of them. */
import { BOOKMARKS_MAX } from '../../../shared/ipc/overview.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { SessionContext } from '../session-context.ts';

export class Bookmarks {
  readonly #context: SessionContext;

  constructor(context: SessionContext) {
    this.#context = context;
  }

  get messages(): readonly MessageId[] {
    const { ref, store } = this.#context;
    return store.bookmarks().flatMap(({ group, message }) => (group === ref ? [message] : []));
  }

  bookmarkMessage({ isOn, message }: GroupArgs<'bookmarkMessage'>): boolean {
    const { emit, ref, settings, store } = this.#context;
    if (!isOn) this.remove([message]);
    if (!isOn || settings === null || this.messages.includes(message)) return true;
    if (store.bookmarks().length >= BOOKMARKS_MAX) return false;
    store.saveBookmarks([...store.bookmarks(), { group: ref, message }]);
    emit({ kind: 'bookmarks-changed', payload: this.messages });
    return true;
  }

  remove(messages: readonly MessageId[]): void {
    const { emit, ref, store } = this.#context;
    const removed = new Set(messages);
    const all = store.bookmarks();
    const kept = all.filter(({ group, message }) => group !== ref || !removed.has(message));
    if (kept.length === all.length) return;
    store.saveBookmarks(kept);
    emit({ kind: 'bookmarks-changed', payload: this.messages });
  }
}
