import { previewOf } from '../notifications.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { readFirstMessage, writeFirstMessage } from '../record/roster/approvals.ts';
import { agendaOf, titleOf } from '../record/schedule.ts';
import { plainHitOf } from '../view/plain-hit.ts';
import { parseSearch, searchableTextOf } from '../view/search-text.ts';
import { parseText } from './parse-text.ts';
import { plainOwnText, plainText } from './plain-text.ts';
import { asSpoiler, beginningOf, concealSpoilers, withoutSpoilerMarks } from './spoilers.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

const p = (...children) => ({ tag: 'p', children });
const spoiler = (...children) => ({ tag: 'spoiler', children });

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
  expect(parseText(typed)).toEqual(nodes);
});

test.each([
  'a || b || c',
  '`a ||b|| c`',
  '```\n- a ||b||\n- c\n```',
  '```js\nx ||y|| z',
  'https://example.org/?q=||a||',
  '||||',
  '$||x||$',
])('no spoiler: %j', (typed) => {
  expect(concealSpoilers(typed)).toBe(typed);
});

test('a marked spoiler stays one beside typed ones, and when it is edited', () => {
  const old = `• It was ${asSpoiler('he')}`;
  expect(plainText(`||a ${old}, ||she||`)).toBe('||a • It was [Spoiler], [Spoiler]');
  expect(withoutSpoilerMarks(old)).toBe('• It was ||he||');
  expect(plainText(`${withoutSpoilerMarks(asSpoiler('| he |'))}!`)).toBe('[Spoiler]!');
});

test('no cut uncovers a typed spoiler', () => {
  const text = `lake ||${'QQ '.repeat(600)}\n\nQQ|| and so on`;
  const beginnings = Array.from(text, (_, length) => plainText(beginningOf(text, length)));
  const hit = plainHitOf({ text }, [[0, 4]], parseSearch('lake'));
  const shown = [...beginnings, previewOf(text), hit.text, searchableTextOf({ text })];
  const writer = new ByteWriter();
  writeFirstMessage(writer, text);
  const parts = [titleOf(text), agendaOf(text), readFirstMessage(new ByteReader(writer.take()))];
  expect([...shown, ...parts.map((part) => plainText(part))].join()).not.toContain('Q');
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
