/**
 * The view: a projection of one group's log into the rows of its conversation, in a database of its own. The log has all of it but some
 * times (carried-times.ts), so a missing, corrupt or outdated file is rebuilt. This class owns the fold's state, the transactions and
 * the queries; row-writer.ts writes the rows. The projector calls `commit` when idle, and resumes from there after a crash.
 */
import { sql, type SqlDatabase } from '#platform/sql';
import { titleOfOccurrence } from '../../shared/i18n/event-text.ts';
import type { MessageId, PersonKey, Seq, TopicId } from '../../shared/model.ts';
import type { Entry, Message } from '../../shared/protocol/types.ts';
import type { CalendarEvent } from '../../shared/record/schedule.ts';
import { isControlRecord, isAmendment } from '../../shared/record/record.ts';
import { type Deletion, rowAfter } from '../../shared/view/changes.ts';
import { announcedChangeOf, isCurrentList } from '../../shared/view/events.ts';
import { rowHiddenBy } from '../../shared/view/fold-pending.ts';
import {
  EMPTY_FOLD_STATE,
  foldEntries,
  NO_RULINGS,
  type FoldState,
} from '../../shared/view/fold.ts';
import type {
  SearchResult,
  ListNotice,
  ListVersion,
  MessageDetails,
  SkippedRows,
} from '../../shared/view/query-results.ts';
import {
  isMessageRow,
  isThreadFilter,
  type RowFilter,
  type RowIndex,
  type ProtocolSummary,
  type Row,
  type TopicFilter,
} from '../../shared/view/row.ts';
import { searchableTextOf, matchSearchTerms, parseSearch } from '../../shared/view/search-text.ts';
import { listNotificationFor } from '../../shared/view/seats.ts';
import { bytesOfHex, hexOf } from '../util/bytes.ts';
import { RecordVerifier } from '../peer/record/verification.ts';
import { wallNow } from '../util/clock.ts';
import { ArchiveIndex, type ArchiveSlice, type SliceOutcome } from './archive-index.ts';
import { type CarriedTimes, carriedTimesIn, type TimesLookup } from './carried-times.ts';
import { ChangesTable } from './changes-table.ts';
import { ExpiriesTable } from './expiries-table.ts';
import { HiddenTable } from './hidden-table.ts';
import { ListsTable, type Steps } from './lists-table.ts';
import { MentionsTable } from './mentions-table.ts';
import { NewsQueries } from './news-queries.ts';
import { OpenLists } from './open-lists.ts';
import { PlaceUnreadCounts } from './place-unread.ts';
import { ProofsTable } from './proofs-table.ts';
import { RowWriter, type CommitTiming, type Tables } from './row-writer.ts';
import { SearchIndex } from './search/search-index.ts';
import { type JumpTarget, parseJumpTarget } from './search/search-query.ts';
import {
  CALL_ROW,
  CAN_BE_UNREAD,
  COLUMNS,
  HIDDEN_ROW,
  idBytes,
  isWrittenBy,
  keyBytes,
  TEXT_ROW,
  IS_LIST,
  type StoredRow,
  rowOf,
} from './stored-row.ts';
import { ThreadsIndex } from './threads-index.ts';
import { countedFor, TopicsTable } from './topics-table.ts';
import { UnreadRows } from './unread.ts';
import {
  createViewSchema,
  openViewFile,
  stateAsStored,
  type StoredFoldState,
} from './view-file.ts';
import type { ViewSearchQuery, UnreadQuery } from './view-messages.ts';
import type { LeaderChange } from '../../shared/view/leader-change.ts';
import { listAt, pickedListsOf } from '../../shared/view/series.ts';
import type { SeqRange } from '../../shared/util/seq-ranges.ts';

/** Highlights per search hit: the result list shows only a few lines of each. */
const MARKS_MAX = 150;

/** A transaction is committed after this many rows, even if more are coming. */
const TRANSACTION_ROWS = 20_000;

