/** Linking a device, between whole apps in this process. */
import { t } from '../../../shared/i18n/texts.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { linkOf, startPeer, until, valueOf } from '../../peer/testing/peers.ts';
import { decodeNote } from '../common/note-format.ts';
import { peerIn } from '../direct/testing/chats.ts';
import { deviceNote } from './device-note.ts';
import { PAIRING_REF } from './device-service-deps.ts';
import { linkedApp, TestApp, untilInStep } from './testing/apps.ts';
import { damageRow, storedText } from '../../groups/settings/testing/stored.ts';
import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';

describe('linking', () => {
  test('copied links bring all groups after one question, and a damaged one none', async () => {
    const [tab, icon] = [await TestApp.open('Tab'), await TestApp.open('Icon')];
    for (const name of ['Choir', 'Family']) await tab.startGroup(name);
    const { leftOut, text } = await tab.devices.makeLinks();
    expect(leftOut).toEqual([]);
    const cut = await icon.devices.requests.beginLinking({
      link: text.slice(0, text.lastIndexOf('ticket=') + 50),
    });
    expect(cut).toMatchObject({ error: { message: t.devices.request.damaged } });
    await icon.session.startScreen.showInvite(text);
    expect([icon.view.responder?.kind, icon.manager.list()]).toEqual(['question', []]);
    await icon.devices.requests.acceptLinking({ name: 'Icon' });
    await untilInStep(tab, icon);
    expect([icon.people('Choir'), icon.people('Family')]).toEqual([['Ada'], ['Ada']]);
    await until(() => expect(tab.deviceNames).toEqual(['Tab', 'Icon']));
  });

  test('devices of one name are numbered alike on each of them, and while linking', async () => {
    const [first, second] = [await TestApp.open('Android'), await TestApp.open('Android')];
    await first.startGroup('Choir');
    const number = await second.askWith(await first.offerLink());
    expect(first.view.initiator).toMatchObject({ kind: 'asking', name: 'Android (2)' });
    await first.devices.requests.confirmDevice({ number });
    await until(() => {
      expect(first.view.initiator).toMatchObject({ kind: 'linked', name: 'Android (2)' });
      expect(first.deviceNames).toEqual(['Android', 'Android (2)']);
      expect(second.deviceNames).toEqual(['Android (2)', 'Android']);
    });
  });

  test('a copy ends the links of the one before, and a link that has ended says so', async () => {
    const [tab, icon] = [await TestApp.open('Tab'), await TestApp.open('Icon')];
    await tab.startGroup('Choir');
    const [first, second] = [await tab.devices.makeLinks(), await tab.devices.makeLinks()];
    await icon.paste(first.text);
    const failed = { kind: 'failed', message: t.devices.request.expired };
    await until(() => expect([icon.view.responder, icon.manager.list()]).toEqual([failed, []]));
    await icon.paste(second.text);
    await untilInStep(tab, icon);
  });

  test('after damage to its file a device still lists the others, can retire them, and takes no stranger’s link', async () => {
    const [laptop, stranger] = [await TestApp.open('Laptop'), await TestApp.open('Stranger')];
    await laptop.startGroup('Family');
    await stranger.startGroup('Bait');
    const desktop = await linkedApp('Desktop', laptop);
    await desktop.quit();
    damageRow(desktop.root, 'devices');
    await desktop.start();
    await until(() => expect(desktop.deviceNames).toEqual(['Desktop', '']));
    await desktop.session.startScreen.showInvite((await stranger.devices.makeLinks()).text);
    expect(desktop.view.responder).toMatchObject({ message: t.devices.request.alreadyLinked });
    await desktop.retire('');
    await until(() => expect(desktop.deviceNames).toEqual(['Desktop']));
  });

  test('shares nothing before the confirmation, and then the groups with name, admin rights and mutes', async () => {
    const [laptop, desktop] = [await TestApp.open('Laptop'), await TestApp.open('Desktop')];
    await laptop.startGroup('Choir');
    await laptop.startGroup('Family');
    await laptop.say('Choir', 'Before the link');
    laptop.group('Family').setNotificationLevel({ notificationLevel: 'off' });
    const commit = await until(() => {
      expect(laptop.status('Choir').members[0].deviceId).toBeDefined();
      expect(laptop.status('Choir').pendingCount).toBe(0);
      return laptop.status('Choir').commit;
    });

    const link = await laptop.offerLink();
    expect(link).toMatch(/^lockstep:\/\/link\?/);
    expect(link).not.toMatch(/Ada|Choir|Family/);
    const number = await desktop.askWith(link);
    expect(laptop.view.initiator).toMatchObject({ kind: 'asking', name: 'Desktop', number });
    await laptop.devices.requests.confirmDevice({ number: 'another' });
    expect(laptop.view.initiator?.kind).toBe('asking');
    expect([desktop.manager.list(), readdirSync(desktop.store.folder).sort()]).toEqual([
      [],
      [PAIRING_REF],
    ]);
    expect(laptop.status('Choir')).toMatchObject({ commit, pendingCount: 0 });

    await laptop.devices.requests.confirmDevice({ number });
    await untilInStep(laptop, desktop);
    expect(desktop.deviceNames).toEqual(['Desktop', 'Laptop']);
    expect(desktop.people('Choir')).toEqual(['Ada']);
    const status = desktop.status('Choir');
    expect(personKeyOf(status)).toBe(laptop.status('Choir').key);
    expect(status.members.find(({ key }) => key === status.key)?.admin).toBe(true);
    await until(() => {
      expect(desktop.texts('Choir')).toEqual(['Before the link']);
      expect(desktop.card('Family').notificationLevel).toBe('off');
      for (const { store } of [laptop, desktop])
        expect(existsSync(store.folderOf(PAIRING_REF))).toBe(false);
    });
  });

  test('a “join us” that is a link between devices only asks, and no form takes it', async () => {
    const { peer: mallory } = await startPeer(1, { name: 'Mallory', groupName: 'Party' });
    const [trickster, ada] = [await TestApp.open('Other'), await TestApp.open('Laptop')];
    await trickster.startGroup('Party');
    const forOneGroup = valueOf(await mallory.devices.makeInvite({ kind: 'link' })).link;
    for (const link of [await trickster.offerLink(), forOneGroup]) {
      const inviteLink = `Join us!\n${link.slice(0, 60)}\n${link.slice(60)}`;
      const refusal = { ok: false, error: { message: t.devices.request.notInvitation } };
      expect(ada.session.startScreen.readInvite({ link: inviteLink })).toMatchObject(refusal);
      const form = { id: null, name: 'Ada', host: '127.0.0.1', port: 0, seed: '', code: '' };
      expect(await ada.session.startScreen.joinGroup({ ...form, inviteLink })).toMatchObject(
        refusal,
      );
      await ada.session.startScreen.showInvite(inviteLink);
      expect(ada.view.responder).toEqual({ kind: 'question', usesInternet: false });
      await ada.devices.requests.endLinking();
      expect([ada.view.responder, ada.manager.list()]).toEqual([null, []]);
    }
    expect(trickster.view.initiator?.kind).toBe('waiting');
    expect(mallory.status().members).toHaveLength(1);
    expect(await ada.devices.requests.beginLinking({ link: await linkOf(mallory) })).toMatchObject({
      error: { message: t.devices.request.isInvitation },
    });
  });
});

test('no commit records the invite to a later group before its offer is written', async () => {
  const laptop = await TestApp.open('Laptop');
  await laptop.startGroup('Choir');
  const desktop = await linkedApp('Desktop', laptop);
  const storedInvites = () => {
    laptop.store.flush();
    const { groups } = JSON.parse(storedText(laptop.root, 'devices'));
    return Object.keys(groups[laptop.group('Family').ref]?.issued ?? {});
  };
  const { notes } = peerIn(laptop, 'Choir');
  const [write, beforeOffer] = [notes.write.bind(notes), []];
  vi.spyOn(notes, 'write').mockImplementation((channel, content, recipients) => {
    if (decodeNote(deviceNote, content)?.kind === 'groups') beforeOffer.push(storedInvites());
    return write(channel, content, recipients);
  });
  await laptop.startGroup('Family');
  await desktop.untilSettled('Choir', 'Family');
  expect([beforeOffer, storedInvites().length]).toEqual([[[]], 1]);
});
