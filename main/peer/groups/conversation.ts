/**
 * One group's conversation as the window needs it: the newest rows, the pending messages below them, and the unread
 * counts. Rows come from the projection. A message stays in the pending list until its row exists, even if it is
 * already final, so that it never disappears from the screen.
 */
import type {
  ConversationView,
  ListNotice,
  RowsChange,
  Unread,
} from '../../../shared/ipc/contract.ts';
import type {
  MessageId,
  PeerKey,
  PendingMessage,
  PersonKey,
  Seq,
  TopicId,
} from '../../../shared/model.ts';
import { isMentioned } from '../../../shared/mute.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { pendingMessageOf } from '../../../shared/record/payload.ts';
import { type Filings, topicOf } from '../../../shared/record/topic.ts';
import {
  type Correction,
  type FoldedPending,
  foldPending,
  isCorrection,
  type PendingMessageRow,
  rowAfter,
} from '../../../shared/view/changes.ts';
import { type ArrivalContext, lateArrival } from '../../../shared/view/late-arrival.ts';
import { orderPending, type PendingOrder } from '../../../shared/view/pending-order.ts';
import { messageSummaryOf } from '../../../shared/view/row-text.ts';
import { isErasedOrHidden, type Place, type Row, UNREAD_MAX } from '../../../shared/view/row.ts';
import { type Clocks, writtenAt } from '../../../shared/view/written-at.ts';
import type { SentElsewhere, TopicChange, ViewChange } from '../view/view-messages.ts';
import type { View, ViewClient, ViewOptions } from '../view/views.ts';
import { Alarm, wallNow } from '../clock.ts';

/** Rows cached here: a few screens, so that a snapshot needs no further query. */
const NEWEST_MAX = 200;
/** While the peer catches up, a message older than this counts as missed, milliseconds. */
const MISSED_MS = 60_000;
/** Delay before unread messages are recounted, so that a burst is counted once, milliseconds. */
const COUNT_MS = 50;

/** The view before any row is loaded. */
export const EMPTY_CONVERSATION_VIEW: ConversationView = {
  numbering: 0,
  seq: 0,
  places: 0,
  end: null,
  rows: [],
};

/** A message as the group list and notifications show it. */
export type MessageSummary = Pick<PendingMessage, 'author' | 'sentAt'> & { readonly text: string };

/** A new message from another member. */
export interface UnreadMessage extends MessageSummary {
  readonly message: MessageId;
  /** The message mentions the user or replies to one of their messages. */
  readonly isMention: boolean;
  /** The message was sent while this peer was offline or partitioned. */
  readonly isMissed: boolean;
  /** The message is in a topic other than the selected one. */
  readonly isInOtherTopic: boolean;
}

/** A group's topics, with the user's read state for them. */
export interface TopicReadState {
  readonly topics: readonly TopicId[];
  /** The read position of each topic that was read on its own. */
  readonly readIn: Readonly<Record<TopicId, Seq>>;
  readonly muted: readonly TopicId[];
}

/** The options of the projection, and the callbacks into the group. */
export interface ConversationOptions extends Omit<ViewOptions, 'onChange'> {
  readonly views: Pick<ViewClient, 'open'>;
  /** The commit index when the group was opened. */
  readonly commit: Seq;
  /** The user's read position; null if they have never viewed the group here. */
  readonly readTo: Seq | null;
  /** For each author, the newest message that the user has read while it was not final. */
  readonly readPending?: Readonly<Record<PersonKey, MessageId>> | undefined;
  /** The newest final text that the user has written on another device. */
  readonly answer?: () => SentElsewhere | undefined;
  /** Whether a pending message is a text that the user has written on another device. */
  readonly isSentElsewhere?: (message: PendingMessage) => boolean;
  /** The time of the newest message that this device has ever had, milliseconds since 1970. */
  readonly activeAt?: number | undefined;
  /** The sequence number of the user's admission; null until that is final. */
  readonly joined: () => Seq | null;
  /** When the user joined, milliseconds since 1970. */
  readonly joinedAt: () => number;
  readonly order: () => PendingOrder;
  /** Whether others may have final messages that this peer lacks. */
  readonly isBehind: () => boolean;
  /** The person who owns a device. Without it every device is a person of its own. */
  readonly personOf?: (device: PeerKey) => PersonKey;
  /** The authors' clock offsets. */
  readonly clocks: () => Clocks;
  readonly onRowsChanged: (change: RowsChange) => void;
  /** The newest text or the number of unread messages may have changed. */
  readonly onCounted: () => void;
  /** Called once for each new unread message from another member. */
  readonly onUnread: (incoming: UnreadMessage) => void;
  readonly onListNotice: (notice: ListNotice) => void;
  readonly topicReadState: () => TopicReadState;
  readonly isAdmin: (who: PersonKey) => boolean;
  /** Another member has edited or deleted a message, or an admin has hidden one. */
  readonly onCorrection: (correction: Correction) => void;
}

