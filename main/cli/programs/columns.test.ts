import { expect, test } from 'vitest';
import { withColumnsKept } from './columns.ts';

const DF = 'Filesystem      Size  Used\n/dev/sda1        98G   41G';

test.each([
  DF,
  'total 8\n-rw-r--r-- 1 ada ada   12 a.txt\n-rw-r--r-- 1 ada ada 4096 b.txt',
  '4.0K\tdocs\n12M\tsrc',
  'Package      Current\n@types/node  24.1.0',
  'web   https://a.example\nwiki  www.b.example',
])('%j becomes a code block', (output) => {
  expect(withColumnsKept(output)).toBe(`\`\`\`\n${output}\n\`\`\``);
});

test.each([
  'Backup of the photos\nNo errors',
  'It ran.  All is well.\nIt ran.  Once more.',
  'Steps\n  - one\n  - two\n\tindented\n\ttoo',
  'one line  only',
  `@all the disk is full\n${DF}`,
  `## Disks\n${DF}`,
  `**Disks**\n${DF}`,
  `[Disks](https://a.example)\n${DF}`,
  `Disks\n\`\`\`\n${DF}\n\`\`\``,
  '| a   | b   |\n| --- | --- |\n| 1   | 2   |',
])('%j stays as it is', (output) => {
  expect(withColumnsKept(output)).toBe(output);
});

test('output that would not fit with its fences stays as it is', () => {
  const output = 'ab  c d\n'.repeat(8_192).trimEnd();
  expect(withColumnsKept(output) === output).toBe(true);
});
