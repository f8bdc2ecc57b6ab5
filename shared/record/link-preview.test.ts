/** Validation of link previews, and matching of their URLs in a text. */
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { containsUrl, isLinkPreview, linkPreviewLine } from './link-preview.ts';
import { expect, test } from 'vitest';

const preview = {
  address: 'https://a.example/b?c=d#e',
  title: 'Łąka 🛖',
  site: '',
  picture: new Uint8Array(0),
};

test.each([
  ['whole', {}, true],
  ['with a site', { site: 'A site' }, true],
  ['without a title', { title: '' }, false],
  ['with two lines', { title: 'a\nb' }, false],
  ['with a sign that turns its letters', { title: 'a\u202eb' }, false],
  ['with a blank at its end', { site: 'a ' }, false],
  ['with a long title', { title: 'ä'.repeat(128) }, false],
  ['with another scheme', { address: 'http://a.example/' }, false],
  ['with a script', { address: 'javascript:alert(1)//https://a.example' }, false],
  ['with a user', { address: 'https://bank.example@a.example/' }, false],
  ['without a host', { address: 'https:///b' }, false],
  ['with a blank in its address', { address: 'https://a.example/b c' }, false],
  ['with a long address', { address: `https://a.example/${'b'.repeat(2048)}` }, false],
  ['with a picture that is none', { picture: Uint8Array.of(1, 2, 3) }, false],
])('a preview %s', (_, part, isOne) => {
  expect(isLinkPreview({ ...preview, ...part })).toBe(isOne);
});

test.each([
  ['https://a.example/b', true],
  ['See https://a.example/b.', true],
  ['(https://a.example/b), or not?', true],
  ['**https://a.example/b**', true],
  ['[the page](https://a.example/b)', true],
  ['https://a.example/b.html and then https://a.example/b', true],
  ['https://a.example/', false],
  ['https://a.example/bc', false],
  ['https://a.example/b.html', false],
  ['https://a.example/b/c', false],
  ['https://a.example/b?c', false],
  ['https://a.example/b-c', false],
])('%s has the address: %s', (text, expected) => {
  expect(containsUrl(text, 'https://a.example/b')).toBe(expected);
});

test('a page title is reduced to one line within the length limit', () => {
  expect(linkPreviewLine(' A\n\t title \u202eof\u0000 two ')).toBe('A title of two');
  for (const letter of ['a', 'ä', '漢', '👩🏽‍💻']) {
    const line = linkPreviewLine(letter.repeat(5_000));
    expect(line.endsWith(`${letter}…`)).toBe(true);
    expect(encodeUtf8(line).length).toBeLessThanOrEqual(255);
    expect(isLinkPreview({ ...preview, title: line })).toBe(true);
  }
});
