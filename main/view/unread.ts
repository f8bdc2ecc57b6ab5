/**
 * Finds the unread messages of the view of all topics, of one topic, or of threads. A message counts as read in a topic only if it was in that topic when
 * the user read the topic. So moving a message can make it unread again, but never marks it as read.
 */
import type { SqlDatabase } from '#platform/sql';
import type { MessageId, PersonKey, Seq, TopicId } from '../../shared/model.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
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

/** An unread message, and whether it can be a mention, a reply or an announcement. */
export type UnreadColumns = [rowIndex: RowIndex, refers: 0 | 1];

export class UnreadRows {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #rowIndexOf: (seq: Seq) => RowIndex;

  /** `rowIndexOf` returns the first row at or after a seq. */
  constructor(db: SqlDatabase, rowIndexOf: (seq: Seq) => RowIndex) {
    this.#sql = prepare(db);
    this.#rowIndexOf = rowIndexOf;
  }

  /** The first `limit` unread messages, or the last ones with the newest first. */
  find(
    query: UnreadQuery,
    limit = UNREAD_MAX,
    end: 'first' | 'last' = 'first',
  ): readonly UnreadColumns[] {
    const { muted = [], readIn = {}, topic } = query;
    if (topic !== undefined) return this.finderFor(query, limit, end)(topic);
    const topics = {
      readIn: JSON.stringify(readIn),
      leftOut: JSON.stringify(countedFor({ muted })),
    };
    const parameters = { ...this.#parametersOf(query, limit), ...topics };
    return this.#sql.inAll[end].all(parameters) as UnreadColumns[];
  }

  /** Like {@link find}, for one topic after another. */
  finderFor(
    query: UnreadQuery,
    limit: number,
    end: 'first' | 'last' = 'first',
  ): (topic: TopicId) => readonly UnreadColumns[] {
    const { after, muted = [], readIn = {} } = query;
    const common = this.#parametersOf(query, limit);
    return (topic) => {
      const mark = readIn[topic];
      const readTo = muted.includes(topic) ? (mark ?? after) : Math.max(after, mark ?? 0);
      const next = readTo === after ? common.from : this.#rowIndexOf(readTo + 1);
      return this.#sql.inTopic[end].all({ ...common, topic, readTo, next }) as UnreadColumns[];
    };
  }

  /** The last unread answers that stay in these threads, each of which comes with its read mark. */
  inThreads(
    query: UnreadQuery,
    threads: readonly (readonly [MessageId, Seq])[],
  ): readonly RowIndex[] {
    const common = this.#parametersOf({ ...query, sentElsewhere: undefined }, UNREAD_MAX);
    const found = threads.flatMap(([root, readTo]) => {
      const thread = { root: idBytes(root), next: this.#rowIndexOf(readTo + 1) };
      return this.#sql.inThread.all({ ...common, ...thread }) as UnreadColumns[];
    });
    return found.map(([rowIndex]) => rowIndex).toSorted((a, b) => a - b);
  }

  /** The last answers from a row index on that stay in their threads and may mention everybody. The threads' read marks are not applied. */
  toEverybodyInThreads(query: UnreadQuery, next: RowIndex): readonly RowIndex[] {
    const common = this.#parametersOf({ ...query, sentElsewhere: undefined }, UNREAD_MAX);
    return (this.#sql.toEverybody.all({ ...common, next }) as UnreadColumns[]).map(([at]) => at);
  }

  /** The last unread messages of a muted topic that may mention the user, however many others have followed. */
  mentionsInMuted(query: UnreadQuery, topic: TopicId): readonly UnreadColumns[] {
    const next = this.#rowIndexOf((query.readIn?.[topic] ?? query.after) + 1);
    const common = this.#parametersOf(query, UNREAD_MAX);
    return this.#sql.mentionsIn.all({ ...common, next, topic }) as UnreadColumns[];
  }

  #parametersOf(query: UnreadQuery, limit: number) {
    const { after, except, selfPerson, sentElsewhere } = query;
    return {
      sentAfter: query.sentAfter ?? -1,
      sentElsewhereSeq: sentElsewhere?.seq ?? 0,
      sentElsewhereAt: sentElsewhere?.sentAt ?? 0,
      selfPerson: keyBytes(selfPerson),
      except: idsAsJson(except),
      announcing: JSON.stringify(query.announcements?.topics ?? []),
      readByAuthor: JSON.stringify(query.readByAuthor ?? {}).replaceAll('-', ''),
      blocked: JSON.stringify(query.blocked ?? []),
      from: this.#rowIndexOf(after + 1),
      limit,
    };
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

const MAY_MENTION_OR_REPLY = `coalesce(thread IS NOT NULL OR EXISTS (SELECT 1 FROM mentions WHERE place = rows.place)
  OR topic IN (SELECT value FROM json_each(@announcing)), 0)`;

/**
 * SQL for messages and missed calls by others or by programs, except those that the user read while they were pending, and those that precede a text that
 * the user sent from another device (`UnreadQuery.sentElsewhere`).
 */
function othersIn(rows: string, condition: string): string {
  return `SELECT place, ${MAY_MENTION_OR_REPLY} FROM ${rows}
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
  // Materialised, so that the join gets an index.
  const marks =
    'WITH marks (read_topic, read_to) AS MATERIALIZED (SELECT key, value FROM json_each(@readIn))';
  const isNewInTopic = 'coalesce(moved_at, seq) > coalesce(read_to, 0)';
  const isShown = 'topic NOT IN (SELECT value FROM json_each(@leftOut))';
  const movedIn = 'topic = +@topic AND moved_at > +@readTo AND place >= +@from AND place < +@next';
  const inAll = othersIn(
    'rows LEFT JOIN marks ON read_topic = +topic',
    `place >= @from AND (topic IS NULL OR ${isNewInTopic} AND ${isShown})`,
  );
  const inTopic = `${othersIn('rows INDEXED BY rows_moved', movedIn)}
       UNION ALL ${othersIn('rows', 'topic = +@topic AND place >= +@next')}`;
  return {
    newestByAuthor: db
      .prepare(
        `SELECT (SELECT key FROM authors WHERE number = author_number), max(id) FROM rows
         WHERE seq <= ? AND ${CAN_BE_UNREAD} GROUP BY author_number`,
      )
      .raw(),
    inAll: {
      first: ordered(`${marks} ${inAll}`, 'ASC'),
      last: ordered(`${marks} ${inAll}`, 'DESC'),
    },
    inTopic: { first: ordered(inTopic, 'ASC'), last: ordered(inTopic, 'DESC') },
    toEverybody: ordered(
      othersIn(
        'rows',
        `place IN (SELECT place FROM mentions WHERE person = x'' AND place >= +@next) AND +${STAYS_IN_THREAD}`,
      ),
      'DESC',
    ),
    mentionsIn: ordered(
      othersIn(
        'rows',
        `place IN (SELECT place FROM mentions WHERE person IN (x'', @selfPerson) AND place >= +@next) AND +topic = @topic`,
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
