/**
 * Projects one group's log into its view. Given the commit index, the projector requests the entries that it lacks, one
 * chunk at a time: memory stays bounded, and history and live traffic take the same path. While the view is far behind,
 * a second view in memory serves the newest messages.
 */
import { runtime } from '#platform/runtime';
import type { PeerError, Seq, TopicId } from '../../shared/model.ts';
import { NO_TOPIC } from '../../shared/read-marks.ts';
import { rangesWithout } from '../../shared/util/seq-ranges.ts';
import { AssertionError, assertNever } from '../../shared/util/assert.ts';
import { patchBetween } from '../../shared/util/patch.ts';
import type { Deletion } from '../../shared/view/changes.ts';
import { foldStateAfter } from '../../shared/view/fold.ts';
import type { ListNotice, Unread } from '../../shared/view/query-results.ts';
import {
  type RowIndex,
  type ThreadFilter,
  type TopicFilter,
  UNREAD_MAX,
} from '../../shared/view/row.ts';
import { Alarm, wallNow } from '../util/clock.ts';
import { isDeepEqual } from '../util/deep-equal.ts';
import { unpackEntries } from '../peer/storage/write-codec.ts';
import { PendingDeletions } from './pending-deletions.ts';
import { RowFeed } from './row-feed.ts';
import { readToIn } from './unread.ts';
import { ViewDatabase } from './view-database.ts';
import { removeView } from './view-file.ts';
import type {
  ViewAnswers,
  LogChunk,
  ViewQuery,
  UnreadQuery,
  ViewUpdate,
  ViewSource,
} from './view-messages.ts';

/** A view that lacks more entries than this is far behind: catching up takes longer than a user should wait. */
const LAG_THRESHOLD = 5_000;

/** The in-memory view starts this many entries before the commit index. */
const IN_MEMORY_ENTRIES = 500;

/** More messages than this expire faster by a rebuild, in which the log gives their tombstones, than one by one. */
const EXPIRED_IN_PLACE_MAX = 2_000;

/** Rows added to the search index before yielding to the event loop. */
const INDEX_BATCH = 500;

/** Signatures verified before yielding to the event loop; each takes 0.1 ms. */
const VERIFY_BATCH = 64;

/** Background work pauses for this long after a query for rows, to leave the CPU to a window that is scrolling. */
const BACKGROUND_PAUSE_MS = 300;

/** How SQLite reports a full disk or quota. In a browser it is a plain I/O error. */
const FULL_DISK_CODES: ReadonlySet<unknown> = new Set([
  'SQLITE_FULL',
  'SQLITE_IOERR',
  'SQLITE_IOERR_SHMSIZE',
  'SQLITE_IOERR_WRITE',
]);

export interface ProjectorSource extends ViewSource {
  /** Verify a text's signature only when its row is read, never in the background. For a host on which verification is slow. */
  readonly verifiesLazily?: boolean;
}

export interface ProjectorDeps {
  /** Requests final entries from this seq on, to be passed to {@link Projector.applyChunk}. */
  readonly requestEntries: (from: Seq) => void;
  readonly onUpdate: (update: ViewUpdate) => void;
  /** The file is corrupt or of another history, and is being rebuilt. */
  readonly onRebuild: (why: string) => void;
  /** The rebuild failed too, and the projector has stopped. */
  readonly onFailed: (error: PeerError) => void;
  /** The projector has stopped at a bug. Without this callback it throws the exception. */
  readonly onBug?: (bug: Error) => void;
}

