/** Runs Vitest with the repository's runner on tests that leak or fail. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { nodeModules } from '../../scripts/lib/paths.mjs';
import { readReport } from '../../scripts/lib/report.mjs';
import projectConfig from '../../vite.config.ts';

const root = fileURLToPath(new URL('.', import.meta.url));

/** The first error of each test that fails in this file of testdata/, by the test's name. */
async function failuresIn(file: string, name: string, given = {}, env = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-runner-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [config, outputFile] = [join(folder, 'config.mjs'), join(folder, 'report.json')];
  const settings = { name, root, include: [`testdata/${file}`], outputFile };
  const test = {
    ...settings,
    runner: join(root, 'runner.ts'),
    reporters: ['json'],
    cache: false,
    ...given,
  };
  writeFileSync(config, `export default ${JSON.stringify({ cacheDir: folder, test })};`);
  const args = [join(nodeModules, 'vitest', 'vitest.mjs'), 'run', '--config', config];
  const limit = {
    timeout: 90_000,
    killSignal: 'SIGKILL',
    env: { ...process.env, ...env },
  } as const;
  const failed = await new Promise((resolve) => execFile(process.execPath, args, limit, resolve));
  expect(failed).toMatchObject({ code: 1 });
  const { failures } = readReport(readFileSync(outputFile, 'utf8'));
  return Object.fromEntries(failures.map(({ name, message }) => [name, message]));
}

test('each test that leaks fails by its name, and so does a unit test that opens more than a timer', async () => {
  const [integration, unit] = await Promise.all([
    failuresIn('leaky.mjs', 'integration'),
    failuresIn('leaky.mjs', 'unit'),
  ]);
  const left = (kind: string) => expect.stringMatching(`left a ${kind} behind[^]*leaky.mjs`);
  expect(integration).toEqual({
    'a timer': left('timer'),
    'a server': left('server'),
    'a socket': left('socket'),
    'a UDP socket': left('socket'),
    'a process': left('process'),
    'a worker': left('worker'),
  });
  expect(Object.keys(unit)).toEqual([...Object.keys(integration), 'a socket that it closes']);
  expect(unit['a socket that it closes']).toContain('A unit test or story opens no socket');
});

test('a failed comparison of large files is reported, and does not hang the run', async () => {
  // A thread that hangs ends with its process.
  expect(await failuresIn('differing.mjs', 'integration', { pool: 'threads' })).toEqual({
    'a file': expect.stringContaining('to deeply equal'),
    'a file in a field': expect.stringContaining('to match object'),
    'a file that is polled': expect.stringContaining('to deeply equal'),
    'a key': expect.stringContaining('to deeply equal'),
  });
});

test('a story that fails prints its seed, with which it runs the same way alone', async () => {
  const { experimental, runner, setupFiles } = projectConfig.test.projects.find(
    (project) => project.test.name === 'stories',
  ).test;
  const run = (seed: string, testNamePattern = '') =>
    failuresIn(
      'stories.mjs',
      'stories',
      { experimental, runner, setupFiles, testNamePattern, testTimeout: 0 },
      { LOCKSTEP_SEED: seed },
    );
  const [all, alone, other] = await Promise.all([
    run('7'),
    run('7', 'the same'),
    run('8', 'the same'),
  ]);
  const courseOf = (failures, name) => /after \d+ ms the relays hold \S+/.exec(failures[name])[0];
  expect(all['a timer']).toMatch(/left a timer behind.*late/);
  expect(all['a club']).toMatch(/LOCKSTEP_SEED=7 npx vitest run \S*stories.mjs -t 'a club'/);
  expect(courseOf(all, 'the same club')).toBe(courseOf(all, 'a club'));
  expect(courseOf(alone, 'the same club')).toBe(courseOf(all, 'a club'));
  expect(courseOf(other, 'the same club')).not.toBe(courseOf(all, 'a club'));
});
