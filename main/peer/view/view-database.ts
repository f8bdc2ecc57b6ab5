/**
 * The rows of one conversation and an index of their words, in a database of their own. It holds nothing that the log
 * does not: a file that is missing, damaged, of another version or of another history is made anew. Runs on the view
 * thread only. Its owner calls `commit` when nothing is left to do; after a crash it goes on from the last one.
 */
import SqliteDatabase from 'better-sqlite3';
import type { Database } from 'better-sqlite3';
import { closeSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type {
  Found,
  ListTurn,
  MessageDetails,
  Skipped,
  Unread,
} from '../../../shared/ipc/contract.ts';
import type { MessageId, PeerKey, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { hasAddress } from '../../../shared/record/link-preview.ts';
import { isAct, isChange } from '../../../shared/record/record.ts';
import { type Arrivals, finalArrival } from '../../../shared/view/late-arrival.ts';
import {
  type Deletion,
  type MessageChange,
  rowAfter,
  rowHiddenBy,
} from '../../../shared/view/changes.ts';
import {
  type Change,
  EMPTY_VIEW,
  foldEntries,
  NOTHING_DECIDED,
  type ViewState,
} from '../../../shared/view/fold.ts';
import {
  leaverIn,
  type Place,
  type ProtocolRun,
  type Row,
  TOPIC_UNREAD_MAX,
} from '../../../shared/view/row.ts';
import {
  findableIn,
  findIn,
  parseSearch,
  plainWords,
  thingIn,
  topicsMeant,
} from '../../../shared/view/search-text.ts';
import { turnFor } from '../../../shared/view/seats.ts';
import { type Clocks, writtenAt } from '../../../shared/view/written-at.ts';
import { hexOf } from '../bytes.ts';
import { retryWhileBusySync } from '../../platform/fs/retry-busy.ts';
import { Signatures } from '../record/verification.ts';
import { CHANGES_LAYOUT, ChangesTable, LAST_BODIES } from './changes-table.ts';
import { HIDDEN_LAYOUT, HiddenTable } from './hidden-table.ts';
import { ADDED_LABELS, LISTS_LAYOUT, ListsTable } from './lists-table.ts';
import {
  COLUMNS,
  ERASED,
  HIDDEN,
  idBytes,
  idOf,
  keyBytes,
  previewOf,
  recordOf,
  type RowRecord,
  rowOf,
  textOf,
  thingsOf,
} from './row-record.ts';
import { pointIn, queryFor } from './search-query.ts';
import { TOPICS_LAYOUT, TopicsTable } from './topics-table.ts';
import { UnreadRows } from './unread.ts';
import type { SearchQuestion, UnreadQuestion } from './view-messages.ts';
import { VOCABULARY_LAYOUT, VocabularyTable } from './vocabulary-table.ts';

/** Name of the database in its data folder. */
export const VIEW_FILE = 'view.db';

/** The version of the layout and of the fold. A view with another number is made anew. */
const VERSION = 14;

/** Page cache, KiB. */
const CACHE_KIB = 8_192;

/** If the write-ahead log has grown beyond this, it is cut after use, bytes. */
const WAL_BYTES_KEPT = 16 * 1024 * 1024;

/** Words that wait in memory before they go into the index, bytes: large pieces are merged less often. */
const WORDS_BYTES = 16 * 1024 * 1024;

/** A transaction ends after this many rows, even if more are coming. */
const TRANSACTION_ROWS = 20_000;

/** The view holds at most this many changed texts before it tells the index of words; each may have 64 KiB. */
const REWORDED_MAX = 500;

/** Marks of one text that a search tells: the list has room for a few lines of it. */
const MARKS_MAX = 150;

const DAY_MS = 24 * 3_600_000;

const NO_PLACES: readonly Place[] = [];

const LAYOUT = `
CREATE TABLE rows (
  place     INTEGER PRIMARY KEY,
  seq       INTEGER NOT NULL UNIQUE,
  id        BLOB    NOT NULL UNIQUE,
  kind      INTEGER NOT NULL,
  author    BLOB    NOT NULL,
  sent_at   INTEGER NOT NULL,
  after     BLOB,
  body      BLOB,
  is_signed INTEGER,
  more      TEXT,
  topic     TEXT,
  final_at  INTEGER,
  moved_at  INTEGER
) STRICT;
CREATE VIRTUAL TABLE words USING fts5 (
  text, who, has, content = '', prefix = '1 2', tokenize = 'ascii'
);
INSERT INTO words (words, rank) VALUES ('secure-delete', 1), ('hashsize', ${WORDS_BYTES});
-- Places of the first and the last row that was written on a day, days since 1970. Rows stand in the order of their
-- numbers: a message may be final long after it was written.
CREATE TABLE days (day INTEGER PRIMARY KEY, first INTEGER NOT NULL, last INTEGER NOT NULL) STRICT;
CREATE TABLE state (only INTEGER PRIMARY KEY CHECK (only = 1), value TEXT NOT NULL) STRICT;
${CHANGES_LAYOUT}
${HIDDEN_LAYOUT}
${LISTS_LAYOUT}
${TOPICS_LAYOUT}
${VOCABULARY_LAYOUT}
PRAGMA user_version = ${VERSION};
`;

/** The view's memory beside the rows. */
interface StoredState {
  /** Group id, hex. */
  readonly group: string;
  readonly view: ViewState;
  /** Chain hash of the entry that was read last, hex; empty where it is not known. */
  readonly hash: string;
  /** The words of rows up to here are in the index. */
  readonly indexed: Place;
}

/** The entries after `after` became final on this computer at this time, milliseconds since 1970. */
export interface Seen {
  readonly after: Seq;
  readonly at: number;
  /** The clocks of their authors. */
  readonly clocks: Clocks;
  /** Left out, no message counts as late. */
  readonly arrivals?: Arrivals | undefined;
}

/** An open view. */
export class ViewDatabase {
  readonly #db: Database;
  readonly #run: ReturnType<typeof prepare>;
  readonly #signatures: Signatures;
  readonly #changes: ChangesTable;
  readonly #hidden: HiddenTable;
  readonly #lists: ListsTable;
  readonly #topics: TopicsTable;
  readonly #unread: UnreadRows;
  readonly #vocabulary: VocabularyTable;
  #state: StoredState;
  /** Rows written in the open transaction. */
  #written = 0;
  #hasErased = false;
  /** Texts that have changed since the index heard of them, as it has them; by their ids, hex. */
  readonly #reworded = new Map<string, TextRecord | undefined>();

  private constructor(db: Database, state: StoredState) {
    this.#db = db;
    this.#run = prepare(db);
    this.#changes = new ChangesTable(db);
    this.#hidden = new HiddenTable(db);
    this.#lists = new ListsTable(db);
    this.#topics = new TopicsTable(db);
    this.#unread = new UnreadRows(db, (seq) => this.placeOf(seq));
    this.#vocabulary = new VocabularyTable(db);
    this.#state = state;
    this.#signatures = new Signatures(Buffer.from(state.group, 'hex'));
  }

  /** Opens the view of a data folder, or makes it. Throws what SQLite or the system says if the disk refuses. */
  static open(folder: string, group: Uint8Array): ViewDatabase {
    const name = hexOf(group);
    const known = use(openFile(folder), (db) => {
      configure(db);
      const state = storedState(db);
      if (state?.group === name) return new ViewDatabase(db, state);
      db.close();
      return null;
    });
    if (known !== null) return known;
    removeView(folder);
    return use(openFile(folder), (db) => {
      configure(db);
      return ViewDatabase.#make(db, name, EMPTY_VIEW);
    });
  }

  /** A view in memory that goes on from a state. */
  static inMemory(group: Uint8Array, state: ViewState): ViewDatabase {
    return ViewDatabase.#make(new SqliteDatabase(':memory:'), hexOf(group), state);
  }

  /** A view that nobody keeps. SQLite puts what has no room in its cache into a file without a name. */
  static passing(group: Uint8Array): ViewDatabase {
    return ViewDatabase.#make(new SqliteDatabase(''), hexOf(group), EMPTY_VIEW);
  }

  static #make(db: Database, group: string, view: ViewState): ViewDatabase {
    db.exec(LAYOUT);
    return new ViewDatabase(db, { group, view, hash: '', indexed: 0 });
  }

  /** Number of the last entry that was read. */
  get seq(): Seq {
    return this.#state.view.seq;
  }

  /** The place of the last row; 0 without any. */
  get places(): Place {
    return this.#state.view.places;
  }

  /** Elections and changes of the voters since the last row. */
  get end(): ProtocolRun | null {
    return this.#state.view.end;
  }

  /**
   * Reads the entries after the last one. The last one itself comes first again, which shows that they are of the
   * same history: `foreign` if not. Otherwise returns the places of older rows that have changed.
   */
  take(
    entries: readonly Entry[],
    seen: Seen,
    decided = NOTHING_DECIDED,
  ): readonly Place[] | 'foreign' {
    const { hash, view } = this.#state;
    const [first] = entries;
    if (first?.seq === view.seq && hash !== '' && hexOf(first.hash) !== hash) return 'foreign';
    const news = first?.seq === view.seq ? entries.slice(1) : entries;
    const last = news.at(-1);
    if (last === undefined) return [];
    // A text is checked once somebody looks at its row: for a whole history that would take minutes.
    const isSigned = (message: Message): boolean =>
      !(isAct(message.body) || isChange(message.body)) || this.#signatures.isProven(message);
    const { changes, state } = foldEntries(view, news, isSigned, decided);
    this.#begin();
    const changed = new Set<Place>();
    for (const change of changes) {
      const seq = change.kind === 'added' ? change.row.seq : change.seq;
      const entry = news[seq - view.seq - 1] as Entry;
      if (change.kind === 'added') {
        for (const place of this.#add(change.row, entry, seen)) changed.add(place);
      } else {
        const place = this.#change(change, entry);
        if (place !== null) changed.add(place);
      }
    }
    this.#hidden.applyAfter(view.places);
    this.#indexReworded();
    this.#noteDays(changes);
    this.#state = { ...this.#state, view: state, hash: hexOf(last.hash) };
    this.#wrote(changes.length);
    return [...changed].filter((place) => place <= view.places);
  }

  /** Carries out deletions that are not final yet. Returns the places of the rows that have changed. */
  erase(deletions: readonly Deletion[]): readonly Place[] {
    this.#begin();
    const places = deletions.flatMap(
      ({ author, message }) => this.#erase(idBytes(message), keyBytes(author)) ?? [],
    );
    this.#indexReworded();
    return [...new Set(places)];
  }

  /** Puts the words of the next rows into the index, of `limit` at most. False if there are none. */
  index(limit: number): boolean {
    const { indexed } = this.#state;
    const to = Math.min(indexed + limit, this.places);
    if (to === indexed) return false;
    this.#begin();
    for (const row of this.#run.texts.all(indexed + 1, to) as TextRecord[]) {
      this.#addWords(row);
    }
    this.#state = { ...this.#state, indexed: to };
    this.#wrote(to - indexed);
    return true;
  }

  /** Puts everything on disk. */
  commit(): void {
    if (!this.#db.inTransaction) return;
    this.#run.saveState.run(JSON.stringify(this.#state));
    this.#run.commit.run();
    this.#written = 0;
    if (!this.#hasErased) return;
    // Otherwise the text would stay in the write-ahead log until that part of it is written over.
    this.#hasErased = false;
    this.#db.pragma('wal_checkpoint(TRUNCATE)');
  }

  /** Rows from a place on, `limit` at most. */
  rows(from: Place, limit: number): Row[] {
    const found = this.#run.read.all(from, from + limit - 1) as RowRecord[];
    return found.map((record) => this.#read(record));
  }

  /** The first row that an entry from this number on has made; the place after the last row if there is none. */
  placeOf(seq: Seq): Place {
    return (this.#run.placeOf.get(seq) as Place | undefined) ?? this.places + 1;
  }

  /** The newest text; null without any. */
  newest(): Row | null {
    const record = this.#run.newest.get() as RowRecord | undefined;
    return record === undefined ? null : this.#read(record);
  }

  /** Messages of others between two places. */
  messagesBetween(after: Place, before: Place, self: PeerKey): Skipped | null {
    const found = this.#run.between.get(after, before, keyBytes(self));
    const [count, first] = found as [number, Place | null];
    return first === null ? null : { count, first };
  }

  /** Messages of others that nobody has read. In a topic, the first one is told by its position there. */
  unread(question: UnreadQuestion): Unread {
    const { muted = [], self, topic } = question;
    const found = this.#unread.find(question).flatMap(([place, refers]) => {
      const [row] = refers === 1 ? this.rows(place, 1) : [];
      const isCall = row !== undefined && this.#isCall(row, self);
      const isMuted = topic === undefined && !isCall && muted.includes(row?.topic ?? '');
      return isMuted ? [] : [{ place, isCall }];
    });
    const place = found[0]?.place ?? null;
    const first = place === null || topic === undefined ? place : this.countIn(topic, place) + 1;
    return { count: found.length, first, calls: found.filter(({ isCall }) => isCall).length };
  }

  /** How many messages nobody has read in each of these topics, up to {@link TOPIC_UNREAD_MAX}; without those that have none. */
  unreadIn(topics: readonly TopicId[], question: UnreadQuestion): Record<TopicId, number> {
    const counts = topics.map(
      (topic) =>
        [topic, this.#unread.find({ ...question, topic }, TOPIC_UNREAD_MAX).length] as const,
    );
    return Object.fromEntries(counts.filter(([, count]) => count > 0));
  }

  /** The rows of a topic from a position on, `limit` at most. Each has its position in the place of its place. */
  rowsIn(topic: TopicId, from: Place, limit: number): Row[] {
    const places = JSON.stringify(this.#topics.placesFrom(topic, from, limit));
    const found = this.#run.readAt.all(places) as RowRecord[];
    return found.map((record, i) => ({ ...this.#read(record), place: from + i, protocol: null }));
  }

  /** How many rows of a topic stand before a place, or in the whole conversation. */
  countIn(topic: TopicId, before: Place = this.places + 1): number {
    return this.#topics.countBefore(topic, before);
  }

  /** Changes whenever rows of this topic may have got other positions. */
  shiftsIn(topic: TopicId): number {
    return this.#topics.shiftsIn(topic);
  }

  /** The newest lists that are not closed, the newest first. */
  openLists(limit: number): Row[] {
    const open: Row[] = [];
    for (const place of this.#lists.places()) {
      const [row] = this.rows(place, 1);
      if (row?.kind === 'text' && row.list?.isClosed === false) open.push(row);
      if (open.length === limit) break;
    }
    return open;
  }

  /** What somebody has to be told of the lists at these places, which have changed since a number. */
  turnsFor(self: PersonKey, places: readonly Place[], since: Seq): ListTurn[] {
    return places.flatMap((place) => {
      const record = this.#run.list.get(place) as RowRecord | undefined;
      if (record === undefined) return [];
      const [before, now] = [this.#read(record, since), this.#read(record)];
      if (before.kind !== 'text' || now.kind !== 'text' || !before.list || !now.list) return [];
      const turn = turnFor(self, now.author, { before: before.list, now: now.list });
      return turn === null ? [] : [{ message: now.id, seq: now.seq, question: now.text, turn }];
    });
  }

  /** Rows of messages by their ids; nothing for those that are not final. */
  find(ids: readonly MessageId[]): Row[] {
    return ids.flatMap((id) => {
      const record = this.#run.find.get(idBytes(id)) as RowRecord | undefined;
      return record === undefined ? [] : [this.#read(record)];
    });
  }

  /** Null for a message that is not final. */
  details(id: MessageId): MessageDetails | null {
    const finalAt = this.#run.finalAt.get(idBytes(id)) as number | null | undefined;
    return finalAt === undefined ? null : { finalAt, versions: this.#changes.versions(id) };
  }

  /** The newest messages with what was typed, newest first; of a number or a day the one row that it leads to. */
  search(question: SearchQuestion): Found {
    const { before, hiders = new Map(), limit, names = new Map(), topics = [], typed } = question;
    const point = pointIn(typed);
    if (point !== null) {
      const place = point.kind === 'number' ? this.placeOf(point.seq) : this.#placeFrom(point.time);
      const rows = before === null ? this.rows(place, 1) : [];
      return {
        hits: rows.map((row) => ({ row: rowHiddenBy(hiders, row), marks: [] })),
        isComplete: true,
      };
    }
    const wanted = parseSearch(typed);
    const known = Object.entries(this.#state.view.people);
    const people = new Map([...known.map(([key, { name }]) => [key, name] as const), ...names]);
    const query = queryFor(wanted, people, (part, most) => this.#vocabulary.withPart(part, most));
    const isComplete = this.#state.indexed === this.places;
    if (query === null) return { hits: [], isComplete };
    const { match, since, until } = query;
    const [first, last] = this.#run.placesIn.get(dayOf(since), dayOf(until)) as [Place, Place];
    const meant = topicsMeant(wanted, topics);
    const hidden = [...hiders.keys()].flatMap((id) => this.#placeOfMessage(idBytes(id)) ?? []);
    const within = { topics: meant && JSON.stringify(meant), hidden: JSON.stringify(hidden) };
    const where = [first, Math.min(last, (before ?? Infinity) - 1), since, until, limit];
    const { withWords, written } = this.#run;
    const found =
      match === '' ? written.all(where, within) : withWords.all([match, ...where], within);
    const hits = (found as RowRecord[]).map((record) => {
      const row = this.#read(record);
      return {
        row,
        marks: row.kind === 'text' ? findIn(findableIn(row), wanted).marks.slice(0, MARKS_MAX) : [],
      };
    });
    return { hits, isComplete };
  }

  /** The first row that was written at this time or later; the place after the last row if there is none. */
  #placeFrom(time: number): Place {
    // Rows with a time in the future come from clocks that are ahead. They don't count.
    const now = Date.now();
    const place = this.#run.placeFrom.get(dayOf(time), dayOf(now), time, now) as Place | undefined;
    return place ?? this.places + 1;
  }

  close(): void {
    this.commit();
    this.#db.close();
  }

  /** Closes without writing anything more; does nothing if it is closed. */
  abandon(): void {
    this.#db.close();
  }

  /** A row as it is now; a list as it was at the number `upTo`. */
  #read(record: RowRecord, upTo = this.seq): Row {
    const row = this.#readSigned(record);
    if (row.kind === 'hidden') return { ...row, by: this.#hidden.hiderOf(record[2]) ?? '' };
    if (row.kind !== 'text') return row;
    const changes = this.#changes.of(row.id, record[4]);
    return rowAfter(row, row.list ? [...changes, ...this.#lists.of(row, upTo)] : changes);
  }

  /** Looks who has signed a text, once. */
  #readSigned(record: RowRecord): Row {
    const row = rowOf(record);
    const [place, , , , , sentAt, after, body, known] = record;
    if (row.kind !== 'text' || body === null) return row;
    let isSigned = known === 1;
    if (known === null) {
      const message = { ...row, after: after === null ? null : idOf(after), sentAt, body };
      isSigned = this.#signatures.isProven(message);
      this.#begin();
      this.#run.noteSigned.run(isSigned ? 1 : 0, place);
    }
    return isSigned ? row : { ...row, isUnsigned: true };
  }

  /** Whether a message mentions somebody, or answers what they have said. */
  #isCall(row: Row, self: PeerKey): boolean {
    if (row.kind !== 'text' || row.isUnsigned === true) return false;
    if (row.mentions?.some(({ who }) => who === null || who === self) === true) return true;
    return row.re !== undefined && this.find([row.re])[0]?.author === self;
  }

  /** Stores a new row. Gives the places of older rows that are others now. */
  #add(row: Row, entry: Entry, seen: Seen): readonly Place[] {
    const isNew = row.seq > seen.after;
    const sentAt = isNew ? writtenAt(entry, seen.clocks) : entry.sentAt;
    const mayBeLate = isNew && row.kind === 'text';
    const arrivedAt = mayBeLate ? finalArrival(entry, seen.clocks, seen.arrivals) : undefined;
    this.#run.add.run([...recordOf(row, entry, sentAt, arrivedAt), isNew ? seen.at : null]);
    if (row.topic !== undefined && entry.after !== null)
      this.#topics.add(row, row.topic, entry.after);
    const leaver = leaverIn(row);
    return leaver === null ? NO_PLACES : this.#lists.noteGone(leaver, row.seq);
  }

  /** Gives the place of the row that is another one now; null if there is none. */
  #change(change: MessageChange, entry: Entry): Place | null {
    const message = idBytes(change.message);
    switch (change.kind) {
      case 'deletion':
        return this.#erase(message, keyBytes(change.author));
      case 'move':
        return this.#move(change, entry);
      case 'hiding':
        this.#noteReworded(message);
        this.#hidden.note(change);
        break;
      case 'pick':
      case 'option':
      case 'closing':
        if (change.kind === 'option') this.#noteReworded(message);
        this.#lists.add(change, entry);
        break;
      case 'edit':
      case 'link-preview':
      case 'reaction':
        // A deletion takes effect before it is final, so changes with lower numbers can still follow it.
        if (this.#isErased(message)) return null;
        if (change.kind !== 'reaction') this.#noteReworded(message);
        this.#changes.add(change, entry);
    }
    return this.#placeOfMessage(message);
  }

  /** A move that comes before its message counts for nothing. */
  #move(move: Extract<MessageChange, { readonly kind: 'move' }>, entry: Entry): Place | null {
    const record = this.#run.find.get(idBytes(move.message)) as RowRecord | undefined;
    if (record === undefined || record[3] > ERASED) return null;
    const row = rowOf(record);
    this.#topics.move(row, move, entry);
    return row.place;
  }

  /** Takes away a change; only one that this author has made. */
  #eraseChange(id: Uint8Array, author: Uint8Array): Place | null {
    for (const table of [this.#changes, this.#lists]) {
      const message = table.messageOf(id, author);
      if (message === null) continue;
      this.#hasErased = true;
      this.#noteReworded(message);
      table.remove(id);
      return this.#placeOfMessage(message);
    }
    return this.#topics.remove(id, author);
  }

  /** Takes away a message with all of its changes, or a change; only what its author may delete. */
  #erase(id: Uint8Array, author: Uint8Array): Place | null {
    const record = this.#run.find.get(id) as RowRecord | undefined;
    if (record === undefined) return this.#eraseChange(id, author);
    const [place, , , kind, by, , , , , more] = record;
    if (kind >= ERASED || !author.every((byte, i) => byte === by[i])) return null;
    this.#hasErased = true;
    this.#noteReworded(id);
    this.#changes.removeAllOf(id);
    this.#lists.removeAllOf(id);
    this.#hidden.remove(id);
    this.#run.erase.run(ERASED, more, place);
    return place;
  }

  #isErased(id: Uint8Array): boolean {
    return (this.#run.find.get(id) as RowRecord | undefined)?.[3] === ERASED;
  }

  #placeOfMessage(id: Uint8Array): Place | null {
    return (this.#run.find.get(id) as RowRecord | undefined)?.[0] ?? null;
  }

  /** A message is about to get other words, or none. */
  #noteReworded(id: Uint8Array): void {
    const name = hexOf(id);
    if (this.#reworded.has(name)) return;
    if (this.#reworded.size >= REWORDED_MAX) this.#indexReworded();
    this.#reworded.set(name, this.#run.text.get(id) as TextRecord | undefined);
  }

  /**
   * Tells the index which words are others now, once for all changes of a message: to take a long text out of the index
   * costs more than a thousand short edits.
   */
  #indexReworded(): void {
    const { removeWords, text } = this.#run;
    for (const [name, before] of this.#reworded) {
      const after = text.get(Buffer.from(name, 'hex')) as TextRecord | undefined;
      // One that is not there, or is read later. Of a message that was hidden until now the index has no words.
      const [place] = before ?? after ?? [Infinity];
      if (place > this.#state.indexed) continue;
      const words = before === undefined ? null : wordsToIndex(before);
      if (words !== null) removeWords.run(words);
      const now = after === undefined ? '' : this.#addWords(after);
      if (words !== null) this.#vocabulary.remove(words[1], now);
    }
    this.#reworded.clear();
  }

  /** Returns the words. */
  #addWords(record: TextRecord): string {
    const row = wordsToIndex(record);
    const [, words] = row;
    this.#run.addWords.run(row);
    this.#vocabulary.add(words);
    return words;
  }

  #noteDays(changes: readonly Change[]): void {
    const days = new Map<number, [first: Place, last: Place]>();
    for (const change of changes) {
      if (change.kind !== 'added') continue;
      const { place, sentAt } = change.row;
      const [first] = days.get(dayOf(sentAt)) ?? [place];
      days.set(dayOf(sentAt), [first, place]);
    }
    for (const [day, places] of days) this.#run.noteDay.run(day, ...places);
  }

  #begin(): void {
    if (!this.#db.inTransaction) this.#run.begin.run();
  }

  #wrote(rows: number): void {
    this.#written += rows;
    if (this.#written >= TRANSACTION_ROWS) this.commit();
  }
}

/** Removes the view of a data folder, which must not be open. */
export function removeView(folder: string): void {
  for (const end of ['', '-wal', '-shm']) {
    retryWhileBusySync(() => rmSync(join(folder, VIEW_FILE + end), { force: true }));
  }
}

function openFile(folder: string): Database {
  const file = join(folder, VIEW_FILE);
  // Nobody else may read what is in it, whatever folder it lies in.
  closeSync(openSync(file, 'a', 0o600));
  return new SqliteDatabase(file);
}

/** Begins with an open database; if that fails it is closed, so that its file can be removed. */
function use<T>(db: Database, begin: (db: Database) => T): T {
  try {
    return begin(db);
  } catch (error) {
    db.close();
    throw error;
  }
}

function configure(db: Database): void {
  db.pragma('journal_mode = WAL');
  // A power cut may take the newest work back, but damages nothing.
  db.pragma('synchronous = NORMAL');
  db.pragma(`journal_size_limit = ${WAL_BYTES_KEPT}`);
  db.pragma(`cache_size = -${CACHE_KIB}`);
  db.pragma('secure_delete = ON');
  // A crash leaves the write-ahead log, and in it what was deleted just before.
  db.pragma('wal_checkpoint(TRUNCATE)');
}

/** What an earlier run has left; null for a new file, and for one of another version. */
function storedState(db: Database): StoredState | null {
  if (db.pragma('user_version', { simple: true }) !== VERSION) return null;
  const value = db.prepare('SELECT value FROM state').pluck().get() as string | undefined;
  return value === undefined ? null : (JSON.parse(value) as StoredState);
}

/** A text in the table, and what its author has changed last. */
type TextRecord = [
  place: Place,
  author: Uint8Array,
  body: Uint8Array,
  edit: Uint8Array | null,
  preview: Uint8Array | null,
  addedLabels: string | null,
];

/** The row of a text in the index. To remove a text from the index, SQLite needs the same row again. */
function wordsToIndex(record: TextRecord): [Place, string, string, string] {
  const [place, author, body, edit, preview, labels] = record;
  const [things, linkPreview] = [thingsOf(body), preview === null ? undefined : previewOf(preview)];
  const text = textOf(edit ?? body);
  const isShown = linkPreview !== undefined && hasAddress(text, linkPreview.address);
  const words = findableIn({ ...things, text, ...(isShown && { linkPreview }) });
  const all = labels === null ? words : `${words}\n${labels}`;
  return [place, plainWords(all), hexOf(author), thingIn(things) ?? ''];
}

/** Days since 1970. */
function dayOf(time: number): number {
  return Math.floor(time / DAY_MS);
}

/** Texts as they read now. */
const TEXTS = `SELECT place, author, body, ${LAST_BODIES}, ${ADDED_LABELS} FROM rows WHERE kind = 0`;

/** Rows of the topics that a search names, or of all if it names none; without those whose hiding is not final yet. */
const IS_SEARCHED = `(@topics IS NULL OR topic IN (SELECT value FROM json_each(@topics)))
  AND place NOT IN (SELECT value FROM json_each(@hidden))`;

function prepare(db: Database) {
  const rowsWhere = (rest: string) => db.prepare(`SELECT ${COLUMNS} FROM rows WHERE ${rest}`).raw();
  return {
    begin: db.prepare('BEGIN IMMEDIATE'),
    commit: db.prepare('COMMIT'),
    saveState: db.prepare('REPLACE INTO state (only, value) VALUES (1, ?)'),
    add: db.prepare(
      `INSERT INTO rows (${COLUMNS}, final_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    ),
    read: rowsWhere('place BETWEEN ? AND ? ORDER BY place'),
    readAt: rowsWhere('place IN (SELECT value FROM json_each(?)) ORDER BY place'),
    find: rowsWhere('id = ?'),
    list: rowsWhere(`place = ? AND substr(body, 1, 1) = x'04'`),
    newest: rowsWhere('kind = 0 ORDER BY place DESC LIMIT 1'),
    erase: db.prepare(
      `UPDATE rows SET kind = ?, after = NULL, body = NULL, is_signed = NULL, more = ? WHERE place = ?`,
    ),
    noteDay: db.prepare(
      `INSERT INTO days (day, first, last) VALUES (?, ?, ?)
       ON CONFLICT (day) DO UPDATE SET last = excluded.last`,
    ),
    // Everything that was written between two days lies between these places, perhaps with more.
    placesIn: db
      .prepare(
        `SELECT (SELECT min(first) FROM days WHERE day >= ?), (SELECT max(last) FROM days WHERE day <= ?)`,
      )
      .raw(),
    written: rowsWhere(
      `kind = 0 AND place BETWEEN ? AND ? AND sent_at >= ? AND sent_at < ? AND ${IS_SEARCHED}
       ORDER BY place DESC LIMIT ?`,
    ),
    noteSigned: db.prepare('UPDATE rows SET is_signed = ? WHERE place = ?'),
    placeOf: db.prepare('SELECT place FROM rows WHERE seq >= ? ORDER BY seq LIMIT 1').pluck(),
    placeFrom: db
      .prepare(
        `SELECT place FROM rows
         WHERE place >= (SELECT min(first) FROM days WHERE day BETWEEN ? AND ?) AND sent_at BETWEEN ? AND ?
         ORDER BY place LIMIT 1`,
      )
      .pluck(),
    between: db
      .prepare(
        `SELECT count(*), min(place) FROM rows
         WHERE place > ? AND place < ? AND kind < ${HIDDEN} AND author <> ?`,
      )
      .raw(),
    finalAt: db.prepare(`SELECT final_at FROM rows WHERE id = ? AND kind < ${HIDDEN}`).pluck(),
    ...prepareIndex(db),
  };
}

/** Statements about the index of words. */
function prepareIndex(db: Database) {
  return {
    // The search goes from the index to the rows. The other way round it would read all rows.
    withWords: db
      .prepare(
        `SELECT ${COLUMNS} FROM words CROSS JOIN rows ON place = words.rowid
         WHERE words MATCH ? AND words.rowid BETWEEN ? AND ? AND sent_at >= ? AND sent_at < ? AND ${IS_SEARCHED}
         ORDER BY words.rowid DESC LIMIT ?`,
      )
      .raw(),
    texts: db.prepare(`${TEXTS} AND place BETWEEN ? AND ? ORDER BY place`).raw(),
    text: db.prepare(`${TEXTS} AND id = ?`).raw(),
    addWords: db.prepare('INSERT INTO words (rowid, text, who, has) VALUES (?, ?, ?, ?)'),
    removeWords: db.prepare(
      `INSERT INTO words (words, rowid, text, who, has) VALUES ('delete', ?, ?, ?, ?)`,
    ),
  };
}
