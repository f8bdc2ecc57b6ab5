/**
 * The blocking half of both stores, which runs on their worker: signature checks, the quota, and writes, which are durable when a method
 * returns. Failures of the disk are thrown.
 */
import { rmSync, statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  EPHEMERAL_KIND,
  isAuthentic,
  type NostrFilter,
  secondsOf,
} from '../../peer/mailbox/nostr/event.ts';
import type { SqlDatabase } from '../../peer/platform/sql.ts';
import { fsyncPath } from '../../platform/fs/fsync.ts';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import {
  INCOMING_FOLDER,
  RELAY_DATABASE_FILE,
  SERVED_BLOBS_FOLDER,
} from '../../platform/server-folder.ts';
import { sql } from '../../platform/sql.ts';
import { BlobTable } from './blob-table.ts';
import type { BlossomToken } from './blossom-token.ts';
import type { Submission } from './client-message.ts';
import { EventTable } from './event-table.ts';
import { DISK_RESERVE_BYTES, FILE_QUOTA_SHARE, RECOVERY_QUOTA_SHARE } from './limits.ts';
import { type RecoveryRow, RecoveryTable } from './recovery-table.ts';

const VERSION = 1;
/** With `auto_vacuum` the file shrinks as letters expire, so the quota can count its size. */
const PRAGMAS = [
  'auto_vacuum = FULL',
  'journal_mode = WAL',
  'synchronous = FULL',
  'fullfsync = ON',
  'journal_size_limit = 8388608',
  'cache_size = -4096',
];

export interface StoreOptions {
  readonly folder: string;
  readonly quotaBytes: number;
}

export interface StoreUsage {
  /** The size of the database. */
  readonly letterBytes: number;
  readonly fileBytes: number;
  readonly quotaBytes: number;
}

export type EventOutcome = 'accepted' | 'duplicate' | 'forged' | 'full';
export type BlobRefusal = 'forged' | 'full' | 'not-owner';

const now = (): number => secondsOf(Date.now());

export class StoreDatabase {
  readonly #options: StoreOptions;
  readonly #db: SqlDatabase;
  readonly #events: EventTable;
  readonly #blobs: BlobTable;
  readonly #recoveryFiles: RecoveryTable;

  constructor(options: StoreOptions) {
    const { folder } = options;
    this.#options = options;
    rmSync(join(folder, INCOMING_FOLDER), { recursive: true, force: true });
    for (const name of [INCOMING_FOLDER, SERVED_BLOBS_FOLDER])
      makePrivateFolder(join(folder, name));
    this.#db = sql.open(folder, RELAY_DATABASE_FILE);
    const version = this.#pragma('user_version');
    if (version > VERSION) throw new Error('a newer version of Lockstep has written it');
    for (const pragma of PRAGMAS) this.#db.pragma(pragma);
    if (version === 0) this.#db.pragma(`user_version = ${VERSION}`);
    this.#events = new EventTable(this.#db);
    this.#blobs = new BlobTable(this.#db, join(folder, SERVED_BLOBS_FOLDER), now());
    this.#recoveryFiles = new RecoveryTable(this.#db);
    for (const path of [folder, dirname(folder)]) fsyncPath(path);
  }

  usage(): StoreUsage {
    const letterBytes = this.#pragma('page_count') * this.#pragma('page_size');
    return { letterBytes, fileBytes: this.#blobs.bytes, quotaBytes: this.#options.quotaBytes };
  }

  /** One commit for all. An ephemeral event is only verified. */
  addEvents(submissions: readonly Submission[]): readonly EventOutcome[] {
    let outcomes: readonly EventOutcome[] = [];
    this.#db
      .transaction(() => {
        outcomes = submissions.map((submission) => this.#addEvent(submission));
      })
      .immediate();
    return outcomes;
  }

  findEvents(filters: readonly NostrFilter[]): readonly number[] {
    return this.#events.find(filters, now());
  }

  readEvents(serials: readonly number[]): readonly (string | null)[] {
    return this.#events.read(serials);
  }

  checkUpload({ event }: BlossomToken, bytes: number): BlobRefusal | null {
    if (!this.#hasRoom('files', bytes)) return 'full';
    return isAuthentic(event) ? null : 'forged';
  }

  /** `file` is synced, and has the token's hash. */
  addBlob(token: BlossomToken, bytes: number, file: string): BlobRefusal | null {
    const refusal = this.checkUpload(token, bytes);
    if (refusal === null)
      this.#blobs.add({ hash: token.hash, owner: token.event.pubkey }, file, now());
    return refusal;
  }

  /** Takes no pass, so the cheap check comes first. */
  deleteBlob({ event, hash }: BlossomToken): BlobRefusal | null {
    const key = { hash, owner: event.pubkey };
    if (!this.#blobs.has(key)) return 'not-owner';
    if (!isAuthentic(event)) return 'forged';
    this.#blobs.delete(key);
    return null;
  }

  listRecoveryFiles(): readonly RecoveryRow[] {
    return this.#recoveryFiles.list();
  }

  readRecoveryFile(id: string): Uint8Array | null {
    return this.#recoveryFiles.read(id);
  }

  /** A full server still replaces a file that doesn't grow. */
  putRecoveryFile(row: RecoveryRow, content: Uint8Array): 'full' | 'stored' {
    const growth = content.length - (this.#recoveryFiles.read(row.id)?.length ?? 0);
    const isInShare =
      this.#recoveryFiles.bytes + growth <= this.#options.quotaBytes * RECOVERY_QUOTA_SHARE;
    if (growth > 0 && !(isInShare && this.#hasRoom('letters', growth))) return 'full';
    this.#recoveryFiles.put(row, content);
    return 'stored';
  }

  deleteRecoveryFile(id: string): void {
    this.#recoveryFiles.delete(id);
  }

  deleteExpired(): void {
    this.#blobs.deleteExpired(now());
    this.#events.deleteExpired(now());
  }

  close(): void {
    this.#db.close();
  }

  #addEvent(submission: Submission): EventOutcome {
    const { event } = submission;
    if (!isAuthentic(event)) return 'forged';
    if (event.kind === EPHEMERAL_KIND) return 'accepted';
    if (this.#events.has(event.id)) return 'duplicate';
    if (!this.#hasRoom('letters', event.content.length)) return 'full';
    this.#events.add(submission);
    return 'accepted';
  }

  #hasRoom(store: 'files' | 'letters', bytes: number): boolean {
    const { fileBytes, letterBytes, quotaBytes } = this.usage();
    if (store === 'files' && fileBytes + bytes > quotaBytes * FILE_QUOTA_SHARE) return false;
    const { bavail, bsize } = statfsSync(this.#options.folder);
    return (
      letterBytes + fileBytes + bytes <= quotaBytes && bavail * bsize >= DISK_RESERVE_BYTES[store]
    );
  }

  #pragma(name: string): number {
    return this.#db.pragma(name, { simple: true }) as number;
  }
}
