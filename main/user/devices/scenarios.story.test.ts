/** One person with several devices, in the situations in which that is hard. Whole apps run in this process. */
import { network } from '#platform/network';
import { t } from '../../../shared/i18n/texts.ts';
import { err } from '../../../shared/util/result.ts';
import type { Peer, PeerOptions } from '../../peer/assembly/peer.ts';
import { createRelayPool } from '../../peer/mailbox/nostr/pool.ts';
import type { Transport } from '../../peer/network/transport.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  SILENT,
  startPeer,
  until,
  valueOf,
} from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { sleep } from '../../util/clock.ts';
import { runCommand } from '../../groups/peer-handle/run-command.ts';
import { encodeNote } from '../common/note-format.ts';
import { linkedApp, TestApp, untilInStep } from './testing/apps.ts';
import { stageText, storedText } from '../../groups/settings/testing/stored.ts';
import { describe, expect, onTestFinished, test } from 'vitest';

/** Above every id that an app picks. */
const LEADING_ID = 2 ** 31 - 1;

/** A headless member who founds a group that the laptop joins. */
async function friendOf(laptop: TestApp, groupName: string, given: Partial<PeerOptions> = {}) {
  const { data, peer } = await startPeer(LEADING_ID, { name: 'Ben', groupName, ...given });
  await laptop.join(await linkOf(peer), groupName);
  const restart = async (): Promise<Peer> => (await startPeer(LEADING_ID, { data })).peer;
  return { peer, restart };
}

/** Ben, and Ada with a laptop and a desktop, in the group Choir. */
async function choir() {
  const laptop = await TestApp.open('Laptop');
  const { peer: ben, restart } = await friendOf(laptop, 'Choir');
  return { ben, restart, laptop, desktop: await linkedApp('Desktop', laptop) };
}

function untilUnread(app: TestApp, unread: number): Promise<void> {
  return until(() => expect(app.card('Choir').unread).toBe(unread));
}

async function untilFinal(app: TestApp, text: string): Promise<void> {
  await until(() => expect(app.texts('Choir')).toContain(text));
  await app.untilSettled('Choir');
  await until(() => expect(app.group('Choir').snapshot().pending).toEqual([]));
}

