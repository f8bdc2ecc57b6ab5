/** The evidence that a joining peer accepts as proof that its invite is no longer valid. */
import { keyOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import {
  APPOINTMENT,
  encodeValue,
  REMOVAL,
  REVOCATION,
} from '../../../shared/record/record-types.ts';
import { unsigned } from '../../../shared/record/testing/unsigned.ts';
import { createGroup } from './group-id.ts';
import { createIdentity } from './identity.ts';
import {
  type InvalidInviteProof,
  encodeInvalidInviteProof,
  type InviteToCheck,
  verifyInvalidInviteProof,
} from './invalid-invite-proof.ts';
import { createInvite, bearerInviteOf, admissionFromBearerInvite } from './invite.ts';
import { founder, testGroup } from './testing/groups.ts';
import { expect, test } from 'vitest';

const maker = createIdentity();
const admin = createIdentity().publicKey;
const bearerInvite = bearerInviteOf(maker, createInvite(maker, { until: 0, uses: 2 }));
const held: InviteToCheck = { groupId: testGroup.id, invite: bearerInvite.invite };

function act(author: string, type: number, content: Uint8Array): Message {
  return { ...messageOf(1, 1), author, body: unsigned(type, content) };
}

function verifies(
  proof: Partial<InvalidInviteProof>,
  hasValidSignature = (): boolean => true,
): boolean {
  const whole = { roots: testGroup.roots, records: [], uses: [], ...proof };
  return verifyInvalidInviteProof(held, encodeInvalidInviteProof(whole), hasValidSignature);
}

const revocationBy = (author: string) =>
  act(author, REVOCATION, encodeValue(REVOCATION, { inviteKey: bearerInvite.invite.key }));
const removalBy = (author: string) =>
  act(author, REMOVAL, encodeValue(REMOVAL, { who: maker.publicKey }));
const appointment = act(
  founder.publicKey,
  APPOINTMENT,
  encodeValue(APPOINTMENT, { who: admin, isAdmin: true }),
);

test.each<[string, readonly Message[], boolean]>([
  ['its maker has taken it back', [revocationBy(maker.publicKey)], true],
  ['the founder has taken it back', [revocationBy(founder.publicKey)], true],
  ['an admin has removed its maker', [appointment, removalBy(admin)], true],
  ['somebody has removed its maker', [removalBy(admin)], false],
  ['its maker has removed himself', [removalBy(maker.publicKey)], false],
  [
    'another one was taken back',
    [act(maker.publicKey, REVOCATION, encodeValue(REVOCATION, { inviteKey: keyOf(7) }))],
    false,
  ],
  ['an admin was appointed', [appointment], false],
  ['nothing', [], false],
])('%s', (_what, records, isTrue) => {
  expect(verifies({ records })).toBe(isTrue);
  expect(verifies({ records }, () => false)).toBe(false);
  const { roots } = createGroup(founder.publicKey);
  expect(verifies({ records, roots })).toBe(false);
});

test('an invite is exhausted by as many distinct, signed uses as it allows', () => {
  const [one, two] = [1, 2].map((id) => admissionFromBearerInvite(bearerInvite, keyOf(id)));
  if (one === undefined || two === undefined) throw new Error('nobody has come');
  expect(verifies({ uses: [one, two] })).toBe(true);
  expect(verifies({ uses: [one, one] })).toBe(false);
  expect(verifies({ uses: [one, { ...two, joiner: keyOf(3) }] })).toBe(false);
  expect(verifyInvalidInviteProof(held, new Uint8Array(100), () => true)).toBe(false);
});
