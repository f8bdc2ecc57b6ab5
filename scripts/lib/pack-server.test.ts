import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PAGES, shippedPage } from './pack-server.mjs';

function unshippedLinks(text: string): readonly string[] {
  const files = text.match(/(?<=\]\()(?!https?:)[^)#]+/g) ?? [];
  return files.filter((file) => file !== 'README.md' && !PAGES.includes(file));
}

test('the pages of the server package link only to pages that ship', () => {
  const readme = readFileSync(new URL('../../docs/server.md', import.meta.url), 'utf8');
  expect([readme, ...PAGES.map(shippedPage)].flatMap(unshippedLinks)).toEqual([]);
});

test('a shipped page keeps its links within the package, and the text of the others', () => {
  const page = shippedPage('using.md');
  expect(page).toContain('[Chat](chat.md)');
  expect(page).toContain('](README.md#host-a-club)');
  expect(page).toContain('\nInstall Lockstep, or');
});
