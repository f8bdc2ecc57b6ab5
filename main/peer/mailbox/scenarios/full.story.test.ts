/** A mailbox without room for another device. */
import { DEVICES_MAX } from '../../../../shared/mailbox/directory.ts';
import { ADMISSION } from '../../../../shared/record/record-types.ts';
import { createIdentity } from '../../keys/identity.ts';
import { admissionFor, parseInvite } from '../../keys/invite.ts';
import { Outbox } from '../../runtime/outbox.ts';
import { finalAt, openTestPeer, until, valueOf } from '../../testing/peers.ts';
import { DAY_MS, letPass, namesAt, quit, requestToJoin, World } from './testing/world.ts';
import { expect, test, vi } from 'vitest';

/** Ada's group with this many devices. All but hers exist only as admissions. */
async function groupOf(devices: number) {
  const world = await World.create();
  const ada = world.person(9, 'Ada');
  const flush = vi.spyOn(Outbox.prototype, 'flush');
  const peer = await ada.startAndRead();
  const [outbox] = flush.mock.contexts;
  flush.mockRestore();
  const invite = async () => valueOf(await peer.membership.makeInvite({ until: 0, uses: 0 })).link;
  const { bearerInvite } = valueOf(parseInvite(await invite()));
  const others = Array.from({ length: devices - 1 }, () =>
    admissionFor(bearerInvite, createIdentity()),
  );
  await Promise.all(others.map((one) => outbox.sendWithoutEvent(ADMISSION, one)));
  return { ada, inviteLink: await invite(), others, peer, world };
}

test('on a connection a device too many is refused, until a removal makes room', async () => {
  const { inviteLink, others, peer } = await groupOf(DEVICES_MAX);
  const { events } = await openTestPeer(2, { inviteLink, name: 'Mia' });
  await until(() => {
    expect(events.map(({ error }) => error?.code)).toContain('GROUP_FULL');
    expect(peer.status()).toMatchObject({
      mailbox: { isFull: true },
      turnedAway: [{ name: 'Mia', why: 'full' }],
    });
  });
  await finalAt(peer, peer.membership.removeMember({ who: others[0].joiner }));
  await until(() => expect(namesAt(peer)).toContain('Mia'));
});

test('by mail the first of two requests gets the last place, and the second is told why not', async () => {
  const { ada, inviteLink, peer, world } = await groupOf(DEVICES_MAX - 1);
  await quit(peer);
  const zoe = world.person(2, 'Zoe');
  await requestToJoin(world.person(1, 'Mia'), inviteLink);
  letPass(60_000);
  await requestToJoin(zoe, inviteLink);
  const host = await ada.startAndRead();
  await until(() => expect(host.status().turnedAway).toMatchObject([{ name: 'Zoe', why: 'full' }]));
  await until(() => expect(namesAt(host)).toContain('Mia'));
  await quit(host);
  const guest = await zoe.start({ inviteLink });
  await until(() =>
    expect(guest.status().mailbox).toMatchObject({ isRequestRefused: true, isFull: true }),
  );
});

test('one yes for two applicants gives the last place to the first, and the second goes on waiting', async () => {
  const { peer } = await groupOf(DEVICES_MAX - 1);
  const invite = valueOf(await peer.membership.makeInvite({ until: 0, uses: 0, asks: true }));
  const waiting = () => peer.status().applicants ?? [];
  for (const [at, name] of ['Mia', 'Zoe'].entries()) {
    await openTestPeer(at + 1, { inviteLink: invite.link, name });
    await until(() => expect(waiting()).toHaveLength(at + 1));
  }
  const applicants = waiting().map(({ key }) => key);
  expect(await peer.approvals.answerApplicants({ applicants, isAccepted: true })).toMatchObject({
    error: { code: 'GROUP_FULL' },
  });
  await until(() => expect(namesAt(peer)).toContain('Mia'));
  expect(waiting()).toMatchObject([{ name: 'Zoe' }]);
});

test('a device counts as silent after two months, until its next letter', async () => {
  const [ada, ben] = await (await World.create()).pairByMail();
  const silentAtAda = async () => {
    const peer = await ada.startAndRead();
    const { mailbox, members } = peer.status();
    await quit(peer);
    return members.filter(({ key }) => mailbox.silentSince?.[key]).map(({ name }) => name);
  };
  expect(await silentAtAda()).toEqual([]);
  letPass(61 * DAY_MS);
  expect(await silentAtAda()).toEqual(['Ben']);
  const back = await ben.startAndRead();
  await back.messages.sendText({ text: 'back' });
  await quit(back);
  expect(await silentAtAda()).toEqual([]);
});
