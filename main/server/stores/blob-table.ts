/**
 * The file server's blobs: a file each, and a row for each key that has uploaded it. The file stays until its last row is deleted or
 * expires. Times are seconds since 1970.
 */
import { readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { secondsOf } from '../../peer/mailbox/nostr/event.ts';
import type { SqlDatabase } from '../../peer/platform/sql.ts';
import { fsyncPath } from '../../platform/fs/fsync.ts';
import { retryWhileBusySync } from '../../platform/fs/retry-busy.ts';
import { BLOB_CHARGE_BYTES_MIN, BLOB_KEPT_MS } from './limits.ts';

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS uploads (
    hash TEXT NOT NULL, owner TEXT NOT NULL, bytes INTEGER NOT NULL, expires_at INTEGER NOT NULL, PRIMARY KEY (hash, owner)
  ) STRICT, WITHOUT ROWID`;

export interface UploadKey {
  readonly hash: string;
  readonly owner: string;
}

export class BlobTable {
  readonly #db: SqlDatabase;
  readonly #folder: string;
  #bytes = 0;

  constructor(db: SqlDatabase, folder: string, now: number) {
    this.#db = db;
    this.#folder = folder;
    db.exec(SCHEMA);
    db.transaction(() => this.#reconcile(now)).immediate();
    this.#bytes = db.prepare('SELECT total(bytes) FROM uploads').pluck().get() as number;
  }

  /** What the quota counts: each upload, also if two keys have sent the same blob. */
  get bytes(): number {
    return this.#bytes;
  }

  has(key: UploadKey): boolean {
    return this.#bytesOf(key) > 0;
  }

  /** Moves a synced file into the store. A repeated upload renews the blob. */
  add(key: UploadKey, file: string, now: number): void {
    retryWhileBusySync(() => renameSync(file, join(this.#folder, key.hash)));
    fsyncPath(this.#folder);
    this.#insert(key, now);
  }

  delete(key: UploadKey): void {
    const others = this.#db.prepare('SELECT 1 FROM uploads WHERE hash = @hash AND owner != @owner');
    if (others.get(key) === undefined) rmSync(join(this.#folder, key.hash), { force: true });
    const bytes = this.#bytesOf(key);
    this.#db.prepare('DELETE FROM uploads WHERE hash = @hash AND owner = @owner').run(key);
    this.#bytes -= bytes;
  }

  deleteExpired(now: number): void {
    const expired = this.#db.prepare('SELECT hash, owner FROM uploads WHERE expires_at <= ?');
    const before = this.#bytes;
    try {
      this.#db
        .transaction(() => {
          for (const key of expired.all(now)) this.delete(key as UploadKey);
        })
        .immediate();
    } catch (error) {
      this.#bytes = before;
      throw error;
    }
  }

  #bytesOf(key: UploadKey): number {
    const select = this.#db.prepare(
      'SELECT bytes FROM uploads WHERE hash = @hash AND owner = @owner',
    );
    return Number(select.pluck().get(key) ?? 0);
  }

  #insert(key: UploadKey, now: number): void {
    const bytes = Math.max(statSync(join(this.#folder, key.hash)).size, BLOB_CHARGE_BYTES_MIN);
    const replaced = this.#bytesOf(key);
    this.#db
      .prepare('REPLACE INTO uploads VALUES (?, ?, ?, ?)')
      .run(key.hash, key.owner, bytes, now + secondsOf(BLOB_KEPT_MS));
    this.#bytes += bytes - replaced;
  }

  /** After a crash or a restore, a row may lack its file, or a file its row. Such a file gets no owner, and expires. */
  #reconcile(now: number): void {
    const files = new Set(readdirSync(this.#folder).filter((name) => /^[0-9a-f]{64}$/.test(name)));
    const forget = this.#db.prepare('DELETE FROM uploads WHERE hash = ?');
    for (const hash of this.#db.prepare('SELECT DISTINCT hash FROM uploads').pluck().all())
      if (!files.delete(hash as string)) forget.run(hash);
    for (const hash of files) this.#insert({ hash, owner: '' }, now);
  }
}
