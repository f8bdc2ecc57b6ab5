/** Schema and file of the view database. A file of another version or another group is replaced, never migrated. */
import { sql, type SqlDatabase } from '#platform/sql';
import { EMPTY_VIEW, type ViewState } from '../../../shared/view/fold.ts';
import type { Place } from '../../../shared/view/row.ts';
import { CHANGES_LAYOUT } from './changes-table.ts';
import { HIDDEN_LAYOUT } from './hidden-table.ts';
import { LISTS_LAYOUT } from './lists-table.ts';
import { TOPICS_LAYOUT } from './topics-table.ts';
import { VOCABULARY_LAYOUT } from './vocabulary-table.ts';

/** Name of the database in its data folder. */
export const VIEW_FILE = 'view.db';

/** The version of the layout and of the fold. A view with another number is made anew. */
const VERSION = 14;

/** Page cache, KiB. */
const CACHE_KIB = 8_192;

/** If the write-ahead log has grown beyond this, it is cut after use, bytes. */
const WAL_BYTES_KEPT = 16 * 1024 * 1024;

/** Words that wait in memory before they go into the index, bytes: large pieces are merged less often. */
const WORDS_BYTES = 16 * 1024 * 1024;

const LAYOUT = `
CREATE TABLE rows (
  place     INTEGER PRIMARY KEY,
  seq       INTEGER NOT NULL UNIQUE,
  id        BLOB    NOT NULL UNIQUE,
  kind      INTEGER NOT NULL,
  author    BLOB    NOT NULL,
  sent_at   INTEGER NOT NULL,
  after     BLOB,
  body      BLOB,
  is_signed INTEGER,
  more      TEXT,
  topic     TEXT,
  final_at  INTEGER,
  moved_at  INTEGER
) STRICT;
CREATE VIRTUAL TABLE words USING fts5 (
  text, who, has, content = '', prefix = '1 2', tokenize = 'ascii'
);
INSERT INTO words (words, rank) VALUES ('secure-delete', 1), ('hashsize', ${WORDS_BYTES});
-- Places of the first and the last row that was written on a day, days since 1970. Rows stand in the order of their
-- numbers: a message may be final long after it was written.
CREATE TABLE days (day INTEGER PRIMARY KEY, first INTEGER NOT NULL, last INTEGER NOT NULL) STRICT;
CREATE TABLE state (only INTEGER PRIMARY KEY CHECK (only = 1), value TEXT NOT NULL) STRICT;
${CHANGES_LAYOUT}
${HIDDEN_LAYOUT}
${LISTS_LAYOUT}
${TOPICS_LAYOUT}
${VOCABULARY_LAYOUT}
PRAGMA user_version = ${VERSION};
`;

/** The view's memory beside the rows. */
export interface StoredViewState {
  /** Group id, hex. */
  readonly group: string;
  readonly view: ViewState;
  /** Chain hash of the entry that was read last, hex; empty where it is not known. */
  readonly hash: string;
  /** The words of rows up to here are in the index. */
  readonly indexed: Place;
}

/** Opens or creates the view of `group` (hex) and passes it to `begin`. If that throws, the file is closed. */
export function openViewFile<T>(
  folder: string,
  group: string,
  begin: (db: SqlDatabase, state: StoredViewState) => T,
): T {
  const existing = use(sql.open(folder, VIEW_FILE), (db) => {
    configure(db);
    const state = storedState(db);
    if (state?.group === group) return begin(db, state);
    db.close();
    return null;
  });
  if (existing !== null) return existing;
  removeView(folder);
  return use(sql.open(folder, VIEW_FILE), (db) => {
    configure(db);
    return begin(db, createViewSchema(db, group, EMPTY_VIEW));
  });
}

/** Creates the tables in an empty database, and returns its initial state. */
export function createViewSchema(db: SqlDatabase, group: string, view: ViewState): StoredViewState {
  db.exec(LAYOUT);
  return { group, view, hash: '', indexed: 0 };
}

/** Deletes the view of a data folder. It must not be open. */
export function removeView(folder: string): void {
  sql.remove(folder, VIEW_FILE);
}

/** Begins with an open database; if that fails it is closed, so that its file can be removed. */
function use<T>(db: SqlDatabase, begin: (db: SqlDatabase) => T): T {
  try {
    return begin(db);
  } catch (error) {
    db.close();
    throw error;
  }
}

function configure(db: SqlDatabase): void {
  db.pragma('journal_mode = WAL');
  // A power cut may take the newest work back, but damages nothing.
  db.pragma('synchronous = NORMAL');
  db.pragma(`journal_size_limit = ${WAL_BYTES_KEPT}`);
  db.pragma(`cache_size = -${CACHE_KIB}`);
  db.pragma('secure_delete = ON');
  // A crash leaves the write-ahead log, and in it what was deleted just before.
  db.pragma('wal_checkpoint(TRUNCATE)');
}

/** What an earlier run has left; null for a new file, and for one of another version. */
function storedState(db: SqlDatabase): StoredViewState | null {
  if (db.pragma('user_version', { simple: true }) !== VERSION) return null;
  const value = db.prepare('SELECT value FROM state').pluck().get() as string | undefined;
  return value === undefined ? null : (JSON.parse(value) as StoredViewState);
}
