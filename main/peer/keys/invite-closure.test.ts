/** The evidence that a joining peer accepts as proof that its invite is no longer valid. */
import { expect, test } from 'vitest';
import { keyOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { encodeAppointment, encodeKey } from '../../../shared/record/membership.ts';
import { APPOINTMENT, REMOVAL, REVOCATION } from '../../../shared/record/record.ts';
import { unsigned } from '../../../shared/record/testing/unsigned.ts';
import {
  type InviteClosureProof,
  encodeClosureProof,
  type HeldInvite,
  verifyClosureProof,
} from './invite-closure.ts';
import { createGroup } from './group-id.ts';
import { createIdentity } from './identity.ts';
import { createInvite, ticketOf, admissionFromTicket } from './invite.ts';
import { founder, testGroup } from './testing/groups.ts';

const maker = createIdentity();
const admin = createIdentity().publicKey;
const ticket = ticketOf(maker, createInvite(maker, { until: 0, uses: 2 }));
const held: HeldInvite = { group: testGroup.id, invite: ticket.invite };

function act(author: string, type: number, content: Uint8Array): Message {
  return { ...messageOf(1, 1), author, body: unsigned(type, content) };
}

function isShown(closing: Partial<InviteClosureProof>, isSigned = (): boolean => true): boolean {
  const whole = { roots: testGroup.roots, records: [], entries: [], ...closing };
  return verifyClosureProof(held, encodeClosureProof(whole), isSigned);
}

const revocationBy = (author: string) => act(author, REVOCATION, encodeKey(ticket.invite.key));
const removalBy = (author: string) => act(author, REMOVAL, encodeKey(maker.publicKey));
const appointment = act(
  founder.publicKey,
  APPOINTMENT,
  encodeAppointment({ who: admin, isAdmin: true }),
);

test.each<[string, readonly Message[], boolean]>([
  ['its maker has taken it back', [revocationBy(maker.publicKey)], true],
  ['the founder has taken it back', [revocationBy(founder.publicKey)], true],
  ['an admin has removed its maker', [appointment, removalBy(admin)], true],
  ['somebody has removed its maker', [removalBy(admin)], false],
  ['its maker has removed himself', [removalBy(maker.publicKey)], false],
  ['another one was taken back', [act(maker.publicKey, REVOCATION, encodeKey(keyOf(7)))], false],
  ['an admin was appointed', [appointment], false],
  ['nothing', [], false],
])('%s', (_what, records, isTrue) => {
  expect(isShown({ records })).toBe(isTrue);
  expect(isShown({ records }, () => false)).toBe(false);
  const { roots } = createGroup(founder.publicKey);
  expect(isShown({ records, roots })).toBe(false);
});

test('an invite is exhausted by as many distinct, signed uses as it allows', () => {
  const [one, two] = [1, 2].map((id) => admissionFromTicket(ticket, keyOf(id)));
  if (one === undefined || two === undefined) throw new Error('nobody has come');
  expect(isShown({ entries: [one, two] })).toBe(true);
  expect(isShown({ entries: [one, one] })).toBe(false);
  expect(isShown({ entries: [one, { ...two, who: keyOf(3) }] })).toBe(false);
  expect(verifyClosureProof(held, new Uint8Array(100), () => true)).toBe(false);
});
