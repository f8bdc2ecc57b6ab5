/**
 * One group's conversation as a window needs it at any moment: the newest rows, the messages that wait on top of them,
 * and what nobody has read here. The rows are the view's; until it has a message among them, that message waits, though
 * it may be final already: so it is on screen all the time.
 */
import type {
  ConversationView,
  ListTurn,
  RowsChange,
  Unread,
} from '../../../shared/ipc/contract.ts';
import type { MessageId, PersonKey, Seq, TopicId, WaitingMessage } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { type Arrivals, lateArrival } from '../../../shared/view/late-arrival.ts';
import {
  type Correction,
  foldWaiting,
  isCorrection,
  rowAfter,
  type WaitingRow,
} from '../../../shared/view/changes.ts';
import { isGone, type Place, type Row, UNREAD_MAX } from '../../../shared/view/row.ts';
import { type Clocks, writtenAt } from '../../../shared/view/written-at.ts';
import { lineOf } from '../../../shared/view/row-text.ts';
import { waitingOf } from '../../../shared/record/payload.ts';
import { type Filings, topicOf } from '../../../shared/record/topic.ts';
import type { TopicChange, ViewChange } from '../view/view-messages.ts';
import type { View, ViewOptions, Views } from '../view/views.ts';
import type { Timer } from '../platform/runtime.ts';

/** Rows kept: a few screens, so that opening a window needs no second question. */
const NEWEST_MAX = 200;
/** While this peer catches up, a message counts as missed if it was said this long ago, milliseconds. */
const MISSED_MS = 60_000;
/** New messages are counted after this time, milliseconds, so that many are counted at once. */
const COUNT_MS = 50;

/** Before anything is known of a conversation. */
export const NOTHING_SAID: ConversationView = {
  numbering: 0,
  seq: 0,
  places: 0,
  end: null,
  rows: [],
};

/** A text, as the list of groups and notifications show it. */
export type Line = Pick<WaitingMessage, 'author' | 'sentAt'> & { readonly text: string };

/** Something new. */
export interface Heard extends Line {
  readonly message: MessageId;
  /** It mentions the reader, or answers what they have said. */
  readonly isCall: boolean;
  /** It was said while this peer was away or cut off. */
  readonly isMissed: boolean;
  /** The window shows another topic of the group. */
  readonly isAside: boolean;
}

/** The topics of a group, and what this user has done with them. */
export interface TopicReading {
  readonly topics: readonly TopicId[];
  /** How far topics were read by themselves. */
  readonly readIn: Readonly<Record<TopicId, Seq>>;
  readonly muted: readonly TopicId[];
}

/** What a conversation needs of its group, beside what its view needs. */
export interface ConversationOptions extends Omit<ViewOptions, 'onChange'> {
  readonly views: Pick<Views, 'open'>;
  /** The commit mark when the group was opened. */
  readonly commit: Seq;
  /** The last number that a person has seen here; null if nobody ever looked. */
  readonly readTo: Seq | null;
  /** The number with which this app's user came into the group; null until that is final. */
  readonly joined: () => Seq | null;
  /** Whether others may have final messages that this peer lacks. */
  readonly isBehind: () => boolean;
  /** The clocks of authors. */
  readonly clocks: () => Clocks;
  readonly changed: (change: RowsChange) => void;
  /** The newest text or the number of unread messages may have changed. */
  readonly counted: () => void;
  /** Somebody else has said something that nobody has read. Told once, when it appears. */
  readonly heard: (heard: Heard) => void;
  readonly turned: (turn: ListTurn) => void;
  readonly reading: () => TopicReading;
  readonly isAdmin: (who: PersonKey) => boolean;
  /** Somebody else has changed or deleted a message, or an admin has hidden one. */
  readonly corrected: (correction: Correction) => void;
}

/** Counts the numberings of rows in this app, so that no two are confused. */
let numberings = 0;

function newNumbering(): number {
  numberings += 1;
  return numberings;
}

