/**
 * Decides which messages get a desktop notification, and its text. Only other members' messages that the user is not looking at
 * qualify. In each group, the first message is notified at once, and later ones are throttled into batches. Messages missed while
 * offline get one summary. A notification never reveals more than the settings allow.
 */
import { describeListNotification } from '../../shared/i18n/row-text.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { GroupRef, ListNotice, Settings } from '../../shared/ipc/contract.ts';
import type { PersonView } from '../../shared/ipc/people.ts';
import { plainOwnText } from '../../shared/markup/plain-text.ts';
import { truncateToLength } from '../../shared/markup/truncate.ts';
import type { MessageId, PersonKey } from '../../shared/model.ts';
import { type NotificationLevel, notifies } from '../../shared/mute.ts';
import { bidiIsolate, sanitizeLine } from '../../shared/util/sanitize-line.ts';
import type { Correction } from '../../shared/view/changes.ts';
import { Timeouts } from '../util/clock.ts';
import { InvitationThrottle } from './invitation-throttle.ts';

/** A new message from another member. */
export interface NotifiableMessage {
  readonly group: GroupRef;
  /** The group's title. */
  readonly title: string;
  /** The group's notification level; null for the global setting. */
  readonly notificationLevel: NotificationLevel | null;
  readonly message: MessageId;
  /** The author's name; empty for a list event. */
  readonly author: string;
  readonly by: PersonKey;
  readonly text: string;
  /** The message mentions the user or replies to one of their messages. */
  readonly isMention: boolean;
  /** The message was sent while this peer was offline or partitioned. */
  readonly wasSentWhileOffline: boolean;
  /** The message belongs to a topic other than the one selected in its group. */
  readonly isInOtherTopic?: boolean;
  /** Another of the user's devices is online in its group. */
  readonly hasOtherDeviceOnline?: boolean;
}

/** A desktop notification. It replaces the previous one for the same group, or the previous summary. */
export interface DesktopNotification {
  readonly title: string;
  readonly body: string;
  /** The group that a click selects. */
  readonly group: GroupRef;
  /** The message that a click jumps to; null unless there is exactly one. */
  readonly message: MessageId | null;
  /** The notification summarises the missed messages of all groups. */
  readonly isSummary: boolean;
}

export interface NotifierDeps {
  readonly settings: () => Settings;
  /** Whether the window has the focus. */
  readonly isFocused: () => boolean;
  /** Whether this group is selected in the window. */
  readonly isSelected: (ref: GroupRef) => boolean;
  readonly show: (notification: DesktopNotification) => void;
  /** Withdraws a group's notification; null for the summary. */
  readonly hide: (ref: GroupRef | null) => void;
}

/** What a notification on screen is about. An invitation has its kind in `by`. */
type Shown = Pick<NotifiableMessage, 'by' | 'message'>;
type OpenInvitation = Pick<PersonView, 'group' | 'name' | 'who'> & { readonly id: string };

/** Messages queued for one notification, the newest last. */
type Batch = Map<MessageId, NotifiableMessage>;

/** Minimum interval between two notifications of one group. */
const THROTTLE_MS = 5_000;
/** Debounce of the summary: it shows once no missed message has arrived for this long. */
const SUMMARY_DEBOUNCE_MS = 3_000;
/** How long an idle device delays a notification, in case the user reads the message on another device; milliseconds. */
const HOLD_MS = 10_000;
/** Longest part of a message that is shown, UTF-16 units. */
const NOTIFICATION_PREVIEW_LENGTH = 200;

/** One instance serves all groups. */
export class Notifier {
  readonly #deps: NotifierDeps;
  readonly #timeouts = new Timeouts();
  /** The throttled groups, each with the messages that arrived since its last notification. */
  readonly #throttled = new Map<GroupRef, Batch>();
  #missed: Batch | null = null;
  /** The messages whose notifications are delayed in case the user reads them on another device, by group. */
  readonly #held = new Map<GroupRef, Batch>();
  /** Where the user has last read anything; null before that. */
  #lastReadWhere: 'here' | 'elsewhere' | null = null;
  /** The messages whose text a notification currently shows, by group; the key null is the summary. */
  readonly #shown = new Map<GroupRef | null, Shown>();
  /** The ids of the invitations that need no notification: already shown, or stored at startup. */
  readonly knownInvitations = new Set<string>();
  readonly #invitations = new InvitationThrottle();
  /** The groups in the summary on screen that the user has not read since. */
  #summarised = new Set<GroupRef>();

