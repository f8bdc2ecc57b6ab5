/** Guests and phones while no computer is on: their place in line, and who rings whom. */
import { expect, test } from 'vitest';
import { sleep } from '../../util/clock.ts';
import { earlyStore, finalTexts, namesAt, quit } from '../mailbox/scenarios/testing/world.ts';
import { until, valueOf } from '../testing/peers.ts';
import { startClub } from './testing/club.ts';
import { ringsAt, subscriptionOf } from './testing/phones.ts';

/** Asks to join, greets with the last of `earlyMessages`, and is closed. */
async function greet(guest, options, earlyMessages, target?) {
  const peer = await guest.start({ ...options, earlyMessages });
  if (target !== undefined) await peer.ownSubscription.publish(subscriptionOf(target));
  await until(async () => {
    await peer.mailbox.flush();
    expect(earlyMessages.read().at(-1)).toMatchObject({ isPosted: true });
  });
  await peer.stop();
}

test('a guest who posts its request again keeps its place, and greetings keep the order in which they were written', async () => {
  const { asPhone, openLaptop, world } = await startClub();
  const guests = ['Ben', 'Cleo', 'Mia'].map((name, at) => ({
    person: world.person(3 - at, name),
    messages: earlyStore(`Hello from ${name}`),
  }));
  for (const { messages, person } of guests) {
    await greet(person, asPhone, messages);
    await sleep(5_000);
  }
  const [{ messages, person: ben }] = guests;
  messages.write([...messages.read(), { kind: 'queued', text: 'Anybody here?' }]);
  await greet(ben, asPhone, messages);

  const ada = await openLaptop();
  await until(async () =>
    expect(await finalTexts(ada)).toEqual([
      'Hello from Ben',
      'Hello from Cleo',
      'Hello from Mia',
      'Anybody here?',
    ]),
  );
  const admitted = ada.status().members.toSorted((a, b) => a.joinSeq - b.joinSeq);
  expect(admitted.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cleo', 'Mia']);
});

test('three phones ring each other once, and the laptop later rings only for its own text', async () => {
  const { addPhone, asPhone, forwarder, openLaptop, service, world } = await startClub();
  const [ben, cleo] = [await addPhone('Ben'), await addPhone('Cleo')];
  for (const phone of [ben, cleo]) await quit(await phone.open());
  await quit(await openLaptop());
  const target = await service.newTarget();
  const rings = () => [ben.rings(), cleo.rings(), ringsAt(service, target)];
  const [waiting, isIn] = ['Somebody is waiting', 'You are in!'];

  // Mia never opens her page again. Ben's phone lets her in.
  await greet(world.person(9, 'Mia'), asPhone, earlyStore('Hello'), target);
  await until(() => expect(rings()).toEqual([[waiting], [waiting], []]));
  let peer = await ben.open({}, 4);
  await until(() => expect(rings()).toEqual([[waiting], [waiting, 'Mia: Hello'], [isIn]]));
  valueOf(await peer.messages.sendText({ text: 'Who brings bread, @Cleo?' }));
  await quit(peer);
  peer = await cleo.open({}, 4);
  valueOf(await peer.messages.sendText({ text: 'I do, @Mia.' }));
  await quit(peer);

  const { requests } = forwarder;
  peer = await openLaptop();
  await until(() => expect(namesAt(peer)).toHaveLength(4));
  expect(peer.status().mailbox.phonesNeedComputer).toBeUndefined();
  valueOf(await peer.messages.sendText({ text: '@all cancelled' }));
  await quit(peer);
  const question = 'Ben: Who brings bread, @Cleo?';
  const [answer, last] = ['Cleo: I do, @Mia.', 'Ada: @all cancelled'];
  await until(() =>
    expect(rings()).toEqual([
      [waiting, answer, last],
      [waiting, 'Mia: Hello', question, last],
      [isIn, question, answer, last],
    ]),
  );
  expect(forwarder.requests).toBe(requests);
});