/** The conversation of one open group. */
export class Conversation {
  readonly #options: ConversationOptions;
  readonly #view: View;
  readonly #waiting = new Map<MessageId, WaitingMessage>();
  /** Numbers of messages that are final, but have no row yet. */
  readonly #settling = new Map<MessageId, Seq>();
  #now = NOTHING_SAID;
  /** The topic that the window shows; null while it shows everything. */
  #topic: ConversationView | null = null;
  /** The topics of messages that have not come yet. */
  readonly #filings: Filings = {};
  /** See {@link RowsChange.missedTo}. */
  #missedTo: Seq = 0;
  #newest: Row | null = null;
  #readTo: Seq;
  /** Null until it is known. */
  #joined: Seq | null = null;
  /** Messages that waited when a person looked last. They are no news when they get their numbers. */
  #readWaiting: ReadonlySet<MessageId> = new Set();
  #hasLooked: boolean;
  #unread: Unread = { count: 0, first: null, calls: 0 };
  /** The same in the topic that is shown, and the counts of all topics. */
  #unreadInTopic: Unread | null = null;
  #unreadIn: Readonly<Record<TopicId, number>> = {};
  /** The waiting messages that call the reader. */
  readonly #calls = new Set<MessageId>();
  /** Messages that were deleted while this is open, and who has done it. It counts only if they are the author. */
  readonly #deleted = new Map<MessageId, PersonKey>();
  /** Messages that an admin has hidden while this is open. */
  readonly #hidden = new Set<MessageId>();
  #timer: Timer | null = null;
  #onRead: () => void = () => undefined;
  #closing: Promise<void> | null = null;

  constructor(options: ConversationOptions) {
    const { commit, folder, group, isCut, onFailed, readTo, self, views } = options;
    this.#options = options;
    this.#readTo = readTo ?? commit;
    this.#hasLooked = readTo !== null;
    const onChange = (change: ViewChange): void => this.#onChange(change);
    const read: ViewOptions['read'] = async (from) => ({
      ...(await options.read(from)),
      arrivals: this.#arrivals,
    });
    this.#view = views.open({ folder, group, isCut, self, read, onChange, onFailed });
  }

  /**
   * Takes the messages that wait already. Resolves when the newest rows are there, or when the conversation is
   * closed.
   */
  async begin(waiting: readonly WaitingMessage[]): Promise<void> {
    const { commit } = this.#options;
    for (const message of waiting) this.#waiting.set(message.id, this.#arrived(message));
    this.#view.final(commit);
    this.#erase(waiting);
    while (this.#now.seq < commit && this.#closing === null) {
      await new Promise<void>((resolve) => {
        this.#onRead = resolve;
      });
    }
    await this.count();
  }

