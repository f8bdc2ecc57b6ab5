import { expect, test } from 'vitest';
import { parseCommandLine } from './options.ts';
import { parsePages } from './pages.ts';

test.each([
  ['8601', undefined, '0.0.0.0', null],
  ['[::1]:8601', undefined, '::1', null],
  ['8601', 'https://Chat.example.org/', '127.0.0.1', 'https://chat.example.org'],
  ['10.0.0.2:8601', 'http://nas:81', '10.0.0.2', 'http://nas:81'],
])('--pages %s with the URL %s listens on %s', (address, url, host, publicOrigin) => {
  expect(parsePages(address, url)).toEqual({
    ok: true,
    value: { at: { host, port: 8601 }, publicOrigin },
  });
});

test.each([
  ['0', undefined],
  ['65536', undefined],
  ['', undefined],
  ['1:host:80', undefined],
  [undefined, 'https://chat.example.org'],
  ['8601', 'chat.example.org'],
  ['8601', 'https://example.org/chat'],
  ['8601', 'https://user@example.org'],
  ['8601', 'wss://example.org'],
])('--pages %s with the URL %s is refused', (address, url) => {
  expect(parsePages(address, url)).toMatchObject({ error: expect.stringMatching(/^--pages/) });
});

test.each([
  ['--serve https://Chat.example.org/', 'https://chat.example.org', 8601, 5e9],
  ['--serve https://a.example:444 --pages 81 --serve-quota 2G', 'https://a.example:444', 81, 2e9],
  ['--serve http://localhost:9000', 'http://localhost:9000', 9000, 5e9],
])('%s serves %s on loopback', (line, origin, port, quotaBytes) => {
  expect(parseCommandLine(['--data', 'club', ...line.split(' ')])).toMatchObject({
    value: { serve: { at: { host: '127.0.0.1', port }, origin, quotaBytes } },
  });
});

test.each([
  ['--serve a.example', 'not an https:// address'],
  ['--serve http://localhost.example', 'not an https:// address'],
  ['--serve https://a.example/chat', 'without a path'],
  ['--serve https://a.example --no-mailbox', '--serve and --no-mailbox exclude'],
  ['--serve https://a.example --pages-url https://b.example', '--serve and --pages-url exclude'],
  ['--serve https://a.example --serve-quota 0G', '--serve-quota: the least'],
  ['--serve-quota 1G', 'needs --serve'],
  ['--uses 0', '--uses: "0"'],
  ['--hours 9000', '--hours: "9000"'],
])('%s is refused', (line, why) => {
  expect(parseCommandLine(['--data', 'club', ...line.split(' ')])).toMatchObject({
    error: expect.stringContaining(why),
  });
});
