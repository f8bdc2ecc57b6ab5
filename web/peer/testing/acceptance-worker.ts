/** Runs the platform's acceptance suites in a browser's worker, and posts the result. */
import { cryptoAcceptance } from '../../../main/peer/platform/crypto.acceptance.ts';
import { filesAcceptance } from '../../../main/peer/platform/files.acceptance.ts';
import { runtimeAcceptance } from '../../../main/peer/platform/runtime.acceptance.ts';
import { acceptSql } from '../../../main/peer/platform/sql.acceptance.ts';
import { acceptWorkers } from '../../../main/peer/platform/workers.acceptance.ts';
import { crypto } from '../platform/crypto.ts';
import { files } from '../platform/files.ts';
import { runtime } from '../platform/runtime.ts';
import { sql } from '../platform/sql.ts';
import { mount } from '../platform/storage/mount.ts';
import { workers } from '../platform/workers.ts';
import { describe, runTests } from './vitest-in-worker.ts';

const { databases, retention, tree } = await mount(() => undefined);
// The suites open databases without a storage server, which would make room for them.
for (let i = 0; i < 4; i++) await databases.reserveFor(`spare-${i}`);

function newFolder(): string {
  const folder = `/test/${crypto.randomUuid()}`;
  tree.makeFolders(folder);
  return folder;
}

describe('crypto', () => cryptoAcceptance(crypto));
describe('runtime', () => runtimeAcceptance(runtime));
describe('files', () => filesAcceptance(files, newFolder));
describe('sql', () => acceptSql(sql, newFolder));
describe('workers', () => acceptWorkers(workers, newFolder));

postMessage({ retention, ...(await runTests()) });
