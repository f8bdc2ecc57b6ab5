/** When a member answers a join request. */
import { createIdentity } from '../../keys/identity.ts';
import { admissionFor, createInvite, bearerInviteOf } from '../../keys/invite.ts';
import { mailIdentityOf, signedMailKeys } from '../../sealing/mail-identity.ts';
import { rendezvousOf, sealJoinRequest } from './join-request.ts';
import { MailAdmitter } from './mail-admitter.ts';
import { expect, test, vi } from 'vitest';

const [ada, id] = [createIdentity(), new Uint8Array(16)];
const invite = { ...createInvite(ada, { until: 0, uses: 0 }), used: 0, isRevoked: false };

function request() {
  const [guest, { key, tag }] = [createIdentity(), rendezvousOf(id, invite.key)];
  const keys = signedMailKeys(mailIdentityOf(guest), {
    id: 9,
    key: guest.publicKey,
    name: 'Mia',
    address: '',
  });
  const admission = admissionFor(bearerInviteOf(ada, invite), guest);
  const content = sealJoinRequest(
    { admission, keys, isLearner: false, greetings: [], protocol: 5 },
    key,
  );
  return { author: keys.nostr, content, createdAt: Date.now(), tag };
}

test('the last of 25 devices waits for its turn, except with a request that it finds at its start', async () => {
  const onAdmitted = vi.fn();
  const admitter = new MailAdmitter({
    missingRecords: { areRightsUnknown: false },
    runner: { commitIndex: 1, isCaughtUp: true },
    group: {
      protocol: 5,
      knownGroup: { id, roots: { fork: null } },
      admissionControl: { authoriseByMail: () => ({ sentAt: 1 }) },
      roster: {
        admittedDevices: new Map(),
        invites: new Map([[invite.key, invite]]),
        isMakerEntitled: () => true,
        onlyAsks: () => false,
      },
    },
    outbox: { sendWithoutEvent: vi.fn() },
    topology: {
      mailGroup: {
        self: 24,
        devices: Array.from({ length: 25 }, (_, key) => ({ member: { key } })),
      },
    },
    mailStore: { data: { coveredTo: 0 }, trackInvitedTo: () => undefined },
    onAdmitted,
  });
  admitter.tags();
  admitter.receive(request());
  expect(await admitter.admit(false)).toBeNull();
  admitter.receive(request());
  expect(await admitter.admit(false)).not.toBeNull();
  expect(onAdmitted).toHaveBeenCalledOnce();
});
