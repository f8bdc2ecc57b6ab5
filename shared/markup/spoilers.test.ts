import { searchableTextOf } from '../view/search-text.ts';
import { parseText } from './parse-text.ts';
import { plainOwnText, plainText } from './plain-text.ts';
import { asSpoiler, concealSpoilers, withoutSpoilerMarks } from './spoilers.ts';
import { storedText } from './typed-text.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

const p = (...children) => ({ tag: 'p', children });
const spoiler = (...children) => ({ tag: 'spoiler', children });

test('a stored text with plain bars and dashes keeps its look', () => {
  expect(parseText('a ||b|| c')).toEqual([p('a ||b|| c')]);
  expect(plainText('- one\n- two')).toBe('- one\n- two');
});

test.each([
  ['It was ||the butler||.', [p('It was ', spoiler('the butler'), '.')]],
  ['||**he** did||', [p(spoiler({ tag: 'strong', children: ['he'] }, ' did'))]],
  ['**||he||**', [p({ tag: 'strong', children: [spoiler('he')] })]],
  ['||a ||b', [p(spoiler('a'), ' b')]],
  ['||a||, ||b||', [p(spoiler('a'), ', ', spoiler('b'))]],
  ['||one\ntwo||', [p(spoiler('one'), '\n', spoiler('two'))]],
  [
    '> ||one\n> two||',
    [{ tag: 'blockquote', children: [p(spoiler('one'), '\n', spoiler('two'))] }],
  ],
  ['犯人は||執事||です', [p('犯人は', spoiler('執事'), 'です')]],
])('typed spoilers: %j', (typed, nodes) => {
  expect(parseText(storedText(typed))).toEqual(nodes);
});

test.each([
  'a || b || c',
  '`a ||b|| c`',
  '```\n- a ||b||\n- c\n```',
  '```js\nx ||y|| z',
  'https://example.org/?q=||a||',
  '||||',
  'Thanks\n- Ada',
  '- old\n+ new',
  '-5 degrees\n-7 degrees',
])('stays as typed: %j', (typed) => {
  expect(storedText(typed)).toBe(typed);
});

test('two lines with dashes or stars become bullets', () => {
  expect(storedText('Bring:\n- milk\n  * oat\nThanks')).toBe('Bring:\n• milk\n  • oat\nThanks');
});

test('an edit keeps the plain bars and dashes of its message, and its spoilers', () => {
  const old = 'x ||y|| z\n- a\n- b';
  expect(storedText(`${old}\n- c ||new||`, old)).toBe(`${old}\n- c ${asSpoiler('new')}`);
  const stored = storedText('It was ||he||');
  expect(storedText(`${withoutSpoilerMarks(stored)}!`, stored)).toBe(`${stored}!`);
});

test('no surrounding markup and no truncation uncovers a spoiler', () => {
  const around = fc
    .array(
      fc.constantFrom(
        ...'` ``` * ** _ ~~ | || [a]( ) > - https://a.example/ \u2063 \u2064 x'.split(' '),
        ' ',
        '\n',
      ),
    )
    .map((parts) => parts.join(''));
  fc.assert(
    fc.property(around, around, fc.nat(80), (before, after, cut) => {
      const text = `${before.replaceAll('||\u2063', '')}${asSpoiler('QQ QQ')}${after}`;
      for (const part of [text, text.slice(0, cut)]) {
        const shown = [plainText, plainOwnText, concealSpoilers].map((one) => one(part));
        expect([...shown, searchableTextOf({ text: part })].join()).not.toContain('Q');
      }
    }),
  );
});
