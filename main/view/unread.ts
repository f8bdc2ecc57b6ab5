/** Finds the unread messages of a place, or of the view of all topics. The SQL here is `isRead` of shared/read-marks.ts, for many rows at once. */
import type { SqlDatabase } from '#platform/sql';
import type { MessageId, PersonKey, Seq, TopicId } from '../../shared/model.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
import {
  FLOOR,
  markOf,
  NO_TOPIC,
  type PlaceKey,
  THREAD_PREFIX,
  TOPICS_FLOOR,
} from '../../shared/read-marks.ts';
import { type RowIndex, UNREAD_MAX } from '../../shared/view/row.ts';
import {
  CAN_BE_UNREAD,
  idBytes,
  idOf,
  isBy,
  isWrittenBy,
  keyBytes,
  STAYS_IN_THREAD,
} from './stored-row.ts';
import { countedFor } from './topics-table.ts';
import type { UnreadQuery } from './view-messages.ts';
import type { SearchIndex } from './search/search-index.ts';

/** An unread message, and whether it can be important. */
export type UnreadColumns = [rowIndex: RowIndex, refers: 0 | 1, seq: Seq];

/** The seq up to which a query takes a place as read. */
export function readToIn(query: UnreadQuery, place: PlaceKey): Seq {
  return Math.max(query.after, markOf(query, place));
}

export class UnreadRows {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #rowIndexOf: (seq: Seq) => RowIndex;
  readonly #search: Pick<SearchIndex, 'rowsThatMayHave'>;
  /** One query may ask for each of a thousand topics. */
  readonly #worded = new WeakMap<object, string>();

  /** `rowIndexOf` returns the first row at or after a seq. */
  constructor(
    db: SqlDatabase,
    rowIndexOf: (seq: Seq) => RowIndex,
    search: Pick<SearchIndex, 'rowsThatMayHave'>,
  ) {
    this.#search = search;
    this.#sql = prepare(db);
    this.#rowIndexOf = rowIndexOf;
  }

