/** Caches the unread count of each topic. A count is dropped when a row of its topic changes, or when the query does in a way that may affect it. */
import type { SqlDatabase } from '#platform/sql';
import type { TopicId } from '../../shared/model.ts';
import { type RowIndex, TOPIC_UNREAD_MAX } from '../../shared/view/row.ts';
import { isDeepEqual } from '../util/deep-equal.ts';
import type { TopicsTable } from './topics-table.ts';
import { idsAsJson, type UnreadRows } from './unread.ts';
import type { UnreadQuery } from './view-messages.ts';

interface Counted {
  readonly count: number;
  readonly readTo: number | undefined;
  readonly shifts: number;
  readonly isMuted: boolean;
}

export class TopicUnreadCounts {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #unread: UnreadRows;
  readonly #topics: Pick<TopicsTable, 'shiftsIn'>;
  readonly #counted = new Map<TopicId, Counted>();
  #query: UnreadQuery | null = null;

  constructor(db: SqlDatabase, unread: UnreadRows, topics: Pick<TopicsTable, 'shiftsIn'>) {
    this.#sql = prepare(db);
    this.#unread = unread;
    this.#topics = topics;
  }

  /** Call when rows have been modified, or added after row `lastOld`. */
  invalidate(changed: readonly RowIndex[], lastOld: RowIndex): void {
    if (this.#counted.size > 0) this.#drop(this.#sql.ofRows.all(JSON.stringify(changed), lastOld));
  }

  /** Capped at {@link TOPIC_UNREAD_MAX}. Topics without unread messages are omitted. */
  of(topics: readonly TopicId[], query: UnreadQuery): Record<TopicId, number> {
    this.#changeQuery(query);
    const muted = new Set(query.muted);
    const isCurrent = (topic: TopicId): boolean => {
      const known = this.#counted.get(topic);
      return (
        known?.shifts === this.#topics.shiftsIn(topic) &&
        known.readTo === query.readIn?.[topic] &&
        known.isMuted === muted.has(topic)
      );
    };
    const find = this.#unread.finderFor(query, TOPIC_UNREAD_MAX);
    const counts: Record<TopicId, number> = {};
    for (const topic of topics) {
      if (!isCurrent(topic)) {
        const [readTo, shifts] = [query.readIn?.[topic], this.#topics.shiftsIn(topic)];
        this.#counted.set(topic, {
          count: find(topic).length,
          readTo,
          shifts,
          isMuted: muted.has(topic),
        });
      }
      const count = this.#counted.get(topic)?.count ?? 0;
      if (count > 0) counts[topic] = count;
    }
    return counts;
  }

  #changeQuery(query: UnreadQuery): void {
    const before = this.#query;
    this.#query = query;
    if (
      before === null ||
      query.after < before.after ||
      !isDeepEqual(restOf(before), restOf(query))
    )
      return this.#counted.clear();
    // A higher read mark leaves a zero as it is.
    if (query.after > before.after)
      for (const [topic, { count }] of this.#counted) if (count > 0) this.#counted.delete(topic);
    const [old, now] = [new Set(before.except), new Set(query.except)];
    const changed = [...old, ...now].filter((id) => old.has(id) !== now.has(id));
    this.#drop(this.#sql.ofIds.all(idsAsJson(changed)));
  }

  #drop(topics: readonly unknown[]): void {
    for (const topic of topics) this.#counted.delete(topic as TopicId);
  }
}

/** The criteria whose change may affect any topic. */
function restOf(query: UnreadQuery): Partial<UnreadQuery> {
  return { ...query, after: 0, except: [], muted: [], readIn: {} };
}

function prepare(db: SqlDatabase) {
  return {
    ofRows: db
      .prepare(
        `SELECT topic FROM rows WHERE place IN (SELECT value FROM json_each(?))
         UNION SELECT topic FROM rows WHERE place > ?`,
      )
      .pluck(),
    ofIds: db
      .prepare('SELECT topic FROM rows WHERE id IN (SELECT unhex(value) FROM json_each(?))')
      .pluck(),
  };
}
