/** Which refusals are fatal for a peer, and which peers are refused. */
import type { PeerError } from '../../../shared/model.ts';
import type { ConnectedPeer, KnownPeer } from '../../../shared/protocol/ready.ts';
import { keyOf, memberOf } from '../../../shared/protocol/testing/entries.ts';
import { refusalForIdConflict } from '../group/connection-authoriser.ts';
import type { ConnectionRefused, ConnectionRefusalCode } from '../network/connections.ts';
import {
  fatalErrorFor,
  mayRefuseFatally,
  type BindingState,
  type RefusalContext,
  versionError,
} from './refusal-handler.ts';
import { describe, expect, test } from 'vitest';

/** Every member that answers refuses, and is trusted. */
const sure: RefusalContext = { mayBeFatal: true, isInviteInvalid: false, isUnanimous: true };

function refused(
  code: ConnectionRefusalCode,
  fields: Partial<ConnectionRefused> = {},
): ConnectionRefused {
  return {
    code,
    message: 'why',
    by: 'them',
    peer: 2,
    key: keyOf(2),
    name: 'Ben',
    promised: null,
    address: '127.0.0.1:1',
    seed: false,
    isVerifiedMember: false,
    ...fields,
  };
}

describe('fatalErrorFor', () => {
  test.each<[string, ConnectionRefused, BindingState, PeerError['code'] | null]>([
    [
      'a proven peer says that this is a copy',
      refused('ID_IN_USE', { isVerifiedMember: true }),
      'bound',
      'ID_IN_USE',
    ],
    ['a stranger says so', refused('ID_IN_USE'), 'bound', null],
    [
      'this peer says so of another',
      refused('ID_IN_USE', { by: 'us', isVerifiedMember: true }),
      'bound',
      null,
    ],
    [
      'a proven peer says rolled back',
      refused('ROLLED_BACK', { isVerifiedMember: true }),
      'bound',
      'ROLLED_BACK',
    ],
    [
      'the id is taken, while joining',
      refused('ID_TAKEN', { isVerifiedMember: true }),
      'joining',
      'ID_TAKEN',
    ],
    [
      'the id is taken, as a member',
      refused('ID_TAKEN', { isVerifiedMember: true }),
      'bound',
      null,
    ],
    [
      'nobody knows whose the id is',
      refused('ID_CLASH', { isVerifiedMember: true }),
      'joining',
      'ID_TAKEN',
    ],
    [
      'the same, for an unbound voter',
      refused('ID_CLASH', { isVerifiedMember: true }),
      'unbound',
      null,
    ],
    [
      'it is bound elsewhere, though',
      refused('ID_TAKEN', { isVerifiedMember: true }),
      'unbound',
      'ID_TAKEN',
    ],
    [
      'a member refuses the invite',
      refused('INVITE_USED', { seed: true, isVerifiedMember: true }),
      'joining',
      'INVITE_USED',
    ],
    ['a stranger refuses the invite', refused('INVITE_USED', { seed: true }), 'joining', null],
    ['a caller with a wrong key', refused('NOT_INVITED', { by: 'us' }), 'joining', null],
    ['another version, as a member', refused('TOO_OLD', { seed: true }), 'bound', null],
    [
      'a newer app at the seed',
      refused('TOO_OLD', { seed: true, isVerifiedMember: true }),
      'joining',
      'VERSION',
    ],
    [
      'an older app at the seed',
      refused('TOO_NEW', { seed: true, isVerifiedMember: true }),
      'joining',
      null,
    ],
    ['another version, says a stranger', refused('TOO_OLD', { seed: true }), 'joining', null],
    ['garbage', refused('BAD_FRAME', { seed: true }), 'joining', null],
  ])('%s', (_what, refusal, standing, code) => {
    expect(
      fatalErrorFor(refusal, standing, { ...sure, isInviteInvalid: false })?.code ?? null,
    ).toBe(code);
  });

  test('a refusal by a peer that was never a voter is not fatal', () => {
    const refusal = refused('ROLLED_BACK', { isVerifiedMember: true });
    expect(fatalErrorFor(refusal, 'bound', { ...sure, mayBeFatal: false })).toBeNull();
  });

  test.each(['NOT_INVITED', 'INVITE_EXPIRED'] as const)(
    'one member who says %s may be wrong: the others are asked, too',
    (code) => {
      const refusal = refused(code, { seed: true, isVerifiedMember: true });
      expect(fatalErrorFor(refusal, 'joining', { ...sure, isUnanimous: false })).toBeNull();
      expect(fatalErrorFor(refusal, 'joining', sure)?.code).toBe(code);
    },
  );

  test('a joining peer verifies by itself that its invite is closed, whoever refuses it', () => {
    const refusal = refused('INVITE_REVOKED', { seed: true });
    const ending = fatalErrorFor(refusal, 'joining', {
      mayBeFatal: false,
      isInviteInvalid: true,
      isUnanimous: false,
    });
    expect(ending).toMatchObject({ code: 'INVITE_REVOKED', fatal: true });
    expect(ending?.message).not.toContain(refusal.message);
  });
});

test.each([
  ['TOO_OLD', 'them', 'this'],
  ['TOO_NEW', 'them', 'other'],
  ['TOO_OLD', 'us', 'other'],
  ['TOO_NEW', 'us', 'this'],
] as const)('%s, as %s say it: %s program needs the update', (code, by, outdated) => {
  expect(versionError(refused(code, { by, isVerifiedMember: true }))?.outdated).toBe(outdated);
  expect(versionError(refused(code, { by }))).toBeNull();
});

test.each<[string, number, readonly number[], boolean]>([
  ['a voter', 2, [1, 2], true],
  ['a copy of this peer', 1, [1, 2], true],
  ['a stranger', 9, [1, 2], false],
  ['anybody, for a peer that knows no other', 9, [1], true],
])('the word of %s', (_what, by, voters, mayBeFatal) => {
  const known = voters.map((id): [string, KnownPeer] => [
    keyOf(id),
    { member: memberOf(id), bound: true, promised: { number: 0, leader: 0 }, nonce: 1 },
  ]);
  expect(mayRefuseFatally(keyOf(by), keyOf(1), new Map(known))).toBe(mayBeFatal);
});

describe('refusalForIdConflict', () => {
  const key = keyOf(1);
  const member = { id: 2, key, name: 'b', address: 'b:1' };
  const known: KnownPeer = { member, bound: true, promised: { number: 5, leader: 3 }, nonce: 7 };
  const peer: ConnectedPeer = { ...member, promised: { number: 5, leader: 3 }, nonce: 8 };

  test.each<[string, ConnectedPeer, KnownPeer | undefined, ConnectionRefusalCode | null]>([
    ['never met', peer, undefined, null],
    ['as it was', peer, known, null],
    ['another key', { ...peer, key: keyOf(2) }, known, 'ID_TAKEN'],
    ['another key, never a member', { ...peer, key: keyOf(2) }, { ...known, bound: false }, null],
    [
      'somebody else, who starts afresh under an id that was never listed',
      { ...peer, key: keyOf(2), promised: { number: 0, leader: 0 } },
      { ...known, bound: false },
      null,
    ],
    ['a lower promise', { ...peer, promised: { number: 5, leader: 2 } }, known, 'ROLLED_BACK'],
    [
      'a late word of the same process',
      { ...peer, promised: { number: 4, leader: 3 }, nonce: 7 },
      known,
      null,
    ],
  ])('%s', (_what, who, what, code) => {
    const known = new Map(what === undefined ? [] : [[what.member.key, what]]);
    expect(refusalForIdConflict(who, known)?.code ?? null).toBe(code);
  });
});
