/** What a newcomer by mail sees of a history that is too long for a welcome. */
import { eventListOf } from '../../../../shared/i18n/event-text.ts';
import { MAILBOX_KEY } from '../../../../shared/record/record-types.ts';
import { foldPending } from '../../../../shared/view/fold-pending.ts';
import { orderPending, pendingOrderOf } from '../../../../shared/view/pending-order.ts';
import type { Peer } from '../../assembly/peer.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import {
  finalTexts,
  namesAt,
  pendingTexts,
  Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const FILLER = '.'.repeat(500);

async function found(person: Person): Promise<Peer> {
  const peer = await person.start();
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  return peer;
}

async function pinned(peer: Peer, text: string): Promise<string> {
  const message = await finalAt(peer, peer.messages.sendText({ text }));
  await finalAt(peer, peer.info.pinMessage({ message, isOn: true }));
  return message;
}

function poll(peer: Peer, text: string): Promise<string> {
  const options = ['soup', 'rice'].map((label) => ({ label, seats: 0 }));
  return finalAt(peer, peer.messages.sendList({ text, style: 'poll', isSingle: true, options }));
}

async function bury(peer: Peer): Promise<void> {
  for (let n = 0; n < 150; n++) void peer.messages.sendText({ text: FILLER });
  await finalAt(peer, peer.messages.sendText({ text: 'newest' }));
}

/** Resolves with the guest, who is the only one online. */
async function admit(host: Person, running: Peer, guest: Person): Promise<Peer> {
  const inviteLink = await linkOf(running);
  await running.close();
  // The backlog is posted before the admission, or its letters would reach the guest too. A new run has a full burst for that.
  await quit(await host.startAndRead());
  await requestToJoin(guest, inviteLink);
  const admitter = await host.startAndRead();
  await until(() => expect(namesAt(admitter)).toContain(guest.name));
  await quit(admitter);
  const peer = await guest.start({ inviteLink });
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  expect(peer.status().commit).toBe(0);
  return peer;
}

/** The rows that are not final, folded as in the window. */
function shownAt(peer: Peer) {
  const { rows } = foldPending(orderPending(peer.history.pending(), pendingOrderOf(peer.status())));
  return rows.filter(({ text }) => text !== FILLER);
}

function infoAt(peer: Peer) {
  const { description, infoRestricted, pins } = peer.status();
  return { description, infoRestricted, pins };
}

test('a newcomer sees the old description, pins and open lists, and picks before the history arrives', async () => {
  const world = await World.create();
  const people = [world.person(2, 'Ada'), world.person(1, 'Ben')] as const;
  let ada = await found(people[0]);
  for (const text of ['Walks', 'Hikes']) valueOf(await ada.info.setGroupDescription({ text }));
  const door = await pinned(ada, 'door 1');
  for (const text of ['door 2', 'door 3'])
    valueOf(await ada.messages.editMessage({ message: door, text }));
  valueOf(await ada.info.restrictInfo({ isOn: true }));
  valueOf(await ada.info.pinMessage({ message: await pinned(ada, 'unpinned'), isOn: false }));
  for (const make of [pinned, poll]) {
    valueOf(await ada.messages.deleteMessage({ message: await make(ada, 'deleted') }));
    valueOf(await ada.messages.hideMessage({ message: await make(ada, 'hidden'), isHidden: true }));
  }
  valueOf(await ada.lists.closeList({ message: await poll(ada, 'closed') }));
  const decided = await poll(ada, 'decided');
  valueOf(await ada.lists.pick({ message: decided, option: 2, isOn: true }));
  valueOf(await ada.lists.closeList({ message: decided }));
  valueOf(await ada.info.pinMessage({ message: decided, isOn: true }));
  const message = await poll(ada, 'dinner');
  valueOf(await ada.lists.addOption({ message, label: 'pasta', seats: 0 }));
  for (const option of [3, 1, 3]) valueOf(await ada.lists.pick({ message, option, isOn: true }));
  const rule = { every: 'week', zone: 'UTC', last: null };
  const schedule = { isAllDay: true, start: Date.UTC(2127, 0, 7), end: null, place: '', rule };
  const choir = await finalAt(
    ada,
    ada.messages.sendList({ ...eventListOf(0), text: 'choir', schedule }),
  );
  valueOf(await ada.lists.pickEveryTime({ message: choir, option: 1, isOn: true }));
  await bury(ada);
  const [info, { key }] = [infoAt(ada), ada.status()];

  let ben = await admit(people[0], ada, people[1]);
  expect(infoAt(ben)).toEqual(info);
  valueOf(await ben.lists.checkedPick({ message, option: 3, isOn: true }));
  await quit(ben);
  ben = await people[1].startAndRead();
  const options = [{ by: [] }, { by: [] }, { label: 'pasta', by: [key, ben.status().key] }];
  expect(infoAt(ben)).toEqual(info);
  expect(shownAt(ben)).toMatchObject([
    { text: 'door 3' },
    { text: 'decided', list: { isClosed: true, options: [{ by: [] }, { by: [key] }] } },
    { text: 'dinner', list: { isClosed: false, options } },
    { text: 'choir', list: { event: { rule }, standing: [{ who: key }] } },
    { text: 'newest' },
  ]);

  await quit(ben);
  ada = await people[0].startAndRead();
  ben = await people[1].start({ inviteLink: await linkOf(ada) });
  await until(async () => {
    expect(await ben.lists.resultOf(message)).toMatchObject({ list: { options } });
    expect(ben.history.pending()).toEqual([]);
  });
  expect(await finalTexts(ben)).toEqual(await finalTexts(ada));
  expect(infoAt(ben)).toEqual(info);
});

