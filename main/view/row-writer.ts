/** Writes the result of folding the log's entries to the view's tables: new rows, changes to messages, and deletions. */
import type { SqlDatabase } from '#platform/sql';
import { firstDeviceOf, type PersonKey, type Seq } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { isThreadOnly } from '../../shared/record/record.ts';
import { type Deletion, type MessageChange, topicSetBy } from '../../shared/view/changes.ts';
import type { FoldUpdate } from '../../shared/view/fold.ts';
import { type ArrivalInfo, finalArrival } from '../../shared/view/late-arrival.ts';
import { memberLeftIn, type RowIndex, type Row } from '../../shared/view/row.ts';
import { type Clocks, correctedTimeOf } from '../../shared/view/written-at.ts';
import type { RowTimes, TimesLookup } from './carried-times.ts';
import type { ChangesTable } from './changes-table.ts';
import type { ExpiriesTable } from './expiries-table.ts';
import type { HiddenTable } from './hidden-table.ts';
import type { ListsTable } from './lists-table.ts';
import type { MentionsTable } from './mentions-table.ts';
import type { ProofsTable } from './proofs-table.ts';
import type { SearchIndex } from './search/search-index.ts';
import {
  COLUMNS,
  ERASED_ROW,
  idBytes,
  idOf,
  IN_THREAD,
  keyBytes,
  columnsOf,
  type StoredRow,
  rowIdOf,
  rowOf,
} from './stored-row.ts';
import type { ThreadsIndex } from './threads-index.ts';
import type { TopicsTable } from './topics-table.ts';

const NO_ROWS: readonly RowIndex[] = [];

/** The entries with a seq above `after` became final on this computer at the time `at`, milliseconds since 1970. */
export interface CommitTiming {
  readonly after: Seq;
  readonly at: number;
  /** Clock offsets of their authors. */
  readonly clocks: Clocks;
  /** If omitted, no message counts as late. */
  readonly arrivals?: ArrivalInfo | undefined;
}

export interface Tables {
  readonly changes: ChangesTable;
  readonly expiries: ExpiriesTable;
  readonly hidden: HiddenTable;
  readonly lists: ListsTable;
  readonly proofs: ProofsTable;
  readonly mentions: MentionsTable;
  readonly threads: ThreadsIndex;
  readonly topics: TopicsTable;
  readonly search: SearchIndex;
}

/** Runs inside the transactions of `ViewDatabase`. */
export class RowWriter {
  /** Erased text may still be in the WAL. `ViewDatabase` resets this when it truncates the WAL. */
  hasErased = false;
  readonly #sql: ReturnType<typeof prepare>;
  readonly #tables: Tables;
  readonly #carriedTimesOf: TimesLookup | undefined;
  /** The rows whose thread the current deletion has changed. */
  #rethreaded = NO_ROWS;
  /** A cache of the `authors` table. */
  readonly #authors = new Map<PersonKey, number>();

  constructor(db: SqlDatabase, tables: Tables, carriedTimesOf?: TimesLookup) {
    this.#sql = prepare(db);
    this.#tables = tables;
    this.#carriedTimesOf = carriedTimesOf;
  }

