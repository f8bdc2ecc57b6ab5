import { normalize } from 'node:path';
import { expect, test } from 'vitest';
import { externalLink, redactUrl, pageFile } from './url-allowlist.ts';

test.each([
  ['https://example.org/a b', 'https://example.org/a%20b'],
  ['HTTP://EXAMPLE.org', 'http://example.org/'],
  ['mailto:ada+x@example.org', 'mailto:ada+x@example.org'],
  ['mailto:ada@example.org?subject=Hi&attach=/etc/passwd', 'mailto:ada@example.org'],
  ['mailto:ada@example.org?att%61ch=/etc/passwd#x', 'mailto:ada@example.org'],
  ["mailto:ada@example.org',attachment='/etc/passwd", null],
  ['mailto:ada@example.org%3Fattach=/etc/passwd', null],
  ['mailto:?attach=/etc/passwd&to=ada@example.org', null],
  ['https://user:secret@example.org/', null],
  ['https://example.org@evil.example/', null],
  ['file:///etc/passwd', null],
  ['javascript:alert(1)', null],
  ['lockstep://join/x', null],
  ['lockstep-app://app/index.html', null],
  ['smb://host/share', null],
  ['not a link', null],
  [`https://example.org/${'a'.repeat(5000)}`, null],
])('%s opens externally as %s', (text, expected) => {
  expect(externalLink(text)).toBe(expected);
});

test.each([
  ['/index.html', '/page/index.html'],
  ['/assets/main.js', '/page/assets/main.js'],
  ['/../secret', null],
  ['/%2e%2e/secret', null],
  ['/assets/../../pages/secret', null],
  ['/%00', null],
  ['/%', null],
  ['/', null],
])('%s resolves to the file %s', (path, expected) => {
  expect(pageFile(normalize('/page'), path)).toBe(expected && normalize(expected));
});

test('an invite link dropped on the window is redacted in the log', () => {
  expect(redactUrl('lockstep://join?group=x&invite=secret')).toBe('lockstep://join?…');
});