test('with more topics than fit a welcome, a newcomer’s mail reaches a member who joined after them', async () => {
  const world = await World.create();
  const people = [world.person(3, 'Ada'), world.person(1, 'Ben'), world.person(2, 'Cleo')] as const;
  const ada = await found(people[0]);
  const names = Array.from({ length: 200 }, (_, n) => `${n} `.padEnd(40, 'x'));
  (await Promise.all(names.map((name) => ada.topics.getOrCreateTopic({ name })))).forEach(valueOf);
  const cleo = await people[2].start({ inviteLink: await linkOf(ada), learner: true });
  await finalAt(ada, cleo.messages.sendText({ text: 'hello' }));
  await quit(cleo);
  await bury(ada);

  const ben = await admit(people[0], ada, people[1]);
  expect(ben.status().topics.length).toBeGreaterThan(40);
  valueOf(await ben.messages.sendText({ text: 'I am new' }));
  await quit(ben);
  const reader = await people[2].startAndRead({ learner: true });
  await until(() => expect(pendingTexts(reader)).toContain('I am new'));
});

test('nothing counts as unposted for a newcomer if the host was killed before it saved its messages’ numbers', async () => {
  const world = await World.create();
  const host = world.person(2, 'Ada');
  const ada = await found(host);
  await bury(ada);
  await quit(ada);
  const file = join(host.data, 'mailbox.json');
  const state = JSON.parse(readFileSync(file, 'utf8'));
  expect(state.own.length).toBeGreaterThan(150);
  for (const record of state.own) record.seq = null;
  writeFileSync(file, JSON.stringify(state));

  await admit(host, await host.start(), world.person(1, 'Ben'));
  expect((await host.startAndRead()).status().mailbox?.unposted).toBe(0);
});

test('among 30 members the latest pins go before the lists, and leave room for the newest messages', async () => {
  const world = await World.create();
  const host = world.person(100, 'Ada');
  const ada = await found(host);
  const message = await poll(ada, 'dinner');
  const keys: string[] = [];
  for (let id = 2; id <= 30; id++) {
    // The guests reach no relay. Their requests for refills would make Ada's backlog depend on timing, and outgrow a burst.
    const person = new Person(id, `Guest ${id}`, []);
    const guest = await person.start({ inviteLink: await linkOf(ada), learner: true });
    await until(() => expect(guest.status().mailbox?.state).toBe('on'));
    await until(async () => {
      const entries = await ada.history.entries(1, 1_000);
      expect(entries.filter(({ body }) => body[0] === MAILBOX_KEY)).toHaveLength(id);
    });
    if (id === 2) await finalAt(ada, guest.info.setGroupDescription({ text: 'Hikes' }));
    await finalAt(ada, guest.lists.pick({ message, option: 1, isOn: true }));
    keys.push(guest.status().key);
    await guest.close();
  }
  await finalAt(ada, ada.membership.removeMember({ who: keys[0] }));
  for (let n = 0; n < 20; n++) await pinned(ada, 'p'.repeat(2_000));
  valueOf(await ada.info.pinMessage({ message, isOn: true }));
  await poll(ada, 'q'.repeat(3_000));
  await bury(ada);
  const info = infoAt(ada);

  const ben = await admit(host, ada, world.person(1, 'Ben'));
  const { description, pins = [] } = infoAt(ben);
  expect(description?.text).toBe('Hikes');
  await until(() => expect(namesAt(ben)).toContain('Guest 30'));
  expect(pins.length).toBeGreaterThan(2);
  expect(pins).toEqual(info.pins.slice(0, pins.length));
  expect(shownAt(ben)).toMatchObject([
    { list: { options: [{ by: keys.slice(1) }, { by: [] }] } },
    ...pins
      .slice(1)
      .map((pin) => ({ id: pin.message }))
      .reverse(),
    { text: 'newest' },
  ]);
  expect(pendingTexts(ben).filter((text) => text === FILLER).length).toBeGreaterThan(10);
});
