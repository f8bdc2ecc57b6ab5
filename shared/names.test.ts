/** Mentions and the disambiguation of display names. */
import { mentionCandidates, mentionsIn, resolveMentions, withLabels } from './mentions.ts';
import { APP_FOUNDER_ID, type MemberDevice } from './model.ts';
import { displayNamesOf, isStoredCutOf, seniorNamesakeOf, windowNamesOf } from './names.ts';
import { expect, test } from 'vitest';

const members = ['Ben', 'Ben Okafor', 'Ann', 'Ann', 'Zoë'].map((name, i): MemberDevice => {
  return { id: i + 1, key: `key ${i + 1}`, name, address: '', voter: true };
});

test.each<[string, readonly (readonly [string, string | null])[]]>([
  [
    '@Ben, @zoë: look',
    [
      ['Ben', 'key 1'],
      ['zoë', 'key 5'],
    ],
  ],
  [
    '@Ben Okafor and (@Ben)',
    [
      ['Ben Okafor', 'key 2'],
      ['Ben', 'key 1'],
    ],
  ],
  [
    '@all @Ben @Ben',
    [
      ['all', null],
      ['Ben', 'key 1'],
    ],
  ],
  // Two are called Ann.
  [
    '@Ann or @Ann (2)?',
    [
      ['Ann', 'key 3'],
      ['Ann (2)', 'key 4'],
    ],
  ],
  ['ben@all.example @Benny @@Ben @', []],
])('%s', (text, expected) => {
  expect(mentionsIn(text, members).map(({ name, who }) => [name, who])).toEqual(expected);
});

/** Members with these names, each with its name as the key. */
function called(...names: readonly string[]): readonly MemberDevice[] {
  return names.map((name, i) => ({ id: i + 1, key: name, name, address: '', voter: true }));
}

test.each([
  ['Arabic', 'سارة', 'و@سارة، هل أنتِ هنا؟'],
  ['Hebrew', 'דנה', 'שאלתי את @דנה היום'],
  ['Hebrew among Latin words', 'דנה', '@דנה are you there?'],
  ['Hindi', 'प्रिया', '@प्रिया आप कहाँ हैं?'],
  ['Thai', 'สมชาย', 'ถาม@สมชายก่อนนะ'],
  ['Chinese', '小明', '请@小明看一下'],
  ['Japanese', '田中', '明日は@田中さんと行きます'],
  ['Korean', '민수', '@민수야 어디야?'],
  ['Turkish', 'İrem', 'can you look @İREM, please'],
  ['Turkish without its letters', 'Işıl', '@isil geldi'],
  ['Polish', 'Łucja', '@lucja, gdzie jesteś?'],
  ['Danish', 'Søren', '@SØREN kommer'],
  ['German', 'Weiß', '@WEISS kommt'],
  ['German with a Latin name in Chinese', 'Jürgen', '请@Jürgen看一下'],
  ['decomposed letters', 'Zoë', '@Zoe\u0308!'],
])('%s: @%s is a mention', (_language, name, text) => {
  expect(mentionsIn(text, called('Ben', name)).map(({ who }) => who)).toEqual([name]);
});

test.each([
  ['an address', 'https://social.example/@Ben/1 and social.example/@Ben'],
  ['code', '`@Ben`'],
  ['a block of code', '```\n@Ben\n```'],
  ['a quote', '> @Ben said so'],
  ['the beginning of a longer name', '@Bennet'],
  ['the beginning of a Thai letter', '@กา่'],
])('a name in %s is not a mention', (_where, text) => {
  expect(mentionsIn(text, called('Ben', 'กา'))).toEqual([]);
});

test('members whose names differ only in case or accents can each be mentioned', () => {
  const members = called('Max', 'max', 'Zoe', 'Zoë');
  for (const { key } of members) {
    expect(mentionsIn(`@${key}, look`, members).map(({ who }) => who)).toEqual([key]);
  }
  // A spelling that matches neither exactly mentions the earlier member.
  expect(mentionsIn('@MAX', members)).toEqual([{ name: 'MAX', who: 'Max' }]);
});

