/** Links that ask: over connections and by mail. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Random } from '../../../shared/util/random.ts';
import { sleep } from '../../util/clock.ts';
import { createIdentity } from '../keys/identity.ts';
import { admissionFor, formatInvite, parseInvite } from '../keys/invite.ts';
import { openJoinRequest, rendezvousOf } from '../mailbox/joining/join-request.ts';
import {
  DAY_MS,
  earlyStore,
  finalTexts,
  letPass,
  namesAt,
  openedWith,
  quit,
  requestToJoin,
  World,
} from '../mailbox/scenarios/testing/world.ts';
import { startClub } from '../push/testing/club.ts';
import { ringsAt, subscriptionOf } from '../push/testing/phones.ts';
import { finalAt, joinPeer, openTestPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import { decodeContent } from '../../../shared/record/payload.ts';
import { ADMISSION, encodeValue } from '../../../shared/record/record-types.ts';

const SECRET = 'The key is under the blue pot';

const askingLink = async (peer, terms = {}) =>
  valueOf(await peer.membership.makeInvite({ until: 0, uses: 50, asks: true, ...terms }));
const waitingAt = (peer) => (peer.status().applicants ?? []).map(({ name }) => name);
const sees = (peer, names) => until(() => expect(waitingAt(peer)).toEqual(names));
const hears = (peer, approval) => until(() => expect(peer.status().approval).toBe(approval));
const reads = (peer, text) => until(async () => expect(await finalTexts(peer)).toContain(text));

function answer(peer, isAccepted, ...names) {
  const chosen = (peer.status().applicants ?? []).filter(({ name }) => names.includes(name));
  return peer.approvals.answerApplicants({ applicants: chosen.map(({ key }) => key), isAccepted });
}

function diskOf(folder) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true });
  return files
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => readFileSync(join(parentPath, name), 'latin1'))
    .join();
}

/** Returns a function that gives all bytes which have reached a peer, by the name in its HELLO. */
function tapConnections() {
  const streams = new Map();
  for (const method of ['write', 'push']) {
    const original = Duplex.prototype[method];
    const spy = vi.spyOn(Duplex.prototype, method).mockImplementation(function (bytes, ...rest) {
      const seen = streams.get(this) ?? streams.set(this, { write: '', push: '' }).get(this);
      if (bytes instanceof Uint8Array) seen[method] += Buffer.from(bytes).toString('latin1');
      return original.call(this, bytes, ...rest);
    });
    onTestFinished(() => spy.mockRestore());
  }
  return (name) =>
    [...streams.values()]
      .filter(({ write }) => write.slice(0, 300).includes(name))
      .map(({ push }) => push)
      .join();
}

test('in one network: the guest waits, is shown with her first message, and one answer lets her in', async () => {
  const received = tapConnections();
  const { peer: ada } = await startPeer(9, { name: 'Adalbert', groupName: 'Club' });
  const { peer: ben } = await joinPeer(8, ada);
  await finalAt(ada, ada.messages.sendText({ text: SECRET }));
  const { key, link } = await askingLink(ada);
  expect(link).not.toMatch(/by=|people=/);
  const earlyMessages = earlyStore();
  const { peer: mia } = await openTestPeer(1, {
    name: 'Mia Rossi',
    inviteLink: link,
    earlyMessages,
  });
  await Promise.all([sees(ada, ['Mia Rossi']), hears(mia, 'recorded')]);
  earlyMessages.write([{ kind: 'queued', text: 'I am from the tennis club' }]);
  await until(() => expect(ada.status().applicants[0].message).toBe('I am from the tennis club'));
  expect(received('Mia Rossi')).toContain('waits for an answer');
  expect(received('Mia Rossi')).not.toMatch(/Adalbert|blue pot/);

  expect(waitingAt(ben)).toEqual([]);
  const { key: applicant } = mia.status();
  expect(
    await ben.approvals.answerApplicants({ applicants: [applicant], isAccepted: true }),
  ).toMatchObject({ error: { reason: 'unknown-request' } });

  valueOf(await answer(ada, true, 'Mia Rossi'));
  await reads(mia, SECRET);
  await reads(ben, 'I am from the tennis club');
  expect(await finalTexts(ben)).toEqual([SECRET, 'I am from the tennis club']);
  expect(waitingAt(ada)).toEqual([]);
  expect(ada.membership.invites().find((one) => one.key === key)).toMatchObject({ used: 1 });

  valueOf(await ada.membership.removeMember({ who: applicant }));
  expect(ada.membership.invites().find((one) => one.key === key).isRevoked).toBe(true);
});

