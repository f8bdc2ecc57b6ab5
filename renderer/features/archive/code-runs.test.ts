import { splitAtCode } from './code-runs.ts';
import { expect, test } from 'vitest';

test.each([
  ['Run\n```\na\n  b\n```\nnow', 'plain(Run) code-block(a\n  b) plain(now)'],
  ['```\na\n```\n```\nb\n```', 'code-block(a) code-block(b)'],
  ['````\n```\n````', 'code-block(```)'],
  ['```\nfolded', 'code-block(folded)'],
  ['Use `ls` or ```dir```.', 'plain(Use ) code(ls) plain( or ) code(dir) plain(.)'],
  ['don`t say it`s', 'plain(don`t say it`s)'],
])('%j', (text, runs) => {
  expect(
    splitAtCode(text)
      .map((run) => `${run.kind}(${run.text})`)
      .join(' '),
  ).toBe(runs);
});
