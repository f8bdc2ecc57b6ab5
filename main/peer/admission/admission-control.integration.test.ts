import { messageOf } from '../../../shared/protocol/testing/entries.ts';
import { EPOCH_ZERO, type Message } from '../../../shared/protocol/types.ts';
import type { Admission } from '../../../shared/record/membership.ts';
import { ADMISSION, REVOCATION } from '../../../shared/record/record-types.ts';
import { Roster } from '../../../shared/record/roster/roster.ts';
import { unsignedWith } from '../../../shared/record/testing/unsigned.ts';
import { encodeRoots } from '../keys/group-id.ts';
import { createIdentity, type Identity, verifySignature } from '../keys/identity.ts';
import {
  createInvite,
  type BearerInvite,
  bearerInviteOf,
  admissionFromBearerInvite,
} from '../keys/invite.ts';
import { founder, testGroup, ticketBy } from '../keys/testing/groups.ts';
import { encodeCredentials } from '../network/connection/credentials.ts';
import type { Refusal } from '../network/connections.ts';
import { AdmissionControl } from './admission-control.ts';
import { ForkEvidence } from './fork-evidence.ts';
import { expect, test, vi } from 'vitest';

/** The owner's callbacks, which a test may override. */
interface Situation {
  hasQuorum: boolean;
  isCatchingUp: boolean;
}

function admissionControlIn(now: Situation, deps = {}): AdmissionControl & { roster: Roster } {
  const roster = new Roster(founder.publicKey, {
    hasValidSignature: () => true,
    verify: verifySignature,
  });
  const control = new AdmissionControl(testGroup, {
    roster,
    areRightsUnknown: () => false,
    mayHideRevokedInvite: () => false,
    commitIndex: () => 1,
    hasQuorum: () => now.hasQuorum,
    isCatchingUp: () => now.isCatchingUp,
    wouldBeRefused: () => false,
    writeRecord: () => Promise.resolve(false),
    isMailboxFull: () => false,
    onTurnedAway: () => undefined,
    ...deps,
  });
  return Object.assign(control, { roster });
}

/** Authorises a peer that claims to have been admitted with this invite. */
async function authoriseNewPeer(
  control: AdmissionControl,
  { bearerInvite, seq = 0, voucher, remoteGroupId = testGroup.id }: Claim,
): Promise<{ readonly admission: Admission; readonly refusal: Refusal | null }> {
  const key = createIdentity().publicKey;
  const admission = admissionFromBearerInvite(bearerInvite, key);
  const { id: group, roots } = testGroup;
  const message = voucher?.(admission);
  const credentials = {
    ...({ kind: 'member', roots, seq, inviteChain: [admission] } as const),
    ...(message && { voucher: message }),
  };
  const peer = { id: 2, key, nonce: 1, name: '', address: '', promised: EPOCH_ZERO };
  const refusal = await control.authorise({
    peer,
    credentials,
    knock: group,
    groupId: group,
    remoteGroupId,
  });
  return { admission, refusal };
}

interface Claim {
  readonly seq?: number;
  readonly bearerInvite: BearerInvite;
  /** The admission record by the admitting member. */
  readonly voucher?: (admission: Admission) => Message;
  readonly remoteGroupId?: Uint8Array;
}

/** The founder's admission record with this timestamp. */
function admissionRecordOf(admission: Admission, sentAt: number): Message {
  const body = unsignedWith(ADMISSION, admission);
  return { ...messageOf(2, 1), author: founder.publicKey, sentAt, body };
}

const expiredTicket = bearerInviteOf(founder, createInvite(founder, { until: 1_000, uses: 0 }));

test('without a quorum an unconfirmed admission is judged by its invite, until the log could have confirmed it', async () => {
  const now = { hasQuorum: false, isCatchingUp: false };
  const control = admissionControlIn(now);
  const [honest, late] = [
    await authoriseNewPeer(control, { bearerInvite: ticketBy(founder) }),
    await authoriseNewPeer(control, { bearerInvite: ticketBy(founder) }),
  ];
  expect([honest.refusal, late.refusal]).toEqual([null, null]);
  expect(control.takeUnconfirmedPeers(0)).toEqual([]);
  now.hasQuorum = true;
  now.isCatchingUp = true;
  expect(control.takeUnconfirmedPeers(60_000)).toEqual([]);
  now.isCatchingUp = false;
  expect(control.takeUnconfirmedPeers(60_000)).toEqual([]);
  // A member delivers the admission record.
  control.roster.applyFinal({ ...admissionRecordOf(honest.admission, 1), seq: 2 });
  expect(control.takeUnconfirmedPeers(70_000)).toEqual([late.admission.joiner]);
  expect(control.takeUnconfirmedPeers(80_000)).toEqual([]);
  // The attacker reconnects under a new key each time.
  now.hasQuorum = false;
  const crowd = await Promise.all(
    Array.from({ length: 300 }, () =>
      authoriseNewPeer(control, { bearerInvite: ticketBy(founder) }),
    ),
  );
  expect(crowd.some(({ refusal }) => refusal?.code === 'WAIT')).toBe(true);
});

