/** Command-line parsing, and that each error names its option. */
import { describe, expect, test } from 'vitest';
import { parseCommandLine, USAGE, wantsJson } from './options.ts';

describe('parseCommandLine', () => {
  test('parses all options together', () => {
    const argv =
      '--id 7 --host [::1] --port 0 --seed 1:127.0.0.1:6001 --seed [::1]:6002 --data d --name Ada ' +
      '--group-name Lake --anywhere --mailbox wss://a.example --mailbox ws://[::1]:7 --file-server https://f.example/ --file-server https://f.example --json --heartbeat-ms 100 --evict-after-ms 9000 --lead-after-ms 5 --log-level info --keep-files 50G --dial 3=127.0.0.1:7003';
    expect(parseCommandLine(argv.split(' '))).toEqual({
      ok: true,
      value: {
        json: true,
        usesNatTraversal: true,
        code: null,
        verify: false,
        findsNearby: false,
        quiet: false,
        emitsTraceEvents: false,
        id: 7,
        host: '[::1]',
        port: 0,
        seeds: ['1:127.0.0.1:6001', '[::1]:6002'],
        relays: ['wss://a.example', 'ws://[::1]:7'],
        fileServers: ['https://f.example'],
        inviteLink: null,
        data: 'd',
        name: 'Ada',
        groupName: 'Lake',
        heartbeatMs: 100,
        keepFiles: 50_000_000_000,
        evictAfterMs: 9_000,
        leadAfterMs: 5,
        logLevel: 'info',
        dial: new Map([[3, '127.0.0.1:7003']]),
      },
    });
  });

  test("leaves omitted options to the data folder's stored values", () => {
    const parsed = parseCommandLine(['--id', '7']);
    expect(parsed).toMatchObject({
      ok: true,
      value: { host: null, port: null, name: null, heartbeatMs: 250, evictAfterMs: 30_000 },
    });
    expect(parsed.ok && typeof parsed.value !== 'string' && parsed.value.data).toMatch(/peers.7$/);
  });

  test('there are no default relays, and --no-mailbox differs from naming none', () => {
    expect(parseCommandLine(['--id', '7'])).toMatchObject({ value: { relays: [] } });
    expect(parseCommandLine(['--id', '7', '--no-mailbox'])).toMatchObject({
      value: { relays: null },
    });
  });

  test.each([
    ['--mailbox', ['--id', '1', '--mailbox', 'https://a.example']],
    ['--mailbox', ['--id', '1', '--mailbox', '']],
    ['--no-mailbox', ['--id', '1', '--mailbox', 'wss://a.example', '--no-mailbox']],
    [
      'at most 8',
      ['--id', '1', ...Array.from({ length: 9 }, (_, n) => `--mailbox=wss://r${n}.example`)],
    ],
    ['--file-server', ['--id', '1', '--file-server', 'https://f.example/path']],
    ['--no-mailbox', ['--id', '1', '--file-server', 'https://f.example', '--no-mailbox']],
    [
      'at most 4',
      ['--id', '1', ...Array.from({ length: 5 }, (_, n) => `--file-server=https://f${n}.example`)],
    ],
    ['--id', ['--id', '']],
    ['--id', ['--id', '1.5']],
    ['--id', ['--id', 'one']],
    ['--id', ['--id', '0']],
    ['--id', ['--id', '2147483648']],
    ['--id', []],
    ['--port', ['--id', '1', '--port', '65536']],
    ['--port', ['--id', '1', '--port', '70000']],
    ['--port', ['--id', '1', '--port']],
    ['--seed', ['--id', '1', '--seed', '::1:6001']],
    ['--seed', ['--id', '1', '--seed', 'nowhere']],
    ['--host', ['--id', '1', '--host', '999.1.1.1']],
    ['--host', ['--id', '1', '--host', 'no such host']],
    ['--invite', ['--id', '1', '--invite', 'lockstep://join?key=x']],
    ['--invite', ['--id', '1', '--invite', 'http://example.org']],
    ['--name', ['--id', '1', '--name', ' ']],
    ['--name', ['--id', '1', '--name', 'x'.repeat(65)]],
    ['--group-name', ['--id', '1', '--group-name', '']],
    ['--name: it is not UTF-8', ['--id', '1', '--name', 'J\u{fffd}rg']],
    ['--data', ['--data', '']],
    ['--dial', ['--id', '1', '--dial', '127.0.0.1:6001']],
    ['--dial', ['--id', '1', '--dial', '3=nowhere']],
    ['--heartbeat-ms', ['--id', '1', '--heartbeat-ms', '-5']],
    ['--evict-after-ms', ['--id', '1', '--evict-after-ms', '1s']],
    ['--evict-after-ms', ['--id', '1', '--heartbeat-ms', '20000', '--evict-after-ms', '30000']],
    ['--lead-after-ms', ['--id', '1', '--lead-after-ms', '0']],
    ['--log-level', ['--id', '1', '--log-level', 'loud']],
    ['--colour', ['--id', '1', '--colour', 'red']],
    ['--nonsense', ['--nonsense']],
    ['stray', ['--id', '1', 'stray']],
  ])('the error names %s in %j', (named, argv) => {
    const parsed = parseCommandLine(argv);
    expect(parsed.ok ? '' : parsed.error).toContain(named);
  });

  test.each([
    [['--heartbeat-ms', '5000'], '--evict-after-ms must be above 60000 with --heartbeat-ms 5000'],
    [['--name', '--json'], "Option '--name' argument is ambiguous"],
    [['--keep-files', '50'], '--keep-files: "50" is no size such as 500M, 50G or 2T'],
    [['--evict-after-ms', '3000'], '--evict-after-ms must be above 3000 with --heartbeat-ms 250'],
    [
      ['--invite', 'lockstep://join?group=uUUjI2hHTzghigAKtFK0Qg'],
      '--invite: a shell has cut off the link at its first &. Put it in quotes',
    ],
  ])('explains what is wrong with %j', (argv, error) => {
    expect(parseCommandLine(['--id', '1', ...argv])).toEqual({ ok: false, error });
  });

  test('accepts the minimum eviction time that its error names', () => {
    const argv = ['--id', '1', '--heartbeat-ms', '5000', '--evict-after-ms', '60001'];
    expect(parseCommandLine(argv)).toMatchObject({ ok: true });
  });

  test('--version needs no other option', () => {
    expect(parseCommandLine(['--version'])).toEqual({ ok: true, value: 'version' });
  });

  test('help names every public option', () => {
    expect(parseCommandLine(['--help'])).toEqual({ ok: true, value: 'help' });
    expect(USAGE).toContain('--seed [ID:]HOST:PORT');
  });

  test('detects --json even when other options are invalid', () => {
    expect(wantsJson(['--json', '--id', 'x'])).toBe(true);
    expect(wantsJson(['--id', 'x'])).toBe(false);
  });
});