test('among confusable names, the member who has held one longest keeps it', () => {
  const given = [
    ['Ann', undefined],
    ['Ann\u200b', 9],
    ['Ann', 4],
    ['Ann (2)', 7],
    ['', 1],
  ] as const;
  const people = given.map(([name, nameSeq], i): MemberDevice => {
    const base = { id: i + 1, key: `key ${i + 1}`, name, address: '', voter: true };
    return nameSeq === undefined ? base : { ...base, nameSeq };
  });
  const names = displayNamesOf(people);
  expect(people.map(({ key }) => names.get(key))).toEqual([
    'Ann (4)',
    'Ann (3)',
    'Ann',
    'Ann (2)',
    'Peer 5',
  ]);
});

test('a window tells equal names apart by typed ids, and both spellings mention the member', () => {
  expect(windowNamesOf(members).get('key 4')).toBe('Ann (id 4)');
  expect(displayNamesOf(members).get('key 4')).toBe('Ann (2)');
  expect(mentionCandidates(members)).toContainEqual({ name: 'Ann (id 4)', who: 'key 4' });
  const mentioned = mentionsIn('@Ann (id 4), @Ann (2)', members).map(({ who }) => who);
  expect(mentioned).toEqual(['key 4', 'key 4']);
  const drawn = members.map((one) => ({ ...one, id: APP_FOUNDER_ID + 1 - one.id }));
  expect(windowNamesOf(drawn).get('key 4')).toBe('Ann (2)');
});

test('a name that imitates an id gives no two members the same name in a window', () => {
  const people = ['Ann', 'Ann (id 3)', 'Ann', 'Ann (id 3)'].map((name, i): MemberDevice => {
    return { id: i + 1, key: `key ${i + 1}`, name, address: '', voter: true, nameSeq: i };
  });
  expect(new Set(windowNamesOf(people).values()).size).toBe(4);
});

/** The display name of the later of two members. */
function besides(first: string, second: string): string | undefined {
  const people = [first, second].map((name, i): MemberDevice => {
    return { id: i + 1, key: `key ${i + 1}`, name, address: '', voter: true, nameSeq: i };
  });
  return displayNamesOf(people).get('key 2');
}

test.each([
  ['Cyrillic letters', 'Ada', 'Аdа'],
  ['only Cyrillic letters', 'Coco', 'Сосо'],
  ['Greek letters', 'Ann', 'Αnn'],
  ['mathematical letters', 'Ada', '𝖠da'],
  ['wide letters', 'Ada', 'Ａｄａ'],
  ['a decomposed letter', 'Zoë', 'Zoe\u0308'],
  ['an I in place of an l', 'Alice', 'AIice'],
  ['another apostrophe', 'O’Neil', 'O\u02bcNeil'],
  ['a Latin letter among Cyrillic ones', 'Анна', 'Aннa'],
  ['the Arabic letter in place of the Persian one', 'علی', 'علي'],
])('a confusable name gets a number: %s', (_what, first, second) => {
  expect(besides(first, second)).toMatch(/ \(2\)$/);
});

test('the number of a namesake cannot be imitated', () => {
  const people = ['Ann', 'Ann (\u{1d7d0})', 'Ann'].map((name, i): MemberDevice => {
    return { id: i + 1, key: `key ${i + 1}`, name, address: '', voter: true, nameSeq: i };
  });
  expect(displayNamesOf(people).get('key 3')).toBe('Ann (3)');
});

test.each([
  ['Анна', 'Яна'],
  ['Ann', 'Anne'],
  ['Ann', 'ann'],
  ['Amy', 'Arny'],
  ['Zoë', 'Zoe'],
  ['Özil', 'Ozil'],
  ['Ann', 'Ann²'],
  ['Νίκος', 'Νίκη'],
  ['美咲', '美桜'],
  ['דנה', 'דינה'],
  ['محمد', 'محمود'],
  ['Ada 🛶', 'Ada'],
])('%s and %s are not confusable', (first, second) => {
  expect(besides(first, second)).toContain(second);
  expect(besides(first, second)).not.toContain('(2)');
});

