/**
 * Assigns rows to topics, and numbers the rows of each `TopicFilter` from 1. That position is not stored, because a move would
 * change it for all later rows. The table counts a topic's rows per block of row indexes instead, so a lookup sums up blocks
 * and then counts within one. The view of all topics subtracts the counts of the rows that it leaves out.
 */
import type { SqlDatabase } from '#platform/sql';
import type { MessageId, TopicId } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { MessageChange } from '../../shared/view/changes.ts';
import type { TopicFilter, RowIndex, Row } from '../../shared/view/row.ts';
import { ERASED_ROW, idBytes, IN_THREAD, keyBytes } from './stored-row.ts';

/** Rows per block. A million rows make a thousand blocks, so both parts of a lookup are short. */
const BLOCK = 1_024;

/** Moves that are remembered: more than expire in one step. */
const RECENT_MOVES_MAX = 4_096;

/**
 * Every record that puts a message into a topic or takes it out (the message itself, a topic assignment, a move or a rewording) is stored, because its author can delete it, which restores
 * the previous topic. An admin's move is a control record and can't be deleted, so its `author` is null.
 *
 * A tombstone names no topic, so a deleted root that was never moved stands in the topic that its first answer names. Each such answer is stored as
 * a move of its root, with a negated seq.
 */
export const TOPICS_LAYOUT = `
CREATE INDEX rows_in ON rows (topic, place) WHERE topic IS NOT NULL;
CREATE INDEX rows_moved ON rows (topic, moved_at) WHERE moved_at IS NOT NULL;
CREATE TABLE blocks (
  topic TEXT NOT NULL, block INTEGER NOT NULL, size INTEGER NOT NULL, PRIMARY KEY (topic, block)
) STRICT, WITHOUT ROWID;
CREATE TABLE moves (
  place INTEGER NOT NULL, seq INTEGER NOT NULL, id BLOB NOT NULL UNIQUE, author BLOB, topic TEXT,
  PRIMARY KEY (place, seq)
) STRICT, WITHOUT ROWID;
`;

/** Maps each filter's positions to the row indexes of the whole conversation. */
export class TopicsTable {
  readonly #sql: ReturnType<typeof prepare>;
  /** Per topic, how often a move has added or removed a row. */
  readonly #shifts = new Map<TopicId, number>();
  /** The topics before and after each row's last move. */
  readonly #recentMoves = new Map<RowIndex, readonly [TopicId | null, TopicId | null]>();

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** The topics that have, or had, a row. */
  get all(): readonly TopicId[] {
    return this.#sql.all.all() as TopicId[];
  }

  /** Registers a new row that has a topic. `assignment` is the id of the record that named the topic. */
  add({ author, rowIndex, seq }: Row, topic: TopicId, assignment: MessageId): void {
    this.#sql.addMove.run(rowIndex, seq, idBytes(assignment), keyBytes(author), topic);
    this.#sql.count.run(topic, blockOf(rowIndex), 1);
  }

  /** Registers a new row that stays in the thread of the row `root`. */
  addInThread({ author, id, rowIndex, seq, topic }: Row, root: RowIndex | null): void {
    this.#sql.count.run(IN_THREAD, blockOf(rowIndex), 1);
    if (root === null || topic === undefined) return;
    this.#sql.addMove.run(root, -seq, idBytes(id), keyBytes(author), topic);
    this.applyLastMove(root);
  }

  /** Takes a row out of the conversation for good. */
  moveIntoThread(rowIndex: RowIndex): void {
    this.#sql.removeMoves.run(rowIndex);
    this.applyLastMove(rowIndex, IN_THREAD);
  }

  /** Puts a row into the topic that a change has set. */
  move(
    row: Pick<Row, 'rowIndex'>,
    topic: TopicId | null,
    change: MessageChange,
    { id, seq }: Entry,
  ): void {
    const author = change.kind === 'move' && change.asAdmin ? null : keyBytes(change.author);
    this.#sql.addMove.run(row.rowIndex, seq, idBytes(id), author, topic);
    this.applyLastMove(row.rowIndex);
  }

  /** Deletes a topic assignment or a move. Returns the index of its row; null unless `author` made it. */
  remove(id: Uint8Array, author: Uint8Array): RowIndex | null {
    const rowIndex = this.#sql.removeMove.get(id, author) as RowIndex | undefined;
    if (rowIndex !== undefined) this.applyLastMove(rowIndex);
    return rowIndex ?? null;
  }

  /** Sets a row's topic to that of its last move, or else to `otherwise`. */
  applyLastMove(rowIndex: RowIndex, otherwise: TopicId | null = null): void {
    const [before, last] = this.#sql.topics.get(rowIndex) as [TopicId | null, TopicId | null];
    const now = last ?? otherwise;
    if (before === now) return;
    this.#sql.setTopic.run(now, rowIndex);
    if (before !== null) this.#shift(before, rowIndex, -1);
    if (now !== null) this.#shift(now, rowIndex, 1);
    if (this.#recentMoves.size >= RECENT_MOVES_MAX) this.#recentMoves.clear();
    this.#recentMoves.set(rowIndex, [before, now]);
  }

  /** Whether a row's last move took it out of the filter. False if that move is forgotten. */
  hasLeft(filter: TopicFilter, rowIndex: RowIndex): boolean {
    const passes = (topic: TopicId | null): boolean =>
      (topic !== null && countedFor(filter).includes(topic)) === (typeof filter === 'string');
    const move = this.#recentMoves.get(rowIndex);
    return move !== undefined && passes(move[0]) && !passes(move[1]);
  }

  #shift(topic: TopicId, rowIndex: RowIndex, by: 1 | -1): void {
    this.#sql.count.run(topic, blockOf(rowIndex), by);
    this.#shifts.set(topic, this.shiftsIn(topic) + 1);
  }

