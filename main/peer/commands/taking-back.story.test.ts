/** Descriptions and the places of events leave every disk, and never reach a newcomer. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventListOf } from '../../../shared/i18n/event-text.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { sleep } from '../../util/clock.ts';
import { finalTexts } from '../mailbox/scenarios/testing/world.ts';
import { finalAt, joinPeer, startPeer, type TestPeer, until, valueOf } from '../testing/peers.ts';

const CODE = 'The door code is 4711';
const HOME = 'Linden Street 12';

/** Stops the peers, and returns how many of their folders have the text. */
async function disksWith(text: string, members: readonly TestPeer[]): Promise<number> {
  await sleep(10_000);
  for (const { peer } of members) await peer.close();
  return members.filter(({ data }) =>
    readdirSync(data, { recursive: true, withFileTypes: true }).some(
      (file) => file.isFile() && readFileSync(join(file.parentPath, file.name)).includes(text),
    ),
  ).length;
}

/** Ada is the admin. */
async function startGroup() {
  const ada = await startPeer(9);
  return [ada, await joinPeer(8, ada.peer), await joinPeer(7, ada.peer)];
}

async function describe({ peer }: TestPeer, text: string, reader = peer) {
  const id = valueOf(await peer.info.setGroupDescription({ text }));
  await until(() => expect(reader.status().description?.text ?? '').toBe(text));
  return id;
}

test.each(['Ask Cleo', ''])(
  'a description that another member replaces with “%s” is erased by its author',
  async (text) => {
    const [ada, ben, cleo] = await startGroup();
    await ada.peer.stop();
    await describe(ben, CODE, cleo.peer);
    await describe(cleo, text, ben.peer);
    expect(await disksWith(CODE, [ben, cleo])).toBe(0);
  },
);

test('an admin erases it while its author is away, and a newcomer finds the new one', async () => {
  const [ada, ben, cleo] = await startGroup();
  await describe(ben, CODE, cleo.peer);
  await ben.peer.stop();
  await describe(cleo, 'Ask Cleo', ada.peer);
  await sleep(5_000);
  const dan = await joinPeer(6, ada.peer);
  await until(() => expect(dan.peer.status().description).toEqual(ada.peer.status().description));
  expect(await disksWith(CODE, [ada, cleo, dan])).toBe(0);
  expect((await startPeer(6, { data: dan.data })).peer.status().description.text).toBe('Ask Cleo');
});

test.each(['its author', 'an admin'])(
  'when %s deletes the description, the group has none',
  async (who) => {
    const [ada, ben, cleo] = await startGroup();
    await describe(cleo, 'The first one', ben.peer);
    const message = await describe(ben, CODE, ada.peer);
    const { peer } = who === 'an admin' ? ada : ben;
    await finalAt(cleo.peer, peer.messages.deleteMessage({ message }));
    const dan = await joinPeer(6, ada.peer);
    await finalAt(dan.peer, ada.peer.messages.sendText({ text: 'Welcome' }));
    const all = [ada, ben, cleo, dan];
    expect(all.filter((one) => 'description' in one.peer.status())).toEqual([]);
    expect(await disksWith(CODE, all)).toBe(0);
  },
);

test('the deletion of a record that can’t be erased is refused', async () => {
  const { peer } = await startPeer(9);
  const message = valueOf(await peer.info.renameGroup({ name: CODE }));
  expect(await peer.messages.deleteMessage({ message })).toMatchObject({
    error: { reason: 'not-erasable' },
  });
});

test.each([
  ['Ben', 'Ben', 'nobody'],
  ['Ben', 'Ada', 'nobody'],
  ['Ada', 'Ben', 'nobody'],
  ['Ada', 'Ada', 'nobody'],
  ['Cleo', 'Ben', 'Cleo'],
  ['Cleo', 'Ada', 'Cleo'],
])('%s moves Ben’s event, and %s deletes it while %s is away', async (mover, deleter, away) => {
  const [ada, ben, cleo] = await startGroup();
  const named = { Ada: ada, Ben: ben, Cleo: cleo };
  const who = cleo.peer.status().key;
  await finalAt(cleo.peer, ada.peer.membership.setAdmin({ who, isAdmin: true }));
  const schedule = { isAllDay: false, start: Date.now() + DAY_MS, end: null, place: 'Quay' };
  const message = valueOf(
    await ben.peer.messages.sendList({ ...eventListOf(0), text: 'Dinner', schedule }),
  );
  const { lists } = named[mover].peer;
  await until(async () => expect((await lists.resultOf(message))?.list.event).toBeDefined());
  valueOf(await lists.moveEvent({ message, schedule: { ...schedule, place: HOME } }));
  await sleep(5_000);
  await ada.peer.close();
  named.Ada = await startPeer(9, { data: ada.data });
  const { peer } = named.Ada;
  expect((await peer.lists.resultOf(message)).list.event.place).toBe(HOME);
  expect((await finalTexts(peer)).at(-1)).toMatch(/^Moved to .* · new place$/);

  await named[away]?.peer.stop();
  await finalAt(peer, named[deleter].peer.messages.deleteMessage({ message }));
  await sleep(5_000);
  if (away === 'nobody') expect(await finalTexts(peer)).toEqual([]);
  const present = Object.values(named).filter((one) => one !== named[away]);
  expect(await disksWith(HOME, [...present, await joinPeer(6, peer)])).toBe(0);
});
