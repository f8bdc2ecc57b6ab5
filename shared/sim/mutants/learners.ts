/** Mutants that treat a learner as a voter, or as a stranger. */
import type { Mutant } from './mutant.ts';

export const learnerMutants: readonly Mutant[] = [
  {
    name: 'learner-asks-for-a-vote',
    breaks: 'A learner sends no JOIN (L1).',
    script: 'learners/never-votes.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: '  if (s.isLearner) return;\n',
        replace: '',
      },
    ],
    scheduleBudget: 50,
    mode: 'learners',
  },
  {
    name: 'learner-is-believed',
    breaks: 'A voter does not believe a learner, even when alone with it (L2).',
    script: 'learners/not-believed.txt',
    edits: [
      {
        file: 'trust.ts',
        find: '  if (s.membership.isBound && s.learners.has(peer.key)) return false;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'learner-shares-the-limit',
    breaks: 'Learners are outside the strangers’ limits (L3).',
    script: 'learners/no-shared-limit.txt',
    edits: [
      {
        file: 'replication/offers.ts',
        find: ' && !isFinalLearner(s, peer.key);',
        replace: ';',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'id-of-a-learner-is-free',
    breaks: 'A learner’s final record binds its id (L4).',
    script: 'learners/id-is-bound.txt',
    edits: [
      {
        file: 'membership/learners.ts',
        find: 'return member.key;',
        replace: 'return null;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'leaver-waits-for-a-learner',
    breaks: 'A leaving voter does not wait for a learner to get a vote (L5).',
    script: 'learners/sole-voter-leaves.txt',
    edits: [
      {
        file: 'membership/graceful-leave.ts',
        find: ' && !s.learners.has(peer.key);',
        replace: ';',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'learners-are-dialled',
    breaks: 'Only a learner without other company dials learners (L6).',
    script: 'learners/name-is-known.txt',
    edits: [
      {
        file: 'membership/addresses.ts',
        find: 's.isLearner && !hasVoterConnection(s);',
        replace: 's.isLearner;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'learner-keeps-its-vote',
    breaks: 'A founding learner hands over its vote (L7).',
    script: 'learners/founder-hands-over.txt',
    edits: [
      {
        file: 'state.ts',
        find: 's.membership.leaving || isHandingOver(s);',
        replace: 's.membership.leaving;',
      },
    ],
    scheduleBudget: 200,
    seed: 10,
    mode: 'learners',
  },
  {
    name: 'learner-hands-over-to-nobody',
    breaks: 'A founding learner stands down only while a successor is connected (L7).',
    script: 'learners/successor-is-gone.txt',
    edits: [
      {
        file: 'state.ts',
        find: '    return peer?.isConnected === true && !peer.leaving && hasKeyOf(s, voter);',
        replace: '    return peer !== undefined || voter.id !== s.self.id;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'learner-stays-in-the-set',
    breaks: 'The successor drops a learner from the voter set (L7).',
    script: 'learners/founder-is-dropped.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: '  if (voter.id === s.self.id || !s.learners.has(voter.key)) return false;',
        replace: '  if (voter.id > 0) return false;',
      },
    ],
    scheduleBudget: null,
  },
];
