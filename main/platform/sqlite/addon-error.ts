/** Detects that SQLite's native addon is missing, or that the operating system refuses to load it. */
import SqliteDatabase from 'better-sqlite3';
import type { PeerError } from '../../../shared/model.ts';
import { missingAddonError } from '../../util/missing-addon.ts';

/** Null if the addon loads. */
export function addonError(): PeerError | null {
  try {
    new SqliteDatabase(':memory:').close();
    return null;
  } catch (error) {
    return { ...missingAddonError((error as Error).message), fatal: true };
  }
}
