/** A phone rings although a relay, the forwarder or the sender's leader fails, or no member is on. */
import { HOUR_MS } from '../../../shared/util/durations.ts';
import { sleep } from '../../util/clock.ts';
import { parseInvite } from '../keys/invite.ts';
import { joinPushTagOf } from '../mailbox/guests/sealed-join-pushes.ts';
import {
  DAY_MS,
  earlyStore,
  finalTexts,
  letPass,
  namesAt,
  quit,
  requestToJoin,
} from '../mailbox/scenarios/testing/world.ts';
import { mailOnlyTransport } from '../../../web/peer/worker/mail-only-transport.ts';
import { linkOf, until, valueOf } from '../testing/peers.ts';
import { startClub } from './testing/club.ts';
import { ringsAt, subscriptionAt, subscriptionOf } from './testing/phones.ts';
import { expect, test, vi } from 'vitest';

async function clubOfTwo() {
  const club = await startClub();
  return { ...club, ben: await club.addPhone('Ben'), mia: await club.addPhone('Mia') };
}

test('one relay stalls, and the sender leaves', async () => {
  const { ben, mia, world } = await clubOfTwo();
  const peer = await ben.open();
  await peer.mailbox.flush();
  world.relays[1].faults.stall = true;
  await peer.messages.sendText({ text: 'Cancelled' });
  await peer.stop();
  await until(() => expect(mia.rings()).toEqual(['Ben: Cancelled']));
});

test('the forwarder is down, so the laptop rings when it is opened', async () => {
  const { ben, mia, openLaptop } = await clubOfTwo();
  const pushTransport = async (all) => ({
    statuses: all.map(() => 'unreachable'),
    serverTime: null,
  });
  const peer = await ben.open({ pushTransport });
  await peer.messages.sendText({ text: 'Cancelled' });
  await quit(peer);
  await openLaptop();
  await until(() => expect(mia.rings()).toEqual(['Ben: Cancelled']));
});

test.for([
  ['its push is still held', 0],
  ['its push has failed for good, and the letter that says so is held', 2],
])('a page that is killed while %s rings at its next start', async ([, failures]) => {
  const { ben, mia, world } = await clubOfTwo();
  let posts = 0;
  const pushTransport = async (all) => {
    if (++posts > failures) return new Promise(() => {});
    if (posts === failures) for (const relay of world.relays) relay.disappear();
    return { statuses: all.map(() => 'unreachable'), serverTime: null };
  };
  const peer = await ben.open({ pushTransport });
  await peer.messages.sendText({ text: 'Cancelled' });
  await sleep(20_000);
  expect([posts, mia.rings()]).toEqual([Math.max(1, failures), []]);
  await peer.close();
  for (const relay of world.relays) relay.reappear();
  await ben.open();
  await sleep(60_000);
  expect(mia.rings()).toEqual(['Ben: Cancelled']);
});

test('a text that was written offline rings a newcomer of whom its writer knew nothing', async () => {
  const { addPhone, asPhone, ben, mia, world } = await clubOfTwo();
  await quit(await ben.open());
  const zoe = await addPhone('Zoe');
  for (const relay of world.relays) relay.disappear();
  const peer = await ben.person.start(asPhone);
  await peer.messages.sendText({ text: 'Cancelled' });
  await peer.mailbox.flush();
  for (const relay of world.relays) relay.reappear();
  await until(() =>
    expect([mia.rings(), zoe.rings()]).toEqual([['Ben: Cancelled'], ['Ben: Cancelled']]),
  );
});

test('the writer rings if its leader can’t', async () => {
  const { asPhone, mia, openLaptop, world } = await clubOfTwo();
  const [laptop, cleo] = [await openLaptop({ pushTransport: null }), world.person(7, 'Cleo')];
  const peer = await cleo.start({ ...asPhone, inviteLink: await linkOf(laptop) });
  const { key } = laptop.status().members.find(({ name }) => name === 'Mia');
  await until(() => expect(subscriptionAt(cleo.data, key)).not.toBe(''));
  await peer.messages.sendText({ text: 'Cancelled' });
  await until(() => expect(mia.rings()).toEqual(['Cleo: Cancelled']));
});

