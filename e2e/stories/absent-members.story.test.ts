/** What the windows of a group would show while members are away, and when they return. */
import { expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import * as peers from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { sleep } from '../../main/util/clock.ts';
import type { ChatState } from '../../renderer/store/chat-state.ts';
import { describeGroupHealth } from '../../renderer/store/group-health.ts';
import { applyEvent, INITIAL_STATE } from '../../renderer/store/reducer.ts';
import * as selectors from '../../renderer/store/selectors.ts';
import { DAY_MS } from '../../shared/util/durations.ts';

const { finalAt, linkOf, SILENT, until, valueOf } = peers;
const { askingForker, authorName, offeredTakeover, readMarksBy } = selectors;
const GROUP = 'Lake weekend';

const openApps = (...names: string[]) => Promise.all(names.map((name) => TestApp.open(name)));

async function screenOf(app: TestApp): Promise<ChatState> {
  const view = await app.session.getApp();
  const snapshot = app.group(GROUP).snapshot();
  return applyEvent(INITIAL_STATE, { kind: 'snapshot-loaded', app: view, snapshot });
}

async function submitJoin(app: TestApp, inviteLink: string, id: number | null): Promise<void> {
  const form = { id, name: app.name, host: '127.0.0.1', port: 0, seed: '', code: '', inviteLink };
  valueOf(await app.session.startScreen.joinGroup(form));
}

/** A group with typed ids, from 1 up. */
async function formGroup(founder: TestApp, ...others: readonly TestApp[]): Promise<void> {
  await founder.startGroup(GROUP, 1);
  for (const [at, app] of others.entries()) {
    await submitJoin(app, await linkOf(peerIn(founder, GROUP)), at + 2);
    await app.untilSettled(GROUP);
  }
  await until(() => expect(founder.status(GROUP).leader).toBe(others.length + 1));
}

function untilFinal(apps: readonly TestApp[], check: (texts: string[]) => void): Promise<void> {
  return until(() => {
    for (const app of apps) {
      expect(app.group(GROUP).snapshot().pending).toEqual([]);
      check([...app.texts(GROUP)]);
    }
  }, peers.LONG_WAIT_MS);
}

test('a join outlasts another group at the invite’s address, and succeeds once the inviter is online', async () => {
  const ann = await peers.startPeer(1, { groupName: GROUP, port: 7001 });
  await finalAt(ann.peer, ann.peer.messages.sendText({ text: 'Who comes along?' }));
  const link = await linkOf(ann.peer);
  await ann.peer.stop();
  const neighbour = await peers.startPeer(2, { port: 7001 });
  const bill = await TestApp.open('Bill');
  await submitJoin(bill, link, null);
  const failure = () => bill.manager.list()[0].phase.joinFailure;
  await expect.poll(failure).toBe('other-group');
  await neighbour.peer.stop();
  await expect.poll(failure).toBe('silent');
  await peers.startPeer(1, { data: ann.data });
  await untilFinal([bill], (texts) => expect(texts).toEqual(['Who comes along?']));
});

test('no fork is offered while a member may still return, and a newcomer can write meanwhile', async () => {
  const [ada, bill, carl] = await openApps('Ada', 'Bill', 'Carl');
  await formGroup(ada, bill);
  await ada.quit();
  await bill.say(GROUP, 'Me!');
  await bill.quit();

  await ada.start();
  await submitJoin(carl, await linkOf(peerIn(ada, GROUP)), 3);
  await until(() => carl.say(GROUP, 'Hello Ada!'));
  await until(() => expect(ada.texts(GROUP)).toEqual(['Hello Ada!']));
  await sleep(60_000);
  for (const app of [ada, carl]) {
    const screen = await screenOf(app);
    expect(app.people(GROUP)).toContain('Bill');
    expect([offeredTakeover(screen, Date.now()), askingForker(screen)]).toEqual([null, null]);
  }

  await bill.start();
  await untilFinal([ada, bill, carl], (texts) => expect(texts).toEqual(['Me!', 'Hello Ada!']));
});

test('a member who returns after a fork is asked to follow it, has every message, and only the new ones are unread', async () => {
  const [ada, bill] = await openApps('Ada', 'Bill');
  await formGroup(ada, bill);
  await ada.say(GROUP, 'Who comes along?');
  await untilFinal([ada, bill], (texts) => expect(texts).toHaveLength(1));
  await ada.quit();
  const own = ['I bring the tent.', 'And the stove.', 'And soup.', 'And a map.'];
  for (const text of own) await bill.say(GROUP, text);
  await untilFinal([bill], (texts) => expect(texts).toEqual(['Who comes along?', ...own]));
  bill.read(GROUP);
  await bill.quit();

  await ada.start();
  const offerIn = async (days: number) =>
    offeredTakeover(await screenOf(ada), Date.now() + days * DAY_MS);
  await until(async () => expect(await offerIn(8)).not.toBeNull());
  valueOf(await ada.group(GROUP).opener.forkGroup({ how: 'create' }));
  await ada.say(GROUP, 'I go alone.');

  await bill.start();
  await until(async () => {
    const screen = await screenOf(bill);
    expect(authorName(screen.status, askingForker(screen) ?? '')).toBe('Ada');
  }, peers.LONG_WAIT_MS);
  valueOf(await bill.group(GROUP).opener.forkGroup({ how: 'follow' }));
  const all = ['Who comes along?', 'I go alone.', ...own];
  await untilFinal([ada, bill], (texts) => expect(texts).toEqual(all));
  const { conversation, unread } = bill.group(GROUP).snapshot();
  expect(conversation.rows.map(({ kind }) => kind)).toContain('forked');
  expect([unread.count, conversation.rows[unread.first - 1].text]).toEqual([1, 'I go alone.']);
  await bill.say(GROUP, 'Sorry, I was on a train.');
  await untilFinal([ada], (texts) => expect(texts.at(-1)).toBe('Sorry, I was on a train.'));
});

test('while a new leader fetches what it has missed, a follower shows an election', async () => {
  const shown: string[] = [];
  const one = await peers.startPeer(1, {
    onEvent: (event) => {
      if (event.kind === 'status' && event.status.synchronising)
        shown.push(describeGroupHealth(event.status).kind);
    },
  });
  const [two, three] = [await peers.joinPeer(2, one.peer), await peers.joinPeer(3, one.peer)];
  await three.peer.close();
  // Many batches, but too few entries for the returning peer to let another one lead first.
  const sent = Array.from({ length: 100 }, () =>
    two.peer.messages.sendText({ text: 'long '.repeat(8_000) }),
  );
  await finalAt(one.peer, sent[99]);
  await two.peer.close();
  await until(() => expect(describeGroupHealth(one.peer.status()).kind).toBe('alone'));

  shown.length = 0;
  await peers.startPeer(3, { data: three.data });
  await until(() => expect(one.peer.status()).toMatchObject({ leader: 3, established: true }));
  expect(shown).toContain('electing');
});

test('three members claim one seat while the leader is killed, and all have the same queue', async () => {
  const apps = await openApps('Ada', 'Ben', 'Cleo');
  const [ada, , cleo] = apps;
  await formGroup(...apps);
  const options = [{ label: 'Boat', seats: 1 }];
  const list = { text: 'Who rents it?', style: 'task', isSingle: true, options } as const;
  const message = valueOf(await peerIn(ada, GROUP).messages.sendList(list));
  await untilFinal(apps, (texts) => expect(texts).toHaveLength(1));
  const pick = (app: TestApp) => peerIn(app, GROUP).lists.pick({ message, option: 1, isOn: true });
  await Promise.all([...apps.slice(0, 2).map(pick), pick(cleo).then(() => cleo.kill())]);
  await cleo.start();
  await until(() => {
    const queues = apps.map((app) => {
      const { conversation, pending } = app.group(GROUP).snapshot();
      expect(pending).toEqual([]);
      return conversation.rows.find(({ id }) => id === message).list.options[0].by;
    });
    expect(queues[0]).toHaveLength(3);
    expect(queues).toEqual(apps.map(() => queues[0]));
  });
});

test('the list of groups marks a message that nobody else has', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet(GROUP, ada, ben);
  await ben.quit();
  await until(() => expect(ada.group(GROUP).hasConnectedPeer).toBe(false));
  await sleep(1_000);
  await ada.say(GROUP, 'Anybody?');
  await until(() => expect(ada.card(GROUP).hasUnsent).toBe(true));
  await ben.start();
  await until(() => expect(ada.card(GROUP).hasUnsent).toBeUndefined());
});