  /** A counter that changes whenever the positions of this filter's rows may have changed. */
  shiftsIn(filter: TopicFilter): number {
    return countedFor(filter).reduce((sum, topic) => sum + (this.#shifts.get(topic) ?? 0), 0);
  }

  /** The number of a filter's rows before a row index. */
  countBefore(filter: TopicFilter, rowIndex: RowIndex): number {
    const block = blockOf(rowIndex);
    const topics = JSON.stringify(countedFor(filter));
    const count = this.#sql.before.get(topics, block, topics, block * BLOCK, rowIndex) as number;
    return typeof filter === 'string' ? count : rowIndex - 1 - count;
  }

  /** The indexes of up to `limit` rows of a filter, from a position on. `rowCount` is that of the whole conversation. */
  rowIndexesFrom(
    filter: TopicFilter,
    { from, limit }: { readonly from: number; readonly limit: number },
    rowCount: RowIndex,
  ): readonly RowIndex[] {
    const topics = JSON.stringify(countedFor(filter));
    const counts = new Map(this.#sql.blocks.all(topics) as [number, number][]);
    const isTopic = typeof filter === 'string';
    const select = isTopic ? this.#sql.within : this.#sql.without;
    const found: RowIndex[] = [];
    let skipped = from - 1;
    for (let block = 0; block <= blockOf(rowCount) && found.length < limit; block++) {
      const [first, last] = [
        Math.max(1, block * BLOCK),
        Math.min(rowCount, (block + 1) * BLOCK - 1),
      ];
      const count = counts.get(block) ?? 0;
      const size = isTopic ? count : last - first + 1 - count;
      if (skipped < size) {
        const wanted = [isTopic ? filter : topics, first, last, limit - found.length, skipped];
        found.push(...(select.all(...wanted) as RowIndex[]));
      }
      skipped = Math.max(0, skipped - size);
    }
    return found;
  }
}

/** The values of the column `topic` that a topic consists of, or that the view of all topics leaves out. */
export function countedFor(filter: TopicFilter): readonly TopicId[] {
  return typeof filter === 'string' ? [filter] : [IN_THREAD, ...filter.muted];
}

function blockOf(rowIndex: RowIndex): number {
  return Math.floor(rowIndex / BLOCK);
}

function prepare(db: SqlDatabase) {
  const counted = '(SELECT value FROM json_each(?))';
  const inBlock = (condition: string) =>
    db
      .prepare(
        `SELECT place FROM rows WHERE ${condition} AND place BETWEEN ? AND ? ORDER BY place LIMIT +? OFFSET +?`,
      )
      .pluck();
  return {
    all: db.prepare(`SELECT DISTINCT topic FROM blocks WHERE topic > '${IN_THREAD}'`).pluck(),
    removeMoves: db.prepare('DELETE FROM moves WHERE place = ?'),
    addMove: db.prepare('INSERT INTO moves (place, seq, id, author, topic) VALUES (?, ?, ?, ?, ?)'),
    removeMove: db.prepare('DELETE FROM moves WHERE id = ? AND author = ? RETURNING place').pluck(),
    topics: db
      .prepare(
        `SELECT topic, (
           SELECT topic FROM moves WHERE place = rows.place AND (seq > 0 OR rows.kind = ${ERASED_ROW}) ORDER BY seq DESC LIMIT 1)
         FROM rows WHERE place = ?`,
      )
      .raw(),
    setTopic: db.prepare(
      'UPDATE rows SET topic = ?, moved_at = (SELECT max(seq) FROM moves WHERE place = rows.place AND seq > 0) WHERE place = ?',
    ),
    count: db.prepare(
      `INSERT INTO blocks (topic, block, size) VALUES (?, ?, ?)
       ON CONFLICT (topic, block) DO UPDATE SET size = size + excluded.size`,
    ),
    before: db
      .prepare(
        `SELECT (SELECT coalesce(sum(size), 0) FROM blocks WHERE topic IN ${counted} AND block < ?)
              + (SELECT count(*) FROM rows INDEXED BY rows_in WHERE topic IN ${counted} AND topic IS NOT NULL AND place >= ? AND place < ?)`,
      )
      .pluck(),
    blocks: db
      .prepare(`SELECT block, sum(size) FROM blocks WHERE topic IN ${counted} GROUP BY block`)
      .raw(),
    within: inBlock('topic = ?'),
    without: inBlock(`(topic IS NULL OR topic NOT IN ${counted})`),
  };
}