test('a newcomer who has been in the group is not told afterwards that they are in', async () => {
  const { askToJoin, asPhone, openLaptop, service } = await startClub();
  const { person: zoe, target } = await askToJoin('Zoe');
  service.status = 503;
  const laptop = await openLaptop();
  await until(() => expect(service.statuses).toContain(503));
  const phone = await zoe.startAndRead({ ...asPhone, createTransport: mailOnlyTransport });
  await until(() => expect(namesAt(phone)).toHaveLength(2));
  await phone.messages.sendText({ text: 'Here I am' });
  await quit(phone);
  await until(async () => expect(await finalTexts(laptop)).toEqual(['Here I am']));
  service.status = 201;
  // A peer that quits tries its failed pushes once more.
  await quit(laptop);
  expect(ringsAt(service, target)).toEqual([]);
});

test('the end of a burst rings as its writer’s page is hidden, before any timer', async () => {
  const { ben, mia } = await clubOfTwo();
  const peer = await ben.open();
  for (const text of ['One', 'Cancelled']) {
    const message = valueOf(await peer.messages.sendText({ text }));
    await until(() => {
      expect(peer.mailbox.deliveries().at(-1)).toMatchObject({ message, leftFor: { length: 2 } });
      expect(mia.rings()).toEqual(['Ben: One']);
    });
  }
  peer.mailbox.setHidden(true);
  await peer.close();
  await until(() => expect(mia.rings()).toEqual(['Ben: One', 'Ben: Cancelled']));
});

/** Mia's open page has an endpoint of Apple's, so Ben's pushes end in memory. */
async function withIphone(options = {}) {
  const { ben, mia } = await clubOfTwo();
  const iphone = await mia.open({ createTransport: mailOnlyTransport });
  const { key } = iphone.status();
  const endpoint = 'https://web.push.apple.com/mia';
  await iphone.ownSubscription.publish(subscriptionOf({ ...mia.target, endpoint }));
  const pushTransport = vi.fn(async () => ({ statuses: [201], serverTime: null }));
  const peer = await ben.open({ createTransport: mailOnlyTransport, pushTransport, ...options });
  await until(() => expect(subscriptionAt(ben.person.data, key)).toContain(endpoint));
  return { iphone, key, peer, pushTransport };
}

test('an open iPhone does not ring, and one just closed does as the writer’s page is hidden', async () => {
  const { iphone, key, peer, pushTransport } = await withIphone();
  const mention = async (delivery) => {
    const message = valueOf(await peer.messages.sendText({ text: '@Mia' }));
    await until(() =>
      expect(peer.mailbox.deliveries().at(-1)).toMatchObject({ message, ...delivery }),
    );
  };
  // By the third, the usual pause between receipts is longer than a push waits.
  for (let count = 0; count < 3; count++) await mention({ deliveredTo: [key] });
  await iphone.stop();
  await mention({ leftFor: { length: 2 } });
  expect(pushTransport).not.toHaveBeenCalled();
  peer.mailbox.setHidden(true);
  await peer.close();
  await until(() => expect(pushTransport).toHaveBeenCalledOnce());
});

test('a tab that may end abruptly waits for no iPhone’s receipt', async () => {
  const { peer, pushTransport } = await withIphone({ mayEndAbruptly: true });
  await peer.messages.sendText({ text: 'Cancelled' });
  await until(() => expect(pushTransport).toHaveBeenCalledOnce());
});

