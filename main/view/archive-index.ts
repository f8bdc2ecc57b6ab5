/**
 * Full-text search in chat archives. The view lists the rows that have an archive as their file, and main/groups/open-group/archive-feeder.ts
 * supplies the messages. A file is indexed once, however many rows have it, and is purged when the last of them is deleted.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import type { ArchivedMessage } from '../../shared/archive/archive.ts';
import { ARCHIVE_ENDING, archiveTitleIn } from '../../shared/files/archive-name.ts';
import { concealMarkedSpoilers } from '../../shared/markup/spoilers.ts';
import type { MessageId, PersonKey, TopicId } from '../../shared/model.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import type { ArchiveHit } from '../../shared/view/archive-hits.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import {
  matchSearchTerms,
  normalizeForSearch,
  type ParsedSearch,
} from '../../shared/view/search-text.ts';
import { ftsQueryFor } from './search/search-query.ts';
import {
  AUTHOR,
  COLUMNS,
  ERASED_ROW,
  idOf,
  rowOf,
  type StoredRow,
  TEXT_ROW,
  TOPIC,
  WRITTEN_AT,
} from './stored-row.ts';
import { LONGER_WORD, wordsContaining } from './search/vocabulary-table.ts';

/**
 * Each indexed file also has two tables of its own, for its texts and its vocabulary: dropping a table leaves no copy on disk, whereas
 * deleting rows does (vocabulary-table.ts). FTS5's `secure-delete` is too slow for a whole archive, so a purge merges the index instead.
 */
export const ARCHIVES_LAYOUT = `
CREATE TABLE archive_rows (place INTEGER PRIMARY KEY, digest TEXT NOT NULL) STRICT;
CREATE INDEX archive_rows_by_digest ON archive_rows (digest);
-- "digest" is null while the file is being purged. "count" is the number of its messages in archive_words.
CREATE TABLE archives (
  number INTEGER PRIMARY KEY, digest TEXT UNIQUE, size INTEGER NOT NULL, count INTEGER NOT NULL, is_whole INTEGER NOT NULL
) STRICT;
CREATE VIRTUAL TABLE archive_words USING fts5 (
  text, who, every, content = '', columnsize = 0, prefix = '1 2', tokenize = 'ascii'
);
`;

/** Limits per group. The oldest archives are listed, and those that arrive first are indexed. */
const ARCHIVES_MAX = 2_000;
const INDEXED_BYTES_MAX = 256_000_000;
/** Further words are found only by their beginning. UTF-16 units. */
const VOCABULARY_LENGTH_MAX = 4_000_000;

/** A rowid of `archive_words` has the message's hour (21 bits), its file's number (12) and its position (19), so it orders hits by time. */
const POSITIONS = 2 ** 19;
const NUMBERS = 2 ** 12;
const HOURS = 2 ** 21;

/** Work of one step of a purge: UTF-16 units to remove, or pages to merge. */
const PURGE_LENGTH = 64_000;
const MERGE_PAGES = 200;

/** A hit's text is cut to this many UTF-16 units on each side of its first match. */
const CONTEXT_LENGTH = 400;

/** The token that every message has, for a search with only a date or a topic. */
const EVERY = 'x';

/** A shown row whose file is an archive. */
export interface ListedArchive {
  readonly id: MessageId;
  readonly rowIndex: RowIndex;
  readonly author: PersonKey;
  readonly writtenAt: number;
  readonly topic: TopicId | null;
  readonly digest: string;
  /** The number of its messages that are indexed. */
  readonly count: number;
  readonly isWhole: boolean;
}

export interface ArchiveList {
  readonly archives: readonly ListedArchive[];
  /** The number of archives beyond the limit. */
  readonly unlisted: number;
}

/** The next messages of a valid archive. */
export interface ArchiveSlice {
  readonly digest: string;
  /** The file's size. */
  readonly size: number;
  /** The position of the first message. */
  readonly from: number;
  readonly messages: readonly ArchivedMessage[];
  readonly isLast: boolean;
}

/** `outdated`: the archive was deleted, or the view was rebuilt. */
export type SliceOutcome = 'added' | 'outdated' | 'no-room';

type StoredText = [position: number, time: string, author: string, text: string];

/** Writes inside the transactions of `ViewDatabase`. */
export class ArchiveIndex {
  /** The row index of the archive that was listed last since the view was opened; 0 if none was. */
  newest: RowIndex = 0;
  readonly #db: SqlDatabase;
  readonly #sql: ReturnType<typeof prepare>;
  readonly #textReaders = new Map<number, SqlStatement>();
  /** The words in the vocabulary of the file that is being indexed. */
  #known: { readonly number: number; readonly words: Set<string>; length: number } | null = null;
  /** The words of all files, delimited by line feeds; loaded at the first substring search. */
  #vocabulary: string | null = null;
  #mustPurge: boolean;

