import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { ISOLATED_ENV } from '../../e2e/setup/isolated-env.ts';
import { readCommandLine } from './command-line.ts';
import { relaySourceOf } from './relay-source.ts';

const [one, two] = ['ws://127.0.0.1:7001', 'wss://relay.example'];
const sourceOf = (words: string[], value?: string) =>
  relaySourceOf(readCommandLine(words), { LOCKSTEP_MAILBOX: value });

test.each([
  [[], undefined, { kind: 'defaults' }],
  [[], 'off', { kind: 'none' }],
  [[], `${one}, ${two}`, { kind: 'own', relays: [one, two] }],
  [['--mailbox', one, '--mailbox', two], 'off', { kind: 'own', relays: [one, two] }],
  [['--mailbox', one, '--no-mailbox'], two, { kind: 'none' }],
])('%j with LOCKSTEP_MAILBOX=%s', (words, value, source) => {
  expect(sourceOf(words, value)).toEqual(source);
});

test('a malformed relay never falls back to the default list', () => {
  expect(sourceOf([], 'relay.example')).toEqual({ kind: 'none' });
  for (const words of [['--mailbox'], ['--mailbox='], ['--mailbox', 'https://relay.example']]) {
    expect(sourceOf(words)).toEqual({ kind: 'none' });
    expect(readCommandLine(words).problems).toHaveLength(1);
  }
});

test('neither the drivers’ environment nor that of a test process allows the default list', () => {
  for (const env of [ISOLATED_ENV, process.env])
    expect(relaySourceOf(readCommandLine([]), env)).toEqual({ kind: 'none' });
});

test('every test, benchmark and script that starts Electron isolates it, except `npm start`', () => {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  const filesWith = (pattern: string): string[] =>
    execFileSync('git', ['grep', '-lE', pattern, '--', 'e2e', 'bench', 'scripts'], { cwd: root })
      .toString()
      .trim()
      .split('\n');
  const starters = filesWith(String.raw`_electron\.launch|executable\(\),|command: runtime`);
  expect(starters).toContain('e2e/app/electron-app.ts');
  for (const file of starters)
    expect(readFileSync(`${root}${file}`, 'utf8'), file).toMatch(/ISOLATED_ENV|LOCKSTEP_MAILBOX/);
  expect(filesWith('usesPublicRelays: true')).toEqual(['scripts/start.mjs']);
});
