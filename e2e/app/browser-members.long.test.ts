/** Members in browsers, on the real page: one invites another, and an admin shuts both out. */
import { expect, test } from 'vitest';
import { finalAt } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { groupOnSite } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { joinWifi, Phone, scanCode } from './phone.ts';

test('a phone sends a photo and invites a phone; People marks both, and an admin forbids browsers', async () => {
  launcher.console.provokes(/^connection-refused .*NOT_INVITED/);
  const ada = await launcher.open();
  await joinWifi(ada, '192.0.2.7');
  await ada.enterNewGroup('Class 7b');
  await ada.say('Good morning');
  await ada.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  await ada.page.getByRole('button', { name: t.invite.places.here.name }).click();
  await ada.page.getByRole('tab', { name: t.invite.ways.phones }).click();
  const bens = await Phone.open(launcher, await scanCode(ada));
  await bens.join('Ben');
  await ada.page.keyboard.press('Escape');

  const { page } = bens.app;
  await bens.say('Hello from the last row');
  const photo = {
    name: 'photo.jpg',
    mimeType: 'image/jpeg',
    buffer: await page.screenshot({ type: 'jpeg' }),
  };
  await page.getByLabel(t.touch.sources.camera).setInputFiles(photo);
  await page.getByRole('button', { name: t.files.takeOff(photo.name) }).waitFor();
  await bens.app.saveScreenshots('phone-draft');
  await bens.say('My screen');
  await ada.conversation.locator('.picture').waitFor();
  await bens.app.saveScreenshots('phone-conversation');
  await bens.tap(page.getByRole('button', { name: t.common.more, exact: true }));
  await bens.tap(page.getByRole('menuitem', { name: t.invite.title }));
  const url = await scanCode(bens.app);
  await bens.app.saveScreenshots('phone-invites');
  const cleos = await Phone.open(launcher, url);
  await cleos.join('Cleo');
  await page.getByText(t.invite.newcomers(['Cleo'])).waitFor();
  await page.evaluate(() => history.back());
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  await expect.poll(() => ada.page.getByRole('img', { name: t.browser.mark }).count()).toBe(2);

  await ada.chooseInGroupMenu(t.groupInfo.title);
  const allowed = ada.page.getByRole('checkbox', { name: t.browser.allow });
  await allowed.click();
  await expect.poll(() => allowed.isChecked()).toBe(false);
  await page.getByText(t.browser.forbidden).waitFor();
  await bens.app.saveScreenshots('phone-forbidden');
});

test('a phone that asks by mail is told that browsers are forbidden', async () => {
  // Only if the phone also reaches Ada before her letter reaches it.
  launcher.console.provokes(/^connection-refused .*NOT_INVITED/);
  const { ada, url } = await groupOnSite(launcher);
  await finalAt(ada, ada.membership.allowBrowsers({ isAllowed: false }));
  const phone = await Phone.open(launcher, url);
  const { page } = phone.app;
  await phone.accept('Ben');
  await page.getByRole('heading', { name: t.browser.forbiddenTitle }).waitFor();
  await phone.app.saveScreenshots('phone-forbidden-by-mail');
  expect(ada.status().members).toHaveLength(1);
});
