import { expect, test } from 'vitest';
import { readCommandLine } from './command-line.ts';
import { fileServerSourceOf, relaySourceOf, serversOf } from './relay-source.ts';

const [one, two] = ['ws://127.0.0.1:7001', 'wss://relay.example'];
const sourceOf = (words: string[], value?: string) =>
  relaySourceOf(readCommandLine(words), { LOCKSTEP_MAILBOX: value });

test.each([
  [[], undefined, { kind: 'defaults' }],
  [[], 'off', { kind: 'none' }],
  [[], `${one}, ${two}`, { kind: 'own', urls: [one, two] }],
  [['--mailbox', one, '--mailbox', two], 'off', { kind: 'own', urls: [one, two] }],
  [['--mailbox', one, '--no-mailbox'], two, { kind: 'none' }],
])('%j with LOCKSTEP_MAILBOX=%s', (words, value, source) => {
  expect(sourceOf(words, value)).toEqual(source);
});

const files = 'https://files.example';

test.each([
  [[], {}, ['default']],
  [['--mailbox', one], {}, []],
  [[], { LOCKSTEP_MAILBOX: one }, []],
  [[], { LOCKSTEP_MAILBOX: 'off' }, []],
  [[], { LOCKSTEP_FILE_SERVERS: 'off' }, []],
  [['--file-server'], {}, []],
  [['--file-server', files, '--no-mailbox'], {}, []],
  [['--file-server', `${files}/`], { LOCKSTEP_FILE_SERVERS: 'off' }, [files]],
  [['--mailbox', one], { LOCKSTEP_FILE_SERVERS: files }, [files]],
])('%j with %j has the file servers %j', (words, env, candidates) => {
  const source = fileServerSourceOf(readCommandLine(words), env);
  expect(serversOf(source, ['default']).candidates).toEqual(candidates);
});

test('a malformed relay never falls back to the default list', () => {
  expect(sourceOf([], 'relay.example')).toEqual({ kind: 'none' });
  for (const words of [['--mailbox'], ['--mailbox='], ['--mailbox', 'https://relay.example']]) {
    expect(sourceOf(words)).toEqual({ kind: 'none' });
    expect(readCommandLine(words).problems).toHaveLength(1);
  }
});
