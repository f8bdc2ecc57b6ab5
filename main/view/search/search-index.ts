/** Full-text search of a view: the FTS5 index of message texts, and an index of rows by day for date ranges. */
import type { SqlDatabase } from '#platform/sql';
import type { TopicView } from '../../../shared/model.ts';
import type { DisplayNames } from '../../../shared/names.ts';
import { containsUrl } from '../../../shared/record/link-preview.ts';
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import {
  searchableTextOf,
  normalizeForSearch,
  type ParsedSearch,
  attachmentKindOf,
  matchingTopicIds,
  nameMatches,
} from '../../../shared/view/search-text.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { LAST_BODIES } from '../changes-table.ts';
import { ADDED_LABELS } from '../lists-table.ts';
import { ftsQueryFor } from './search-query.ts';
import {
  COLUMNS,
  keyBytes,
  linkPreviewOf,
  payloadIn,
  type StoredRow,
  TEXT_ROW,
  textOf,
  attachmentsInBody,
  WRITTEN_AT,
  TOPIC,
} from '../stored-row.ts';
import { VocabularyTable } from './vocabulary-table.ts';

/** Changed texts buffered before a flush; each may have 64 KiB. */
const DIRTY_MAX = 500;

interface SearchScope {
  /** Display names, for `from:`. */
  readonly people: DisplayNames;
  readonly topics: readonly TopicView[];
  /** Rows to leave out. */
  readonly hidden: readonly RowIndex[];
  /** Only rows before this index; null for all. */
  readonly before: RowIndex | null;
  readonly limit: number;
}

/** Writes inside the transactions of `ViewDatabase`. */
export class SearchIndex {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #vocabulary: VocabularyTable;
  readonly #indexedUpTo: () => RowIndex;
  /** The indexed version of each text that has changed since the last flush, by message id (hex). */
  readonly #dirty = new Map<string, TextColumns | undefined>();

  /** `indexedUpTo` returns the last row index that was passed to {@link addRows}. */
  constructor(db: SqlDatabase, indexedUpTo: () => RowIndex) {
    this.#sql = prepare(db);
    this.#vocabulary = new VocabularyTable(db);
    this.#indexedUpTo = indexedUpTo;
  }

  /** The matching rows, newest first. */
  find(
    wanted: ParsedSearch,
    { before, hidden, limit, people, topics }: SearchScope,
  ): readonly StoredRow[] {
    const query = ftsQueryFor(wanted, this.#authorTokens(wanted.from, people), (part, wordsMax) =>
      this.#vocabulary.wordsContaining(part, wordsMax),
    );
    if (query === null) return [];
    const { match, since, until } = query;
    const range = this.#sql.rowIndexesIn.get(dayOf(since), dayOf(until));
    const [first, last] = range as [RowIndex, RowIndex];
    const topicIds = matchingTopicIds(wanted, topics);
    const within = { topics: topicIds && JSON.stringify(topicIds), hidden: JSON.stringify(hidden) };
    const where = [first, Math.min(last, (before ?? Infinity) - 1), since, until, limit];
    const { withWords, written } = this.#sql;
    const found =
      match === '' ? written.all(where, within) : withWords.all([match, ...where], within);
    return found as StoredRow[];
  }

