/** Tests of a group's title in the list and the header. */
import { expect, test } from 'vitest';
import { joinTargetOf } from '../opener/join-target.ts';
import { groupCardOf } from './group-card.ts';

test.each([
  ['joining', { seeds: ['192.168.1.20:6001'] }, 'Group at 192.168.1.20:6001'],
  ['joining', { inviteLink: 'lockstep://join' }, 'Invitation to a group'],
  ['opening', {}, 'New group'],
])('a group without a name that is %s by %j is called “%s”', (kind, target, name) => {
  const context = { groupSettings: null, lastStatus: null, conversation: null, phase: { kind } };
  const source = { error: null, directChat: {}, closing: {}, target: joinTargetOf(target) };
  expect(groupCardOf(context, source).name).toBe(name);
});
