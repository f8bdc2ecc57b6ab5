/** Group membership as derived from membership records. */
import type { PeerKey } from '../../model.ts';
import { keyOf, messageOf } from '../../protocol/testing/entries.ts';
import type { Message } from '../../protocol/types.ts';
import type { Invite } from '../membership.ts';
import {
  ADMISSION,
  APPOINTMENT,
  APPROVAL_ANSWER,
  APPROVAL_REQUEST,
  DEVICE_ADMISSION,
  encodeValue,
  INVITE,
  INVITE_RESTRICTION,
  REMOVAL,
  REVOCATION,
} from '../record-types.ts';
import { Roster } from './roster.ts';
import { unsigned } from '../testing/unsigned.ts';
import { beforeEach, expect, test } from 'vitest';

const [ada, ben, cleo, dan, eve] = [1, 2, 3, 4, 5].map(keyOf) as [
  string,
  string,
  string,
  string,
  string,
];
const NOW = 1_000;
const signature = new Uint8Array(64);

let last = 0;
beforeEach(() => void (last = 0));

/** A control record by one of {@link keyOf}'s keys, at {@link NOW}. */
function act(author: number, type: number, content: Uint8Array): Message & { seq: number } {
  const seq = ++last;
  return { ...messageOf(seq, author), seq, sentAt: NOW, body: unsigned(type, content) };
}

function inviteBy(maker: PeerKey, terms: Partial<Invite> = {}): Invite {
  return { maker, key: keyOf(100 + ++last), until: 0, uses: 0, signature, ...terms };
}

function admits(
  by: number,
  joiner: PeerKey,
  invite = inviteBy(keyOf(by)),
): Message & { seq: number } {
  return act(by, ADMISSION, encodeValue(ADMISSION, { invite, joiner, signature }));
}

function removes(by: number, who: PeerKey): Message & { seq: number } {
  return act(by, REMOVAL, encodeValue(REMOVAL, { who }));
}

/** A group founded by Ada. */
function rosterWith(...acts: readonly (Message & { seq: number })[]): Roster {
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const each of acts) roster.applyFinal(each);
  return roster;
}

test('a single-use invite admits one peer, even if two members accept it concurrently', () => {
  const invite = inviteBy(ada, { uses: 1 });
  const [byAda, byBen] = [admits(1, cleo, invite), admits(2, dan, invite)];
  const roster = rosterWith(admits(1, ben));
  roster.applyPending(byBen);
  expect([roster.isAuthorised(dan), roster.isAuthorisedByFinalLog(dan)]).toEqual([true, false]);
  roster.applyFinal(byAda);
  expect([roster.isAuthorised(cleo), roster.isAuthorised(dan)]).toEqual([true, false]);
  roster.applyFinal(byBen);
  expect(roster.isAuthorised(dan)).toBe(false);
  const admission = { invite, joiner: dan, signature };
  expect(roster.finalAdmissionProblem(admission, NOW)).toBe('used');
});

test.each<[string, (invite: Invite) => readonly (Message & { seq: number })[], Partial<Invite>]>([
  ['that has expired', () => [], { until: NOW - 1 }],
  [
    'that was revoked',
    ({ key }) => [act(1, REVOCATION, encodeValue(REVOCATION, { inviteKey: key }))],
    {},
  ],
  ['made by a non-member', () => [], { maker: eve }],
  ['made by a removed member', () => [removes(1, ben)], { maker: ben }],
])('rejects an invite %s', (_what, before, terms) => {
  const { maker, ...invite } = inviteBy(ada, terms);
  const made = act(1, INVITE, encodeValue(INVITE, { ...invite, nonce: new Uint8Array(8) }));
  const roster = rosterWith(admits(1, ben), made, ...before({ ...invite, maker }));
  roster.applyFinal(admits(1, cleo, { ...invite, maker }));
  expect(roster.isAuthorised(cleo)).toBe(false);
});

