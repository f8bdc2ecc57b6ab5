/** Mutants that add or remove voters when the remaining voters cannot support the change. */
import type { Mutant } from './mutant.ts';

export const membershipMutants: readonly Mutant[] = [
  {
    name: 'three-become-one',
    breaks: 'Nobody comes off a list of three by goodbyes and evictions (E13).',
    script: 'membership/three-stay-voters.txt',
    edits: [
      { file: 'membership/membership.ts', find: 'VOTERS_KEPT = 3;', replace: 'VOTERS_KEPT = 1;' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'former-member-stays-listed',
    breaks: 'Those who have left for good come off a list of three, too (E13).',
    script: 'membership/left-for-good.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'return s.membership.former.has(voter.key) || ',
        replace: 'return ',
      },
    ],
    scheduleBudget: 200,
    weights: { depart: 2, remove: 2 },
  },
  {
    name: 'former-member-is-called',
    breaks: 'Nobody dials former members once they are off the list (E19).',
    script: 'membership/former-is-not-called.txt',
    edits: [{ file: 'membership/addresses.ts', find: '!former.has(key)', replace: 'true' }],
    scheduleBudget: null,
  },
  {
    name: 'newcomer-stays-nameless',
    breaks: 'A peer tells the names of newcomers who were here and have gone (V10).',
    script: 'membership/name-of-a-joining-peer-that-has-left.txt',
    edits: [{ file: 'membership/addresses.ts', find: 'nonce !== 0', replace: 'false' }],
    scheduleBudget: null,
  },
  {
    name: 'old-lists-count',
    breaks: 'Where a group has gone on, only the lists from there on count (E16).',
    script: 'membership/goes-on-alone.txt',
    edits: [{ file: 'log.ts', find: 'durable.voterSetsFrom ?? 1', replace: '1' }],
    scheduleBudget: null,
  },
  {
    name: 'no-room-for-newcomers',
    breaks: 'A voter that is away makes room for a newcomer (E8).',
    script: 'membership/absent-one-makes-room.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'old.length + added.length - VOTERS_KEPT',
        replace: 'old.length - VOTERS_KEPT',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'no-hand-over',
    breaks: 'When a leader says that it leaves, the next one takes over at once (E7).',
    script: 'membership/leader-hands-over.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: "      if (s.peers.get(role.leader)?.leaving === true) return 'no-leader';\n      return mayTakeOver",
        replace: '      return mayTakeOver',
      },
    ],
    scheduleBudget: 200,
    seed: 9,
  },
  {
    name: 'needed-one-let-go',
    breaks:
      'A leaver that the remaining voters need for a quorum stays listed until others are back (E7).',
    script: 'membership/needed-peer-stays-a-voter.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'for (const voter of old) if (isVoterConnected(s, voter)) gone.delete(voter.id);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'leader-ignores-earlier-commit',
    breaks: 'A leader adopts the commit index of an earlier epoch (E20).',
    script: 'membership/leave-during-takeover.txt',
    edits: [
      {
        file: 'replication/follower.ts',
        find: 'if (!equal || commitIndex >= s.role.leaderSeq) return;',
        replace: 'return;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'second-voter-sent-before-it-is-stored',
    breaks: 'A sole voter stores the entry that adds a second one before it sends it (E22).',
    script: 'membership/second-voter-is-stored-first.txt',
    edits: [
      {
        file: 'replication/leader.ts',
        find: 'return isWriting ? revertible.seq - 1 : s.log.last.seq;',
        replace: 'return s.log.last.seq;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'leaver-keeps-the-commit-to-itself',
    breaks: 'A leaving voter exits only when the voters that stay know their set as final (E23).',
    script: 'membership/leaver-waits-for-those-that-stay.txt',
    edits: [
      {
        file: 'membership/graceful-leave.ts',
        find: 'return isKnownAsFinal(s, droppedBy);',
        replace: 'return true;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'newcomers-left-alone',
    breaks: 'Voters that leave stay until newcomers have their votes (E18).',
    script: 'membership/joining-peers-get-the-vote-first.txt',
    edits: [
      {
        file: 'membership/graceful-leave.ts',
        find: 'if (canDecide && strandsJoiningPeers(s)) return false;',
        replace: '',
      },
    ],
    scheduleBudget: 100,
    seed: 718,
  },
  {
    name: 'unlinked-newcomer-left-alone',
    breaks: 'Voters stay also for a newcomer whom only another voter hears (E18).',
    script: 'membership/joining-peer-heard-by-another.txt',
    edits: [
      {
        file: 'membership/graceful-leave.ts',
        find: 'if (!isLinked && !peers.some((peer) => hearsJoiningPeer(s, peer))) return false;',
        replace: 'if (!isLinked) return false;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'bridge-to-newcomer-dropped',
    breaks:
      'A leaving leader keeps the voter through which alone it knows of a joining peer (E18).',
    script: 'membership/pair-leaves-at-once.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: ' && !bridgesJoiningPeer(s, id)',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'goodbye-without-answer',
    breaks: 'A voter that leaves waits for the answers to its goodbye (E18).',
    script: 'membership/joining-peer-since-the-last-heartbeat.txt',
    edits: [
      {
        file: 'membership/graceful-leave.ts',
        find: 'if (peers.some(({ heartbeat }) => (heartbeat?.echo?.stamp ?? 0) < leavingSince)) return true;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'joiner-listed-unheard',
    breaks: 'A joiner is listed once it stores what it is sent (E8).',
    script: 'membership/joining-peer-must-have-acknowledged.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'if (progress === undefined || progress.matched === 0) return false;\n  return progress.matched + s.config.caughtUpEntries >= s.log.last.seq;',
        replace: 'return progress !== undefined;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'listed-by-an-old-wish',
    breaks: 'After a pause of its own, a leader lists only joiners that have heard it since (E12).',
    script: 'membership/paused-leader-adds-no-voter.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: '  if ((peer.heartbeat?.echo?.stamp ?? 0) < s.membership.awakeSince) return false;\n',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'all-join-at-once',
    breaks: 'Only so many join at once as the old members can carry (E8).',
    script: 'membership/many-join-at-once.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'return isQuorum(next, (voter) => before.has(voter.id) && isVoterConnected(s, voter));',
        replace: 'return before.size > 0;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'evicted-though-heard',
    breaks: 'A voter that a connected member hears is not taken off the list (E9).',
    script: 'membership/heard-by-somebody-is-not-evicted.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'return other?.isConnected === true && other.heartbeat?.hears.includes(id) === true;',
        replace: 'return false;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'evicted-again-as-fast',
    breaks: 'The second eviction of the same peer takes twice as long (E9).',
    script: 'membership/second-eviction-is-slower.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'evictAfterMs * 2 ** (s.membership.evictions.get(id) ?? 0)',
        replace: 'evictAfterMs',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'kept-voter-exits-early',
    breaks:
      'A leaving voter that stays one of three waits until the others know that set as final (E23).',
    script: 'membership/third-voter-waits-to-leave.txt',
    edits: [
      {
        file: 'membership/graceful-leave.ts',
        find: 'if (!isKnownAsFinal(s, voterSet)) return false;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'larger-set-counts-on-a-leaver',
    breaks: 'The entry that adds a voter drops the leaving ones (E24).',
    script: 'membership/newcomer-replaces-a-leaver.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: '(isGrowing && s.peers',
        replace: '(false && s.peers',
      },
    ],
    scheduleBudget: null,
  },
];