test('a request that nobody answers rings the inviter’s phone once, and her opening admits', async () => {
  const { addPhone, asPhone, world } = await startClub();
  const ben = await addPhone('Ben');
  const inviter = await ben.open();
  const { key, link: inviteLink } = valueOf(
    await inviter.membership.makeInvite({ until: 0, uses: 0 }),
  );
  await quit(inviter);

  const mia = world.person(9, 'Mia');
  const ask = async () => {
    const guest = await mia.startAndRead({ ...asPhone, inviteLink });
    await until(() => {
      guest.mailbox.setHidden(true);
      expect(ben.rings()).toEqual(['Somebody is waiting']);
    });
    await until(() => expect(guest.status().mailbox.notified).toEqual(['Ben']));
    await guest.stop();
  };
  await ask();
  await ask();
  const back = await ben.open({}, 3);
  expect(ben.rings()).toEqual(['Somebody is waiting']);

  // The page replaces its subscription for each of these.
  expect(back.ownSubscription.revokedInvites()).toEqual([]);
  valueOf(await back.membership.revokeInvite({ inviteKey: key }));
  await until(() => expect(back.ownSubscription.revokedInvites()).toEqual([key]));
});

test('for an inviter without a phone, a member who wants every notification is rung, and admits', async () => {
  const { addPhone, asPhone, openLaptop, world } = await startClub();
  const [cleo, ben] = [await addPhone('Cleo', { level: 'calls' }), await addPhone('Ben')];
  const guest = await world.person(9, 'Mia').startAndRead(asPhone);
  await until(() => {
    guest.mailbox.setHidden(true);
    expect(ben.rings()).toEqual(['Somebody is waiting']);
  });
  await guest.stop();
  const admitter = await ben.open({}, 4);
  expect(cleo.rings()).toEqual([]);

  const { key } = valueOf(parseInvite(asPhone.inviteLink)).bearerInvite.invite;
  valueOf(await (await openLaptop()).membership.revokeInvite({ inviteKey: key }));
  await until(() => expect(admitter.ownSubscription.revokedInvites()).toEqual([key]));
});

test('a join request’s subscription is kept only while an invite with an expiry is open', async () => {
  const { openLaptop, world } = await startClub();
  const laptop = await openLaptop();
  const terms = [
    { until: Date.now() + DAY_MS, uses: 0 },
    { until: Date.now() + DAY_MS, uses: 1 },
    { until: 0, uses: 0 },
  ];
  const guests = [];
  for (const [at, one] of terms.entries()) {
    const { link: inviteLink } = valueOf(await laptop.membership.makeInvite(one));
    guests.push(await world.person(at + 1, `Guest ${at}`).start({ inviteLink, learner: true }));
  }
  const due = () => [laptop, ...guests].map((peer) => peer.ownSubscription.isJoinSubscriptionDue());
  await until(() => expect(due()).toEqual([false, false, true, true]));
  letPass(2 * DAY_MS);
  expect(due()).toEqual([false, true, true, true]);
});

test('a request rings three members at most, and the guest learns no name of theirs', async () => {
  const { addPhone, asPhone, world } = await startClub();
  const phones = new Map();
  for (const name of ['Ben', 'Cleo', 'Dev', 'Eve']) phones.set(name, await addPhone(name));
  const guest = await world.person(9, 'Mia').startAndRead(asPhone);
  await until(() => {
    guest.mailbox.setHidden(true);
    expect(guest.status().mailbox.notified).toHaveLength(3);
  });
  const rung = [...phones.keys()].filter((name) => phones.get(name).rings().length > 0);
  expect([rung.length, guest.status().mailbox.notified]).toEqual([3, ['', '', '']]);
});

test('a used-up invite rings nobody', async () => {
  const { addPhone, asPhone, world } = await startClub();
  const ben = await addPhone('Ben');
  const inviter = await ben.open();
  const { link: invite } = valueOf(await inviter.membership.makeInvite({ until: 0, uses: 1 }));
  await quit(inviter);
  const asGuest = { ...asPhone, inviteLink: invite };
  await requestToJoin(world.person(8, 'Mia'), invite, { ...asGuest, pushTransport: null });
  const tag = joinPushTagOf(valueOf(parseInvite(invite)).bearerInvite);
  const previews = () =>
    world.relays.flatMap(({ events }) => events.filter(({ tags }) => tags.flat().includes(tag)));
  const copies = previews().length;
  const admitter = await ben.open({}, 3);
  await until(() => expect(previews().length).toBeGreaterThanOrEqual(copies + 2));
  await quit(admitter);
  const late = await world.person(9, 'Zoe').startAndRead(asGuest);
  await until(() => expect(late.status().mailbox?.isRequestPosted).toBe(true));
  await late.stop();
  expect(ben.rings()).toEqual([]);
});

