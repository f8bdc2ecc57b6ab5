/** Tests of the exact text for each state of the group. */
import { describe, expect, test } from 'vitest';
import { keyOf, member, peer, status } from '../testing/samples.ts';
import { describeGroupHealth } from './group-health.ts';
import { healthDisplayDelay, panelStateOf } from './panel-state.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

const gone = { connected: false } as const;
const silent = { suspected: true } as const;
const unled = { established: false, leader: null } as const;
const choosing = 'The group is choosing a leader. You can go on writing.';

const cases: readonly (readonly [part: Partial<PeerStatus>, kind: string, sentence: string])[] = [
  [{}, 'established', ''],
  [{ id: 3, key: keyOf(3), role: 'leader', peers: [peer(1), peer(2)] }, 'established', ''],
  [
    // There is no other member yet.
    { leader: 1, role: 'leader', voters: [1], peers: [], members: [{ ...member(1), voter: true }] },
    'established',
    'People who join later can read what you write now.',
  ],
  [
    // This peer is a quorum by itself, but the others don't receive new messages.
    { leader: 1, role: 'leader', voters: [1], peers: [peer(2, gone), peer(3, gone)] },
    'alone',
    'Your messages are sent as soon as Ben Okafor or Chiara is back.',
  ],
  [{ pendingCount: 1, peers: [peer(2, gone), peer(3)] }, 'established', ''],
  [{ pendingCount: 1200 }, 'established', ''],
  [
    { established: false, leader: 1, role: 'leader', peers: [peer(2, gone), peer(3, gone)] },
    'alone',
    'Your messages are sent as soon as Ben Okafor or Chiara is back.',
  ],
  [
    { ...unled, peers: [peer(2, silent), peer(3, gone)] },
    'alone',
    'Your messages are sent as soon as Ben Okafor or Chiara is back.',
  ],
  [
    // A new member whose only contact has gone offline.
    { ...unled, voters: [], peers: [peer(2, gone)] },
    'alone',
    'Your messages are sent as soon as Ben Okafor or Chiara is back.',
  ],
  [
    { ...unled, voters: [], peers: [peer(2)] },
    'opening',
    'Loading earlier messages… You can go on writing.',
  ],
  [
    {
      established: false,
      leader: 2,
      voters: [1, 2, 3, 4, 5],
      peers: [peer(2), peer(3, gone), peer(4, gone), peer(5, gone)],
    },
    'few',
    'The others catch up when one of you is online, too.',
  ],
  [
    // Ann is online with a new member, but there is no quorum without Ben.
    {
      established: false,
      leader: 3,
      voters: [1, 2],
      peers: [peer(2, gone), peer(3)],
      members: [1, 2, 3].map((id) => ({ ...member(id), voter: id < 3 })),
    },
    'few',
    'The others catch up when one of you is online, too.',
  ],
  [
    // Either of the two offline voters completes the quorum.
    {
      established: false,
      leader: 4,
      peers: [peer(2, gone), peer(3, gone), peer(4)],
      members: [1, 2, 3, 4].map((id) => ({ ...member(id), voter: id < 4 })),
    },
    'few',
    'The others catch up when one of you is online, too.',
  ],
  [
    // Dmitri completes the quorum that Ann knows, but he, Ben and Chiara may have removed her from the voter set.
    {
      established: false,
      leader: 5,
      voters: [1, 2, 3, 4],
      peers: [peer(5)],
      members: [1, 2, 3, 4, 5].map((id) => ({ ...member(id), voter: id < 5 })),
    },
    'few',
    'The others catch up when one of you is online, too.',
  ],
  [
    // A new member outside the voter set, with two of five voters online.
    { established: false, leader: 3, voters: [2, 3, 4, 5, 6], peers: [peer(2), peer(3)] },
    'few',
    'The others catch up when one of you is online, too.',
  ],
  [
    {
      established: false,
      leader: 4,
      voters: [4, 5, 6, 7, 8, 9, 10],
      peers: [peer(2), peer(3), peer(4)],
      members: [1, 2, 3, 4].map((id) => ({ ...member(id), voter: id === 4 })),
    },
    'few',
    'The others catch up when one of you is online, too.',
  ],
  [
    {
      voters: [1, 2],
      voterSets: [
        [1, 2, 3],
        [1, 2],
      ],
      peers: [peer(2)],
      leader: 2,
    },
    'established',
    '',
  ],
  [{ role: 'candidate', ...unled }, 'electing', choosing],
  // A provisional leader among enough voters: some vote does not count.
  [{ established: false }, 'few', 'You can go on writing.'],
  [{ established: false, leader: 1, role: 'leader' }, 'few', 'You can go on writing.'],
  [{ synchronising: true, established: false }, 'electing', choosing],
  [{ synchronising: true, established: false, leader: 1 }, 'electing', choosing],
  [{ synchronising: true, ...unled }, 'electing', choosing],
  [{ progress: { at: 12_400, target: 80_000 } }, 'catching-up', 'You can go on writing.'],
  [{ progress: { at: 9, target: 9 } }, 'established', ''],
  [
    { diverged: true, progress: { at: 1, target: 9 } },
    'diverged',
    'The order of messages here differs from the group’s. This can happen after somebody has restored a backup. ' +
      'You keep your messages, name and rights.',
  ],
];

