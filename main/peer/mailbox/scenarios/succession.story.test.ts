/** Succession among peers that use only the mailbox, where the seeded year can't go: rivals, faulty relays and long histories. */
import { expect, test } from 'vitest';
import { hasUsableRelay } from '../../../../shared/mailbox/availability.ts';
import { APP_FOUNDER_ID } from '../../../../shared/model.ts';
import type { Peer } from '../../assembly/peer.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import { admit, PHONE } from './testing/blobs.ts';
import { club } from './testing/club.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  pendingTexts,
  type Person,
  quit,
  World,
} from './testing/world.ts';

async function goOn(person: Person): Promise<string> {
  const peer = await person.startAndRead({ ...PHONE, fork: { kind: 'create' } });
  const { key } = peer.status();
  await quit(peer);
  return key;
}

function eventAt(person: Person, event: object): Promise<void> {
  return until(() => expect(person.events).toContainEqual(expect.objectContaining(event)));
}

test('an admin’s fork prevails over a member’s, even over a lower id', async () => {
  const { ben, cleo } = await club(await World.create());
  // Each of her forks has a lower id than the one before.
  for (let n = 0; n < 4; n++) await goOn(cleo);
  const by = await goOn(ben);
  expect(ben.events.filter(({ kind }) => kind === 'fork-announced')).toEqual([]);
  await cleo.start(PHONE);
  await eventAt(cleo, { kind: 'fork-announced', by });
});

test('a member’s fork does not hold up the named successor', async () => {
  const { ada, ben, cleo } = await club(await World.create());
  await goOn(cleo);
  await (await ada.startAndRead(PHONE)).stop('depart');
  await ben.start(PHONE);
  await eventAt(ben, { kind: 'takeover-due' });
});

test('a voter that has handed over assigns no seq, even if its folder is opened again', async () => {
  const { ada } = await club(await World.create());
  await (await ada.startAndRead(PHONE)).stop('depart');
  const peer = await ada.startAndRead({ ...PHONE, staysOpenIfExcluded: true });
  valueOf(await peer.messages.sendText({ text: 'Back again' }));
  await peer.mailbox.flush();
  expect([peer.status().established, pendingTexts(peer)]).toEqual([false, ['Back again']]);
});

test('a leave that was taken back stays so, although the departure becomes final first', async () => {
  const world = await World.create();
  const { ada, ben, cleo } = await club(world);
  const inApp = { staysOpenIfExcluded: true };
  const listsAsGone = (peer: Peer): boolean =>
    peer.status().members.some(({ departed }) => departed);
  await (await cleo.startAndRead()).stop('depart');
  const voter = await ada.start(PHONE);
  await until(() => expect([listsAsGone(voter), voter.status().pendingCount]).toEqual([true, 0]));
  const { commit } = voter.status();
  await quit(voter);
  const witness = await ben.start();
  await until(() => expect(witness.status().commit).toBe(commit));
  for (const relay of world.relays) relay.disappear();
  const offline = await cleo.start(inApp);
  await until(() => expect(listsAsGone(offline)).toBe(false));
  await offline.close();
  for (const relay of world.relays) relay.reappear();
  const port = ben.events.find((event) => event.kind === 'ready')?.port;
  const peer = await cleo.startAndRead({ ...inApp, seeds: [`127.0.0.1:${port}`] });
  await until(() => expect(peer.status().commit).toBe(commit));
  await ada.start(PHONE);
  await finalAt(peer, peer.messages.sendText({ text: 'Still here' }));
  expect(listsAsGone(peer)).toBe(false);
});

test('a voter that returns after a week assigns no seq while the relays are away', async () => {
  const world = await World.create();
  const { ada, ben } = await club(world);
  letPass(8 * DAY_MS);
  await goOn(ben);
  for (const relay of world.relays) relay.disappear();
  const peer = await ada.start(PHONE);
  await until(() => expect(hasUsableRelay(peer.status().mailbox)).toBe(false));
  valueOf(await peer.messages.sendText({ text: 'Found it' }));
  await peer.mailbox.flush();
  for (const relay of world.relays) relay.reappear();
  await eventAt(ada, { kind: 'fork-announced', followsAutomatically: true });
  expect(pendingTexts(peer)).toEqual(['Found it']);
});

test('a history of several parts from before a fork reaches a guest with an old invite', async () => {
  const world = await World.withFileServers();
  const [ada, dan] = [world.person(APP_FOUNDER_ID, 'Ada'), world.person(1, 'Dan')];
  let peer = await ada.start();
  for (let n = 0; n < 40; n++)
    await finalAt(peer, peer.messages.sendText({ text: 'la'.repeat(30_000) }));
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await quit(await ada.startAndRead({ fork: { kind: 'create' } }));
  await admit(ada, dan, inviteLink);
  peer = await dan.start({ ...PHONE, inviteLink });
  await until(async () => expect(await finalTexts(peer)).toHaveLength(40));
});