test('rejects an invite that its maker has not signed, and an admission without its private key', () => {
  for (const wrong of [1, 2]) {
    let asked = 0;
    const roster = new Roster(ada, {
      hasValidSignature: () => true,
      verify: () => ++asked !== wrong,
    });
    roster.applyFinal(admits(1, ben));
    expect(roster.isAuthorised(ben)).toBe(false);
  }
});

test('only admins remove members, and the records of a removed member are ignored', () => {
  const roster = rosterWith(admits(1, ben), admits(1, cleo), removes(2, cleo));
  expect(roster.isAuthorised(cleo)).toBe(true);
  roster.applyFinal(act(1, APPOINTMENT, encodeValue(APPOINTMENT, { who: ben, isAdmin: true })));
  const [byBen, byAda] = [removes(2, ada), removes(1, ben)];
  // Two admins remove each other concurrently. This peer receives one removal first, but log order decides.
  roster.applyPending(byAda);
  expect([roster.isAuthorised(ada), roster.isAuthorised(ben)]).toEqual([true, false]);
  roster.applyFinal(byBen);
  roster.applyFinal(byAda);
  expect([roster.isAuthorised(ada), roster.isAuthorised(ben)]).toEqual([false, true]);
  expect([...roster.admins]).toEqual([ben]);
  roster.applyFinal(admits(2, ada));
  expect(roster.isAuthorised(ada)).toBe(false);
});

test('every admission chain leads back to the founder, even through a removed member', () => {
  const roster = rosterWith(admits(1, ben), admits(2, cleo), removes(1, ben));
  expect(roster.admissionChainOf(cleo)?.map(({ joiner }) => joiner)).toEqual([ben, cleo]);
  expect([roster.admissionChainOf(ada), roster.admissionChainOf(eve)]).toEqual([[], null]);
});

test('verifies each of many pending admissions at most twice', () => {
  let checks = 0;
  const verify = (): boolean => ++checks > 0;
  const roster = new Roster(ada, { hasValidSignature: () => true, verify });
  const invite = inviteBy(ada);
  const newcomers = Array.from({ length: 100 }, (_, i) => i.toString(16).padStart(64, 'e'));
  const admissions = newcomers.map((who) => admits(1, who, invite));
  for (const each of admissions) roster.applyPending(each);
  for (const each of admissions) {
    roster.applyFinal(each);
    // A peer reads the removed members after each batch.
    expect(roster.excluded.size).toBe(0);
  }
  expect(newcomers.every((who) => roster.isAuthorisedByFinalLog(who))).toBe(true);
  // An admission has two signatures.
  expect(checks).toBeLessThanOrEqual(2 * 2 * admissions.length);
});

function setsAdmin(by: number, who: PeerKey, isAdmin: boolean): Message & { seq: number } {
  return act(by, APPOINTMENT, encodeValue(APPOINTMENT, { who, isAdmin }));
}

test('two admins who dismiss each other both count as dismissed, until the log decides', () => {
  const roster = rosterWith(admits(1, ben), setsAdmin(1, ben, true));
  const dismissed = (): readonly PeerKey[] => [ada, ben].filter((key) => roster.isDismissed(key));
  const [byAda, byBen] = [setsAdmin(1, ben, false), setsAdmin(2, ada, false)];
  expect(dismissed()).toEqual([]);
  for (const each of [byBen, byAda]) roster.applyPending(each);
  expect(dismissed()).toEqual([ada, ben]);
  roster.applyFinal(byAda);
  expect(dismissed()).toEqual([ben]);
  roster.applyFinal(byBen);
  expect(dismissed()).toEqual([ben]);
});

test('only another admin of the final log takes a dismissal back', () => {
  const roster = rosterWith(admits(1, ben), admits(1, cleo), setsAdmin(1, ben, true));
  for (const each of [setsAdmin(1, ben, false), setsAdmin(2, ben, true), setsAdmin(3, ben, true)])
    roster.applyPending(each);
  expect([roster.isDismissed(ben), roster.isDismissed(cleo)]).toEqual([true, false]);
  roster.applyPending(setsAdmin(1, ben, true));
  expect(roster.isDismissed(ben)).toBe(false);
});

