/** A view's queries for what is new to the user, or concerns them: unread messages, unread threads, and mentions. */
import { isMentioned } from '../../shared/mentions.ts';
import type { MessageId, PersonKey, Seq } from '../../shared/model.ts';
import { callsOn, isImportant } from '../../shared/notifications.ts';
import {
  FLOOR,
  isRead,
  marksIn,
  mergedMarks,
  NO_TOPIC,
  type PlaceKey,
  placeKeyOf,
  threadPlace,
  TOPICS_FLOOR,
  UNCOUNTED_ANSWERS,
} from '../../shared/read-marks.ts';
import type { Unread } from '../../shared/view/query-results.ts';
import { type Row, type RowFilter, type RowIndex, UNREAD_MAX } from '../../shared/view/row.ts';
import type { PlaceUnreadCounts } from './place-unread.ts';
import type { Tables } from './row-writer.ts';
import { readToIn, type UnreadColumns, type UnreadRows } from './unread.ts';
import type { SettledMarks, UnreadAside, UnreadQuery, UnreadRowList } from './view-messages.ts';

/** Unread messages that are listed although they are not important. The rest is only counted, since reading a row verifies its signature. */
const UNREAD_ROWS_LISTED = 20;

/** See `ViewDatabase`. */
interface RowReader {
  readonly rowCount: RowIndex;
  readonly seq: Seq;
  countIn(filter: RowFilter, before: RowIndex): number;
  find(ids: readonly MessageId[]): Row[];
  rowIndexOf(seq: Seq): RowIndex;
  rows(from: RowIndex, limit: number): Row[];
  rowsAt(rowIndexes: readonly RowIndex[]): Row[];
}

export class NewsQueries {
  readonly #view: RowReader;
  readonly #tables: Tables;
  readonly #unread: UnreadRows;
  readonly #counts: PlaceUnreadCounts;

  constructor(view: RowReader, tables: Tables, unread: UnreadRows, counts: PlaceUnreadCounts) {
    this.#view = view;
    this.#tables = tables;
    this.#unread = unread;
    this.#counts = counts;
  }

  /** Unread messages by others, in a topic or in the view of all topics. `first` is a position there. */
  unread(request: UnreadQuery): Unread {
    const { muted = [], topic } = request;
    const found = this.#find(request, 'first');
    const [rowIndex] = found[0] ?? [];
    const first =
      rowIndex === undefined ? null : this.#view.countIn(topic ?? { muted }, rowIndex) + 1;
    return { count: found.length, first, mentions: this.#importantAmong(found, request).length };
  }

  #find(request: UnreadQuery, end: 'first' | 'last'): readonly UnreadColumns[] {
    if (request.topic !== undefined)
      return this.#unread.finderFor(request, UNREAD_MAX, end)(request.topic);
    const oldest = oldestOf(this.#counts.of(request), request.muted);
    return oldest === Infinity ? [] : this.#unread.inAllTopics(request, oldest, end);
  }

  /** Raises the marks over what is read anyway, though never beyond what the user has seen. Null while the view lacks some of that. */
  settledMarks(request: UnreadQuery): SettledMarks | null {
    const { except, readIn = {}, readTo = 0, sentElsewhere } = request;
    const readEarly = this.#view.find(except);
    const seen = Math.max(readTo, ...Object.values(readIn), ...readEarly.map(({ seq }) => seq));
    // What a text from another device implies must become no mark, which would reach that device too.
    if (seen > this.#view.seq || (sentElsewhere?.seq ?? 0) > readTo) return null;
    const unread = this.#counts.of(request);
    const oldestAnswer = this.#unread.oldestInThreads(request);
    const oldestIn = (place: PlaceKey): Seq => unread.get(place)?.oldest ?? Infinity;
    const raised: Record<PlaceKey, Seq> = {
      [FLOOR]: Math.min(seen, oldestOf(unread) - 1, oldestAnswer - 1),
      [TOPICS_FLOOR]: Math.min(seen, oldestOf(unread) - 1),
      [NO_TOPIC]: Math.min(seen, oldestIn(NO_TOPIC) - 1),
    };
    for (const row of readEarly) {
      const place = placeKeyOf(row);
      const isNext = row.staysInThread
        ? this.#isNextInThread(row, request)
        : row.seq < oldestIn(place);
      if (isNext) raised[place] = Math.max(raised[place] ?? 0, row.seq);
    }
    const marks = mergedMarks({ readIn, readTo }, marksIn(raised));
    return {
      marks,
      covered: readEarly.flatMap((row) => (isRead(marks, row) ? row.id : [])),
      allTopicsReadTo: oldestOf(unread, request.muted) - 1,
    };
  }

  /** Whether no earlier answer in the row's thread is unread. */
  #isNextInThread({ rowIndex, threadRoot }: Row, request: UnreadQuery): boolean {
    if (threadRoot === undefined) return false;
    const next = this.#view.rowIndexOf(readToIn(request, threadPlace(threadRoot)) + 1);
    const unread = this.#unread.inThreads(request, [[threadRoot, next]]);
    return unread.length < UNREAD_MAX && unread.every((other) => other > rowIndex);
  }

  #importantAmong(found: readonly UnreadColumns[], reader: UnreadQuery): readonly Row[] {
    const rowIndexes = found.flatMap(([rowIndex, mayMentionOrReply]) =>
      mayMentionOrReply === 1 ? rowIndex : [],
    );
    return this.#view.rowsAt(rowIndexes).filter((row) => this.#isMention(row, reader));
  }