  /** Returns the indexes of the rows that were modified after they had been inserted. */
  apply(
    updates: readonly FoldUpdate[],
    entryAt: (seq: Seq) => Entry,
    timing: CommitTiming,
  ): ReadonlySet<RowIndex> {
    const changed = new Set<RowIndex>();
    for (const update of updates) {
      if (update.kind === 'added') {
        for (const rowIndex of this.#add(update.row, entryAt(update.row.seq), timing))
          changed.add(rowIndex);
      } else {
        const apply = () => this.#applyChange(update, entryAt(update.seq));
        for (const rowIndex of this.#rowsChangedBy(update, apply)) changed.add(rowIndex);
        const notice = update.kind === 'schedule' ? update.notice : null;
        const noticeRow = notice === null ? null : this.rowIndexOfMessage(idBytes(notice));
        if (noticeRow !== null) changed.add(noticeRow);
      }
    }
    return changed;
  }

  /** Returns the indexes of the modified rows. */
  erase(deletions: readonly Deletion[]): readonly RowIndex[] {
    return deletions.flatMap((deletion) =>
      this.#rowsChangedBy(deletion, () =>
        this.#erase(idBytes(deletion.message), keyBytes(deletion.author)),
      ),
    );
  }

  /** Erases the messages that are due, deleted ones included, and takes their rows out of every list. Returns the indexes of the modified rows. */
  expire(now: number): readonly RowIndex[] {
    return this.#tables.expiries.takeDue(now).flatMap((rowIndex) => {
      const [, , id, , author] = this.#sql.at.get(rowIndex) as StoredRow;
      return this.#rowsChangedBy({ kind: 'deletion', message: idOf(id) }, () => {
        const mayBeRoot = !this.#tables.threads.isThreadOnly(rowIndex);
        this.#erase(id, author);
        this.#markExpired(rowIndex, mayBeRoot);
        return rowIndex;
      });
    });
  }

  #markExpired(rowIndex: RowIndex, mayBeRoot: boolean): void {
    this.#sql.markExpired.run(
      JSON.stringify({ by: null, isExpired: true, mayBeRoot: mayBeRoot || null }),
      rowIndex,
    );
    this.#placeIfExpired(rowIndex);
  }

  /** An expired message keeps its place only while answers stay in its thread, which nothing else would lead to. */
  #placeIfExpired(rowIndex: RowIndex): void {
    const { threads, topics } = this.#tables;
    const isNeeded = threads.isExpiredRootNeeded(rowIndex);
    if (isNeeded === true) topics.applyLastMove(rowIndex);
    else if (isNeeded === false) topics.moveIntoThread(rowIndex);
  }

  /** The row that `apply` modifies. Deleting or hiding an answer also changes what its root shows of the thread. */
  #rowsChangedBy(
    { kind, message }: Pick<MessageChange, 'kind' | 'message'>,
    apply: () => RowIndex | null,
  ): readonly RowIndex[] {
    const changesCount = kind === 'deletion' || kind === 'hiding';
    const root = changesCount ? this.#tables.threads.rootOf(idBytes(message)) : null;
    this.#rethreaded = NO_ROWS;
    const rowIndex = apply();
    if (rowIndex === null) return NO_ROWS;
    if (root !== null) this.#placeIfExpired(root);
    return [rowIndex, ...(root === null ? [] : [root]), ...this.#rethreaded];
  }

  /** Inserts a row. Returns the indexes of older rows that it affects. */
  #add(row: Row, entry: Entry, timing: CommitTiming): readonly RowIndex[] {
    const id = rowIdOf(entry);
    const { arrivedAt, finalAt, writtenAt } =
      this.#carriedTimesOf?.(id) ?? timesOf(row, entry, timing);
    const { kind, body, more } = columnsOf(row, entry, writtenAt, arrivedAt);
    const { mentions, threads, topics } = this.#tables;
    const { rowIndex, seq, topic = null } = row;
    const author = this.#authorNumberOf(row.author);
    const link = threads.linkOf(row);
    const staysInThread =
      entry.kind === 'message' && isThreadOnly(entry.body) && threads.staysInThread(row, link);
    this.#sql.add.run(
      rowIndex,
      seq,
      id,
      kind,
      author,
      entry.sentAt,
      body,
      more,
      staysInThread ? IN_THREAD : topic,
      finalAt,
      link.replyTo,
      link.root,
    );
    if (body !== null) this.#tables.proofs.add(row, entry, body.length - 1);
    const namedBy = row.kind === 'text' && row.writtenIn !== undefined ? entry.id : entry.after;
    const root = link.root === null ? null : threads.rootOf(id);
    if (staysInThread) topics.addInThread(row, root);
    else if (row.topic !== undefined && namedBy !== null) topics.add(row, row.topic, namedBy);
    if (row.kind === 'text' && row.mentions) mentions.add(id, row.author, row.mentions);
    if (row.kind === 'erased' && row.isExpired) this.#addExpired(id, rowIndex, !staysInThread);
    else if (row.expiresAt !== undefined) this.#tables.expiries.add(rowIndex, row.expiresAt);
    if (root !== null && staysInThread) this.#placeIfExpired(root);
    if (root !== null) return [root];
    const leaver = memberLeftIn(row);
    return leaver === null ? NO_ROWS : this.#tables.lists.trackMemberLeft(leaver, row.seq);
  }

  /** Its changes may have come first. */
  #addExpired(id: Uint8Array, rowIndex: RowIndex, mayBeRoot: boolean): void {
    this.#tables.changes.removeAllOf(id);
    this.#tables.lists.removeAllOf(id);
    this.#markExpired(rowIndex, mayBeRoot);
  }

  #authorNumberOf(author: PersonKey): number {
    const number = this.#authors.get(author) ?? (this.#sql.author.get(keyBytes(author)) as number);
    this.#authors.set(author, number);
    return number;
  }

  /** Returns the index of the affected row; null if there is none. */
  #applyChange(change: MessageChange, entry: Entry): RowIndex | null {
    const message = idBytes(change.message);
    if (change.kind !== 'move' && change.barredTopics !== undefined) this.#move(change, entry);
    switch (change.kind) {
      case 'deletion':
        if (change.asAdmin) return this.#eraseAsAdmin(message, change.author);
        // A message that precedes its device's admission has that device as its author.
        return (
          this.#erase(message, keyBytes(change.author)) ??
          (entry.author === firstDeviceOf(change.author)
            ? null
            : this.#erase(message, keyBytes(entry.author)))
        );
      case 'move':
        return this.#move(change, entry);
      case 'hiding':
        this.#tables.search.beforeTextChange(message);
        this.#tables.hidden.track(change);
        break;
      case 'pick':
      case 'option':
      case 'closing':
      case 'schedule':
        if (change.kind === 'option') this.#tables.search.beforeTextChange(message);
        this.#tables.lists.add(change, entry);
        break;
      case 'edit':
      case 'link-preview':
      case 'reduced-picture':
      case 'reaction':
        // A deletion takes effect before it is final, so changes with lower seqs can still arrive after it.
        if (this.#find(message)?.[3] === ERASED_ROW) return null;
        if (change.kind !== 'reaction') this.#tables.search.beforeTextChange(message);
        this.#tables.changes.add(change, entry);
        if (change.kind === 'edit')
          this.#tables.mentions.add(message, change.author, change.mentions ?? []);
    }
    return this.rowIndexOfMessage(message);
  }

  /** Applies what a change does to its message's topic. One that precedes its message does nothing to it. */
  #move(change: MessageChange, entry: Entry): RowIndex | null {
    const stored = this.#find(idBytes(change.message));
    if (stored === undefined) return null;
    const [, , , kind] = stored;
    if (kind > ERASED_ROW) return null;
    const row = rowOf(stored);
    const topic = row.staysInThread ? undefined : topicSetBy(change, row);
    if (topic !== undefined) this.#tables.topics.move(row, topic, change, entry);
    return row.rowIndex;
  }

  /** Deletes a change, if `author` made it. */
  #eraseChange(id: Uint8Array, author: Uint8Array): RowIndex | null {
    for (const table of [this.#tables.changes, this.#tables.lists]) {
      const message = table.messageOf(id, author);
      if (message === null) continue;
      this.hasErased = true;
      this.#tables.search.beforeTextChange(message);
      table.remove(id);
      this.#tables.topics.remove(id, author);
      return this.rowIndexOfMessage(message);
    }
    return this.#tables.topics.remove(id, author);
  }

  /** Erases a message with all its changes, or a single change, if it is by `author`. */
  #erase(id: Uint8Array, author: Uint8Array): RowIndex | null {
    const stored = this.#find(id);
    if (stored === undefined) return this.#eraseChange(id, author);
    const [rowIndex, , , kind, by] = stored;
    if (kind >= ERASED_ROW || !author.every((byte, i) => byte === by[i])) return null;
    this.hasErased = true;
    this.#tables.search.beforeTextChange(id);
    this.#tables.changes.removeAllOf(id);
    this.#tables.lists.removeAllOf(id);
    this.#tables.hidden.remove(id);
    this.#tables.proofs.remove(rowIndex);
    this.#tables.mentions.remove(rowIndex);
    const wasThreadOnly = this.#tables.threads.isThreadOnly(rowIndex);
    this.#rethreaded = this.#tables.threads.cutChainAt(id, rowIndex);
    this.#sql.erase.run(ERASED_ROW, rowIndex);
    // A tombstone names no topic, and a rebuilt view must have the same rows.
    this.#tables.topics.remove(id, author);
    if (wasThreadOnly) this.#tables.topics.moveIntoThread(rowIndex);
    else this.#tables.topics.applyLastMove(rowIndex);
    return rowIndex;
  }

  /** A tombstone names only the admin's device, so its row gets the person here. What its author has deleted stays as it is. */
  #eraseAsAdmin(id: Uint8Array, admin: PersonKey): RowIndex | null {
    const stored = this.#find(id);
    if (stored === undefined) return null;
    const [rowIndex, , , kind, author] = stored;
    if (kind > ERASED_ROW || (kind === ERASED_ROW && !('by' in rowOf(stored)))) return null;
    this.#erase(id, author);
    this.#sql.setDeleter.run(admin, rowIndex);
    return rowIndex;
  }

  #find(id: Uint8Array): StoredRow | undefined {
    return this.#sql.find.get(id) as StoredRow | undefined;
  }

  rowIndexOfMessage(id: Uint8Array): RowIndex | null {
    return this.#find(id)?.[0] ?? null;
  }
}

