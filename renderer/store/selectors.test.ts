/** Tests of the selectors for members, names and unread counts. */
import { describe, expect, test } from 'vitest';
import type { PresenceView } from '../../shared/ipc/contract.ts';
import { appView, groupCard, keyOf, member, openPhase, peer, status } from '../testing/samples.ts';
import { INITIAL_STATE } from './reducer.ts';
import { titleOf } from './role.ts';
import {
  avatarColourOf,
  describeRoute,
  groupColours,
  lostVoters,
  nameOf,
  peopleOf,
} from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

test('a group has the same colour for all members, whatever other groups they are in', () => {
  const lake = { sharedId: 'c0ffee00c0ffee00', name: 'Lake weekend' };
  const [ann, ben] = ['a', 'b'].map((ref) => groupCard({ ...lake, ref }));
  const lab = groupCard({ ref: 'lab', sharedId: '0123456789abcdef' });
  const colour = (ref: string, ...groups: Parameters<typeof groupColours>[0]) =>
    groupColours(groups).get(ref);
  expect(ann && colour('a', ann)).toBe(ben && colour('b', lab, ben));
  // Two groups whose ids are not known yet get different colours.
  const joining = ['x', 'y'].map((ref) => groupCard({ ref, sharedId: '' }));
  expect(new Set(groupColours(joining).values()).size).toBe(2);
});

test('a member has the colour that the peer has assigned', () => {
  const members = status().members.map((member, i) => ({ ...member, colour: 11 - i }));
  expect(members.map(({ key }) => avatarColourOf(status({ members }), key))).toEqual(
    members.map((_, i) => 11 - i),
  );
});

describe('members', () => {
  test('show their route, unless all are connected directly', () => {
    const waysOf = (indirectConnections: PeerStatus['indirectConnections']): readonly string[] => {
      const now = status({ indirectConnections });
      return peopleOf(now).online.map((person) => describeRoute(now, person));
    };
    expect(waysOf([])).toEqual(['', '', '']);
    expect(waysOf([{ to: 3, through: null }])).toEqual([
      '',
      'Your computers are connected directly.',
      'Your computers are connected through the internet.',
    ]);
    expect(waysOf([{ to: 3, through: 2 }])[2]).toMatch(/through that of Ben/);
  });

  const seen = (part: Partial<PeerStatus>) => {
    const { offline, online } = peopleOf(status(part));
    return { online: online.map((p) => p.name), offline: offline.map((p) => p.name) };
  };
  const many = [1, 2, 3, 5, 7].map((id) => ({ ...member(id), voter: id < 4 }));

  test('are sorted online first, the user at the top, then by name', () => {
    expect(
      seen({ members: many, peers: [peer(2, { suspected: true }), peer(3), peer(7)], leader: 7 }),
    ).toEqual({ online: ['Ann', 'Chiara', 'Grete'], offline: ['Ben Okafor', 'Edda'] });
  });

  test('a leader that is reachable only through another peer is online', () => {
    expect(seen({ peers: [peer(2), peer(3, { connected: false })] }).offline).toEqual([]);
  });

  test('of two members with one id, the one connected under it is online', () => {
    const other = { ...member(4), id: 2, voter: false };
    const members = [...status().members, other];
    expect(seen({ members })).toEqual({
      online: ['Ann', 'Ben Okafor', 'Chiara'],
      offline: ['Dmitri'],
    });
    const peers = [peer(2, { key: other.key }), peer(3)];
    expect(seen({ members, peers }).offline).toEqual(['Ben Okafor']);
    // The user's own id may be duplicated too.
    expect(seen({ members: [{ ...other, id: 1 }, ...status().members] }).offline).toEqual([
      'Dmitri',
    ]);
    expect(nameOf(status({ members }), 2)).toBe('Ben Okafor');
  });
});

describe('forking without lost voters', () => {
  const day = 86_400_000;
  const now = 100 * day;
  const ben = keyOf(2);
  const chiara = keyOf(3);
  /** Ann is alone, and has no presence data on the others. */
  const alone = status({ established: false, leader: null, peers: [] });
  const longAgo = { at: 1, storedTo: 41 };

  /** Whether a fork is offered `days` after the user joined. */
  function isOffered(
    days: number,
    lastSeen: PresenceView['lastSeen'] = {},
    part: Partial<PeerStatus> = {},
  ): boolean {
    const app = appView({ groups: [groupCard({ joinedAt: now - days * day })] });
    const presence = { ...INITIAL_STATE.presence, lastSeen };
    const state = { ...INITIAL_STATE, app, phase: openPhase(), presence };
    return lostVoters({ ...state, status: { ...alone, ...part } }, now).length > 0;
  }

  test('is offered after a week without contact, and not to a new member', () => {
    expect([isOffered(0), isOffered(6.9), isOffered(7)]).toEqual([false, false, true]);
  });

  test.each<[string, PresenceView['lastSeen'], boolean]>([
    ['both were here long ago', { [ben]: longAgo, [chiara]: longAgo }, true],
    ['one was here yesterday', { [ben]: longAgo, [chiara]: { at: now - day, storedTo: 1 } }, false],
    [
      'one showed a sign of life six days ago',
      { [chiara]: { ...longAgo, aliveAt: now - 6 * day } },
      false,
    ],
    [
      'the last sign of life was a week ago',
      { [chiara]: { ...longAgo, aliveAt: now - 7 * day } },
      true,
    ],
  ])('%s', (_, lastSeen, offered) => {
    expect(isOffered(50, lastSeen)).toBe(offered);
  });

  test('is not offered while another member can reach one of them', () => {
    const five = [1, 2, 3, 4, 5];
    const members = (isHeardOnlyByOthers: boolean) =>
      five.map((id) => ({
        ...member(id),
        voter: true,
        ...(isHeardOnlyByOthers && id === 5 && { isHeardOnlyByOthers }),
      }));
    const here = { voters: five, voterSets: [five], peers: [peer(2)] };
    expect(isOffered(50, {}, { ...here, members: members(false) })).toBe(true);
    expect(isOffered(50, {}, { ...here, members: members(true) })).toBe(false);
  });
});

test('names fall back to the id', () => {
  expect([nameOf(status(), 2), nameOf(status(), 99), nameOf(null, 4)]).toEqual([
    'Ben Okafor',
    'Peer 99',
    'Peer 4',
  ]);
});

test.each([
  [0, [], 'Lockstep'],
  [3, [], '(3) Lockstep'],
  [999, [groupCard({ ref: 'b', unread: 1 })], '(1,000+) Lockstep'],
  [
    3,
    [
      groupCard({ ref: 'b', unread: 2 }),
      groupCard({ ref: 'c', unread: 9, notificationLevel: 'off' }),
    ],
    '(5) Lockstep',
  ],
])(
  'the window title for %i unread messages plus those of other groups',
  (unreadCount, others, title) => {
    const app = appView({ groups: [groupCard({ unread: 99 }), ...others] });
    const attention = { ...INITIAL_STATE.attention, unreadCount };
    expect(titleOf({ ...INITIAL_STATE, app, attention })).toBe(title);
  },
);
