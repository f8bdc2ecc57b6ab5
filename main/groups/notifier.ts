/**
 * Keeps the host's notifications in line with those that the unread messages call for (shared/notifications.ts), and decides when
 * one rings: for a new message that the user is not looking at, throttled per group. Chatter that was missed in several groups gets one
 * summary. A *notice* is a notification that is about no unread message.
 */
import { describeListNotification } from '../../shared/i18n/row-text.ts';
import { locale, t } from '../../shared/i18n/texts.ts';
import type { GroupRef, ListNotice, Settings } from '../../shared/ipc/contract.ts';
import type { ListedMessage } from '../../shared/ipc/overview.ts';
import type { PersonView } from '../../shared/ipc/people.ts';
import type { MessageId } from '../../shared/model.ts';
import { isQuiet, type NotificationLevel, type TopicLevels } from '../../shared/mute.ts';
import {
  type MessageNotification,
  notificationsFor,
  previewOf,
  tagOf,
  type UnreadMessages,
} from '../../shared/notifications.ts';
import { describeStart, type Reminder } from '../../shared/reminders.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { ownZone } from '../../shared/util/zones.ts';
import { Timeouts, wallNow } from '../util/clock.ts';
import { InvitationThrottle } from './invitation-throttle.ts';

/** A message that is new, or has become important, since the group's last update. */
export interface Arrival {
  readonly id: MessageId;
  /** The message was sent while this peer was offline or partitioned. */
  readonly wasSentWhileOffline: boolean;
  /** The message belongs to a topic other than the one selected in its group. */
  readonly isInOtherTopic: boolean;
  /** The message stays in its thread. */
  readonly isInThread?: boolean;
}

export interface NotifiedGroup {
  readonly group: GroupRef;
  readonly title: string;
  /** The group's notification level; null for the global setting. */
  readonly notificationLevel: NotificationLevel | null;
}

export interface GroupUpdate extends NotifiedGroup, UnreadMessages {
  readonly topicLevels?: TopicLevels;
  readonly arrivals: readonly Arrival[];
  /** Another of the user's devices is online in the group. */
  readonly hasOtherDeviceOnline: boolean;
}

export interface HostNotification {
  /** It replaces the notification with the same tag. */
  readonly tag: string;
  readonly title: string;
  readonly body: string;
  /** The group that a click selects. */
  readonly group: GroupRef;
  /** The message that a click jumps to; null unless there is exactly one. */
  readonly message: MessageId | null;
  /** It only corrects the notification with its tag, silently, and is dropped if that is not showing. */
  readonly isCorrection: boolean;
}

export interface NotifierDeps {
  readonly settings: () => Settings;
  /** Whether the window has the focus. */
  readonly isFocused: () => boolean;
  /** Whether this group is selected in the window. */
  readonly isSelected: (ref: GroupRef) => boolean;
  readonly show: (notification: HostNotification) => void;
  readonly hide: (tag: string) => void;
  /** Withdraws a group's notifications that pushes have shown, except these. */
  readonly hidePushed?: (ref: GroupRef, except: readonly string[]) => void;
  /** The host may be stopped while its notifications stay, so they get no text that will expire. */
  readonly mayBeSuspended?: boolean;
}

/**
 * Why an unread message is in no notification: it came while on screen or in quiet hours, or it waits for the end of a catch-up, for the user to read it on
 * another device, or for the throttle.
 */
type Withholding = 'seen' | 'quiet' | 'missed' | 'held' | 'queued';

interface GroupState {
  update: GroupUpdate;
  readonly withheld: Map<MessageId, Withholding>;
  /** What the host was last told, by tag. */
  shown: ReadonlyMap<string, MessageNotification & { readonly title: string }>;
  isThrottled: boolean;
}

type OpenInvitation = Pick<PersonView, 'group' | 'name' | 'who'> & { readonly id: string };

