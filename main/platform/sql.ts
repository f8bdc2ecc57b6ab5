/** `Sql` on better-sqlite3, whose connections and statements implement the interface as they are. */
import { closeSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Sql } from '../peer/platform/sql.ts';
import { retryWhileBusySync } from './fs/retry-busy.ts';
import { openConnection } from './sqlite/connection.ts';
import { openLogDatabaseFile } from './sqlite/log-file.ts';

export const sql: Sql = {
  openLog: openLogDatabaseFile,
  open(folder, name) {
    const file = join(folder, name);
    // Owner-only, whatever the folder's permissions.
    closeSync(openSync(file, 'a', 0o600));
    return openConnection(file);
  },
  remove(folder, name) {
    for (const suffix of ['', '-wal', '-shm']) {
      retryWhileBusySync(() => rmSync(join(folder, name + suffix), { force: true }));
    }
  },
  openTemporary: (storage) => openConnection(storage === 'memory' ? ':memory:' : ''),
};
