/** Runs the platform's acceptance suites in a browser's worker, and posts the result. */
import { describeCryptoContract } from '../../../main/peer/platform/crypto.acceptance.ts';
import { describeFilesContract } from '../../../main/peer/platform/files.acceptance.ts';
import { describeRowsContract } from '../../../main/peer/platform/rows.acceptance.ts';
import { describeRuntimeContract } from '../../../main/peer/platform/runtime.acceptance.ts';
import { describeSqlContract } from '../../../main/peer/platform/sql.acceptance.ts';
import { describeWorkersContract } from '../../../main/peer/platform/workers.acceptance.ts';
import { crypto } from '../platform/crypto.ts';
import { files } from '../platform/files.ts';
import { rows } from '../platform/rows.ts';
import { runtime } from '../platform/runtime.ts';
import { sql } from '../platform/sql.ts';
import { startSqlite } from '../platform/storage/databases.ts';
import { mount } from '../platform/storage/mount.ts';
import { compileSqlite } from '../platform/storage/sqlite-module.ts';
import { workers } from '../platform/workers.ts';
import { describe, runTests } from './vitest-in-worker.ts';

const { databases, retention, tree } = await mount(() => undefined, startSqlite(compileSqlite()));
// The suites open databases without a storage server, which would make room for them.
for (let i = 0; i < 4; i++) await databases.reserveFor(`spare-${i}`);

function newFolder(): string {
  const folder = `/test/${crypto.randomUuid()}`;
  tree.makeFolders(folder);
  return folder;
}

describe('crypto', () => describeCryptoContract(crypto));
describe('runtime', () => describeRuntimeContract(runtime));
describe('files', () => describeFilesContract(files, newFolder));
describe('rows', () => describeRowsContract(rows, newFolder));
describe('sql', () => describeSqlContract(sql, newFolder));
describe('workers', () => describeWorkersContract(workers, newFolder));

postMessage({ retention, ...(await runTests()) });
