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
    const { ref, settingsStore } = this.#context;
    return settingsStore
      .bookmarks()
      .flatMap(({ group, message }) => (group === ref ? [message] : []));
  }

  bookmarkMessage({ isOn, message }: GroupArgs<'bookmarkMessage'>): boolean {
    const { emit, ref, groupSettings, settingsStore } = this.#context;
    if (!isOn) this.remove([message]);
    if (!isOn || groupSettings === null || this.messages.includes(message)) return true;
    if (settingsStore.bookmarks().length >= BOOKMARKS_MAX) return false;
    settingsStore.saveBookmarks([...settingsStore.bookmarks(), { group: ref, message }]);
    emit({ kind: 'bookmarks-changed', payload: this.messages });
    return true;
  }

  remove(messages: readonly MessageId[]): void {
    const { emit, ref, settingsStore } = this.#context;
    const removed = new Set(messages);
    const all = settingsStore.bookmarks();
    const kept = all.filter(({ group, message }) => group !== ref || !removed.has(message));
    if (kept.length === all.length) return;
    settingsStore.saveBookmarks(kept);
    emit({ kind: 'bookmarks-changed', payload: this.messages });
  }
}