interface OrderedPending extends FoldedPending {
  readonly order: PendingOrder;
  readonly messages: readonly PendingMessage[];
}

/** The numbering of the first conversation that an app opens. */
export const FIRST_NUMBERING = 1;

/** App-wide counter, so that every numbering of rows has a unique id. */
let numberings = FIRST_NUMBERING - 1;

function newNumbering(): number {
  numberings += 1;
  return numberings;
}

/** The conversation of one open group. */
export class Conversation {
  readonly #options: ConversationOptions;
  readonly #view: View;
  readonly #pending = new Map<MessageId, PendingMessage>();
  /** `#pending` in order and folded; null after a change, until it is needed. */
  #ordered: OrderedPending | null = null;
  /** Sequence numbers of messages that are final but not yet projected. */
  readonly #unprojected = new Map<MessageId, Seq>();
  #allTopics = EMPTY_CONVERSATION_VIEW;
  /** The newest rows that were emitted. While the projection catches up, they end before its last place. */
  #emitted: readonly Row[] = [];
  /** The selected topic's rows; null in the all-topics view. */
  #topic: ConversationView | null = null;
  /** Topic assignments that arrived before their messages. */
  readonly #filings: Filings = {};
  /** See {@link RowsChange.missedTo}. */
  #missedTo: Seq = 0;
  #newest: Row | null = null;
  /** The read position. It is beyond this peer's log if the user has read on another device, or a browser has lost its log. */
  #readTo: Seq;
  /** Cached result of `options.joined`; null until it is known. */
  #joined: Seq | null = null;
  /** Messages that the user read while they were pending. They stay read when they become final. */
  #readPending = new Set<MessageId>();
  #hasViewed: boolean;
  #unread: Unread = { count: 0, first: null, mentions: 0 };
  /** The unread messages of the selected topic; null in the all-topics view. */
  #unreadInTopic: Unread | null = null;
  #unreadIn: Readonly<Record<TopicId, number>> = {};
  /** Detached messages that predate the user's admission, or were shown in an earlier visit. They don't count as unread. */
  readonly #history = new Set<MessageId>();
  /** Pending messages that mention or reply to the user. */
  readonly #mentions = new Set<MessageId>();
  /** Messages deleted since the group was opened, with the deleter. A deletion is valid only if it is the author's. */
  readonly #deleted = new Map<MessageId, PersonKey>();
  /** Messages that an admin has hidden since the group was opened. */
  readonly #hidden = new Set<MessageId>();
  readonly #recount = new Alarm(() => void this.recountUnread());
  #onRead: () => void = () => undefined;
  #closing: Promise<void> | null = null;

  constructor(options: ConversationOptions) {
    const { commit, folder, group, wasTruncated, onFailed, readTo, self, views } = options;
    this.#options = options;
    this.#readTo = readTo ?? commit;
    this.#hasViewed = readTo !== null;
    const onChange = (change: ViewChange): void => this.#onChange(change);
    const read: ViewOptions['read'] = async (from) => ({
      ...(await options.read(from)),
      arrivals: this.#arrivals,
      readTo: this.#newAfter,
    });
    this.#view = views.open({ folder, group, wasTruncated, self, read, onChange, onFailed });
  }

