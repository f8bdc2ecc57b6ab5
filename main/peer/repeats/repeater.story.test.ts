/** Old records that become final after later ones, between real peers. */
import { photoOf } from '../../../shared/files/testing/photo.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { letPass } from '../mailbox/scenarios/testing/world.ts';
import { openLocalStore } from '../storage/testing/local-store.ts';
import { finalAt, joinPeer, linkPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import { expect, test } from 'vitest';

const reopen = async ({ data, peer }) =>
  (await startPeer(peer.status().id, { data, openStore: openLocalStore })).peer;
const scheduleAt = (place) => ({ isAllDay: false, start: 4e12, end: null, place });
const payloadsAt = async (peer) =>
  (await peer.history.entries(1, 1_000)).flatMap(({ body, kind }) =>
    kind === 'message' ? payloadOf(body) : [],
  );

test('the later decision of each kind is repeated once, also by an app that was closed', async () => {
  const laptop = await startPeer(3, { name: 'Ada' });
  const ben = await joinPeer(2, laptop.peer);
  const phone = await linkPeer(1, laptop.peer);
  const who = ben.peer.status().key;
  const message = valueOf(await laptop.peer.messages.sendText({ text: 'first' }));
  const his = valueOf(await ben.peer.messages.sendText({ text: 'his' }));
  const topic = valueOf(await laptop.peer.topics.getOrCreateTopic({ name: 'boats' }));
  const options = ['a', 'b'].map((label) => ({ label, seats: 0 }));
  const poll = { text: 'Which?', style: 'poll', isSingle: true, options } as const;
  const list = valueOf(await laptop.peer.messages.sendList({ ...poll, schedule: scheduleAt('') }));
  const last = valueOf(await laptop.peer.info.pinMessage({ message, isOn: true }));
  for (const { peer } of [laptop, phone]) for (const id of [his, last]) await finalAt(peer, id);

  async function decide(peer, isNew) {
    const word = isNew ? 'new' : 'old';
    const bytes = photoOf(isNew ? 64 : 32, 64);
    if (isNew) valueOf(await peer.info.pinMessage({ message, isOn: false }));
    const commands = [
      () => peer.info.renameGroup({ name: word }),
      () => peer.info.renameSelf({ name: word }),
      () => peer.info.setGroupDescription({ text: word }),
      () => peer.info.setPicture({ of: 'group', bytes }),
      () => peer.info.pinMessage({ message, isOn: isNew }),
      () => peer.membership.setAdmin({ who, isAdmin: !isNew }),
      () => peer.membership.allowBrowsers({ isAllowed: !isNew }),
      () => peer.membership.restrictInvites({ isOn: isNew }),
      () => peer.messages.editMessage({ message, text: word }),
      () => peer.messages.react({ message, emoji: '👍', isOn: isNew }),
      () => peer.messages.hideMessage({ message: his, isHidden: isNew }),
      () => peer.topics.renameTopic({ topic, name: word }),
      () => peer.topics.moveMessage({ message: his, topic: isNew ? topic : null }),
      () => peer.lists.pick({ message: list, option: isNew ? 2 : 1, isOn: true }),
      () => peer.lists.moveEvent({ message: list, schedule: scheduleAt(word) }),
    ];
    let id;
    for (const command of commands) id = valueOf(await command());
    return id;
  }
  async function outcome() {
    const { description, groupName, members, picture, pins = [], topics } = ben.peer.status();
    const payloads = await payloadsAt(ben.peer);
    const lastOf = (kind, about) =>
      payloads.findLast((one) => one.kind === kind && one.message === about);
    const { event, options: picked } = (await ben.peer.lists.resultOf(list)).list;
    return {
      names: [groupName, description.text, topics[0].name, event.place],
      members: members.map(({ admin = false, name }) => [name, admin]),
      picture: [picture.digest, picture.isDownloaded],
      pins: pins.length,
      hider: ben.peer.history.hiderOf(his),
      picked: picked.map(({ by }) => by.length),
      last: [lastOf('edit', message), lastOf('reaction', message), lastOf('move', his)],
      browsers: lastOf('browsers'),
      invitesRestricted: ben.peer.status().invitesRestricted,
    };
  }

  await Promise.all([ben.peer.close(), phone.peer.close()]);
  const old = await decide(laptop.peer, false);
  await laptop.peer.close();
  letPass(20 * DAY_MS);
  [ben.peer, phone.peer] = await Promise.all([reopen(ben), reopen(phone)]);
  await decide(phone.peer, true);
  await finalAt(ben.peer, phone.peer.messages.sendText({ text: 'done' }));
  const wanted = await until(async () => {
    const now = await outcome();
    expect(now).toMatchObject({ names: ['new', 'new', 'new', 'new'], picture: { 1: true } });
    return now;
  });

  await phone.peer.close();
  laptop.peer = await reopen(laptop);
  await finalAt(ben.peer, old);
  await until(async () => expect((await outcome()).names).toEqual(['old', 'old', 'old', 'old']));
  phone.peer = await reopen(phone);
  await until(async () => expect(await outcome()).toEqual(wanted));

  await phone.peer.close();
  phone.peer = await reopen(phone);
  for (const text of ['one', 'two'])
    await finalAt(phone.peer, phone.peer.messages.sendText({ text }));
  const payloads = await payloadsAt(phone.peer);
  const countOf = (kind) => payloads.filter((one) => one.kind === kind).length;
  expect(['group-name', 'reaction', 'pick', 'appointment'].map(countOf)).toEqual([3, 3, 3, 3]);
});

test('a change after the clock was set back is not undone', async () => {
  const { peer } = await startPeer(1, { openStore: openLocalStore });
  letPass(3 * DAY_MS);
  await finalAt(peer, peer.info.renameGroup({ name: 'ahead' }));
  letPass(-3 * DAY_MS);
  await finalAt(peer, peer.info.renameGroup({ name: 'right' }));
  letPass(4 * DAY_MS);
  await finalAt(peer, peer.info.setGroupDescription({ text: 'any decision' }));
  for (const text of ['one', 'two', 'three']) await finalAt(peer, peer.messages.sendText({ text }));
  expect(peer.status().groupName).toBe('right');
});