export class Projector {
  readonly #source: ProjectorSource;
  readonly #deps: ProjectorDeps;
  /** The view on disk; null before opening and after closing. */
  #onDisk: ViewDatabase | null = null;
  /** A view of only the newest messages, shown while the view on disk is far behind. */
  #inMemory: ViewDatabase | null = null;
  /** The commit index; null until it is known. */
  #commitIndex: Seq | null = null;
  /** The commit index at the projector's start. For the entries up to it, the time at which they became final is unknown. */
  #commitIndexAtStart: Seq = Infinity;
  /** The view whose read request is in flight. */
  #viewAwaitingChunk: ViewDatabase | null = null;
  /** The commit index when that request was made. */
  #commitIndexAtRead: Seq = 0;
  /** The view of the last emitted update. */
  #shown: ViewDatabase | null = null;
  /** See {@link LogChunk.unreadAfterSeq}. */
  #unreadAfterSeq: Seq = 0;
  readonly #allRows = new RowFeed(undefined);
  /** The rows that the window shows. */
  #shownRows = new RowFeed<TopicFilter>({ muted: [] });
  #threadRows: RowFeed<ThreadFilter> | null = null;
  #muted: readonly TopicId[] = [];
  /** The counts that the answers to `unread-in` add up to. */
  #answeredUnreadIn: Readonly<Record<TopicId, number>> = {};
  readonly #deletions = new PendingDeletions();
  #hasBegun = false;
  #hasRebuilt = false;
  /** {@link reread} waits for the chunk that is in flight. */
  #mustReread = false;
  #isIndexingScheduled = false;
  /** Set while background work is paused. */
  readonly #pause = new Alarm(() => this.#runOrRebuild(() => this.#advance()));

