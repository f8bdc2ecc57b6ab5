/** Mutants of the rules for slow networks and large groups. They cost only time and bytes, so their scripts detect them. */
import type { Mutant } from './mutant.ts';

export const paceMutants: readonly Mutant[] = [
  {
    name: 'delay-taken-for-death',
    breaks: 'Suspicion waits for several measured round trips (T1).',
    script: 'pace/patience-follows-the-delay.txt',
    edits: [{ file: 'pace.ts', find: 'PATIENCE_ROUND_TRIPS * delayMs', replace: '0' }],
    scheduleBudget: null,
  },
  {
    name: 'patient-for-ever',
    breaks: 'The patience wears off when the network recovers (T1).',
    script: 'pace/patience-follows-the-delay.txt',
    edits: [
      { file: 'delay-estimate.ts', find: 'Math.max(this.ms * kept,', replace: 'Math.max(this.ms,' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'burst-unannounced',
    breaks: 'A longer interval is announced ahead of a burst (T2).',
    script: 'pace/burst-is-announced.txt',
    edits: [
      {
        file: 'election/heartbeat.ts',
        find: 'if (intervalMs <= peer.announcedMs) continue;',
        replace: 'continue;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'own-burst-forgotten',
    breaks: 'The sender of a burst waits longer for its recipients (T2).',
    script: 'pace/burst-is-announced.txt',
    edits: [{ file: 'pace.ts', find: 'peer?.delay.burstMs ?? 0', replace: '0' }],
    scheduleBudget: null,
  },
  {
    name: 'repeated-by-the-clock',
    breaks: 'A request is not repeated while it may be in a queue (T3).',
    script: 'pace/nothing-repeated-in-transit.txt',
    edits: [{ file: 'pace.ts', find: 'delay === undefined ||', replace: 'true ||' }],
    scheduleBudget: null,
  },
  {
    name: 'probed-in-transit',
    breaks: 'A follower is not probed while entries are on their way (T3).',
    script: 'pace/entries-are-sent-once.txt',
    edits: [
      {
        file: 'election/heartbeat.ts',
        find: ' && !peer.delay.isInTransit(progress.sentAt)',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'rewound-for-each-behind',
    breaks: 'A BEHIND that predates the last retransmission is ignored (T3).',
    script: 'pace/entries-are-sent-once.txt',
    edits: [{ file: 'replication/leader.ts', find: 'progress.rewoundAt = s.now;', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'every-role-to-everybody',
    breaks: 'Followers of a large group do not tell each other of each change of role (T4).',
    script: 'pace/large-group-fails-over-quietly.txt',
    edits: [
      { file: 'election/heartbeat-rate.ts', find: ' && actsOnOurRole(s, peer)', replace: '' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'campaigns-beside-a-higher-one',
    breaks: 'A peer that hears a higher one campaign lets it go first (T5).',
    script: 'pace/highest-goes-first.txt',
    edits: [{ file: 'election/election.ts', find: 'letGoFirst(s, from.id);', replace: ';' }],
    scheduleBudget: null,
  },
  {
    name: 'all-who-answer-campaign',
    breaks: 'In a large group, a peer that answers keeps its turn (T5).',
    script: 'pace/answer-keeps-the-turn.txt',
    edits: [{ file: 'election/election.ts', find: ' && !isLargeGroup(s)', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'each-newcomer-takes-over',
    breaks: 'Of a crowd that joins, only the highest takes over (T5).',
    script: 'pace/one-takeover-for-a-crowd.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'if (expectsHigherLeader(s, leader)) return false;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'heartbeats-ignore-the-delay',
    breaks: 'Heartbeats slow down with the delay (T6).',
    script: 'pace/heartbeats-slow-down.txt',
    edits: [{ file: 'election/heartbeat-rate.ts', find: 'stretchOf(s, peer);', replace: '1;' }],
    scheduleBudget: null,
  },
  {
    name: 'catch-up-at-full-size',
    breaks: 'A catch-up yields to the traffic of other voters (T7).',
    script: 'pace/catch-up-yields.txt',
    edits: [{ file: 'pace.ts', find: 'batchBytes / shrink', replace: 'batchBytes' }],
    scheduleBudget: null,
  },
  {
    name: 'backlog-pushed-to-all',
    breaks: 'A long backlog goes only to peers that follow the run (T8).',
    script: 'pace/backlog-is-offered.txt',
    edits: [{ file: 'output.ts', find: '!isFollowed(s, run)', replace: 'false' }],
    scheduleBudget: null,
  },
  {
    name: 'bodies-cross-twice',
    breaks: 'Messages that may be in transit are offered by id (T8).',
    script: 'pace/offered-while-in-transit.txt',
    edits: [{ file: 'replication/submission.ts', find: ' && !isInTransit', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'estimate-outlives-its-connection',
    breaks: 'A delay estimate ends with its connection (T1).',
    script: 'pace/estimate-ends-with-the-connection.txt',
    edits: [
      {
        file: 'peers.ts',
        find: '(T1).\n    this.delay = new DelayEstimate(now);',
        replace: '(T1).',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'late-votes-dropped',
    breaks: 'A candidate waits for the votes that it needs while they may be in a queue (T3).',
    script: 'pace/late-votes-count.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: ' && !awaitsQuorumInTransit(s, attempt);',
        replace: ';',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'latecomer-unasked',
    breaks: 'A prolonged pre-vote asks the peers that are heard again (T3).',
    script: 'pace/latecomer-is-asked.txt',
    edits: [{ file: 'election/election.ts', find: 'askLatecomers(s, attempt);', replace: ';' }],
    scheduleBudget: null,
  },
  {
    name: 'waits-outlast-the-slow-spell',
    breaks: 'A wait shrinks with the delay (T5).',
    script: 'pace/waits-end-with-the-slow-spell.txt',
    edits: [{ file: 'replica.ts', find: 'shortenWaits(s, stepMs);', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'badge-wanders',
    breaks: 'The status keeps a leader that is only slow (T9).',
    script: 'pace/overdue-leader-is-shown.txt',
    edits: [{ file: 'status.ts', find: 'overdue ?? leaderOf(s)', replace: 'leaderOf(s)' }],
    scheduleBudget: null,
  },
  {
    name: 'deputies-left-waiting',
    breaks: 'No delay slows down the heartbeats to deputies (T10).',
    script: 'pace/deputies-are-never-left-waiting.txt',
    edits: [{ file: 'election/heartbeat.ts', find: 'keepDeputiesInformed(s);', replace: ';' }],
    scheduleBudget: null,
  },
  {
    name: 'nobody-inquires',
    breaks: 'A verdict ends the patience (T11).',
    script: 'pace/verdict-ends-the-patience.txt',
    edits: [{ file: 'replica.ts', find: '  inquire(s);\n', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'verdict-not-adopted',
    breaks: 'Every peer adopts a verdict (T11).',
    script: 'pace/verdict-reaches-a-crowd.txt',
    edits: [
      {
        file: 'election/witnesses.ts',
        find: "testimony.purpose !== 'verdict' ||",
        replace: 'true ||',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'witness-overruled',
    breaks: 'Half of the witnesses pass no verdict while another hears the leader (T11).',
    script: 'pace/minority-deposes-nobody.txt',
    edits: [
      {
        file: 'election/witnesses.ts',
        find: 'if (silenceMs !== null) heardAt',
        replace: 'if (false) heardAt',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'slow-answers-convict',
    breaks: 'Slow answers defer a verdict (T11).',
    script: 'pace/slow-answers-defer-a-verdict.txt',
    edits: [{ file: 'election/witnesses.ts', find: 'VERDICT_ROUND_TRIPS * rttMs', replace: '0' }],
    scheduleBudget: null,
  },
  {
    name: 'winner-never-judged',
    breaks: "An election's winner is judged like a leader (T11).",
    script: 'pace/winner-hangs-after-a-slow-spell.txt',
    edits: [{ file: 'election/witnesses.ts', find: 'candidacy.winner?.id ?? ', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'old-bytes-veto',
    breaks: 'Bytes that have waited out a pause are no testimony (T11).',
    script: 'pace/resumed-peer-does-not-veto.txt',
    edits: [
      {
        file: 'election/failure-detector.ts',
        find: 'if (now - this.#resumedAt >= this.#config.heartbeatMs) ',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'one-witness-vetoes',
    breaks: 'A leader whose working links are no quorum is deposed (T13).',
    script: 'pace/witness-is-outvoted.txt',
    edits: [
      { file: 'election/dead-links.ts', find: 'return !hasQuorum &&', replace: 'return false &&' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'minority-deposes',
    breaks: 'A leader whose working links are a quorum stays (T13).',
    script: 'pace/minority-deposes-nobody.txt',
    edits: [
      { file: 'election/dead-links.ts', find: 'return !hasQuorum &&', replace: 'return true &&' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'outvoted-refusal-counts',
    breaks: 'A candidate ignores refusals in favour of an outvoted leader (T13).',
    script: 'pace/refusal-is-outvoted.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'if (isOutvoted(s, reply.leader)) break;',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'deafness-unnoticed',
    breaks: 'A link on which the leader hears nothing is dead (T14).',
    script: 'pace/deaf-leader.txt',
    edits: [
      { file: 'election/witnesses.ts', find: 'lateMs: lateMs(s, peer)', replace: 'lateMs: 0' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'no-detour',
    breaks: 'A follower with a dead link follows through a witness (T15).',
    script: 'pace/minority-deposes-nobody.txt',
    edits: [{ file: 'election/dead-links.ts', find: '  takeDetour(s, survey);\n', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'detour-keeps-its-source',
    breaks: 'A follower that takes a detour stops fetching from the leader (T15).',
    script: 'pace/detour-leaves-a-dead-source.txt',
    edits: [
      { file: 'election/dead-links.ts', find: '  giveUpSource(s, leader.id);\n', replace: '' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'winner-is-awaited-although-it-follows',
    breaks: 'A peer stops waiting for a winner that follows another peer (T16).',
    script: 'pace/winner-that-follows-is-forgotten.txt',
    edits: [
      {
        file: 'election/heartbeat.ts',
        find: '  forgetWinnerThatFollows(s, peer.id, heartbeat);\n',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'cut-off-voter-must-campaign',
    breaks:
      'A voter whose link to the leader is dead follows through a witness without a pre-vote (T17).',
    script: 'pace/cut-off-voter-needs-no-campaign.txt',
    edits: [
      {
        file: 'election/heartbeat.ts',
        find: 'isCutOffFrom(s, indirect.id, peer)',
        replace: 'false',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'winner-keeps-sparse-heartbeats',
    breaks: 'A winner sends everybody heartbeats at the full rate before its PREPARE (T18).',
    script: 'pace/winner-is-watched-by-all.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: '  if (isLargeGroup(s)) sendHeartbeatsSoon(s);\n',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'leader-links-slow-down',
    breaks: "Delay slows the heartbeats on a leader's links only to the quiet rate (T10).",
    script: 'pace/slow-spell-leaves-links-watched.txt',
    edits: [
      { file: 'election/heartbeat-rate.ts', find: 'return isJudged ?', replace: 'return false ?' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'flood-is-pushed',
    breaks: 'In a large group a peer sends only its share of messages unasked (T12).',
    script: 'pace/flood-is-pulled.txt',
    edits: [
      {
        file: 'replication/submission.ts',
        find: 's.pending.size <= inflowShare(s)',
        replace: 'true',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'flood-is-pulled-at-once',
    breaks: 'The leader of a large group asks for a share of messages at a time (T12).',
    script: 'pace/flood-is-pulled.txt',
    edits: [
      {
        file: 'replication/offers.ts',
        find: 'next(to, count, s.now)',
        replace: 'next(to, batchEntries, s.now)',
      },
    ],
    scheduleBudget: null,
  },
];