test('waiting guests ring each other once for a greeting, unless they want only mentions', async () => {
  const { asPhone, service, world } = await startClub();
  const wait = async (id, name, choices = {}) => {
    const target = await service.newTarget();
    const peer = await world.person(id, name).start(asPhone);
    await peer.ownSubscription.publish(subscriptionOf(target, choices));
    await until(() => expect(peer.status().mailbox?.isRequestPosted).toBe(true));
    await peer.stop();
    return () => ringsAt(service, target);
  };
  const [ben, cleo] = [await wait(1, 'Ben'), await wait(2, 'Cleo', { level: 'calls' })];
  const mia = await world
    .person(3, 'Mia')
    .start({ ...asPhone, earlyMessages: earlyStore('Hello') });
  await until(() => expect(ben()).toEqual(['Mia (guest): Hello']));
  await mia.ownSubscription.publish(subscriptionOf(await service.newTarget()));
  await mia.mailbox.flush();
  await mia.stop();
  expect([ben(), cleo()]).toEqual([['Mia (guest): Hello'], []]);
});

test('guests who come in the same hour ring a member once, also if they come back', async () => {
  const { addPhone, asPhone, world } = await startClub();
  const ben = await addPhone('Ben');
  const guests = [8, 9, 10].map((id) => world.person(id, `Guest ${id}`));
  const arrive = async (index, others = index) => {
    const guest = await guests[index].start({ ...asPhone, earlyMessages: earlyStore('Hi') });
    await until(() => expect(guest.status().mailbox?.otherGreetings ?? []).toHaveLength(others));
    await until(() => expect(guest.status().mailbox?.isRequestPosted).toBe(true));
    await guest.stop();
  };
  await arrive(0);
  await until(() => expect(ben.rings()).toEqual(['Somebody is waiting']));
  letPass(2_000);
  await arrive(1);
  expect(ben.rings()).toEqual(['Somebody is waiting']);
  letPass(HOUR_MS);
  await arrive(1);
  expect(ben.rings()).toEqual(['Somebody is waiting']);
  await arrive(2);
  await until(() => expect(ben.rings()).toHaveLength(2));
  letPass(12 * HOUR_MS);
  await arrive(1, 2);
  await until(() => expect(ben.rings()).toHaveLength(3));
});

test('a guest rings if the one before her was killed before its ring', async () => {
  const { addPhone, asPhone, world } = await startClub();
  const ben = await addPhone('Ben');
  const eva = await world.person(8, 'Eva').start({ ...asPhone, earlyMessages: earlyStore('Hi') });
  await until(() => expect(eva.status().mailbox?.isRequestPosted).toBe(true));
  await eva.close();
  letPass(2_000);
  const zoe = await world.person(9, 'Zoe').start(asPhone);
  await until(() => expect(zoe.status().mailbox?.otherGreetings).toHaveLength(1));
  expect(ben.rings()).toEqual([]);
  await zoe.stop();
  await until(() => expect(ben.rings()).toEqual(['Somebody is waiting']));
});

test('guests who leave at once ring a member once', async () => {
  const { addPhone, asPhone, world } = await startClub();
  const ben = await addPhone('Ben');
  for (const id of [8, 9, 10]) {
    const guest = await world.person(id, `Guest ${id}`).start(asPhone);
    guest.mailbox.setHidden(true);
    await until(() => expect(guest.status().mailbox?.isRequestPosted).toBe(true));
    await guest.stop();
    await until(() => expect(ben.rings()).not.toEqual([]));
  }
  expect(ben.rings()).toEqual(['Somebody is waiting']);
});