  constructor(db: SqlDatabase) {
    this.#db = db;
    this.#sql = prepare(db);
    this.#mustPurge = this.#sql.purged.get() !== undefined;
  }

  /** Lists the archives among the rows behind this index. */
  addRowsAfter(rowIndex: RowIndex): void {
    for (const stored of this.#sql.candidates.all(rowIndex) as StoredRow[]) {
      const file = archiveOf(stored);
      if (file === null) continue;
      [this.newest] = stored;
      this.#sql.addRow.run(this.newest, file.digest);
    }
  }

  /** Unlists those of these rows that are deleted. */
  onRowsModified(rowIndexes: readonly RowIndex[]): void {
    if (rowIndexes.length === 0) return;
    for (const digest of this.#sql.removeErased.all(JSON.stringify(rowIndexes)))
      if (this.#sql.beginPurge.get({ digest }) !== undefined) this.#mustPurge = true;
  }

  list(): ArchiveList {
    type Stored = [
      Uint8Array,
      RowIndex,
      Uint8Array,
      number,
      TopicId | null,
      string,
      number | null,
      number | null,
    ];
    const archives = (this.#sql.list.all() as Stored[]).map(
      ([id, rowIndex, author, writtenAt, topic, digest, count, isWhole]) => {
        const state = { count: count ?? 0, isWhole: isWhole === 1 };
        return {
          id: idOf(id),
          rowIndex,
          author: readKey(author, 0),
          writtenAt,
          topic,
          digest,
          ...state,
        };
      },
    );
    const unlisted =
      archives.length < ARCHIVES_MAX ? 0 : (this.#sql.countShown.get() as number) - ARCHIVES_MAX;
    return { archives, unlisted };
  }

  add({ digest, from, isLast, messages, size }: ArchiveSlice): SliceOutcome {
    const stored = this.#sql.file.get(digest) as [number, number] | undefined;
    if (from !== (stored?.[1] ?? 0) || this.#sql.isListed.get(digest) === undefined)
      return 'outdated';
    const number = stored?.[0] ?? this.#addFile(digest, size);
    if (number === null) return 'no-room';
    const texts = messages.map(({ author, text, time }, at): StoredText => [
      from + at,
      time,
      author,
      concealMarkedSpoilers(text),
    ]);
    const addText = this.#db.prepare(`INSERT INTO archive_${number}_texts VALUES (?, ?, ?, ?)`);
    for (const text of texts) addText.run(text);
    const rows = wordRowsOf(number, texts);
    for (const row of rows) this.#sql.addWords.run(row);
    this.#addVocabulary(number, rows.map(([, words]) => words).join(' '));
    this.#sql.setCount.run(from + messages.length, Number(isLast), number);
    if (isLast) [this.#known, this.#vocabulary] = [null, null];
    return 'added';
  }

  #addFile(digest: string, size: number): number | null {
    const [number, bytes] = this.#sql.room.get() as [number, number];
    if (number >= NUMBERS || bytes + size > INDEXED_BYTES_MAX) return null;
    this.#sql.addFile.run(number, digest, size);
    this.#db.exec(
      `CREATE TABLE archive_${number}_texts (position INTEGER PRIMARY KEY, time TEXT, author TEXT, text TEXT) STRICT;
       CREATE TABLE archive_${number}_vocabulary (words TEXT) STRICT`,
    );
    return number;
  }

  #addVocabulary(number: number, text: string): void {
    if (this.#known?.number !== number) this.#known = { number, words: new Set(), length: 0 };
    const added = addNewWords(this.#known, text);
    if (added !== '')
      this.#db.prepare(`INSERT INTO archive_${number}_vocabulary VALUES (?)`).run(added);
  }

  #loadVocabulary(): string {
    const known = { words: new Set<string>(), length: 0 };
    let list = '\n';
    for (const number of this.#sql.wholeFiles.all() as number[]) {
      if (known.length > VOCABULARY_LENGTH_MAX) break;
      const read = this.#db.prepare(`SELECT words FROM archive_${number}_vocabulary`).pluck();
      for (const words of read.all() as string[]) list += addNewWords(known, words);
    }
    return list;
  }

  get mustPurge(): boolean {
    return this.#mustPurge;
  }

  /** Does one step of removing the deleted archives from the disk. True if that was the last. */
  purge(): boolean {
    const [number, count] = this.#sql.purged.get() as [number, number];
    if (count > 0) {
      const texts: StoredText[] = [];
      let length = 0;
      const read = this.#db.prepare(
        `SELECT * FROM archive_${number}_texts WHERE position < ? ORDER BY position DESC`,
      );
      for (const text of read.raw().iterate(count) as Iterable<StoredText>) {
        texts.push(text);
        length += text.join().length;
        if (length > PURGE_LENGTH) break;
      }
      for (const row of wordRowsOf(number, texts)) this.#sql.removeWords.run(row);
      this.#sql.setCount.run(count - texts.length, 0, number);
      return false;
    }
    // A merge that changes fewer than two rows has found nothing to do.
    const before = this.#sql.changes.get() as number;
    this.#sql.merge.run();
    if ((this.#sql.changes.get() as number) - before >= 2) return false;
    for (const purged of this.#sql.endPurge.all() as number[])
      this.#db.exec(`DROP TABLE archive_${purged}_texts; DROP TABLE archive_${purged}_vocabulary`);
    this.#textReaders.clear();
    [this.#known, this.#vocabulary, this.#mustPurge] = [null, null, false];
    return true;
  }

  /** The newest matches in the wholly indexed archives of these rows. `from:` matches the beginnings of a name's words. */
  find(
    wanted: ParsedSearch,
    rowIndexes: readonly RowIndex[],
    limit: number,
  ): readonly ArchiveHit[] {
    const places = new Map(
      this.#sql.numbers.all(JSON.stringify(rowIndexes)) as [number, RowIndex][],
    );
    const words = ftsQueryFor({ ...wanted, from: [] }, [], (part, wordsMax) =>
      wordsContaining((this.#vocabulary ??= this.#loadVocabulary()), part, wordsMax),
    );
    const names = wanted.from.map((name) => `"${normalizeForSearch(name).replaceAll('"', ' ')}" *`);
    const terms = [words?.match ?? '', names.length > 0 ? `who : (${names.join(' OR ')})` : ''];
    const match = terms.filter((term) => term !== '').join(' AND ') || `every : ${EVERY}`;
    const since = wanted.after === null ? 0 : hourOf(`${wanted.after} 00:00`);
    const until = wanted.before === null ? HOURS : hourOf(`${wanted.before} 00:00`);
    const range = [since, until].map((hour) => hour * NUMBERS * POSITIONS);
    const rowids = this.#sql.find.all(
      match,
      range,
      JSON.stringify([...places.keys()]),
      limit,
    ) as number[];
    return rowids.map((rowid) => {
      const number = Math.floor(rowid / POSITIONS) % NUMBERS;
      const stored = this.#sql.row.get(places.get(number)) as StoredRow;
      const [position, time, author, whole] = this.#textReaderOf(number).get(
        rowid % POSITIONS,
      ) as StoredText;
      const { marks } = matchSearchTerms(whole, wanted);
      const start = Math.max(0, (marks[0]?.[0] ?? 0) - CONTEXT_LENGTH);
      const text = whole.slice(start, start + 2 * CONTEXT_LENGTH);
      return {
        id: idOf(stored[2]),
        archive: { title: archiveOf(stored)?.title ?? '', position },
        author,
        writtenAt: Date.parse(time.replace(' ', 'T')),
        text,
        marks: marks
          .filter(([, to]) => to - start <= text.length)
          .map(([from, to]) => [from - start, to - start]),
      };
    });
  }

  #textReaderOf(number: number): SqlStatement {
    const reader =
      this.#textReaders.get(number) ??
      this.#db.prepare(`SELECT * FROM archive_${number}_texts WHERE position = ?`).raw();
    this.#textReaders.set(number, reader);
    return reader;
  }
}

/** Null unless a row's file is an archive. A hidden row counts, since it may be unhidden. */
function archiveOf(stored: StoredRow): { readonly digest: string; readonly title: string } | null {
  const row = rowOf(stored.with(3, TEXT_ROW) as StoredRow);
  const file = row.kind === 'text' ? row.file : undefined;
  const title = file?.media === 'file' ? archiveTitleIn(file.name) : null;
  return file === undefined || title === null ? null : { digest: file.digest, title };
}

/** Ascending by rowid, since FTS5 begins a new segment at each step back. */
function wordRowsOf(number: number, texts: readonly StoredText[]): [number, string, string][] {
  const rows = texts.map(([position, time, author, text]): [number, string, string] => [
    (hourOf(time) * NUMBERS + number) * POSITIONS + position,
    normalizeForSearch(text),
    normalizeForSearch(author),
  ]);
  return rows.sort(([a], [b]) => a - b);
}

function hourOf(localTime: string): number {
  const hour = Math.floor(Date.parse(`${localTime.replace(' ', 'T')}Z`) / HOUR_MS);
  return Math.max(0, Math.min(hour || 0, HOURS - 1));
}

/** Returns the words that were new, each with a line feed. */
function addNewWords(known: { readonly words: Set<string>; length: number }, text: string): string {
  let added = '';
  for (const word of text.match(LONGER_WORD) ?? []) {
    if (known.length > VOCABULARY_LENGTH_MAX) break;
    if (known.words.has(word)) continue;
    known.words.add(word);
    known.length += word.length + 1;
    added += `${word}\n`;
  }
  return added;
}

function prepare(db: SqlDatabase) {
  const shown = `FROM archive_rows CROSS JOIN rows USING (place) LEFT JOIN archives USING (digest) WHERE kind = ${TEXT_ROW}`;
  return {
    candidates: db
      .prepare(
        `SELECT ${COLUMNS} FROM rows WHERE place > ? AND instr(body, CAST('${ARCHIVE_ENDING}' AS BLOB))`,
      )
      .raw(),
    row: db.prepare(`SELECT ${COLUMNS} FROM rows WHERE place = ?`).raw(),
    addRow: db.prepare('INSERT INTO archive_rows VALUES (?, ?)'),
    removeErased: db
      .prepare(
        `DELETE FROM archive_rows WHERE place IN (SELECT value FROM json_each(?))
         AND (SELECT kind FROM rows WHERE place = archive_rows.place) = ${ERASED_ROW} RETURNING digest`,
      )
      .pluck(),
    isListed: db.prepare('SELECT 1 FROM archive_rows WHERE digest = ?'),
    list: db
      .prepare(
        `SELECT id, place, ${AUTHOR}, ${WRITTEN_AT}, ${TOPIC}, digest, count, is_whole ${shown} ORDER BY place LIMIT ${ARCHIVES_MAX}`,
      )
      .raw(),
    countShown: db.prepare(`SELECT count(*) ${shown}`).pluck(),
    numbers: db
      .prepare(
        `SELECT number, place ${shown} AND is_whole AND archive_rows.place IN (SELECT value FROM json_each(?))`,
      )
      .raw(),
    file: db.prepare('SELECT number, count FROM archives WHERE digest = ?').raw(),
    wholeFiles: db.prepare('SELECT number FROM archives WHERE is_whole').pluck(),
    // The lowest free number, and the bytes of all files.
    room: db
      .prepare(
        `SELECT min(free), (SELECT total(size) FROM archives)
         FROM (SELECT 0 AS free UNION SELECT number + 1 FROM archives EXCEPT SELECT number FROM archives)`,
      )
      .raw(),
    addFile: db.prepare('INSERT INTO archives VALUES (?, ?, ?, 0, 0)'),
    setCount: db.prepare('UPDATE archives SET count = ?, is_whole = ? WHERE number = ?'),
    addWords: db.prepare(
      `INSERT INTO archive_words (rowid, text, who, every) VALUES (CAST(? AS INTEGER), ?, ?, '${EVERY}')`,
    ),
    removeWords: db.prepare(
      `INSERT INTO archive_words (archive_words, rowid, text, who, every) VALUES ('delete', CAST(? AS INTEGER), ?, ?, '${EVERY}')`,
    ),
    beginPurge: db.prepare(
      `UPDATE archives SET digest = NULL, is_whole = 0
       WHERE digest = @digest AND NOT EXISTS (SELECT 1 FROM archive_rows WHERE digest = @digest) RETURNING 1`,
    ),
    purged: db
      .prepare('SELECT number, count FROM archives WHERE digest IS NULL ORDER BY count DESC')
      .raw(),
    merge: db.prepare(
      `INSERT INTO archive_words (archive_words, rank) VALUES ('merge', -${MERGE_PAGES})`,
    ),
    changes: db.prepare('SELECT total_changes()').pluck(),
    endPurge: db.prepare('DELETE FROM archives WHERE digest IS NULL RETURNING number').pluck(),
    find: db
      .prepare(
        `SELECT rowid FROM archive_words
         WHERE archive_words MATCH ? AND rowid >= CAST(? AS INTEGER) AND rowid < CAST(? AS INTEGER)
           AND rowid / ${POSITIONS} % ${NUMBERS} IN (SELECT value FROM json_each(?))
         ORDER BY rowid DESC LIMIT ?`,
      )
      .pluck(),
  };
}
