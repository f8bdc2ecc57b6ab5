/** What travels by mail, what is posted again, and what bad relays change about it. */
import { DEFAULT_SETTINGS } from '../../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../../shared/model.ts';
import { PresenceTracker } from '../../../groups/presence/presence.ts';
import { ReadReceiptSender } from '../../../groups/reading/read-receipt-sender.ts';
import { fakeSession } from '../../../groups/testing/fake-session.ts';
import type { Peer } from '../../assembly/peer.ts';
import { linkOf, until, valueOf } from '../../testing/peers.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  openedWith,
  pendingTexts,
  quit,
  World,
} from './testing/world.ts';
import { expect, test } from 'vitest';

/** A lossless WebP picture of one pixel. */
const THUMBNAIL = Uint8Array.from(
  Buffer.from('UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64'),
);

function pendingIds(peer: Peer): MessageId[] {
  return peer.history.pending().map(({ id }) => id);
}

test('three voters without a quorum exchange every kind of record, which is final once when they meet', async () => {
  const people = await (await World.create()).threeVoters();
  const written: MessageId[][] = [];
  /** Reads all that was written before, then writes. */
  const visit = async <T>(index: number, write: (peer: Peer) => Promise<T>): Promise<T> => {
    const peer = await people[index].start();
    await until(() => expect(pendingIds(peer)).toEqual(expect.arrayContaining(written.flat())));
    const result = await write(peer);
    written[index] = peer.history
      .pending()
      .flatMap(({ author, id }) => (author === peer.status().key ? [id] : []));
    await quit(peer);
    return result;
  };

  const { list, text, topic } = await visit(0, async ({ messages, topics }) => ({
    topic: valueOf(await topics.getOrCreateTopic({ name: 'Lake' })),
    text: valueOf(await messages.sendText({ text: 'at nine' })),
    list: valueOf(
      await messages.sendList({
        text: 'Boat?',
        style: 'poll',
        isSingle: true,
        options: [{ label: 'Yes', seats: 0 }],
      }),
    ),
  }));
  const mistake = await visit(1, async ({ files, lists, messages }) => {
    valueOf(await messages.react({ message: text, emoji: '👍', isOn: true }));
    valueOf(await lists.checkedPick({ message: list, option: 1, isOn: true }));
    const intake = await files.startImport();
    await intake?.add(Buffer.from('photo'));
    const digest = (await intake?.end()) ?? '';
    const file = {
      digest,
      size: 5,
      name: 'lake.webp',
      media: 'picture',
      width: 1,
      height: 1,
      thumbnail: THUMBNAIL,
    } as const;
    valueOf(await messages.sendFile(file, { text: 'the lake' }));
    return valueOf(await messages.sendText({ text: 'a mistake' }));
  });
  await visit(2, async ({ history, messages, topics }) => {
    const [photo] = history
      .pending()
      .flatMap(({ payload }) => (payload.kind === 'text' && payload.file ? [payload.file] : []));
    expect(Uint8Array.from(photo.thumbnail)).toEqual(THUMBNAIL);
    valueOf(await topics.getOrCreateTopic({ name: 'Food' }));
    valueOf(await messages.sendText({ text: 'fine', replyTo: text }));
  });
  await visit(0, async ({ messages, topics }) => {
    valueOf(await messages.editMessage({ message: text, text: 'at ten' }));
    valueOf(await topics.renameTopic({ topic, name: 'Sea' }));
  });
  await visit(1, async ({ messages }) =>
    valueOf(await messages.deleteMessage({ message: mistake })),
  );
  await visit(2, async ({ history }) => {
    expect(history.pending().map(({ payload }) => payload.kind)).toEqual(
      expect.arrayContaining(['topic', 'text', 'reaction', 'pick', 'edit', 'deletion']),
    );
  });

  const peers = await Promise.all(people.map((person) => person.start()));
  const logs: MessageId[][] = [];
  for (const peer of peers) {
    await until(async () =>
      expect([pendingIds(peer), await peer.history.isErased(mistake)]).toEqual([[], true]),
    );
    const ids = (await peer.history.entries(1, 1_000)).map(({ id }) => id);
    for (const own of written) expect(ids.filter((id) => own.includes(id))).toEqual(own);
    logs.push(ids.filter((id) => written.flat().includes(id)));
  }
  expect(logs).toEqual([logs[0], logs[0], logs[0]]);
});

test.each(['pending', 'final'])('a deleted %s text is not posted again', async (state) => {
  const world = await World.create();
  const [ada, ben] = state === 'pending' ? await world.threeVoters() : await world.pairByMail();
  const keys = await ben.keys();
  let peer = await ada.startAndRead();
  const message = valueOf(await peer.messages.sendText({ text: 'regretted' }));
  valueOf(await peer.messages.editMessage({ message, text: 'regretted more' }));
  valueOf(await peer.messages.sendText({ text: 'kept' }));
  await quit(peer);
  expect(openedWith(keys, world.events).join()).toContain('regretted');

  peer = await ada.startAndRead();
  const postedSince = world.watch();
  valueOf(await peer.messages.deleteMessage({ message }));
  await quit(peer);
  expect(openedWith(keys, postedSince()).join()).not.toContain('regretted');
  for (const relay of world.relays) relay.lose();
  letPass(3 * DAY_MS);
  await quit(await ada.startAndRead());
  expect(openedWith(keys, world.events).join()).not.toContain('regretted');

  peer = await ben.start();
  await until(async () =>
    expect([...(await finalTexts(peer)), ...pendingTexts(peer)]).toEqual(['kept']),
  );
});