  /** The newest rows from an index on that have one of these phrases of tokens, and the newest of those that are not indexed yet. */
  rowsThatMayHave(phrases: readonly string[], from: RowIndex, limit: number): readonly RowIndex[] {
    const match = `text : (${phrases.map((phrase) => `"${phrase}"`).join(' OR ')})`;
    return [
      ...(this.#sql.matching.all(match, from, limit) as RowIndex[]),
      ...(this.#sql.rowsFrom.all(Math.max(from, this.#indexedUpTo() + 1), limit) as RowIndex[]),
    ];
  }

  /** The tokens of the people and programs whose names match one of these parts. */
  #authorTokens(parts: readonly string[], people: DisplayNames): readonly string[] {
    if (parts.length === 0) return [];
    const isWanted = (name: string): boolean => parts.some((part) => nameMatches(name, part));
    const numbers = [...people]
      .filter(([, name]) => isWanted(name))
      .map(([key]) => (this.#sql.numberOf.get(keyBytes(key)) as number | undefined) ?? 0);
    const programs = this.#sql.programTokens.all() as string[];
    return [...numbers.map(authorToken), ...programs.filter((one) => isWanted(programIn(one)))];
  }

  /** The first row written at or after this time; null if there is none. */
  rowIndexFrom(time: number): RowIndex | null {
    // Rows with a time in the future come from fast clocks, and are ignored.
    const now = wallNow();
    const rowIndex = this.#sql.rowIndexFrom.get(dayOf(time), dayOf(now), time, now);
    return (rowIndex as RowIndex | undefined) ?? null;
  }

  /** Indexes the texts in this inclusive range of row indexes. */
  addRows(from: RowIndex, to: RowIndex): void {
    for (const row of this.#sql.texts.all(from, to) as TextColumns[]) this.#addWords(row);
  }

  /** Must be called before a message's searchable text is changed or removed. */
  beforeTextChange(id: Uint8Array): void {
    const hexId = hexOf(id);
    if (this.#dirty.has(hexId)) return;
    if (this.#dirty.size >= DIRTY_MAX) this.flush();
    this.#dirty.set(hexId, this.#sql.text.get(id) as TextColumns | undefined);
  }

  /**
   * Reindexes the changed texts, once per message however often it changed: removing a long text from the index costs
   * more than a thousand short edits.
   */
  flush(): void {
    const { removeWords, text } = this.#sql;
    for (const [hexId, before] of this.#dirty) {
      const after = text.get(bytesOfHex(hexId)) as TextColumns | undefined;
      // Skips messages that are missing or not indexed yet. `before` is undefined for one that was hidden until now.
      const [rowIndex] = before ?? after ?? [Infinity];
      if (rowIndex > this.#indexedUpTo()) continue;
      const words = before === undefined ? null : wordsToIndex(before);
      if (words !== null) removeWords.run(words);
      const newText = after === undefined ? '' : this.#addWords(after);
      if (words !== null) this.#vocabulary.remove(words[1], newText);
    }
    this.#dirty.clear();
  }

  /** Returns the normalised text. */
  #addWords(columns: TextColumns): string {
    const row = wordsToIndex(columns);
    const [, words] = row;
    this.#sql.addWords.run(row);
    this.#vocabulary.add(words);
    return words;
  }

  /** Adds the rows behind this index to the index of days. */
  addDaysAfter(rowIndex: RowIndex): void {
    this.#sql.addDays.run(rowIndex);
  }
}

/** A text row with its author's latest changes. */
type TextColumns = [
  rowIndex: RowIndex,
  authorNumber: number,
  body: Uint8Array,
  edit: Uint8Array | null,
  linkPreviewBody: Uint8Array | null,
  addedLabels: string | null,
  isByProgram: 1 | null,
];

/** A text's row in the FTS5 index. The index is contentless, so a delete must supply the same values again. */
function wordsToIndex(columns: TextColumns): [RowIndex, string, string, string] {
  const [rowIndex, author, body, edit, linkPreviewBody, labels, isByProgram] = columns;
  const payload = isByProgram === null ? null : payloadIn(body);
  const program = payload?.kind === 'text' ? payload.program : undefined;
  const attachments = attachmentsInBody(body);
  const linkPreview = linkPreviewBody === null ? undefined : linkPreviewOf(linkPreviewBody);
  const text = textOf(edit ?? body);
  const isShown = linkPreview !== undefined && containsUrl(text, linkPreview.address);
  const words = searchableTextOf({ ...attachments, text, ...(isShown && { linkPreview }) });
  const all = labels === null ? words : `${words}\n${labels}`;
  return [
    rowIndex,
    normalizeForSearch(all),
    program === undefined ? authorToken(author) : `${authorToken(author)} ${programToken(program)}`,
    attachmentKindOf(attachments) ?? '',
  ];
}

/** Base 36, so that the authors of most groups get one-character tokens, which the index of two-character prefixes omits. */
function authorToken(number: number): string {
  return number.toString(36);
}

/** Begins a program's token. No word of a text has this character. */
const PROGRAM_SIGN = '§';

/** The token holds the whole name, so no table has to keep a name after its last message is erased. */
function programToken(name: string): string {
  return PROGRAM_SIGN + hexOf(encodeUtf8(name));
}

function programIn(token: string): string {
  return decodeUtf8(bytesOfHex(token.slice(PROGRAM_SIGN.length))) ?? '';
}

/** Days since 1970. */
function dayOf(time: number): number {
  return Math.floor(time / DAY_MS);
}

/** SQL for each text row, with its latest edit, link preview and added options. */
const TEXTS = `SELECT place, author_number, body, ${LAST_BODIES}, ${ADDED_LABELS}, more ->> 'isByProgram' FROM rows WHERE kind = ${TEXT_ROW}`;

/** Restricts a search to its topics, if it names any, and excludes rows with a pending hiding. */
const IS_SEARCHED = `(@topics IS NULL OR ${TOPIC} IN (SELECT value FROM json_each(@topics)))
  AND place NOT IN (SELECT value FROM json_each(@hidden))`;

function prepare(db: SqlDatabase) {
  return {
    matching: db
      .prepare(
        'SELECT rowid FROM words WHERE words MATCH ? AND rowid >= ? ORDER BY rowid DESC LIMIT ?',
      )
      .pluck(),
    rowsFrom: db
      .prepare('SELECT place FROM rows WHERE place >= ? ORDER BY place DESC LIMIT ?')
      .pluck(),
    addDays: db.prepare(
      `INSERT INTO days (day, first, last)
       SELECT CAST(${WRITTEN_AT} / ${DAY_MS} AS INTEGER), min(place), max(place) FROM rows WHERE place > ? GROUP BY 1
       ON CONFLICT (day) DO UPDATE SET last = excluded.last`,
    ),
    // A range of row indexes that covers all rows written between two days, and possibly others.
    rowIndexesIn: db
      .prepare(
        `SELECT (SELECT min(first) FROM days WHERE day >= ?), (SELECT max(last) FROM days WHERE day <= ?)`,
      )
      .raw(),
    written: db
      .prepare(
        `SELECT ${COLUMNS} FROM rows
       WHERE kind = ${TEXT_ROW} AND place BETWEEN ? AND ? AND ${WRITTEN_AT} >= ? AND ${WRITTEN_AT} < ? AND ${IS_SEARCHED}
       ORDER BY place DESC LIMIT ?`,
      )
      .raw(),
    rowIndexFrom: db
      .prepare(
        `SELECT place FROM rows
         WHERE place >= (SELECT min(first) FROM days WHERE day BETWEEN ? AND ?) AND ${WRITTEN_AT} BETWEEN ? AND ?
         ORDER BY place LIMIT 1`,
      )
      .pluck(),
    // CROSS JOIN forces the index as the outer loop; the other order would scan all rows.
    withWords: db
      .prepare(
        `SELECT ${COLUMNS} FROM words CROSS JOIN rows ON place = words.rowid
         WHERE words MATCH ? AND words.rowid BETWEEN ? AND ? AND ${WRITTEN_AT} >= ? AND ${WRITTEN_AT} < ? AND ${IS_SEARCHED}
         ORDER BY words.rowid DESC LIMIT ?`,
      )
      .raw(),
    programTokens: db
      .prepare(
        `SELECT term FROM word_terms WHERE term > '${PROGRAM_SIGN}' AND term < '${PROGRAM_SIGN}g'`,
      )
      .pluck(),
    numberOf: db.prepare('SELECT number FROM authors WHERE key = ?').pluck(),
    texts: db.prepare(`${TEXTS} AND place BETWEEN ? AND ? ORDER BY place`).raw(),
    text: db.prepare(`${TEXTS} AND id = ?`).raw(),
    addWords: db.prepare('INSERT INTO words (rowid, text, who, has) VALUES (?, ?, ?, ?)'),
    removeWords: db.prepare(
      `INSERT INTO words (words, rowid, text, who, has) VALUES ('delete', ?, ?, ?, ?)`,
    ),
  };
}
