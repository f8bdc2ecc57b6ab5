/** Mutants that accept invalid mail or ignore valid mail. */
import type { Mutant } from './mutant.ts';

export const mailMutants: readonly Mutant[] = [
  {
    name: 'mail-is-a-sign-of-life',
    breaks: 'Mail may be days old, and does not show that its sender is up (M1).',
    script: 'mail/no-sign-of-life.txt',
    edits: [
      {
        file: 'replication/mail.ts',
        find: '      onCheckpoint(s, mail);',
        replace:
          'onCheckpoint(s, mail);\nfor (const peer of s.peers.values()) if (peer.key === mail.by) peer.detector.onBytesReceived(s.now);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'mail-without-a-predecessor',
    breaks: 'A message from the mail needs its predecessor (M2).',
    script: 'mail/predecessor-is-missing.txt',
    edits: [
      {
        file: 'replication/mailed-messages.ts',
        find: '    if (isAttached(message)) {',
        replace: '    if (isAttached(message) || s.log.first === 1) {',
      },
    ],
    scheduleBudget: 200,
    mode: 'mail',
  },
  {
    name: 'mail-is-not-looked-up',
    breaks: 'A duplicate in the mail may be on disk only (M2).',
    script: 'mail/older-than-memory.txt',
    edits: [
      {
        file: 'replication/mailed-messages.ts',
        find: 's.pending.has(id) || stored?.has(id) === true;',
        replace: 's.pending.has(id);',
      },
    ],
    scheduleBudget: 200,
    mode: 'mail',
  },
  {
    name: 'checkpoint-of-anybody',
    breaks: 'Only a voter’s checkpoint is believed (M3).',
    script: 'mail/checkpoint-of-a-stranger.txt',
    edits: [
      {
        file: '../mailbox/finality.ts',
        find: '  return voters.has(key) && !isRemoved(key);',
        replace: '  return true;',
      },
    ],
    scheduleBudget: 200,
    mode: 'mail',
  },
  {
    name: 'mailed-entries-unchecked',
    breaks: 'Entries from the mail must chain to the signed hash (M4).',
    script: 'mail/entries-are-changed.txt',
    edits: [
      {
        file: 'replication/mail.ts',
        find: '  if (!isChain(s, open) || !isEpochWithinLimit(s, last.epoch)) return;',
        replace: '',
      },
      { file: 'replication/append.ts', find: ' || !isChain(s, fresh)', replace: '' },
    ],
    scheduleBudget: 200,
    seed: 59,
    mode: 'mail',
  },
  {
    name: 'leader-adopts-mail',
    breaks: 'A leader that reads final entries of a later epoch gives up (M4).',
    script: 'mail/outdated-leader.txt',
    edits: [
      {
        file: 'replication/mail.ts',
        find: '  giveUpOutdatedLead(s, open);',
        replace: '',
      },
    ],
    scheduleBudget: 1_000,
    seed: 1990,
    mode: 'mail',
  },
  {
    name: 'contradiction-is-ignored',
    breaks: 'A checkpoint that contradicts a final entry is a divergence (M5).',
    script: 'mail/checkpoint-contradicts.txt',
    edits: [
      {
        file: '../mailbox/finality.ts',
        find: 'hashesDiffer(ownHash, chain.start.hash)',
        replace: 'false',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'rollback-is-ignored',
    breaks: 'A peer behind a checkpoint is no quorum alone (M6).',
    script: 'mail/restored-sole-voter.txt',
    edits: [
      {
        file: 'state.ts',
        find: 's.mail.isAwaited || isBehindCheckpoint(s);',
        replace: 's.mail.isAwaited;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'leads-before-reading',
    breaks: 'A peer is no quorum alone before it has read its mail (M7).',
    script: 'mail/restored-sole-voter.txt',
    edits: [
      {
        file: 'state.ts',
        find: 's.isStale || s.mail.isAwaited || ',
        replace: 's.isStale || ',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'trusts-strangers-before-reading',
    breaks: 'Waiting for mail is no reason to trust a stranger (M7).',
    script: 'mail/leads-once-read.txt',
    edits: [
      {
        file: 'trust.ts',
        find: 'isQuorumAlone(s) && !s.isStale &&',
        replace: 'isQuorumAlone(s) && !s.mail.isAwaited && !s.isStale &&',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'hold-is-ignored',
    breaks: 'A held peer is no quorum alone (M10).',
    script: 'mail/held-sole-voter.txt',
    edits: [
      { file: 'replication/mail.ts', find: '.isAwaited = true;', replace: '.isAwaited = false;' },
    ],
    scheduleBudget: null,
  },
  {
    name: 'confirmation-is-ignored',
    breaks: 'Other members’ answers end a backup’s staleness (M11).',
    script: 'mail/confirmed-backup.txt',
    edits: [{ file: 'replication/mail.ts', find: 'endStaleness(s);', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'learners-give-nothing-back',
    breaks: 'A restored sole voter fetches its entries from any member (M12).',
    script: 'mail/recovers-from-a-learner.txt',
    edits: [{ file: 'trust.ts', find: ' || isRolledBackAlone(s)', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'later-voter-gives-nothing-back',
    breaks: 'A stale peer without a leader fetches from a computer that it does not know (M13).',
    script: 'mail/recovers-from-a-later-voter.txt',
    edits: [{ file: 'trust.ts', find: ' || mayBeLaterVoter(s, peer)', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'letters-hand-out-votes',
    breaks: 'No voter set changes by mail without a checkpoint (M12).',
    script: 'mail/recovers-from-a-learner.txt',
    edits: [{ file: 'replication/stale.ts', find: ' || !keepsVoters(entry)', replace: '' }],
    scheduleBudget: null,
  },
  {
    name: 'anybody-takes-unproven-entries',
    breaks: 'Only a rolled-back sole voter takes entries without proof (M12).',
    script: 'mail/unproven-entries.txt',
    edits: [{ file: 'replication/stale.ts', find: 'isRolledBackAlone(s) ?', replace: 'true ?' }],
    scheduleBudget: null,
  },
  {
    name: 'own-promise-is-ignored',
    breaks: 'A rolled-back peer takes its promise from its own envelope (M8).',
    script: 'mail/own-promise.txt',
    edits: [
      {
        file: 'replication/mail.ts',
        find: '      restorePromise(s, mail.promised);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'backlog-by-arrival',
    breaks: 'A new leader orders its backlog as the host says (M9).',
    script: 'mail/order-of-a-backlog.txt',
    edits: [
      {
        file: 'replication/order-messages.ts',
        find: 's.orderBacklog([...s.pending.sendable()])',
        replace: 's.pending.sendable()',
      },
    ],
    scheduleBudget: null,
  },
];
