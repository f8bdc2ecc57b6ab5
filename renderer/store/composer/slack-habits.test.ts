import { expect, test } from 'vitest';
import { withEmoji } from '../../../shared/markup/shortcodes.ts';
import { withHabitsTranslated } from './slack-habits.ts';
import { commandIn } from './typed-commands.ts';

const members = ['Channel Ops', 'Her'].map((name, id) => ({ id, key: name, name, address: '' }));

test.each([
  ['@here lunch, @channel! (@Everyone)', '@all lunch, @all! (@all)'],
  ['**@here**: it is done :+1:', '**@all**: it is done 👍'],
  [':+1::skin-tone-2: :white_check_mark::tada::our_logo:', '👍🏻 ✅🎉:our_logo:'],
  ['`@here` @here `:x:` :x:', '`@here` @all `:x:` ❌'],
  ['```\n:x:\n```\n:x:', '```\n:x:\n```\n❌'],
  ['> @here said Ada\n@here', '> @here said Ada\n@all'],
])('%j is sent as %j', (typed, sent) => {
  expect(withHabitsTranslated(typed, { members, withEmoji })).toBe(sent);
});

test.each([
  'ada@here.com @here.com @hereford @channel/core @channel-news',
  '@channel ops, look',
  'at 1:100:5 in std::x::y or x[:100:], or https://a.example/:x:/@here',
  '```\n@here :x:',
  '$$f :x: y$$',
])('%j is sent as typed', (typed) => {
  expect(withHabitsTranslated(typed, { members, withEmoji })).toBe(typed);
});

test('an edit translates only what it adds', () => {
  const stored = '@here :x: `:tada:`';
  expect(withHabitsTranslated(`${stored} :tada:`, { members, stored, withEmoji })).toBe(
    `${stored} 🎉`,
  );
});

test.each([
  ['/remind me tomorrow\nto call Ben', '/remind'],
  ['/Giphy', '/giphy'],
  ['/me waves', '/me'],
  ['/remove Ben', '/remove'],
  ['/usr is full', null],
  ['/data/run-3 is full', null],
  ['/s', null],
  ['/ 2', null],
  ['see /remind', null],
])('%j begins like the command %s', (text, command) => {
  expect(commandIn(text)).toBe(command);
});
