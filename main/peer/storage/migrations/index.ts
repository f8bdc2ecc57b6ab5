/**
 * Schema migrations of the log's database. A released migration never changes. The missing ones run in one transaction that also
 * sets the schema version, so a crash leaves either the old layout or the new one. A database from a newer program is
 * refused.
 */
import type { SqlDatabase } from '#platform/sql';
import { layoutMigration } from './0001-layout.ts';
import { filesMigration } from './0002-files.ts';
import { previewsMigration } from './0003-previews.ts';
import { listsMigration } from './0004-lists.ts';
import { journalMigration } from './0005-journal.ts';
import { indexesMigration } from './0006-indexes.ts';
import { copiesMigration } from './0007-copies.ts';
import { notesMigration } from './0008-notes.ts';
import { reducedPicturesMigration } from './0009-reduced-pictures.ts';
import { schedulesMigration } from './0010-schedules.ts';
import { recoveryMigration } from './0011-recovery.ts';
import { wholeNamesMigration } from './0012-whole-names.ts';
import { tapsMigration } from './0013-taps.ts';
import { tombstonesMigration } from './0014-tombstones.ts';
import { spareStateMigration } from './0015-spare-state.ts';
import { replayedRecordsMigration } from './0016-replayed-records.ts';
import { spareEntriesMigration } from './0017-spare-entries.ts';
import { seriesMigration } from './0018-series.ts';
import { placedFilesMigration } from './0019-placed-files.ts';
import { expiriesMigration } from './0020-expiries.ts';

/** In order; each increments the schema version. */
const migrations: readonly string[] = [
  layoutMigration,
  filesMigration,
  previewsMigration,
  listsMigration,
  journalMigration,
  indexesMigration,
  copiesMigration,
  notesMigration,
  reducedPicturesMigration,
  schedulesMigration,
  recoveryMigration,
  wholeNamesMigration,
  tapsMigration,
  tombstonesMigration,
  spareStateMigration,
  replayedRecordsMigration,
  spareEntriesMigration,
  seriesMigration,
  placedFilesMigration,
  expiriesMigration,
];

/** Schema versions up to this one were never released, and are not migrated. */
export const UNRELEASED = 5;

/** The current schema version, which the docs call the data layout. */
export const SCHEMA_VERSION = UNRELEASED + migrations.length;

/** 0 for an empty database. */
export function schemaVersion(db: SqlDatabase): number {
  return db.pragma('user_version', { simple: true }) as number;
}

/** Runs the missing migrations. The version must be at most {@link SCHEMA_VERSION}. */
export function migrate(db: SqlDatabase): void {
  const missing = migrations.slice((schemaVersion(db) || UNRELEASED) - UNRELEASED);
  if (missing.length === 0) return;
  db.transaction(() => {
    for (const step of missing) db.exec(step);
    db.pragma(`user_version = ${SCHEMA_VERSION}`);
  }).immediate();
}
