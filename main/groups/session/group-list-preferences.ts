/** A group's place in the user's list: pinned, archived, marked as unread, and last active. No other member learns of it. */
import { isMissedCall } from '../../../shared/calls/call-summary.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { MessageSummary } from '../conversation/conversation.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import { notificationLevelAt, notifies } from '../../../shared/mute.ts';
import { wallNow } from '../../util/clock.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';
import { JUST_AFTER } from '../synced/synced-values.ts';
import type { TopicId } from '../../../shared/model.ts';
import { topicLevelsOf } from '../reading/read-state.ts';

export class GroupListPreferences {
  readonly #context: SessionContext;
  readonly #markAllRead: () => void;

  constructor(context: SessionContext, markAllRead: () => void) {
    this.#context = context;
    this.#markAllRead = markAllRead;
  }

  pinGroup({ isOn }: GroupArgs<'pinGroup'>): null {
    this.#context.setListPlace('pinned', isOn);
    return null;
  }

  starTopic({ isOn, topic }: GroupArgs<'starTopic'>): null {
    this.#context.settingsStore.choose(this.#context.ref, 'starredTopic', isOn, { id: topic });
    this.#context.onCardChanged();
    return null;
  }

  archiveGroup({ isOn }: GroupArgs<'archiveGroup'>): null {
    this.#context.settingsStore.store.batch(() => {
      this.#context.setListPlace('archived', isOn);
      if (isOn) this.#context.updateSettingsNow({ archivedHereAt: this.#context.listPlace?.at });
    });
    return null;
  }

  markUnread({ isOn }: GroupArgs<'markUnread'>): null {
    this.#context.updateSettingsNow({ isMarkedUnread: isOn });
    if (isOn) return null;
    this.#markAllRead();
    // Read marks are written late, but the answer to a tap means that it is stored.
    this.#context.settingsStore.flush();
    return null;
  }

  /** Clears the unread mark. */
  onSelectedByUser(): void {
    if (this.#context.groupSettings?.isMarkedUnread === true)
      this.#context.updateSettingsNow({ isMarkedUnread: false });
  }

  /** Moves the group up in the list to the time of its newest text or call, if there is a new one. */
  onActivity(newest: Omit<MessageSummary, 'text'> | null): void {
    // If an author's clock is ahead, the group must not stay at the top of the list.
    const activeAt = Math.min(newest?.writtenAt ?? 0, wallNow());
    const { groupSettings: stored, lastStatus: status } = this.#context;
    const isNew = activeAt > (stored?.activeAt ?? 0);
    const isByOther = status !== null && newest?.author !== personKeyOf(status);
    if (isNew && isByOther && newest?.call !== undefined && isMissedCall(newest.call))
      this.onReceived({ isMention: false, writtenAt: activeAt });
    if (newest !== null) this.#context.updateSettingsLater({ activeAt });
    this.#context.onCardChanged();
  }

  /** Clears the unread mark and unarchives the group. Call when the user sends a message in it. */
  onSent(): void {
    this.onSelectedByUser();
    this.#context.setListPlace('archived', false);
  }

  /** Another member's message takes the group out of the archive, unless the group is muted for it. */
  onReceived({
    writtenAt,
    ...message
  }: {
    readonly isMention: boolean;
    readonly topic?: TopicId | undefined;
    readonly writtenAt: number;
  }): void {
    const { groupSettings: stored, listPlace } = this.#context;
    if (stored === null || listPlace?.value !== 'archived') return;
    // Only the device that has archived the group knows whether the user had seen an earlier message by then.
    if (writtenAt <= listPlace.at && stored.archivedHereAt !== listPlace.at) return;
    const level = notificationLevelAt(stored, wallNow()) ?? 'all';
    // This device may read the message late, when the user has archived the group again on another.
    if (notifies({ level, topicLevels: topicLevelsOf(this.#context) }, message))
      this.#context.setListPlace('archived', false, JUST_AFTER);
  }
}

export type GroupListPosition = Pick<GroupSettings, 'activeAt' | 'isArchived' | 'pinnedAt'>;

/** A group that is being joined counts as active at the user's newest message in it. Without one it counts as the most recent. */
export function groupListPositionOf(
  stored: GroupSettings | null,
  early: readonly EarlyMessage[],
): GroupListPosition {
  const newest = early.at(-1);
  return stored ?? { activeAt: newest?.kind === 'greeting' ? newest.sentAt : Number.MAX_VALUE };
}

/** The order of the group list: pinned groups in the order of pinning, then the most recently active first, and archived ones last. */
export function compareInGroupList(a: GroupListPosition, b: GroupListPosition): number {
  const last = Number.MAX_VALUE;
  return (
    Number(a.isArchived === true) - Number(b.isArchived === true) ||
    (a.pinnedAt ?? last) - (b.pinnedAt ?? last) ||
    b.activeAt - a.activeAt
  );
}
