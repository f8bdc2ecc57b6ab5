/** Counts the unread messages of one conversation, final and pending ones. `ReadState` persists the marks. */
import type { AnnouncementScope } from '../../../shared/announcements.ts';
import { isMissedCall } from '../../../shared/calls/call-summary.ts';
import type { Unread } from '../../../shared/ipc/contract.ts';
import { isMentioned } from '../../../shared/mentions.ts';
import type { MessageId, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { UnreadMessages } from '../../../shared/notifications.ts';
import { markOf, NO_TOPIC, type PlaceKey, type ReadMarks } from '../../../shared/read-marks.ts';
import type { DecodedMessage } from '../../../shared/record/payload.ts';
import { patched } from '../../../shared/util/patch.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import {
  type PendingCall,
  pendingCallsIn,
  type PendingMessageRow,
} from '../../../shared/view/fold-pending.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import { passesFilter, UNREAD_MAX } from '../../../shared/view/row.ts';
import type { Guard } from '../../util/guard.ts';
import type {
  SentElsewhere,
  SettledMarks,
  UnreadQuery,
  ViewQuery,
} from '../../view/view-messages.ts';
import type { ViewHandle } from '../../view/view-client.ts';
import { Alarm } from '../../util/clock.ts';
import type { PendingMessages } from './pending-messages.ts';
import {
  UnreadList,
  type UnreadListDeps,
  type UnreadMessage,
  type UnreadSnapshot,
} from './unread-list.ts';
import { isWrittenBy } from '../../../shared/sender.ts';
import type { OwnWord } from '../../../shared/view/own-words.ts';

/** Delay before unread messages are recounted, so that a burst is counted once. */
const RECOUNT_DELAY_MS = 50;

/** A group's topics, and which of them are counted. */
export interface TopicReadState {
  readonly topics: readonly TopicId[];
  readonly muted: readonly TopicId[];
  readonly announcements?: AnnouncementScope | undefined;
}

/** What the user has read. Plain fields are a snapshot from when the group was opened; the functions return current values. */
export interface StoredReadState {
  /** Null until the user has viewed the group, here or on another device. */
  readonly marks: () => ReadMarks | null;
  /** For each author, the newest message that the user has read while it was not final. */
  readonly readPending?: Readonly<Record<PersonKey, MessageId>> | undefined;
  /** Like `readPending`, for messages that a cut of the log has given other numbers. */
  readonly readBeforeCut?: () => Readonly<Record<PersonKey, MessageId>> | undefined;
  /** The messages that the user has read while they were not final, and that `readPending` does not cover. */
  readonly readIds?: () => readonly MessageId[];
  /** The members whose messages are never unread. */
  readonly blocked?: () => readonly PersonKey[];
  readonly words?: () => readonly OwnWord[];
  /** The newest final text that the user has written on another device. */
  readonly sentElsewhere?: () => SentElsewhere | undefined;
  /** Whether a pending message is a text that the user has written on another device. */
  readonly isSentElsewhere?: (message: PendingMessage) => boolean;
  /** The time of the newest message that this device has ever had, milliseconds since 1970. */
  readonly activeAt?: number | undefined;
  /** When the user joined, milliseconds since 1970. */
  readonly joinedAt: () => number;
  /** See `GroupCard.readAsGuestUntil`. */
  readonly readAsGuestUntil?: number | undefined;
  readonly topics: () => TopicReadState;
}

export interface UnreadCounterDeps extends UnreadListDeps {
  readonly selfPerson: PersonKey;
  /** The sequence number of the user's admission; null until that is final. */
  readonly admissionSeq: () => Seq | null;
  readonly readState: StoredReadState;
  readonly listener: {
    /** The newest text or the number of unread messages may have changed. */
    readonly onCounted: (
      unread: UnreadMessages<UnreadMessage>,
      settled: SettledMarks | null,
    ) => void;
  };
}