  constructor(source: ProjectorSource, deps: ProjectorDeps) {
    this.#source = source;
    this.#deps = deps;
    this.#runOrRebuild(() => {
      const view = ViewDatabase.open(source.folder, source.origin, source.wasTruncated);
      const lacksFilled = rangesWithout(view.holes, source.holes ?? []).length > 0;
      const startsOver = lacksFilled || hasManyExpired(view);
      if (startsOver) view.abandon();
      else view.expire(wallNow());
      this.#begin(startsOver ? this.#emptiedView() : view);
    });
  }

  /** Advances the commit index. */
  commitTo(upTo: Seq): void {
    if (this.#commitIndex === null) this.#commitIndexAtStart = upTo;
    this.#commitIndex = Math.max(this.#commitIndex ?? 0, upTo);
    this.#runOrRebuild(() => this.#advance());
  }

  /** Applies signed deletions that are not final yet. */
  erase(deletions: readonly Deletion[]): void {
    this.#deletions.add(deletions);
    this.#eraseInViews((view) => view.erase(deletions));
  }

  /** Erases the messages that are due. */
  expire(): void {
    const now = wallNow();
    this.#runOrRebuild(() => {
      const views = [this.#onDisk, this.#inMemory].filter((view) => view !== null);
      if (this.#mustReread || views.every((view) => view.countExpired(now, 1) === 0)) return;
      if (views.some(hasManyExpired)) this.reread();
      else this.#eraseInViews((view) => view.expire(now));
    });
  }

  #eraseInViews(erase: (view: ViewDatabase) => readonly RowIndex[]): void {
    this.#runOrRebuild(() => {
      for (const view of [this.#onDisk, this.#inMemory]) {
        const changed = view === null ? [] : erase(view);
        if (view !== null && view === this.#shown && changed.length > 0) this.#emit(view, changed);
      }
      this.#advance();
    });
  }

  /** Empties the view, and reads the log again. The log has erased the targets of all pending deletions that still count. */
  reread(): void {
    this.#mustReread = this.#viewAwaitingChunk !== null;
    if (this.#mustReread || this.#onDisk === null) return;
    this.#deletions.clear();
    this.#commitIndexAtStart = this.#commitIndex ?? Infinity;
    this.#runOrRebuild(() => {
      this.#onDisk?.commit();
      this.#releaseViews();
      this.#begin(this.#emptiedView());
    });
  }

  /** Applies the chunk of the log that the projector has requested. */
  applyChunk({ arrivals, clocks, rulings, packed, unreadAfterSeq = 0 }: LogChunk): void {
    this.#unreadAfterSeq = unreadAfterSeq;
    this.#runOrRebuild(() => {
      const view = this.#viewAwaitingChunk;
      this.#viewAwaitingChunk = null;
      if (this.#mustReread) return this.reread();
      if (view === null) return;
      const before = view.seq;
      const timing = { after: this.#commitIndexAtStart, at: wallNow(), clocks, arrivals };
      const entries = unpackEntries(packed);
      const modified = view.applyEntries(entries, timing, rulings);
      if (modified === 'diverged') {
        this.#rebuild('it was built from another history');
        return;
      }
      const deletions = this.#deletions.targeting(entries, rulings);
      const erased = [
        ...(deletions.length === 0 ? [] : view.erase(deletions)),
        ...view.expire(timing.at),
      ];
      const changed = erased.length === 0 ? modified : [...new Set([...modified, ...erased])];
      if (view === this.#onDisk) this.#deletions.forgetFinal(entries, rulings);
      // No list notifications for entries that were final before this start.
      const since = Math.max(before, this.#commitIndexAtStart);
      const listNotices =
        view.seq > since ? view.listNoticesFor(this.#source.selfPerson, changed, since) : [];
      if (view.seq > before) this.#show(view, changed, listNotices);
      // If the read returned no new entry although some were final at the request, don't read again at once: the next
      // `commitTo` does.
      if (view.seq > before || view.seq >= this.#commitIndexAtRead) this.#advance();
    });
  }

  answer(query: ViewQuery): ViewAnswers[ViewQuery['kind']] {
    let answer = EMPTY_ANSWERS[query.kind];
    this.expire();
    this.#runOrRebuild(() => {
      const view = this.#inMemory ?? this.#onDisk;
      if (view === null) return;
      answer = this.#query(view, query);
      if (query.kind === 'rows') this.#pauseBackgroundWork();
      // A query may have verified signatures, and the cached results must be committed.
      this.#advance();
    });
    return answer;
  }

  close(): void {
    try {
      this.#onDisk?.close();
    } catch {
      // The next start resumes from the file's last commit, or rebuilds it.
    }
    this.#releaseViews();
  }

  #pauseBackgroundWork(): void {
    this.#pause.clear();
    this.#pause.within(BACKGROUND_PAUSE_MS);
  }

  #begin(onDisk: ViewDatabase): void {
    this.#onDisk = onDisk;
    this.#hasBegun = false;
    this.#emit(this.#onDisk, []);
    this.#advance();
  }

  /** Does the next piece of work, by priority: request new entries, index their words, verify their signatures, commit. */
  #advance(): void {
    const commitIndex = this.#commitIndex;
    const onDisk = this.#onDisk;
    if (commitIndex === null || onDisk === null || this.#viewAwaitingChunk !== null) return;
    const isFirst = !this.#hasBegun;
    this.#hasBegun = true;
    if (isFirst && commitIndex - onDisk.seq > LAG_THRESHOLD) {
      this.#inMemory = ViewDatabase.inMemory(
        this.#source.origin,
        foldStateAfter(commitIndex - IN_MEMORY_ENTRIES),
        onDisk,
      );
    }
    const inMemory = this.#inMemory;
    // The in-memory view is bounded, in case another long history arrives during the catch-up.
    const isFull = inMemory === null || inMemory.rowCount >= LAG_THRESHOLD;
    const next = !isFull && inMemory.seq < commitIndex ? inMemory : onDisk;
    const hasBacklog =
      next === onDisk && (next.seq < commitIndex ? !isFull : onDisk.unindexed > INDEX_BATCH);
    if (this.#pause.isSet && hasBacklog && !isFirst) {
      onDisk.commit();
    } else if (next.seq < commitIndex || (isFirst && next.seq > 0)) {
      // The first read also verifies that the log still matches the view.
      this.#viewAwaitingChunk = next;
      this.#commitIndexAtRead = commitIndex;
      this.#deps.requestEntries(Math.max(1, next.seq));
    } else if (onDisk.index(INDEX_BATCH) || onDisk.purgeArchives() || this.#verifyBatch(onDisk)) {
      if (this.#isIndexingScheduled) return;
      this.#isIndexingScheduled = true;
      runtime.setImmediate(() => {
        this.#isIndexingScheduled = false;
        this.#runOrRebuild(() => this.#advance());
      });
    } else {
      onDisk.commit();
    }
  }

  #verifyBatch(view: ViewDatabase): boolean {
    return this.#source.verifiesLazily !== true && !this.#pause.isSet && view.verify(VERIFY_BATCH);
  }

  /** Emits the update after a read, and switches to the view on disk once it has caught up. */
  #show(
    view: ViewDatabase,
    changed: readonly RowIndex[],
    listNotices: readonly ListNotice[],
  ): void {
    const inMemory = this.#inMemory;
    if (inMemory === null) {
      this.#emit(view, changed, listNotices);
    } else if (view === inMemory) {
      inMemory.index(Infinity);
      this.#emit(inMemory, changed, listNotices);
    } else if (view.seq >= inMemory.seq) {
      inMemory.close();
      this.#inMemory = null;
      this.#emit(view, []);
    }
  }

  #emit(
    view: ViewDatabase,
    changed: readonly RowIndex[],
    listNotices: readonly ListNotice[] = [],
  ): void {
    const { leaderChange, protocolEventsAfter, seq } = view;
    this.#shown = view;
    const step = {
      view,
      changed,
      isBehind: this.#commitIndex !== null && seq < this.#commitIndex,
      selfPerson: this.#source.selfPerson,
      unreadAfterSeq: this.#unreadAfterSeq,
    };
    const all = this.#allRows.changeOf(step);
    const muted = this.#muted;
    const thread = this.#threadRows;
    this.#deps.onUpdate({
      ...all,
      seq,
      protocolEventsAfter,
      leaderChange,
      newest: view.newest({ muted }),
      newestArchive: view.archives.newest,
      listNotices,
      shown: { ...this.#shownRows.changeOf(step, all), filter: this.#shownRows.filter },
      ...(thread && { thread: { ...thread.changeOf(step), ...thread.filter } }),
    });
  }

  #query(view: ViewDatabase, query: ViewQuery): ViewAnswers[ViewQuery['kind']] {
    switch (query.kind) {
      case 'rows': {
        const { filter, from, limit } = query;
        return view.rowsIn(filter, from, limit);
      }
      case 'rowIndex': {
        const rowIndex = view.rowIndexOf(query.seq);
        return query.filter === undefined ? rowIndex : view.countIn(query.filter, rowIndex) + 1;
      }
      case 'unread':
        return view === this.#inMemory ? this.#unreadSince(query, view) : view.news.unread(query);
      case 'unread-rows':
        return view.news.unreadRows(query);
      case 'unread-aside':
        return view.news.unreadAside(query);
      case 'settled-marks':
        // The view in memory lacks the older messages, so it can't tell that they are read.
        return view === this.#onDisk ? view.news.settledMarks(query) : null;
      case 'mentions':
        return view.news.mentionsOf(this.#source.selfPerson, query.limit);
      case 'unread-in': {
        const { topics, ...criteria } = query;
        const before = this.#answeredUnreadIn;
        this.#answeredUnreadIn = view.unreadIn(topics, criteria);
        return patchBetween(before, this.#answeredUnreadIn) ?? {};
      }
      case 'newest-by-author':
        return view.newestByAuthor(query.upTo);
      case 'show': {
        const filter = query.topic ?? { muted: query.muted };
        if (!isDeepEqual(filter, this.#shownRows.filter))
          this.#shownRows = new RowFeed<TopicFilter>(filter);
        this.#muted = query.muted;
        this.#emit(this.#shown ?? view, []);
        return null;
      }
      case 'show-thread': {
        const { thread } = query;
        this.#threadRows = thread === null ? null : new RowFeed({ thread });
        if (thread !== null) this.#emit(this.#shown ?? view, []);
        return null;
      }
      case 'lists':
        return view.openLists(query.limit);
      case 'find':
        return view.find(query.ids);
      case 'details':
        return view.details(query.id);
      case 'search': {
        const { hits, isComplete } = view.search(query);
        return { hits, isComplete: isComplete && view === this.#onDisk };
      }
      case 'archives':
        return (this.#onDisk ?? view).archives.list();
      case 'index-archive':
        return (this.#onDisk ?? view).indexArchive(query);
      case 'search-archives':
        return (this.#onDisk ?? view).archives.find(query.wanted, query.rowIndexes, query.limit);
      default:
        return assertNever(query, 'query');
    }
  }

  /**
   * The in-memory view lacks older unread messages. Their number is extrapolated from the share of unread messages
   * among the newest entries.
   */
  #unreadSince(query: UnreadQuery, inMemory: ViewDatabase): Unread {
    const unread = inMemory.news.unread(query);
    const sinceMark = inMemory.seq - readToIn(query, query.topic ?? NO_TOPIC);
    const sampleSize = Math.min(IN_MEMORY_ENTRIES, sinceMark);
    const share = sampleSize > 0 ? unread.count / sampleSize : 0;
    const count = Math.round(share * sinceMark);
    return { ...unread, count: Math.min(UNREAD_MAX, Math.max(unread.count, count)) };
  }

  /** After any error of SQLite or the disk, the view is rebuilt, but only once. */
  #runOrRebuild(work: () => void): void {
    try {
      work();
    } catch (error) {
      // A damaged file can cause these two as well, but not once it has been rebuilt.
      const mayBeBug = error instanceof TypeError || error instanceof RangeError;
      if (error instanceof AssertionError || (mayBeBug && this.#hasRebuilt)) this.#stopAt(error);
      else this.#rebuild((error as Error).message);
    }
  }

  #stopAt(bug: Error): void {
    this.#releaseViews();
    if (this.#deps.onBug === undefined) throw bug;
    this.#deps.onBug(bug);
  }

  #rebuild(why: string): void {
    this.#releaseViews();
    if (this.#hasRebuilt) {
      const message = `The conversation in ${this.#source.folder} cannot be prepared for reading (${why}).`;
      this.#deps.onFailed({ code: 'DISK', message, fatal: true });
      return;
    }
    this.#hasRebuilt = true;
    this.#deps.onRebuild(why);
    this.#runOrRebuild(() => this.#begin(this.#emptiedView()));
  }

  /** A file that is too damaged to be emptied is deleted, with its times. A full disk is no reason for that. */
  #emptiedView(): ViewDatabase {
    const { folder, origin } = this.#source;
    try {
      return ViewDatabase.open(folder, origin, true);
    } catch (error) {
      if (FULL_DISK_CODES.has((error as { code?: unknown }).code)) throw error;
      removeView(folder);
      return ViewDatabase.open(folder, origin);
    }
  }

  #releaseViews(): void {
    for (const view of [this.#inMemory, this.#onDisk]) view?.abandon();
    this.#inMemory = null;
    this.#onDisk = null;
    this.#viewAwaitingChunk = null;
    this.#shown = null;
    this.#pause.clear();
  }
}

function hasManyExpired(view: ViewDatabase): boolean {
  return view.countExpired(wallNow(), EXPIRED_IN_PLACE_MAX + 1) > EXPIRED_IN_PLACE_MAX;
}

/** The answers of an empty or closed view. */
export const EMPTY_ANSWERS: ViewAnswers = {
  rows: [],
  rowIndex: 1,
  archives: { archives: [], unlisted: 0 },
  'index-archive': 'outdated',
  'search-archives': [],
  unread: { count: 0, first: null, mentions: 0 },
  'unread-rows': { rows: [], parents: new Map(), unlisted: 0 },
  'unread-aside': { rows: [], followed: [] },
  'settled-marks': null,
  mentions: [],
  'unread-in': {},
  'newest-by-author': {},
  show: null,
  'show-thread': null,
  lists: [],
  find: [],
  details: null,
  search: { hits: [], isComplete: false },
};
