/**
 * What released versions have stored opens whole, and goes on working. make-fixtures.ts has written it. Backups, and what
 * needs a process, are in released-data.long.test.ts; logs, links and letters in released-groups.story.test.ts.
 */
import { scryptSync } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { storedText } from '../../main/groups/settings/testing/stored.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { peerIn, untilChatting, writeTo } from '../../main/user/direct/testing/chats.ts';
import {
  answerInvitation,
  keyIn,
  peopleViewOf,
  requestsOf,
  untilContacts,
} from '../../main/user/people/testing/people.ts';
import { openInviteStore } from '../../main/peer/keys/invite-store.ts';
import { expectFile, PHONE } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import {
  finalTexts,
  letPass,
  numberedTexts,
  pendingTexts,
  quit,
} from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { copyOfFolder, startPeer, until, valueOf } from '../../main/peer/testing/peers.ts';
import { crypto } from '../../main/platform/crypto.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { isFormerMember } from '../../shared/model.ts';
import { devicesOf, personKeyOf, selfMemberOf } from '../../shared/persons.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { EMPTY_FOLD_STATE, foldEntries } from '../../shared/view/fold.ts';
import { MAIL_ONLY, mailboxAt, setClockAfter } from './fixtures/frozen-mailbox.ts';
import { frozenData, RELEASES, releasesSince } from './releases.ts';

const CHOIR = ['We sing on Friday.', 'I will be there.'];
const LIFT = 'Can you give me a lift?';

describe.each(releasesSince('74bf3fa6'))('of %s', (release) => {
  const frozen = (kind: string, name: string): string => join(frozenData(release, kind), name);
  const open = (name: string) => TestApp.open(name, {}, frozen('apps', name.toLowerCase()));
  /** These folders don't say when they were frozen, and the host's clock may be behind them. */
  const setClock = (): void => setClockAfter(frozenData(RELEASES.at(-1), 'records'), DAY_MS);

  test('a text that was not posted goes out by mail, and a detached one is still there', async () => {
    setClock();
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const folders = [copyOfFolder(frozen('mail', 'ada')), copyOfFolder(frozen('mail', 'ben'))];
    const start = async (id: number) => {
      const mailbox = mailboxAt(relay);
      return (await startPeer(id, { data: folders[id - 1], mailbox })).peer;
    };
    const texts = ['la'.repeat(10_000), 'Bring a torch.', 'The key is under the mat.'];

    relay.disappear();
    let ben = await start(2);
    expect(pendingTexts(ben)).toEqual(['Bring a torch.']);
    await ben.close();
    let ada = await start(1);
    expect(pendingTexts(ada)).toEqual(texts);
    // Only the stored mail state knows that the first two were posted.
    await until(() => expect(ada.status().mailbox).toMatchObject({ state: 'on', unposted: 1 }));
    await ada.close();

    relay.reappear();
    ada = await start(1);
    await quit(ada);
    ben = await start(2);
    await until(async () =>
      expect([...(await finalTexts(ben)), ...pendingTexts(ben)]).toContain(texts[2]),
    );

    ada = await start(1);
    for (const peer of [ada, ben])
      await until(async () => expect(await finalTexts(peer)).toEqual(texts));
  });

  test('an app opens with its chats, devices, settings and draft, and finds the other apps', async () => {
    setClock();
    const ada = await open('Ada');
    await until(() => {
      expect(ada.groupNames).toEqual(['Ben', 'Choir', 'Diary']);
      expect(ada.groupNames.map((name) => ada.texts(name))).toEqual([
        [LIFT],
        CHOIR,
        ['Learn the alto part.'],
      ]);
      expect(ada.deviceNames).toEqual(['Ada', 'Tablet']);
      expect(ada.recovery.view()?.file?.opens).toEqual(ada.groupNames);
    });
    // The logs alone would bring the names back, but not this device's own key.
    const devicesAt = (name: string): string =>
      releasesSince('72161344e').includes(release)
        ? storedText(copyOfFolder(frozen('apps', name)), 'devices')
        : readFileSync(frozen('apps', `${name}/groups/devices.json`), 'utf8');
    const idOf = (name: string): string => JSON.parse(devicesAt(name)).self.id;
    expect(ada.view.list.map(({ id }) => id)).toEqual([idOf('ada'), idOf('tablet')]);
    expect(ada.people('Choir')).toEqual(['Ada', 'Ben']);
    expect(ada.card('Choir').isPinned).toBe(true);
    expect(ada.session.view().settings).toMatchObject({ theme: 'dark', readReceipts: false });
    expect(ada.session.drafts.textOf(ada.group('Choir').ref, undefined)).toBe('Shall I bring');

    const [tablet, ben] = [await open('Tablet'), await open('Ben')];
    await until(() =>
      expect([tablet.groupNames, ben.groupNames.length]).toEqual([ada.groupNames, 2]),
    );
    // It is still their chat of two, so Ben gets no second one.
    valueOf(await writeTo(ben, 'Choir', 'Ada'));
    expect(ben.session.selected).toBe(ben.group('Ada').ref);
    await ben.say('Ada', 'Yes.');
    await untilChatting(ada, ben, [LIFT, 'Yes.']);
    await until(() => expect(tablet.texts('Ben')).toEqual([LIFT, 'Yes.']));
    // The two devices still trust each other.
    await ada.startGroup('Chess');
    await tablet.untilSettled('Chess');
  });

  test('the invite in the user’s folder admits another peer by an address alone', async () => {
    setClock();
    const [ada] = [await open('Ada'), await open('Tablet')];
    await ada.untilSettled('Diary');
    const seeds = ada.status('Diary').members.map(({ address }) => address);
    const inviteStore = openInviteStore(copyOfFolder(frozen('apps', 'home/invites')));
    const { peer } = await startPeer(7, { inviteStore, seeds });
    await until(async () => expect(await finalTexts(peer)).toEqual(['Learn the alto part.']));
  });

  test('a recovery file brings the person back, and retires the lost devices', async () => {
    setClock();
    // The host's own scrypt is a cheaper one.
    vi.spyOn(crypto, 'scrypt').mockImplementation((password, salt, { length, ...effort }) =>
      Promise.resolve(scryptSync(password, salt, length, { ...effort, maxmem: 2 ** 26 })),
    );
    const [ben, fresh] = [await open('Ben'), await TestApp.open('New laptop')];
    const file = readFileSync(frozen('apps', 'recovery.txt'));
    const words = readFileSync(frozen('apps', 'words.txt'), 'utf8');
    const read = valueOf(await fresh.recovery.readRecoveryFile({ file, words }));
    expect(read?.opens.toSorted()).toEqual(['Ben', 'Choir', 'Diary']);
    valueOf(await fresh.recovery.restoreFromFile({ file, words, retiresOthers: true }));
    await until(() => {
      expect([fresh.texts('Choir'), fresh.texts('Ben')]).toEqual([CHOIR, [LIFT]]);
      const own = fresh.status('Choir');
      const devices = devicesOf(personKeyOf(own), ben.status('Choir').members);
      expect(devices).toHaveLength(3);
      expect(devices.filter((member) => !isFormerMember(member))).toMatchObject([{ key: own.key }]);
    });
    expect(ben.people('Choir')).toEqual(['Ada', 'Ben']);
  });
});