test('one answer lets a class of 30 in', async () => {
  const { peer: ada } = await startPeer(99, { name: 'Ada' });
  const { link: inviteLink } = await askingLink(ada);
  const names = Array.from({ length: 30 }, (_, at) => `Pupil ${at}`);
  for (const [at, name] of names.entries())
    await openTestPeer(at + 1, { name, inviteLink, learner: true });
  await until(() => expect(waitingAt(ada)).toHaveLength(30));
  valueOf(await answer(ada, true, ...names));
  await until(() => expect(ada.status().peers.filter((one) => one.connected)).toHaveLength(30));
});

test('a member who may not answer keeps the request for the admin, who finds it after restarts', async () => {
  const first = await startPeer(9, { name: 'Ada' });
  const ben = await joinPeer(8, first.peer);
  const { link: inviteLink } = await askingLink(first.peer);
  await until(() => expect(ben.peer.membership.invites()).toHaveLength(2));
  await first.peer.stop();
  const mia = await openTestPeer(1, { name: 'Mia', inviteLink });
  await hears(mia.peer, 'recorded');
  await mia.peer.stop();
  const seeds = [ben.peer.status().members.find(({ id }) => id === 8).address];
  const second = await startPeer(9, { data: first.data, seeds });
  await sees(second.peer, ['Mia']);
  await second.peer.close();
  await ben.peer.close();
  await sees((await startPeer(9, { data: first.data })).peer, ['Mia']);
});

test('a declined guest is told, and her words leave every disk', async () => {
  const ada = await startPeer(9);
  const ben = await joinPeer(8, ada.peer);
  const { link: inviteLink } = await askingLink(ada.peer);
  const earlyMessages = earlyStore('Buy my pills');
  const { peer: eve } = await openTestPeer(1, { name: 'Eve', inviteLink, earlyMessages });
  await until(() => expect(diskOf(ben.data)).toContain('Buy my pills'));
  await sees(ada.peer, ['Eve']);
  valueOf(await answer(ada.peer, false, 'Eve'));
  await hears(eve, 'declined');
  await sleep(30_000);
  expect(waitingAt(ada.peer)).toEqual([]);
  for (const { peer } of [ada, ben]) await peer.stop();
  expect([ada, ben].filter(({ data }) => diskOf(data).includes('Buy my pills'))).toEqual([]);
});

test('her words leave the disk when her request expires', async () => {
  const { data, peer: ada } = await startPeer(9);
  const { link: inviteLink } = await askingLink(ada, { until: Date.now() + DAY_MS });
  const earlyMessages = earlyStore('Buy my pills');
  const { peer: eve } = await openTestPeer(1, { name: 'Eve', inviteLink, earlyMessages });
  await sees(ada, ['Eve']);
  await eve.stop();
  await sleep(10_000);
  letPass(5 * DAY_MS);
  await sleep(30_000);
  await ada.stop();
  expect(diskOf(data).includes('Buy my pills')).toBe(false);
});

test('an admin deletes her words if the member who has recorded them is out', async () => {
  const first = await startPeer(9);
  const { peer: cleo, data } = await joinPeer(7, first.peer);
  const { peer: ben } = await joinPeer(8, first.peer);
  const parsed = valueOf(parseInvite((await askingLink(first.peer)).link));
  await until(() => expect(ben.membership.invites()).toHaveLength(3));
  const seeds = [ben.status().members.find(({ id }) => id === 8).address];
  const { peer: eve } = await openTestPeer(1, {
    name: 'Eve',
    inviteLink: formatInvite({ ...parsed, seeds }),
    earlyMessages: earlyStore('Buy my pills'),
  });
  await sees(first.peer, ['Eve']);
  await eve.stop();
  valueOf(await first.peer.membership.removeMember({ who: ben.status().key }));
  valueOf(await answer(first.peer, false, 'Eve'));
  await sleep(30_000);
  for (const peer of [first.peer, cleo]) await peer.stop();
  expect([first.data, data].filter((one) => diskOf(one).includes('Buy my pills'))).toEqual([]);
});

