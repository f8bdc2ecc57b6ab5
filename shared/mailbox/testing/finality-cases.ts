/** Examples for each clause of finality.ts. Its test runs them, and e2e/sim/finality.long.test.ts runs them on its mutants. */
import { keyOf } from '../../protocol/testing/entries.ts';
import type { Entry } from '../../protocol/types.ts';
import { encodeVoters } from '../../protocol/wire/entry-codec.ts';
import { type Trust, finalityOf, type VerifiedCheckpoint } from '../finality.ts';

/** Unless a case says otherwise, the log ends at 10, and knows only voter 1. The chain adds voter 2 at 12 and voter 3 at 14, and ends at 20. */
interface Case {
  readonly checkpoints: readonly VerifiedCheckpoint[];
  readonly trust?: Partial<Trust>;
  readonly start?: number;
  readonly ownHash?: Uint8Array;
}

const hashAt = (seq: number): Uint8Array => Uint8Array.of(seq);
const OTHER_HASH = hashAt(99);

function signed(by: number, seq: number): VerifiedCheckpoint {
  return { by: keyOf(by), seq, hash: hashAt(seq) };
}

function record(by: number, seq: number): VerifiedCheckpoint {
  return { ...signed(by, seq), isRecord: true };
}

function entryAt(seq: number, voters: readonly number[]): Entry {
  const members = voters.map((id) => ({ id, key: keyOf(id), name: 'voter', address: '' }));
  const kind = voters.length === 0 ? 'leader' : 'voters';
  const body = kind === 'leader' ? new Uint8Array(0) : encodeVoters(members);
  const epoch = { number: 1, leader: 1 };
  return { seq, kind, body, epoch, hash: hashAt(seq), id: '', author: '', after: null, sentAt: 0 };
}

const removing = (id: number): Partial<Trust> => ({ isRemoved: (key) => key === keyOf(id) });
const forkAt = (from: number, by: number): Partial<Trust> => ({ fork: { from, by: keyOf(by) } });
const welcoming = (id: number): Partial<Trust> => ({ welcomed: [keyOf(id)] });
const INTRODUCED = [record(1, 12), signed(2, 20)];

export const CASES: readonly (readonly [string, Case, string])[] = [
  ['a voter signs', { checkpoints: [signed(1, 20), signed(1, 12)] }, 'final 20'],
  ['any other member signs', { checkpoints: [signed(9, 20)] }, 'unproven'],
  ['a removed voter signs', { checkpoints: [signed(1, 20)], trust: removing(1) }, 'unproven'],
  [
    'a voter signs another chain',
    { checkpoints: [{ ...signed(1, 20), hash: OTHER_HASH }] },
    'unproven',
  ],
  [
    'a voter that only the chain names',
    { checkpoints: [record(2, 12), signed(2, 20)] },
    'unproven',
  ],
  ['a record introduces the signer', { checkpoints: INTRODUCED }, 'final 20'],
  ['a letter introduces the signer', { checkpoints: [signed(1, 12), signed(2, 20)] }, 'final 20'],
  [
    'one introduces the next',
    { checkpoints: [signed(3, 20), record(2, 14), record(1, 12)] },
    'final 20',
  ],
  ['the introduction ends too early', { checkpoints: [signed(1, 12), signed(3, 20)] }, 'final 12'],
  ['a removed voter introduces', { checkpoints: INTRODUCED, trust: removing(1) }, 'unproven'],
  ['a record alone', { checkpoints: [record(1, 12)] }, 'unproven'],
  [
    'a welcome for an empty log',
    { checkpoints: [signed(3, 20)], trust: welcoming(3), start: 0 },
    'final 20',
  ],
  ['no welcome for an empty log', { checkpoints: [signed(3, 20)], start: 0 }, 'unproven'],
  [
    'a welcome that names no voter',
    { checkpoints: [signed(9, 20)], trust: welcoming(9), start: 0 },
    'unproven',
  ],
  ['a welcome for a longer log', { checkpoints: [signed(3, 20)], trust: welcoming(3) }, 'unproven'],
  ['a chain into the fork', { checkpoints: INTRODUCED, trust: forkAt(14, 3) }, 'final 20'],
  [
    'a chain that ends before the fork',
    { checkpoints: INTRODUCED, trust: forkAt(21, 9) },
    'final 20',
  ],
  ['a chain within the fork', { checkpoints: INTRODUCED, trust: forkAt(10, 1) }, 'final 20'],
  [
    'a replay of what the fork replaced',
    { checkpoints: INTRODUCED, trust: forkAt(11, 9) },
    'unproven',
  ],
  ['a chain into a rival fork', { checkpoints: INTRODUCED, trust: forkAt(14, 9) }, 'unproven'],
  [
    'a signed chain from another hash',
    { checkpoints: INTRODUCED, ownHash: OTHER_HASH },
    'conflict 20',
  ],
  [
    'another hash within the log',
    { checkpoints: [signed(1, 10)], ownHash: OTHER_HASH },
    'conflict 10',
  ],
  [
    'another hash on a member’s word',
    { checkpoints: [signed(9, 20)], ownHash: OTHER_HASH },
    'unproven',
  ],
];

export function finalityIn({
  checkpoints,
  start = 10,
  ownHash = hashAt(start),
  trust,
}: Case): string {
  const known = { voters: new Set([keyOf(1)]), isRemoved: () => false, fork: null, welcomed: [] };
  const entries = [entryAt(12, [1, 2]), entryAt(14, [3]), entryAt(20, [])];
  const chain = { start: { seq: start, hash: hashAt(start) }, entries };
  const finality = finalityOf({ ...known, ...trust }, ownHash, chain, checkpoints);
  return finality.kind === 'unproven'
    ? finality.kind
    : `${finality.kind} ${finality.checkpoint.seq}`;
}
