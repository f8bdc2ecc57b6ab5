/** Looks at the write-ahead log (WAL) beside a database file, before SQLite opens it. */
import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import type { WalState } from '../../peer/platform/sql.ts';
import { damageInWal, WAL_HEADER_BYTES } from '../../peer/storage/wal-frames.ts';

/** Describes the corruption in this database's WAL; null if none is found. */
export function walDamage(databaseFile: string): string | null {
  const fd = openIfExists(`${databaseFile}-wal`);
  if (fd === null) return null;
  try {
    return damageInWal((position, length) => read(fd, position, length), fstatSync(fd).size);
  } finally {
    closeSync(fd);
  }
}

export function walStateOf(databaseFile: string): WalState {
  const size = statSync(`${databaseFile}-wal`, { throwIfNoEntry: false })?.size;
  if (size === undefined) return 'none';
  return size < WAL_HEADER_BYTES ? 'empty' : 'written';
}

function openIfExists(file: string): number | null {
  try {
    return openSync(file, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

function read(fd: number, position: number, length: number): DataView {
  const bytes = new Uint8Array(length);
  let done = 0;
  while (done < length) {
    const count = readSync(fd, bytes, done, length - done, position + done);
    if (count === 0) break;
    done += count;
  }
  return new DataView(bytes.buffer);
}
