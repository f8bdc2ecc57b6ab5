/** Mutants that use state after it has become invalid, or attribute it to the wrong peer or process. */
import type { Mutant } from './mutant.ts';

export const lifetimeMutants: readonly Mutant[] = [
  {
    name: 'answer-for-an-earlier-process',
    breaks: 'What is read for a FETCH is for the process that asked, with the mark of then.',
    script: 'safety/answer-for-an-earlier-process.txt',
    edits: [
      {
        file: 'replication/catch-up.ts',
        find: 'const { to, request, after, commitIndex, epoch, limit } = serving;',
        replace:
          'const { to, request, after, epoch, limit } = serving;\n  const { commitIndex } = s;',
      },
      {
        file: 'replication/catch-up.ts',
        find: 'for (const [request, { to }] of serving) if (to === peer) serving.delete(request);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'divergence-by-the-own-mark',
    breaks: 'A divergence is a difference in what both call final (S8).',
    script: 'catch-up/outdated-leader-is-no-divergence.txt',
    edits: [
      {
        file: 'replication/append.ts',
        find: 'const finalOnBoth = Math.min(s.commitIndex, commitIndex);',
        replace: 'const finalOnBoth = commitIndex < 0 ? commitIndex : s.commitIndex;',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'look-up-outlives-a-cut',
    breaks: 'An answer of the disk says nothing about what has come since a cut (V6).',
    script: 'order/looked-up-before-a-cut.txt',
    edits: [
      {
        file: 'replication/ordering-state.ts',
        find: 'for (const lookup of lookups.values()) lookup.since = Math.min(lookup.since, after);',
        replace: '',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'looked-up-places-kept',
    breaks: 'A provisional place belongs to one run, also while the disk is asked (V5).',
    script: 'provisional/looked-up-in-another-run.txt',
    edits: [
      {
        file: 'replication/ordering-state.ts',
        find: 'purpose.submissions.map((each) => ({ ...each, provisionalSeq: null }));',
        replace: 'purpose.submissions;',
      },
    ],
    scheduleBudget: 3_000,
    seed: 235,
  },
  {
    name: 'stopped-peer-serves',
    breaks: 'A peer that has stopped serves nobody, and says that it hears nobody (S8).',
    script: 'divergence/stopped-peer-serves-nobody.txt',
    edits: [
      {
        file: 'replication/catch-up.ts',
        find: '  if (s.hasDiverged) return;\n  const { after, epoch } = fetch;',
        replace: '  const { after, epoch } = fetch;',
      },
      {
        file: 'election/heartbeat.ts',
        find: 'if (!s.hasDiverged) for (const peer',
        replace: 'for (const peer',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'stopped-peer-counts',
    breaks: 'A peer that has stopped is connected to nobody, so that it completes no quorum (S8).',
    script: 'divergence/stopped-peer-is-no-quorum.txt',
    edits: [
      {
        file: 'election/heartbeat.ts',
        find: 'if (!s.hasDiverged) for (const peer',
        replace: 'for (const peer',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'one-stops-another',
    breaks:
      'A peer that differs from one other peer goes on: a quorum says whose history is wrong (S8).',
    script: 'divergence/word-of-a-former-leader.txt',
    edits: [
      {
        file: 'replication/divergence.ts',
        find: 'if (outvoted) stop(s);',
        replace: 'if (outvoted || peer.isTransportOpen) stop(s);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'placed-before-its-predecessor',
    breaks: "A provisional place is behind that of the same author's message before it (V1).",
    script: 'provisional/order-of-an-author.txt',
    edits: [
      {
        file: 'replication/order-messages.ts',
        find: "return role.kind === 'leading-provisionally' ? ordering.positions.has(id) : pending.has(id);",
        replace: 'return pending.has(id);',
      },
    ],
    scheduleBudget: 200,
  },
  {
    name: 'promise-of-another-key-noted',
    breaks: 'Nobody but its member speaks for a bound id (S7).',
    script: 'safety/word-for-a-bound-id.txt',
    edits: [
      {
        file: 'membership/connections.ts',
        find: 'const met = known.get(peer.key);',
        replace: 'const met = [...known.values()].findLast(({ member }) => member.id === peer.id);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'promise-of-a-listed-key-forgotten',
    breaks: 'What a key has promised is remembered as soon as a list has it, final or not (S7).',
    script: 'safety/promise-of-a-key-in-the-voter-set.txt',
    edits: [
      {
        file: 'membership/connections.ts',
        find: 'const known = s.knownPeers.get(key);',
        replace:
          'for (const [other, { member }] of s.knownPeers) if (member.id === id && other !== key) s.knownPeers.delete(other);\n  const known = s.knownPeers.get(key);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'promise-of-another-key-kept',
    breaks: 'What somebody else promised under an id does not bind the member (S7).',
    script: 'safety/promise-of-another-key.txt',
    edits: [
      {
        file: 'replication/commit.ts',
        find: 'const known = s.knownPeers.get(member.key);',
        replace:
          'const known = [...s.knownPeers.values()].findLast((each) => each.member.id === member.id);',
      },
    ],
    scheduleBudget: null,
  },
  {
    name: 'another-key-under-a-free-id-refused',
    breaks:
      'A new key under an id that is bound to nobody is another peer, which has promised nothing.',
    script: 'membership/joins-again-with-an-empty-folder.txt',
    edits: [
      {
        file: 'membership/connections.ts',
        find: 'const holder = keyBoundTo(known, peer.id);',
        replace:
          'const holder = [...known.values()].find(({ member }) => member.id === peer.id)?.member.key ?? null;',
      },
    ],
    scheduleBudget: null,
  },
];
