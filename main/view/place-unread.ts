/** Caches what is unread in each topic. An entry is dropped when a row of its topic changes, or when the query does in a way that may affect it. */
import type { SqlDatabase } from '#platform/sql';
import type { Seq, TopicId } from '../../shared/model.ts';
import { NO_TOPIC, type PlaceKey, TOPICS_FLOOR } from '../../shared/read-marks.ts';
import { type RowIndex, TOPIC_UNREAD_MAX } from '../../shared/view/row.ts';
import { isDeepEqual } from '../util/deep-equal.ts';
import type { TopicsTable } from './topics-table.ts';
import { idsAsJson, readToIn, type UnreadRows } from './unread.ts';
import type { UnreadQuery } from './view-messages.ts';

interface Counted {
  /** Capped at {@link TOPIC_UNREAD_MAX}. */
  readonly count: number;
  /** The seq of the oldest unread message; infinite if there is none. */
  readonly oldest: Seq;
  readonly readTo: Seq;
  readonly shifts: number;
}

export class PlaceUnreadCounts {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #unread: UnreadRows;
  readonly #topics: Pick<TopicsTable, 'all' | 'shiftsIn'>;
  readonly #counted = new Map<PlaceKey, Counted>();
  #query: UnreadQuery | null = null;

  constructor(db: SqlDatabase, unread: UnreadRows, topics: Pick<TopicsTable, 'all' | 'shiftsIn'>) {
    this.#sql = prepare(db);
    this.#unread = unread;
    this.#topics = topics;
  }

  /** Call when rows have been modified, or added after row `lastOld`. */
  invalidate(changed: readonly RowIndex[], lastOld: RowIndex): void {
    if (this.#counted.size > 0) this.#drop(this.#sql.ofRows.all(JSON.stringify(changed), lastOld));
  }

  /** The topics that have unread messages, and the group's own place if it has any. */
  of(query: UnreadQuery): ReadonlyMap<PlaceKey, Counted> {
    this.#changeQuery(query);
    // No counter of shifts tells when a row has left that place.
    this.#counted.delete(NO_TOPIC);
    const find = this.#unread.finderFor(query, TOPIC_UNREAD_MAX);
    for (const place of [NO_TOPIC, ...this.#topics.all]) {
      const [readTo, shifts] = [readToIn(query, place), this.#topics.shiftsIn(place)];
      const known = this.#counted.get(place);
      if (known?.shifts === shifts && known.readTo <= readTo && readTo < known.oldest) continue;
      const found = find(place);
      const oldest = found[0]?.[2] ?? Infinity;
      this.#counted.set(place, { count: found.length, oldest, readTo, shifts });
    }
    return new Map([...this.#counted].filter(([, { count }]) => count > 0));
  }

  #changeQuery(query: UnreadQuery): void {
    const before = this.#query;
    this.#query = query;
    if (
      before === null ||
      readToIn(query, TOPICS_FLOOR) < readToIn(before, TOPICS_FLOOR) ||
      !isDeepEqual(restOf(before), restOf(query))
    )
      return this.#counted.clear();
    const [old, now] = [new Set(before.except), new Set(query.except)];
    const changed = [...old, ...now].filter((id) => old.has(id) !== now.has(id));
    this.#drop(this.#sql.ofIds.all(idsAsJson(changed)));
  }

  #drop(topics: readonly unknown[]): void {
    for (const topic of topics) this.#counted.delete(topic as TopicId);
  }
}

/** The criteria whose change may affect any topic. */
function restOf({ blocked, readByAuthor, selfPerson, sentAfter, sentElsewhere }: UnreadQuery) {
  return { blocked, readByAuthor, selfPerson, sentAfter, sentElsewhere };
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
