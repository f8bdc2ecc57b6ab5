/** Persons with several devices in the roster, for the cases that the simulation (shared/sim/persons) does not name. */
import { keyOf, messageOf } from '../../protocol/testing/entries.ts';
import { bodyOf, type Intent, inviteBy, verify } from '../../sim/persons/intents.ts';
import { devicePathBetween, isPathTo } from '../device-deletion.ts';
import { Roster } from './roster.ts';
import { expect, test } from 'vitest';

const [ada, ben, phone, tablet, thief] = [1, 2, 3, 4, 5].map(keyOf);
let last = 1;

function by(author: string, intent: Intent) {
  const seq = ++last;
  return { ...messageOf(seq, 1), author, seq, body: bodyOf(author, intent) };
}

const invite = (maker: string, kind: 'link' | 'recovery' | null) =>
  inviteBy(maker, keyOf(100 + ++last), kind);
const admits = (author: string, who: string, used, forgery = null) =>
  by(author, { kind: 'admit', invite: used, who, forgery });
const links = (maker: string, who: string) => admits(maker, who, invite(maker, 'link'));
const retires = (author: string, who: string) => by(author, { kind: 'retire', who });

/** Ada has founded the group, and has invited Ben. */
function rosterWith(records, forks = []) {
  const roster = new Roster(ada, { hasValidSignature: () => true, verify }, forks);
  let seq = 1;
  for (const record of [admits(ada, ben, invite(ada, null)), ...records])
    roster.applyFinal({ ...record, seq: ++seq });
  return roster;
}

test('a removal takes a device that is linked at that moment, in every order, final or pending', () => {
  const [removal, link] = [
    by(ada, { kind: 'remove', who: ben }),
    admits(ada, phone, invite(ben, 'link')),
  ];
  for (const order of [
    [removal, link],
    [link, removal],
  ]) {
    for (const finals of [0, 1, 2]) {
      const roster = rosterWith(order.slice(0, finals));
      for (const record of order.slice(finals)) roster.applyPending(record);
      expect([roster.isAuthorised(ben), roster.isAuthorised(phone)]).toEqual([false, false]);
    }
  }
});

test('of two devices that retire each other the first in the log stays, also where the other was pending first', () => {
  const [first, second] = [retires(ben, phone), retires(phone, ben)];
  const roster = rosterWith([links(ben, phone)]);
  roster.applyPending(second);
  expect(roster.unretiredDevicesOf(ben)).toEqual([phone]);
  expect(roster.applyFinalElsewhere(first)).toBe(true);
  expect(roster.unretiredDevicesOf(ben)).toEqual([ben]);
  for (const record of [first, second]) roster.applyFinal(record);
  expect(roster.unretiredDevicesOf(ben)).toEqual([ben]);
});

test('an admitter can not claim a device, and a device that two people have invited belongs to the first', () => {
  const roster = rosterWith([
    admits(ben, phone, invite(ben, 'link'), 'no-consent'),
    admits(ben, tablet, invite(ada, null), 'upgraded'),
    admits(ben, phone, invite(ada, 'link')),
    links(ben, phone),
  ]);
  expect([
    roster.unretiredDevicesOf(ada),
    roster.unretiredDevicesOf(ben),
    roster.isAuthorised(tablet),
  ]).toEqual([[ada, phone], [ben], false]);
});

test('a retirement ends the invites by and for a device, but not its recorded recovery invite, which a removal ends', () => {
  const [forPhone, plain, link, file, late] = [
    invite(ben, 'link'),
    invite(phone, null),
    invite(phone, 'link'),
    invite(phone, 'recovery'),
    invite(phone, 'recovery'),
  ];
  const offers = [plain, link, file].map((one) => by(phone, { kind: 'invite', invite: one }));
  const roster = rosterWith([
    admits(ben, phone, forPhone),
    ...offers,
    retires(ben, phone),
    by(phone, { kind: 'invite', invite: late }),
  ]);
  const problems = () =>
    [forPhone, plain, link, late, file].map((one) =>
      roster.unverifiedAdmissionProblem({ invite: one, joiner: thief }, 0),
    );
  expect(problems()).toEqual(['revoked', 'revoked', 'revoked', 'revoked', null]);
  roster.applyPending(by(ada, { kind: 'remove', who: ben }));
  expect(new Set(problems())).toEqual(new Set(['inviter-removed']));
});

test('no member takes over a recovery invite, or reopens one that was revoked', () => {
  const file = invite(ada, 'recovery');
  const roster = rosterWith([
    by(ada, { kind: 'invite', invite: file }),
    by(ada, { kind: 'revoke', invite: file }),
    by(ben, { kind: 'invite', invite: inviteBy(ben, file.key, null) }),
  ]);
  expect(roster.invites.get(file.key)).toMatchObject({ maker: ada, isRevoked: true });
});

test('a fork by a linked device makes its person an interim admin, until any device of an admin follows', () => {
  const roster = rosterWith([links(ben, phone), links(ada, tablet)], [{ by: phone, from: 10 }]);
  roster.applyVoters(10, [phone]);
  expect(roster.admins).toEqual(new Set([ada, tablet, ben, phone]));
  roster.applyVoters(11, [phone, tablet]);
  expect(roster.admins).toEqual(new Set([ada, tablet]));
});

test('the path of a deletion joins two devices through their common ancestor, and not through a shared descendant', () => {
  const roster = rosterWith([links(ben, phone), links(ben, tablet)]);
  const path = devicePathBetween(roster.admissionChainOf(phone), roster.admissionChainOf(tablet));
  expect(path.map(({ joiner }) => joiner)).toEqual([phone, tablet]);
  expect([tablet, ben, ada].map((author) => isPathTo({ by: phone, path }, author))).toEqual([
    true,
    true,
    false,
  ]);
  const claimed = { invite: invite(ada, 'link'), joiner: phone };
  expect(isPathTo({ by: ada, path: [...path, claimed] }, ben)).toBe(false);
});