  /**
   * Loads the messages that are already pending. Resolves when the newest rows are loaded, or the conversation is
   * closed.
   */
  async begin(pending: readonly PendingMessage[]): Promise<void> {
    const { commit, readPending = {} } = this.#options;
    // Ids are ordered by their authors' times.
    const read = pending.filter(({ author, id }) => id <= (readPending[author] ?? ''));
    this.#readPending = new Set(read.map(({ id }) => id));
    for (const message of pending) this.#pending.set(message.id, this.#arrived(message));
    this.#ordered = null;
    this.#view.commitTo(commit);
    this.#erase(pending);
    while (this.#allTopics.seq < commit && this.#closing === null) {
      await new Promise<void>((resolve) => {
        this.#onRead = resolve;
      });
    }
    await this.recountUnread();
  }

  /** Takes entries that have just become final, in order. */
  addFinal(entries: readonly Entry[]): void {
    const newAfter = this.#newAfter;
    for (const entry of entries) {
      // A malicious leader can give other entries the ids of pending messages.
      if (entry.kind !== 'message') continue;
      if (this.#pending.has(entry.id)) this.#unprojected.set(entry.id, entry.seq);
      else if (entry.seq > newAfter)
        this.#report(
          this.#arrived(pendingMessageOf(entry, null, () => true, this.#options.personOf)),
        );
    }
    const last = entries.at(-1);
    if (last === undefined) return;
    if (this.#options.isBehind()) this.#missedTo = last.seq;
    this.#view.commitTo(last.seq);
  }

  /**
   * Adds a pending message or updates its provisional position. Returns it ready for display; null if nothing changed.
   */
  addPending(incoming: PendingMessage): PendingMessage | null {
    const known = this.#pending.get(incoming.id);
    if (known !== undefined && known.n === incoming.n && known.isDetached === incoming.isDetached)
      return null;
    const { isDetached: _, ...kept } = known ?? this.#arrivedNow(incoming);
    const message = { ...kept, ...this.#withCorrectedTime(incoming) };
    this.#pending.set(message.id, message);
    this.#ordered = null;
    if (known === undefined) {
      this.#erase([message]);
      if (message.isRead === true) this.#noteSeen(message);
      else this.#report(message);
    }
    this.#countSoon();
    return message;
  }

  /** Marks a message as read. For a detached one that holds only until it is final. */
  #noteSeen({ id, isDetached }: PendingMessage): void {
    (isDetached === true ? this.#history : this.#readPending).add(id);
  }

  /** Deletions need no quorum: the log has dropped their texts already, and the view follows. */
  #erase(pending: readonly PendingMessage[]): void {
    const deletions = pending.flatMap(({ author, payload }) =>
      payload.kind === 'deletion' ? [{ ...payload, author }] : [],
    );
    if (deletions.length > 0) this.#view.erase(deletions);
  }

  /** Corrects a newly seen message's time and assigns its topic. */
  #arrived(message: PendingMessage): PendingMessage {
    const { payload } = message;
    const topic = topicOf(this.#filings, message, payload.kind === 'filing' ? payload.topic : null);
    const corrected = {
      ...this.#withCorrectedTime(message),
      ...(topic !== undefined && { topic }),
    };
    if (message.isDetached === true && corrected.sentAt < this.#options.joinedAt())
      this.#history.add(message.id);
    return corrected;
  }

  /** Like `#arrived`, for a message received since the group was opened: only then is its arrival time known. */
  #arrivedNow(message: PendingMessage): PendingMessage {
    const { clocks, self } = this.#options;
    const arrivedAt = message.author === self ? undefined : lateArrival(message, clocks());
    const arrived = this.#arrived(message);
    if (this.#wasSeen(arrived)) return { ...arrived, isRead: true };
    return arrivedAt === undefined || this.#history.has(message.id)
      ? arrived
      : { ...arrived, arrivedAt };
  }

  /**
   * Whether an earlier visit has shown the message: a browser with its log in memory receives it again. A detached
   * message has no seq, so its time decides.
   */
  #wasSeen({ author, id, isDetached, sentAt }: PendingMessage): boolean {
    const { activeAt = 0, commit, readPending = {}, readTo } = this.#options;
    if (commit > 0 || (readTo ?? 0) === 0) return false;
    return isDetached === true ? sentAt <= activeAt : id <= (readPending[author] ?? '');
  }

  get #arrivals(): ArrivalContext {
    const waited = [...this.#unprojected.keys()].map(
      (id) => [id, this.#pending.get(id)?.arrivedAt] as const,
    );
    return { joined: this.#findJoined(), self: this.#options.self, waited: new Map(waited) };
  }

  /** Corrects `sentAt` for the author's clock skew. */
  #withCorrectedTime(message: PendingMessage): PendingMessage {
    const sentAt = writtenAt(message, this.#options.clocks());
    return sentAt === message.sentAt ? message : { ...message, sentAt, signedAt: message.sentAt };
  }

  /** The newest final rows of all topics. */
  get allTopics(): ConversationView {
    return this.#allTopics;
  }

  /** The newest final rows of the selected topic, or of all topics if none is selected. */
  get shown(): ConversationView {
    return this.#topic ?? this.#allTopics;
  }

  /** Selects a topic, or all topics for null. Resolves when the change has been emitted. */
  async show(topic: TopicId | null): Promise<void> {
    if (topic !== null || this.#topic !== null) await this.#view.ask({ kind: 'show', topic });
  }

  /** The pending and detached messages, in the order in which they are shown. */
  get pending(): readonly PendingMessage[] {
    return this.#folded.messages;
  }

  get #folded(): OrderedPending {
    const order = this.#options.order();
    if (this.#ordered?.order.kind !== order.kind) {
      const messages = orderPending([...this.#pending.values()], order);
      this.#ordered = { ...foldPending(messages), messages, order };
    }
    return this.#ordered;
  }

  /** The unread messages in the current view; null if there are none, and the user has never viewed the group here. */
  get unread(): Unread | null {
    const pending = this.#unreadPending.map(({ id }) => id);
    const unread = {
      ...(this.#unreadInTopic ?? this.#unread),
      ...(pending.length > 0 && { pending }),
    };
    if (this.#hasViewed) return unread;
    return unread.count + pending.length > 0 ? { ...unread, isFirstVisit: true } : null;
  }

  /** The number of unread messages, final or pending, and how many of them mention or reply to the user. */
  get unreadCount(): Pick<Unread, 'count' | 'mentions'> {
    const { muted } = this.#options.topicReadState();
    const pending = this.#unreadPending.filter(
      ({ id, topic = '' }) => !muted.includes(topic) || this.#mentions.has(id),
    );
    const mentions = pending.filter(({ id }) => this.#mentions.has(id));
    const { count, mentions: finalMentions } = this.#unread;
    return { count: count + pending.length, mentions: finalMentions + mentions.length };
  }

  /** The number of unread messages, final or pending, in each topic that has any. */
  get unreadIn(): Readonly<Record<TopicId, number>> {
    const counts = { ...this.#unreadIn };
    for (const { topic } of this.#unreadPending)
      if (topic !== undefined) counts[topic] = (counts[topic] ?? 0) + 1;
    return counts;
  }

  get #unreadPending(): readonly PendingMessageRow[] {
    const [{ self }, answeredAt] = [this.#options, this.#pendingSentElsewhere?.sentAt ?? -Infinity];
    return this.#folded.rows.filter(
      (row) =>
        row.sentAt > answeredAt &&
        !isErasedOrHidden(row) &&
        !this.#history.has(row.id) &&
        row.author !== self &&
        !this.#readPending.has(row.id),
    );
  }

  /** The user's newest pending text from another device. It stands after all final messages. */
  get #pendingSentElsewhere(): SentElsewhere | undefined {
    const { isSentElsewhere } = this.#options;
    const text = isSentElsewhere && this.pending.findLast(isSentElsewhere);
    return text && { seq: Number.MAX_SAFE_INTEGER, sentAt: text.sentAt };
  }

  /** The newest text message with its edits applied; null if there is none. */
  get newest(): MessageSummary | null {
    const { changes, rows } = this.#folded;
    const last = rows.findLast(({ kind }) => kind === 'text');
    if (last?.kind === 'text') return { ...last, text: messageSummaryOf(last) };
    const row = this.#newest && rowAfter(this.#newest, changes.get(this.#newest.id) ?? []);
    return row?.kind === 'text' ? { ...row, text: messageSummaryOf(row) } : null;
  }

  /** Queries the projection of the final rows. */
  get ask(): View['ask'] {
    return this.#view.ask;
  }

  /** Marks everything up to `seq`, and all pending messages, as read. */
  markRead(seq: Seq): void {
    this.#hasViewed = true;
    this.#readTo = Math.max(this.#readTo, seq);
    this.#readPending = new Set(this.#pending.keys());
    this.#countSoon();
  }

  /** Merges the read marks of another of the user's devices. Pending messages that were read here stay read. */
  markReadElsewhere(seq: Seq, readPending: Readonly<Record<PersonKey, MessageId>>): void {
    this.#hasViewed = true;
    this.#readTo = Math.max(this.#readTo, seq);
    const read = this.pending.filter(({ author, id }) => id <= (readPending[author] ?? ''));
    this.#readPending = new Set([...this.#readPending, ...read.map(({ id }) => id)]);
    this.#countSoon();
  }

  /** Marks a topic's pending messages as read. `ReadState` persists the read position for its final ones. */
  markReadIn(topic: TopicId): void {
    const read = this.pending.filter((message) => message.topic === topic).map(({ id }) => id);
    // Earlier ids are kept: they may be final by now, in a topic that the user has not viewed since.
    const earlier = [...this.#readPending];
    const final = earlier.filter((id) => !this.#pending.has(id)).slice(-UNREAD_MAX);
    this.#readPending = new Set([
      ...final,
      ...earlier.filter((id) => this.#pending.has(id)),
      ...read,
    ]);
    this.#countSoon();
  }

  /** Recounts; resolves when {@link unread} is up to date. */
  async recountUnread(): Promise<void> {
    const { ask } = this.#view;
    const { topics, ...readState } = this.#options.topicReadState();
    const query = {
      after: this.#newAfter,
      answer: this.#pendingSentElsewhere ?? this.#options.answer?.(),
      self: this.#options.self,
      // The view has no rows of the messages that are still pending.
      except: [...this.#readPending].filter(
        (id) => !this.#pending.has(id) || this.#unprojected.has(id),
      ),
      ...readState,
    };
    const topic = this.#topic?.topic;
    [this.#unread, this.#unreadInTopic, this.#unreadIn] = await Promise.all([
      ask({ kind: 'unread', ...query }),
      topic === undefined ? null : ask({ kind: 'unread', ...query, topic }),
      topics.length === 0 ? {} : ask({ kind: 'unread-in', ...query, topics }),
    ]);
    if (this.#closing === null) this.#options.onCounted();
  }

  /** Idempotent. No callback is called afterwards. */
  close(): Promise<void> {
    this.#recount.clear();
    this.#closing ??= this.#view.close();
    this.#onRead();
    return this.#closing;
  }

  /** Only entries after this seq can be unread. */
  get #newAfter(): Seq {
    return Math.max(this.#readTo, this.#findJoined());
  }

  /** The sequence number of the user's admission. Earlier messages are history and never unread. */
  #findJoined(): Seq {
    this.#joined ??= this.#options.joined();
    return this.#joined ?? Number.MAX_SAFE_INTEGER;
  }

  /** Reports another member's new message, edit, deletion or hiding. */
  #report(message: PendingMessage): void {
    if (message.author === this.#options.self) return;
    const { changes, rows } = foldPending([message]);
    for (const change of [...changes.values()].flat()) {
      if (!isCorrection(change)) continue;
      if (change.kind === 'hiding') {
        // Final entries arrive here without a permission check.
        if (!this.#options.isAdmin(change.author)) continue;
        if (change.isHidden) this.#hidden.add(change.message);
        else this.#hidden.delete(change.message);
      }
      if (change.kind === 'deletion') this.#deleted.set(change.message, change.author);
      this.#options.onCorrection(change);
    }
    for (const row of rows)
      if (row.kind === 'text' && !this.#history.has(row.id)) void this.#reportText(row);
  }

  async #reportText(row: PendingMessageRow & { readonly kind: 'text' }): Promise<void> {
    const { author, id: message, re, sentAt } = row;
    const { isBehind, self } = this.#options;
    // Age alone is not enough, because the author's clock may be slow.
    const isMissed = isBehind() && wallNow() - sentAt > MISSED_MS;
    let isMention = isMentioned(row, self);
    // The parent message may be outside the cached rows.
    if (!isMention && re !== undefined) isMention = (await this.#authorOf(re)) === self;
    const isWithdrawn = this.#deleted.get(message) === author || this.#hidden.has(message);
    const isMuted = !isMention && this.#options.topicReadState().muted.includes(row.topic ?? '');
    if (this.#closing !== null || isWithdrawn || isMuted) return;
    if (isMention && this.#pending.has(message)) {
      this.#mentions.add(message);
      this.#options.onCounted();
    }
    const text = messageSummaryOf(row);
    const isInOtherTopic = this.#topic !== null && this.#topic.topic !== row.topic;
    this.#options.onUnread({ author, message, sentAt, text, isMention, isMissed, isInOtherTopic });
  }

  async #authorOf(id: MessageId): Promise<PersonKey | null> {
    const known = this.#pending.get(id) ?? (await this.#view.ask({ kind: 'find', ids: [id] }))[0];
    return known?.author ?? null;
  }

  #onChange({
    end,
    isFresh,
    newest,
    places,
    rows,
    seq,
    shown,
    skipped,
    listNotices,
  }: ViewChange): void {
    const settled = [...this.#unprojected].flatMap(([id, at]) => (at <= seq ? [id] : []));
    for (const id of settled) {
      this.#unprojected.delete(id);
      this.#pending.delete(id);
      this.#ordered = null;
      this.#mentions.delete(id);
      this.#history.delete(id);
    }
    // A renderer that returns from a topic has none of these rows.
    const isNew = isFresh || (shown === null && this.#topic !== null);
    const numbering = isNew ? newNumbering() : this.#allTopics.numbering;
    const known = isFresh ? rows : [...this.#emitted, ...rows];
    this.#allTopics = { numbering, seq, places, end, rows: lastRows(known, places) };
    const isBehind = this.#allTopics.rows.length === 0;
    this.#emitted = isBehind
      ? known.filter(({ place }) => place > places - NEWEST_MAX)
      : this.#allTopics.rows;
    this.#newest = newest;
    if (shown === null) this.#topic = null;
    const update =
      shown === null ? { ...this.#allTopics, rows, skipped } : this.#onTopicChange(shown, seq);
    const marks = { missedTo: this.#missedTo, readTo: this.#newAfter };
    this.#options.onRowsChanged({ ...update, settled, ...marks });
    for (const notice of listNotices) this.#options.onListNotice(notice);
    this.#countSoon();
    this.#onRead();
  }

  /** Applies a change to the selected topic, and returns the update for the renderer. */
  #onTopicChange(change: TopicChange, seq: Seq): Omit<RowsChange, 'missedTo' | 'settled'> {
    const { isFresh, isShifted, places, rows, skipped, topic } = change;
    const before = isFresh ? null : this.#topic;
    const known = before === null || isShifted ? rows : [...before.rows, ...rows];
    const numbering = before?.numbering ?? newNumbering();
    this.#topic = { numbering, topic, seq, places, end: null, rows: lastRows(known, places) };
    return { ...this.#topic, rows, skipped, ...(isShifted && { isShifted }) };
  }

  #countSoon(): void {
    if (this.#closing === null) this.#recount.within(COUNT_MS);
  }
}

/** The last contiguous rows. Of two rows with the same position, the later one wins. */
function lastRows(known: readonly Row[], places: Place): readonly Row[] {
  const byPlace = new Map(known.map((row) => [row.place, row]));
  const rows: Row[] = [];
  for (let place = places; rows.length < NEWEST_MAX; place -= 1) {
    const row = byPlace.get(place);
    if (row === undefined) break;
    rows.push(row);
  }
  return rows.reverse();
}