test('three people who are never online together hold a conversation, and the writer sees who has read it', async () => {
  const relay = await startTestRelay();
  onTestFinished(() => relay.close());
  const withMail = () => ({
    mailbox: new MailServerProvider({ allowed: [relay.url], candidates: [], logger: SILENT }),
  });
  async function visit(app: TestApp, work: () => Promise<unknown>): Promise<void> {
    app.given = withMail();
    await app.start();
    await work();
    await sleep(5_000);
    for (const group of app.manager.list()) expect(group.unreplicated.messages).toBe(0);
    await app.quit();
  }
  const reads = (app: TestApp, texts: readonly string[]) =>
    until(() => expect(app.texts(GROUP)).toEqual(texts)).then(() => app.read(GROUP));
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  for (const app of [ada, ben, cleo]) await app.quit();
  let link = '';
  await visit(ada, async () => {
    await meet(GROUP, ada);
    const { mailbox, membership } = peerIn(ada, GROUP);
    valueOf(await mailbox.servers.chooseRelays({ relays: [relay.url] }));
    await until(() => expect(ada.status(GROUP).mailbox?.state).toBe('on'));
    link = valueOf(await membership.makeInvite({ until: 0, uses: 2 })).link;
  });
  for (const app of [ben, cleo]) await visit(app, () => submitJoin(app, link, null));

  const talk = ['Who comes to the lake?', 'I do, with skates.'];
  await visit(ada, async () => {
    await until(() => expect(ada.people(GROUP)).toEqual(['Ada', 'Ben', 'Cleo']));
    await ada.say(GROUP, talk[0]);
  });
  await visit(ben, () => reads(ben, [talk[0]]).then(() => ben.say(GROUP, talk[1])));
  await visit(cleo, () => reads(cleo, talk));
  await visit(ada, async () => {
    await reads(ada, talk);
    const { seq } = ada
      .group(GROUP)
      .snapshot()
      .conversation.rows.find(({ text }) => text === talk[0]);
    await until(async () => {
      const screen = await screenOf(ada);
      for (const { key } of screen.status.members.filter(({ name }) => name !== 'Ada'))
        expect(readMarksBy(screen, key)[0].readTo).toBeGreaterThanOrEqual(seq);
    });
  });
});
