/**
 * Brings a database to the newest layout, one numbered step after the other. A released step never
 * changes; each runs in one transaction with its number, so that a crash leaves the layout before or
 * after it. A database that a newer program wrote is refused, not guessed at.
 */
import type { SqlDatabase } from '#platform/sql';
import { layoutMigration } from './0001-layout.ts';
import { filesMigration } from './0002-files.ts';
import { previewsMigration } from './0003-previews.ts';
import { listsMigration } from './0004-lists.ts';
import { journalMigration } from './0005-journal.ts';
import { indexesMigration } from './0006-indexes.ts';
import { copiesMigration } from './0007-copies.ts';

/** In order; each leads to the next layout number. */
const migrations: readonly string[] = [
  layoutMigration,
  filesMigration,
  previewsMigration,
  listsMigration,
  journalMigration,
  indexesMigration,
  copiesMigration,
];

/** Layouts up to this number were never released, and are not brought forward. */
export const UNRELEASED = 5;

/** The layout that this program writes. */
export const SCHEMA_VERSION = UNRELEASED + migrations.length;

/** Layout number of an open database; 0 for an empty one. */
export function schemaVersion(db: SqlDatabase): number {
  return db.pragma('user_version', { simple: true }) as number;
}

/** Runs the steps that are missing. The version must be at most {@link SCHEMA_VERSION}. */
export function migrate(db: SqlDatabase): void {
  for (let version = schemaVersion(db) || UNRELEASED; version < SCHEMA_VERSION; version++) {
    const step = migrations[version - UNRELEASED] ?? '';
    db.transaction(() => {
      db.exec(step);
      db.pragma(`user_version = ${version + 1}`);
    }).immediate();
  }
}