describe.each(releasesSince('cff1efbd2'))('of %s', (release) => {
  test('a profile, open invitations, a lock-out and an inheritance hold, and go on', async () => {
    const frozen = frozenData(release, 'people');
    const told = JSON.parse(readFileSync(join(frozen, 'told.json'), 'utf8'));
    const picture = Buffer.from(told.picture, 'base64');
    setClockAfter(frozen, HOUR_MS);
    const open = (name: string) => TestApp.open(name, {}, join(frozen, name));
    const lineAt = async (app: TestApp, group: string) =>
      (await peerIn(app, group).lists.resultOf(told.lists[group])).list.options[0].by;

    // Alone, Ada has only what she has stored.
    const ada = await open('ada');
    await untilContacts(ada, ['Ben 1', 'Cleo 2']);
    await until(() =>
      expect(peopleViewOf(ada)).toMatchObject({
        invitations: [{ groupNames: ['Chess'] }],
        sent: [{ to: { name: 'Ben' } }],
      }),
    );
    const profile = await requestsOf(ada).getProfile();
    expect([profile.name, Buffer.from(profile.picture)]).toEqual(['Ada L.', picture]);
    const entries = await peerIn(ada, 'Club').history.entries(1, told.hashes.length);
    expect(entries.map(({ hash }) => Buffer.from(hash).toString('hex'))).toEqual(told.hashes);
    expect(entries.map(({ body }) => body[0])).toEqual(expect.arrayContaining([103, 104, 105]));

    const [cleo, ben] = [await open('cleo'), await open('ben')];
    for (const app of [ada, cleo, ben])
      await until(async () => {
        expect(await lineAt(app, 'Club')).toEqual([keyIn(ben, 'Club'), keyIn(cleo, 'Club')]);
        expect(app.people('Club')).toEqual(['Ada L.', 'Ben', 'Cleo']);
      });
    const waiting = keyIn(cleo, 'Committee');
    expect(await lineAt(ada, 'Committee')).toEqual([told.earlier.Committee, waiting]);

    // The lost phone has been off since before the lock-out.
    for (const group of ['Club', 'Committee']) await ada.say(group, 'secret');
    await ada.untilSettled('Club', 'Committee');
    const lost = await open('lost');
    await until(() =>
      expect(lost.manager.list().map((one) => one.hasMembershipEnded)).toEqual([true, true]),
    );
    expect(JSON.stringify(lost.manager.list().map((one) => one.snapshot()))).not.toContain(
      'secret',
    );

    valueOf(await answerInvitation(ben, ['Committee']));
    valueOf(await answerInvitation(ada, ['Chess']));
    await until(async () => {
      expect(await lineAt(cleo, 'Committee')).toEqual([keyIn(ben, 'Committee'), waiting]);
      expect(cleo.people('Chess')).toEqual(['Ada L.', 'Cleo']);
      expect(selfMemberOf(ada.status('Chess')).picture?.size).toBe(picture.length);
      for (const app of [ada, cleo, ben])
        expect(peopleViewOf(app)).toMatchObject({ invitations: [], sent: [] });
    });
    // The logs alone would bring most of this back, but a damaged file costs the device's id.
    const { deviceId } = selfMemberOf(ada.status('Club'));
    await until(() => expect(selfMemberOf(ada.status('Chess')).deviceId).toBe(deviceId));
  });
});

