/** The parts that are compiled for each system. They may be missing, or the system may not let them in. */
import SqliteDatabase from 'better-sqlite3';
import type { NodeError } from '../../../shared/model.ts';
import { incomplete } from '../../peer/missing-addon.ts';

/** Why this program can open no database at all; null if it can. */
export function addonError(): NodeError | null {
  try {
    new SqliteDatabase(':memory:').close();
    return null;
  } catch (error) {
    return { ...incomplete((error as Error).message), fatal: true };
  }
}

export { incomplete };
