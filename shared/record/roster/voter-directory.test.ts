import { expect, test } from 'vitest';
import { chain, epoch, keyOf, messageOf } from '../../protocol/testing/entries.ts';
import { CHECKPOINT, encodeValue } from '../record-types.ts';
import { unsigned } from '../testing/unsigned.ts';
import { VoterDirectory } from './voter-directory.ts';

/** Voter n first votes at seq n. Voter 2 leaves and returns, and 4 never votes. */
const sets = chain(epoch(1, 1), [[1], [1, 2], [1, 2, 3], [1, 3], [1, 2, 3]]);

interface Given {
  readonly signed?: { readonly by: number; readonly seq: number };
  readonly isForged?: boolean;
  readonly forkSeqs?: readonly number[];
}

test.each<[string, Given, readonly (number | null)[]]>([
  ['earlier voters owe the newest set with a first-time voter', {}, [3, 3]],
  ['the founder’s record covers all sets up to it', { signed: { by: 1, seq: 3 } }, [null, null]],
  ['a record covers no later set', { signed: { by: 1, seq: 2 } }, [3, 3]],
  ['a voter introduces later ones, but not itself', { signed: { by: 2, seq: 3 } }, [2, null]],
  ['a record by a member without a vote is void', { signed: { by: 4, seq: 3 } }, [3, 3]],
  ['a forged record is void', { signed: { by: 1, seq: 3 }, isForged: true }, [3, 3]],
  ['a fork’s first set needs no record', { forkSeqs: [3] }, [2, null]],
])('%s', (_what, { forkSeqs = [], isForged = false, signed }, owedSeqs) => {
  const directory = new VoterDirectory(() => !isForged);
  for (const set of sets) directory.trackVoters(set);
  if (signed !== undefined) {
    const content = encodeValue(CHECKPOINT, { seq: signed.seq, hash: new Uint8Array(32) });
    directory.applyPending({ ...messageOf(1, signed.by), body: unsigned(CHECKPOINT, content) });
  }
  const owed = owedSeqs.map((seq) => (seq === null ? null : { seq, hash: sets[seq - 1]?.hash }));
  const byVoter = [1, 2, 3, 4].map((id) => directory.owedBy(keyOf(id), forkSeqs));
  expect(byVoter).toEqual([...owed, null, null]);
});
