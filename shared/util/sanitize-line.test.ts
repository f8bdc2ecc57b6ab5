/** Untrusted names and their sanitised forms. */
import { sanitizeLine } from './sanitize-line.ts';
import { expect, test } from 'vitest';

test.each([
  ['Ann', 'Ann'],
  ['  Ann \t  Lee ', 'Ann Lee'],
  ['<b>Ann</b> &amp; **Ben**', '<b>Ann</b> &amp; **Ben**'],
  ['Ann\nBen: I quit', 'Ann Ben: I quit'],
  ['Ann\u200b', 'Ann'],
  ['Ann \u200b Lee', 'Ann Lee'],
  ['A\u00adn\u2060n\u{e0041}', 'Ann'],
  ['\u202enna\u202c', 'nna'],
  ['Ann\u001b[2J\u0085x', 'Ann [2J x'],
  ['\u200b\u2800\u3164\ufeff', ''],
  ['\u0301\u0301Ann', 'Ann'],
  [`A${'\u0301'.repeat(1_000)}nn`, 'Á\u0301\u0301\u0301\u0301nn'],
  ['Zoe\u0308', 'Zoë'],
  ['Nguyễn Ánh', 'Nguyễn Ánh'],
  ['👩🏽‍💻 ❤️', '👩🏽‍💻 ❤️'],
  ['דנה', '\u2068דנה\u2069'],
  ['علی‌رضا', '\u2068علی‌رضا\u2069'],
])('%j is shown as %j', (name, shown) => {
  expect(sanitizeLine(name)).toBe(shown);
});
