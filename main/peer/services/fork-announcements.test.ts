/** Ada has forked twice from the same entry, as she can after a restore. */
import { compareBytes, hexOf } from '../../util/bytes.ts';
import {
  createGroup,
  encodeRoots,
  forkSignedBytes,
  groupOf,
  lineageOf,
  nonceOf,
  weightOf,
} from '../keys/group-id.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import { ForkAnnouncements } from './fork-announcements.ts';
import { expect, test } from 'vitest';

const ada = identityFromPrivateKey(new Uint8Array(32).fill(1));
const origin = createGroup(ada.publicKey);

function forkWith(hashByte, weight = null) {
  const former = lineageOf(origin).map((first) => ({ ...first, from: nonceOf(weight, 1) }));
  const hash = new Uint8Array(32).fill(hashByte);
  const fork = { from: 11, hash, former, by: ada.publicKey };
  return groupOf({
    ...origin.roots,
    fork: { ...fork, signature: ada.sign(forkSignedBytes(fork)) },
  });
}

const [lower, higher] = [forkWith(1), forkWith(2)].sort((a, b) => compareBytes(a.id, b.id));

test.each([
  ['first', [lower, higher]],
  ['last', [higher, lower]],
])('of one author’s rival forks the lower id counts, if it arrives %s', (_, forks) => {
  const announcements = new ForkAnnouncements({
    group: {
      knownGroup: { ...origin, forkEvidence: { isByMember: () => true, setRivals: () => {} } },
      roster: { excluded: new Map(), mayChooseServers: () => true, isDismissed: () => false },
    },
    runner: { schedule: () => {} },
  });
  for (const { roots } of forks) announcements.receive(encodeRoots(roots));
  expect(announcements.observe(null).map(({ id }) => id)).toEqual([hexOf(lower.id)]);
});

test('a fork’s nonce carries its weight, which the number of forks caps', () => {
  expect([null, 0, 1, 9].map((weight) => weightOf(forkWith(1, weight)))).toEqual([null, 0, 1, 1]);
});
