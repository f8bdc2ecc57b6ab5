/**
 * One group's conversation as the window needs it: the newest rows, and the pending messages below them.
 * Rows come from the projection. A message stays in the pending list until its row exists, even if it is
 * already final, so that it never disappears from the screen.
 */
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import type {
  ConversationRows,
  DraftScope,
  ListNotice,
  RowsUpdate,
} from '../../../shared/ipc/contract.ts';
import type {
  Mention,
  MessageId,
  PeerKey,
  PersonKey,
  Seq,
  TopicId,
} from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import {
  type DecodedMessage,
  decodedMessageOf,
  type Payload,
  type PayloadOfKind,
} from '../../../shared/record/payload.ts';
import { pendingCallsIn, type PendingMessageRow } from '../../../shared/view/fold-pending.ts';
import { pendingJudge, type PendingMessage } from '../../../shared/view/pending-message.ts';
import { type TopicAssignments, topicOf } from '../../../shared/record/topic.ts';
import type { TopicState } from '../../../shared/topic-rights.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import { type ArrivalInfo, lateArrival } from '../../../shared/view/late-arrival.ts';
import type { PendingOrder } from '../../../shared/view/pending-order.ts';
import { passesFilter, type Row, type RowFilter, type RowIndex } from '../../../shared/view/row.ts';
import { type Clocks, correctedTimeOf } from '../../../shared/view/written-at.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { createGuard } from '../../util/guard.ts';
import type { ViewUpdate } from '../../view/view-messages.ts';
import type { ViewHandle, ViewClient, ViewOptions } from '../../view/view-client.ts';
import { NewestRows } from './newest-rows.ts';
import { PendingMessages } from './pending-messages.ts';
import { UnreadCounter, type UnreadCounterDeps } from './unread-counter.ts';

/** The empty state, before any row is loaded. */
export const NO_CONVERSATION_ROWS: ConversationRows = {
  rowGeneration: 0,
  seq: 0,
  rowCount: 0,
  protocolEventsAfter: null,
  rows: [],
};

/** A message as the group list shows it. */
export type MessageSummary = Pick<PendingMessage, 'author' | 'expiresAt' | 'writtenAt'> & {
  readonly text: string;
  readonly mentions?: readonly Mention[];
  readonly program?: string;
  /** Set for the line of a call, whose text depends on its reader. */
  readonly call?: PayloadOfKind<'call'> | undefined;
};

export interface ConversationDeps extends Omit<ViewOptions, 'onUpdate'>, UnreadCounterDeps {
  readonly views: Pick<ViewClient, 'open'>;
  readonly order: () => PendingOrder;
  readonly personOf: (device: PeerKey) => PersonKey;
  /** Whether the roster lets a message's author write it. Signatures of final entries are checked later, by the view. */
  readonly isPermitted: (message: Message) => boolean;
  readonly isAdmin: (person: PersonKey) => boolean;
  readonly topics: () => readonly TopicState[];
  readonly clocks: () => Clocks;
  readonly listener: ConversationListener;
}

export type ConversationListener = UnreadCounterDeps['listener'] & {
  readonly onRowsChanged: (update: RowsUpdate) => void;
  readonly onListNotice: (notice: ListNotice) => void;
};

/** The `rowGeneration` of the first conversation that the app opens. A generation identifies one numbering of the rows. */
export const FIRST_ROW_GENERATION = 1;

/** App-wide counter, so that every row generation has a unique id. */
let nextRowGeneration = FIRST_ROW_GENERATION;

