/** An admin replaces all relays while others are away. */
import type { Peer } from '../../assembly/peer.ts';
import { linkOf, until, valueOf } from '../../testing/peers.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  pendingTexts,
  quit,
  requestToJoin,
  urlsOf,
  World,
} from './testing/world.ts';
import { expect, test } from 'vitest';

const relaysAt = (peer: Peer): string[] => urlsOf(peer.status().mailbox?.relays);

async function replaceRelays(world: World, admin: Peer): Promise<void> {
  valueOf(await admin.mailbox.servers.chooseRelays({ relays: urlsOf(world.spares) }));
  await quit(admin);
}

function untilRead(peer: Peer, text: string): Promise<void> {
  return until(async () => {
    await peer.mailbox.flush();
    expect([...(await finalTexts(peer)), ...pendingTexts(peer)]).toContain(text);
  });
}

/** Writes a text, and quits once the writer reports it as left for an absent member. */
async function postText(peer: Peer, text: string): Promise<void> {
  const id = valueOf(await peer.messages.sendText({ text }));
  await until(async () => {
    await peer.mailbox.flush();
    const delivery = peer.mailbox.deliveries().find(({ message }) => message === id);
    expect(delivery?.leftFor.length).toBeGreaterThan(0);
  });
  await quit(peer);
}

test.each(['pending', 'final'])(
  'a text reaches a member who has missed a %s choice, whose receipt then ends the overlap',
  async (state) => {
    const world = await World.create(2, 2);
    const [ada, ...others] = await (state === 'final' ? world.pairByMail() : world.threeVoters());
    await replaceRelays(world, await ada.startAndRead());
    letPass(15 * DAY_MS);
    await postText(await ada.start(), 'hello');

    for (const person of others) {
      const peer = await person.start();
      await untilRead(peer, 'hello');
      await postText(peer, `from ${person.name}`);
    }
    const peer = await ada.start();
    await untilRead(peer, 'from Ben');
    await until(() => expect(relaysAt(peer)).toEqual(urlsOf(world.spares)));
  },
);

test('a letter on the replaced relays is answered after months, and nothing is posted there until then', async () => {
  const world = await World.create(2, 2);
  const [ada, ben] = await world.pairByMail();
  await replaceRelays(world, await ada.startAndRead());
  letPass(90 * DAY_MS);
  const postedSince = world.watch();
  let peer = await ada.start();
  valueOf(await peer.messages.sendText({ text: 'hello' }));
  await quit(peer);
  expect(postedSince()).toEqual([]);
  expect(peer.mailbox.deliveries().flatMap(({ leftFor }) => leftFor)).toEqual([]);

  await postText(await ben.start(), 'anybody there?');
  peer = await ada.start();
  await untilRead(peer, 'anybody there?');
  await quit(peer);
  await untilRead(await ben.start(), 'hello');
});

test('an open link that names the replaced relays still admits', async () => {
  const world = await World.create(2, 2);
  const [ada, ben] = [world.person(2, 'Ada'), world.person(1, 'Ben')];
  let peer = await ada.startAndRead();
  const inviteLink = await linkOf(peer);
  await replaceRelays(world, peer);
  await requestToJoin(ben, inviteLink);
  peer = await ada.start();
  await until(() => expect(namesAt(peer)).toContain('Ben'));
  await postText(peer, 'welcome');
  await untilRead(await ben.start({ inviteLink }), 'welcome');
});

test('a relay is neither doubled nor replaced by its URL with a final slash', async () => {
  const world = await World.create(1, 1);
  const [own, spare] = urlsOf([...world.relays, ...world.spares]);
  const peer = await world.person(1, 'Ada').startAndRead();
  valueOf(await peer.mailbox.servers.chooseRelays({ relays: [`${own}/`, spare, `${spare}/`] }));
  await until(() => expect(relaysAt(peer)).toContain(spare));
  expect(relaysAt(peer)).toEqual([own, spare]);
});
