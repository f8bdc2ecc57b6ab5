/** The title of a group without a name. */
import { groupTitleOf } from './group-title.ts';
import { expect, test } from 'vitest';

test.each([
  [['Ben', 'Cleo', 'Dev'], 'Ben, Cleo and Dev', 'Ben, Cleo and Dev'],
  [['Ben', 'Cleo', 'Dev', 'Eve'], 'Ben, Cleo and 2 others', 'Ben, Cleo and 2 others'],
  [['root', 'root'], 'root and 1 other', 'root and root'],
  [['Ben', 'Ben', 'Cleo', 'Dev'], 'Ben, Cleo and 2 others', 'Ben, Ben and 2 others'],
])('with %j a window shows “%s”, and “%s” is stored', (others, shown, stored) => {
  const members = ['Ada', ...others].map((name, at) => {
    return { id: at + 1, key: `key ${at + 1}`, name, address: '', voter: true };
  });
  const status = { groupName: '', key: 'key 1', members };
  expect([groupTitleOf(status, 'once'), groupTitleOf(status)]).toEqual([shown, stored]);
});
