import { invitePeople, parseInvitePeople } from './people.ts';
import { expect, test } from 'vitest';

test('a link names at most three people, by first names that fit', () => {
  const names = ['Ada Lovelace', 'Wolfeschlegelsteinhausen', 'Dr. Ben Okafor', 'Cleo,Dan', 'Eve'];
  expect(invitePeople(12, names)).toEqual({ count: 12, names: ['Ada', 'Ben', 'Cleo'] });
  expect(invitePeople(1, ['Ada'])).toBeNull();
});

test.each([
  ['2,Ada,Ben,Cleo', { count: 2, names: ['Ada', 'Ben'] }],
  ['5,\u202e\u200b,,Ben\nclick here', { count: 5, names: ['Ben'] }],
  [`5,${'x'.repeat(25)}`, null],
  ...['', '5', '-3,Ada', '1e3,Ada', '12345,Ada', 'Ada'].map((field) => [field, null] as const),
])('the field %j is read within the same bounds', (field, people) => {
  expect(parseInvitePeople(field)).toEqual(people);
});
