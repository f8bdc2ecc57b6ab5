/**
 * One group's view as it follows the log. It hears which entries are final and asks for those that it lacks, one piece
 * after the other: so it never holds more than one, and history and live traffic come the same way. A view that is far
 * behind first shows the newest messages alone, from memory, until it has read all that came before.
 */
import { runtime } from '#platform/runtime';
import { AssertionError, assertNever } from '../../../shared/assert.ts';
import type { ListTurn, Unread } from '../../../shared/ipc/contract.ts';
import type { NodeError, PersonKey, Seq } from '../../../shared/model.ts';
import type { Deletion } from '../../../shared/view/changes.ts';
import { viewAfter } from '../../../shared/view/fold.ts';
import { type Place, UNREAD_MAX } from '../../../shared/view/row.ts';
import { unpackEntries } from '../storage/write-codec.ts';
import { TopicLens } from './topic-filter.ts';
import { ViewDatabase } from './view-database.ts';
import { removeView } from './view-file.ts';
import { WaitingDeletions } from './pending-deletions.ts';
import type { Answers, LogPart, Question, UnreadQuestion, ViewChange } from './view-messages.ts';

/** Rows told at once: a few screens. */
const EMITTED_ROWS_MAX = 200;

/** A view that lacks more entries than this is far behind: reading them takes longer than people like to wait. */
const FAR_BEHIND = 5_000;

/** Meanwhile the newest messages are looked for in this many entries. */
const NEWEST = 500;

/** Rows whose words are indexed before others get a turn. */
const INDEXED_AT_ONCE = 500;

/** What a follower follows. */
export interface ProjectorSource {
  /** Data folder, which has the view as well. */
  readonly folder: string;
  /** The group's id. */
  readonly group: Uint8Array;
  /** Author of one's own messages. */
  readonly self: PersonKey;
  /** The log was cut since this view was open: its rows may be of another history. */
  readonly isCut?: boolean;
}

/** What a follower tells. */
export interface ProjectorHandlers {
  /** It wants final entries from this number on, for {@link Projector.take}. */
  readonly wants: (from: Seq) => void;
  readonly changed: (change: ViewChange) => void;
  /** The file was damaged, or is of another history: it is made anew. */
  readonly rebuilds: (why: string) => void;
  /** That did not help: the follower has ended. */
  readonly failed: (error: NodeError) => void;
}

/** Follows one log. */
export class Projector {
  readonly #source: ProjectorSource;
  readonly #handlers: ProjectorHandlers;
  /** Null before it begins and after it has ended. */
  #whole: ViewDatabase | null = null;
  /** The newest messages, shown while the whole view is far behind. */
  #newest: ViewDatabase | null = null;
  /** Entries up to here are final; null until that is known. */
  #final: Seq | null = null;
  /** Entries up to here were already final when this follower began: nobody knows since when. */
  #finalBefore: Seq = Infinity;
  /** The view that has asked for entries, while they are on their way. */
  #reading: ViewDatabase | null = null;
  /** The view that was told last. */
  #shown: ViewDatabase | null = null;
  /** Its rows up to here were told, or are too old for that. */
  #emitted: Place = 0;
  /** Its messages up to here were told or counted. */
  #counted: Place = 0;
  /** Null while no topic is shown. */
  #topicFilter: TopicLens | null = null;
  readonly #deletions = new WaitingDeletions();
  #hasBegun = false;
  #hasRebuilt = false;
  #isIndexingScheduled = false;