/** The conversation's messages. */
interface MessageSource {
  readonly guard: Guard;
  readonly pending: Pick<PendingMessages, 'folded' | 'get' | 'has' | 'isFinal'>;
  /** The selected topic; undefined in the all-topics view. */
  readonly topic: () => TopicId | undefined;
  /** The seq up to which the view has its rows. */
  readonly seq: () => Seq;
  readonly viewHandle: () => Pick<ViewHandle, 'query'>;
}

export class UnreadCounter {
  readonly #deps: UnreadCounterDeps;
  readonly #source: MessageSource;
  /** The user had read something when the group was opened. */
  readonly #hadRead: boolean;
  /** See `SettledMarks.allTopicsReadTo`. */
  allTopicsReadTo: Seq = Infinity;
  /** Cached result of `deps.admissionSeq`; null until it is known. */
  #admissionSeq: Seq | null = null;
  /** Messages that the user read while they were pending. They stay read when they become final. */
  #readIds = new Set<MessageId>();
  #unread: Unread = { count: 0, first: null, mentions: 0 };
  /** The unread messages of the selected topic; null in the all-topics view. */
  #unreadInTopic: Unread | null = null;
  #unreadIn: Readonly<Record<TopicId, number>> = {};
  /** Detached messages that are never unread: they predate the user's admission, or were shown before the app last started. */
  readonly #oldDetachedIds = new Set<MessageId>();
  readonly #list: UnreadList;
  /** The important messages at the last recount. */
  #mentions: ReadonlySet<MessageId> = new Set();
  /** Those of them that the view of all topics leaves out. */
  #aside: readonly UnreadMessage[] = [];
  #important: readonly UnreadMessage[] = [];
  #mentionedIn: Readonly<Record<TopicId, true>> = {};
  readonly #recount = new Alarm(() => this.#source.guard(() => this.recount()));
  /** The number of view updates that added chat messages (`arrived`), and how many of them the last recount included (`counted`). */
  readonly #updates = { arrived: 0, counted: 0 };
  #isClosed = false;

  constructor(deps: UnreadCounterDeps, source: MessageSource) {
    this.#deps = deps;
    this.#source = source;
    this.#list = new UnreadList(deps);
    this.#hadRead = (deps.readState.marks()?.readTo ?? 0) > 0;
  }

  /** Call with the messages that are pending when the group is opened. */
  trackStored(pending: readonly DecodedMessage[]): void {
    this.#list.trackStored(pending);
    this.applyPendingMarks(this.#deps.readState.readPending);
  }

  /** Marks the pending messages that `marks` cover as read. They cover no answer that stays in its thread. */
  applyPendingMarks(marks: StoredReadState['readPending']): void {
    const covered = this.#outsideThreads.filter((message) => wasReadWhilePending(message, marks));
    for (const { id } of covered) this.#readIds.add(id);
  }

  get #outsideThreads(): readonly PendingMessage[] {
    const { messages, rows } = this.#source.pending.folded;
    const answers = new Set(rows.flatMap((row) => (row.staysInThread ? row.id : [])));
    return messages.filter(({ id }) => !answers.has(id));
  }

