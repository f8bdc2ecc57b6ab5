/** Messages that disappear, among peers that are never online together. */
import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Peer } from '../../assembly/peer.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import { PHONE, postFile, writeMuch } from './testing/blobs.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  pendingTexts,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';

async function visit(person: Person, work: (peer: Peer) => unknown = () => undefined) {
  const peer = await person.startAndRead();
  await work(peer);
  await quit(peer);
}

const setDays = (days: number) => async (peer: Peer) =>
  valueOf(await peer.expiries.setLifetime({ seconds: days * 86_400 }));
const say = (text: string) => async (peer: Peer) => valueOf(await peer.messages.sendText({ text }));
const reads =
  (...texts: string[]) =>
  (peer: Peer) =>
    until(async () => expect([...(await finalTexts(peer)), ...pendingTexts(peer)]).toEqual(texts));
const warningsOf = ({ events }: Person) =>
  events
    .flatMap((event) => (event.kind === 'error' ? event.error.code : []))
    .filter((code) => code === 'UNDELIVERED');

test.each(['whole', 'as a tombstone'])(
  'a message that comes %s after its expiry blocks no later one, and its author is told once',
  async (how) => {
    const world = await World.create();
    const [ada, ben] = await world.threeVoters();
    await visit(ada, async (peer) => {
      await setDays(1)(peer);
      await say('missed')(peer);
    });
    if (how !== 'whole') for (const relay of world.relays) relay.lose();
    letPass(2 * DAY_MS);
    await visit(ada, say('in time'));
    expect(warningsOf(ada)).toHaveLength(1);
    await visit(ben, async (peer) => {
      await reads('in time')(peer);
      expect(peer.history.pending().filter(({ isDetached }) => isDetached)).toEqual([]);
    });
    await visit(ada);
    letPass(2 * DAY_MS);
    await visit(ada, reads());
    expect(warningsOf(ada)).toEqual([]);
  },
);

test.each([7, -7])(
  'the only voter, with a clock that is %i days ahead, takes nothing from the others',
  async (days) => {
    const world = await World.create();
    const [ada, ben] = await world.pairByMail();
    const cleo = world.person(5, 'Cleo');
    let inviteLink = '';
    await visit(ada, async (peer) => {
      await setDays(1)(peer);
      inviteLink = await linkOf(peer);
    });
    await requestToJoin(cleo, inviteLink);
    await visit(ada, (peer) => until(() => expect(namesAt(peer)).toContain('Cleo')));
    const guest = await cleo.start({ inviteLink });
    await until(() => expect(guest.status().mailbox?.state).toBe('on'));
    await quit(guest);
    await visit(ada);
    await visit(ben, say('for a day'));
    letPass(days * DAY_MS);
    for (const { faults } of world.relays) faults.clockOffsetMs = -days * DAY_MS;
    await visit(ada, (peer) => until(() => expect(peer.status().pendingCount).toBe(0)));
    letPass(-days * DAY_MS);
    for (const { faults } of world.relays) faults.clockOffsetMs = 0;
    // The relays have refused her letters meanwhile.
    await visit(ada);
    for (const person of [cleo, ben])
      await visit(person, (peer) =>
        until(async () => expect(await finalTexts(peer)).toEqual(['for a day'])),
      );
    letPass(DAY_MS);
    for (const person of [cleo, ben]) await visit(person, reads());
  },
);

test('a file leaves the servers at its uploader’s first start after the expiry, also weeks after the upload', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.threeVoters();
  const counts = () => world.servers.map(({ blobs }) => blobs.size);
  await visit(ada, setDays(28));
  await postFile(ada, randomBytes(1_000));
  letPass(20 * DAY_MS);
  await visit(ada);
  expect(counts()).toEqual([1, 1]);
  letPass(20 * DAY_MS);
  await visit(ada, () => until(() => expect(counts()).toEqual([0, 0])));
});

test('a history that waits for a server is sealed anew at an expiry', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(3, 'Ada'), world.person(2, 'Ben')];
  const host = await ada.start();
  await writeMuch(host);
  const inviteLink = await linkOf(host);
  valueOf(await host.expiries.setLifetime({ seconds: 300 }));
  const expiresAt = Date.now() + 300_000;
  await finalAt(host, host.messages.sendText({ text: 'secret' }));
  await quit(host);
  for (const { faults } of world.servers) faults.requestsLeft = 0;
  await requestToJoin(ben, inviteLink, PHONE);
  await ada.start();
  const spooled = () => readdirSync(join(ada.data, 'history-out'));
  await until(() => expect(spooled()).toHaveLength(3));
  const [outdated] = spooled();
  await until(() => expect(spooled()).not.toContain(outdated), expiresAt + 10_000 - Date.now());
});
