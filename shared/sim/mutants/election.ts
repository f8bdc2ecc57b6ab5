/** Mutants whose elections disrupt the group, exclude an electable peer, or wait for the wrong candidate. */
import type { Mutant } from './mutant.ts';

export const electionMutants: readonly Mutant[] = [
  {
    name: 'no-look',
    breaks: 'A candidate looks first and asks for promises later (E2).',
    script: 'election/no-damage-without-a-quorum.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: '  beginAttempt(s, attempt);\n  for (const peer of s.peers.values()) {\n    if (peer.isConnectedAndOpen && isTrustedPeer(s, peer)) askForSupport',
        replace:
          '  prepare(s);\n  if (attempt.round > 0) return;\n  for (const peer of s.peers.values()) {\n    if (peer.isConnectedAndOpen && isTrustedPeer(s, peer)) askForSupport',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'answer-without-a-quorum',
    breaks: 'A peer answers, and so silences a lower one, only if it can win (E3).',
    script: 'election/no-answer-without-a-quorum.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: '|| !hearsQuorum(s) || s.now < s.candidacy.failedUntil)',
        replace: '|| s.now < s.candidacy.failedUntil)',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'told-lists-are-ignored',
    breaks: 'Those on a list that a voter tells are believed (V8).',
    script: 'election/peers-in-an-uncommitted-voter-set.txt',
    edits: [
      {
        file: 'trust.ts',
        find: 'for (const [by, voterSets] of s.reportedVoterSets) {',
        replace: 'for (const [by, voterSets] of []) {',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'answer-from-outside-the-list',
    breaks: 'A peer does not answer if it is missing in the newest list of a better log (E4).',
    script: 'election/higher-non-voter-does-not-answer.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'return behind <= s.config.farBehindEntries && isInVoterSet(election.voterSet, s.self);',
        replace: 'return behind <= s.config.farBehindEntries;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'unlisted-not-refused',
    breaks: 'A peer that hears a leader refuses candidates that are not in its newest list (E4).',
    script: 'election/non-voter-is-refused.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'leader > candidate.id || !listed || isTooEarly',
        replace: 'leader > candidate.id || isTooEarly',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'winner-not-waited-for',
    breaks: 'A winner that makes progress is waited for, and others are refused for its sake (E5).',
    script: 'election/slow-winner.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'if (winner === null || winner.id === candidate || s.now >= winner.until) return null;',
        replace: 'if (winner === null || winner.id > 0) return null;',
      },
      {
        file: 'election/heartbeat.ts',
        find: '  extendWaitForWinner(s, peer.id, heartbeat);\n',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'stuck-winner-waited-for',
    breaks: 'A winner that makes no progress is not waited for (E5).',
    script: 'election/stuck-winner.txt',
    edits: [
      {
        file: 'election/candidacy.ts',
        find: 'if (winner.until !== 0 && synchronising <= winner.progress) return;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'far-behind-goes-first',
    breaks: 'A peer that lags far behind lets a better one go first, and does not answer it (E5).',
    script: 'election/far-behind.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'if (isFarBehind(s, count) && s.candidacy.failures < DEFERRALS_MAX) {',
        replace: 'if (isFarBehind(s, count) && s.candidacy.failures < 0) {',
      },
      {
        file: 'election/election.ts',
        find: 'return behind <= s.config.farBehindEntries && isInVoterSet(election.voterSet, s.self);',
        replace: 'return behind > 0 && isInVoterSet(election.voterSet, s.self);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'caught-up-with-the-mark',
    breaks:
      "A peer takes over only if it is close to the leader's last entry, not merely to its mark (E6).",
    script: 'election/caught-up-means-the-last-seq.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'role.matched + s.config.caughtUpEntries >= Math.max(last, s.log.last.seq) &&',
        replace: 'role.matched + s.config.caughtUpEntries >= s.commitIndex &&',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'takeover-before-the-leader-entry-is-final',
    breaks: "Nobody takes over before the leader's own entry is final (E6).",
    script: 'election/leader-entry-must-be-final.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: '    compareEpochs(final, epoch) === 0\n',
        replace: '    compareEpochs(final, epoch) <= 0\n',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'heard-is-connected',
    breaks: 'Connected means heard and hearing us (E10).',
    script: 'election/one-way-link.txt',
    edits: [
      {
        file: 'peers.ts',
        find: 'return !this.suspected && this.hearsUs && !this.diverged;',
        replace: 'return !this.suspected && !this.diverged;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'no-yield',
    breaks: 'A peer that lost the lead waits before it takes over again, longer each time (E11).',
    script: 'election/flapping-highest-yields.txt',
    edits: [
      {
        file: 'election/candidacy.ts',
        find: 'if (!led || s.membership.leaving) return;',
        replace: 'return;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'stands-before-it-hears-the-new-leader',
    breaks:
      'A peer that lost the lead lets another lead, though it hears a quorum before it hears that one (E11).',
    script: 'election/yields-to-who-leads-elsewhere.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'return (hearsQuorum(s) || hearsOfEstablished(s)) && !yields(s);',
        replace: 'return hearsQuorum(s) || hearsOfEstablished(s);',
      },
      { file: 'election/election.ts', find: '  maybeYield(s);\n', replace: '' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'yields-to-who-is-higher',
    breaks: 'A peer that lost the lead waits only for a lower leader (E11).',
    script: 'election/yields-to-lower-peers-alone.txt',
    edits: [
      {
        file: 'election/flap-damping.ts',
        find: 'hearsOfEstablished(s, s.self.id) && !wouldStrandFollower',
        replace: 'hearsOfEstablished(s) && !wouldStrandFollower',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'yields-away-from-its-followers',
    breaks: 'A peer does not yield if it alone can lead on what its followers write (E11).',
    script: 'election/yields-no-further-than-its-followers.txt',
    edits: [
      {
        file: 'election/flap-damping.ts',
        find: ' && !wouldStrandFollower(s)',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'newcomer-takes-over',
    breaks: 'A newcomer does not take the lead from others, and they do not support it (E17).',
    script: 'election/new-voter-does-not-take-over.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'return since !== undefined && now - since < ms;',
        replace: 'return since !== undefined && now - since < 0;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'newcomer-has-only-its-own-word',
    breaks: 'The others remember who is new, because its own program may not (E17).',
    script: 'election/new-voter-does-not-take-over.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'const isTooEarly = waitsToLead(s, candidate.key);',
        replace: 'const isTooEarly = false;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'every-group-waits',
    breaks: 'Where the founder chose its id, the highest leads at once (E17).',
    script: 'election/highest-leads-at-once.txt',
    edits: [
      {
        file: 'config.ts',
        find: 'founderId === config.appFounderId ?',
        replace: 'founderId !== null ?',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'founder-forgotten-at-restart',
    breaks: 'A peer knows the founder’s id also when entry 1 is not in memory (E17).',
    script: 'election/app-founded-group-waits.txt',
    edits: [{ file: 'log.ts', find: 'durable.founderId ?? null', replace: 'null' }],
    scheduleBudget: null,
  },
  {
    name: 'nobody-leads-because-one-is-new',
    breaks: 'A newcomer leads like anybody if nobody else does (E17).',
    script: 'election/new-voter-leads-if-nobody-does.txt',
    edits: [
      {
        file: 'election/flap-damping.ts',
        find: 'return letsOthersLead(s) && hearsOfEstablished(s, s.self.id) && !wouldStrandFollower(s);',
        replace: 'return letsOthersLead(s);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'lead-lost-to-a-number',
    breaks: 'The lead is lost when somebody else leads, not when a higher number is heard (E11).',
    script: 'election/no-lead-is-lost-to-a-number.txt',
    edits: [
      {
        file: 'replica.ts',
        find: 'if (hearsOfEstablished(s)) giveUpEpoch(s, role);',
        replace: 'giveUpEpoch(s, role);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'follows-who-is-gone',
    breaks:
      'A peer that yields does not follow a leader that it has just lost through one peer after the other (E11).',
    script: 'election/follows-no-leader-that-is-gone.txt',
    edits: [
      {
        file: 'replica.ts',
        find: 'if (role.via === null && yields(s)) waitForPropagation(s);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'quiet-though-others-talk',
    breaks: 'A peer that wakes up wakes all the others (E15).',
    script: 'election/quiet-group-wakes.txt',
    edits: [
      {
        file: 'election/heartbeat.ts',
        find: 'if (isPlausible) trackGroupActivity(s);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'own-pause-held-against-others',
    breaks:
      'After a pause of its own, a peer suspects nobody because of what the clock says (E12).',
    script: 'election/own-pause.txt',
    edits: [
      {
        file: 'replica.ts',
        find: 'if (isLate && last !== null && now - last > pause)',
        replace: 'if (isLate && last !== null && now - last < -pause)',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'waits-for-the-second-one',
    breaks: 'A group of one takes a list back that was never final (E14).',
    script: 'membership/founder-adds-a-second.txt',
    edits: [
      {
        file: 'membership/membership.ts',
        find: 'return s.now - revertible.at >= s.config.evictAfterMs;',
        replace: 'return s.now < revertible.at;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'waits-for-an-id-that-nobody-has',
    breaks: 'A group of one takes a list back if its second voter is here under another id (E14).',
    script: 'membership/guest-takes-another-id.txt',
    edits: [
      { file: 'membership/membership.ts', find: 'hasVoterChangedId(s, newest) || ', replace: '' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'leads-before-it-has-dialled',
    breaks: 'A restarted peer tries the members that it knows before it leads provisionally (E21).',
    script: 'election/restarted-peer-dials-first.txt',
    edits: [
      {
        file: 'election/start-up.ts',
        find: 'if (!isStarting(s)) return false;',
        replace: 'return false;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'deposed-leader-holds-on',
    breaks: 'A leader that too many peers reject steps down at once (E25).',
    script: 'election/deposed-leader-steps-down.txt',
    edits: [
      {
        file: 'replica.ts',
        find: 'else if (isDeposed(s, role)) becomeLeaderless(s);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'stalls-forgotten',
    breaks: 'A false suspicion doubles the timeout (E11).',
    script: 'election/stalling-leader-is-deposed-once.txt',
    edits: [
      {
        file: 'election/failure-detector.ts',
        find: 'if (this.isSuspect(now)) this.#returnedAt = now;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'follower-breaks-ignored',
    breaks: 'A break of the connection starts the wait again, also while the peer follows (E26).',
    script: 'election/flaky-follower-keeps-waiting.txt',
    edits: [{ file: 'election/candidacy.ts', find: 'if (isCutOff) trackBreak(s);', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'pause-is-no-break',
    breaks: 'A pause of the process counts as a break (E26).',
    script: 'election/flaky-follower-keeps-waiting.txt',
    edits: [{ file: 'replica.ts', find: 'trackPause(s);', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'flaky-peer-campaigns-first',
    breaks: 'A peer whose connection keeps breaking campaigns after all other voters (E29).',
    script: 'election/flaky-peer-campaigns-last.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'peersAbove(s) + stableVoters',
        replace: 'peersAbove(s)',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'flaky-peer-answers',
    breaks: 'A peer whose connection keeps breaking supports a lower candidate (E29).',
    script: 'election/flaky-peer-campaigns-last.txt',
    edits: [{ file: 'election/election.ts', find: ' || campaignsLast(s)))', replace: '))' }],
    scheduleBudget: null,
  },
  {
    name: 'wait-unannounced',
    breaks: 'Heartbeats tell the others why a higher voter waits (E28).',
    script: 'election/flaky-follower-keeps-waiting.txt',
    edits: [{ file: 'election/witnesses.ts', find: 'wait: ownWait(s)', replace: 'wait: null' }],
    scheduleBudget: null,
  },
  {
    name: 'successor-ignored',
    breaks: 'A leader steps down once a peer that rejects it follows a later one (E27).',
    script: 'pace/witness-is-outvoted.txt',
    edits: [{ file: 'replica.ts', find: 'if (hasSuccessor(s, role))', replace: 'if (false)' }],
    scheduleBudget: null,
  },
  {
    name: 'takeover-under-load',
    breaks: 'A deposed leader yields for as long as the network is slow (E11).',
    script: 'election/no-takeover-under-load.txt',
    edits: [{ file: 'replica.ts', find: '  yieldWhileSlow(s);\n', replace: '' }],
    scheduleBudget: null,
  },
];
