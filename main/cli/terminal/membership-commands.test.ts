/** Resolving a command's argument to a member: an ambiguous name must never remove the wrong person. */
import { expect, test } from 'vitest';
import type { MemberDevice } from '../../../shared/model.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { ok } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { MEMBERSHIP_COMMANDS } from './membership-commands.ts';

test.each([
  ['Ben (2)', 1, '-- Ben (2) does not belong to the group any more; open invites have ended, too'],
  ['1', 1, '-- Ben (2) does not belong to the group any more; open invites have ended, too'],
  ['2', 2, '-- Ben does not belong to the group any more; open invites have ended, too'],
  [
    'Ben',
    null,
    '!! 2 people are called Ben: say the number, 1 for Ben (2), 2 for Ben [BAD_COMMAND]',
  ],
  [
    `key:${keyOf(2)}`,
    2,
    '-- Ben does not belong to the group any more; open invites have ended, too',
  ],
  ['Cleo', null, '!! nobody here is called Cleo [BAD_COMMAND]'],
])('/remove %s', async (asked, removed, said) => {
  // The second peer had the name first.
  const members = [1, 2].map((id): MemberDevice => {
    return { id, key: keyOf(id), name: 'Ben', address: '', voter: true, nameSeq: 10 - id };
  });
  const gone: string[] = [];
  const peer = {
    status: () => ({ members }),
    membership: {
      removeMember: async ({ who }: { readonly who: string }) => {
        gone.push(who);
        return ok('');
      },
    },
  } as unknown as Peer;
  expect(await MEMBERSHIP_COMMANDS['/remove']?.(peer, asked, '/remove')).toEqual([said]);
  expect(gone).toEqual(removed === null ? [] : [keyOf(removed)]);
});

test('/code names one address, as --seed takes it', async () => {
  const address = '192.168.1.5:6002,172.17.0.1:6002';
  const membership = { makeJoinCode: async () => ok({ address, code: 'K7QF' }) };
  const peer = { membership, status: () => ({}) };
  const [line] = await MEMBERSHIP_COMMANDS['/code'](peer, '');
  expect(line).toMatch(/ --seed 192\.168\.1\.5:6002 --code K7QF$/);
});
