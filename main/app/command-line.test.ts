import { describe, expect, test } from 'vitest';
import { startsOrJoins, hasInvite, readCommandLine } from './command-line.ts';

const nothing = {
  data: null,
  id: null,
  host: null,
  bootstrap: [],
  mailbox: [],
  fileServers: [],
  noMailbox: false,
  leadAfterMs: null,
  tile: null,
  port: null,
  name: null,
  seeds: [],
  inviteLink: null,
  startGroup: false,
  groupName: null,
  hidden: false,
  lab: false,
  link: null,
  problems: [],
};

describe('readCommandLine', () => {
  test.each([
    ['no words', [], nothing],
    ['what Chromium and Playwright add', ['--inspect=0', '--no-sandbox', '.'], nothing],
    [
      'a joiner',
      ['--data', '/d', '--id', '2', '--host', '127.0.0.1', '--port=6002', '--seed', '1:h:6001'],
      { ...nothing, data: '/d', id: 2, host: '127.0.0.1', port: 6002, seeds: ['1:h:6001'] },
    ],
    [
      'several seeds and a name',
      ['--seed', 'a:1', '--seed', 'b:2', '--name', 'Ada Lovelace'],
      { ...nothing, seeds: ['a:1', 'b:2'], name: 'Ada Lovelace' },
    ],
    [
      'a group of its own',
      ['--start-group', '--group-name', 'Lab'],
      { ...nothing, startGroup: true, groupName: 'Lab' },
    ],
    ['a tile', ['--tile', '2/3'], { ...nothing, tile: { number: 2, count: 3 } }],
    ['a highest that leads at once', ['--lead-after-ms', '1'], { ...nothing, leadAfterMs: 1 }],
    ['a start without a window', ['--hidden'], { ...nothing, hidden: true }],
    ['a link', ['LOCKSTEP://join/abc'], { ...nothing, link: 'LOCKSTEP://join/abc' }],
    [
      'a link behind the address of a site, and another address',
      ['https://a.example/', 'https://a.example/join/#lockstep://join?x'],
      { ...nothing, link: 'https://a.example/join/#lockstep://join?x' },
    ],
    [
      'numbers that are none',
      ['--id', '0', '--port', '70000'],
      {
        ...nothing,
        problems: [
          '--id takes a number from 1 to 2147483647, not “0”.',
          '--port takes a number from 0 to 65535, not “70000”.',
        ],
      },
    ],
    [
      'an option without its value',
      ['--name=', '--host'],
      { ...nothing, problems: ['--host needs a value.', '--name needs a value.'] },
    ],
  ])('%s', (_what, words, expected) => {
    expect(readCommandLine(words)).toEqual(expected);
  });
});

test.each([
  [['--start-group'], true],
  [['--seed', 'a:1'], true],
  [['--invite', 'lockstep://x'], true],
  [['lockstep://x'], false],
  [['--id', '3'], false],
])('%j starts or joins without the form: %s', (words, expected) => {
  expect(startsOrJoins(readCommandLine(words))).toBe(expected);
});

test.each([
  [['--data', '/d', 'Lockstep://join?group=x&invite=secret'], true],
  [['--invite', 'secret'], true],
  [['--invite=secret'], true],
  [['--start-group', '--name', 'Ada'], false],
])('%j holds an invite: %s', (words, expected) => {
  expect(hasInvite(words)).toBe(expected);
});