  /** The first unread messages of the view of all topics, or the last ones with the newest first. None is older than the seq `oldest`. */
  inAllTopics(query: UnreadQuery, oldest: Seq, end: 'first' | 'last'): readonly UnreadColumns[] {
    return this.#sql.inAll[end].all({
      ...this.#parametersOf(query, UNREAD_MAX),
      from: this.#rowIndexOf(oldest),
      marks: JSON.stringify({ ...query.readIn, [NO_TOPIC]: query.readTo }),
      leftOut: JSON.stringify(countedFor({ muted: query.muted ?? [] })),
    }) as UnreadColumns[];
  }

  /** Like {@link inAllTopics}, for one topic after another, or the group's own place. */
  finderFor(
    query: UnreadQuery,
    limit: number,
    end: 'first' | 'last' = 'first',
  ): (place: PlaceKey) => readonly UnreadColumns[] {
    const common = this.#parametersOf(query, limit);
    return (place) => {
      const readTo = readToIn(query, place);
      const [select, topic] =
        place === NO_TOPIC ? [this.#sql.inOwnPlace, null] : [this.#sql.inTopic, place];
      const next = this.#rowIndexOf(readTo + 1);
      return select[end].all({ ...common, topic, readTo, next }) as UnreadColumns[];
    };
  }

  /** The last unread answers that stay in these threads, each of which comes with the row index from which to look. */
  inThreads(
    query: UnreadQuery,
    threads: readonly (readonly [MessageId, RowIndex])[],
  ): readonly RowIndex[] {
    const common = this.#parametersOf({ ...query, sentElsewhere: undefined }, UNREAD_MAX);
    const found = threads.flatMap(
      ([root, next]) =>
        this.#sql.inThread.all({ ...common, root: idBytes(root), next }) as UnreadColumns[],
    );
    return found.map(([rowIndex]) => rowIndex).toSorted((a, b) => a - b);
  }

  /** The seq of the oldest unread answer that stays in its thread, followed or not; infinite if there is none. */
  oldestInThreads(query: UnreadQuery): Seq {
    const common = this.#parametersOf({ ...query, sentElsewhere: undefined }, 1);
    const marks = JSON.stringify(query.readIn ?? {});
    const from = this.#rowIndexOf(readToIn(query, FLOOR) + 1);
    const [oldest] = this.#sql.inAnyThread.all({ ...common, from, marks }) as UnreadColumns[];
    return oldest?.[2] ?? Infinity;
  }

  /** The last answers from a row index on that stay in their threads and may mention everybody, or have one of the user's words. The threads' read marks are not applied. */
  toEverybodyInThreads(query: UnreadQuery, next: RowIndex): readonly RowIndex[] {
    const common = this.#parametersOf({ ...query, sentElsewhere: undefined }, UNREAD_MAX);
    return (this.#sql.toEverybody.all({ ...common, next }) as UnreadColumns[]).map(([at]) => at);
  }

  /** The last unread messages of a muted topic that may call on the user, however many others have followed. */
  mentionsInMuted(query: UnreadQuery, topic: TopicId): readonly UnreadColumns[] {
    const next = this.#rowIndexOf(readToIn(query, topic) + 1);
    const common = this.#parametersOf(query, UNREAD_MAX);
    return this.#sql.mentionsIn.all({ ...common, next, topic }) as UnreadColumns[];
  }

  #parametersOf(query: UnreadQuery, limit: number) {
    const { except, selfPerson, sentElsewhere } = query;
    return {
      sentAfter: query.sentAfter ?? -1,
      sentElsewhereSeq: sentElsewhere?.seq ?? 0,
      sentElsewhereAt: sentElsewhere?.sentAt ?? 0,
      selfPerson: keyBytes(selfPerson),
      except: idsAsJson(except),
      announcing: JSON.stringify(query.announcements?.topics ?? []),
      worded: this.#wordedRowsOf(query),
      readByAuthor: JSON.stringify(query.readByAuthor ?? {}).replaceAll('-', ''),
      blocked: JSON.stringify(query.blocked ?? []),
      from: this.#rowIndexOf(readToIn(query, TOPICS_FLOOR) + 1),
      limit,
    };
  }

  /** As JSON, the rows above the floor of the marks that may have one of the user's words. */
  #wordedRowsOf(query: UnreadQuery): string {
    const { words = [] } = query;
    if (words.length === 0) return '[]';
    const from = this.#rowIndexOf(readToIn(query, FLOOR) + 1);
    const json =
      this.#worded.get(words) ??
      JSON.stringify(
        this.#search.rowsThatMayHave(
          words.map(({ tokens }) => tokens),
          from,
          UNREAD_MAX,
        ),
      );
    this.#worded.set(words, json);
    return json;
  }

  /** Each author's newest message up to this seq. */
  newestByAuthor(upTo: Seq): Record<PersonKey, MessageId> {
    const found = this.#sql.newestByAuthor.all(upTo) as [author: Uint8Array, id: Uint8Array][];
    return Object.fromEntries(found.map(([author, id]) => [readKey(author, 0), idOf(id)]));
  }
}

/** For `json_each` and `unhex`. */
export function idsAsJson(ids: readonly MessageId[]): string {
  return JSON.stringify(ids).replaceAll('-', '');
}

const WORDED = 'SELECT value FROM json_each(@worded)';

const MAY_MENTION_OR_REPLY = `coalesce(place IN (${WORDED}) OR thread IS NOT NULL OR EXISTS (SELECT 1 FROM mentions WHERE place = rows.place)
  OR topic IN (SELECT value FROM json_each(@announcing)), 0)`;

/**
 * SQL for messages and missed calls by others or by programs, except those that the user read while they were pending, and those that precede a text that
 * the user sent from another device (`UnreadQuery.sentElsewhere`).
 */