  /** A person follows a thread from the row on that they have written, or that mentions them by name. */
  unreadAside(request: UnreadQuery & { readonly threads: readonly MessageId[] }): UnreadAside {
    const { muted = [], selfPerson } = request;
    const rowAbove = (place: PlaceKey): RowIndex =>
      this.#view.rowIndexOf(readToIn(request, place) + 1);
    const from = rowAbove(UNCOUNTED_ANSWERS);
    const followed = this.#tables.threads.followedBy(selfPerson, from, request.threads);
    const marked = [...followed].map(
      ([root, first]) => [root, Math.max(from, first, rowAbove(threadPlace(root)))] as const,
    );
    const unread = this.#unread.inThreads(request, marked);
    const toEverybody = this.#unread
      .toEverybodyInThreads(request, from)
      .flatMap((rowIndex) => (unread.includes(rowIndex) ? [] : this.#view.rows(rowIndex, 1)))
      .filter((row) => !isRead(request, row) && row.kind === 'text' && callsOn(row, request));
    const answers = [...this.#view.rowsAt(unread.slice(-UNREAD_MAX)), ...toEverybody];
    const findInTopic = this.#unread.finderFor(request, UNREAD_MAX, 'last');
    const inMuted = muted.flatMap((topic) => {
      const found = [...findInTopic(topic), ...this.#unread.mentionsInMuted(request, topic)];
      return this.#importantAmong(found, request);
    });
    return {
      rows: [...answers, ...inMuted].filter((row) => row.kind === 'text'),
      followed: request.threads.filter((root) => followed.has(root)),
    };
  }

  /** The newest messages by others that mention a person, the newest first. */
  mentionsOf(person: PersonKey, limit: number): Row[] {
    const found: Row[] = [];
    for (let before = this.#view.rowCount + 1; before > 0 && found.length < limit;) {
      const page = this.#tables.mentions.newestOf(person, before, limit);
      const rows = this.#view.rowsAt(page).toReversed();
      found.push(...rows.filter((row) => row.kind === 'text' && isMentioned(row, person)));
      before = page[limit - 1] ?? 0;
    }
    return found.slice(0, limit);
  }

  unreadRows(request: UnreadQuery): UnreadRowList {
    const rows: Row[] = [];
    let [others, unlisted] = [0, 0];
    for (const [rowIndex, mayMentionOrReply] of this.#find(request, 'last')) {
      const hasRoom = others < UNREAD_ROWS_LISTED;
      const [row] = hasRoom || mayMentionOrReply === 1 ? this.#view.rows(rowIndex, 1) : [];
      if (row !== undefined && this.#isMention(row, request)) rows.push(row);
      else if (row === undefined || !hasRoom) unlisted += 1;
      else {
        rows.push(row);
        others += 1;
      }
    }
    const all = [...rows, ...this.#mentionedByEdit(request)].toSorted((a, b) => a.seq - b.seq);
    const parentIds = all.flatMap((row) => (row.kind === 'text' && row.replyTo) || []);
    const parents = new Map(this.#view.find(parentIds).map(({ author, id }) => [id, author]));
    return { rows: all, parents, unlisted };
  }

  /** The messages that did not mention the user when they read them, and do now. */
  #mentionedByEdit(request: UnreadQuery): readonly Row[] {
    const { except, selfPerson } = request;
    // An edit has no row to be seen, so it belongs to the group's own place as well as to that of its message.
    const after = readToIn(request, NO_TOPIC);
    const ids = this.#tables.changes
      .editsAfter(after, UNREAD_MAX)
      .filter((edit) => isMentioned(edit, selfPerson) && !except.includes(edit.id))
      .map(({ message }) => message);
    return this.#view.find([...new Set(ids)]).filter((row) => {
      if (row.kind !== 'text' || row.author === selfPerson) return false;
      const read = this.#tables.changes.versionAt(
        row.id,
        Math.max(after, readToIn(request, placeKeyOf(row))),
      );
      const wasMentioned =
        (read?.kind === 'text' || read?.kind === 'edit') && isMentioned(read, selfPerson);
      return !wasMentioned && isMentioned(row, selfPerson);
    });
  }

  #isMention(row: Row, reader: UnreadQuery): boolean {
    if (row.kind !== 'text') return false;
    const [parent] = row.replyTo === undefined ? [] : this.#view.find([row.replyTo]);
    return isImportant(row, reader, parent?.author);
  }
}

/** The seq of the oldest unread message in these places, apart from the `muted` ones; infinite if there is none. */
function oldestOf(
  unread: ReturnType<PlaceUnreadCounts['of']>,
  muted: readonly PlaceKey[] = [],
): Seq {
  return Math.min(
    ...[...unread].flatMap(([place, { oldest }]) => (muted.includes(place) ? [] : oldest)),
  );
}
