/**
 * Threads, read from the column `thread` of the rows: the id of the first message. A message names that root in its record. A reply that
 * names none is *chained*: it has the column `reply_to`, and belongs to its parent's thread.
 *
 * A tombstone keeps only its type, so every rule here gives the same rows whether a message is erased before or after it is folded.
 */
import type { SqlDatabase } from '#platform/sql';
import type { MessageId, PersonKey, TopicId } from '../../shared/model.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
import { THREAD_FILE, THREAD_TEXT } from '../../shared/record/record-types.ts';
import { REPLIERS_MAX, type Row, type RowIndex, type ThreadFilter } from '../../shared/view/row.ts';
import {
  AUTHOR,
  ERASED_ROW,
  hasType,
  idBytes,
  idOf,
  isBy,
  keyBytes,
  STAYS_IN_THREAD,
  TEXT_ROW,
} from './stored-row.ts';
import { idsAsJson } from './unread.ts';

export const THREADS_LAYOUT = `
CREATE INDEX replies ON rows (reply_to) WHERE reply_to IS NOT NULL;
CREATE INDEX answers ON rows (thread) WHERE thread IS NOT NULL;
CREATE INDEX answers_by ON rows (thread, author_number) WHERE thread IS NOT NULL;
CREATE INDEX thread_only ON rows (place, thread, topic) WHERE ${STAYS_IN_THREAD};
`;

/** SQL for an expired message that stood in the conversation. */
const IS_EXPIRED_ROOT = "more ->> 'mayBeRoot' IS NOT NULL";

/** A chained reply that is further from its root belongs to its parent alone. This bounds the work of a deletion in the chain. */
const CHAIN_MAX = 50;

/** A thread's repliers are those of its newest answers. */
const REPLIERS_AMONG = 50;

interface ThreadLink {
  readonly root: Uint8Array | null;
  /** The parent of a chained reply. */
  readonly replyTo: Uint8Array | null;
}

const NO_LINK: ThreadLink = { root: null, replyTo: null };

type ChainColumns = [rowIndex: RowIndex, replyTo: Uint8Array | null, root: Uint8Array | null];

export class ThreadsIndex {
  readonly #sql: ReturnType<typeof prepare>;
  /** Per root, how often an erasure has added or removed an answer. */
  readonly #shifts = new Map<MessageId, number>();

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** The columns for a row that is about to be added. */
  linkOf(row: Row): ThreadLink {
    if (row.kind !== 'text') return NO_LINK;
    const { id, replyTo, thread } = row;
    const parent = thread === undefined && replyTo !== undefined ? idBytes(replyTo) : null;
    const root = thread === undefined ? parent && this.#rootAbove(parent) : idBytes(thread);
    return root === null ? NO_LINK : { root: idOf(root) === id ? null : root, replyTo: parent };
  }

