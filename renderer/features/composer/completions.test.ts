/** Tests of mention autocompletion. */
import { expect, test } from 'vitest';
import { status } from '../../testing/samples.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { completionQueryIn, completionsFor } from './completions.ts';

const names = ['Zoë', 'דנה', '小明', 'Łucja', 'สมชาย'];
const members = names.map((name, i) => {
  return { id: i + 10, key: name, name, address: '', voter: true };
});

test.each([
  ['hello @zo', 'Zoë'],
  ['שאלתי את @דנ', 'דנה'],
  ['请@小', '小明'],
  ['请＠小', '小明'],
  ['@luc', 'Łucja'],
  ['ถาม@สม', 'สมชาย'],
])('%s suggests a member', (typed, name) => {
  const begun = completionQueryIn(typed);
  expect(begun?.kind).toBe('name');
  const offered = begun && completionsFor({ status: status({ members }) } as ChatState, begun, []);
  expect(offered).toEqual([{ kind: 'name', name, who: name }]);
});

test('suggests @all first, then members by name, and no removed members', () => {
  const [zoe, dana, , lucja, gone] = members;
  const left = [
    zoe,
    dana,
    lucja,
    { ...gone, name: 'Ben', excluded: true as const },
  ] as typeof members;
  const begun = { kind: 'name', from: 0, typed: '' } as const;
  const offered = completionsFor({ status: status({ members: left }) } as ChatState, begun, []);
  expect(offered.map((one) => one.kind === 'name' && one.name)).toEqual([
    ...['all', 'Łucja', 'Zoë', 'דנה'],
  ]);
});

test.each([
  ['@太郎', ['山田太郎']],
  ['@lindqvist no', ['Nora Marie Lindqvist']],
  ['@Nora ', ['Nora Marie Lindqvist']],
  ['@ris', ['Risa', 'Chris']],
  ['@Lee', ['Lee', 'Anna Lee']],
  ['@Ben', []],
  ['@Ben ', []],
  ['@Ben?', []],
  ['@Ben b', []],
  ['meet @ ', []],
  ['meet @ Ben', []],
])('“%s” suggests %j', (typed, expected) => {
  const all = [
    '山田太郎',
    'Nora Marie Lindqvist',
    'Chris',
    'Risa',
    'Anna Lee',
    'Lee',
    'Ben',
    'Reuben',
  ];
  const members = all.map((name, i) => ({ id: i + 10, key: name, name, address: '', voter: true }));
  const state = { status: status({ members }) } as ChatState;
  expect(completionsFor(state, completionQueryIn(typed), []).map(({ name }) => name)).toEqual(
    expected,
  );
});

test.each(['ada@zo', 'example.org/@zo'])('%s starts no mention', (typed) => {
  expect(completionQueryIn(typed)).toBeNull();
});

test('no emoji is suggested in code, where its closing colon would replace it', () => {
  const kinds = ['`:tada', '```\n:tada', '`a` :tada'].map((text) => completionQueryIn(text)?.kind);
  expect(kinds).toEqual([undefined, undefined, 'emoji']);
});
