/** The relay's stored events, in SQLite. Times are seconds since 1970. */
import { type NostrFilter, STORED_KIND, tagOf } from '../../peer/mailbox/nostr/event.ts';
import type { SqlDatabase } from '../../peer/platform/sql.ts';
import type { Submission } from './client-message.ts';
import { CHUNK_BYTES, PAGE_EVENTS_MAX } from './limits.ts';

/** A serial is never reused, because a page that is being sent may name a deleted event. */
const SCHEMA = `
  CREATE TABLE IF NOT EXISTS events (
    serial INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL UNIQUE, author TEXT NOT NULL, tag TEXT,
    created_at INTEGER NOT NULL, expires_at INTEGER NOT NULL, json TEXT NOT NULL
  ) STRICT;
  CREATE INDEX IF NOT EXISTS events_by_author ON events (author, created_at, expires_at);
  CREATE INDEX IF NOT EXISTS events_by_tag ON events (tag, created_at, expires_at);
  CREATE INDEX IF NOT EXISTS events_by_expiry ON events (expires_at);`;

/** Bounds the WAL of one deletion, which must fit a nearly full disk. */
const DELETED_AT_ONCE = 200;

export class EventTable {
  readonly #db: SqlDatabase;

  constructor(db: SqlDatabase) {
    this.#db = db;
    db.exec(SCHEMA);
  }

  has(id: string): boolean {
    return this.#db.prepare('SELECT 1 FROM events WHERE id = ?').get(id) !== undefined;
  }

  add({ event, expiresAt }: Submission): void {
    this.#db
      .prepare('INSERT INTO events VALUES (NULL, ?, ?, ?, ?, ?, ?)')
      .run(
        event.id,
        event.pubkey,
        tagOf(event),
        event.created_at,
        expiresAt,
        JSON.stringify(event),
      );
  }

  /** The serials of one page, newest first. */
  find(filters: readonly NostrFilter[], now: number): number[] {
    return [...new Map(filters.flatMap((filter) => this.#matching(filter, now)))]
      .sort(([, a], [, b]) => b - a)
      .slice(0, PAGE_EVENTS_MAX)
      .map(([serial]) => serial);
  }

  /** The JSON of as many of the first events as make a chunk; null for a deleted one. */
  read(serials: readonly number[]): (string | null)[] {
    const select = this.#db.prepare('SELECT json FROM events WHERE serial = ?').pluck();
    const chunk: (string | null)[] = [];
    let bytes = 0;
    for (const serial of serials) {
      const json = select.get(serial) as string | undefined;
      chunk.push(json ?? null);
      if ((bytes += json?.length ?? 0) >= CHUNK_BYTES) break;
    }
    return chunk;
  }

  deleteExpired(now: number): void {
    const deleteSome = this.#db.prepare(
      'DELETE FROM events WHERE serial IN (SELECT serial FROM events WHERE expires_at <= ? LIMIT ?) RETURNING 1',
    );
    while (deleteSome.all(now, DELETED_AT_ONCE).length > 0);
  }

  #matching(filter: NostrFilter, now: number): [serial: number, createdAt: number][] {
    const { kinds, limit = Infinity, since = 0, until = Number.MAX_SAFE_INTEGER } = filter;
    if (kinds?.includes(STORED_KIND) === false) return [];
    const keysByColumn = { id: filter.ids, author: filter.authors, tag: filter['#t'] };
    const given = Object.entries(keysByColumn).filter(([, keys]) => keys !== undefined);
    const conditions = given.map(([column]) => `${column} IN (SELECT value FROM json_each(?))`);
    // The plus keeps the planner from choosing the expiry's index.
    const select = this.#db.prepare(
      `SELECT serial, created_at FROM events WHERE ${conditions.join(' AND ')}
       AND created_at BETWEEN ? AND ? AND +expires_at > ? ORDER BY created_at DESC LIMIT ?`,
    );
    const lists = given.map(([, keys]) => JSON.stringify(keys));
    const rows = select.raw().all(lists, since, until, now, Math.min(limit, PAGE_EVENTS_MAX));
    return rows as [number, number][];
  }
}