  /** Takes entries that have just become final, in order. */
  addFinal(entries: readonly Entry[]): void {
    const joined = this.#findJoined();
    for (const entry of entries) {
      // A leader whose program lies can give its other entries the ids of messages that wait.
      if (entry.kind !== 'message') continue;
      if (this.#waiting.has(entry.id)) this.#settling.set(entry.id, entry.seq);
      else if (entry.seq > joined) this.#hear(this.#arrived(waitingOf(entry, null, () => true)));
    }
    const last = entries.at(-1);
    if (last === undefined) return;
    if (this.#options.isBehind()) this.#missedTo = last.seq;
    this.#view.final(last.seq);
  }

  /** Notes a waiting message, or its new place. Returns it as people see it; null if nothing about it is new. */
  addWaiting(heard: WaitingMessage): WaitingMessage | null {
    const known = this.#waiting.get(heard.id);
    if (known !== undefined && known.n === heard.n) return null;
    const message =
      known === undefined ? this.#arrivedNow(heard) : { ...known, ...this.#rightly(heard) };
    this.#waiting.set(message.id, message);
    if (known === undefined) {
      this.#erase([message]);
      this.#hear(message);
    }
    this.#countSoon();
    return message;
  }

  /** Deletions need no quorum: the log has dropped their texts already, and the view follows. */
  #erase(waiting: readonly WaitingMessage[]): void {
    const deletions = waiting.flatMap(({ author, said }) =>
      said.kind === 'deletion' ? [{ ...said, author }] : [],
    );
    if (deletions.length > 0) this.#view.erase(deletions);
  }

  /** Takes a message when it is seen first, and gives it its topic. */
  #arrived(message: WaitingMessage): WaitingMessage {
    const { said } = message;
    const topic = topicOf(this.#filings, message, said.kind === 'filing' ? said.topic : null);
    return { ...this.#rightly(message), ...(topic !== undefined && { topic }) };
  }

  /** The same for a message that was not waiting when the group was opened: only then it is known when it has come. */
  #arrivedNow(message: WaitingMessage): WaitingMessage {
    const { clocks, self } = this.#options;
    const arrivedAt = message.author === self ? undefined : lateArrival(message, clocks());
    return { ...this.#arrived(message), ...(arrivedAt !== undefined && { arrivedAt }) };
  }

  get #arrivals(): Arrivals {
    const waited = [...this.#settling.keys()].map(
      (id) => [id, this.#waiting.get(id)?.arrivedAt] as const,
    );
    return { joined: this.#findJoined(), self: this.#options.self, waited: new Map(waited) };
  }

  /** With the time at which it was written by a right clock. */
  #rightly(message: WaitingMessage): WaitingMessage {
    return { ...message, sentAt: writtenAt(message, this.#options.clocks()) };
  }

  /** The end of the final part, with its newest rows. */
  get now(): ConversationView {
    return this.#now;
  }

  /** The same as the window shows it: everything, or one topic. */
  get shown(): ConversationView {
    return this.#topic ?? this.#now;
  }

  /** From now on the window gets only the rows of this topic, or with null all. Resolves when it has been told. */
  async show(topic: TopicId | null): Promise<void> {
    if (topic !== null || this.#topic !== null) await this.#view.ask({ kind: 'show', topic });
  }

  /** First the messages with a provisional place, in that order, then the rest by age. */
  get waiting(): readonly WaitingMessage[] {
    const place = ({ n }: WaitingMessage): number => n ?? Number.MAX_SAFE_INTEGER;
    return [...this.#waiting.values()].sort((a, b) => place(a) - place(b) || a.sentAt - b.sentAt);
  }

  /** Final messages among the shown ones that nobody has seen; null before anybody has looked at this group here. */
  get unread(): Unread | null {
    return this.#hasLooked ? (this.#unreadInTopic ?? this.#unread) : null;
  }

  /** How many messages of others nobody has seen, final or not, and how many of these call the reader. */
  get unreadCount(): Pick<Unread, 'count' | 'calls'> {
    const { muted } = this.#options.reading();
    const waiting = this.#unreadWaiting.filter(
      ({ id, topic = '' }) => !muted.includes(topic) || this.#calls.has(id),
    );
    const calls = waiting.filter(({ id }) => this.#calls.has(id));
    const { count, calls: finalCalls } = this.#unread;
    return { count: count + waiting.length, calls: finalCalls + calls.length };
  }

  /** How many messages of others nobody has seen in each topic that has any, final or not. */
  get unreadIn(): Readonly<Record<TopicId, number>> {
    const counts = { ...this.#unreadIn };
    for (const { topic } of this.#unreadWaiting)
      if (topic !== undefined) counts[topic] = (counts[topic] ?? 0) + 1;
    return counts;
  }

  get #unreadWaiting(): readonly WaitingRow[] {
    const { self } = this.#options;
    return foldWaiting(this.waiting).rows.filter(
      (row) => !isGone(row) && row.author !== self && !this.#readWaiting.has(row.id),
    );
  }

  /** The newest text, as it reads now; null without any. */
  get newest(): Line | null {
    const { changes, rows } = foldWaiting(this.waiting);
    const last = rows.findLast(({ kind }) => kind === 'text');
    if (last?.kind === 'text') return { ...last, text: lineOf(last) };
    const row = this.#newest && rowAfter(this.#newest, changes.get(this.#newest.id) ?? []);
    return row?.kind === 'text' ? { ...row, text: lineOf(row) } : null;
  }

  /** Answers about the final rows. */
  get ask(): View['ask'] {
    return this.#view.ask;
  }

  /** Somebody has seen everything up to this number, and all that waits. */
  markRead(seq: Seq): void {
    this.#hasLooked = true;
    this.#readTo = Math.max(this.#readTo, seq);
    this.#readWaiting = new Set(this.#waiting.keys());
    this.#countSoon();
  }

  /** Somebody has seen the messages that wait in a topic. The group keeps how far they have read its final ones. */
  markReadIn(topic: TopicId): void {
    const read = this.waiting.filter((message) => message.topic === topic).map(({ id }) => id);
    // Those that were read earlier may be final by now, in a topic that nobody has looked at since.
    this.#readWaiting = new Set([...[...this.#readWaiting].slice(-UNREAD_MAX), ...read]);
    this.#countSoon();
  }

  /** Resolves when {@link unread} is right. */
  async count(): Promise<void> {
    const { ask } = this.#view;
    const { topics, ...reading } = this.#options.reading();
    const after = Math.max(this.#readTo, this.#findJoined());
    const question = {
      after,
      self: this.#options.self,
      except: [...this.#readWaiting],
      ...reading,
    };
    const topic = this.#topic?.topic;
    [this.#unread, this.#unreadInTopic, this.#unreadIn] = await Promise.all([
      ask({ kind: 'unread', ...question }),
      topic === undefined ? null : ask({ kind: 'unread', ...question, topic }),
      topics.length === 0 ? {} : ask({ kind: 'unread-in', ...question, topics }),
    ]);
    if (this.#closing === null) this.#options.counted();
  }

  /** Idempotent; nothing is told after it. */
  close(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#closing ??= this.#view.close();
    this.#onRead();
    return this.#closing;
  }

  /** Everything up to this number was said before this app's user came. It is history, not news. */
  #findJoined(): Seq {
    this.#joined ??= this.#options.joined();
    return this.#joined ?? Number.MAX_SAFE_INTEGER;
  }

  /** Tells what somebody else has said, changed, deleted or hidden. */
  #hear(message: WaitingMessage): void {
    if (message.author === this.#options.self) return;
    const { changes, rows } = foldWaiting([message]);
    for (const change of [...changes.values()].flat()) {
      if (!isCorrection(change)) continue;
      if (change.kind === 'hiding') {
        // What is final comes here without a look at who may do that.
        if (!this.#options.isAdmin(change.author)) continue;
        if (change.isHidden) this.#hidden.add(change.message);
        else this.#hidden.delete(change.message);
      }
      if (change.kind === 'deletion') this.#deleted.set(change.message, change.author);
      this.#options.corrected(change);
    }
    for (const row of rows) if (row.kind === 'text') void this.#hearText(row);
  }

  async #hearText(row: WaitingRow & { readonly kind: 'text' }): Promise<void> {
    const { author, id: message, isUnsigned, mentions = [], re, sentAt } = row;
    const { isBehind, self } = this.#options;
    // The time alone says little, because the author's clock may be slow.
    const isMissed = isBehind() && Date.now() - sentAt > MISSED_MS;
    let isCall = isUnsigned !== true && mentions.some(({ who }) => who === null || who === self);
    // The message that it answers may stand far up.
    if (!isCall && re !== undefined) isCall = (await this.#authorOf(re)) === self;
    const isTakenBack = this.#deleted.get(message) === author || this.#hidden.has(message);
    const isMuted = !isCall && this.#options.reading().muted.includes(row.topic ?? '');
    if (this.#closing !== null || isTakenBack || isMuted) return;
    if (isCall && this.#waiting.has(message)) {
      this.#calls.add(message);
      this.#options.counted();
    }
    const text = lineOf(row);
    const isAside = this.#topic !== null && this.#topic.topic !== row.topic;
    this.#options.heard({ author, message, sentAt, text, isCall, isMissed, isAside });
  }

  async #authorOf(id: MessageId): Promise<PersonKey | null> {
    const known = this.#waiting.get(id) ?? (await this.#view.ask({ kind: 'find', ids: [id] }))[0];
    return known?.author ?? null;
  }

  #onChange({ end, isFresh, newest, places, rows, seq, shown, skipped, turns }: ViewChange): void {
    const settled = [...this.#settling].flatMap(([id, at]) => (at <= seq ? [id] : []));
    for (const id of settled) {
      this.#settling.delete(id);
      this.#waiting.delete(id);
      this.#calls.delete(id);
    }
    // A window that comes back from a topic has none of these rows.
    const isNew = isFresh || (shown === null && this.#topic !== null);
    const numbering = isNew ? newNumbering() : this.#now.numbering;
    const known = isFresh ? rows : [...this.#now.rows, ...rows];
    this.#now = { numbering, seq, places, end, rows: lastRows(known, places) };
    this.#newest = newest;
    if (shown === null) this.#topic = null;
    const told = shown === null ? { ...this.#now, rows, skipped } : this.#onTopicChange(shown, seq);
    this.#options.changed({ ...told, settled, missedTo: this.#missedTo });
    for (const turn of turns) this.#options.turned(turn);
    this.#countSoon();
    this.#onRead();
  }

  /** Gives what the window is told of it. */
  #onTopicChange(change: TopicChange, seq: Seq): Omit<RowsChange, 'missedTo' | 'settled'> {
    const { isFresh, isShifted, places, rows, skipped, topic } = change;
    const before = isFresh ? null : this.#topic;
    const known = before === null || isShifted ? rows : [...before.rows, ...rows];
    const numbering = before?.numbering ?? newNumbering();
    this.#topic = { numbering, topic, seq, places, end: null, rows: lastRows(known, places) };
    return { ...this.#topic, rows, skipped, ...(isShifted && { isShifted }) };
  }

  #countSoon(): void {
    if (this.#closing !== null) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      void this.count();
    }, COUNT_MS);
  }
}

/** The rows at the end, without a gap. If two have one place, the later one counts. */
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