function othersIn(rows: string, condition: string): string {
  return `SELECT place, ${MAY_MENTION_OR_REPLY}, seq FROM ${rows}
          WHERE ${condition} AND ${CAN_BE_UNREAD} AND NOT ${isWrittenBy('@selfPerson')}
            AND id NOT IN (SELECT unhex(value) FROM json_each(@except))
            AND (@readByAuthor = '{}' OR NOT EXISTS (
              SELECT 1 FROM json_each(@readByAuthor) AS mark
              WHERE rows.id <= unhex(mark.value) AND ${isBy('unhex(mark.key)')}))
            AND (@blocked = '[]' OR NOT EXISTS (
              SELECT 1 FROM json_each(@blocked) AS person WHERE ${isBy('unhex(person.value)')}))
            AND sent_at > @sentAfter AND (seq > @sentElsewhereSeq OR sent_at >= @sentElsewhereAt)`;
}

/** The unary plus hides a parameter from SQLite's planner, which would otherwise compile the statement anew for each value. */
function prepare(db: SqlDatabase) {
  const ordered = (select: string, order: 'ASC' | 'DESC') =>
    db.prepare(`${select} ORDER BY place ${order} LIMIT +@limit`).raw();
  const fromBothEnds = (select: string) => ({
    first: ordered(select, 'ASC'),
    last: ordered(select, 'DESC'),
  });
  // Materialised, so that the join gets an index.
  const aboveMarks = (rows: string, placeKey: string, condition: string): string =>
    `WITH marks (place_key, read_to) AS MATERIALIZED (SELECT key, value FROM json_each(@marks))
     ${othersIn(
       `${rows} LEFT JOIN marks ON place_key = ${placeKey}`,
       `place >= @from AND coalesce(moved_at, seq) > coalesce(read_to, 0) AND ${condition}`,
     )}`;
  const movedIn = 'topic IS +@topic AND moved_at > +@readTo AND place >= +@from AND place < +@next';
  const inPlace = (condition: string): string =>
    `${othersIn('rows INDEXED BY rows_moved', movedIn)}
     UNION ALL ${othersIn('rows', `${condition} AND place >= +@next`)}`;
  return {
    newestByAuthor: db
      .prepare(
        `SELECT (SELECT key FROM authors WHERE number = author_number), max(id) FROM rows
         WHERE seq <= ? AND ${CAN_BE_UNREAD} GROUP BY author_number`,
      )
      .raw(),
    inAll: fromBothEnds(
      aboveMarks(
        'rows',
        `coalesce(topic, '${NO_TOPIC}')`,
        '(topic IS NULL OR topic NOT IN (SELECT value FROM json_each(@leftOut)))',
      ),
    ),
    inTopic: fromBothEnds(inPlace('topic = +@topic')),
    inOwnPlace: fromBothEnds(inPlace('+topic IS NULL')),
    inAnyThread: ordered(
      aboveMarks(
        'rows INDEXED BY thread_only',
        `'${THREAD_PREFIX}' || lower(hex(substr(thread, -6)))`,
        `${STAYS_IN_THREAD} AND thread IS NOT NULL`,
      ),
      'ASC',
    ),
    toEverybody: ordered(
      othersIn(
        'rows',
        `place IN (SELECT place FROM mentions WHERE person = x'' AND place >= +@next UNION ${WORDED} WHERE value >= +@next) AND +${STAYS_IN_THREAD}`,
      ),
      'DESC',
    ),
    mentionsIn: ordered(
      othersIn(
        'rows',
        `place IN (SELECT place FROM mentions WHERE person IN (x'', @selfPerson) AND place >= +@next UNION ${WORDED} WHERE value >= +@next) AND +topic = @topic`,
      ),
      'DESC',
    ),
    inThread: ordered(
      othersIn(
        'rows INDEXED BY answers',
        `thread = @root AND place >= +@next AND ${STAYS_IN_THREAD}`,
      ),
      'DESC',
    ),
  };
}