test('an invite’s signature is verified once for all who join with it, and another signature is not taken for it', () => {
  const invite = inviteBy(ada, { key: keyOf(99) });
  const forged = { ...invite, signature: new Uint8Array(64).fill(1) };
  const signers: PeerKey[] = [];
  const verify = (key, _, given) => signers.push(key) > 0 && given[0] === 0;
  const roster = new Roster(ada, { hasValidSignature: () => true, verify });
  for (const each of [admits(1, ben, invite), admits(1, cleo, invite), admits(1, dan, forged)])
    roster.applyFinal(each);
  expect([ben, cleo, dan].map((key) => roster.isAuthorised(key))).toEqual([true, true, false]);
  expect(signers).toEqual([ada, invite.key, invite.key, ada]);
});

const restricts = (by: number, isOn = true) =>
  act(by, INVITE_RESTRICTION, encodeValue(INVITE_RESTRICTION, { isOn }));
const appoints = (by: number, who: PeerKey, isAdmin = true) =>
  act(by, APPOINTMENT, encodeValue(APPOINTMENT, { who, isAdmin }));

test.each([
  ['a member invites', () => [restricts(1), admits(2, cleo)], false],
  ['an admin takes a member’s invite', () => [restricts(1), admits(1, cleo, inviteBy(ben))], false],
  ['a member takes an admin’s invite', () => [restricts(1), admits(2, cleo, inviteBy(ada))], true],
  ['the admission came first', () => [admits(2, cleo), restricts(1)], true],
  ['the choice has ended', () => [restricts(1), restricts(1, false), admits(2, cleo)], true],
  ['a member made the choice', () => [restricts(2), admits(2, cleo)], true],
  ['a member ended it', () => [restricts(1), restricts(2, false), admits(2, cleo)], false],
  ['a new admin invites', () => [restricts(1), appoints(1, ben), admits(2, cleo)], true],
  [
    'a dismissed admin invites',
    () => [appoints(1, ben), restricts(2), appoints(1, ben, false), admits(2, cleo)],
    false,
  ],
])('only admins let people in: %s', (_, recordsOf, isIn) => {
  for (const apply of ['applyFinal', 'applyPending'] as const) {
    const roster = rosterWith(admits(1, ben));
    for (const record of recordsOf()) roster[apply](record);
    expect(roster.isAuthorised(cleo), apply).toBe(isIn);
  }
});

test('only admins let people in: a member links a device, and an admin’s device invites', () => {
  const links = (by: number, joiner: PeerKey) => {
    const invite = inviteBy(keyOf(by), { device: 'link' });
    const admission = { invite, joiner, signature, countersignature: signature };
    return act(by, DEVICE_ADMISSION, encodeValue(DEVICE_ADMISSION, admission));
  };
  const records = [admits(1, ben), restricts(1), links(2, cleo), links(1, dan), admits(4, eve)];
  const roster = rosterWith(...records);
  expect([roster.personOf(cleo), roster.isAuthorised(eve)]).toEqual([ben, true]);
});

test('a member’s direct invite takes requests only while admins alone let people in, and they alone answer', () => {
  const invite = inviteBy(ben);
  const subject = { invite: invite.key, applicant: cleo };
  const asks = () =>
    act(2, APPROVAL_REQUEST, encodeValue(APPROVAL_REQUEST, { ...subject, rings: false }));
  const declines = (by: number) =>
    act(by, APPROVAL_ANSWER, encodeValue(APPROVAL_ANSWER, { ...subject, isAdmitted: false }));
  const roster = rosterWith(
    admits(1, ben),
    act(2, INVITE, encodeValue(INVITE, { ...invite, nonce: new Uint8Array(8) })),
  );
  const answersAfter = (...records) => {
    for (const record of records) roster.applyFinal({ ...record, after: record.id });
    return [...roster.approvals.values()].map(({ answer }) => answer);
  };
  expect(answersAfter(asks())).toEqual([]);
  expect(answersAfter(restricts(1), asks(), declines(2))).toEqual([null]);
  expect(answersAfter(declines(1))).toEqual(['declined']);
});
