/** Shows the notifier's output as native notifications. Does nothing on systems without them. */
import { Notification } from 'electron';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { HostNotification } from '../../groups/notifier.ts';
import type { Logger } from '../../util/logger.ts';

/** Click handler: opens the group, and the message if the notification is about a single one. */
type OnClick = (group: GroupRef, messageId: MessageId | null) => void;

export interface NotificationText {
  readonly title: string;
  readonly body: string;
}

/** Shows at most one native notification per tag, one warning and one explanation. */
export class Notifications {
  readonly #open: OnClick;
  readonly #logger: Logger;
  /**
   * The notification of each tag. References are held because a garbage-collected notification reports no click. Those reported as
   * closed are held too: on Windows their text stays in the Action Center until `close` is called.
   */
  readonly #shown = new Map<string, Notification>();
  /** Those that the user has clicked or dismissed, or that have expired for good. A correction does not bring them back. */
  readonly #gone = new WeakSet<Notification>();
  #warning: Notification | null = null;
  #explanation: Notification | null = null;
  #hasFailed = false;

  constructor(open: OnClick, logger: Logger) {
    this.#open = open;
    this.#logger = logger;
  }

  /** Whether the system has refused the last notification. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  show({ body, group, isCorrection, message, tag, title }: HostNotification): void {
    const before = this.#shown.get(tag);
    const isShowing = before !== undefined && !this.#gone.has(before);
    this.hide(tag);
    if ((isCorrection && !isShowing) || !Notification.isSupported()) return;
    const onClick = (): void => this.#open(group, message);
    this.#shown.set(tag, this.#post({ title, body, silent: isCorrection }, onClick));
  }

  /** Shows a warning that belongs to no group, in place of the last one; null only withdraws that. */
  warn(body: string | null, onClick: () => void): void {
    this.#warning?.close();
    const isShown = body !== null && Notification.isSupported();
    this.#warning = isShown ? this.#post({ title: 'Lockstep', body }, onClick) : null;
  }

  /** Says what closing the window has done, in place of the last such notification. Resolves to whether it is shown, if the system tells. */
  explain({ body, title }: NotificationText, onClick: () => void): Promise<boolean> {
    if (!Notification.isSupported()) return Promise.resolve(false);
    this.#explanation?.close();
    return new Promise((resolve) => {
      this.#explanation = this.#post({ title, body }, onClick, () => resolve(true));
    });
  }

  #post(
    options: NotificationText & { readonly silent?: boolean },
    onClick: () => void,
    onShown?: () => void,
  ): Notification {
    const notification = new Notification({ ...options, body: withoutMarkup(options.body) });
    notification.on('click', () => {
      this.#gone.add(notification);
      onClick();
    });
    // Only Windows gives a reason. There, a notification that has timed out stays in the Action Center.
    notification.on('close', (event) => {
      if (!('reason' in event && event.reason === 'timedOut')) this.#gone.add(notification);
    });
    if (onShown !== undefined) notification.once('show', onShown);
    notification.on('show', () => (this.#hasFailed = false));
    // macOS and Windows give a reason, usually that notifications are disabled in the system settings.
    notification.on('failed', (_event, reason) => {
      this.#hasFailed = true;
      this.#logger.warn('notification-not-shown', { reason });
    });
    notification.show();
    return notification;
  }

  hide(tag: string): void {
    this.#shown.get(tag)?.close();
    this.#shown.delete(tag);
  }

  /** Withdraws all notifications. After the app has exited none could be withdrawn, not even for a deleted message. */
  hideAll(): void {
    for (const tag of this.#shown.keys()) this.hide(tag);
    this.#explanation?.close();
    this.#warning?.close();
  }
}

/**
 * macOS asks the user at the first `isSupported()`, and drops notifications until the answer. The returned function makes that call
 * once `isWanted`, so that the question comes while the user looks at the app.
 */
export function askToNotifyOnce(
  isWanted: () => boolean,
  platform: NodeJS.Platform = process.platform,
): () => void {
  let isDue = platform === 'darwin';
  return () => {
    if (!isDue || !isWanted()) return;
    isDue = false;
    Notification.isSupported();
  };
}

/** Linux desktops interpret markup in the body, and the text is untrusted. */
function withoutMarkup(text: string): string {
  return process.platform === 'linux' ? text.replaceAll('<', '‹') : text;
}
