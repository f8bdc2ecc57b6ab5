/** What the announcer says, as notifications of the system; where it has none, nothing is said. */
import { Notification } from 'electron';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { Announcement } from '../../peer/groups/notifier.ts';
import type { Logger } from '../../peer/logger.ts';

/** Brings a group to the person who clicks, and the message if it is about one. */
type Open = (group: GroupRef, message: MessageId | null) => void;

/** The notifications of one app. */
export class Notifications {
  readonly #open: Open;
  readonly #log: Logger;
  /**
   * The last notification of each group; the summary has no group. They are kept because a notification that is
   * garbage-collected reports no click. Those that the system calls closed are kept, too: on Windows their texts
   * go on standing in the Action Center, until they are closed from here.
   */
  readonly #shown = new Map<GroupRef | null, Notification>();

  constructor(open: Open, log: Logger) {
    this.#open = open;
    this.#log = log;
  }

  show({ body, group, isSummary, message, title }: Announcement): void {
    if (!Notification.isSupported()) return;
    const about = isSummary ? null : group;
    this.hide(about);
    const notification = new Notification({ title, body: withoutMarkup(body) });
    this.#shown.set(about, notification);
    notification.on('click', () => this.#open(group, message));
    // macOS and Windows say why: most often somebody has forbidden it in the settings of the system.
    notification.on('failed', (_event, reason) => {
      this.#log.warn('notification-not-shown', { reason });
    });
    notification.show();
  }

  /** Takes back what was said of a group; null for the summary. */
  hide(group: GroupRef | null): void {
    this.#shown.get(group)?.close();
    this.#shown.delete(group);
  }

  /** Takes back everything. Nobody could do that after the app has ended, not even for a message that is deleted. */
  hideAll(): void {
    for (const group of this.#shown.keys()) this.hide(group);
  }
}

/** Desktops of Linux read tags in these texts, and the texts come from other people. */
function withoutMarkup(text: string): string {
  return process.platform === 'linux' ? text.replaceAll('<', '‹') : text;
}
