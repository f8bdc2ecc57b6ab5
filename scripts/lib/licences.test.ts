import { expect, test } from 'vitest';
import { licenceList } from './licences.mjs';

test('components with the same licence share its text', () => {
  const text = 'Do what you like.';
  const list = licenceList([
    { name: 'two', version: '2.0.0', identifier: '(MIT OR Apache-2.0)', text },
    { name: 'other', text: 'Ask me.' },
    { name: 'one', text: `${text}\n` },
  ]);
  expect(list.split(text)).toHaveLength(2);
  expect(list).toContain('\none\ntwo 2.0.0 (MIT OR Apache-2.0)\n');
  expect(list).toContain('Ask me.');
});

test('a package without its licence text fails the build', () => {
  expect(() => licenceList([{ name: '@some/package' }])).toThrow('some-package.txt');
});
