/** The members' sealed recovery files. They don't expire: each stays as long as its invite is valid. */
import type { SqlDatabase } from '../../peer/platform/sql.ts';

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS recovery_files (id TEXT PRIMARY KEY, invite TEXT NOT NULL, content BLOB NOT NULL) STRICT`;

export interface RecoveryRow {
  readonly id: string;
  /** The key of the recovery invite that vouches for the file. */
  readonly invite: string;
}

export class RecoveryTable {
  readonly #db: SqlDatabase;

  constructor(db: SqlDatabase) {
    this.#db = db;
    db.exec(SCHEMA);
  }

  get bytes(): number {
    const select = this.#db.prepare('SELECT total(length(content)) FROM recovery_files');
    return select.pluck().get() as number;
  }

  list(): readonly RecoveryRow[] {
    return this.#db.prepare('SELECT id, invite FROM recovery_files').all() as RecoveryRow[];
  }

  read(id: string): Uint8Array | null {
    const select = this.#db.prepare('SELECT content FROM recovery_files WHERE id = ?');
    return (select.pluck().get(id) as Uint8Array | undefined) ?? null;
  }

  put({ id, invite }: RecoveryRow, content: Uint8Array): void {
    this.#db.prepare('REPLACE INTO recovery_files VALUES (?, ?, ?)').run(id, invite, content);
  }

  delete(id: string): void {
    this.#db.prepare('DELETE FROM recovery_files WHERE id = ?').run(id);
  }
}
