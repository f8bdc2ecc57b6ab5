/** Ada is the only voter and admin, with 10 final entries. Ben, Cleo and Dan were active when her backup was made, 100 days ago. */
import { HEALTHY } from './recovery.ts';
import { reactionToRefusal, stanceOf } from './stance.ts';
import { DAY_MS } from '../util/durations.ts';
import { expect, test } from 'vitest';

const NOW = 1_000 * DAY_MS;
const BACKUP = NOW - 100 * DAY_MS;
const IDS = { ada: 4, ben: 3, cleo: 2, dan: 1 };

function describeStance({ self = 'ada', voters = ['ada'], status = {}, ...rest }) {
  const { doubt: raised = null, hasLeft = false, repairedAfter: after, left, ...changes } = rest;
  const repair = after === undefined ? null : { askedAt: NOW, cuts: 1, after, left };
  const members = Object.entries(IDS).map(([key, id]) => ({
    id,
    key,
    voter: voters.includes(key),
    admin: key === 'ada',
    excluded: changes.isExcludedBySelf?.(key),
  }));
  const { abstains, action, awaited, commitLimit, doubt, hold, splitFrom } = stanceOf({
    now: { wall: NOW, monotonic: 60_000 },
    status: {
      ...{ id: IDS[self], key: self, commit: 10, members, peers: [], progress: null },
      ...{ established: false, stale: raised?.kind === 'restored' },
      voterSets: [voters.map((key) => IDS[key]).sort((a, b) => a - b)],
      succession: { isInformed: true, activeAt: {} },
      ...status,
    },
    ...{ hasTypedIds: false, mail: 'read', isCaughtUp: true, activeAt: () => BACKUP },
    recovery: { ...HEALTHY, doubt: raised, repair, hasLeft },
    ...{ attesters: raised?.attesters ?? [], isChallengeFinal: raised?.isChallengeFinal },
    ...{ forks: [], handover: null, isAuthorised: () => true },
    ...{ withoutQuorumSince: 0, lastMessageSeq: 10, takesOver: 'if-named-or-excluding' },
    ...{ hasForkFailed: false, hasHandedOver: false, isExcludedBySelf: () => false },
    ...changes,
  });
  return [
    hold,
    abstains && 'abstains',
    doubt === 'confirmed' && doubt,
    awaited.length > 0 && `awaits ${awaited.join(' ')}`,
    splitFrom.length > 0 && `split from ${splitFrom.join(' ')}`,
    commitLimit < Infinity && `up to ${commitLimit}`,
    action.kind !== 'none' && action.kind,
  ]
    .filter(Boolean)
    .join(', ');
}

function doubting(kind, answers = {}, changes = {}) {
  const attesters = ['ben', 'cleo', 'dan'];
  return { doubt: { kind, answers, attesters, since: BACKUP, firstAnswerAt: NOW, ...changes } };
}

const restored = (answers = {}, changes = {}) => doubting('restored', answers, changes);

function forked(changes = {}) {
  const fork = { by: 'cleo', from: 11, sharedTo: 10, since: 0, heardAt: 60_000, partedAt: null };
  const standing = {
    id: 'cleo’s',
    heardIn: [],
    rivalry: null,
    hasFollowers: false,
  };
  return { forks: [{ ...fork, ...standing, isEntitled: true, author: 'member', ...changes }] };
}

const UNWEIGHED = { kind: 'unweighed', hasLowerId: false, isByAdmin: true, isOwnByAdmin: true };
const rival = (changes) => forked({ rivalry: { ...UNWEIGHED, ...changes } });
const weighed = (prevails, ...heardIn) =>
  forked({ rivalry: { kind: 'weighed', prevails }, heardIn });

const FOLLOWS = 'forking, up to 10, follow';
const ALL = { ben: 10, cleo: 8, dan: 10 };
const OVERDUE = { firstAnswerAt: NOW - DAY_MS };
const THREE = { voters: ['ada', 'ben', 'cleo'] };
const NAMED = { self: 'ben', handover: { successor: 'ben', seq: 10 } };
const WAITS = 'in-doubt, abstains';

