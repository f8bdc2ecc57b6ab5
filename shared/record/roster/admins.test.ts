/** Admin rights, including in a group that has forked. */
import { keyOf } from '../../protocol/testing/entries.ts';
import { Admins, ForkHistory } from './admins.ts';
import { expect, test } from 'vitest';

const [founder, ben, cleo, dan] = [1, 2, 3, 4].map(keyOf) as [string, string, string, string];

/** A group forked by Ben at seq 10, and by Cleo at seq 20. */
function goneOnTwice(): { admins: Admins; branches: ForkHistory } {
  const branches = new ForkHistory([
    { from: 10, by: ben },
    { from: 20, by: cleo },
  ]);
  branches.trackVoters(10, [ben]);
  branches.trackVoters(20, [cleo]);
  return { admins: Admins.of([founder], branches), branches };
}

test('the member who forks a group is its interim admin until an admin joins the fork', () => {
  const { admins, branches } = goneOnTwice();
  expect([9, 10, 19].map((seq) => admins.isAdmin(ben, seq))).toEqual([false, true, true]);
  expect([19, 20].map((seq) => admins.isAdmin(cleo, seq))).toEqual([false, true]);
  branches.trackVoters(25, [cleo, ben]);
  expect([...admins.all(24)].toSorted()).toEqual([founder, ben, cleo].toSorted());
  // Ben has been an interim admin since the first fork.
  expect([...admins.all(25)].toSorted()).toEqual([founder, ben].toSorted());
  branches.trackVoters(30, [founder, ben, cleo]);
  expect([...admins.all(30)]).toEqual([founder]);
  // Their earlier decisions stay valid, whenever they are read.
  expect([admins.isAdmin(cleo, 24), admins.isAdmin(ben, 29)]).toEqual([true, true]);
});

test('an interim admin appoints only interim admins, and cannot act against an admin', () => {
  const { admins, branches } = goneOnTwice();
  admins.appoint(ben, dan, 12);
  expect(admins.isAdmin(dan, 12)).toBe(true);
  expect([founder, dan].map((who) => admins.mayRemoveOrDemote(ben, who, 13))).toEqual([
    false,
    true,
  ]);
  branches.trackVoters(15, [ben, dan, founder]);
  expect([...admins.all(15)]).toEqual([founder]);
  expect(admins.mayRemoveOrDemote(founder, ben, 16)).toBe(true);
});

test('an admin who forks the group stays an admin, regardless of who joins the fork', () => {
  const branches = new ForkHistory([{ from: 10, by: ben }]);
  const admins = Admins.of([founder], branches);
  admins.appoint(founder, ben, 5);
  branches.trackVoters(10, [ben]);
  branches.trackVoters(12, [ben, founder]);
  expect([...admins.all(12)].toSorted()).toEqual([founder, ben].toSorted());
  expect(admins.mayRemoveOrDemote(ben, founder, 12)).toBe(true);
  // A member who was dismissed before forking the group is only an interim admin.
  const again = Admins.of([founder], branches);
  again.dismiss(ben, 5);
  expect([again.isAdmin(ben, 9), again.isAdmin(ben, 11)]).toEqual([false, true]);
});