/** Minimum interval between two times that a group rings. */
const THROTTLE_MS = 5_000;
/** Debounce of the summary: it shows once no missed message has arrived for this long. */
const SUMMARY_DEBOUNCE_MS = 3_000;
/** How long an idle device delays a notification, in case the user reads the message on another device; milliseconds. */
const HOLD_MS = 10_000;
const SUMMARY_TAG = 'summary';

/** One instance serves all groups. */
export class Notifier {
  readonly #deps: NotifierDeps;
  readonly #timeouts = new Timeouts();
  readonly #groups = new Map<GroupRef, GroupState>();
  /** The number of missed messages that wait for the summary. */
  #missed = 0;
  /** The groups whose chatter is in the summary. */
  readonly #summarised = new Set<GroupState>();
  /** Where the user has last read anything; null before that. */
  #lastReadWhere: 'here' | 'elsewhere' | null = null;
  /** The groups of the notices that are showing, by tag. */
  readonly #notices = new Map<string, GroupRef>();
  /** The messages whose reminders are showing, by group. Unlike a notice, a reminder outlasts the user's reading there. */
  readonly #reminders = new Map<GroupRef, readonly MessageId[]>();
  /** The ids of the invitations that need no notification: already shown, or stored at startup. */
  readonly knownInvitations = new Set<string>();
  readonly #invitations = new InvitationThrottle();
  /** The open invitations that have had a notice. */
  #shownInvitations: readonly (OpenInvitation & { readonly kind: string })[] = [];

  constructor(deps: NotifierDeps) {
    this.#deps = deps;
  }

  /** Takes a group's unread messages. Call it whenever they, or the settings, may have changed. */
  update(update: GroupUpdate): void {
    const { arrivals, group, hasOtherDeviceOnline, messages } = update;
    const fresh: GroupState = { update, withheld: new Map(), shown: new Map(), isThrottled: false };
    const state = this.#groups.get(group) ?? fresh;
    this.#groups.set(group, state);
    state.update = update;
    const unread = new Set(messages.map(({ id }) => id));
    for (const id of state.withheld.keys()) if (!unread.has(id)) state.withheld.delete(id);
    const isInUse =
      this.#lastReadWhere === null ? this.#deps.isFocused() : this.#lastReadWhere === 'here';
    const isOnScreen = arrivals.length > 0 && this.#isOnScreen(group);
    const isQuietNow =
      arrivals.length > 0 && isQuiet(this.#deps.settings().quietHours, wallNow(), ownZone());
    const held: MessageId[] = [];
    for (const { id, isInOtherTopic, isInThread, wasSentWhileOffline } of arrivals) {
      if (isQuietNow) state.withheld.set(id, 'quiet');
      // An open thread marks its answer as read before the hold ends.
      else if (isOnScreen && isInThread === true) held.push(id);
      else if (isOnScreen && !isInOtherTopic) state.withheld.set(id, 'seen');
      else if (wasSentWhileOffline) this.#addMissed(state, id);
      else if (hasOtherDeviceOnline && !isInUse) held.push(id);
      else state.withheld.set(id, 'queued');
    }
    if (held.length > 0) this.#hold(state, held);
    this.#ringQueued(state);
  }

  /** The user has read in a group, on this device or on another. That ends its notices. */
  onRead(ref: GroupRef, where: 'here' | 'elsewhere' = 'here'): void {
    this.#lastReadWhere = where;
    this.#hideNotices(ref);
  }

  /** Withdraws the notifications of a group that has left the list. */
  forget(ref: GroupRef): void {
    const state = this.#groups.get(ref);
    if (state) this.update({ ...state.update, messages: [], unlisted: 0, arrivals: [] });
    this.#groups.delete(ref);
    this.keepRemindersOf(ref, []);
    this.#hideNotices(ref);
  }

  /** Notifies of a list event that concerns the user, with the priority of a mention. */
  onListNotice(
    { group, notificationLevel, title }: NotifiedGroup,
    { event, message, question }: ListNotice,
  ): void {
    const { notificationPreviews, notifications } = this.#deps.settings();
    if ((notificationLevel ?? notifications) === 'off' || this.#isOnScreen(group)) return;
    const body = notificationPreviews
      ? previewOf(describeListNotification(event, question))
      : t.notifications.some(1);
    this.#ringNotice({ tag: tagOf(group, `list ${message}`), group, title, body, message });
  }

  /** Reminds of an event, also while its group is on screen: nothing there would tell. */
  onReminder(
    { group, notificationLevel, title }: NotifiedGroup,
    reminder: Reminder & { readonly title: string },
  ): void {
    const { notificationPreviews, notifications } = this.#deps.settings();
    if ((notificationLevel ?? notifications) === 'off') return;
    const { message } = reminder;
    const { notice } = t.events.reminder;
    const start = describeStart(reminder, locale(), ownZone());
    const body = notificationPreviews
      ? `${notice} · ${start}: ${previewOf(reminder.title)}`
      : notice;
    this.#ringNotice({ tag: tagOf(group, `list ${message}`), group, title, body, message });
  }

  /** Reminds of a saved message. The user has asked for that, so no level and no quiet hour holds it back. */
  onMessageReminder(
    { group, title }: NotifiedGroup,
    { author, expiresAt, id, text }: ListedMessage,
  ): void {
    const mayOutlast = this.#deps.mayBeSuspended === true && expiresAt !== undefined;
    const { notice } = t.events.reminder;
    const body =
      this.#deps.settings().notificationPreviews && !mayOutlast
        ? `${notice} · ${sanitizeLine(author)}: ${previewOf(text)}`
        : notice;
    this.#reminders.set(group, [...(this.#reminders.get(group) ?? []), id]);
    this.#deps.show({
      tag: reminderTagOf(group, id),
      group,
      title,
      body,
      message: id,
      isCorrection: false,
    });
  }

