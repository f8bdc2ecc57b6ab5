/**
 * The vocabulary for substring search: every longer word of the view, once. It maps a substring to words, and the
 * search index maps those to texts.
 */
import type { SqlDatabase } from '#platform/sql';

/**
 * An FTS5 table with one word per row. In an ordinary table deleted words would stay on disk: when SQLite moves rows
 * between pages it leaves copies behind, even with `secure_delete`.
 */
export const VOCABULARY_LAYOUT = `
CREATE VIRTUAL TABLE vocabulary USING fts5 (word, content = '', detail = 'none', tokenize = 'ascii');
INSERT INTO vocabulary (vocabulary, rank) VALUES ('secure-delete', 1);
CREATE VIRTUAL TABLE vocabulary_words USING fts5vocab (vocabulary, row);
`;

/**
 * Matches words in normalised text (search-text.ts). Shorter words have no searchable substring that is not also a
 * prefix.
 */
export const LONGER_WORD = /[a-z0-9\u0080-\uffff]{4,}/g;

/** Size of the cache of words known to be in the table. A few thousand words make up most text. */
const KNOWN_MAX = 50_000;

export class VocabularyTable {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #known = new Set<string>();
  /** All words, delimited by line feeds; loaded at the first substring search. */
  #list: string | null = null;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** Adds the words of a text that is being indexed. */
  add(text: string): void {
    for (const word of text.match(LONGER_WORD) ?? []) {
      if (this.#known.has(word)) continue;
      if (this.#known.size >= KNOWN_MAX) this.#known.clear();
      this.#known.add(word);
      if (this.#sql.find.get(`"${word}"`) !== undefined) continue;
      this.#sql.add.run(word);
      if (this.#list !== null) this.#list += `${word}\n`;
    }
  }

  /** Removes the words of a text that has left the index, unless its replacement or another text contains them. */
  remove(text: string, replacement: string): void {
    const kept = new Set(replacement.match(LONGER_WORD));
    for (const word of new Set(text.match(LONGER_WORD))) {
      if (kept.has(word) || this.#sql.isInText.get(`text : "${word}"`) !== undefined) continue;
      this.#sql.remove.run(this.#sql.find.get(`"${word}"`), word);
      this.#known.delete(word);
      this.#list = null;
    }
  }

  /** See {@link wordsContaining}. */
  wordsContaining(part: string, limit: number): readonly string[] {
    this.#list ??= `\n${this.#sql.list.get() as string}\n`;
    return wordsContaining(this.#list, part, limit);
  }
}

/**
 * The words between the line feeds of `list` that contain `part` but don't begin with it. Above `limit`, the shortest are preferred, since
 * they occur in most texts.
 */
export function wordsContaining(list: string, part: string, limit: number): readonly string[] {
  const found: string[] = [];
  for (let at = list.indexOf(part); at !== -1; at = list.indexOf(part, at)) {
    const start = list.lastIndexOf('\n', at) + 1;
    const end = list.indexOf('\n', at);
    if (start < at) found.push(list.slice(start, end));
    at = end;
  }
  return found.toSorted((a, b) => a.length - b.length).slice(0, limit);
}

function prepare(db: SqlDatabase) {
  return {
    find: db.prepare('SELECT rowid FROM vocabulary WHERE vocabulary MATCH ?').pluck(),
    add: db.prepare('INSERT INTO vocabulary (word) VALUES (?)'),
    remove: db.prepare(`INSERT INTO vocabulary (vocabulary, rowid, word) VALUES ('delete', ?, ?)`),
    list: db
      .prepare(`SELECT ifnull(group_concat(term, char(10)), '') FROM vocabulary_words`)
      .pluck(),
    isInText: db.prepare('SELECT 1 FROM words WHERE words MATCH ? LIMIT 1'),
  };
}