test('revoking the link ends its requests; its end does so three days later', async () => {
  const { peer: ada } = await startPeer(9);
  const [revoked, ending] = [
    await askingLink(ada),
    await askingLink(ada, { until: Date.now() + DAY_MS }),
  ];
  const { peer: eve } = await openTestPeer(1, { name: 'Eve', inviteLink: revoked.link });
  await sees(ada, ['Eve']);
  const { peer: mia } = await openTestPeer(2, { name: 'Mia', inviteLink: ending.link });
  await sees(ada, ['Eve', 'Mia']);
  valueOf(await ada.membership.revokeInvite({ inviteKey: revoked.key }));
  await Promise.all([sees(ada, ['Mia']), hears(eve, 'ended')]);
  letPass(3 * DAY_MS);
  await hears((await openTestPeer(3, { inviteLink: ending.link })).peer, 'ended');
  expect([waitingAt(ada), mia.status().approval]).toEqual([['Mia'], 'recorded']);
  letPass(2 * DAY_MS);
  await Promise.all([sees(ada, []), hears(mia, 'ended')]);
});

test('a link that asks admits by no path, also if its holder leaves the asking out', async () => {
  const { peer: ada } = await startPeer(9);
  const parsed = valueOf(parseInvite((await askingLink(ada)).link));
  const admission = encodeValue(ADMISSION, admissionFor(parsed.bearerInvite, createIdentity()));
  expect(decodeContent(ADMISSION, admission).kind).toBe('unknown');
  const { approvalBox: _, ...invite } = parsed.bearerInvite.invite;
  const inviteLink = formatInvite({ ...parsed, bearerInvite: { ...parsed.bearerInvite, invite } });
  const { events } = await openTestPeer(1, { inviteLink });
  await until(() =>
    expect(events.find(({ kind }) => kind === 'error')?.error.code).toBe('NOT_INVITED'),
  );
  expect([namesAt(ada).length, waitingAt(ada)]).toEqual([1, []]);
});

test('by mail, with nobody online at the same time; no other holder can read the request', async () => {
  const world = await World.create();
  const [ada, mia] = [world.person(9, 'Ada'), world.person(1, 'Mia')];
  let peer = await ada.startAndRead();
  valueOf(await peer.messages.sendText({ text: SECRET }));
  const { link: inviteLink } = await askingLink(peer);
  await quit(peer);
  await requestToJoin(mia, inviteLink, { earlyMessages: earlyStore('Hello', 'Anybody here?') });
  const { bearerInvite, groupId } = valueOf(parseInvite(inviteLink));
  const { key, tag } = rendezvousOf(groupId, bearerInvite.invite.key);
  const requests = world.events.filter(({ tags }) => tags.flat().includes(tag));
  expect(
    requests.map(({ content }) => openJoinRequest(Buffer.from(content, 'base64'), key)),
  ).toEqual([null]);

  letPass(2 * DAY_MS);
  peer = await ada.startAndRead();
  await sees(peer, ['Mia']);
  await quit(peer);
  expect(openedWith(await mia.keys(), world.events)).toEqual([]);
  // The request is too old to be read again at once.
  peer = await ada.startAndRead();
  await until(() => expect(peer.status().applicants).toMatchObject([{ message: 'Hello' }]));
  valueOf(await answer(peer, true, 'Mia'));
  await reads(peer, 'Anybody here?');
  await quit(peer);
  await reads(await mia.start({ inviteLink }), SECRET);
});

test.each([
  [true, false],
  [false, true],
])('two admins answer %s and %s by mail: the yes stands everywhere', async (first, second) => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail([SECRET]);
  let peer = await ada.startAndRead();
  const who = peer.status().members.find(({ name }) => name === 'Ben').key;
  valueOf(await peer.membership.setAdmin({ who, isAdmin: true }));
  const { link: inviteLink } = await askingLink(peer);
  await quit(peer);
  const mia = world.person(7, 'Mia');
  await requestToJoin(mia, inviteLink);
  for (const admin of [ada, ben]) {
    peer = await admin.startAndRead();
    await sees(peer, ['Mia']);
    await quit(peer);
  }
  for (const [admin, isAccepted] of [
    [ada, first],
    [ben, second],
  ]) {
    peer = await admin.start({ mailbox: null });
    await sees(peer, ['Mia']);
    valueOf(await answer(peer, isAccepted, 'Mia'));
    await peer.close();
  }
  for (const admin of [ada, ben, ada]) await quit(await admin.startAndRead());
  await reads(await mia.start({ inviteLink }), SECRET);
  for (const admin of [ada, ben]) {
    peer = await admin.startAndRead();
    await until(() => expect([namesAt(peer).includes('Mia'), waitingAt(peer)]).toEqual([true, []]));
    await quit(peer);
  }
});

