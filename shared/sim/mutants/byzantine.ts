/** Mutants in which a Byzantine peer's frames have a forbidden effect. Each schedule includes such a peer. */
import type { Mutant } from './mutant.ts';

export const byzantineMutants: readonly Mutant[] = [
  {
    name: 'comes-along-though-there-is-a-quorum',
    breaks: 'Nobody follows a member who has gone on while a quorum is up.',
    script: null,
    edits: [
      {
        file: '../fork-policy.ts',
        find: 'withoutQuorumSince !== null && followsAutomatically(',
        replace: 'followsAutomatically(',
      },
      {
        file: '../fork-policy.ts',
        find: 'return !statusQuorumOf({ id, voterSets, peers: [...peers, present] }).isQuorum;',
        replace: 'return id !== present.id || voterSets.length > peers.length;',
      },
    ],
    scheduleBudget: 100,
    seed: 372,
    liars: true,
  },
  {
    name: 'gives-up-what-is-final',
    breaks: 'Nobody comes along by itself if that costs something final.',
    script: null,
    edits: [{ file: '../fork-policy.ts', find: ' || from <= commit', replace: '' }],
    scheduleBudget: 1_000,
    seed: 178,
    liars: true,
    weights: { partition: 20 },
  },
  {
    name: 'vote-for-an-old-invite',
    breaks: 'Nobody has a vote whom the log has not let in.',
    script: null,
    edits: [
      {
        file: '../sim/simulation.ts',
        find: 'if (this.hosts.some((other) => other.id === input.from && this.#isStranger(other))) return;',
        replace: '',
      },
    ],
    scheduleBudget: 100,
    liars: true,
  },
  {
    name: 'cuts-what-is-final',
    breaks: 'A history that others claim replaces nothing final.',
    script: null,
    edits: [
      {
        file: 'replication/append.ts',
        find: "if (first.seq <= s.commitIndex) return first.seq <= finalOnBoth ? 'diverged' : 'mismatch';",
        replace: "if (finalOnBoth < 0) return 'mismatch';",
      },
    ],
    scheduleBudget: 2_000,
    seed: 2508,
    liars: true,
    weights: { kill: 10, partition: 10 },
  },
];
