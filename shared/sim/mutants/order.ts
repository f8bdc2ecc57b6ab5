/** Mutants that break author order, lose a durable message, or order one twice. */
import type { Mutant } from './mutant.ts';

export const orderMutants: readonly Mutant[] = [
  {
    name: 'no-deduplication',
    breaks: 'A message whose id is in the log is dropped.',
    script: 'order/duplicates-collapse.txt',
    edits: [
      {
        file: 'replication/order-messages.ts',
        find: "if (log.has(id)) return s.role.kind === 'leading' || isFinal(s, id) ? 'ordered' : 'orderable';",
        replace: '',
      },
      {
        file: 'replication/submission.ts',
        find: 'if (inLog.has(id) || s.log.has(id)) continue;',
        replace: '',
      },
      {
        file: 'log.ts',
        find: "assert(!this.#seqs.has(entry.id), 'a message stands in the log once');",
        replace: '',
      },
    ],
    scheduleBudget: 20,
  },
  {
    name: 'no-after',
    breaks: "A message waits until its author's previous one has its place (V1).",
    script: 'order/joins-between-two-tentatives.txt',
    edits: [
      {
        file: 'replication/order-messages.ts',
        find: "return after === null ? 'orderable' : 'lacks-predecessor';",
        replace: "return 'orderable';",
      },
      {
        file: 'replication/submission.ts',
        find: "if (verdict === 'orderable' || after === null || inLog.has(after)) {",
        replace: "if (verdict !== 'in-log') {",
      },
    ],
    scheduleBudget: 500,
  },
  {
    name: 'submitted-before-stored',
    breaks: "A peer's own message leaves only when it is on disk (V2).",
    script: 'order/stored-before-sent.txt',
    edits: [
      {
        file: 'replication/submission.ts',
        find: 's.pending.add(message, false);',
        replace:
          's.pending.add(message, true);\n  const route = leaderRoute(s);\n  if (route !== null) sendSubmit(s, route, message);',
      },
    ],
    scheduleBudget: 20,
  },
  {
    name: 'cut-message-forgotten',
    breaks: 'The messages of a cut suffix return to pending in the same write (V3).',
    script: 'order/cut-message-returns-to-pending.txt',
    edits: [
      {
        file: 'replication/append.ts',
        find: 'if (messages.length > 0) {',
        replace: 'if (messages.length < 0) {',
      },
    ],
    scheduleBudget: 2_000,
    seed: 45,
  },
  {
    name: 'provisional-order-kept-to-itself',
    breaks: 'Everyone who follows a provisional leader keeps what it orders.',
    script: 'provisional/joining-peer-takes-part.txt',
    edits: [
      {
        file: 'replication/order-messages.ts',
        find: "else if (role.kind === 'following-provisionally') keepPending(s, message, sub.provisionalSeq);",
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'submitted-once',
    breaks: 'What is not final is submitted again (V4).',
    script: 'order/submitted-until-final.txt',
    edits: [
      {
        file: 'replica.ts',
        find: 'checkResubmission(s);',
        replace: '',
      },
    ],
    scheduleBudget: 500,
    seed: 142,
  },
  {
    name: 'newcomers-keep-silent',
    breaks: 'Without a quorum, peers that are not listed take part as well (V7).',
    script: 'provisional/joining-peer-without-a-quorum.txt',
    edits: [
      {
        file: 'election/election.ts',
        find: 'if (isCampaignDue(s)) maybeLeadProvisionally(s);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'numbered-and-not-told',
    breaks:
      'Without a quorum, a message that has a number and is not final takes a place as well (V7).',
    script: 'provisional/what-had-a-number.txt',
    edits: [
      {
        file: 'replication/order-messages.ts',
        find: "const uncommitted = s.role.kind === 'leading-provisionally' ? uncommittedMessages(s) : [];",
        replace: 'const uncommitted: readonly Message[] = [];',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'held-for-ever',
    breaks: 'What waits for a predecessor is looked at again when the history brings that (V1).',
    script: 'provisional/predecessor-comes-by-catch-up.txt',
    edits: [
      { file: 'replication/catch-up.ts', find: '  orderDeferredFor(s, final);\n', replace: '' },
    ],
    scheduleBudget: null,
  },
];