test.each(releasesSince('93946768'))(
  'the records of %s lead to its sealed history and file, and both open',
  async (release) => {
    const frozen = frozenData(release, 'blobs');
    setClockAfter(frozen, DAY_MS);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const { peer } = await startPeer(1, {
      ...PHONE,
      data: copyOfFolder(join(frozen, 'ben')),
      mailbox: { ...mailboxAt(relay), fileServers: { allowed: /^http:\/\/127\.0\.0\.1:\d+$/ } },
    });

    for (const url of await until(() => {
      const { fileServers } = peer.status().mailbox;
      expect(fileServers).toHaveLength(2);
      return fileServers;
    })) {
      const server = await startTestFileServer({ port: Number(new URL(url).port) });
      onTestFinished(server.close);
      for (const hash of readdirSync(join(frozen, 'server')))
        server.blobs.set(hash, readFileSync(join(frozen, 'server', hash)));
    }

    const verses = Array.from({ length: 250 }, (_, i) => `Verse ${i + 1}`);
    await until(async () => expect(await finalTexts(peer)).toEqual([...verses, 'The end']));
    const message = readFileSync(join(frozen, 'message.txt'), 'utf8');
    await expectFile(peer, message, Buffer.from('North along the shore.\n'));
  },
);

test.each(releasesSince('28ed89e6'))(
  'a moved event, a seat notice, a replacement and a handover of %s take effect',
  async (release) => {
    const frozen = frozenData(release, 'records');
    const { hashes, message, replacement } = JSON.parse(
      readFileSync(join(frozen, 'told.json'), 'utf8'),
    );
    setClockAfter(frozen, HOUR_MS);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const { events, peer } = await startPeer(3, {
      ...PHONE,
      data: copyOfFolder(join(frozen, 'ben')),
      mailbox: mailboxAt(relay),
    });

    const entries = await peer.history.entries(1, 1_000);
    expect(entries.map(({ hash }) => Buffer.from(hash).toString('hex'))).toEqual(hashes);
    const move = releasesSince('72161344e').includes(release) ? 63 : 100;
    expect(entries.map(({ body }) => body[0])).toEqual(
      expect.arrayContaining([40, move, 101, 102]),
    );
    expect((await peer.lists.resultOf(message))?.list).toMatchObject({
      event: { start: Date.UTC(2127, 2, 27), place: 'Island', sequence: 1 },
      options: [{ by: [replacement.replacedBy] }],
    });
    const { updates } = foldEntries(EMPTY_FOLD_STATE, entries, () => true, peer.rulingsFrom(1));
    const rows = updates.map(({ row }) => row);
    expect(rows).toContainEqual(expect.objectContaining({ kind: 'removal', ...replacement }));
    expect(rows).toContainEqual(
      expect.objectContaining({ kind: 'seat-notice', who: replacement.replacedBy }),
    );
    // The handover is pending, because its author has given up the only vote.
    await until(() => expect(events).toContainEqual({ kind: 'takeover-due' }));
  },
);

test.each([1, 60])(
  'the follower of a fork of 93946768 gets its numbers by mail on day %i',
  async (days) => {
    const frozen = frozenData('93946768', 'fork');
    const texts = ['Welcome to the club.', 'Who has the key?', 'I have it.'];
    setClockAfter(frozen, days * DAY_MS);
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const folders = copyOfFolder(frozen);

    /** Reads and answers the mail an hour after the last visit, and returns what the phone then has. */
    async function visit(id: number, name: string) {
      letPass(HOUR_MS);
      const options = { ...MAIL_ONLY, data: join(folders, name), mailbox: mailboxAt(relay) };
      const { peer } = await startPeer(id, options);
      await until(() => {
        expect(peer.status().mailbox?.relays).toMatchObject([{ state: 'ok' }, { state: 'ok' }]);
        expect(peer.status().mailbox?.isFetching).toBeUndefined();
      });
      await peer.mailbox.flush();
      const rows = await numberedTexts(peer);
      const pending = peer.history.pending().map(({ payload }) => payload.kind);
      await quit(peer);
      return { rows, pending };
    }

    const cleo = await visit(1, 'cleo');
    expect(cleo.rows.map(([, text]) => text)).toEqual(texts.slice(0, 1));
    const ben = await visit(2, 'ben');
    expect(ben.rows.map(([, text]) => text)).toEqual(texts);
    for (let round = 0; round < 2; round++) {
      await visit(1, 'cleo');
      await visit(2, 'ben');
    }
    const repaired = { rows: ben.rows, pending: [] };
    expect(await visit(1, 'cleo')).toEqual(repaired);
    expect(await visit(2, 'ben')).toEqual(repaired);
  },
);
