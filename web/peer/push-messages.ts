/** The messages about notifications between the page and its worker. */
import type { HostNotification } from '../../main/groups/notifier.ts';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { MessageId } from '../../shared/model.ts';
import type { PushTarget } from '../../shared/push/subscription.ts';

/** Sent by the page. `target` is null while the page has no subscription; `page` is its address. */
export interface PushTargetMessage {
  readonly kind: 'push-target';
  readonly target: PushTarget | null;
  readonly page: string;
  /** The user has allowed notifications, with or without a subscription. */
  readonly isAllowed: boolean;
}

/** Sent by the worker to the page. */
export type NotificationMessage =
  | ({ readonly kind: 'notify' } & HostNotification)
  | { readonly kind: 'withdraw'; readonly tag: string }
  /** Withdraws the group's notifications, except those with these tags. */
  | { readonly kind: 'group-read'; readonly group: GroupRef; readonly except: readonly string[] }
  /**
   * Events that call for a new VAPID key: the keys of former members, revoked invites, the end of the invite with which a group was
   * joined, and groups that were left. The page rotates a key that predates any of them.
   */
  | { readonly kind: 'removals'; readonly removals: readonly string[] };

/** What a tap on a notification shows. */
export interface TapTarget {
  readonly group: GroupRef;
  readonly message: MessageId | null;
}

/** The fragment of the page's address that selects a group, and a message in it. service-worker.ts parses the same format. */
export function groupFragment(group: GroupRef, messageId: MessageId | null = null): string {
  return messageId === null ? `#group=${group}` : `#group=${group}&message=${messageId}`;
}

export function tapTargetIn(fragment: string): TapTarget | null {
  const [, group, message = null] = /^#group=([\w-]+)(?:&message=([\w-]+))?$/.exec(fragment) ?? [];
  return group === undefined ? null : { group, message };
}