export class Conversation {
  readonly unread: UnreadCounter;
  /** Called when the view may have further chat archives. */
  onArchivesChanged: () => void = () => undefined;
  readonly #deps: ConversationDeps;
  readonly #viewHandle: ViewHandle;
  readonly #pending: PendingMessages;
  #allTopics = NO_CONVERSATION_ROWS;
  #shown = NO_CONVERSATION_ROWS;
  readonly #caches = { allTopics: new NewestRows(), shown: new NewestRows() };
  /** What the view was last told to show. */
  #selected: { readonly topic: TopicId | null; readonly muted: readonly TopicId[] } = {
    topic: null,
    muted: [],
  };
  /** Topic assignments that arrived before their messages. */
  readonly #topicAssignments: TopicAssignments = {};
  /** See {@link RowsUpdate.caughtUpAt}. */
  #caughtUpAt: Seq = 0;
  #newest: Row | null = null;
  #newestArchive: RowIndex = 0;
  #judge = (message: PendingMessage): PendingMessage => message;
  #onProjected: () => void = () => undefined;
  #closing: Promise<void> | null = null;

  constructor(deps: ConversationDeps) {
    const { folder, origin, wasTruncated, onFailed, selfPerson, views } = deps;
    const guard = createGuard(onFailed);
    this.#deps = deps;
    this.#pending = new PendingMessages(deps.order);
    this.unread = new UnreadCounter(deps, {
      guard,
      pending: this.#pending,
      topic: () => this.#shown.topic,
      seq: () => this.#allTopics.seq,
      viewHandle: () => this.#viewHandle,
    });
    const onUpdate = (update: ViewUpdate): void => this.#onUpdate(update);
    const read: ViewOptions['read'] = async (from) => ({
      ...(await deps.read(from)),
      arrivals: this.#arrivalContext,
      unreadAfterSeq: this.unread.unreadAfterSeqIn(),
    });
    this.#viewHandle = views.open({
      folder,
      origin,
      wasTruncated,
      holes: deps.holes,
      selfPerson,
      read,
      onUpdate,
      onFailed,
    });
  }

  /**
   * Loads the messages that are already pending. Resolves when the newest rows are loaded, or the conversation is
   * closed.
   */
  async load(pending: readonly DecodedMessage[]): Promise<void> {
    const { commit } = this.#deps;
    for (const message of pending) this.#pending.set(this.#registerArrival(message));
    this.judgePending();
    this.unread.trackStored(pending);
    this.#viewHandle.commitTo(commit);
    this.#applyPendingDeletions(pending);
    while (this.#allTopics.seq < commit && this.#closing === null) {
      await new Promise<void>((resolve) => {
        this.#onProjected = resolve;
      });
    }
    await this.unread.recount();
  }

  /** Handles entries that have just become final, in log order. */
  addFinal(entries: readonly Entry[]): void {
    const unreadAfterSeq = this.unread.unreadAfterSeqIn();
    const { isPermitted, personOf } = this.#deps;
    for (const entry of entries) {
      // Match only message entries, because a malicious leader can give any other entry the id of a pending message.
      if (entry.kind !== 'message') continue;
      if (this.#pending.has(entry.id)) this.#pending.markFinal(entry.id, entry.seq);
      else if (entry.seq > unreadAfterSeq)
        this.#registerArrival(decodedMessageOf(entry, null, isPermitted, personOf));
    }
    const last = entries.at(-1);
    if (last === undefined) return;
    if (this.#deps.isBehind()) this.#caughtUpAt = last.seq;
    this.#viewHandle.commitTo(last.seq);
  }

  /**
   * Adds a pending message or updates its provisional position. Returns it ready for display; null if nothing changed.
   */
  addPending(incoming: DecodedMessage): PendingMessage | null {
    const existing = this.#pending.get(incoming.id);
    if (
      existing !== undefined &&
      existing.provisionalSeq === incoming.provisionalSeq &&
      existing.isDetached === incoming.isDetached
    )
      return null;
    const { isDetached: _, ...base } = existing ?? this.#registerLiveArrival(incoming);
    const arrived = { ...base, ...this.#withWrittenAt(incoming) };
    const message = existing === undefined ? this.#judge(arrived) : arrived;
    this.#pending.set(message);
    if (existing === undefined) {
      this.#applyPendingDeletions([message]);
      if (message.isRead === true) this.unread.markMessageRead(message);
    }
    this.unread.recountSoon();
    return message;
  }

  /** Replaces a pending message's content with its tombstone's. Returns the message for display; null if it is not pending. */
  erasePending(id: MessageId, payload: Payload): PendingMessage | null {
    const existing = this.#pending.get(id);
    if (existing === undefined || this.#pending.isFinal(id)) return null;
    const message = { ...existing, payload };
    this.#pending.set(message);
    this.unread.recountSoon();
    return message;
  }

  /** Call when the topics or the admins have changed. Returns the pending messages that this puts into a topic or takes out. */
  judgePending(): readonly PendingMessage[] {
    this.#judge = pendingJudge(this.pending, this.#deps.topics(), this.#deps.isAdmin);
    const changed = this.pending.flatMap((message) => {
      const judged = this.#judge(message);
      return judged === message ? [] : judged;
    });
    for (const message of changed) this.#pending.set(message);
    return changed;
  }

  /** Takes the messages that are due out of the rows. Returns the pending ones among them, for display. */
  expire(): readonly PendingMessage[] {
    this.#viewHandle.expire();
    const now = wallNow();
    return this.pending.flatMap(({ expiresAt = Infinity, id, payload }) => {
      const isGone = payload.kind === 'opaque' || (payload.kind === 'erased' && payload.isExpired);
      if (expiresAt > now || isGone === true) return [];
      const hasRow = ['text', 'erased', 'unknown'].includes(payload.kind);
      return (
        this.erasePending(id, hasRow ? { kind: 'erased', isExpired: true } : { kind: 'opaque' }) ??
        []
      );
    });
  }

  /** Builds the rows anew, after the content of final entries has changed. */
  reread(): void {
    this.#viewHandle.reread();
  }

  /** Applies authors' pending deletions to the view. They need no quorum: the log has already erased the content of their target messages. */
  #applyPendingDeletions(pending: readonly DecodedMessage[]): void {
    const deletions = pending.flatMap(({ author, payload }) =>
      payload.kind === 'deletion' && payload.asAdmin !== true ? [{ ...payload, author }] : [],
    );
    if (deletions.length > 0) this.#viewHandle.erase(deletions);
  }

  /** Corrects a newly seen message's time and assigns its topic. */
  #registerArrival(message: DecodedMessage): PendingMessage {
    const topic = topicOf(this.#topicAssignments, message, message.payload);
    const corrected = {
      ...this.#withWrittenAt(message),
      ...(topic !== undefined && { topic }),
    };
    this.unread.trackArrived(corrected);
    return corrected;
  }

  /** Like `#registerArrival`, for a message received since the group was opened: only then is its arrival time known. */
  #registerLiveArrival(message: DecodedMessage): PendingMessage {
    const { clocks, selfPerson } = this.#deps;
    const arrivedAt = message.author === selfPerson ? undefined : lateArrival(message, clocks());
    const arrived = this.#registerArrival(message);
    if (this.unread.isReplayOfShownMessage(arrived)) return { ...arrived, isRead: true };
    return arrivedAt === undefined || this.unread.isOldDetachedMessage(message.id)
      ? arrived
      : { ...arrived, arrivedAt };
  }

  get #arrivalContext(): ArrivalInfo {
    const shownWhilePending = this.#pending.finalIds.map(
      (id) => [id, this.#pending.get(id)?.arrivedAt] as const,
    );
    return {
      admissionSeq: this.unread.admissionSeq,
      selfPerson: this.#deps.selfPerson,
      shownWhilePending: new Map(shownWhilePending),
    };
  }

  #withWrittenAt(message: DecodedMessage): PendingMessage {
    return { ...message, writtenAt: correctedTimeOf(message, this.#deps.clocks()) };
  }

  /** The newest final rows, wherever they stand. */
  get allTopics(): ConversationRows {
    return this.#allTopics;
  }

  /** The newest final rows of the selected topic, or of the view of all topics. */
  get shown(): ConversationRows {
    return this.#shown;
  }

  /** The filter of a thread, of a topic, or of the view of all topics. */
  filterFor({ thread, topic }: DraftScope = {}): RowFilter {
    return thread === undefined ? (topic ?? { muted: this.#selected.muted }) : { thread };
  }

  /** Selects a topic, or all topics for null. Resolves when the change has been emitted. */
  async selectTopic(topic: TopicId | null): Promise<void> {
    const selected = { topic, muted: this.#deps.readState.topics().muted };
    if (topic === null && this.#shown.topic === undefined && isDeepEqual(selected, this.#selected))
      return;
    this.#selected = selected;
    await this.#viewHandle.query({ kind: 'show', ...selected });
  }

  /** Call when the muted topics may have changed. Resolves when the rows and the unread counts follow them. */
  async applyMutes(): Promise<void> {
    const { muted, topic } = this.#selected;
    if (!isDeepEqual(muted, this.#deps.readState.topics().muted)) await this.selectTopic(topic);
    await this.unread.recount();
  }

  /** The pending and detached messages, in the order in which they are shown. */
  get pending(): readonly PendingMessage[] {
    return this.#pending.folded.messages;
  }

  /** The rows of the pending messages. */
  get pendingRows(): readonly PendingMessageRow[] {
    return this.#pending.folded.rows;
  }

  /** The newest text message in the view of all topics with its edits applied, or call; null if there is none. */
  get newest(): MessageSummary | null {
    const { folded } = this.#pending;
    const text = folded.rows.findLast(
      (row) => row.kind === 'text' && passesFilter(this.filterFor(), row),
    );
    const call = pendingCallsIn(folded).at(-1);
    const row =
      (call && call.writtenAt >= (text?.writtenAt ?? 0) ? call : text) ??
      (this.#newest && rowAfter(this.#newest, folded.changes.get(this.#newest.id) ?? []));
    if (row?.kind === 'call') return { ...row, text: '', call: row };
    return row?.kind === 'text' ? { ...row, text: messageSummaryOf(row) } : null;
  }

  /** Queries the projection of the final rows. */
  get query(): ViewHandle['query'] {
    return this.#viewHandle.query;
  }

  get isClosed(): boolean {
    return this.#closing !== null;
  }

  /** Idempotent. No callback is called afterwards. */
  close(): Promise<void> {
    this.unread.close();
    this.#closing ??= this.#viewHandle.close();
    this.#onProjected();
    return this.#closing;
  }

  #onUpdate(update: ViewUpdate): void {
    const { leaderChange, newest, protocolEventsAfter, rowCount, seq } = update;
    const { filter, isRenumbered, isShifted, rows, skipped } = update.shown;
    const projected = this.#pending.removeUpTo(seq);
    for (const id of projected) this.unread.trackProjected(id);
    const rowGeneration = isRenumbered ? nextRowGeneration++ : this.#shown.rowGeneration;
    const common = { rowGeneration, seq, protocolEventsAfter, leaderChange };
    this.#allTopics = { ...common, rowCount, rows: this.#caches.allTopics.after(update) };
    this.#shown = {
      ...common,
      ...(typeof filter === 'string'
        ? { topic: filter, protocolEventsAfter: null }
        : filter.muted.length > 0 && filter),
      rowCount: update.shown.rowCount,
      rows: this.#caches.shown.after(update.shown),
    };
    if (newest?.id !== this.#newest?.id) this.unread.trackNewTexts();
    this.#newest = newest;
    const elsewhere = update.rows.filter((row) => !passesFilter(filter, row));
    this.#deps.listener.onRowsChanged({
      ...this.#shown,
      rows,
      skipped,
      projected,
      caughtUpAt: this.#caughtUpAt,
      unreadAfterSeq: this.unread.unreadAfterSeqIn(this.#shown.topic),
      ...(isShifted && { isShifted }),
      ...(update.shown.removed && { removed: update.shown.removed }),
      ...(elsewhere.length > 0 && { elsewhere }),
      ...(update.thread && { inThread: update.thread }),
    });
    for (const notice of update.listNotices) this.#deps.listener.onListNotice(notice);
    if (isRenumbered || update.newestArchive !== this.#newestArchive) this.onArchivesChanged();
    this.#newestArchive = update.newestArchive;
    this.unread.recountSoon();
    this.#onProjected();
  }
}