  constructor(deps: NotifierDeps) {
    this.#deps = deps;
  }

  /** Handles a new unread message. */
  onMessage(incoming: NotifiableMessage): void {
    const { isFocused, isSelected, settings } = this.#deps;
    if (!notifies(incoming.notificationLevel ?? settings().notifications, incoming.isMention))
      return;
    const isOnScreen = isSelected(incoming.group) && incoming.isInOtherTopic !== true;
    // With the window focused, the group list already shows what was missed.
    if (isFocused() && (isOnScreen || incoming.wasSentWhileOffline)) return;
    if (incoming.wasSentWhileOffline) {
      if (this.#missed === null) {
        this.#missed = new Map();
        this.#summariseWhenQuiet(this.#missed, 0);
      }
      this.#missed.set(incoming.message, incoming);
      return;
    }
    const isInUse = this.#lastReadWhere === null ? isFocused() : this.#lastReadWhere === 'here';
    if (incoming.hasOtherDeviceOnline === true && !isInUse) this.#hold(incoming);
    else this.#showOrQueue(incoming.group, new Map([[incoming.message, incoming]]));
  }

  /**
   * Applies an edit, deletion or hiding. A queued message notifies with its edited text. A deleted or hidden one is
   * dropped from the queue, and its notification is withdrawn.
   */
  onCorrection(ref: GroupRef, change: Correction): void {
    const { author, kind, message } = change;
    if (kind === 'hiding' && !change.isHidden) return;
    const isByAdmin = kind === 'hiding' || 'asAdmin' in change;
    const isTarget = (incoming: Shown): boolean =>
      incoming.message === message && (isByAdmin || incoming.by === author);
    for (const batch of [this.#throttled.get(ref), this.#held.get(ref), this.#missed]) {
      const incoming = batch?.get(message);
      if (incoming === undefined || !isTarget(incoming)) continue;
      if (kind === 'edit') batch?.set(message, { ...incoming, text: change.text });
      else batch?.delete(message);
    }
    if (kind === 'edit') return;
    for (const [ref, incoming] of this.#shown) if (isTarget(incoming)) this.#hide(ref);
  }

  /** Notifies of a list event that concerns the user, with the priority of a mention. */
  onListNotice(
    list: Pick<NotifiableMessage, 'group' | 'title' | 'notificationLevel'>,
    { message, question, event }: ListNotice,
  ): void {
    const text = describeListNotification(event, question);
    const notifiable = { ...list, message, author: '', by: '', text };
    this.onMessage({ ...notifiable, isMention: true, wasSentWhileOffline: false });
  }

  /** Notifies of an invite request. */
  onInviteRequest(ref: GroupRef, title: string, name: string): void {
    if (this.#deps.isFocused()) return;
    const shownName =
      this.#deps.settings().notificationPreviews && name.trim() !== '' ? name : t.common.somebody;
    this.#showNotice(ref, title, t.nearby.wantsIn(shownName, sanitizeLine(title)));
  }

  /** Takes all open invitations of one kind. Notifies of new ones, and withdraws the notifications of ended ones. */
  onInvitations(kind: 'chat' | 'group', open: readonly OpenInvitation[]): void {
    for (const [ref, { by, message }] of this.#shown)
      if (by === kind && !open.some(({ id }) => id === message)) this.#hide(ref);
    const textFor = kind === 'chat' ? t.direct.wantsToWrite : t.contacts.invites;
    const { notificationPreviews } = this.#deps.settings();
    for (const { group, id, name, who } of open) {
      if (this.knownInvitations.has(id)) continue;
      this.knownInvitations.add(id);
      if (!this.#invitations.tryTake(`${kind} ${group} ${who}`) || this.#deps.isFocused()) continue;
      const body = textFor(notificationPreviews ? sanitizeLine(name) : t.common.somebody);
      this.#showNotice(group, 'Lockstep', body, { by: kind, message: id });
    }
  }

  /** Notifies that the user has been admitted to a group. `title` is empty if the group's name is unknown. */
  onAdmitted(ref: GroupRef, title: string): void {
    if (this.#deps.isFocused() && this.#deps.isSelected(ref)) return;
    this.#showNotice(ref, title === '' ? 'Lockstep' : sanitizeLine(title), t.joining.isIn);
  }

  /** Notifies that the user has become an admin. */
  onAppointed(ref: GroupRef, title: string): void {
    if (this.#deps.isFocused() && this.#deps.isSelected(ref)) return;
    this.#showNotice(ref, sanitizeLine(title), t.rows.personal.appointment);
  }

  /** Shows a notification that is about no message, unless notifications are off. */
  #showNotice(ref: GroupRef, title: string, body: string, invitation?: Shown): void {
    if (this.#deps.settings().notifications === 'off') return;
    if (invitation === undefined) this.#shown.delete(ref);
    else this.#shown.set(ref, invitation);
    this.#deps.show({ title, body, group: ref, message: null, isSummary: false });
  }

  /** Clears a group's notifications because the user has read it, on this device or on another. */
  onRead(ref: GroupRef, where: 'here' | 'elsewhere' = 'here'): void {
    this.#lastReadWhere = where;
    this.#held.delete(ref);
    for (const [id, incoming] of this.#missed ?? [])
      if (incoming.group === ref) this.#missed?.delete(id);
    this.#throttled.get(ref)?.clear();
    this.#hide(ref);
    if (this.#summarised.delete(ref) && this.#summarised.size === 0) this.#hide(null);
  }

  /** Drops the notifications that are still waiting. */
  close(): void {
    this.#timeouts.close();
  }

  #hold(incoming: NotifiableMessage): void {
    const { group, message } = incoming;
    if (this.#held.get(group)?.set(message, incoming) !== undefined) return;
    const held: Batch = new Map([[message, incoming]]);
    this.#held.set(group, held);
    this.#timeouts.after(HOLD_MS, () => {
      if (this.#held.get(group) !== held) return;
      this.#held.delete(group);
      this.#showOrQueue(group, held);
    });
  }

  #showOrQueue(ref: GroupRef, batch: Batch): void {
    const waiting = this.#throttled.get(ref);
    if (waiting !== undefined) {
      for (const [id, incoming] of batch) waiting.set(id, incoming);
      return;
    }
    this.#show(ref, batch);
    const queued: Batch = new Map();
    this.#throttled.set(ref, queued);
    this.#timeouts.after(THROTTLE_MS, () => {
      this.#throttled.delete(ref);
      if (queued.size > 0) this.#showOrQueue(ref, queued);
    });
  }

  /** Shows the summary once missed messages stop arriving; a long catch-up takes a while. */
  #summariseWhenQuiet(missed: Batch, sizeBefore: number): void {
    this.#timeouts.after(SUMMARY_DEBOUNCE_MS, () => {
      if (missed.size > sizeBefore) return this.#summariseWhenQuiet(missed, missed.size);
      this.#missed = null;
      if (!this.#deps.isFocused()) this.#show(null, missed);
    });
  }

  /** Shows a group's batch, or for null the summary of all groups. */
  #show(ref: GroupRef | null, batch: Batch): void {
    const all = [...batch.values()];
    const newest = all.at(-1);
    if (newest === undefined) return;
    if (batch.size === 1) this.#shown.set(ref, newest);
    else this.#shown.delete(ref);
    const groups = new Set(all.map(({ group }) => group));
    if (ref === null) this.#summarised = groups;
    const content = this.#titleAndBodyOf(newest, batch.size, groups.size);
    const message = batch.size === 1 ? newest.message : null;
    this.#deps.show({ ...content, group: newest.group, message, isSummary: ref === null });
  }

  #hide(ref: GroupRef | null): void {
    this.#shown.delete(ref);
    this.#deps.hide(ref);
  }

  #titleAndBodyOf(
    { author, text, title }: NotifiableMessage,
    count: number,
    groupCount: number,
  ): Pick<DesktopNotification, 'title' | 'body'> {
    if (groupCount > 1)
      return { title: 'Lockstep', body: t.notifications.inGroups(count, groupCount) };
    const { notificationPreviews } = this.#deps.settings();
    if (count > 1 || !notificationPreviews) return { title, body: t.notifications.some(count) };
    const preview = bidiIsolate(
      plainOwnText(truncateToLength(text, NOTIFICATION_PREVIEW_LENGTH)).trim(),
    );
    return { title, body: author === '' ? preview : `${sanitizeLine(author)}: ${preview}` };
  }
}
