/** A view's queries for what is new to the user, or concerns them: unread messages, unread threads, and mentions. */
import { isMentioned } from '../../shared/mentions.ts';
import type { MessageId, PersonKey, Seq } from '../../shared/model.ts';
import { isImportant } from '../../shared/notifications.ts';
import { ALL_THREADS, threadMarkKey } from '../../shared/thread-marks.ts';
import type { Unread } from '../../shared/view/query-results.ts';
import { type Row, type RowFilter, type RowIndex, UNREAD_MAX } from '../../shared/view/row.ts';
import type { Tables } from './row-writer.ts';
import { idBytes } from './stored-row.ts';
import type { UnreadColumns, UnreadRows } from './unread.ts';
import type { UnreadAside, UnreadQuery, UnreadRowList } from './view-messages.ts';

/** Unread messages that are listed although they are not important. The rest is only counted, since reading a row verifies its signature. */
const UNREAD_ROWS_LISTED = 20;

/** See `ViewDatabase`. */
interface RowReader {
  readonly rowCount: RowIndex;
  countIn(filter: RowFilter, before: RowIndex): number;
  find(ids: readonly MessageId[]): Row[];
  rowIndexOf(seq: Seq): RowIndex;
  rows(from: RowIndex, limit: number): Row[];
  rowsAt(rowIndexes: readonly RowIndex[]): Row[];
}

export class NewsQueries {
  readonly #view: RowReader;
  readonly #tables: Tables;
  readonly #unread: UnreadRows;

  constructor(view: RowReader, tables: Tables, unread: UnreadRows) {
    this.#view = view;
    this.#tables = tables;
    this.#unread = unread;
  }

  /** Unread messages by others, in a topic or in the view of all topics. `first` is a position there. */
  unread(request: UnreadQuery): Unread {
    const { muted = [], topic } = request;
    const found = this.#unread.find(request);
    const [rowIndex] = found[0] ?? [];
    const first =
      rowIndex === undefined ? null : this.#view.countIn(topic ?? { muted }, rowIndex) + 1;
    return { count: found.length, first, mentions: this.#importantAmong(found, request).length };
  }

  #importantAmong(found: readonly UnreadColumns[], reader: UnreadQuery): readonly Row[] {
    const rowIndexes = found.flatMap(([rowIndex, mayMentionOrReply]) =>
      mayMentionOrReply === 1 ? rowIndex : [],
    );
    return this.#view.rowsAt(rowIndexes).filter((row) => this.#isMention(row, reader));
  }

  /** A person follows the threads in which they have written or are mentioned by name. */
  unreadAside(request: UnreadQuery & { readonly threads: readonly MessageId[] }): UnreadAside {
    const { muted = [], readIn = {}, selfPerson } = request;
    const { mentions, threads } = this.#tables;
    const isFollowed = (root: MessageId): boolean =>
      threads.hasWrittenIn(idBytes(root), selfPerson) ||
      mentions.isNamedIn(idBytes(root), selfPerson);
    const allReadTo = readIn[ALL_THREADS] ?? 0;
    const from = this.#view.rowIndexOf(allReadTo + 1);
    const marked = threads
      .activeFrom(from)
      .filter(isFollowed)
      .map((root) => [root, Math.max(allReadTo, readIn[threadMarkKey(root)] ?? 0)] as const);
    const unread = this.#unread.inThreads(request, marked);
    const toEverybody = this.#unread
      .toEverybodyInThreads(request, from)
      .flatMap((rowIndex) => (unread.includes(rowIndex) ? [] : this.#view.rows(rowIndex, 1)))
      .filter(({ seq, threadRoot = '' }) => seq > (readIn[threadMarkKey(threadRoot)] ?? 0))
      .filter((row) => row.kind === 'text' && isMentioned(row, selfPerson));
    const answers = [...this.#view.rowsAt(unread.slice(-UNREAD_MAX)), ...toEverybody];
    const findInTopic = this.#unread.finderFor(request, UNREAD_MAX, 'last');
    const inMuted = muted.flatMap((topic) => {
      const found = new Map([
        ...findInTopic(topic),
        ...this.#unread.mentionsInMuted(request, topic),
      ]);
      return this.#importantAmong([...found], request);
    });
    return {
      rows: [...answers, ...inMuted].filter((row) => row.kind === 'text'),
      followed: request.threads.filter(isFollowed),
      threadsReadTo: Math.min(threads.lastSeq, ...answers.map(({ seq }) => seq - 1)),
    };
  }

  /** The newest messages by others that mention a person, the newest first. */
  mentionsOf(person: PersonKey, limit: number): Row[] {
    const found: Row[] = [];
    for (let before = this.#view.rowCount + 1; before > 0 && found.length < limit;) {
      const page = this.#tables.mentions.newestOf(person, before, limit);
      const rows = this.#view.rowsAt(page).toReversed();
      found.push(...rows.filter((row) => row.kind === 'text' && isMentioned(row, person)));
      before = page[limit - 1] ?? 0;
    }
    return found.slice(0, limit);
  }

  unreadRows(request: UnreadQuery): UnreadRowList {
    const rows: Row[] = [];
    let [others, unlisted] = [0, 0];
    for (const [rowIndex, mayMentionOrReply] of this.#unread.find(request, UNREAD_MAX, 'last')) {
      const hasRoom = others < UNREAD_ROWS_LISTED;
      const [row] = hasRoom || mayMentionOrReply === 1 ? this.#view.rows(rowIndex, 1) : [];
      if (row !== undefined && this.#isMention(row, request)) rows.push(row);
      else if (row === undefined || !hasRoom) unlisted += 1;
      else {
        rows.push(row);
        others += 1;
      }
    }
    const all = [...rows, ...this.#mentionedByEdit(request)].toSorted((a, b) => a.seq - b.seq);
    const parentIds = all.flatMap((row) => (row.kind === 'text' && row.replyTo) || []);
    const parents = new Map(this.#view.find(parentIds).map(({ author, id }) => [id, author]));
    return { rows: all, parents, unlisted };
  }

  /** The messages that did not mention the user when they read them, and do now. */
  #mentionedByEdit({ after, except, readIn = {}, selfPerson }: UnreadQuery): readonly Row[] {
    const ids = this.#tables.changes
      .editsAfter(after, UNREAD_MAX)
      .filter((edit) => isMentioned(edit, selfPerson) && !except.includes(edit.id))
      .map(({ message }) => message);
    return this.#view.find([...new Set(ids)]).filter((row) => {
      if (row.kind !== 'text' || row.author === selfPerson) return false;
      const read = this.#tables.changes.versionAt(
        row.id,
        Math.max(after, readIn[row.topic ?? ''] ?? 0),
      );
      const wasMentioned =
        (read?.kind === 'text' || read?.kind === 'edit') && isMentioned(read, selfPerson);
      return !wasMentioned && isMentioned(row, selfPerson);
    });
  }

  #isMention(row: Row, reader: UnreadQuery): boolean {
    if (row.kind !== 'text') return false;
    const [parent] = row.replyTo === undefined ? [] : this.#view.find([row.replyTo]);
    return isImportant(row, reader, parent?.author);
  }
}
