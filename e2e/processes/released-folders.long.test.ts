/** What released versions have stored opens whole, and goes on working. make-fixtures.ts has written it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/groups/devices/testing/apps.ts';
import { untilChatting, writeTo } from '../../main/groups/direct/testing/chats.ts';
import { openInviteStore } from '../../main/peer/keys/invite-store.ts';
import { finalTexts, pendingTexts, quit } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { copyOfFolder, startPeer, until, valueOf } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { isFormerMember } from '../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../shared/persons.ts';
import { mailboxAt } from './fixtures/frozen-mailbox.ts';
import { releasesSince } from './releases.ts';

const CHOIR = ['We sing on Friday.', 'I will be there.'];
const LIFT = 'Can you give me a lift?';

describe.each(releasesSince('74bf3fa6'))('of %s', (release) => {
  const frozen = (kind: string, name: string): string =>
    join(unpacked(new URL(`testdata/${release}-${kind}.tar.gz`, import.meta.url)), name);

  /** The apps that one opener starts reach each other. */
  function appOpener() {
    const given = { createTransport: atStoredPorts() };
    const open = (name: string) => TestApp.open(name, given, frozen('apps', name.toLowerCase()));
    return { given, open };
  }

  test('a text that was not posted goes out by mail, and a detached one is still there', async () => {
    const relay = await startTestRelay();
    onTestFinished(relay.close);
    const folders = [copyOfFolder(frozen('mail', 'ada')), copyOfFolder(frozen('mail', 'ben'))];
    const createTransport = atStoredPorts();
    const start = async (id: number) => {
      const mailbox = mailboxAt(relay);
      return (await startPeer(id, { data: folders[id - 1], createTransport, mailbox })).peer;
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
    const { open } = appOpener();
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
    const idOf = (name: string): string =>
      JSON.parse(readFileSync(frozen('apps', `${name}/groups/devices.json`), 'utf8')).self.id;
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
    const { given, open } = appOpener();
    const [ada] = [await open('Ada'), await open('Tablet')];
    await ada.untilSettled('Diary');
    const seeds = ada.status('Diary').members.map(({ address }) => address);
    const inviteStore = openInviteStore(copyOfFolder(frozen('apps', 'home/invites')));
    const { peer } = await startPeer(7, { ...given, inviteStore, seeds });
    await until(async () => expect(await finalTexts(peer)).toEqual(['Learn the alto part.']));
  });

  test('a recovery file brings the person back, and retires the lost devices', async () => {
    const { given, open } = appOpener();
    const [ben, fresh] = [await open('Ben'), await TestApp.open('New laptop', given)];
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
