/** A phone rings although a relay, the forwarder or the sender's leader fails. */
import { expect, test } from 'vitest';
import { quit } from '../mailbox/scenarios/testing/world.ts';
import { linkOf, until } from '../node/testing/peers.ts';
import { startClub } from './testing/club.ts';
import { subscriptionAt } from './testing/phones.ts';

async function clubOfTwo() {
  const club = await startClub();
  return { ...club, ben: await club.addPhone('Ben'), mia: await club.addPhone('Mia') };
}

test('one relay stalls, and the sender leaves', async () => {
  const { ben, mia, world } = await clubOfTwo();
  const peer = await ben.open();
  await peer.mailbox.flush();
  world.relays[1].faults.stall = true;
  await peer.messages.sendMessage('Cancelled');
  await peer.leave();
  await until(() => expect(mia.rings()).toEqual(['Ben: Cancelled']));
});

test('the forwarder is down, so the laptop rings when it is opened', async () => {
  const { ben, mia, openLaptop } = await clubOfTwo();
  const pushTransport = async (all) => ({
    statuses: all.map(() => 'unreachable'),
    serverTime: null,
  });
  const peer = await ben.open({ pushTransport });
  await peer.messages.sendMessage('Cancelled');
  await quit(peer);
  await openLaptop();
  await until(() => expect(mia.rings()).toEqual(['Ben: Cancelled']));
});

test('a text that was written offline rings a newcomer of whom its writer knew nothing', async () => {
  const { addPhone, asPhone, ben, mia, world } = await clubOfTwo();
  await quit(await ben.open());
  const zoe = await addPhone('Zoe');
  for (const relay of world.relays) relay.disappear();
  const peer = await ben.person.start(asPhone);
  await peer.messages.sendMessage('Cancelled');
  await peer.mailbox.flush();
  for (const relay of world.relays) relay.reappear();
  await until(() =>
    expect([mia.rings(), zoe.rings()]).toEqual([['Ben: Cancelled'], ['Ben: Cancelled']]),
  );
});

test('the writer rings if its leader can’t', async () => {
  const { asPhone, mia, openLaptop, world } = await clubOfTwo();
  const [laptop, cleo] = [await openLaptop({ pushTransport: null }), world.person(7, 'Cleo')];
  const peer = await cleo.start({ ...asPhone, invite: await linkOf(laptop) });
  const { key } = laptop.status().members.find(({ name }) => name === 'Mia');
  await until(() => expect(subscriptionAt(cleo.data, key)).not.toBe(''));
  await peer.messages.sendMessage('Cancelled');
  await until(() => expect(mia.rings()).toEqual(['Cleo: Cancelled']));
});