test('mail arrives although one relay floods, one stalls and one disappears', async () => {
  const world = await World.create(5);
  const [ada, ben] = await world.threeVoters();
  const [flooding, stalling, gone] = world.relays;
  flooding.faults.flood = 2_000;
  stalling.faults.stall = true;
  let peer = await ada.start();
  valueOf(await peer.messages.sendText({ text: 'one' }));
  await until(() => expect(gone.counters.openConnections).toBeGreaterThan(0));
  gone.disappear();
  valueOf(await peer.messages.sendText({ text: 'two' }));
  await quit(peer);

  peer = await ben.start();
  await until(() => expect(pendingTexts(peer)).toEqual(['one', 'two']));
  expect(peer.status().mailbox?.relays).toContainEqual({ url: gone.url, state: 'unreachable' });
});

test('an idle group posts nothing while members are away, also across restarts and days', async () => {
  const world = await World.create();
  const people = await world.threeVoters();
  const visitAll = async (): Promise<void> => {
    for (const person of people) await quit(await person.startAndRead());
  };
  const peer = await people[0].start();
  valueOf(await peer.messages.sendText({ text: 'the last word' }));
  await quit(peer);
  await visitAll();
  expect(world.events).not.toEqual([]);

  const postedSince = world.watch();
  await visitAll();
  letPass(3 * DAY_MS);
  await visitAll();
  expect(postedSince()).toHaveLength(0);
});

test.each([true, false])(
  'a message without a number is acknowledged, and marked as read (receipts: %s)',
  async (readReceipts) => {
    const [ada, ben] = await (await World.create()).threeVoters();
    const readPending = {};
    const visit = async (person, settings = DEFAULT_SETTINGS) => {
      const started: { peer?: Peer } = {};
      const session = fakeSession({
        settings,
        stored: { readPending },
        peer: { sendReadReceipt: (frame) => started.peer?.sendReadReceipt(frame) },
      });
      const tracker = new PresenceTracker(session, () => undefined);
      const receipts = new ReadReceiptSender(session);
      const readMark = () => receipts.readMark;
      const peer = (started.peer = await person.start({ readMark }));
      const { events } = person;
      const readOwnTo = () => {
        for (const { frame, from } of events.filter(({ kind }) => kind === 'ephemeral'))
          tracker.receive(from, frame);
        return tracker.view.readOwnTo;
      };
      Object.defineProperty(session, 'selfPerson', { value: peer.status().key });
      return { key: session.selfPerson, peer, readOwnTo, receipts };
    };
    const writer = await visit(ada);
    const text = valueOf(await writer.peer.messages.sendText({ text: 'at nine' }));
    await quit(writer.peer);

    const reader = await visit(ben, { ...DEFAULT_SETTINGS, readReceipts });
    await until(() => expect(pendingIds(reader.peer)).toContain(text));
    // The receipt is out before Ben looks at the message.
    await reader.peer.mailbox.flush();
    readPending[writer.key] = text;
    reader.receipts.sendIfChanged();
    await quit(reader.peer);

    const { peer, readOwnTo } = await visit(ada);
    const mail = () => peer.mailbox.deliveries().find(({ message }) => message === text);
    await until(() => expect(mail()?.deliveredTo).toEqual([reader.key]));
    await until(() => expect(readOwnTo()[reader.key]).toBe(readReceipts ? text : undefined));
    expect(pendingIds(peer)).toContain(text);
  },
);

test('a text is posted for a member who has just gone, although another member still reported it as online', async () => {
  const world = await World.create();
  // Ben's last heartbeat stays the newest for a while.
  const slow = { heartbeatMs: 3_000, evictAfterMs: 60_000 };
  const ada = await world.person(3, 'Ada').start(slow);
  const inviteLink = valueOf(await ada.membership.makeInvite({ until: 0, uses: 2 })).link;
  const ben = await world.person(2, 'Ben').start({ ...slow, inviteLink });
  const cleo = world.person(1, 'Cleo');
  const phone = await cleo.start({ ...slow, inviteLink, learner: true });
  await until(async () => {
    await ada.mailbox.flush();
    const { commit, mailbox, members, peers } = ada.status();
    expect([members.length, mailbox?.unreachable]).toEqual([3, []]);
    expect(peers.map((peer) => peer.commit)).toEqual([commit, commit]);
    expect(ben.status().peers.map((peer) => peer.commit)).toEqual([commit, commit]);
  });
  const posted = world.watch();
  await phone.close();
  await ada.messages.sendText({ text: 'You have just missed it' });
  const keys = await cleo.keys();
  await until(() => expect(openedWith(keys, posted()).join()).toContain('You have just missed it'));
});

test.each(['stop', 'close'] as const)(
  'a newcomer’s text is fetched, as its tick says, by an inviter who went (%s) before the newcomer had mail keys',
  async (end) => {
    const world = await World.create();
    const [ada, ben] = [world.person(2, 'Ada'), world.person(1, 'Ben')];
    const host = await ada.startAndRead();
    const guest = await ben.start({ inviteLink: await linkOf(host), mailbox: undefined });
    await until(() =>
      expect(guest.status()).toMatchObject({
        commit: host.status().commit,
        voterSets: [{ length: 2 }],
      }),
    );
    await host[end]();
    await guest.close();
    const writer = await ben.startAndRead();
    const text = valueOf(await writer.messages.sendText({ text: 'Thanks!' }));
    const mail = () => writer.mailbox.deliveries().find(({ message }) => message === text);
    await until(() => expect(mail()?.leftFor).toHaveLength(1));
    await writer.close();
    const reader = await ada.startAndRead();
    await until(async () =>
      expect([...pendingTexts(reader), ...(await finalTexts(reader))]).toContain('Thanks!'),
    );
  },
);
