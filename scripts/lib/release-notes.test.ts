import { expect, test } from 'vitest';
import { notesOf } from './release-notes.mjs';

const changelog = `# Changelog

## Unreleased

- More

## 1.1.0 (2027-02-01)

### Files

- Larger ones

## 1.1.0-beta

- Smaller ones
`;

test("a version's notes run from its heading to the next version", () => {
  expect(notesOf('1.1.0', changelog)).toBe('### Files\n\n- Larger ones');
  expect(notesOf('1.1.0-beta', changelog)).toBe('- Smaller ones');
});

test('a version without a heading has no notes', () => {
  expect(notesOf('1.1', changelog)).toBe('');
  expect(notesOf('2.0.0', changelog)).toBe('');
});