  /** Follows only earlier rows, so a cycle ends. */
  #rootAbove(parent: Uint8Array): Uint8Array {
    let [id, below, belowIndex] = [parent, parent, Infinity];
    for (let distance = 1; distance <= CHAIN_MAX; distance++) {
      const found = this.#sql.chain.get(id) as ChainColumns | undefined;
      if (found === undefined || found[0] >= belowIndex) return below;
      const [rowIndex, replyTo, root] = found;
      if (replyTo === null) return root ?? id;
      [id, below, belowIndex] = [replyTo, id, rowIndex];
    }
    return parent;
  }

  /**
   * Whether a new row of a thread-only type stays in its thread. A text does only if its root stands in the conversation and its topic has taken it
   * (topic-rights.ts), so no answer is invisible. Any other row has nothing to show.
   */
  staysInThread(row: Row, { root }: ThreadLink): boolean {
    if (row.kind !== 'text') return true;
    const isBarred = row.writtenIn !== undefined && row.topic === undefined;
    return !isBarred && root !== null && this.#sql.canBeRoot.get(root) === 1;
  }

  /** Whether answers stay in the thread of an expired message. Null unless the row is such a message, and stood in the conversation. */
  isExpiredRootNeeded(rowIndex: RowIndex): boolean | null {
    const found = this.#sql.isNeeded.get(rowIndex) as 0 | 1 | undefined;
    return found === undefined ? null : found === 1;
  }

  /** Whether a stored row has a thread-only type. */
  isThreadOnly(rowIndex: RowIndex): boolean {
    return this.#sql.isThreadOnly.get(rowIndex) === 1;
  }

  /**
   * Makes an erased message the root of the chained replies below it, since its tombstone names no parent. Returns the rows that this changes:
   * those replies, and their former roots. Call it before the row loses its thread.
   */
  cutChainAt(message: Uint8Array, rowIndex: RowIndex): readonly RowIndex[] {
    const [, , formerRoot] = this.#sql.chain.get(message) as ChainColumns;
    const below = this.#sql.chainBelow.all(message, rowIndex, message) as [
      RowIndex,
      RowIndex | null,
    ][];
    for (const [reply] of below) this.#sql.setRoot.run(message, reply);
    for (const root of formerRoot === null ? [] : [idOf(formerRoot), idOf(message)])
      this.#shifts.set(root, (this.#shifts.get(root) ?? 0) + 1);
    return below.flat().filter((changed) => changed !== null);
  }

  /** What a thread's first message shows of it. */
  summaryOf(root: Uint8Array): Pick<Row, 'repliers' | 'replyCount'> | null {
    const replyCount = this.#sql.count.get(root) as number;
    if (replyCount === 0) return null;
    const authors = (this.#sql.repliers.all(root) as Uint8Array[]).map((key) => readKey(key, 0));
    return { replyCount, repliers: [...new Set(authors)].slice(0, REPLIERS_MAX) };
  }

  /** The row of the first message of a message's thread, if there is one. */
  rootOf(message: Uint8Array): RowIndex | null {
    return (this.#sql.root.get(message) as RowIndex | undefined) ?? null;
  }

  /** A value that changes whenever all of a thread's rows may have. Its first message may come after its answers, and gives them its topic. */
  shiftsIn({ thread }: ThreadFilter): string {
    return `${this.#shifts.get(thread)} ${this.#sql.topic.get(idBytes(thread)) as TopicId | null}`;
  }

  /** The number of a thread's rows before a row index. */
  countBefore({ thread }: ThreadFilter, before: RowIndex): number {
    const head = this.#headOf(thread);
    if (head[0] === before) return 0;
    return head.length + (this.#sql.countBefore.get(idBytes(thread), before) as number);
  }

  /** The indexes of up to `limit` rows of a thread, from a position on. */
  rowIndexesFrom({ thread }: ThreadFilter, from: number, limit: number): readonly RowIndex[] {
    const root = this.#headOf(thread);
    const head = root.slice(from - 1);
    const range = [limit - head.length, Math.max(0, from - 1 - root.length)];
    return [...head, ...(this.#sql.answers.all(idBytes(thread), ...range) as RowIndex[])];
  }

  /** The row of a thread's first message, unless that is not final. */
  #headOf(thread: MessageId): readonly RowIndex[] {
    const found = this.#sql.chain.get(idBytes(thread)) as ChainColumns | undefined;
    return found === undefined ? [] : [found[0]];
  }

  /**
   * The threads that a person follows, among `roots` and those in which answers stay from a row index on. Each has the first of its rows that
   * the person has written, or that mentions them by name.
   */
  followedBy(
    person: PersonKey,
    from: RowIndex,
    roots: readonly MessageId[],
  ): ReadonlyMap<MessageId, RowIndex> {
    const parameters = { person: keyBytes(person), from, roots: idsAsJson(roots) };
    const found = this.#sql.followed.all(parameters) as [Uint8Array, RowIndex][];
    return new Map(found.map(([root, first]) => [idOf(root), first]));
  }
}

function prepare(db: SqlDatabase) {
  const value = (select: string) => db.prepare(select).pluck();
  const isThreadOnly = `(${STAYS_IN_THREAD} OR coalesce(${hasType(THREAD_TEXT, THREAD_FILE)}, 0))`;
  const threadOnlyRows = `rows INDEXED BY thread_only WHERE ${STAYS_IN_THREAD}`;
  return {
    chain: db.prepare('SELECT place, reply_to, thread FROM rows WHERE id = ?').raw(),
    chainBelow: db
      .prepare(
        `WITH RECURSIVE below (id, place, thread, distance) AS (
           SELECT ?, ?, NULL, 0 UNION ALL
           SELECT rows.id, rows.place, rows.thread, distance + 1 FROM below
           JOIN rows ON reply_to = below.id AND rows.place > below.place WHERE distance < ${CHAIN_MAX}
         )
         SELECT place, (SELECT place FROM rows WHERE id = below.thread) FROM below
         WHERE distance > 0 AND thread IS NOT ?`,
      )
      .raw(),
    topic: value('SELECT topic FROM rows WHERE id = ?'),
    setRoot: db.prepare('UPDATE rows SET thread = ? WHERE place = ?'),
    canBeRoot: value(
      `SELECT kind <= ${ERASED_ROW} AND (NOT ${isThreadOnly} OR ${IS_EXPIRED_ROOT}) FROM rows WHERE id = ?`,
    ),
    isNeeded: value(
      `SELECT EXISTS (SELECT 1 FROM rows AS answer INDEXED BY answers WHERE thread = rows.id AND ${STAYS_IN_THREAD})
       FROM rows WHERE place = ? AND ${IS_EXPIRED_ROOT}`,
    ),
    isThreadOnly: value(`SELECT ${isThreadOnly} FROM rows WHERE place = ?`),
    count: value('SELECT count(*) FROM rows WHERE thread = ?'),
    countBefore: value(
      'SELECT count(*) FROM rows INDEXED BY answers WHERE thread = ? AND place < ?',
    ),
    repliers: value(
      `SELECT ${AUTHOR} FROM (
         SELECT author_number, kind FROM rows INDEXED BY answers WHERE thread = ? ORDER BY place DESC LIMIT ${REPLIERS_AMONG}
       ) AS rows WHERE kind = ${TEXT_ROW}`,
    ),
    root: value('SELECT place FROM rows WHERE id = (SELECT thread FROM rows WHERE id = ?)'),
    answers: value(
      'SELECT place FROM rows INDEXED BY answers WHERE thread = ? ORDER BY place LIMIT ? OFFSET ?',
    ),
    followed: db
      .prepare(
        `WITH active (root) AS MATERIALIZED (
           SELECT thread FROM ${threadOnlyRows} AND place >= +@from UNION SELECT unhex(value) FROM json_each(@roots)
         )
         SELECT root, min(place) FROM (
           SELECT root, place FROM active CROSS JOIN rows ON id = root WHERE ${isBy('@person')}
           UNION ALL SELECT root, place FROM active CROSS JOIN rows INDEXED BY answers_by ON thread = root WHERE ${isBy('@person')}
           UNION ALL SELECT root, place FROM active CROSS JOIN mentions INDEXED BY mentions_in ON thread = root WHERE person = @person
         ) GROUP BY root`,
      )
      .raw(),
  };
}
