/** No test, benchmark or trial can use the default relays. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readCommandLine } from '../main/app/command-line.ts';
import { relaySourceOf } from '../main/app/relay-source.ts';
import { ISOLATED_ENV } from './setup/isolated-env.ts';

test('neither the drivers’ environment nor that of a test process allows the default list', () => {
  for (const env of [ISOLATED_ENV, process.env])
    expect(relaySourceOf(readCommandLine([]), env)).toEqual({ kind: 'none' });
});

test('every test, benchmark and script that starts Electron isolates it, except `npm start`', () => {
  const root = fileURLToPath(new URL('..', import.meta.url));
  const filesWith = (
    pattern: string,
    places = ['e2e', 'bench', 'scripts', ':!*/default-relays.test.ts'],
  ): string[] =>
    execFileSync('git', ['grep', '-lE', '--untracked', pattern, '--', ...places], { cwd: root })
      .toString()
      .trim()
      .split('\n');
  const starters = filesWith(String.raw`_electron\.launch|executable\(\),|command: runtime`);
  expect(starters).toContain('e2e/app/electron-app.ts');
  for (const file of starters)
    expect(readFileSync(`${root}${file}`, 'utf8'), file).toMatch(/ISOLATED_ENV|LOCKSTEP_MAILBOX/);
  expect(filesWith('usesPublicRelays: true')).toEqual(['scripts/start.mjs']);
  const importers = filesWith(String.raw`from '.*/default-relays\.ts'`, ['*.ts', '*.tsx', '*.mjs']);
  expect(importers).toEqual(['main/index.ts']);
});
