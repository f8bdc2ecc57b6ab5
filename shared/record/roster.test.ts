/** Who belongs to a group, by what its members say. */
import { expect, test } from 'vitest';
import type { PeerKey } from '../model.ts';
import { keyOf, messageOf } from '../protocol/testing/entries.ts';
import type { Message } from '../protocol/types.ts';
import {
  encodeAdmission,
  encodeAppointment,
  encodeInvite,
  encodeKey,
  type Invite,
} from './membership.ts';
import { ADMISSION, APPOINTMENT, INVITE, REMOVAL, REVOCATION } from './record.ts';
import { Roster } from './roster.ts';
import { unsigned } from './testing/unsigned.ts';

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

/** An act by one of {@link keyOf}'s keys, at {@link NOW}. */
function act(author: number, type: number, content: Uint8Array): Message & { seq: number } {
  const seq = ++last;
  return { ...messageOf(seq, author), seq, sentAt: NOW, body: unsigned(type, content) };
}

function inviteBy(maker: PeerKey, terms: Partial<Invite> = {}): Invite {
  return { maker, key: keyOf(100 + ++last), until: 0, uses: 0, signature, ...terms };
}

function admits(by: number, who: PeerKey, invite = inviteBy(keyOf(by))): Message & { seq: number } {
  return act(by, ADMISSION, encodeAdmission({ invite, who, signature }));
}

function removes(by: number, who: PeerKey): Message & { seq: number } {
  return act(by, REMOVAL, encodeKey(who));
}

/** A group of Ada, who has founded it. */
function rosterWith(...acts: readonly (Message & { seq: number })[]): Roster {
  const roster = new Roster(ada, { isProven: () => true, verify: () => true });
  for (const each of acts) roster.noteFinal(each);
  return roster;
}

test('an invite for one person lets in one, whatever two members have thought', () => {
  const invite = inviteBy(ada, { uses: 1 });
  const [byAda, byBen] = [admits(1, cleo, invite), admits(2, dan, invite)];
  const roster = rosterWith(admits(1, ben));
  roster.noteWaiting(byBen);
  expect([roster.isMember(dan), roster.isFinalMember(dan)]).toEqual([true, false]);
  roster.noteFinal(byAda);
  expect([roster.isMember(cleo), roster.isMember(dan)]).toEqual([true, false]);
  roster.noteFinal(byBen);
  expect(roster.isMember(dan)).toBe(false);
  const admission = { invite, who: dan, signature };
  expect(roster.finalProblemWith(admission, NOW)).toBe('used');
});

test.each<[string, (invite: Invite) => readonly (Message & { seq: number })[], Partial<Invite>]>([
  ['that is over', () => [], { until: NOW - 1 }],
  ['that was taken back', ({ key }) => [act(1, REVOCATION, encodeKey(key))], {}],
  ['of somebody who is no member', () => [], { maker: eve }],
  ['of somebody whom an admin has removed', () => [removes(1, ben)], { maker: ben }],
])('nobody comes in with an invite %s', (_what, before, terms) => {
  const { maker, ...invite } = inviteBy(ada, terms);
  const made = act(1, INVITE, encodeInvite({ ...invite, mark: new Uint8Array(8) }));
  const roster = rosterWith(admits(1, ben), made, ...before({ ...invite, maker }));
  roster.noteFinal(admits(1, cleo, { ...invite, maker }));
  expect(roster.isMember(cleo)).toBe(false);
});

test('nobody comes in with an invite that its maker has not signed, or without its link', () => {
  for (const wrong of [1, 2]) {
    let asked = 0;
    const roster = new Roster(ada, { isProven: () => true, verify: () => ++asked !== wrong });
    roster.noteFinal(admits(1, ben));
    expect(roster.isMember(ben)).toBe(false);
  }
});

test('only admins remove people, and a removed member has no say any more', () => {
  const roster = rosterWith(admits(1, ben), admits(1, cleo), removes(2, cleo));
  expect(roster.isMember(cleo)).toBe(true);
  roster.noteFinal(act(1, APPOINTMENT, encodeAppointment({ who: ben, isAdmin: true })));
  const [byBen, byAda] = [removes(2, ada), removes(1, ben)];
  // Both remove each other at the same moment, and this peer hears of one first. The order decides.
  roster.noteWaiting(byAda);
  expect([roster.isMember(ada), roster.isMember(ben)]).toEqual([true, false]);
  roster.noteFinal(byBen);
  roster.noteFinal(byAda);
  expect([roster.isMember(ada), roster.isMember(ben)]).toEqual([false, true]);
  expect([...roster.admins]).toEqual([ben]);
  roster.noteFinal(admits(2, ada));
  expect(roster.isMember(ada)).toBe(false);
});

test('everybody can be traced back to the founder, also through somebody who was removed', () => {
  const roster = rosterWith(admits(1, ben), admits(2, cleo), removes(1, ben));
  expect(roster.wayOf(cleo)?.map(({ who }) => who)).toEqual([ben, cleo]);
  expect([roster.wayOf(ada), roster.wayOf(eve)]).toEqual([[], null]);
});

test('the signatures of many who came while nobody could decide are checked once or twice each', () => {
  let checks = 0;
  const verify = (): boolean => ++checks > 0;
  const roster = new Roster(ada, { isProven: () => true, verify });
  const invite = inviteBy(ada);
  const newcomers = Array.from({ length: 100 }, (_, i) => i.toString(16).padStart(64, 'e'));
  const admissions = newcomers.map((who) => admits(1, who, invite));
  for (const each of admissions) roster.noteWaiting(each);
  for (const each of admissions) {
    roster.noteFinal(each);
    // A peer looks who is removed after each turn.
    expect(roster.removed.size).toBe(0);
  }
  expect(newcomers.every((who) => roster.isFinalMember(who))).toBe(true);
  // An admission has two signatures.
  expect(checks).toBeLessThanOrEqual(2 * 2 * admissions.length);
});
