/** For whom the host vouches. The replica is a fake whose only voter, an admin, has left. */
import { expect, test } from 'vitest';
import { shortKeyOf } from '../../../../shared/short-key.ts';
import { createIdentity } from '../../keys/identity.ts';
import { SILENT, temporaryFolder } from '../../testing/peers.ts';
import { CheckpointTrust } from './checkpoint-trust.ts';
import { MailStore } from '../mail-store.ts';

const [voter, admin, member, server] = Array.from({ length: 4 }, () => createIdentity().publicKey);

async function phone(folder = temporaryFolder()) {
  const [admins, departed, excluded] = [new Set([voter, admin]), new Set([voter]), new Set()];
  const mailStore = await MailStore.load(folder, new Uint8Array(16), SILENT);
  const status = () => ({ members: [{ key: voter, voter: true }], voterSets: [[1]] });
  const trust = new CheckpointTrust({
    directories: { handovers: { by: () => null } },
    group: { roster: { departed, excluded, mayChooseServers: (key) => admins.has(key) } },
    runner: {
      replica: { status, trustsCheckpointBy: () => false },
      wasEverVoter: (key) => key === voter,
    },
    mailStore,
  });
  const forwardedBy = (key: string, to = [server]) => {
    const recipients = to.map(shortKeyOf);
    trust.trackLetter({
      sender: { key },
      checkpoints: [{ by: server }],
      recipients,
      welcome: null,
    });
    return mailStore.save();
  };
  const believed = () =>
    [voter, admin, member, server].filter((by) => trust.beliefIn({ by }, false) !== 'none');
  return { admins, believed, departed, excluded, folder, forwardedBy };
}

test('an admin’s word for a signer counts, also after a restart, and a member’s does not', async () => {
  const { believed, folder, forwardedBy } = await phone();
  await forwardedBy(member);
  expect(believed()).toEqual([admin]);
  await forwardedBy(admin);
  expect((await phone(folder)).believed()).toEqual([admin, server]);
});

test.each([
  ['the admin is dismissed', ({ admins }) => admins.delete(admin), []],
  ['the old voter returns', ({ departed }) => departed.clear(), []],
  ['the signer is removed', ({ excluded }) => excluded.add(server), [admin]],
  ['the signer leaves', ({ departed }) => departed.add(server), [admin]],
  [
    'the admin no longer writes to the signer',
    ({ forwardedBy }) => forwardedBy(admin, []),
    [admin],
  ],
])('that word lapses when %s', async (_, change, left) => {
  const one = await phone();
  await one.forwardedBy(admin);
  await change(one);
  expect(one.believed()).toEqual(left);
});
