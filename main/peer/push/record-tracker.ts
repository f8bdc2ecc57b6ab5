/**
 * Tracks the newest records, from letters or from the replica. Turns each chat message, appointment, seat notice, reminder and request for approval among them into an alert (a reason for a push
 * notification), and applies later edits and deletions to it. An edit that adds a mention is an alert too.
 */
import { noticeWithPlace } from '../../../shared/event-records.ts';
import type { AckRange } from '../../../shared/mailbox/letter.ts';
import type { MessageId, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { TextAlert } from '../../../shared/push/push-scheduler.ts';
import type { Text } from '../../../shared/record/contents.ts';
import { payloadOf, type PayloadOfKind } from '../../../shared/record/payload.ts';
import { expiryOf } from '../../../shared/record/record.ts';
import { approvalKeyOf, approvalRecordIn } from '../../../shared/record/roster/approvals.ts';
import { titleOf } from '../../../shared/record/schedule.ts';
import { reminderIn } from '../../../shared/reminders.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import type { ListIndex } from '../commands/list-index.ts';
import type { GroupState } from '../group/group-state.ts';
import type { History } from '../group/history.ts';
import type { GroupParts } from '../group/parts.ts';
import { ThreadFollowers } from './thread-followers.ts';

const RECORDS_MAX = 2_000;

export interface PushRecordTrackerDeps {
  readonly directories: Pick<GroupParts['directories'], 'topics'>;
  readonly group: Pick<GroupState, 'personOf' | 'roster'>;
  readonly history: Pick<History, 'entries' | 'find' | 'isTrusted' | 'snapshot'>;
  readonly listIndex: Pick<ListIndex, 'listStateOf' | 'resultSoFar'>;
  readonly status: Pick<GroupParts['status'], 'current'>;
}

type Source = 'letter' | 'replica';

/** What is known about one id. A deletion or a hiding may come before its target. */
interface TrackedRecord {
  readonly sources: Set<Source>;
  /** The author's previous record. */
  after?: MessageId | null;
  seq?: Seq;
  alert?: TextAlert;
  /** A topic assignment's topic, which applies to the text that follows it. */
  topic?: TopicId;
  /** Everybody whom an edit has mentioned in this message. */
  mentionedByEdits?: readonly (PersonKey | null)[];
  isHidden?: boolean;
  isDeletedByAdmin?: true;
  deleters?: readonly PersonKey[];
  /** Of a list that a seat notice or a reminder is about: its author, or null if it was deleted or hidden when it was looked up. */
  listAuthor?: PersonKey | null;
  /** Of a reply that tells of an event's change: that change. */
  change?: PayloadOfKind<'schedule'>;
}

export class PushRecordTracker {
  readonly #deps: PushRecordTrackerDeps;
  readonly #tracked = new Map<MessageId, TrackedRecord>();
  /** The replies, edits and seat notices whose target is not looked up yet, with its id. */
  #replies: (readonly [TextAlert, MessageId])[] = [];
  /** The answers that stay in their threads, and whose followers are not looked up yet, each with its root. */
  #answers: (readonly [TextAlert, MessageId])[] = [];
  readonly #followers: ThreadFollowers;
  #resolving: Promise<unknown> = Promise.resolve();

  constructor(deps: PushRecordTrackerDeps) {
    this.#deps = deps;
    this.#followers = new ThreadFollowers(deps);
  }

  /** Returns the alerts for the texts that have not come from this source before. */
  add(
    records: readonly (Message & { readonly seq?: Seq })[],
    source: Source,
  ): readonly TextAlert[] {
    return records.flatMap((record) => {
      const tracked = this.#trackedOf(record.id);
      if (record.seq !== undefined) tracked.seq = record.seq;
      if (tracked.sources.has(source)) return [];
      tracked.after = record.after;
      if (tracked.sources.add(source).size === 1) this.#apply(record, tracked);
      return tracked.alert ?? [];
    });
  }

  /** Completes the alerts that refer to a message: whom a reply answers, who follows a thread, whom an edit mentions anew, a list's question, and an event's place. */
  async resolveReplies(): Promise<void> {
    const { group, history } = this.#deps;
    const lookups = this.#replies.splice(0).map(async ([alert, target]) => {
      if (alert.personal !== undefined) {
        const list = await history.find(target).catch(() => null);
        alert.expiresAt = list && expiryOf(list.body);
        alert.text = list === null ? '' : await this.#questionOf(target);
        return;
      }
      await this.#wordChange(alert, target);
      const found =
        this.#tracked.get(target)?.alert ?? (await history.find(target).catch(() => null));
      if (alert.edits !== undefined) this.#keepAddedMentions(alert, found);
      else if (found !== null) alert.mentioned.push(group.personOf(found.author));
    });
    await (this.#resolving = Promise.all([this.#resolving, this.#addFollowers(), ...lookups]).then(
      () => null,
    ));
  }

  async #addFollowers(): Promise<void> {
    const answers = this.#answers.splice(0);
    if (answers.length > 0) await this.#followers.catchUp().catch(() => null);
    for (const [alert, root] of answers) alert.mentioned.push(...(await this.#followers.of(root)));
  }

  #keepAddedMentions(edit: TextAlert, original: TextAlert | Message | null): void {
    const { personOf } = this.#deps.group;
    const isOwn = original !== null && personOf(original.author) === personOf(edit.author);
    const before = isOwn ? mentionedIn(original) : [null];
    const added = edit.mentioned.filter((who) => !before.includes(who) && !before.includes(null));
    edit.mentioned.splice(0, Infinity, ...added);
  }

  /** The list's question after its edits; empty if it is deleted or hidden. */
  async #questionOf(list: MessageId): Promise<string> {
    const result = await this.#deps.listIndex.resultSoFar(list).catch(() => null);
    this.#trackedOf(list).listAuthor = result?.author ?? null;
    return result?.list.event ? titleOf(result.text) : (result?.text ?? '');
  }

  #isListGone(list: MessageId): boolean {
    const tracked = this.#tracked.get(list);
    if (tracked?.listAuthor === undefined) return false;
    return tracked.listAuthor === null || isTakenBack(tracked, tracked.listAuthor);
  }

  async #wordChange(alert: TextAlert, list: MessageId): Promise<void> {
    const change = this.#tracked.get(alert.id)?.change;
    if (change?.message !== list) return;
    const event = (await this.#deps.listIndex.listStateOf(list).catch(() => null))?.list.event;
    if (event !== undefined) alert.text = noticeWithPlace(alert.text, change, event);
  }

  isPosted(id: MessageId): boolean {
    return this.#tracked.get(id)?.sources.has('letter') === true;
  }

  /**
   * Whether a device holds the record `id`. The device has the log up to `coveredTo`; `ackRange` is its receipt's range for the record's
   * author.
   */
  isCovered(id: MessageId, coveredTo: Seq, ackRange: AckRange | undefined): boolean {
    if ((this.#tracked.get(id)?.seq ?? Infinity) <= coveredTo) return true;
    let at: MessageId | null | undefined = ackRange?.last;
    for (let steps = 0; at && at !== id && at !== ackRange?.first && steps < RECORDS_MAX; steps++)
      at = this.#tracked.get(at)?.after;
    return at === id;
  }

  #trackedOf(id: MessageId): TrackedRecord {
    const tracked = this.#tracked.get(id) ?? { sources: new Set() };
    this.#tracked.set(id, tracked);
    const [oldest = id] = this.#tracked.keys();
    if (this.#tracked.size > RECORDS_MAX) this.#tracked.delete(oldest);
    return tracked;
  }

  #apply(record: Message, tracked: TrackedRecord): void {
    const { group, history } = this.#deps;
    const payload = payloadOf(record.body);
    const person = group.personOf(record.author);
    if (payload.kind === 'text' && payload.thread !== undefined) this.#followers.track(record);
    if (payload.kind === 'text') tracked.alert = this.#alertOf(record, payload, tracked);
    if (payload.kind === 'seat-notice' || (payload.kind === 'appointment' && payload.isAdmin))
      tracked.alert = this.#personalAlertOf(record, payload);
    const reminder = reminderIn(record.body);
    if (reminder !== null && reminder.device !== record.author)
      tracked.alert = this.#personalAlertOf(record, reminder);
    const approval = approvalRecordIn(record.body);
    if (approval?.kind === 'approval-request' && approval.rings)
      tracked.alert = this.#personalAlertOf(record, approval);
    if (payload.kind === 'topic-assignment') tracked.topic = payload.topic;
    if (payload.kind === 'schedule' && payload.notice !== null && payload.notice === record.after)
      if (history.isTrusted(record)) this.#trackedOf(payload.notice).change = payload;
    if (payload.kind !== 'edit' && payload.kind !== 'deletion' && payload.kind !== 'hiding') return;
    if (!history.isTrusted(record)) return;
    const target = this.#trackedOf(payload.message);
    if (payload.kind === 'hiding') target.isHidden = payload.isHidden;
    else if (payload.kind === 'deletion' && payload.asAdmin) target.isDeletedByAdmin = true;
    else if (payload.kind === 'deletion') target.deleters = [...(target.deleters ?? []), person];
    else this.#applyEdit(record, payload, tracked, target);
  }

  #applyEdit(
    record: Message,
    { mentions = [], message, text }: PayloadOfKind<'edit'>,
    tracked: TrackedRecord,
    target: TrackedRecord,
  ): void {
    const { personOf } = this.#deps.group;
    const { alert, mentionedByEdits = [] } = target;
    if (alert && (alert.personal || personOf(alert.author) !== personOf(record.author))) return;
    if (alert) alert.text = text;
    const added = mentions.filter(({ who }) => !mentionedByEdits.includes(who));
    if (added.length === 0) return;
    target.mentionedByEdits = [...mentionedByEdits, ...added.map(({ who }) => who)];
    const { isAnnouncement: _, ...plain } = this.#alertOf(
      record,
      { text, mentions: added },
      target,
    );
    tracked.alert = { ...plain, edits: message };
    this.#lookUpLater(tracked.alert, message);
  }

  #personalAlertOf(record: Message, personal: NonNullable<TextAlert['personal']>): TextAlert {
    const { group, status } = this.#deps;
    const isEntitled = (): boolean => {
      if ('message' in personal && this.#isListGone(personal.message)) return false;
      if (personal.kind === 'appointment') return group.roster.admins.has(record.author);
      // A letter may be posted or read late.
      if (personal.kind === 'reminder')
        return wallNow() < personal.start + (personal.isAllDay ? DAY_MS : 0);
      if (personal.kind === 'approval-request')
        return (group.roster.approvals.get(approvalKeyOf(personal))?.answer ?? null) === null;
      const { members, voters } = status.current();
      return members.some(({ id, key }) => key === record.author && voters.includes(id));
    };
    const { isAnnouncement: _, ...plain } = this.#alertOf(
      record,
      { text: '' },
      { sources: new Set() },
    );
    const mentioned =
      personal.kind === 'approval-request'
        ? [...group.roster.answerersOf(personal.invite)]
        : [group.personOf(personal.kind === 'reminder' ? personal.device : personal.who)];
    const alert = { ...plain, personal, mentioned, isValid: () => isEntitled() && plain.isValid() };
    if ('message' in personal) this.#lookUpLater(alert, personal.message);
    return alert;
  }

  #lookUpLater(alert: TextAlert, target: MessageId): void {
    this.#replies = [...this.#replies, [alert, target] as const].slice(-RECORDS_MAX);
  }

  #alertOf(
    record: Message,
    { file, isThreadOnly, mentions = [], program, replyTo, text, thread, writtenIn }: Text,
    tracked: TrackedRecord,
  ): TextAlert {
    const { directories, group, history } = this.#deps;
    const { after, author, id, sentAt } = record;
    const topic = writtenIn ?? this.#tracked.get(after ?? '')?.topic ?? '';
    let isTrusted: boolean | undefined;
    const alert: TextAlert = {
      kind: 'text',
      id,
      author,
      sentAt,
      text,
      expiresAt: expiryOf(record.body),
      ...(file && { file }),
      ...(program !== undefined && { program }),
      topic,
      ...(isThreadOnly && { isThreadOnly }),
      isAnnouncement: () =>
        !isThreadOnly &&
        topic !== '' &&
        group.roster.admins.has(author) &&
        directories.topics.all.some((one) => one.id === topic && one.isForAnnouncements),
      mentioned: mentions.map(({ who }) => who),
      isValid: () =>
        wallNow() < (alert.expiresAt ?? Infinity) &&
        !isTakenBack(tracked, group.personOf(author)) &&
        group.roster.isAuthorised(author) &&
        (isTrusted ??= history.isTrusted(record)),
    };
    if (replyTo !== undefined) this.#lookUpLater(alert, replyTo);
    if (isThreadOnly && thread !== undefined)
      this.#answers = [...this.#answers, [alert, thread] as const].slice(-RECORDS_MAX);
    return alert;
  }
}

function isTakenBack(
  { deleters, isDeletedByAdmin, isHidden }: TrackedRecord,
  author: PersonKey,
): boolean {
  return isHidden === true || isDeletedByAdmin === true || deleters?.includes(author) === true;
}

function mentionedIn(message: TextAlert | Message): readonly (PersonKey | null)[] {
  if ('mentioned' in message) return message.mentioned;
  const payload = payloadOf(message.body);
  return payload.kind === 'text' ? (payload.mentions ?? []).map(({ who }) => who) : [null];
}
