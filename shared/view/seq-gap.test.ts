import { REACTION } from '../record/record-types.ts';
import { unsignedWith } from '../record/testing/unsigned.ts';
import { explainSeqGap } from './seq-gap.ts';
import { expect, test } from 'vitest';

const message = '01900000-0000-7000-8000-000000000009';
const reaction = {
  kind: 'message',
  body: unsignedWith(REACTION, { message, emoji: '👍', isOn: true }),
};

test('a gap lists its causes in order, and counts the entries beyond those given as other', async () => {
  const entries = [{ kind: 'leader' }, reaction, { kind: 'voters' }, reaction];
  expect(await explainSeqGap(entries, 10, async () => null)).toEqual([
    { cause: 'election', times: 1 },
    { cause: 'reaction', times: 2 },
    { cause: 'voters', times: 1 },
    { cause: 'other', times: 6 },
  ]);
});