  /** Withdraws a group's reminders of all other messages. */
  keepRemindersOf(ref: GroupRef, messages: readonly MessageId[]): void {
    const [shown, kept] = [this.#reminders.get(ref) ?? [], new Set(messages)];
    if (shown.length === 0) return;
    for (const id of shown) if (!kept.has(id)) this.#deps.hide(reminderTagOf(ref, id));
    this.#reminders.set(
      ref,
      shown.filter((id) => kept.has(id)),
    );
  }

  /** A message that is deleted or hidden takes its notices along. */
  onMessageRemoved(ref: GroupRef, message: MessageId): void {
    this.hideNotice(ref, `list ${message}`);
    this.keepRemindersOf(ref, this.#reminders.get(ref)?.filter((id) => id !== message) ?? []);
  }

  /** Notifies of an invite request. */
  onInviteRequest(ref: GroupRef, title: string, name: string): void {
    if (this.#deps.isFocused()) return;
    const shownName =
      this.#deps.settings().notificationPreviews && name.trim() !== '' ? name : t.common.somebody;
    this.showNotice(ref, 'request', title, t.nearby.wantsIn(shownName, sanitizeLine(title)));
  }

  /** Takes all open invitations of one kind. Notifies of new ones, and withdraws the notifications of ended ones. */
  onInvitations(kind: 'chat' | 'group', open: readonly OpenInvitation[]): void {
    const ended = this.#shownInvitations.filter(
      (shown) => shown.kind === kind && !open.some(({ id }) => id === shown.id),
    );
    for (const { group, id } of ended) this.hideNotice(group, `${kind} ${id}`);
    this.#shownInvitations = this.#shownInvitations.filter((shown) => !ended.includes(shown));
    const textFor = kind === 'chat' ? t.direct.wantsToWrite : t.contacts.invites;
    const { notificationPreviews } = this.#deps.settings();
    for (const invitation of open) {
      const { group, id, name, who } = invitation;
      if (this.knownInvitations.has(id)) continue;
      this.knownInvitations.add(id);
      if (!this.#invitations.tryTake(`${kind} ${group} ${who}`) || this.#deps.isFocused()) continue;
      const body = textFor(notificationPreviews ? sanitizeLine(name) : t.common.somebody);
      this.#shownInvitations = [...this.#shownInvitations, { ...invitation, kind }];
      this.showNotice(group, `${kind} ${id}`, 'Lockstep', body);
    }
  }

  /** Notifies that the user has been admitted to a group. `title` is empty if the group's name is unknown. */
  onAdmitted(ref: GroupRef, title: string): void {
    if (this.#isOnScreen(ref)) return;
    const shownTitle = title === '' ? 'Lockstep' : sanitizeLine(title);
    this.showNotice(ref, 'admission', shownTitle, t.joining.isIn);
  }

  /** Notifies that the user has become an admin. */
  onAppointed(ref: GroupRef, title: string): void {
    if (this.#isOnScreen(ref)) return;
    this.showNotice(ref, 'appointment', sanitizeLine(title), t.rows.personal.appointment);
  }

  /** Shows a notice, unless notifications are off. It replaces the group's notice on the same subject, and stays until the user reads there. */
  showNotice(group: GroupRef, subject: string, title: string, body: string): void {
    if (this.#deps.settings().notifications !== 'off')
      this.#ringNotice({ tag: tagOf(group, subject), group, title, body, message: null });
  }

  hideNotice(group: GroupRef, subject: string): void {
    const tag = tagOf(group, subject);
    if (this.#notices.delete(tag)) this.#deps.hide(tag);
  }

  /** Drops the notifications that are still waiting. */
  close(): void {
    this.#timeouts.close();
  }

  #isOnScreen(ref: GroupRef): boolean {
    return this.#deps.isSelected(ref) && this.#deps.isFocused();
  }

  #ringNotice(notice: Omit<HostNotification, 'isCorrection'>): void {
    this.#notices.set(notice.tag, notice.group);
    this.#deps.show({ ...notice, isCorrection: false });
  }

  /** Those of pushes go too: each is either about no message, or has the tag of an unread one. */
  #hideNotices(ref: GroupRef): void {
    for (const [tag, group] of this.#notices)
      if (group === ref && this.#notices.delete(tag)) this.#deps.hide(tag);
    const reminders = this.#reminders.get(ref)?.map((id) => reminderTagOf(ref, id)) ?? [];
    this.#deps.hidePushed?.(ref, [...(this.#groups.get(ref)?.shown.keys() ?? []), ...reminders]);
  }

  #hold(state: GroupState, ids: readonly MessageId[]): void {
    for (const id of ids) state.withheld.set(id, 'held');
    this.#timeouts.after(HOLD_MS, () => {
      for (const id of ids) if (state.withheld.get(id) === 'held') state.withheld.set(id, 'queued');
      this.#ringQueued(state);
    });
  }

  #ringQueued(state: GroupState): void {
    const hasRung = this.#reconcile(state, state.isThrottled ? [] : release(state, 'queued'));
    if (!hasRung) return;
    state.isThrottled = true;
    this.#timeouts.after(THROTTLE_MS, () => {
      state.isThrottled = false;
      this.#ringQueued(state);
    });
  }

  /** With the window focused, the group list already shows what was missed. */
  #addMissed(state: GroupState, id: MessageId): void {
    if (this.#deps.isFocused()) return void state.withheld.delete(id);
    state.withheld.set(id, 'missed');
    this.#missed += 1;
    if (this.#missed === 1) this.#ringMissedWhenQuiet(0);
  }

  /** Rings once missed messages stop arriving; a long catch-up takes a while. */
  #ringMissedWhenQuiet(missedBefore: number): void {
    this.#timeouts.after(SUMMARY_DEBOUNCE_MS, () => {
      if (this.#missed > missedBefore) return this.#ringMissedWhenQuiet(this.#missed);
      this.#missed = 0;
      const groups = [...this.#groups.values()].map((state) => {
        const missed = release(state, 'missed');
        const ids = this.#deps.isFocused() ? [] : missed;
        const chatter = this.#wanted(state).find(({ tag }) => tag === tagOf(state.update.group));
        return { state, ids, chatter: new Set(chatter?.messages) };
      });
      const withChatter = groups.filter(({ chatter, ids }) => ids.some((id) => chatter.has(id)));
      const isSummary = withChatter.length > 1;
      for (const { chatter, ids, state } of groups)
        this.#reconcile(state, isSummary ? ids.filter((id) => !chatter.has(id)) : ids);
      if (!isSummary) return;
      for (const { state } of withChatter) this.#summarised.add(state);
      this.#showSummary(false);
    });
  }

  #wanted({ update, withheld }: GroupState): readonly MessageNotification[] {
    const { group, notificationLevel, topicLevels, unlisted } = update;
    const { notificationPreviews: previews, notifications } = this.#deps.settings();
    const messages = update.messages
      .filter(({ id }) => !withheld.has(id))
      .map((message) =>
        this.#deps.mayBeSuspended === true && message.expiresAt !== undefined
          ? { ...message, text: t.notifications.some(1) }
          : message,
      );
    const level = notificationLevel ?? notifications;
    return notificationsFor(group, { messages, unlisted }, { level, topicLevels, previews });
  }

  /** Tells the host what has changed. The notifications of the messages in `due` ring; returns whether there were any. */
  #reconcile(state: GroupState, due: readonly MessageId[]): boolean {
    const { group, title } = state.update;
    const { hide, show } = this.#deps;
    const [before, dueIds] = [state.shown, new Set(due)];
    state.shown = new Map(this.#wanted(state).map((each) => [each.tag, { ...each, title }]));
    for (const tag of before.keys()) if (!state.shown.has(tag)) hide(tag);
    const rung = new Set<string>();
    for (const { body, count, messages, tag } of state.shown.values()) {
      const isCorrection = !messages.some((id) => dueIds.has(id));
      const old = before.get(tag);
      if (isCorrection && old?.body === body && old.title === title) continue;
      if (!isCorrection) rung.add(tag);
      const message = count === 1 ? (messages[0] ?? null) : null;
      // A correction may pop up again, which would disturb the user who is reading this chatter.
      if (isCorrection && tag === tagOf(group) && this.#isOnScreen(group)) hide(tag);
      else show({ tag, title, body, group, message, isCorrection });
    }
    if (this.#summarised.has(state)) {
      const [old, chatter] = [before.get(tagOf(group)), state.shown.get(tagOf(group))];
      const hasLeft = chatter === undefined || rung.has(chatter.tag);
      if (hasLeft) this.#summarised.delete(state);
      if (hasLeft || old?.body !== chatter.body) this.#showSummary(true);
    }
    return rung.size > 0;
  }

  #showSummary(isCorrection: boolean): void {
    const parts = [...this.#summarised].flatMap(({ shown, update: { group } }) => {
      const chatter = shown.get(tagOf(group));
      return chatter === undefined ? [] : { ...chatter, group };
    });
    const last = parts.at(-1);
    if (last === undefined || this.#deps.isFocused()) return this.#deps.hide(SUMMARY_TAG);
    const count = parts.reduce((sum, part) => sum + part.count, 0);
    const { body, title } =
      parts.length === 1
        ? last
        : { title: 'Lockstep', body: t.notifications.inGroups(count, parts.length) };
    const { group } = last;
    this.#deps.show({ tag: SUMMARY_TAG, title, body, group, message: null, isCorrection });
  }
}

function reminderTagOf(group: GroupRef, message: MessageId): string {
  return tagOf(group, `saved ${message}`);
}

/** Stops withholding the messages that wait for this reason, and returns them. */
function release({ withheld }: GroupState, reason: Withholding): readonly MessageId[] {
  const ids = [...withheld].flatMap(([id, why]) => (why === reason ? [id] : []));
  for (const id of ids) withheld.delete(id);
  return ids;
}
