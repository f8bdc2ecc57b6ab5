/** Runs the `Sql` acceptance suite on Node's implementation. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { describeSqlContract } from '../peer/platform/sql.acceptance.ts';
import { sql } from './sql.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-sql-'));
afterAll(() => rmSync(root, { recursive: true }));

describeSqlContract(sql, () => mkdtempSync(join(root, 'folder-')));
