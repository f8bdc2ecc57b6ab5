/** Runs the `Workers` acceptance suite on Node's implementation. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { describeWorkersContract } from '../peer/platform/workers.acceptance.ts';
import { workers } from './workers.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-workers-'));
afterAll(() => rmSync(root, { recursive: true }));

describeWorkersContract(workers, () => mkdtempSync(join(root, 'folder-')));
