/** Asks Vitest which files `npm test` and `npm run test:long` would run. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { nodeModules, root } from '../../scripts/lib/paths.mjs';
import { lanesOf } from '../../scripts/lib/tiers.mjs';
import { repositoryFiles } from '../repository-files.ts';

async function linesOf(program: string, args: string[], env = {}): Promise<string[]> {
  const options = { cwd: root, env: { ...process.env, ...env } };
  return (await promisify(execFile)(program, args, options)).stdout.split('\n');
}

async function filesOf(suite: 'short' | 'long'): Promise<string[]> {
  const args = [join(nodeModules, 'vitest', 'vitest.mjs'), 'list', '--filesOnly'];
  const lines = await linesOf(process.execPath, args, { LOCKSTEP_SUITE: suite, NO_COLOR: '1' });
  return lines.flatMap((line) => {
    const [, tier, file] = /^\[(\w+).*?\] (.+)$/.exec(line) ?? [];
    return lanesOf[suite].flat().includes(tier) ? [file] : [];
  });
}

test('every test file runs in exactly one of the two suites', async () => {
  const tests = repositoryFiles().filter((file) => /\.test\.(?!json$)/.test(file));
  const [short, long] = await Promise.all([filesOf('short'), filesOf('long')]);
  expect([...short, ...long].toSorted()).toEqual(tests.toSorted());
  expect(long.toSorted()).toEqual(
    tests.filter((file) => /\.(?:long|story)\./.test(file)).toSorted(),
  );
});
