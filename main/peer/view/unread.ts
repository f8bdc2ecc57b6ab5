/**
 * Finds the messages that nobody has read: of a whole conversation, or of one topic. A message counts as read in a topic if it
 * was there when somebody read that topic. So a move may make one new again, and never hides one.
 */
import type { SqlDatabase } from '#platform/sql';
import type { Seq } from '../../../shared/model.ts';
import { type Place, UNREAD_MAX } from '../../../shared/view/row.ts';
import { HIDDEN, keyBytes } from './row-record.ts';
import type { UnreadQuestion } from './view-messages.ts';

/** A message that nobody has read, and whether its record can mention or answer somebody. */
export type UnreadRecord = [place: Place, refers: 0 | 1];

/** In the database of a view. */
export class UnreadRows {
  readonly #run: ReturnType<typeof prepare>;
  readonly #placeOf: (seq: Seq) => Place;

  /** `placeOf` gives the first row from a number on. */
  constructor(db: SqlDatabase, placeOf: (seq: Seq) => Place) {
    this.#run = prepare(db);
    this.#placeOf = placeOf;
  }

  /** The first unread messages, `limit` at most. For the whole conversation, muted topics give only those that may be calls. */
  find(
    { after, except, muted = [], readIn = {}, self, topic }: UnreadQuestion,
    limit = UNREAD_MAX,
  ): readonly UnreadRecord[] {
    const ids = JSON.stringify(except.map((id) => id.replaceAll('-', '')));
    const common = { self: keyBytes(self), except: ids, from: this.#placeOf(after + 1), limit };
    if (topic === undefined) {
      const topics = { readIn: JSON.stringify(readIn), muted: JSON.stringify(muted) };
      return this.#run.inAll.all({ ...common, ...topics }) as UnreadRecord[];
    }
    const readTo = Math.max(after, readIn[topic] ?? 0);
    return this.#run.inTopic.all({
      ...common,
      topic,
      readTo,
      next: this.#placeOf(readTo + 1),
    }) as UnreadRecord[];
  }
}

const REFERS = `coalesce(substr(body, 1, 1) BETWEEN x'02' AND x'04', 0)`;

/** Messages of others that were not read while they waited. */
function othersIn(rows: string, condition: string): string {
  return `SELECT place, ${REFERS} FROM ${rows}
          WHERE ${condition} AND kind < ${HIDDEN} AND author <> @self
            AND id NOT IN (SELECT unhex(value) FROM json_each(@except))`;
}

function prepare(db: SqlDatabase) {
  const first = (select: string) => db.prepare(`${select} ORDER BY place LIMIT @limit`).raw();
  const isNewInTopic = `coalesce(moved_at, seq) > coalesce(json_extract(@readIn, '$."' || topic || '"'), 0)`;
  const isHeard = `(${REFERS} OR topic NOT IN (SELECT value FROM json_each(@muted)))`;
  const movedIn = 'topic = @topic AND moved_at > @readTo AND place >= @from AND place < @next';
  return {
    inAll: first(
      othersIn('rows', `place >= @from AND (topic IS NULL OR ${isNewInTopic} AND ${isHeard})`),
    ),
    inTopic: first(
      `${othersIn('rows INDEXED BY rows_moved', movedIn)}
       UNION ALL ${othersIn('rows', 'topic = @topic AND place >= @next')}`,
    ),
  };
}
