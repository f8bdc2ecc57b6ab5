/** Counts the messages that nobody has read: of a whole conversation, or of one topic. */
import type { Database } from 'better-sqlite3';
import type { Seq } from '../../shared/model.ts';
import { type Place, UNREAD_MAX } from '../../shared/view/row.ts';
import { HIDDEN, keyBytes } from './row-record.ts';
import type { UnreadQuestion } from './view-messages.ts';

/** A message that nobody has read, and whether its record can mention or answer somebody. */
export type UnreadRecord = [place: Place, refers: 0 | 1];

/** In the database of a view. */
export class UnreadRows {
  readonly #run: ReturnType<typeof prepare>;
  readonly #placeOf: (seq: Seq) => Place;

  /** `placeOf` gives the first row from a number on. */
  constructor(db: Database, placeOf: (seq: Seq) => Place) {
    this.#run = prepare(db);
    this.#placeOf = placeOf;
  }

  /** The first unread messages, `limit` at most. Of the whole conversation it leaves out muted topics. */
  find(
    { after, except, muted = [], readIn = {}, self, topic }: UnreadQuestion,
    limit = UNREAD_MAX,
  ): readonly UnreadRecord[] {
    const others = {
      self: keyBytes(self),
      except: JSON.stringify(except.map((id) => id.replaceAll('-', ''))),
      limit,
    };
    if (topic !== undefined) {
      const from = this.#placeOf(Math.max(after, readIn[topic] ?? 0) + 1);
      return this.#run.inTopic.all({ ...others, from, topic }) as UnreadRecord[];
    }
    const never = muted.map((id) => [id, Number.MAX_SAFE_INTEGER] as const);
    const read = JSON.stringify({ ...readIn, ...Object.fromEntries(never) });
    return this.#run.inAll.all({
      ...others,
      from: this.#placeOf(after + 1),
      read,
    }) as UnreadRecord[];
  }
}

function prepare(db: Database) {
  const unreadWhere = (condition: string) =>
    db
      .prepare(
        `SELECT place, coalesce(substr(body, 1, 1) BETWEEN x'02' AND x'04', 0) FROM rows
         WHERE ${condition} AND place >= @from AND kind < ${HIDDEN} AND author <> @self
           AND id NOT IN (SELECT unhex(value) FROM json_each(@except))
         ORDER BY place LIMIT @limit`,
      )
      .raw();
  return {
    inAll: unreadWhere(
      `(topic IS NULL OR seq > coalesce(json_extract(@read, '$."' || topic || '"'), 0))`,
    ),
    inTopic: unreadWhere('topic = @topic'),
  };
}