  /** Marks pending messages as read. Returns, for each author, the run of read messages with which theirs begin. */
  markPendingRead(ids: readonly MessageId[]): readonly PendingMessage[] {
    const { pending } = this.#source;
    // A message that has become final may be in a place whose mark does not cover it yet.
    const final = [...this.#readIds].filter((id) => !pending.has(id));
    for (const id of final.slice(0, -UNREAD_MAX)) this.#readIds.delete(id);
    for (const id of ids) this.#readIds.add(id);
    const stored = new Set(this.#deps.readState.readIds?.());
    const withUnread = new Set<PersonKey>();
    return this.#outsideThreads.filter(({ author, id }) => {
      if (!this.#readIds.has(id) && !stored.has(id)) withUnread.add(author);
      return !withUnread.has(author);
    });
  }

  /** Call with each new message, after its time has been corrected for clock skew. */
  trackArrived(message: PendingMessage): void {
    const { id, isDetached, writtenAt } = message;
    this.#list.trackArrived(message);
    if (isDetached === true && writtenAt < this.#deps.readState.joinedAt())
      this.#oldDetachedIds.add(id);
  }

  /** Call when a message has its final row, and is no longer pending. */
  trackProjected(id: MessageId): void {
    this.#oldDetachedIds.delete(id);
  }

  /** Call when final texts were added. The counts lack them until the next recount. */
  trackNewTexts(): void {
    this.#updates.arrived += 1;
  }

  /** Whether nothing is unread. Unlike `total.count === 0`, this is false while new messages await a recount. */
  get isAllRead(): boolean {
    return this.#updates.counted === this.#updates.arrived && this.total.count === 0;
  }

  /** Marks a message as read. For a detached message, that lasts only until it is final. */
  markMessageRead({ id, isDetached }: PendingMessage): void {
    (isDetached === true ? this.#oldDetachedIds : this.#readIds).add(id);
  }

  /**
   * Whether the message was shown before the app last started. A browser that keeps its log only in memory receives such messages again. A
   * detached message has no seq, so its timestamp is compared with `activeAt` instead.
   */
  isReplayOfShownMessage(message: PendingMessage): boolean {
    const { commit } = this.#deps;
    const { activeAt = 0, readPending } = this.#deps.readState;
    if (commit > 0 || !this.#hadRead) return false;
    return message.isDetached === true
      ? message.writtenAt <= activeAt
      : wasReadWhilePending(message, readPending);
  }

  isOldDetachedMessage(id: MessageId): boolean {
    return this.#oldDetachedIds.has(id);
  }

  /** Nothing is unread in what a group had when it was opened, if the user has never viewed it. */
  get firstFloor(): Seq {
    return this.#deps.readState.marks() === null ? this.#deps.commit : 0;
  }

  /** No entry up to this seq is unread, whatever the marks say. */
  get #historyEnd(): Seq {
    return Math.max(this.firstFloor, this.admissionSeq);
  }

  /** Only entries after this seq can be unread in a topic, or in the view of all topics. */
  unreadAfterSeqIn(topic?: TopicId): Seq {
    const { marks, topics } = this.#deps.readState;
    const places = topic === undefined ? placesInAllTopics(topics()) : [topic];
    const read = marks() ?? {};
    return Math.max(this.#historyEnd, Math.min(...places.map((place) => markOf(read, place))));
  }

  /** The sequence number of the user's admission. Earlier messages are history and never unread. */
  get admissionSeq(): Seq {
    this.#admissionSeq ??= this.#deps.admissionSeq();
    return this.#admissionSeq ?? Number.MAX_SAFE_INTEGER;
  }

  /** The unread messages in the current view; null if there are none, and the user has never viewed the group here. */
  get inView(): Unread | null {
    const pending = this.#unreadPendingIn(this.#source.topic()).map(({ id }) => id);
    const unread = {
      ...(this.#unreadInTopic ?? this.#unread),
      ...(pending.length > 0 && { pending }),
    };
    if (this.#deps.readState.marks() !== null) return unread;
    return unread.count + pending.length > 0 ? { ...unread, isFirstVisit: true } : null;
  }

  /** The number of unread messages in the current view, final or pending. */
  get countInView(): number {
    const unread = this.inView;
    return (unread?.count ?? 0) + (unread?.pending?.length ?? 0);
  }

  /** The number of unread messages, final or pending, and how many of them mention or reply to the user. */
  get total(): Pick<Unread, 'count' | 'mentions'> {
    const pending = this.#unreadPendingIn(undefined);
    const mentions = pending.filter(({ id }) => this.#mentions.has(id));
    const { count, mentions: finalMentions } = this.#unread;
    const aside = this.#aside.length;
    return {
      count: count + pending.length + aside,
      mentions: finalMentions + mentions.length + aside,
    };
  }

  /** The part of {@link total} that the view of all topics leaves out. */
  get aside(): readonly UnreadMessage[] {
    return this.#aside;
  }

  /** The unread messages that concern the user, oldest first. */
  get important(): readonly UnreadMessage[] {
    return this.#important;
  }

  #unreadPendingIn(topic: TopicId | undefined): readonly (PendingMessageRow | PendingCall)[] {
    const filter = topic ?? { muted: this.#deps.readState.topics().muted };
    return [...this.#unreadPending, ...this.#unreadCalls].filter((row) =>
      passesFilter(filter, row),
    );
  }

  /** The number of unread messages, final or pending, in each topic that has any, with the answers in its followed threads. */
  get byTopic(): Readonly<Record<TopicId, number>> {
    const counts = { ...this.#unreadIn };
    const pending = this.#unreadPending.filter(({ staysInThread }) => !staysInThread);
    const answers = this.#aside.filter(({ thread }) => thread !== undefined);
    for (const { topic } of [...pending, ...answers])
      if (topic !== undefined) counts[topic] = (counts[topic] ?? 0) + 1;
    return counts;
  }

  /** The topics in which one of the newest {@link UNREAD_MAX} unread messages mentions or answers the user. */
  get mentionedIn(): Readonly<Record<TopicId, true>> {
    return this.#mentionedIn;
  }

  get #unreadPending(): readonly PendingMessageRow[] {
    return this.#unreadAmong(this.#source.pending.folded.rows);
  }

  get #unreadCalls(): readonly PendingCall[] {
    return this.#unreadAmong(pendingCallsIn(this.#source.pending.folded).filter(isMissedCall));
  }

  #unreadAmong<Pending extends PendingMessageRow | PendingCall>(
    rows: readonly Pending[],
  ): readonly Pending[] {
    const { selfPerson } = this.#deps;
    const { readAsGuestUntil = -Infinity } = this.#deps.readState;
    const sentElsewhereAt = this.#pendingSentElsewhere?.sentAt ?? -Infinity;
    const readBeforeCut = this.#deps.readState.readBeforeCut?.();
    const blocked = this.#deps.readState.blocked?.() ?? [];
    const readIds = new Set(this.#deps.readState.readIds?.());
    return rows.filter(
      (row) =>
        row.writtenAt >
          Math.max('staysInThread' in row ? -Infinity : sentElsewhereAt, readAsGuestUntil) &&
        !readIds.has(row.id) &&
        (row.kind === 'call' ? !blocked.includes(row.author) : isShown(row, { blocked })) &&
        !this.#oldDetachedIds.has(row.id) &&
        !isWrittenBy(row, selfPerson) &&
        !this.#readIds.has(row.id) &&
        !wasReadWhilePending(row, readBeforeCut),
    );
  }

  /** The user's newest pending message from another device. It is ordered after all final messages. */
  get #pendingSentElsewhere(): SentElsewhere | undefined {
    const { isSentElsewhere } = this.#deps.readState;
    const text = isSentElsewhere && this.#source.pending.folded.messages.findLast(isSentElsewhere);
    return text && { seq: Number.MAX_SAFE_INTEGER, sentAt: text.writtenAt };
  }

  /** Recounts; resolves when the counts are up to date. */
  async recount(): Promise<void> {
    const { pending, viewHandle } = this.#source;
    const { query } = viewHandle();
    const { topics, ...readState } = this.#deps.readState.topics();
    const marks = this.#deps.readState.marks();
    const criteria = {
      after: this.#historyEnd,
      ...marks,
      sentElsewhere: this.#pendingSentElsewhere ?? this.#deps.readState.sentElsewhere?.(),
      sentAfter: this.#deps.readState.readAsGuestUntil,
      readByAuthor: this.#deps.readState.readBeforeCut?.(),
      blocked: this.#deps.readState.blocked?.(),
      words: this.#deps.readState.words?.(),
      selfPerson: this.#deps.selfPerson,
      // The view has no rows of the messages that are still pending.
      except: [...this.#readIds, ...(this.#deps.readState.readIds?.() ?? [])].filter(
        (id) => !pending.has(id) || pending.isFinal(id),
      ),
      ...readState,
    };
    const topic = this.#source.topic();
    const { arrived } = this.#updates;
    const [unread, unreadInTopic, list, settled] = await Promise.all([
      query({ kind: 'unread', ...criteria }),
      topic === undefined ? null : query({ kind: 'unread', ...criteria, topic }),
      this.#list.read(query, criteria, this.#snapshot),
      marks && query({ kind: 'settled-marks', ...criteria }),
      this.#recountTopics({ kind: 'unread-in', ...criteria, topics }),
    ]);
    [this.#unread, this.#unreadInTopic] = [unread, unreadInTopic];
    this.#important = list.messages.filter(({ isMention }) => isMention);
    this.#mentions = new Set(this.#important.map(({ id }) => id));
    this.#aside = this.#important.filter(({ isAside }) => isAside);
    this.#mentionedIn = topicsWithMentions(this.#important, criteria);
    this.#updates.counted = arrived;
    this.allTopicsReadTo = settled?.allTopicsReadTo ?? Infinity;
    for (const id of settled?.covered ?? []) this.#readIds.delete(id);
    if (this.#isClosed) return;
    this.#deps.listener.onCounted(list, settled);
    // Otherwise the topic that was selected meanwhile would show the count of the view before it.
    if (topic !== this.#source.topic()) await this.recount();
  }

  /** Each answer builds on the one before, so it is applied as it arrives. */
  async #recountTopics(query: Extract<ViewQuery, { kind: 'unread-in' }>): Promise<void> {
    if (query.topics.length === 0 && Object.keys(this.#unreadIn).length === 0) return;
    const patch = await this.#source.viewHandle().query(query);
    this.#unreadIn = patched(this.#unreadIn, patch);
  }

  get #snapshot(): UnreadSnapshot {
    const { selfPerson } = this.#deps;
    const pending = this.#source.pending.folded;
    const edited = pending.messages.flatMap(({ author, id, payload }) => {
      const isUnread = author !== selfPerson && !this.#readIds.has(id);
      if (payload.kind !== 'edit' || !isUnread || !isMentioned(payload, selfPerson)) return [];
      const original = this.#source.pending.get(payload.message)?.payload;
      return original?.kind === 'text' && isMentioned(original, selfPerson) ? [] : payload.message;
    });
    return { seq: this.#source.seq(), pending, unreadRows: this.#unreadPending, edited };
  }

  recountSoon(): void {
    if (!this.#isClosed) this.#recount.within(RECOUNT_DELAY_MS);
  }

  /** No callback is called afterwards. */
  close(): void {
    this.#recount.clear();
    this.#isClosed = true;
  }
}

/** The places that the view of all topics shows. */
export function placesInAllTopics({ muted, topics }: TopicReadState): readonly PlaceKey[] {
  return [NO_TOPIC, ...topics.filter((topic) => !muted.includes(topic))];
}

/** An announcement, or an answer in a followed thread, notifies like a mention, but is none. */
function topicsWithMentions(
  important: readonly UnreadMessage[],
  { announcements, selfPerson }: UnreadQuery,
): Record<TopicId, true> {
  const topics: Record<TopicId, true> = {};
  for (const { mentions, thread, topic } of important) {
    if (topic === undefined || (thread !== undefined && !isMentioned({ mentions }, selfPerson)))
      continue;
    if (announcements?.topics.includes(topic) !== true) topics[topic] = true;
  }
  return topics;
}

/** `readPending` has each author's newest message that the user has read. Ids are ordered by their authors' times. */
function wasReadWhilePending(
  { author, id }: Pick<DecodedMessage, 'author' | 'id'>,
  readPending: Readonly<Record<PersonKey, MessageId>> = {},
): boolean {
  return id <= (readPending[author] ?? '');
}
