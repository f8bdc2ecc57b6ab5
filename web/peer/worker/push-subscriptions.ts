/** Gives each group's peer the push subscription with the user's choices for that group. Tells the page when to rotate its VAPID key. */
import type { GroupListener } from '../../../main/groups/group-manager.ts';
import type { GroupSession } from '../../../main/groups/session/group-session.ts';
import type { SettingsStore } from '../../../main/groups/settings/settings-store.ts';
import type { Peer } from '../../../main/peer/assembly/peer.ts';
import { locale, t } from '../../../shared/i18n/texts.ts';
import type { GroupEvent, GroupRef } from '../../../shared/ipc/contract.ts';
import { isFormerMember } from '../../../shared/model.ts';
import { pushAvailabilityOf } from '../../../shared/push/availability.ts';
import { BLOCKED_MAX, type Subscription, topicListsOf } from '../../../shared/push/subscription.ts';
import { DEFAULT_LEAD_HOURS } from '../../../shared/reminders.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { ownZone } from '../../../shared/util/zones.ts';
import {
  groupFragment,
  type NotificationMessage,
  type PushTargetMessage,
} from '../push-messages.ts';

type Store = Pick<SettingsStore, 'folderOf' | 'group' | 'groups' | 'joins' | 'settings'>;

export class PushSubscriptions implements GroupListener {
  readonly #store: Store;
  readonly #post: (message: NotificationMessage) => void;
  readonly #hasForwarder: boolean;
  /** The peers by data folder, each with the JSON of the subscription that it was last given. */
  readonly #peers = new Map<string, { readonly peer: Peer; publishedJson: string }>();
  readonly #reportedRemovals = new Set<string>();
  /**
   * The page's push target. Null until the page has checked it; nothing is published then, so the previous subscription is not withdrawn.
   */
  #page: PushTargetMessage | null = null;

  constructor(store: Store, post: (message: NotificationMessage) => void, hasForwarder: boolean) {
    this.#hasForwarder = hasForwarder;
    this.#store = store;
    this.#post = post;
  }

  attach(folder: string, peer: Peer): void {
    this.#peers.set(folder, { peer, publishedJson: '' });
    this.onStateChanged();
  }

  setTarget(message: PushTargetMessage): void {
    this.#page = message;
    this.onStateChanged();
  }

  /** Whether the user expects notifications for this group, but no member can send them by push, so the page has to keep running. */
  needsPage({
    lastStatus: status,
    phase,
    ref,
  }: Pick<GroupSession, 'lastStatus' | 'phase' | 'ref'>): boolean {
    if (phase.kind !== 'open' || status === null) return false;
    const level = this.#store.group(ref)?.notificationLevel ?? this.#store.settings().notifications;
    if (this.#page?.isAllowed !== true || level === 'off') return false;
    const others = status.members.filter(
      (member) => member.key !== status.key && !isFormerMember(member),
    );
    const getsPushes =
      this.#page.target !== null && pushAvailabilityOf(status, this.#hasForwarder) !== 'never';
    return others.length > 0 && !getsPushes;
  }

  onStateChanged(): void {
    // A closed group's peer can withdraw nothing, so the subscription that its members have must end at the push service.
    const closed = this.#store
      .groups()
      .filter(({ closing, isDrained }) => closing?.kind === 'block' || isDrained === true);
    this.#reportRemovals(closed.map(({ ref }) => `closed ${ref}`));
    if (this.#page === null) return;
    const { page, target } = this.#page;
    const {
      notifications,
      notificationPreviews,
      quietHours,
      reminderLead: leadHours = DEFAULT_LEAD_HOURS,
    } = this.#store.settings();
    const reminder = {
      leadHours,
      zone: ownZone(),
      locale: locale(),
      notice: t.events.reminder.notice,
    };
    for (const { ref } of [...this.#store.groups(), ...this.#store.joins()]) {
      const {
        blocked = [],
        notificationLevel,
        topicLevels = {},
        mutedUntil,
      } = this.#store.group(ref) ?? {};
      const level = notificationLevel ?? notifications;
      const subscription: Subscription | null =
        target === null || level === 'off'
          ? null
          : {
              target,
              level,
              previews: notificationPreviews,
              ...topicListsOf(topicLevels),
              ...(quietHours && { quiet: { hours: quietHours, zone: ownZone() } }),
              ...(blocked.length > 0 && { blocked: blocked.slice(-BLOCKED_MAX).map(shortKeyOf) }),
              ...(mutedUntil !== undefined && { mutedUntil }),
              navigate: page + groupFragment(ref),
              tag: ref,
              notice: t.notifications.some(1),
              several: t.notifications.some(2).replace('2', '#'),
              admitted: t.joining.isIn,
              waiting: t.notifications.waiting,
              direct: t.direct.pushed,
              calling: t.calls.incoming,
              personal: t.rows.personal,
              ...(leadHours > 0 && { reminder }),
            };
      const entry = this.#peers.get(this.#store.folderOf(ref));
      if (closed.some((group) => group.ref === ref)) continue;
      const json = JSON.stringify(subscription);
      if (entry === undefined || entry.publishedJson === json) continue;
      entry.publishedJson = json;
      void entry.peer.ownSubscription.publish(subscription);
    }
  }

  onGroupEvent(ref: GroupRef, { kind, payload }: GroupEvent): void {
    if (kind !== 'status-changed') return;
    const formerMembers = payload.members.filter(isFormerMember);
    const subscriptionState = this.#peers.get(this.#store.folderOf(ref))?.peer.ownSubscription;
    // The join request revealed our VAPID key. Rotate it once the invite has closed; until then join pushes need it.
    const joined = subscriptionState?.isJoinSubscriptionDue() === true ? [`joined ${ref}`] : [];
    this.#reportRemovals([
      ...formerMembers.map(({ key }) => key),
      ...(subscriptionState?.revokedInvites() ?? []),
      ...joined,
    ]);
  }

  onRemoved(ref: GroupRef): void {
    this.#peers.delete(this.#store.folderOf(ref));
    this.#reportRemovals([ref]);
  }

  #reportRemovals(all: readonly string[]): void {
    const removals = all.filter((removal) => !this.#reportedRemovals.has(removal));
    for (const removal of removals) this.#reportedRemovals.add(removal);
    if (removals.length > 0) this.#post({ kind: 'removals', removals });
  }
}
