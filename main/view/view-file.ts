/** Schema and file of the view database. A file of another version or another group is emptied and rebuilt, never migrated. */
import { sql, type SqlDatabase } from '#platform/sql';
import { fromFormat, mapValues, toFormat } from '../../shared/util/rename-keys.ts';
import { EMPTY_FOLD_STATE, type FoldState } from '../../shared/view/fold.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import { ARCHIVES_LAYOUT } from './archive-index.ts';
import { CARRIED_TIMES, carryTimes } from './carried-times.ts';
import { CHANGES_LAYOUT } from './changes-table.ts';
import { EXPIRIES_LAYOUT } from './expiries-table.ts';
import { HIDDEN_LAYOUT } from './hidden-table.ts';
import { LISTS_LAYOUT } from './lists-table.ts';
import { MENTIONS_LAYOUT } from './mentions-table.ts';
import { PROOFS_LAYOUT } from './proofs-table.ts';
import { SUMMARY_NAMES } from './stored-row.ts';
import { THREADS_LAYOUT } from './threads-index.ts';
import { TOPICS_LAYOUT } from './topics-table.ts';
import { VOCABULARY_LAYOUT } from './search/vocabulary-table.ts';

export const VIEW_FILE = 'view.db';

/** Version of the schema and of the fold. A view with another version is rebuilt, and keeps only its times (carried-times.ts). */
const VERSION = 31;

/** Page cache, KiB. */
const CACHE_KIB = 8_192;

/** SQLite truncates the WAL to this size when it resets it, bytes. */
const WAL_BYTES_KEPT = 16 * 1024 * 1024;

/** FTS5's in-memory buffer, bytes: larger segments are merged less often. */
const WORDS_BYTES = 16 * 1024 * 1024;

const LAYOUT = `
CREATE TABLE authors (number INTEGER PRIMARY KEY, key BLOB NOT NULL UNIQUE) STRICT;
-- The column "place" is the row index. Seqs ascend with it, so they need no index of their own.
CREATE TABLE rows (
  place         INTEGER PRIMARY KEY,
  seq           INTEGER NOT NULL,
  id            BLOB    NOT NULL UNIQUE,
  kind          INTEGER NOT NULL,
  author_number INTEGER NOT NULL,
  sent_at       INTEGER NOT NULL,
  body          BLOB,
  is_forged     INTEGER,
  more          TEXT,
  topic         TEXT,
  final_at      INTEGER,
  moved_at      INTEGER,
  reply_to      BLOB,
  thread        BLOB
) STRICT;
CREATE VIRTUAL TABLE words USING fts5 (
  text, who, has, content = '', columnsize = 0, prefix = '1 2', tokenize = 'ascii'
);
INSERT INTO words (words, rank) VALUES ('secure-delete', 1), ('hashsize', ${WORDS_BYTES});
CREATE VIRTUAL TABLE word_terms USING fts5vocab (words, row);
-- Indexes of the first and the last row that was written on a day, days since 1970. Rows stand in the order of their
-- numbers: a message may be final long after it was written.
CREATE TABLE days (day INTEGER PRIMARY KEY, first INTEGER NOT NULL, last INTEGER NOT NULL) STRICT;
CREATE TABLE state (only INTEGER PRIMARY KEY CHECK (only = 1), value TEXT NOT NULL) STRICT;
${ARCHIVES_LAYOUT}
${CHANGES_LAYOUT}
${EXPIRIES_LAYOUT}
${HIDDEN_LAYOUT}
${LISTS_LAYOUT}
${MENTIONS_LAYOUT}
${PROOFS_LAYOUT}
${THREADS_LAYOUT}
${TOPICS_LAYOUT}
${VOCABULARY_LAYOUT}
PRAGMA user_version = ${VERSION};
`;

/** The JSON value in the `state` table. */
export interface StoredFoldState {
  /** The group's origin, hex. */
  readonly group: string;
  readonly view: FoldState;
  /** Chain hash of the last applied entry, hex; empty if unknown. */
  readonly hash: string;
  /** Rows up to this index are in the search index. */
  readonly indexed: RowIndex;
}

/**
 * Opens or creates the view of `origin` (hex) and passes it to `begin`. If that throws, the file is closed, so that it can be deleted.
 * With `startsOver` even a current view is emptied.
 */
