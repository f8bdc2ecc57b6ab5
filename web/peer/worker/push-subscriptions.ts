/** Gives each group's peer the page's push subscription with the user's wishes for that group, and reports removals. */
import type { GroupListener } from '../../../main/peer/groups/group-manager.ts';
import type { SettingsStore } from '../../../main/peer/groups/settings-store.ts';
import type { Peer } from '../../../main/peer/node/peer.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import { MUTED_MAX, type Subscription } from '../../../shared/push/subscription.ts';
import { groupFragment, type NotificationNews, type PushTargetMessage } from '../push-messages.ts';

export class PushSubscriptions implements GroupListener {
  readonly #store: Pick<SettingsStore, 'folderOf' | 'groups' | 'settings'>;
  readonly #post: (news: NotificationNews) => void;
  /** By data folder, each with the JSON of what it was last given. */
  readonly #peers = new Map<
    string,
    { readonly push: Pick<Peer['push'], 'publish'>; given: string }
  >();
  readonly #reported = new Set<string>();
  /** Null until the page has looked: a subscription from the last visit must not be withdrawn meanwhile. */
  #page: PushTargetMessage | null = null;

  constructor(
    store: Pick<SettingsStore, 'folderOf' | 'groups' | 'settings'>,
    post: (news: NotificationNews) => void,
  ) {
    this.#store = store;
    this.#post = post;
  }

  attach(folder: string, push: Pick<Peer['push'], 'publish'>): void {
    this.#peers.set(folder, { push, given: '' });
    this.renew();
  }

  take(message: PushTargetMessage): void {
    this.#page = message;
    this.renew();
  }

  renew(): void {
    if (this.#page === null) return;
    const { page, target } = this.#page;
    const { notifications, previews } = this.#store.settings();
    for (const { announced, muted = [], mutedUntil, ref } of this.#store.groups()) {
      const level = announced ?? notifications;
      const subscription: Subscription | null =
        target === null || level === 'off'
          ? null
          : {
              ...{ target, level, previews, muted: muted.slice(-MUTED_MAX) },
              ...(mutedUntil !== undefined && { mutedUntil }),
              ...{ navigate: page + groupFragment(ref), tag: ref, notice: t.notifications.some(1) },
            };
      const [peer, given] = [
        this.#peers.get(this.#store.folderOf(ref)),
        JSON.stringify(subscription),
      ];
      if (peer === undefined || peer.given === given) continue;
      peer.given = given;
      void peer.push.publish(subscription);
    }
  }

  onGroupEvent(_ref: GroupRef, { kind, payload }: GroupEvent): void {
    if (kind !== 'status-changed') return;
    const gone = payload.members.filter(({ departed, removed }) => (removed ?? departed) === true);
    this.#report(gone.map(({ key }) => key));
  }

  onRemoved(ref: GroupRef): void {
    this.#peers.delete(this.#store.folderOf(ref));
    this.#report([ref]);
  }

  #report(all: readonly string[]): void {
    const removals = all.filter((one) => !this.#reported.has(one));
    for (const one of removals) this.#reported.add(one);
    if (removals.length > 0) this.#post({ kind: 'removals', removals });
  }
}