describe('staying in step', () => {
  test('the laptop reads, mutes, joins a group and goes; the desktop comes later and has it all', async () => {
    const { ben, desktop, laptop } = await choir();
    await desktop.quit();
    await ben.messages.sendText({ text: 'Read on the laptop' });
    await untilFinal(laptop, 'Read on the laptop');
    laptop.read('Choir');
    laptop.group('Choir').setNotificationLevel({ notificationLevel: 'calls' });
    await runCommand(laptop.group('Choir').peerHandle, ({ info }) =>
      info.renameSelf({ name: 'Ada L.' }),
    );
    const { peer: books } = await friendOf(laptop, 'Books');
    await until(() => expect(laptop.view.list[1]?.awaited).toBe(1));
    await laptop.quit();
    await ben.messages.sendText({ text: 'Read nowhere' });

    await desktop.start();
    await untilFinal(desktop, 'Read nowhere');
    await untilUnread(desktop, 1);
    await until(() => expect(desktop.groupNames).toEqual(['Books', 'Choir']));
    expect(desktop.card('Choir').notificationLevel).toBe('calls');
    expect(desktop.people('Choir')).toEqual(['Ada L.', 'Ben']);
    await until(() => expect(desktop.view.list.map(({ groups }) => groups.length)).toEqual([2, 2]));
    expect(books.status().members).toHaveLength(3);
    await until(() =>
      expect(desktop.group('Books').peerHandle?.newestInstance.devices.invites()).toHaveLength(1),
    );

    // Notes move the read marks, but must not cause further notes.
    desktop.read('Choir');
    await untilUnread(desktop, 0);
    expect(await desktop.devices.sendReadMarks()).toBe(true);
    await desktop.untilSettled('Choir');
    await until(() =>
      expect(desktop.group('Choir').snapshot().conversation.seq).toBe(ben.status().commit),
    );
    desktop.read('Choir');
    expect(await desktop.devices.sendReadMarks()).toBe(false);
  });

  test('what the user has answered on a laptop that then dies is not unread on the desktop, final or not', async () => {
    const { ben, desktop, laptop } = await choir();
    desktop.read('Choir');
    await desktop.quit();
    await ben.messages.sendText({ text: 'Do you come?' });
    await untilFinal(laptop, 'Do you come?');
    await laptop.say('Choir', 'Yes');
    await untilFinal(laptop, 'Yes');
    await laptop.kill();
    await ben.messages.sendText({ text: 'When?' });
    await desktop.start();
    await untilFinal(desktop, 'When?');
    await untilUnread(desktop, 1);
    // It is no read mark, which would reach the laptop too.
    const { lastSentElsewhere, readTo } = desktop.store.group(desktop.group('Choir').ref);
    expect(readTo).toBeLessThan(lastSentElsewhere.seq);

    await laptop.start();
    await untilFinal(laptop, 'When?');
    await ben.close();
    await desktop.quit();
    await laptop.say('Choir', 'At eight');
    await desktop.start();
    await until(() => expect(desktop.texts('Choir')).toContain('At eight'));
    await untilUnread(desktop, 0);
  });

  test('a text that was written offline answers nothing that was written after it', async () => {
    const { ben, desktop, laptop, restart } = await choir();
    desktop.read('Choir');
    await Promise.all([ben.close(), desktop.quit()]);
    await laptop.say('Choir', 'Written on the train');
    await laptop.kill();
    const back = await restart();
    await desktop.start();
    await back.messages.sendText({ text: 'Nobody has read this' });
    await untilFinal(desktop, 'Nobody has read this');
    await laptop.start();
    await untilFinal(desktop, 'Written on the train');
    await desktop.group('Choir').recountUnread();
    expect(desktop.card('Choir').unread).toBe(1);
  });

  test('a place in the notes that dates from before a fork hides no note', async () => {
    const { desktop, laptop } = await choir();
    const { ref } = desktop.group('Choir');
    await desktop.quit();
    const state = JSON.parse(storedText(desktop.root, 'devices'));
    Object.assign(state.groups[ref], { notesFrom: 1_000, fork: 'ab'.repeat(16) });
    stageText(desktop.root, 'devices', JSON.stringify(state));
    const before = laptop.status('Choir').commit;
    laptop.group('Choir').setNotificationLevel({ notificationLevel: 'off' });
    await until(() => expect(laptop.status('Choir').commit).toBeGreaterThan(before));
    await desktop.start();
    await until(() => expect(desktop.card('Choir').notificationLevel).toBe('off'));
  });

  test('two halves write, rename and mute; when they meet, nothing is missing and the newest choice holds', async () => {
    const { ben, desktop, laptop } = await choir();
    await Promise.all([ben.close(), desktop.kill()]);
    const act = async (app: TestApp, notificationLevel: 'off' | 'calls'): Promise<void> => {
      const group = app.group('Choir');
      await app.say('Choir', `From the ${app.name}`);
      await runCommand(group.peerHandle, ({ info }) =>
        info.renameSelf({ name: `Ada ${app.name}` }),
      );
      group.setNotificationLevel({ notificationLevel });
      await group.readTracker.state.setTopicLevel({
        topic: (notificationLevel === 'off' ? 'a' : 'b').repeat(16),
        level: 'calls',
      });
    };
    await act(laptop, 'off');
    await laptop.quit();
    await desktop.start();
    await until(() => desktop.group('Choir'));
    // A story's clock stands still while apps quit and start.
    await sleep(1_000);
    await act(desktop, 'calls');
    await laptop.start();
    await until(() => {
      for (const app of [laptop, desktop]) {
        expect(app.texts('Choir').toSorted()).toEqual(['From the Desktop', 'From the Laptop']);
        const { notificationLevel, muted } = app.store.group(app.group('Choir').ref) ?? {};
        expect([notificationLevel, muted?.length]).toEqual(['calls', 2]);
      }
      expect(laptop.people('Choir')).toEqual(desktop.people('Choir'));
    });
  });

  test('the device in use rings, and reading there silences the other, also without read receipts', async () => {
    const { ben, desktop, laptop } = await choir();
    for (const { store } of [laptop, desktop])
      store.saveSettings({ ...store.settings(), readReceipts: false });
    await until(() => expect(desktop.view.list[1]?.isOnline).toBe(true));
    for (const text of ['First', '@Ada, second']) {
      await ben.messages.sendText({ text });
      for (const app of [laptop, desktop]) await untilFinal(app, text);
      await untilUnread(desktop, 1);
      if (text !== 'First') await until(() => expect(laptop.ringing.size).toBe(1));
      laptop.read('Choir');
      await untilUnread(desktop, 0);
      expect([laptop.ringing.size, desktop.ringing.size]).toEqual([0, 0]);
    }
  });

  test('a thread that is read on one device is read on the other, also if that was off', async () => {
    const { ben, desktop, laptop } = await choir();
    const thread = await finalAt(ben, ben.messages.sendText({ text: '@Ada, who sings?' }));
    await untilFinal(laptop, '@Ada, who sings?');
    laptop.read('Choir');
    await untilUnread(desktop, 0);
    const answer = async (): Promise<void> => {
      await finalAt(ben, ben.messages.sendText({ text: 'I do', thread, isThreadOnly: true }));
      for (const app of [laptop, desktop]) await untilUnread(app, 1);
    };
    const readThread = (): null =>
      laptop
        .group('Choir')
        .readTracker.state.markThreadRead({ thread, seq: ben.status().commit, pending: [] });
    await answer();
    readThread();
    for (const app of [laptop, desktop]) await untilUnread(app, 0);
    await answer();
    await desktop.quit();
    readThread();
    await untilUnread(laptop, 0);
    await laptop.quit();
    await ben.messages.sendText({ text: 'Read nowhere' });
    await desktop.start();
    await untilFinal(desktop, 'Read nowhere');
    await untilUnread(desktop, 1);
  });

  test('a choice about privacy holds on all devices, also on one that is linked later or was off', async () => {
    const { desktop, laptop } = await choir();
    const choose = ({ store }: TestApp, chosen: object): void => {
      store.saveSettings({ ...store.settings(), ...chosen });
    };
    let toldToHost = {};
    desktop.store.onSettingsSaved((now) => (toldToHost = now));
    choose(laptop, { readReceipts: false, linkPreviews: true, nearby: false });
    const first = { readReceipts: false, linkPreviews: true, typingIndicators: true, nearby: true };
    await until(() => expect(desktop.store.settings()).toMatchObject(first));
    expect(toldToHost).toMatchObject(first);
    const tablet = await linkedApp('Tablet', desktop);
    await laptop.quit();
    expect(tablet.store.settings()).toMatchObject(first);

    choose(tablet, { readReceipts: true, typingIndicators: false });
    const second = { readReceipts: true, linkPreviews: true, typingIndicators: false };
    await until(() => expect(desktop.store.settings()).toMatchObject(second));
    await laptop.start();
    await until(() => expect(laptop.store.settings()).toMatchObject(second));
  });

  test('leaving a group on one device leaves it on the other, and no other member can ask for that', async () => {
    const { ben, desktop, laptop } = await choir();
    const { key } = desktop.status('Choir');
    const left = encodeNote({
      kind: 'left',
      group: desktop.card('Choir').sharedId,
      keys: [key],
    });
    await ben.notes.write('devices', left, { to: [key] });
    await desktop.untilSettled('Choir');
    laptop.group('Choir').setNotificationLevel({ notificationLevel: 'off' });
    await until(() => expect(desktop.card('Choir').notificationLevel).toBe('off'));
    await laptop.user.leaveGroup({ group: laptop.group('Choir').ref });
    await until(() => expect(desktop.store.groups()).toEqual([]));
  });
});