test('by mail a guest hears of a no, and of the revocation', async () => {
  const world = await World.create();
  const [ada, eve, mia] = [world.person(9, 'Ada'), world.person(1, 'Eve'), world.person(2, 'Mia')];
  let peer = await ada.startAndRead();
  const { key: inviteKey, link: inviteLink } = await askingLink(peer);
  await quit(peer);
  for (const guest of [eve, mia]) await requestToJoin(guest, inviteLink);
  peer = await ada.startAndRead();
  await sees(peer, ['Eve', 'Mia']);
  valueOf(await answer(peer, false, 'Eve'));
  await quit(peer);
  peer = await eve.start({ inviteLink });
  await hears(peer, 'declined');
  await peer.stop();
  peer = await ada.startAndRead();
  valueOf(await peer.membership.revokeInvite({ inviteKey }));
  await quit(peer);
  await hears(await mia.start({ inviteLink }), 'ended');
});

test.each(['off', 'on'])(
  'only an admin’s phone rings, once, while the laptop is %s',
  async (laptop) => {
    const { addPhone, asPhone, openLaptop, service, world } = await startClub();
    const [ben, cleo] = [await addPhone('Ben'), await addPhone('Cleo')];
    for (const phone of [ben, cleo]) await quit(await phone.open());
    const ada = await openLaptop();
    const who = ada.status().members.find(({ name }) => name === 'Ben').key;
    valueOf(await ada.membership.setAdmin({ who, isAdmin: true }));
    const { link: inviteLink } = await askingLink(ada);
    await until(() => expect(ben.rings()).toHaveLength(1));
    await (laptop === 'off' ? quit(ada) : ada.mailbox.flush());

    const target = await service.newTarget();
    const mia = await world.person(9, 'Mia').start({ ...asPhone, inviteLink });
    await mia.ownSubscription.publish(subscriptionOf(target));
    await sleep(60_000);
    expect([ben.rings().slice(1), cleo.rings()]).toEqual([['Somebody is waiting'], []]);
    expect(mia.status().mailbox.notified?.join() ?? '').toBe('');
    await mia.stop();
    if (laptop === 'on') await quit(ada);

    const peer = await ben.open({}, 3);
    await sees(peer, ['Mia']);
    valueOf(await answer(peer, true, 'Mia'));
    await quit(peer);
    await until(() => expect(ringsAt(service, target)).toEqual(['You are in!']));
  },
);

test.each([1, 2, 3])(
  'no byte of content reaches a key that nobody has admitted (seed %i)',
  async (seed) => {
    const [random, received, world] = [new Random(seed), tapConnections(), await World.create()];
    const members = await world.pairByMail([SECRET]);
    const guests = [3, 4, 5, 6].map((id) => world.person(id, `Stranger ${id}`));
    const open = new Map([[members[0], await members[0].startAndRead({ port: 7_000 })]]);
    const { key: inviteKey, link: inviteLink } = await askingLink(open.get(members[0]));
    const admitted = new Set();
    for (let step = 0; step < 40; step++) {
      const person = random.pick([...members, members[0], ...guests]);
      const peer = open.get(person);
      const [name] = peer === undefined ? [] : waitingAt(peer);
      if (peer === undefined) {
        const given = guests.includes(person)
          ? { inviteLink }
          : { port: 7_000 + members.indexOf(person) };
        open.set(person, await person.start(given));
      } else if (name !== undefined && random.chance(0.6)) {
        const isAccepted = admitted.size < 2 && random.chance(0.5);
        if (isAccepted) admitted.add(name);
        valueOf(await answer(peer, isAccepted, name));
      } else if (members.includes(person) && random.chance(0.5)) {
        valueOf(await peer.messages.sendText({ text: `${SECRET} ${step}` }));
        if (step > 30) await peer.membership.revokeInvite({ inviteKey });
      } else {
        await (random.chance(0.5) ? peer.stop() : peer.close());
        open.delete(person);
      }
      await sleep(random.pick([10, 1_000, 6_000]));
    }
    for (const peer of open.values()) await peer.stop();
    expect(received(members[0].name) + received('Stranger')).toContain('waits for an answer');
    for (const guest of guests.filter(({ name }) => !admitted.has(name))) {
      const letters = diskOf(guest.data) === '' ? [] : openedWith(await guest.keys(), world.events);
      expect([letters, received(guest.name), diskOf(guest.data)].join()).not.toContain(SECRET);
    }
  },
);