export function openViewFile<T>(
  folder: string,
  origin: string,
  startsOver: boolean,
  begin: (db: SqlDatabase, state: StoredFoldState) => T,
): T {
  const db = sql.open(folder, VIEW_FILE);
  try {
    configure(db);
    return begin(db, prepareTables(db, origin, startsOver));
  } catch (error) {
    db.close();
    throw error;
  }
}

function prepareTables(db: SqlDatabase, origin: string, startsOver: boolean): StoredFoldState {
  if (tablesOf(db).length === 0) return createViewSchema(db, origin, EMPTY_FOLD_STATE);
  const stored = startsOver ? null : storedState(db);
  if (stored?.group === origin) return stored;
  replaceTables(db);
  return { group: origin, view: EMPTY_FOLD_STATE, hash: '', indexed: 0 };
}

/** Empties the view in one transaction: a crash leaves either the old rows or their times. */
function replaceTables(db: SqlDatabase): void {
  db.transaction(() => {
    carryTimes(db);
    for (const name of tablesOf(db))
      if (name !== CARRIED_TIMES) db.exec(`DROP TABLE IF EXISTS "${name}"`);
    db.exec(LAYOUT);
  }).immediate();
  if (db.pragma('quick_check', { simple: true }) !== 'ok') throw new Error('the file is damaged');
  // The files of the first releases were created without it.
  if (db.pragma('auto_vacuum', { simple: true }) === 0)
    db.exec('PRAGMA auto_vacuum = FULL; VACUUM');
  db.pragma('wal_checkpoint(TRUNCATE)');
}

/** Virtual tables, whose root page is 0, come first: their shadow tables can only be dropped with them. */
function tablesOf(db: SqlDatabase): readonly string[] {
  const names = db.prepare(`SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY rootpage`);
  return names.pluck().all() as string[];
}

/** Creates the tables in an empty database, and returns its initial state. */
export function createViewSchema(
  db: SqlDatabase,
  origin: string,
  view: FoldState,
): StoredFoldState {
  db.transaction(() => db.exec(LAYOUT)).immediate();
  return { group: origin, view, hash: '', indexed: 0 };
}

/** Deletes the view of a data folder. It must not be open. */
export function removeView(folder: string): void {
  sql.remove(folder, VIEW_FILE);
}

function isEmpty(db: SqlDatabase): boolean {
  return db.pragma('page_count', { simple: true }) === 0;
}

function configure(db: SqlDatabase): void {
  // Returns the pages of deleted proofs to the file system. It must precede the first write to a new file.
  if (isEmpty(db)) db.pragma('auto_vacuum = FULL');
  db.pragma('journal_mode = WAL');
  // A power cut may lose the last commits, but corrupts nothing.
  db.pragma('synchronous = NORMAL');
  db.pragma(`journal_size_limit = ${WAL_BYTES_KEPT}`);
  db.pragma(`cache_size = -${CACHE_KIB}`);
  db.pragma('secure_delete = ON');
  // After a crash, the WAL may still contain text that was erased just before.
  db.pragma('wal_checkpoint(TRUNCATE)');
}

/** Null for a file of another version, and for one without a state. */
function storedState(db: SqlDatabase): StoredFoldState | null {
  if (db.pragma('user_version', { simple: true }) !== VERSION) return null;
  const value = db.prepare('SELECT value FROM state').pluck().get() as string | undefined;
  if (value === undefined) return null;
  const state = JSON.parse(value) as ReturnType<typeof stateAsStored>;
  const view = fromFormat(state.view, FOLD_STATE_NAMES);
  const people = mapValues(view.people, (person) => fromFormat(person, PERSON_NAMES));
  const protocolEventsAfter =
    view.protocolEventsAfter && fromFormat(view.protocolEventsAfter, SUMMARY_NAMES);
  return { ...state, view: { ...view, people, protocolEventsAfter } };
}

const FOLD_STATE_NAMES = {
  rowCount: 'places',
  topicAssignments: 'filings',
  protocolEventsAfter: 'end',
} as const;
const PERSON_NAMES = { hasOwnName: 'hasSaid', wasVoter: 'hasJoined' } as const;

/** The state with the keys of the released file format. */
export function stateAsStored({ view, ...state }: StoredFoldState) {
  const people = mapValues(view.people, (person) => toFormat(person, PERSON_NAMES));
  const protocolEventsAfter =
    view.protocolEventsAfter && toFormat(view.protocolEventsAfter, SUMMARY_NAMES);
  return { ...state, view: toFormat({ ...view, people, protocolEventsAfter }, FOLD_STATE_NAMES) };
}
