/** No test, benchmark or trial can use the default relays, file servers or STUN servers. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readCommandLine } from '../main/app/command-line.ts';
import { relaySourceOf } from '../main/app/relay-source.ts';
import { stunServersOf } from '../shared/webrtc/stun-servers.ts';
import { ISOLATED_ENV } from './setup/isolated-env.ts';

test('neither the drivers’ environment nor that of a test process allows the default list', () => {
  for (const env of [ISOLATED_ENV, process.env])
    expect(relaySourceOf(readCommandLine([]), env)).toEqual({ kind: 'none' });
});

test('nor does either allow the default STUN servers, and a malformed value switches WebRTC off', () => {
  const read = (value?: string) => stunServersOf(value, ['default.invalid:1']);
  for (const env of [ISOLATED_ENV, process.env]) expect(read(env.LOCKSTEP_STUN)).toBeNull();
  for (const value of ['stun.example', 'a:1,', '"><a:1', ' ']) expect(read(value)).toBeNull();
  expect([read(), read('none'), read('a:1, b:2')]).toEqual([
    ['default.invalid:1'],
    [],
    ['a:1', 'b:2'],
  ]);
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
    expect(readFileSync(`${root}${file}`, 'utf8'), file).toMatch(
      /ISOLATED_ENV|LOCKSTEP_MAILBOX.*LOCKSTEP_STUN/s,
    );
  expect(filesWith('usesPublicRelays: true')).toEqual(['scripts/start.mjs']);
  const importers = filesWith(String.raw`/default-relays\.ts'`, ['*.ts', '*.tsx', '*.mjs']);
  const stunImporters = filesWith(String.raw`/default-stun-servers\.ts'`, [
    '*.ts',
    '*.tsx',
    '*.mjs',
  ]);
  expect(stunImporters).toEqual(['main/cli.ts', 'main/index.ts', 'scripts/site.mjs']);
  expect(filesWith(String.raw`/default-file-servers\.ts'`, ['*.ts', '*.tsx', '*.mjs'])).toEqual(
    importers,
  );
  expect(importers).toEqual(['main/index.ts', 'scripts/site.mjs']);
});
