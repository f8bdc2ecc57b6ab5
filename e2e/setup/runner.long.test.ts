/** Runs Vitest with the repository's runner on tests that leak. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { nodeModules } from '../../scripts/lib/paths.mjs';
import { readReport } from '../../scripts/lib/report.mjs';

const root = fileURLToPath(new URL('.', import.meta.url));

test('each test that leaks fails by its name, and so does a unit test that opens more than a timer', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-leaks-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const failuresIn = async (name: string) => {
    const [config, outputFile] = [join(folder, `${name}.mjs`), join(folder, `${name}.json`)];
    const settings = { name, root, include: ['testdata/leaky.mjs'], outputFile };
    const test = {
      ...settings,
      runner: join(root, 'runner.ts'),
      reporters: ['json'],
      cache: false,
    };
    writeFileSync(config, `export default ${JSON.stringify({ cacheDir: folder, test })};`);
    const args = [join(nodeModules, 'vitest', 'vitest.mjs'), 'run', '--config', config];
    const failed = await new Promise((resolve) => execFile(process.execPath, args, resolve));
    expect(failed).toMatchObject({ code: 1 });
    const { failures } = readReport(readFileSync(outputFile, 'utf8'));
    return Object.fromEntries(failures.map(({ name, message }) => [name, message]));
  };
  const [integration, unit] = await Promise.all([failuresIn('integration'), failuresIn('unit')]);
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
  expect(unit['a socket that it closes']).toContain('A unit test opens no socket');
});
