/** The messages that the user has saved in one group, and when to remind of them. No other member learns of them. */
import type { MessageReminders } from '../../../shared/ipc/contract.ts';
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

  /** Unlike the saved messages, they are the same on all of the user's devices. */
  get reminders(): MessageReminders {
    const { groupSettings, settingsStore } = this.#context;
    const stored = groupSettings ? settingsStore.synced.all('reminder', groupSettings.origin) : [];
    return Object.fromEntries(
      stored.flatMap(({ id, value }) => (value === null ? [] : [[id, value]])),
    );
  }

  remindOfMessage({ at, message }: GroupArgs<'remindOfMessage'>): boolean {
    if (at === null) this.#endReminders([message]);
    else if (this.bookmarkMessage({ isOn: true, message })) this.#setReminders([message], at);
    else return false;
    return true;
  }

  /** The messages stay saved. */
  #endReminders(messages: readonly MessageId[]): void {
    const { reminders } = this;
    this.#setReminders(
      messages.filter((message) => message in reminders),
      null,
    );
  }

  #setReminders(messages: readonly MessageId[], at: number | null): void {
    const { emit, ref, settingsStore } = this.#context;
    if (messages.length === 0) return;
    settingsStore.store.batch(() => {
      for (const id of messages) settingsStore.choose(ref, 'reminder', at, { id });
    });
    emit({ kind: 'reminders-changed', payload: this.reminders });
  }

  /** Saves the messages for which another device has set a reminder. */
  followOtherDevices(): void {
    const { reminders } = this;
    const saved = new Set(this.messages);
    for (const message of Object.keys(reminders))
      if (!saved.has(message)) this.bookmarkMessage({ isOn: true, message });
    this.#context.emit({ kind: 'reminders-changed', payload: reminders });
  }

  /** The reminders that have not rung on this device. */
  get unrungReminders(): readonly (readonly [MessageId, at: number])[] {
    const rung = this.#context.groupSettings?.rungReminders ?? {};
    return Object.entries(this.reminders).filter(([message, at]) => rung[message] !== at);
  }

  markRung(messages: readonly MessageId[]): void {
    const [before, added] = [this.#context.groupSettings?.rungReminders ?? {}, new Set(messages)];
    const rung = Object.entries(this.reminders).filter(
      ([message, at]) => added.has(message) || before[message] === at,
    );
    this.#context.updateSettingsNow({ rungReminders: Object.fromEntries(rung) });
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
    this.#endReminders(messages);
    const removed = new Set(messages);
    const all = settingsStore.bookmarks();
    const kept = all.filter(({ group, message }) => group !== ref || !removed.has(message));
    if (kept.length === all.length) return;
    settingsStore.saveBookmarks(kept);
    emit({ kind: 'bookmarks-changed', payload: this.messages });
  }
}