const TOMS = ['Tom (3)', 'Tom'].map((label, i) => {
  return { id: APP_FOUNDER_ID - i, key: `k${i}`, name: 'Tom', nameSeq: i, label };
});

test('a label is sent as the name that the group knows, and shown as the label again', () => {
  const typed = '@Tom (3) and _@Tom_, not @Tommy';
  const sent = resolveMentions(typed, TOMS);
  expect(sent).toEqual({
    text: '@Tom and _@Tom (2)_, not @Tommy',
    mentions: [
      { name: 'Tom', who: 'k0' },
      { name: 'Tom (2)', who: 'k1' },
    ],
  });
  expect(withLabels(sent, TOMS)).toBe(typed);
});

test('only the later of exactly two namesakes can replace the other', () => {
  const bens = [0, 1, 2].map((i) => ({ id: APP_FOUNDER_ID - i, key: `k${i}`, name: 'Ben' }));
  const seniors = (all) => all.map((one) => seniorNamesakeOf(all, one));
  expect(seniors(bens.slice(0, 2))).toEqual([null, bens[0]]);
  expect(seniors(bens)).toEqual([null, null, null]);
});

test.each([
  ['＠葵さん、鍵をお願いします', '@葵さん、鍵をお願いします', ['葵']],
  ['りんご＠１００円です﹫Ben', 'りんご＠１００円です@Ben', ['Ben']],
  ['＠ａｌｌ　@葵', '@ａｌｌ　@葵', [null, '葵']],
  ['ada＠ben.example `＠葵`', 'ada＠ben.example `＠葵`', []],
])('a wide at sign changes only where it mentions: %s', (typed, sent, mentioned) => {
  const { mentions, text } = resolveMentions(typed, called('Ben', '葵'));
  expect([text, mentions.map(({ who }) => who)]).toEqual([sent, mentioned]);
});

test('earlier persons have the name of their last heir, who needs no number', () => {
  const bens = [
    { name: 'Ben', excluded: true, isInherited: true, replacedBy: 'k1' },
    { name: 'Ben', excluded: true, isInherited: true, replacedBy: 'k2' },
    { name: 'Benjamin' },
    { name: 'Benjamin' },
    { name: 'Ben', excluded: true, replacedBy: 'k5' },
    { name: 'Ben' },
  ].map((one, i) => ({ id: APP_FOUNDER_ID - i, key: `k${i}`, nameSeq: i, ...one }));
  const names = bens.map(({ key }) => displayNamesOf(bens).get(key));
  const heirs = ['Benjamin', 'Benjamin', 'Benjamin', 'Benjamin (2)'];
  expect(names).toEqual([...heirs, 'Ben', 'Ben (2)']);
});

test.each([
  [`${'ศรี'.repeat(6)}ศ…`, 'ศรี'.repeat(8), true],
  [`${'👩‍🚀'.repeat(5)}…`, '👩‍🚀'.repeat(6), true],
  ['Ada…', 'Ada Lovelace', false],
  [`${'ศรี'.repeat(8)}ก`, `${'ศรี'.repeat(8)}ข`, false],
])('%s is the stored cut of %s: %s', (stored, name, isCut) => {
  expect(isStoredCutOf(stored, name)).toBe(isCut);
  expect(isStoredCutOf(name, stored)).toBe(false);
});

test('namesakes whose name is too long for a mention can each be mentioned', () => {
  const twins = members.slice(0, 2).map((member) => ({ ...member, name: '𠮷'.repeat(32) }));
  for (const { name, who } of mentionCandidates(twins))
    expect(mentionsIn(`@${name} hello`, twins)).toEqual([{ name, who }]);
});
