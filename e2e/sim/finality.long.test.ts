/** Each clause of the rule for mailed entries has a mutant, which one of the rule's examples must expose. */
import { expect, test } from 'vitest';
import { loadEdited } from './mutants.ts';

test.each([
  ['a signer is a voter', 'voters.has(key) && ', ''],
  ['a signer is not removed', ' && !isRemoved(key)', ''],
  [
    'a checkpoint lies on the chain',
    'bytesEqual(hashes.get(seq) ?? new Uint8Array(0), hash)',
    'true',
  ],
  ['a record commits nothing', '!isRecord && ', ''],
  ['introduced voters sign', 'isSigner(widened, by)', 'isSigner(trust, by)'],
  ['only a signer introduces', ' && isSigner({ ...trust, voters }, signed.by)', ''],
  ['introduced voters introduce', '{ ...trust, voters }, signed.by', 'trust, signed.by'],
  ['an introduction covers its voter set', 'signed.seq >= seq && ', ''],
  ['a welcome starts an empty log', 'start.seq === 0 ?', 'false ?'],
  ['a welcome starts no other log', 'start.seq === 0 ?', 'true ?'],
  ['a welcome presents only voters', 'of sets.flatMap(keysIn))', 'of welcomed)'],
  ['the chain enters the fork', ' || bypassesFork(trust, chain)', ''],
  ['the fork begins with its author', ' || keysIn(first).join() !== fork.by', ''],
  ['the chain begins at the last final entry', 'hashesDiffer(ownHash, chain.start.hash)', 'false'],
])('%s', async (_, find, replace) => {
  const { CASES, finalityIn } = await loadEdited(
    `export * from '../mailbox/testing/finality-cases.ts';`,
    [{ file: '../mailbox/finality.ts', find, replace }],
  );
  expect(CASES.some(([, example, finality]) => finalityIn(example) !== finality)).toBe(true);
});