test.each([
  ['a healthy voter', {}, ''],
  ['before the mail is read', { mail: 'awaited' }, 'unread-mail'],
  ['no relay answers', { mail: 'unread' }, ''],
  ['after a handover', { hasHandedOver: true }, 'handed-over'],

  ['a week away, without a relay', { ...doubting('away'), mail: 'unread' }, 'in-doubt'],
  ['a week away, with a relay', doubting('away'), ''],
  ['a week away, with a member', { ...doubting('away', { ben: 10 }), mail: 'unread' }, ''],
  ['expired mail', doubting('mail-expired'), 'in-doubt'],
  ['expired mail, one answer', doubting('mail-expired', { ben: 10 }), 'confirmed'],
  ['expired mail, a longer log', doubting('mail-expired', { ben: 11 }), 'in-doubt, awaits ben'],
  ['expired mail, alone', doubting('mail-expired', {}, { attesters: [] }), ''],
  [
    'behind a checkpoint',
    { ...doubting('behind', { ben: 9 }), status: { stale: true } },
    'in-doubt, awaits cleo dan',
  ],
  ['no longer behind it', doubting('behind'), ''],

  ['restored', restored(), `${WAITS}, awaits ben cleo dan`],
  ['restored, alone', restored({}, { attesters: [] }), WAITS],
  ['one attester', restored({ cleo: 10 }), `${WAITS}, awaits ben dan`],
  ['one attester, a day ago', restored({ cleo: 10 }, OVERDUE), 'confirmed'],
  ['one attester without a log', restored({ cleo: 0 }, OVERDUE), WAITS],
  ['the others were long gone', { ...restored({ cleo: 10 }), activeAt: () => 1 }, 'confirmed'],
  [
    'their activity is unknown',
    { ...restored({ cleo: 10 }), activeAt: () => 0 },
    `${WAITS}, awaits ben dan`,
  ],
  ['all attesters', restored(ALL), 'confirmed'],
  ['all, before the mail is read', { ...restored(ALL), mail: 'awaited' }, WAITS],
  ['all, before the fork begins', { ...restored(ALL), status: { voterSets: [] } }, WAITS],
  [
    'a day ago, but offline',
    { ...restored({ cleo: 10 }, OVERDUE), mail: 'unread' },
    `${WAITS}, awaits ben dan`,
  ],
  [
    'a longer log never comes',
    restored({ ben: 11 }, { firstAnswerAt: NOW - 7 * DAY_MS }),
    'confirmed',
  ],
  ['a longer log is reported', restored({ ...ALL, ben: 11 }, OVERDUE), `${WAITS}, awaits ben`],
  ['one of three meets one', { ...THREE, ...restored({ ben: 10 }) }, `${WAITS}, awaits cleo dan`],
  ['one of three meets both', { ...THREE, ...restored({ ben: 10, cleo: 9 }) }, 'confirmed'],
  [
    'one of three has caught up with a leader',
    { ...THREE, ...restored(), status: { established: true, stale: false } },
    '',
  ],
  [
    'typed ids wait for a voter',
    { voters: ['ada', 'ben'], hasTypedIds: true, ...restored({ dan: 10 }, OVERDUE) },
    `${WAITS}, awaits ben`,
  ],
  [
    '… and for a second one only a day',
    { ...THREE, hasTypedIds: true, ...restored({ ben: 10 }, OVERDUE) },
    'confirmed',
  ],
  [
    'no vote, one attester',
    { voters: ['ben'], ...restored({ cleo: 10 }) },
    `${WAITS}, awaits ben dan`,
  ],
  ['no vote, the voter answers', { voters: ['ben'], ...restored({ ben: 10 }) }, 'confirmed'],
  ['a newcomer has a longer log', restored({ ...ALL, eva: 11 }, OVERDUE), `${WAITS}, awaits eva`],
  ['only a newcomer answers', restored({ eva: 10 }, OVERDUE), WAITS],
  [
    'no vote, a new record is final',
    { voters: ['ben'], ...restored({}, { isChallengeFinal: true }) },
    'confirmed',
  ],

  ['an admin’s fork', forked(), 'forking, up to 10, follow'],
  ['the same, amid the mail', { ...forked(), mail: 'awaited' }, 'forking, up to 10'],
  ['a member’s fork', forked({ isEntitled: false }), 'ask'],
  ['a dismissed admin’s fork', forked({ author: 'dismissed' }), 'ask'],
  ['a removed member’s fork', forked({ author: 'removed', isEntitled: false }), ''],
  [
    'the same, which a member has followed',
    forked({ author: 'removed', isEntitled: false, hasFollowers: true }),
    'ask',
  ],
  ['a heavier rival', weighed(true, 'cleo', 'dan'), FOLLOWS],
  [
    'a heavier rival by a member, after a tap',
    {
      ...forked({ isEntitled: false, sharedTo: 9, rivalry: { kind: 'weighed', prevails: true } }),
      repairedAfter: 5,
    },
    'forking, up to 9, follow',
  ],
  ['a lighter rival', weighed(false, 'cleo'), ''],
  [
    'a worse rival without a weight',
    forked({ rivalry: UNWEIGHED, heardIn: ['cleo'] }),
    'split from cleo',
  ],
  [
    '… whose member has come over',
    {
      ...forked({ rivalry: UNWEIGHED, heardIn: ['cleo'] }),
      status: { peers: [{ id: 2, key: 'cleo', connected: true }] },
    },
    '',
  ],
  [
    'a newcomer without history',
    { ...forked({ isEntitled: false }), status: { commit: 0 } },
    FOLLOWS,
  ],
  [
    'a newcomer short of its admission',
    { ...forked({ isEntitled: false }), isAuthorised: () => false },
    FOLLOWS,
  ],
  ['the worse rival', rival({ hasLowerId: false }), ''],
  ['a member’s rival of an admin’s fork', rival({ hasLowerId: true, isByAdmin: false }), ''],
  ['an admin’s rival of a member’s fork', rival({ isOwnByAdmin: false }), FOLLOWS],
  ['a fork that replaces a message', forked({ sharedTo: 9 }), 'ask'],
  [
    'the same, after a tap for the group’s order',
    { ...forked({ sharedTo: 9 }), repairedAfter: 5 },
    'forking, up to 9, follow',
  ],
  [
    'a dismissed admin’s fork that an admin has followed, after such a tap',
    { ...forked({ author: 'dismissed' }), repairedAfter: 5 },
    FOLLOWS,
  ],
  [
    'a rival that a short log can’t judge',
    { ...rival({ hasOwnAuthor: true }), status: { commit: 9 } },
    FOLLOWS,
  ],
  [
    'the same, if the repair has left that rival',
    { ...rival({ hasOwnAuthor: true }), status: { commit: 9 }, repairedAfter: 5, left: ['cleo’s'] },
    'ask',
  ],
  ['a fork that the store has refused', { ...forked(), hasForkFailed: true }, 'ask'],
  ['a fork with typed ids', { ...forked(), hasTypedIds: true }, 'ask'],
  [
    'a member’s, after a tap',
    { ...forked({ isEntitled: false }), hasTypedIds: true, repairedAfter: 5 },
    'ask',
  ],
  [
    '… that another has followed',
    { ...forked({ isEntitled: false, hasFollowers: true }), hasTypedIds: true, repairedAfter: 5 },
    FOLLOWS,
  ],

  ['the successor', NAMED, 'take-over'],
  ['the successor lacks a message', { ...NAMED, status: { commit: 9 } }, ''],
  ['the successor lacks mail', { ...NAMED, isCaughtUp: false }, ''],
  ['the successor is in doubt', { ...NAMED, ...doubting('mail-expired') }, 'in-doubt'],
  ['the successor keeps no log', { ...NAMED, takesOver: 'never' }, ''],
  [
    'the successor beside a member’s fork',
    { ...NAMED, ...forked({ isEntitled: false }) },
    'take-over',
  ],
  ['the successor after an admin’s fork', { ...NAMED, ...forked({ sharedTo: 9 }) }, 'ask'],
  [
    'an admin has removed the voter',
    { voters: ['ben'], isExcludedBySelf: (key) => key === 'ben' },
    'take-over',
  ],

  ['the original has left', { hasLeft: true }, 'left, stop'],

  ['a log that differs', { status: { diverged: true } }, ''],
  ['it is cut', { repairedAfter: 10 }, 'repairing'],
  [
    'it differs further back',
    { repairedAfter: 10, status: { diverged: true } },
    'repairing, repair',
  ],
  ['it grows again', { repairedAfter: 9 }, ''],
])('%s', (_, situation, stance) => {
  expect(describeStance(situation)).toBe(stance);
});

test.each([
  ['a healthy peer', {}, 'restart-as-old-copy'],
  ['one that was off for weeks', { doubt: { kind: 'mail-expired' } }, 'restart-as-old-copy'],
  ['a known old copy', { doubt: { kind: 'restored' } }, 'promise-again'],
  ['a member that was away during the restore', { unmet: ['ben'] }, 'promise-again'],
  ['one that was met since', { unmet: ['cleo'] }, 'restart-as-old-copy'],
  ['a peer that has lost its log', { commit: 0 }, 'take-new-id'],
])('a refusal by Ben: %s', (_, { commit = 10, ...recovery }, reaction) => {
  const situation = { status: { commit }, recovery: { ...HEALTHY, ...recovery } };
  expect(reactionToRefusal(situation, 'ben')).toBe(reaction);
});