export class ViewDatabase {
  readonly archives: ArchiveIndex;
  readonly news: NewsQueries;
  readonly #db: SqlDatabase;
  readonly #sql: ReturnType<typeof prepare>;
  readonly #signatures: RecordVerifier;
  readonly #tables: Tables;
  readonly #unread: UnreadRows;
  readonly #counts: PlaceUnreadCounts;
  readonly #openLists = new OpenLists((rowIndex) =>
    this.#read(this.#sql.list.get(rowIndex) as StoredRow, this.seq, 'without-picks'),
  );
  readonly #writer: RowWriter;
  readonly #carried: CarriedTimes | null;
  #state: StoredFoldState;
  /** The event of the notice that was read last, so that a run of notices folds its steps once. */
  #announced: { readonly key: string; readonly event: CalendarEvent | undefined } | null = null;
  /** Rows written in the open transaction. */
  #written = 0;

  private constructor(db: SqlDatabase, state: StoredFoldState, carriedTimesOf?: TimesLookup) {
    this.#db = db;
    this.#sql = prepare(db);
    this.#signatures = new RecordVerifier(bytesOfHex(state.group));
    this.#tables = {
      changes: new ChangesTable(db),
      expiries: new ExpiriesTable(db),
      hidden: new HiddenTable(db),
      lists: new ListsTable(db),
      proofs: new ProofsTable(db, this.#signatures),
      mentions: new MentionsTable(db),
      threads: new ThreadsIndex(db),
      topics: new TopicsTable(db),
      search: new SearchIndex(db, () => this.#state.indexed),
    };
    this.#unread = new UnreadRows(db, (seq) => this.rowIndexOf(seq), this.#tables.search);
    this.#counts = new PlaceUnreadCounts(db, this.#unread, this.#tables.topics);
    this.archives = new ArchiveIndex(db);
    this.news = new NewsQueries(this, this.#tables, this.#unread, this.#counts);
    this.#carried = carriedTimesIn(db);
    this.#writer = new RowWriter(db, this.#tables, carriedTimesOf ?? this.#carried?.take);
    this.#state = state;
  }

  /** Opens or creates the view of a data folder. Throws the errors of SQLite and the file system. */
  static open(folder: string, origin: Uint8Array, startsOver = false): ViewDatabase {
    return openViewFile(
      folder,
      hexOf(origin),
      startsOver,
      (db, state) => new ViewDatabase(db, state),
    );
  }

  /** A view in memory that continues the fold from `state`. It shows the times that `onDisk` carries. */
  static inMemory(origin: Uint8Array, state: FoldState, onDisk?: ViewDatabase): ViewDatabase {
    const db = sql.openTemporary('memory');
    return new ViewDatabase(
      db,
      createViewSchema(db, hexOf(origin), state),
      onDisk && onDisk.#carried?.peek,
    );
  }

  /** A temporary view that may be larger than memory. */
  static temporary(origin: Uint8Array): ViewDatabase {
    const db = sql.openTemporary('disk');
    return new ViewDatabase(db, createViewSchema(db, hexOf(origin), EMPTY_FOLD_STATE));
  }

  /** Seq of the last applied entry. */
  get seq(): Seq {
    return this.#state.view.seq;
  }

  /** The index of the last row; 0 without any. */
  get rowCount(): RowIndex {
    return this.#state.view.rowCount;
  }

  /** The number of rows that are not in the search index yet. */
  get unindexed(): number {
    return this.rowCount - this.#state.indexed;
  }

  get holes(): readonly SeqRange[] {
    return this.#state.view.holes ?? [];
  }

  get leaderChange(): LeaderChange | undefined {
    return this.#state.view.leaderChange;
  }

  /** Elections and voter-set changes since the last row. */
  get protocolEventsAfter(): ProtocolSummary | null {
    return this.#state.view.protocolEventsAfter;
  }

  /**
   * Applies new entries. The batch starts with the last applied entry again, whose hash proves that the history is the
   * same; if it differs, returns `diverged`. Otherwise returns the indexes of modified older rows.
   */
  applyEntries(
    entries: readonly Entry[],
    timing: CommitTiming,
    rulings = NO_RULINGS,
  ): readonly RowIndex[] | 'diverged' {
    const { hash, view } = this.#state;
    const [first] = entries;
    if (first?.seq === view.seq && hash !== '' && hexOf(first.hash) !== hash) return 'diverged';
    const added = first?.seq === view.seq ? entries.slice(1) : entries;
    const last = added.at(-1);
    if (last === undefined) return [];
    // The signature of a text is verified later (proofs-table.ts).
    const hasValidSignature = (message: Message): boolean =>
      !(isControlRecord(message.body) || isAmendment(message.body)) ||
      this.#signatures.isSignedByAuthor(message);
    const { updates, state } = foldEntries(view, added, hasValidSignature, rulings);
    this.#begin();
    const changed = this.#writer.apply(
      updates,
      (seq) => added[seq - view.seq - 1] as Entry,
      timing,
    );
    this.#tables.hidden.applyAfter(view.rowCount);
    this.#tables.search.flush();
    this.#tables.search.addDaysAfter(view.rowCount);
    this.archives.addRowsAfter(view.rowCount);
    this.#state = { ...this.#state, view: state, hash: hexOf(last.hash) };
    this.#countWritten(updates.length);
    const modified = [...changed].filter((rowIndex) => rowIndex <= view.rowCount);
    this.#invalidateCaches(modified, view.rowCount);
    return modified;
  }

  /** Applies deletions that are not final yet. Returns the indexes of the modified rows. */
  erase(deletions: readonly Deletion[]): readonly RowIndex[] {
    this.#begin();
    return this.#afterErasing(this.#writer.erase(deletions));
  }

  /** The number of messages that are due, up to `limit`. */
  countExpired(now: number, limit: number): number {
    return this.#tables.expiries.countDue(now, limit);
  }

  /** Erases the messages that are due. Returns the indexes of the modified rows. */
  expire(now: number): readonly RowIndex[] {
    if (this.countExpired(now, 1) === 0) return [];
    this.#begin();
    return this.#afterErasing(this.#writer.expire(now));
  }

  #afterErasing(rowIndexes: readonly RowIndex[]): readonly RowIndex[] {
    this.#tables.search.flush();
    this.#invalidateCaches(rowIndexes, this.rowCount);
    return [...new Set(rowIndexes)];
  }

  /** Adds up to `limit` more rows to the search index. False if none were left. */
  index(limit: number): boolean {
    const { indexed } = this.#state;
    const to = Math.min(indexed + limit, this.rowCount);
    if (to === indexed) return false;
    this.#begin();
    this.#tables.search.addRows(indexed + 1, to);
    this.#state = { ...this.#state, indexed: to };
    this.#countWritten(to - indexed);
    return true;
  }

  indexArchive(slice: ArchiveSlice): SliceOutcome {
    this.#begin();
    return this.archives.add(slice);
  }

  /** Does one step of removing deleted archives from the disk. False if none was left. */
  purgeArchives(): boolean {
    if (!this.archives.mustPurge) return false;
    this.#begin();
    if (this.archives.purge()) this.#writer.hasErased = true;
    this.commit();
    return true;
  }

  /** Verifies the signatures of up to `limit` more texts, which frees the space of their proofs. False if none were left. */
  verify(limit: number): boolean {
    const first = this.#tables.proofs.first();
    if (first === null) return false;
    this.#begin();
    this.#tables.proofs.verify(first, first + limit - 1);
    this.#countWritten(limit);
    return true;
  }

  /** Commits the open transaction, if any, together with the fold's state. */
  commit(): void {
    if (!this.#db.inTransaction) return;
    this.#sql.saveState.run(JSON.stringify(stateAsStored(this.#state)));
    this.#sql.commit.run();
    this.#written = 0;
    if (!this.#writer.hasErased) return;
    // Otherwise the erased text would stay in the WAL until that part is overwritten.
    this.#writer.hasErased = false;
    this.#db.pragma('wal_checkpoint(TRUNCATE)');
  }

  /** Up to `limit` rows from a row index on. */
  rows(from: RowIndex, limit: number): Row[] {
    const found = this.#sql.read.all(from, from + limit - 1) as StoredRow[];
    return found.map((stored) => this.#read(stored));
  }

  /** Those of these rows that their last move took out of the filter. */
  rowsThatLeft(filter: TopicFilter, rowIndexes: readonly RowIndex[]): readonly RowIndex[] {
    return rowIndexes.filter((rowIndex) => this.#tables.topics.hasLeft(filter, rowIndex));
  }

  /** The index of the first row at or after this seq; one past the last row if there is none. */
  rowIndexOf(seq: Seq): RowIndex {
    // A binary search. No row has a lower seq than its row index.
    let low = 1;
    let high = Math.min(this.rowCount + 1, seq);
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((this.#sql.seqAt.get(middle) as Seq) < seq) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The newest chat message or call in the view of all topics; null if there is none. */
  newest(filter: Exclude<TopicFilter, TopicId>): Row | null {
    const count = this.countIn(filter);
    const range = { from: Math.max(1, count), limit: 1 };
    const [last = 0] =
      count === this.rowCount
        ? [count]
        : this.#tables.topics.rowIndexesFrom(filter, range, this.rowCount);
    const stored = this.#sql.newest.get({ last, ...parametersOf(filter) }) as StoredRow | undefined;
    return stored === undefined ? null : this.#read(stored);
  }

  /** Counts the messages by others strictly between two row indexes. With a filter, `first` is a position within it. */
  messagesBetween(
    range: { readonly after: RowIndex; readonly before: RowIndex },
    selfPerson: PersonKey,
    filter?: TopicFilter,
  ): SkippedRows | null {
    const parameters = { ...range, ...parametersOf(filter), self: keyBytes(selfPerson) };
    const [count, first] = this.#sql.between.get(parameters) as [number, RowIndex | null];
    if (first === null) return null;
    return { count, first: filter === undefined ? first : this.countIn(filter, first) + 1 };
  }

  /** The counts of those of these topics that have unread messages. */
  unreadIn(topics: readonly TopicId[], request: UnreadQuery): Record<TopicId, number> {
    const unread = this.#counts.of(request);
    const counts = topics.map((topic) => [topic, unread.get(topic)?.count ?? 0] as const);
    return Object.fromEntries(counts.filter(([, count]) => count > 0));
  }

  /** Up to `limit` rows of a filter from a position on. Their `rowIndex` is their position there. */
  rowsIn(filter: RowFilter | undefined, from: RowIndex, limit: number): Row[] {
    if (filter === undefined || this.countIn(filter) === this.rowCount)
      return this.rows(from, limit);
    const rowIndexes = isThreadFilter(filter)
      ? this.#tables.threads.rowIndexesFrom(filter, from, limit)
      : this.#tables.topics.rowIndexesFrom(filter, { from, limit }, this.rowCount);
    // A thread's first message may have become final after its answers.
    const rows = [...this.rowsAt(rowIndexes.slice(0, 1)), ...this.rowsAt(rowIndexes.slice(1))];
    return rows.map((row, i) => this.atPosition(filter, row, from + i));
  }

  /** A row as a filter shows it. Only the view of all topics has protocol events. */
  atPosition(filter: RowFilter, row: Row, rowIndex: RowIndex): Row {
    const hasEvents = typeof filter !== 'string' && !isThreadFilter(filter);
    return { ...row, rowIndex, ...(!hasEvents && { protocolEventsBefore: null }) };
  }

  rowsAt(rowIndexes: readonly RowIndex[]): Row[] {
    const found = this.#sql.readAt.all(JSON.stringify(rowIndexes)) as StoredRow[];
    return found.map((stored) => this.#read(stored));
  }

  /** The number of a filter's rows before a row index; by default, all of them. */
  countIn(filter: RowFilter, before: RowIndex = this.rowCount + 1): number {
    const { threads, topics } = this.#tables;
    return isThreadFilter(filter)
      ? threads.countBefore(filter, before)
      : topics.countBefore(filter, before);
  }

  /** A value that changes whenever the positions of this filter's rows may have changed. */
  shiftsIn(filter: RowFilter): number | string {
    const { threads, topics } = this.#tables;
    return isThreadFilter(filter) ? threads.shiftsIn(filter) : topics.shiftsIn(filter);
  }

  newestByAuthor(upTo: Seq): Record<PersonKey, MessageId> {
    return this.#unread.newestByAuthor(upTo);
  }

  /** The newest open lists and coming events, the newest first. */
  openLists(limit: number): ListVersion[] {
    return this.#openLists.among(this.#tables.lists.rowIndexes(), limit, wallNow());
  }

  /** Notifications for `selfPerson` about the lists at these row indexes, from their changes after seq `since`. */
  listNoticesFor(selfPerson: PersonKey, rowIndexes: readonly RowIndex[], since: Seq): ListNotice[] {
    return rowIndexes.flatMap((rowIndex) => {
      const stored = this.#sql.list.get(rowIndex) as StoredRow | undefined;
      if (stored === undefined) return [];
      const before = this.#read(stored, since);
      const now = this.#read(stored);
      if (before.kind !== 'text' || now.kind !== 'text' || !before.list || !now.list) return [];
      const earlier = before.list;
      return pickedListsOf(now.list).flatMap((list) => {
        const occurrence = list.event?.occurrence;
        const was = listAt(earlier, occurrence);
        if (was === null || (occurrence !== undefined && !isCurrentList(list, wallNow())))
          return [];
        const event = listNotificationFor(selfPerson, now.author, { before: was, now: list });
        if (event === null) return [];
        return [
          { message: now.id, seq: now.seq, question: titleOfOccurrence(now.text, list), event },
        ];
      });
    });
  }

  /** Rows of messages by their ids; nothing for those that are not final. */
  find(ids: readonly MessageId[]): Row[] {
    return ids.flatMap((id) => {
      const stored = this.#sql.find.get(idBytes(id)) as StoredRow | undefined;
      return stored === undefined ? [] : [this.#read(stored)];
    });
  }

  /** Null for a message that is not final. */
  details(id: MessageId): MessageDetails | null {
    const finalAt = this.#sql.finalAt.get(idBytes(id)) as number | null | undefined;
    return finalAt === undefined ? null : { finalAt, versions: this.#tables.changes.versions(id) };
  }

  /** The matching messages, newest first. A date yields only the row that it jumps to. A seq's row precedes the texts that name that number. */
  search(request: ViewSearchQuery): SearchResult {
    const { before, pendingHidings = new Map(), limit, names = [], topics = [], query } = request;
    const target = parseJumpTarget(query);
    const targets = target === null ? [] : this.rows(this.#rowIndexOfTarget(target), 1);
    const jumps = (before === null ? targets : []).map((row) => ({
      row: rowHiddenBy(pendingHidings, row),
      marks: [],
    }));
    if (target?.kind === 'day') return { hits: jumps, isComplete: true };
    const wanted = parseSearch(query);
    const peopleInLog = Object.entries(this.#state.view.people);
    const people = new Map([
      ...peopleInLog.map(([key, { name }]) => [key, name] as const),
      ...names,
    ]);
    const hidden = [...pendingHidings.keys()].flatMap(
      (id) => this.#writer.rowIndexOfMessage(idBytes(id)) ?? [],
    );
    const found = this.#tables.search.find(wanted, {
      people,
      topics,
      hidden: [...hidden, ...targets.map(({ rowIndex }) => rowIndex)],
      before,
      limit: limit - jumps.length,
    });
    const hits = found.map((stored) => {
      const row = this.#read(stored);
      if (row.kind !== 'text') return { row, marks: [] };
      const { marks } = matchSearchTerms(searchableTextOf(row), wanted);
      return { row, marks: marks.slice(0, MARKS_MAX) };
    });
    return { hits: [...jumps, ...hits], isComplete: this.#state.indexed === this.rowCount };
  }

  #rowIndexOfTarget(target: JumpTarget): RowIndex {
    return target.kind === 'number'
      ? this.rowIndexOf(target.seq)
      : (this.#tables.search.rowIndexFrom(target.time) ?? this.rowCount + 1);
  }

  close(): void {
    this.commit();
    this.#db.close();
  }

  /** Closes without committing; idempotent. */
  abandon(): void {
    this.#db.close();
  }

  /** A row with its changes applied. A list's result is computed as of seq `upTo`. */
  #read(stored: StoredRow, upTo = this.seq, steps: Steps = 'all'): Row {
    const signed = this.#readSigned(stored);
    const summary = isMessageRow(signed) ? this.#tables.threads.summaryOf(stored[2]) : null;
    const row = summary === null ? signed : { ...signed, ...summary };
    if (row.kind === 'hidden') return { ...row, by: this.#tables.hidden.hiderOf(stored[2]) ?? '' };
    if (row.kind !== 'text') return row;
    const changes = this.#tables.changes.of(row.id, stored[4]);
    const { lists } = this.#tables;
    if (row.list) return rowAfter(row, [...changes, ...lists.of(row, upTo, steps)]);
    const change = row.replyTo && lists.changeAnnouncedBy(row, stored[4], row.replyTo);
    if (!change) return rowAfter(row, changes);
    const announces = announcedChangeOf(change, this.#eventOf(change.message));
    return rowAfter({ ...row, announces }, changes);
  }

  #eventOf(list: MessageId): CalendarEvent | undefined {
    const key = `${list} ${this.seq}`;
    if (this.#announced?.key !== key) {
      const stored = this.#sql.find.get(idBytes(list)) as StoredRow | undefined;
      const row = stored && this.#read(stored, this.seq, 'without-picks');
      this.#announced = { key, event: row?.kind === 'text' ? row.list?.event : undefined };
    }
    return this.#announced.event;
  }

  /** Verifies a text's signature, unless that has been done. */
  #readSigned(stored: StoredRow): Row {
    const row = rowOf(stored);
    const [rowIndex, , , , , , , storedValidity] = stored;
    if (row.kind !== 'text') return row;
    if (storedValidity === null) this.#begin();
    const hasValidSignature =
      storedValidity === null
        ? this.#tables.proofs.verify(rowIndex, rowIndex)
        : storedValidity === 1;
    return hasValidSignature ? row : { ...row, mayBeForged: true };
  }

  #invalidateCaches(modified: readonly RowIndex[], lastOld: RowIndex): void {
    this.#counts.invalidate(modified, lastOld);
    this.#openLists.invalidate(modified);
    this.archives.onRowsModified(modified);
  }

  #begin(): void {
    if (!this.#db.inTransaction) this.#sql.begin.run();
  }

  #countWritten(rows: number): void {
    this.#written += rows;
    if (this.#written >= TRANSACTION_ROWS) this.commit();
  }
}

/** SQL for `passesFilter`, with the parameters of {@link parametersOf}. */
const PASSES_FILTER = `coalesce(topic IN (SELECT value FROM json_each(@counted)), 0) = @isTopic`;

function parametersOf(filter: TopicFilter | undefined) {
  const counted = JSON.stringify(filter === undefined ? [] : countedFor(filter));
  return { counted, isTopic: Number(typeof filter === 'string') };
}

function prepare(db: SqlDatabase) {
  const rowsWhere = (rest: string) => db.prepare(`SELECT ${COLUMNS} FROM rows WHERE ${rest}`).raw();
  return {
    begin: db.prepare('BEGIN IMMEDIATE'),
    commit: db.prepare('COMMIT'),
    saveState: db.prepare('REPLACE INTO state (only, value) VALUES (1, ?)'),
    read: rowsWhere('place BETWEEN ? AND ? ORDER BY place'),
    readAt: rowsWhere('place IN (SELECT value FROM json_each(?)) ORDER BY place'),
    find: rowsWhere('id = ?'),
    list: rowsWhere(`place = ? AND ${IS_LIST}`),
    newest: rowsWhere(
      `place <= @last AND kind IN (${TEXT_ROW}, ${CALL_ROW}) AND ${PASSES_FILTER} ORDER BY place DESC LIMIT 1`,
    ),
    seqAt: db.prepare('SELECT seq FROM rows WHERE place = ?').pluck(),
    between: db
      .prepare(
        `SELECT count(*), min(place) FROM rows
         WHERE place > @after AND place < @before AND ${CAN_BE_UNREAD} AND NOT ${isWrittenBy('@self')} AND ${PASSES_FILTER}`,
      )
      .raw(),
    finalAt: db.prepare(`SELECT final_at FROM rows WHERE id = ? AND kind < ${HIDDEN_ROW}`).pluck(),
  };
}