test('an expired invite admits only peers with a member’s admission record from before the expiry', async () => {
  const control = admissionControlIn({ hasQuorum: false, isCatchingUp: false });
  const codeOf = async (claim: Claim) =>
    (await authoriseNewPeer(control, claim)).refusal?.code ?? null;
  expect(await codeOf({ bearerInvite: expiredTicket })).toBe('INVITE_EXPIRED');
  expect(
    await codeOf({ bearerInvite: expiredTicket, voucher: (each) => admissionRecordOf(each, 999) }),
  ).toBeNull();
  expect(
    await codeOf({
      bearerInvite: expiredTicket,
      voucher: (each) => admissionRecordOf(each, 1_001),
    }),
  ).toBe('INVITE_EXPIRED');
  const byNobody = (each: Admission): Message => {
    return { ...admissionRecordOf(each, 999), author: createIdentity().publicKey };
  };
  expect(await codeOf({ bearerInvite: expiredTicket, voucher: byNobody })).toBe('INVITE_EXPIRED');
  const ofAnother = (): Message =>
    admissionRecordOf(admissionFromBearerInvite(expiredTicket, createIdentity().publicKey), 999);
  expect(await codeOf({ bearerInvite: expiredTicket, voucher: ofAnother })).toBe('INVITE_EXPIRED');
});

test.each([
  { seq: 1, leads: false, vouchedAt: 999, written: [999] },
  { seq: 9, leads: true, vouchedAt: 999, written: [999] },
  { seq: 9, leads: false, vouchedAt: 999, written: [] },
  { seq: 1, leads: true, vouchedAt: 1_001, written: [] },
  { seq: 1, leads: true, vouchedAt: undefined, written: [] },
])(
  'an admission that a restore has lost is written again: %j',
  async ({ leads, seq, vouchedAt, written }) => {
    const writeRecord = vi.fn().mockResolvedValue(false);
    const control = admissionControlIn(
      { hasQuorum: true, isCatchingUp: false },
      { leads: () => leads, writeRecord },
    );
    const voucher = vouchedAt && ((each) => admissionRecordOf(each, vouchedAt));
    await authoriseNewPeer(control, { bearerInvite: expiredTicket, seq, voucher });
    expect(writeRecord.mock.calls.map((call) => call[2])).toEqual(written);
  },
);

test('a peer from before a fork learns of the fork only if it was admitted', async () => {
  const control = admissionControlIn({ hasQuorum: true, isCatchingUp: false });
  const remoteGroupId = new Uint8Array(16).fill(3);
  const inTime = await authoriseNewPeer(control, {
    bearerInvite: ticketBy(founder),
    remoteGroupId,
  });
  expect(inTime.refusal).toBeNull();
  // Its credentials do not lead into this group.
  expect(control.roster.isAuthorised(inTime.admission.joiner)).toBe(false);
  const stranger = createIdentity();
  const { refusal } = await authoriseNewPeer(control, {
    bearerInvite: ticketBy(stranger),
    remoteGroupId,
  });
  expect(refusal?.code).toBe('NOT_INVITED');
});

test('a fork by an unknown peer is trusted only if its invite chain leads to a member', () => {
  const control = admissionControlIn({ hasQuorum: false, isCatchingUp: false });
  const forks = new ForkEvidence(testGroup, control);
  const { roots } = testGroup;
  const newcomer = createIdentity().publicKey;
  const isPlausible = (bearerInvite: BearerInvite): boolean => {
    const inviteChain = [admissionFromBearerInvite(bearerInvite, newcomer)];
    const shown = encodeCredentials({ kind: 'member', roots, seq: 2, inviteChain });
    return forks.isByMember(newcomer, Buffer.concat([encodeRoots(roots), shown]));
  };
  const bearerInvite = ticketBy(founder);
  expect(isPlausible(bearerInvite)).toBe(true);
  expect(isPlausible(ticketBy(createIdentity()))).toBe(false);
  expect(forks.isByMember(newcomer, encodeRoots(roots))).toBe(false);
  // The invite was revoked after it had been used.
  const other = createIdentity().publicKey;
  control.roster.applyFinal({
    ...admissionRecordOf(admissionFromBearerInvite(bearerInvite, other), 1),
    seq: 2,
  });
  const body = unsignedWith(REVOCATION, { inviteKey: bearerInvite.invite.key });
  control.roster.applyFinal({ ...messageOf(3, 1), author: founder.publicKey, body, seq: 3 });
  expect(isPlausible(bearerInvite)).toBe(false);
});

test('a long invite chain is not verified', async () => {
  const control = admissionControlIn({ hasQuorum: false, isCatchingUp: false });
  const members = [founder, ...Array.from({ length: 17 }, () => createIdentity())];
  const way = members
    .slice(1)
    .map((who, i) => admissionFromBearerInvite(ticketBy(members[i] as Identity), who.publicKey));
  const outcomeOf = async (length: number) => {
    const key = members[length]?.publicKey as string;
    const peer = { id: 2, key, nonce: 1, name: '', address: '', promised: EPOCH_ZERO };
    const { id: group, roots } = testGroup;
    const credentials = {
      kind: 'member',
      roots,
      seq: 0,
      inviteChain: way.slice(0, length),
    } as const;
    return control.authorise({
      peer,
      credentials,
      knock: group,
      groupId: group,
      remoteGroupId: group,
    });
  };
  expect(await outcomeOf(16)).toBeNull();
  expect((await outcomeOf(17))?.code).toBe('WAIT');
});