test.each(cases)('case %#', (part, kind, sentence) => {
  const health = describeGroupHealth(status(part));
  const { detail, headline, label } = health;
  const words = headline === label ? detail : `${headline} ${detail}`;
  expect({ kind: health.kind, sentence: words }).toEqual({ kind, sentence });
});

describe('labels and hints', () => {
  test.each([
    [{}, 'calm', '3 members, 3 online', ''],
    [{ peers: [peer(2, gone), peer(3)] }, 'calm', '3 members, 2 online', ''],
    [{ progress: { at: 12_400, target: 80_000 } }, 'busy', 'Loading earlier messages… 15%', ''],
    [
      { diverged: true },
      'alarm',
      'Stopped here',
      'What you write stays here until you use the group’s order.',
    ],
    [
      { ...unled, peers: [] },
      'waiting',
      '3 members',
      'Your messages are sent as soon as Ben Okafor or Chiara is back.',
    ],
    [
      { established: false, leader: 2, voters: [1, 2, 3, 4, 5], peers: [peer(2)] },
      'calm',
      '3 members, 2 online',
      '',
    ],
    [
      { id: 1, leader: 1, voters: [1], peers: [], members: [{ ...member(1), voter: true }] },
      'calm',
      '1 member',
      '',
    ],
  ] as const)('tone, label and hint %#', (part, tone, label, composerHint) => {
    expect(describeGroupHealth(status(part))).toMatchObject({ tone, label, composerHint });
  });

  test('no text uses protocol jargon', () => {
    for (const [part] of cases) {
      const { composerHint, detail, headline, label } = describeGroupHealth(status(part));
      const words = [label, headline, detail, composerHint].join(' ');
      expect(words).not.toMatch(/peer|quorum|voter|provisional|epoch|elect|entries/i);
    }
  });
});

describe('the delay before a state is shown', () => {
  const calm = status();
  const [two, slow] = [{ peers: [peer(2, gone), peer(3)] }, { isNetworkSlow: true }] as const;
  const electing = status({ role: 'candidate', ...unled });
  const cases: readonly (readonly [
    what: string,
    next: PeerStatus,
    shown: PeerStatus | null,
    ms: number,
  ])[] = [
    ['an election', electing, calm, 0],
    ['its result', status({ leader: 2, peers: [peer(2), peer(3, gone)] }), electing, 0],
    ['a result beside a higher id', status({ leader: 2 }), electing, 1000],
    ['the same state', status({ commit: 42 }), calm, 0],
    ['one voter less', status(two), calm, 1000],
    ['one voter less on a slow network', status({ ...two, ...slow }), status(slow), 5000],
    ['no quorum', status({ ...unled, peers: [] }), calm, 1000],
    ['a diverged history', status({ diverged: true }), calm, 0],
    ['no peer connected yet', status({ ...unled, peers: [] }), null, 1000],
  ];
  test.each(cases)('%s', (_, next, shown, ms) => {
    const before = shown === null ? null : panelStateOf(shown);
    expect(healthDisplayDelay(panelStateOf(next), before)).toBe(ms);
  });
});
