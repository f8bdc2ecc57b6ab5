/** Which lines are headings and task items, and that comments in pasted code stay as typed. */
import { parseText } from './parse-text.ts';
import { copiedText, plainText } from './plain-text.ts';
import { expect, test } from 'vitest';

test.each([
  ['## Plan', 'Plan'],
  [
    'Hi all\n\n### 1. **Next** week\nn = 40 is enough, I think',
    'Hi all\n\n1. Next week\nn = 40 is enough, I think',
  ],
  ['## Plan\r\nbuy milk\r\n## Später\r\nmake tea', 'Plan\nbuy milk\nSpäter\nmake tea'],
  ['## Plan\n### Monday\nBoats (two)', 'Plan\nMonday\nBoats (two)'],
  ['# Minutes\n\n## Plan', 'Minutes\n\nPlan'],
  ['# Plan\n- [ ] boats', 'Plan\n☐ boats'],
  ['## Learn C#', 'Learn C#'],
  ['> ## Plan', 'Plan'],
  ['## Setup\n```sh\n## Build\nnpm ci\n```\n## Use', 'Setup\n## Build\nnpm ci\nUse'],
  ['- [ ] boats\n  * [x] **oars**\n2. [X] map', '☐ boats\n  ☑ oars\n2. ☑ map'],
  ['- [ ] boats\n- [x] oars', '☐ boats\n☑ oars'],
  ['## The ||end||\n- [ ] ||cake||', 'The [Spoiler]\n☐ [Spoiler]'],
])('%j reads %j', (text, plain) => {
  expect(plainText(text)).toBe(plain);
});

test.each([
  '#1',
  '#hashtag',
  '##hashtag',
  '# of seats: 12',
  '# comment\n\nthat is all',
  '# Install\nbrew install x',
  '# Load\n\nimport os\n\n## Plot\nplot(x)',
  '## Install\nsudo apt install git',
  '## Build\n\n./configure',
  '## Align\nbwa mem -t 4 ref.fa',
  '## Fit\nmodel <- lm(y ~ x)',
  '## Settings\nDEBUG=1',
  '## Load\nfrom os import path',
  'x = 1\n## Done',
  'def f(x):\n    ## Double it\n    return 2',
  '#!/bin/sh\ntrue\n## Usage\ntrue',
  '## A comment\n## of two lines',
  '########\n## Setup\n########',
  '### Setup ###',
  '## [1] 42',
  '##    Min. Median',
  '## main...origin/main',
  '####### Seven',
  '## ',
  '[x] done',
  '- [ ]',
  '- [y] maybe',
  '- a[ ] b',
])('%j stays as typed', (text) => {
  expect(plainText(text)).toBe(text);
});

test('a heading has its level, and a box its state', () => {
  expect(parseText('### Plan\n- [x] oars')).toMatchObject([
    { tag: 'heading', level: 3, children: ['Plan'] },
    { tag: 'item', children: [{ tag: 'checkbox', isChecked: true }, ' oars'] },
  ]);
});

test('copied tasks can be pasted again', () => {
  expect(copiedText('- [ ] boats\n  1. [x] oars')).toBe('- [ ] boats\n  1. [x] oars');
});
