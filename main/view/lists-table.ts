/**
 * The table of the steps of lists (polls and sign-up sheets): picks, added options, closings, schedules, and members' departures. A list's result
 * is recomputed from its steps on every read, because an author can delete an added option, which is then treated as never added.
 */
import type { SqlDatabase } from '#platform/sql';
import type { MessageId, Seq } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { isAddition } from '../../shared/record/record.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import type { ListChange, ListEvent, MemberLeftEvent } from '../../shared/view/seats.ts';
import { AUTHOR, IS_LIST, idBytes, keyBytes, TEXT_ROW } from './stored-row.ts';

/** `step` is JSON. Only an added option has a label. */
export const LISTS_LAYOUT = `
CREATE TABLE steps (
  seq    INTEGER PRIMARY KEY,
  id     BLOB    NOT NULL UNIQUE,
  list   BLOB    NOT NULL,
  author BLOB    NOT NULL,
  label  TEXT,
  step   TEXT    NOT NULL
) STRICT;
CREATE INDEX steps_of ON steps (list, seq);
CREATE INDEX steps_by ON steps (author, list);
CREATE TABLE gone (seq INTEGER PRIMARY KEY, step TEXT NOT NULL) STRICT;
CREATE INDEX rows_lists ON rows (place) WHERE ${IS_LIST};
`;

/** SQL for a message in `rows`: the option labels that its author has added, one per line; null if there are none. */
export const ADDED_LABELS = `CASE WHEN ${IS_LIST} THEN (
  SELECT group_concat(label, char(10) ORDER BY seq) FROM steps WHERE list = rows.id AND author = ${AUTHOR}) END`;

/** The kind with which a `MemberLeftEvent` is stored. */
const STORED_DEPARTURE = 'gone';

export type Steps = 'all' | 'without-picks';

export class ListsTable {
  readonly #sql: ReturnType<typeof prepare>;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** Stores a step. It is ignored unless its list precedes it in the log. */
  add(change: ListChange, { body, id, seq }: Entry): void {
    const label = change.kind === 'option' ? change.label : null;
    const list = idBytes(change.message);
    const author = keyBytes(change.author);
    // An admin's schedule has one of two types, of which one is a control record.
    const isErasable = change.kind === 'schedule' && change.asAdmin && isAddition(body);
    const step = JSON.stringify(isErasable ? { ...change, isErasable } : change);
    this.#sql.add.run(seq, idBytes(id), author, label, step, list, seq);
  }

  /** Records that a member left at `seq`. Returns the indexes of the lists that they may be on. */
  trackMemberLeft(event: MemberLeftEvent, seq: Seq): readonly RowIndex[] {
    this.#sql.addDeparture.run(seq, JSON.stringify({ ...event, kind: STORED_DEPARTURE }));
    // An heir is on lists without a step of their own.
    return this.#sql.inheritanceOf.get(event.author) === undefined
      ? (this.#sql.listsWith.all(keyBytes(event.author)) as RowIndex[])
      : this.rowIndexes();
  }

  /** The steps of a list up to seq `upTo`, in order. */
  of({ id, seq }: Pick<Row, 'id' | 'seq'>, upTo: Seq, which: Steps): readonly ListEvent[] {
    const steps = this.#sql.of.all(
      idBytes(id),
      upTo,
      Number(which === 'all'),
      seq,
      upTo,
    ) as string[];
    return steps.map((text) => {
      const step = JSON.parse(text) as
        | ListChange
        | (Omit<MemberLeftEvent, 'kind'> & { kind: typeof STORED_DEPARTURE });
      return step.kind === STORED_DEPARTURE ? { ...step, kind: 'member-left' } : step;
    });
  }

  /** The change that a reply to `list` is the notice of; null for any other reply. Its author writes it right after the notice. */
  changeAnnouncedBy(
    { id, seq }: Pick<Row, 'id' | 'seq'>,
    author: Uint8Array,
    list: MessageId,
  ): Extract<ListChange, { kind: 'schedule' }> | null {
    const text = this.#sql.next.get(author, idBytes(list), seq) as string | undefined;
    const step = text === undefined ? null : (JSON.parse(text) as ListChange);
    return step?.kind === 'schedule' && step.notice === id ? step : null;
  }

  /** The row indexes of all lists that are neither deleted nor hidden, the newest first. */
  rowIndexes(): readonly RowIndex[] {
    return this.#sql.rowIndexes.all() as RowIndex[];
  }

  /**
   * The list of the added option or the schedule `id`; null unless `author` wrote it. Other steps are control records, and cannot be
   * deleted.
   */
  messageOf(id: Uint8Array, author: Uint8Array): Uint8Array | null {
    return (this.#sql.messageOf.get(id, author) as Uint8Array | undefined) ?? null;
  }

  remove(id: Uint8Array): void {
    this.#sql.remove.run(id);
  }

  removeAllOf(list: Uint8Array): void {
    this.#sql.removeAllOf.run(list);
  }
}

function prepare(db: SqlDatabase) {
  return {
    add: db.prepare(
      `INSERT INTO steps (seq, id, list, author, label, step)
       SELECT ?, ?, id, ?, ?, ? FROM rows WHERE id = ? AND seq < ? AND ${IS_LIST}`,
    ),
    addDeparture: db.prepare('INSERT INTO gone (seq, step) VALUES (?, ?)'),
    inheritanceOf: db.prepare(`SELECT seq FROM gone WHERE step ->> 'heir' = ?`),
    listsWith: db
      .prepare('SELECT place FROM rows WHERE id IN (SELECT list FROM steps WHERE author = ?)')
      .pluck(),
    of: db
      .prepare(
        `SELECT step, seq FROM steps WHERE list = ? AND seq <= ? AND (? OR NOT instr(step, '"kind":"pick"'))
         UNION ALL SELECT step, seq FROM gone WHERE seq > ? AND seq <= ? ORDER BY seq`,
      )
      .pluck(),
    next: db
      .prepare(
        'SELECT step FROM steps WHERE author = ? AND list = ? AND seq > ? ORDER BY seq LIMIT 1',
      )
      .pluck(),
    rowIndexes: db
      .prepare(`SELECT place FROM rows WHERE ${IS_LIST} AND kind = ${TEXT_ROW} ORDER BY place DESC`)
      .pluck(),
    messageOf: db
      .prepare(`SELECT list FROM steps WHERE id = ? AND author = ?
         AND (label IS NOT NULL OR step ->> 'isErasable'
              OR step ->> 'kind' = 'schedule' AND NOT step ->> 'asAdmin')`)
      .pluck(),
    remove: db.prepare('DELETE FROM steps WHERE id = ?'),
    removeAllOf: db.prepare('DELETE FROM steps WHERE list = ?'),
  };
}
