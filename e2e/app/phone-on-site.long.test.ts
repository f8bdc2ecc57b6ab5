/** One phone's browser with a member's app in the test's process: a bug, erased storage, a direct chat, and a server's second name. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { answer, invitersAt, meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { linkOf, SILENT, valueOf } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { isFormerMember } from '../../shared/model.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { startClubServer } from '../processes/fixtures/club-server.ts';
import { joinOnSite, serveSite, shownTexts } from './browser-peer.ts';
import { PLANT_BUG, POISON } from './damage.ts';
import { PROVOKED_BUG } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import type { Phone } from './phone.ts';
import { switchAndWrite, throttle } from './switch-and-write.ts';
import { button } from './window-steps.ts';

const GROUP = 'Lake weekend';
let phone: Phone;

async function foundWithRelay(): Promise<TestApp> {
  const { close, url } = await startTestRelay();
  const mailbox = new MailServerProvider({ allowed: [url], candidates: [], logger: SILENT });
  onTestFinished(async () => {
    (await mailbox.relays()).close();
    await close();
  });
  const ada = await TestApp.open('Ada', { mailbox });
  await meet(GROUP, ada);
  valueOf(await peerIn(ada, GROUP).mailbox.servers.chooseRelays({ relays: [url] }));
  await expect.poll(() => ada.status(GROUP).mailbox?.state).toBe('on');
  return ada;
}

async function survivesBug(ada: TestApp): Promise<void> {
  const { page } = phone.app;
  launcher.console.provokes(new RegExp(PROVOKED_BUG));
  for (const worker of page.workers()) await worker.evaluate(PLANT_BUG);
  await phone.say(POISON);
  await page.getByText(t.endings.INTERNAL.title).waitFor();
  await phone.app.saveScreenshots('stopped-group-phone');
  await phone.tap(page.getByRole('button', { name: t.cards.tryAgain }));
  await expect.poll(() => shownTexts(phone)).toEqual([POISON]);
  await expect.poll(() => ada.texts(GROUP)).toEqual([POISON]);
}

async function comesBackAfterErasure(ada: TestApp, siteUrl: string): Promise<void> {
  const { app } = phone;
  const dialog = app.page.getByRole('dialog');
  const path = join(launcher.folder, 'saved.txt');
  await app.electron.evaluate(({ session }, to) => {
    session.defaultSession.on('will-download', (_, item) => item.setSavePath(to));
  }, path);
  await app.page.locator('.back-button').click();
  await app.openSettings('data');
  await button(app, t.devices.open).click();
  await dialog.getByRole('button', { name: t.recovery.make }).click();
  await app.page.getByText(t.recovery.wouldOpen([GROUP])).waitFor();
  await dialog.getByRole('button', { name: t.recovery.make }).click();
  await dialog.getByText(t.recovery.words.noted).click();
  const words = await dialog.getByRole('listitem').allInnerTexts();
  await button(app, t.recovery.words.save).click();
  await expect.poll(() => existsSync(path)).toBe(true);
  await button(app, english.saving.check.yes).click();
  // Members look for a newcomer's mail only once they know of the invite.
  const { key } = ada.status(GROUP).members.find(({ name }) => name === 'Ben');
  await expect
    .poll(() => peerIn(ada, GROUP).devices.descendantsOfDevice(key).invites)
    .toHaveLength(1);

  await app.page.goto('about:blank');
  await app.electron.evaluate(({ session }) => session.defaultSession.clearStorageData());
  await app.page.goto(new URL('app/', siteUrl).href);
  const { restore } = t.recovery;
  await button(app, restore.door).click();
  const chooser = app.page.waitForEvent('filechooser');
  await button(app, restore.choose).click();
  await (await chooser).setFiles(path);
  await app.page.getByLabel(restore.words).fill(words.join(' '));
  await button(app, restore.next).click();
  await button(app, restore.go).click();
  await expect.poll(() => shownTexts(phone)).toEqual([POISON]);
  await expect
    .poll(() => ada.status(GROUP).members.filter((member) => !isFormerMember(member)))
    .toHaveLength(2);
  expect(ada.people(GROUP)).toEqual(['Ada', 'Ben']);
}

async function writesToOneMember(ada: TestApp): Promise<void> {
  const ben = phone.app;
  await phone.tap(button(ben, t.common.more));
  await phone.tap(ben.page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }));
  await phone.tap(button(ben, 'Ada'));
  await ben.page.getByRole('button', { name: t.direct.write('Ada'), disabled: false }).waitFor();
  await ben.saveScreenshots('direct-card');
  const endThrottling = await throttle(phone);
  await switchAndWrite(phone, button(ben, t.direct.write('Ada')), 'Is it a surprise for Cleo?');
  await endThrottling();

  await expect.poll(() => invitersAt(ada)).toEqual(['Ben']);
  valueOf(await answer(ada, 'accept'));
  await expect.poll(() => ada.texts('Ben')).toEqual(['Is it a surprise for Cleo?']);
  await ada.say('Ben', 'It is. Not a word!');
  await expect
    .poll(() => shownTexts(phone))
    .toEqual(['Is it a surprise for Cleo?', 'It is. Not a word!']);
  expect(ada.texts(GROUP)).toEqual([POISON]);
  // Ada has just written, by mail.
  await ben.page.getByRole('banner').getByText(t.people.lastSeen.justNow).waitFor();
  await ben.saveScreenshots('direct-chat-phone');
}

test('a phone reopens a stopped group, comes back by its recovery file, and writes to one member', async () => {
  const [ada, site] = await Promise.all([foundWithRelay(), serveSite(launcher, null)]);
  phone = await joinOnSite(launcher, invitationPageUrl(site.url, await linkOf(peerIn(ada, GROUP))));
  await survivesBug(ada);
  await comesBackAfterErasure(ada, site.url);
  await writesToOneMember(ada);
  // The relay ends with this test.
  await phone.app.page.goto('about:blank');
});

test('an invitation under a second name leads to the server’s own', async () => {
  const { origin, peer } = await startClubServer(launcher.folder);
  onTestFinished(async () => void (await peer.kill()));
  const { link } = await peer.event('admin-invite');
  const { conversation, page } = phone.app;
  await page.goto(link.replace('127.0.0.1', 'localhost'), { waitUntil: 'commit' });
  await expect.poll(() => new URL(page.url()).origin).toBe(origin);
  await phone.join('Ada');
  await conversation.locator('[data-seq]').first().waitFor({ state: 'attached' });
});
