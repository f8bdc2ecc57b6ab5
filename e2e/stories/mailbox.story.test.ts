/** Headless peers that are never online together: joining, faulty relays, lost mail, and a month of a club. */
import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';
import { photoOf } from '../../shared/files/testing/photo.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { Random } from '../../shared/util/random.ts';
import {
  expectFile,
  sendFile,
  writeMuch,
} from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { letPass, World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { HeadlessGroup, type HeadlessRun } from './headless-group.ts';

function optionsOf({ relays, servers }: World): readonly string[] {
  return [
    ...relays.flatMap(({ url }) => ['--mailbox', url]),
    ...servers.flatMap(({ url }) => ['--file-server', url]),
  ];
}

/** Three voters who know each other's mail keys, and have quit. */
async function parted(world: World): Promise<HeadlessGroup> {
  const group = await HeadlessGroup.of([1, 2, 3], ...optionsOf(world));
  for (const run of group.running) await run.reaches({ mailbox: { unreachable: [] } });
  await group.settled();
  const { commit } = group.peer(1).status;
  for (const run of group.running) await run.reaches({ peers: [{ commit }, { commit }] });
  await Promise.all(group.running.map((run) => run.quit()));
  return group;
}

function deliveriesOf(run: HeadlessRun, message: string) {
  const all = run.all('mail-deliveries').flatMap(({ deliveries }) => deliveries);
  return all.filter((one) => one.message === message);
}

/** Sends a text, waits until it is on the relays for so many members, and quits. */
async function leave(run: HeadlessRun, text: string, count = 1): Promise<string> {
  const message = await run.say(text);
  await until(() =>
    expect(deliveriesOf(run, message).some(({ leftFor }) => leftFor.length >= count)).toBe(true),
  );
  await run.quit();
  return message;
}

async function requestToJoin(group: HeadlessGroup, id: number, link: string): Promise<void> {
  const run = group.spawn(id, '--invite', link);
  await run.reaches({ mailbox: { isRequestPosted: true } });
  await run.quit();
}

test('a peer joins without meeting a member, while the relays forge and replay', async () => {
  const world = await World.create();
  for (const { faults } of world.relays) Object.assign(faults, { forge: true, replay: true });
  const group = await HeadlessGroup.of([1], ...optionsOf(world));
  await group.peer(1).reaches({ mailbox: { state: 'on' } });
  await group.commit(1, 'before');
  const link = await group.peer(1).invite({ uses: 1 });
  await group.peer(1).quit();
  await requestToJoin(group, 2, link);
  const ada = await group.start(1);
  await ada.reaches({ members: { length: 2 } });
  await leave(ada, 'welcome');
  const ben = await group.start(2, '--invite', link);
  await ben.reads('before', 'welcome');
  await leave(ben, 'thanks');
  await (await group.start(1)).reads('thanks');
});

test('a newcomer by mail gets a long history with its numbers, and a file from it', async () => {
  const world = await World.withFileServers();
  const group = await HeadlessGroup.of([2], ...optionsOf(world));
  const founder = group.peer(2);
  await founder.reaches({ mailbox: { fileServers: { length: 2 } } });
  const bytes = randomBytes(90_000);
  const message = await sendFile(founder.peer, bytes);
  const { seq } = await writeMuch(founder.peer);
  const link = await founder.invite({ uses: 1 });
  await founder.quit();
  await requestToJoin(group, 1, link);
  const admitter = await group.start(2);
  await until(() => expect(world.servers.map(({ blobs }) => blobs.size)).toEqual([4, 4]));
  await until(() => expect(admitter.status.mailbox.isTransferring).toBeUndefined());
  await admitter.quit();

  const ben = await group.start(1, '--invite', link);
  await ben.event('final', { seq, hash: (await founder.event('final', { seq })).hash });
  await expectFile(ben.peer, message, bytes);
});

test('an upload that quit interrupts goes on, and an absent member frees and fetches the file', async () => {
  const world = await World.withFileServers();
  const group = await parted(world);
  const bytes = randomBytes(2_500_000);
  for (const { faults } of world.servers) faults.stalls = true;
  let ada = await group.start(1);
  const message = await sendFile(ada.peer, bytes);
  await ada.reaches({ mailbox: { isTransferring: true } });
  await ada.quit();
  for (const { faults } of world.servers) faults.stalls = false;
  ada = await group.start(1);
  await ada.event('file', { mail: expect.objectContaining({ kind: 'stored', copies: 2 }) });
  await ada.reaches({ mailbox: { unposted: 0 } });
  await ada.quit();

  const ben = await group.start(2);
  await expectFile(ben.peer, message, bytes);
  ben.send({ cmd: 'free', message, evenLast: true });
  await until(() => expect(ben.all('file').at(-1).here).toBe(0));
  ben.send({ cmd: 'fetch', message });
  await expectFile(ben.peer, message, bytes);
});

test('pins, the description and a picture’s record travel by mail, and the file follows when the two meet', async () => {
  const group = await parted(await World.create());
  const ada = await group.start(1);
  const message = await ada.say('3 July');
  await ada.say({ cmd: 'pin', message });
  await ada.say({ cmd: 'description', text: 'Hut 4' });
  valueOf(await ada.peer.info.setPicture({ of: 'group', bytes: photoOf(64, 64) }));
  await leave(ada, 'bye');

  const ben = await group.start(2);
  await ben.reads('bye');
  expect(ben.status).toMatchObject({
    pins: [{ message }],
    description: { text: 'Hut 4' },
    picture: { isHere: false },
  });
  await group.start(1);
  await ben.reaches({ picture: { isHere: true } });
});

test('lost mail is posted again at the next start, also after weeks', async () => {
  const world = await World.create();
  const group = await parted(world);
  const loseAll = (days: number): void => {
    for (const relay of world.relays) relay.lose();
    letPass(days * DAY_MS);
  };
  const visit = async (id: number, text: string): Promise<void> => {
    await (await group.start(id)).reads(text);
    await group.peer(id).quit();
  };
  await leave(await group.start(1), 'first');
  loseAll(3);
  const ada = await group.start(1);
  await until(() => expect(world.relays.map(({ events }) => events.length)).not.toContain(0));
  await ada.quit();
  await visit(2, 'first');
  // Too long to share a letter with the later text, so only a repair can bring it.
  const long = 'x'.repeat(20_000);
  const message = await leave(await group.start(1), long);
  loseAll(18);
  await leave(await group.start(1), 'weeks later');
  await visit(3, 'weeks later');
  const author = await group.start(1);
  await until(() =>
    expect(
      deliveriesOf(author, message).flatMap(({ deliveredTo, leftFor }) => [
        ...leftFor,
        ...deliveredTo,
      ]),
    ).toContain(group.peer(3).status.key),
  );
  await author.quit();
  await visit(3, long);
});

test('in a month of a club with wrong clocks, a newcomer and a removal, every member gets every text', async () => {
  const [LAPTOP, SELDOM, REMOVED, TRAVELLER, NEWCOMER] = [1, 2, 3, 7, 8];
  // Clocks that are behind: relays refuse events from the future.
  const slowBy = { 4: 3 * HOUR_MS, 5: 2 * DAY_MS, 6: 5 * 60_000 };
  const [random, world] = [new Random(1), await World.create()];
  const club = await HeadlessGroup.of([LAPTOP], ...optionsOf(world));
  const texts: string[] = [];
  const visits = Array.from({ length: NEWCOMER + 1 }, () => []);
  let [day, offsetMs] = [0, 0];
  // All peers share one clock, so it is set for the one that is online.
  const setClockOf = (id: number): void => {
    const next = day * DAY_MS - (slowBy[id] ?? 0);
    letPass(next - offsetMs);
    offsetMs = next;
    for (const { faults } of world.relays) faults.clockOffsetMs = slowBy[id] ?? 0;
  };
  const start = async (id: number, ...args: string[]): Promise<HeadlessRun> => {
    visits[id].push(await club.start(id, ...args));
    return club.peer(id);
  };
  const newsFor = (id: number) =>
    texts.filter((text) => !visits[id].some((run) => run.hasRead(text)));
  const visit = async (id: number, ...args: string[]): Promise<void> => {
    setClockOf(id);
    await (await start(id, ...args)).reads(...newsFor(id));
    texts.push(`day ${day}, from ${id}`);
    await leave(club.peer(id), texts.at(-1));
  };
  await club.peer(LAPTOP).reaches({ mailbox: { state: 'on' } });
  const link = await club.peer(LAPTOP).invite({ uses: 7 });
  await club.peer(LAPTOP).quit();
  const admit = async (ids: readonly number[]): Promise<void> => {
    for (const id of ids) {
      setClockOf(id);
      await requestToJoin(club, id, link);
    }
    setClockOf(LAPTOP);
    const length = ids.at(-1);
    await (await start(LAPTOP)).reaches({ members: { length } });
    texts.push(`now we are ${length}`);
    await leave(club.peer(LAPTOP), texts.at(-1), length - 1);
    for (const id of ids) await visit(id, '--invite', link);
  };
  await admit([2, 3, 4, 5, 6, 7]);
  day = 4;
  await admit([NEWCOMER]);
  const member = (await start(REMOVED)).status.key;
  await club.peer(REMOVED).quit();
  day = 8;
  setClockOf(LAPTOP);
  await (await start(LAPTOP)).say({ cmd: 'remove', member });
  await club.peer(LAPTOP).quit();
  const beforeRemoval = texts.length;

  // The traveller is away until the end.
  for (day = 9; day < 29; day += 4) {
    const order = [4, 5, 6, NEWCOMER].map((id) => [random.unit(), id]).sort(([a], [b]) => a - b);
    for (const [, id] of order.slice(0, 2)) await visit(id);
    await visit(LAPTOP);
    if (day % 8 === 1) await visit(SELDOM);
  }

  setClockOf(LAPTOP);
  const stayers = [LAPTOP, SELDOM, 4, 5, 6, TRAVELLER, NEWCOMER];
  await Promise.all([...stayers, REMOVED].map((id) => start(id)));
  for (const id of stayers) await club.peer(id).reads(...newsFor(id));
  expect(newsFor(REMOVED)).toEqual(expect.arrayContaining(texts.slice(beforeRemoval)));
  await club.kill(REMOVED);
  expect((await club.agreedTexts()).toSorted()).toEqual(texts.toSorted());
});