function timesOf(row: Row, entry: Entry, { after, arrivals, at, clocks }: CommitTiming): RowTimes {
  if (row.seq <= after) return { writtenAt: entry.sentAt, arrivedAt: null, finalAt: null };
  const arrivedAt = row.kind === 'text' ? finalArrival(entry, row.author, clocks, arrivals) : null;
  return { writtenAt: correctedTimeOf(entry, clocks), arrivedAt: arrivedAt ?? null, finalAt: at };
}

function prepare(db: SqlDatabase) {
  return {
    add: db.prepare(
      `INSERT INTO rows (place, seq, id, kind, author_number, sent_at, body, more, topic, final_at, reply_to, thread)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    ),
    // The update changes nothing; without it, an existing row would not be returned.
    author: db
      .prepare(
        'INSERT INTO authors (key) VALUES (?) ON CONFLICT DO UPDATE SET key = key RETURNING number',
      )
      .pluck(),
    find: db.prepare(`SELECT ${COLUMNS} FROM rows WHERE id = ?`).raw(),
    at: db.prepare(`SELECT ${COLUMNS} FROM rows WHERE place = ?`).raw(),
    markExpired: db.prepare(
      "UPDATE rows SET more = json_patch(coalesce(more, '{}'), ?) WHERE place = ?",
    ),
    erase: db.prepare(
      'UPDATE rows SET kind = ?, body = NULL, is_forged = NULL, reply_to = NULL, thread = NULL WHERE place = ?',
    ),
    setDeleter: db.prepare(
      "UPDATE rows SET more = json_set(coalesce(more, '{}'), '$.by', ?) WHERE place = ?",
    ),
  };
}