  constructor(source: ProjectorSource, handlers: ProjectorHandlers) {
    this.#source = source;
    this.#handlers = handlers;
    this.#attempt(() => {
      if (source.isCut === true) removeView(source.folder);
      this.#open();
    });
  }

  /** Entries up to this number are final. */
  final(upTo: Seq): void {
    if (this.#final === null) this.#finalBefore = upTo;
    this.#final = Math.max(this.#final ?? 0, upTo);
    this.#attempt(() => this.#advance());
  }

  /** Carries out signed deletions that are not final yet. */
  erase(deletions: readonly Deletion[]): void {
    this.#deletions.add(deletions);
    this.#attempt(() => {
      for (const view of [this.#whole, this.#newest]) {
        const changed = view?.erase(deletions) ?? [];
        if (view !== null && view === this.#shown && changed.length > 0) this.#emit(view, changed);
      }
      this.#advance();
    });
  }

  /** Takes the part of the log that the follower has asked for. */
  take({ arrivals, clocks, decided, packed }: LogPart): void {
    this.#attempt(() => {
      const view = this.#reading;
      this.#reading = null;
      if (view === null) return;
      const before = view.seq;
      const seen = { after: this.#finalBefore, at: Date.now(), clocks, arrivals };
      const entries = unpackEntries(packed);
      const taken = view.take(entries, seen, decided);
      if (taken === 'foreign') {
        this.#rebuild('it is of another history');
        return;
      }
      const due = this.#deletions.about(entries);
      const changed = due.length === 0 ? taken : [...new Set([...taken, ...view.erase(due)])];
      if (view === this.#whole) this.#deletions.forgetFinal(entries);
      // Nobody needs news of what was final before this start.
      const since = Math.max(before, this.#finalBefore);
      const turns = view.seq > since ? view.turnsFor(this.#source.self, changed, since) : [];
      if (view.seq > before) this.#show(view, changed, turns);
      // If the log has no more entries now, the next `final` asks again.
      if (view.seq > before || view.seq >= (this.#final ?? 0)) this.#advance();
    });
  }

  answer(question: Question): Answers[Question['kind']] {
    let answer = nothingFor(question);
    this.#attempt(() => {
      const view = this.#newest ?? this.#whole;
      if (view === null) return;
      answer = this.#query(view, question);
      // To answer, the view may have looked up who signed a message. That has to be saved.
      this.#advance();
    });
    return answer;
  }

  close(): void {
    try {
      this.#whole?.close();
    } catch {
      // The next start goes on from what the file has, or makes another one.
    }
    this.#end();
  }

  #open(): void {
    this.#whole = ViewDatabase.open(this.#source.folder, this.#source.group);
    this.#hasBegun = false;
    this.#emit(this.#whole, []);
    this.#advance();
  }

  /** Reads what is new; then indexes the words of it; then all of it goes to disk. */
  #advance(): void {
    const [final, whole] = [this.#final, this.#whole];
    if (final === null || whole === null || this.#reading !== null) return;
    const isFirst = !this.#hasBegun;
    this.#hasBegun = true;
    if (isFirst && final - whole.seq > FAR_BEHIND) {
      this.#newest = ViewDatabase.inMemory(this.#source.group, viewAfter(final - NEWEST));
    }
    const newest = this.#newest;
    // If a whole history comes while another is being read, it does not go into memory.
    const isFull = newest === null || newest.places >= FAR_BEHIND;
    const next = !isFull && newest.seq < final ? newest : whole;
    // The first read also shows whether the log is still the one that the view knows.
    if (next.seq < final || (isFirst && next.seq > 0)) {
      this.#reading = next;
      this.#handlers.wants(Math.max(1, next.seq));
    } else if (whole.index(INDEXED_AT_ONCE)) {
      if (this.#isIndexingScheduled) return;
      this.#isIndexingScheduled = true;
      runtime.setImmediate(() => {
        this.#isIndexingScheduled = false;
        this.#attempt(() => this.#advance());
      });
    } else {
      whole.commit();
    }
  }

  /** After a view has read something. */
  #show(view: ViewDatabase, changed: readonly Place[], turns: readonly ListTurn[]): void {
    const newest = this.#newest;
    if (newest === null) {
      this.#emit(view, changed, turns);
    } else if (view === newest) {
      newest.index(Infinity);
      this.#emit(newest, changed, turns);
    } else if (view.seq >= newest.seq) {
      newest.close();
      this.#newest = null;
      this.#emit(view, []);
    }
  }

  /** While more is on its way, new rows are only counted. */
  #emit(view: ViewDatabase, changed: readonly Place[], turns: readonly ListTurn[] = []): void {
    const { end, places, seq } = view;
    const isFresh = view !== this.#shown;
    this.#shown = view;
    const emitted = isFresh ? 0 : this.#emitted;
    const isBehind = this.#final !== null && seq < this.#final;
    const from = isBehind ? places + 1 : Math.max(emitted, places - EMITTED_ROWS_MAX) + 1;
    const skipped = isFresh ? null : view.messagesBetween(this.#counted, from, this.#source.self);
    this.#emitted = isBehind ? emitted : places;
    this.#counted = places;
    const old = changed.filter((place) => place < from).flatMap((place) => view.rows(place, 1));
    const rows = [...old, ...view.rows(from, EMITTED_ROWS_MAX)];
    const [newest, shown] = [view.newest(), this.#topicFilter?.changeOf(view, changed) ?? null];
    this.#handlers.changed({ isFresh, seq, places, end, rows, skipped, newest, turns, shown });
  }

  #query(view: ViewDatabase, question: Question): Answers[Question['kind']] {
    switch (question.kind) {
      case 'rows': {
        const { from, limit, topic } = question;
        return topic === undefined ? view.rows(from, limit) : view.rowsIn(topic, from, limit);
      }
      case 'place': {
        const place = view.placeOf(question.seq);
        return question.topic === undefined ? place : view.countIn(question.topic, place) + 1;
      }
      case 'unread':
        return view === this.#newest ? this.#unreadSince(question, view) : view.unread(question);
      case 'unread-in':
        return view.unreadIn(question.topics, question);
      case 'show':
        this.#topicFilter =
          question.topic === null ? null : new TopicLens(question.topic, EMITTED_ROWS_MAX);
        this.#emit(this.#shown ?? view, []);
        return null;
      case 'lists':
        return view.openLists(question.limit);
      case 'find':
        return view.find(question.ids);
      case 'details':
        return view.details(question.id);
      case 'search': {
        const { hits, isComplete } = view.search(question);
        return { hits, isComplete: isComplete && view === this.#whole };
      }
      default:
        return assertNever(question, 'question');
    }
  }

  /**
   * While only the newest messages are there, others that nobody has read may stand above them. They are not counted yet: it
   * is assumed that as many entries are messages there as here.
   */
  #unreadSince(question: UnreadQuestion, newest: ViewDatabase): Unread {
    const unread = newest.unread(question);
    const known = Math.min(NEWEST, newest.seq - question.after);
    const share = known > 0 ? unread.count / known : 0;
    const count = Math.round(share * (newest.seq - question.after));
    return { ...unread, count: Math.min(UNREAD_MAX, Math.max(unread.count, count)) };
  }

  /** When SQLite or the disk refuses the file, for whatever reason, a new one is tried once. */
  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      this.#rebuild((error as Error).message);
    }
  }

  #rebuild(why: string): void {
    this.#end();
    if (this.#hasRebuilt) {
      const message = `The conversation in ${this.#source.folder} cannot be prepared for reading (${why}).`;
      this.#handlers.failed({ code: 'DISK', message, fatal: true });
      return;
    }
    this.#hasRebuilt = true;
    this.#handlers.rebuilds(why);
    this.#attempt(() => {
      removeView(this.#source.folder);
      this.#open();
    });
  }

  #end(): void {
    for (const view of [this.#newest, this.#whole]) view?.abandon();
    this.#newest = null;
    this.#whole = null;
    this.#reading = null;
    this.#shown = null;
  }
}

/** The answer of a view without rows, or of one that is closed. */
export function nothingFor({ kind }: Question): Answers[Question['kind']] {
  switch (kind) {
    case 'rows':
    case 'find':
    case 'lists':
      return [];
    case 'unread-in':
      return {};
    case 'show':
    case 'details':
      return null;
    case 'place':
      return 1;
    case 'unread':
      return { count: 0, first: null, calls: 0 };
    case 'search':
      return { hits: [], isComplete: false };
    default:
      return assertNever(kind, 'question');
  }
}