describe('linking', () => {
  test('the old device dies before its note, and the new one says so; after the note nobody needs it', async () => {
    const laptop = await TestApp.open('Laptop');
    const { peer, restart } = await friendOf(laptop, 'Choir');
    await peer.close();
    const dial = new Map([[laptop.status('Choir').id, '127.0.0.1:1']]);
    const desktop = await TestApp.open('Desktop', { dial });
    await desktop.askWith(await laptop.offerLink());
    await laptop.kill();
    await until(() => expect(desktop.view.responder).toMatchObject({ seemsUnreachable: true }));
    await desktop.devices.requests.endLinking();
    expect(desktop.manager.list()).toEqual([]);

    await laptop.start();
    await until(() => laptop.group('Choir'));
    expect(laptop.deviceNames).toEqual(['Laptop']);
    await laptop.link(desktop);
    await Promise.all([laptop.kill(), desktop.kill()]);
    expect(desktop.store.groups()).toEqual([]);
    await Promise.all([restart(), desktop.start()]);
    await until(() => expect(desktop.people('Choir')).toEqual(['Ada', 'Ben']));
    await until(() => expect(desktop.deviceNames).toEqual(['Desktop', 'Laptop']));
  });

  test('a link is for one device, and a no gives it nothing', async () => {
    const [laptop, first, second] = await Promise.all([
      TestApp.open('Laptop'),
      TestApp.open('First'),
      TestApp.open('Second'),
    ]);
    await laptop.startGroup('Choir');
    const link = await laptop.offerLink();
    await first.askWith(link);
    await second.session.startScreen.showInvite(link);
    await second.devices.requests.acceptLinking({ name: 'Second' });
    await until(() =>
      expect(second.view.responder).toEqual({ kind: 'failed', message: t.devices.request.expired }),
    );
    expect(laptop.view.initiator).toMatchObject({ kind: 'asking', name: 'First' });
    await laptop.devices.requests.endLinking();
    await until(() =>
      expect(first.view.responder).toEqual({ kind: 'failed', message: t.devices.request.refused }),
    );
    expect([first.manager.list(), laptop.deviceNames]).toEqual([[], ['Laptop']]);
  });

  test('a device with groups asks before it shares them; where both were members, one person remains', async () => {
    const [laptop, desktop] = [await TestApp.open('Laptop'), await TestApp.open('Desktop')];
    const { peer: ben } = await friendOf(laptop, 'Choir');
    await desktop.join(await linkOf(ben), 'Choir', 'Ada at home');
    await desktop.startGroup('Diary');
    await laptop.startGroup('Family');
    await laptop.link(desktop);
    await until(() => expect(desktop.groupNames).toEqual(['Choir', 'Diary', 'Family']));
    await desktop.untilSettled('Family');
    expect(desktop.view.responder).toEqual({ kind: 'sharing' });
    expect(desktop.view.withheld.toSorted()).toEqual(['Choir', 'Diary']);
    expect([desktop.status('Diary').members.length, desktop.view.list[1]?.awaited]).toEqual([1, 0]);

    await desktop.devices.requests.shareGroups();
    await until(() => {
      expect(laptop.groupNames).toEqual(['Choir', 'Diary', 'Family']);
      expect(desktop.groupNames).toEqual(['Choir', 'Diary', 'Family']);
      for (const app of [laptop, desktop]) expect(app.people('Choir')).toEqual(['Ada', 'Ben']);
    });
  });

  test('two devices that can’t dial each other link through the mailbox', async () => {
    const relays = await Promise.all([startTestRelay(), startTestRelay()]);
    onTestFinished(async () => void (await Promise.all(relays.map((relay) => relay.close()))));
    const urls = relays.map(({ url }) => url);
    const [laptop, desktop] = await Promise.all(
      ['Laptop', 'Desktop'].map((name) => {
        const pool = createRelayPool({ allowed: urls, logger: SILENT });
        onTestFinished(() => pool.close());
        const mailbox = { relays: () => Promise.resolve(pool) };
        return TestApp.open(name, { mailbox, createTransport: deafTransport });
      }),
    );
    await laptop.startGroup('Choir');
    valueOf(
      await runCommand(laptop.group('Choir').peerHandle, ({ mailbox }) =>
        mailbox.servers.chooseRelays({ relays: urls }),
      ),
    );
    await laptop.say('Choir', 'Before the link');
    await until(() => expect(laptop.group('Choir').lastStatus?.mailbox?.state).toBe('on'));
    await laptop.link(desktop);
    await until(() => expect(desktop.texts('Choir')).toEqual(['Before the link']));
    expect(desktop.status('Choir').peers.filter(({ connected }) => connected)).toEqual([]);
  });
});

