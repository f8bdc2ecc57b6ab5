/**
 * Rings the reminders of saved messages in all groups, each once on this device. One that was due while the app was closed rings at its start.
 * Only the user ends a reminder, or its message's erasure: this device may not know yet that another has moved it.
 */
import type { GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import type { GroupListener, GroupManager } from '../group-manager.ts';
import type { Notifier } from '../notifier.ts';
import type { GroupSession } from '../session/group-session.ts';
import { notificationFieldsOf } from '../session/notified-group.ts';
import { findInGroup } from './group-messages.ts';

/** The longest wait, since a timer stands still while the computer sleeps. */
const CHECK_MS = 60_000;

export class ReminderClock implements GroupListener {
  readonly #manager: Pick<GroupManager, 'get' | 'list'>;
  readonly #notifier: Pick<Notifier, 'keepRemindersOf' | 'onMessageReminder'>;
  readonly #alarm = new Alarm(() => this.#check());
  #isClosed = false;

  constructor(
    manager: Pick<GroupManager, 'get' | 'list'>,
    notifier: Pick<Notifier, 'keepRemindersOf' | 'onMessageReminder'>,
  ) {
    this.#manager = manager;
    this.#notifier = notifier;
  }

  onGroupEvent(ref: GroupRef, { kind }: GroupEvent): void {
    if (this.#isClosed || (kind !== 'phase-changed' && kind !== 'reminders-changed')) return;
    const reminders = Object.entries(this.#manager.get(ref)?.bookmarks.reminders ?? {});
    this.#notifier.keepRemindersOf(
      ref,
      reminders.flatMap(([message, at]) => (at <= wallNow() ? message : [])),
    );
    if (reminders.length > 0) this.#alarm.within(0);
  }

  beforeShutdown(): undefined {
    this.#isClosed = true;
    this.#alarm.clear();
  }

  #check(): void {
    const now = wallNow();
    for (const session of this.#manager.list().filter(({ phase }) => phase.kind === 'open')) {
      const reminders = session.bookmarks.unrungReminders;
      for (const [, at] of reminders)
        this.#alarm.within(at > now ? Math.min(at - now, CHECK_MS) : CHECK_MS);
      const due = reminders.flatMap(([message, at]) => (at <= now ? message : []));
      if (due.length > 0) session.opener.guard(() => this.#ring(session, due));
    }
  }

  /** A message that has not reached this device yet keeps its reminder. */
  async #ring(session: GroupSession, due: readonly MessageId[]): Promise<void> {
    const { erased, messages } = await findInGroup(session, due);
    const { bookmarks, settings } = session;
    if (this.#isClosed || settings === null) return;
    bookmarks.remove(erased);
    // The user may have put one off meanwhile.
    const unrung = new Map(bookmarks.unrungReminders);
    const ringing = messages.filter(({ id }) => (unrung.get(id) ?? Infinity) <= wallNow());
    if (ringing.length === 0) return;
    bookmarks.markRung(ringing.map(({ id }) => id));
    for (const message of ringing)
      this.#notifier.onMessageReminder(notificationFieldsOf(settings), message);
    // The host may show no notifications.
    session.groupListPreferences.markUnread({ isOn: true });
  }
}
