import { expect, test } from 'vitest';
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