describe('retiring', () => {
  test('one request retires a stolen device and what it has linked, in all groups, although they have not heard', async () => {
    const { ben, desktop, laptop } = await choir();
    await friendOf(laptop, 'Books');
    await untilInStep(laptop, desktop);
    const thief = await linkedApp('Thief', laptop);
    await laptop.group('Books').openGroup?.invites.makeInvite({ until: 0, uses: 0 });
    await untilInStep(laptop, desktop, thief);
    await Promise.all([laptop.quit(), thief.quit()]);
    const [, stolen, linked] = desktop.view.list;
    expect(stolen).toMatchObject({ name: 'Laptop', descendants: [linked?.id], openInvites: 1 });
    expect(linked).toMatchObject({ name: 'Thief', isVouched: false });

    await desktop.retire('Laptop', 'Thief');
    await until(() => expect(desktop.deviceNames).toEqual(['Desktop']));
    await desktop.startGroup('Later');
    await ben.messages.sendText({ text: 'After the theft' });
    await Promise.all([laptop.start(), thief.start()]);
    for (const { manager } of [laptop, thief]) {
      await until(() =>
        expect(manager.list().map((group) => group.hasMembershipEnded)).toEqual([true, true]),
      );
      expect(JSON.stringify(manager.list().map((group) => group.snapshot()))).not.toContain(
        'After the theft',
      );
    }
    expect(desktop.people('Choir')).toEqual(['Ada', 'Ben']);
    expect(desktop.group('Books').openGroup?.invites.getInvites()).toEqual([]);
    expect(desktop.group('Later').peerHandle?.newestInstance.devices.invites()).toEqual([]);
  });

  test('a retired device first meets one that has not heard either; its choices count for nothing once the news arrives', async () => {
    const { ben, desktop, laptop, restart } = await choir();
    await Promise.all([ben.close(), laptop.kill()]);
    await desktop.retire('Laptop');
    await desktop.quit();
    const [unaware] = await Promise.all([restart(), laptop.start()]);
    (await until(() => laptop.group('Choir'))).setNotificationLevel({ notificationLevel: 'off' });
    await laptop.devices.sendReadMarks();
    await laptop.untilSettled('Choir');
    const { key } = laptop.status('Choir');

    await desktop.start();
    await until(() => {
      expect(unaware.status().members.find((member) => member.key === key)?.retired).toBe(true);
      expect(laptop.groupNames).toEqual([]);
    });
    await desktop.say('Choir', 'Still here');
    await untilFinal(desktop, 'Still here');
    expect(desktop.card('Choir').notificationLevel).toBeNull();

    // It turns up again, and is linked like a new one.
    await desktop.link(laptop);
    await until(() => expect(laptop.texts('Choir')).toEqual(['Still here']));
    await until(() => expect(desktop.deviceNames).toEqual(['Desktop', 'Laptop']));
  });

  test('a retired device first meets a member who was away too; it is out once the news arrives, and can copy what it wrote', async () => {
    const { ben, desktop, laptop, restart } = await choir();
    const cleo = await joinPeer(1, ben);
    await until(() => expect(laptop.status('Choir').voterSets).toMatchObject([{ length: 4 }]));
    const { key } = laptop.status('Choir');
    await Promise.all([cleo.peer.close(), laptop.kill()]);
    await desktop.retire('Laptop');
    await until(() => expect(ben.status().voterSets).toMatchObject([{ length: 3 }]));
    await Promise.all([ben.close(), desktop.quit()]);

    const [{ peer: unaware }] = await Promise.all([
      startPeer(1, { data: cleo.data }),
      laptop.start(),
    ]);
    const group = await until(() => laptop.group('Choir'));
    await laptop.say('Choir', 'Meanwhile');
    await until(() => expect(unaware.history.pending().map(({ author }) => author)).toContain(key));

    const back = await restart();
    await until(() => expect(group.hasMembershipEnded).toBe(true));
    expect(JSON.stringify(group.snapshot())).toContain('Meanwhile');
    await finalAt(back, unaware.messages.sendText({ text: 'Going on' }));
    expect(unaware.status().members.find((member) => member.key === key)?.retired).toBe(true);
  });

  test('an admin can remove a person with three of five votes only after retiring a device', async () => {
    const { ben, desktop, laptop } = await choir();
    const third = await linkedApp('Third', laptop);
    await joinPeer(1, ben);
    const remove = () => ben.membership.removeMember({ who: laptop.status('Choir').key });
    await until(() => expect(ben.status().voterSets).toMatchObject([{ length: 5 }]));
    expect(await remove()).toMatchObject({ error: { reason: 'needed-for-quorum' } });
    valueOf(await ben.devices.retire({ device: third.status('Choir').key }));
    // Half of the votes are enough with the highest id.
    await until(() => expect(ben.status().voterSets).toMatchObject([{ length: 4 }]));
    await finalAt(ben, remove());
    await until(() => expect([laptop.groupNames, desktop.groupNames]).toEqual([[], []]));
  });

  test('in a group of one person the higher computer dies; once it is retired, the other goes on by itself', async () => {
    const laptop = await TestApp.open('Laptop');
    await laptop.startGroup('Choir', LEADING_ID);
    await laptop.say('Choir', 'Before');
    const desktop = await linkedApp('Desktop', laptop);
    await laptop.kill();
    await desktop.say('Choir', 'Meanwhile');
    await desktop.retire('Laptop');
    await untilFinal(desktop, 'Meanwhile');
    expect(desktop.texts('Choir')).toEqual(['Before', 'Meanwhile']);
    expect(desktop.status('Choir').voters).toHaveLength(1);
    expect(desktop.deviceNames).toEqual(['Desktop']);
  });
});

/** A transport whose dials reach nobody. */
function deafTransport(): Transport {
  const silent = err({ kind: 'silent', why: 'no route' } as const);
  return Object.assign(network.createTransport(), { dial: () => Promise.resolve(silent) });
}
