/** A phone whose inviter is away, and a phone that is put away. */
import { expect, test } from 'vitest';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { finalTexts, groupAtPageServer, groupOnSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone } from './phone.ts';

test('with the laptop closed she writes, closes the page, and is notified when she is in', async () => {
  const service = await MockPushService.start();
  const { ada, restart, site, url } = await groupOnSite(launcher);
  await ada.messages.sendMessage('Who brings bread?');
  await ada.leave();
  const phone = await Phone.open(launcher, 'about:blank');
  const { page } = phone.app;
  const serverKeys = await mockPushManager(page, service);
  await page.goto(url);
  await phone.tap(page.getByRole('link', { name: siteEnglish.invitation.browserButton }));
  await page.getByLabel(t.start.name).fill('Mia');
  await phone.tap(page.locator('form').getByRole('button', { name: t.start.invite.button }));
  await page.getByText(t.mailbox.joining.inBrowser.next('Ada')).waitFor();
  await phone.app.saveScreenshots('phone-waiting');
  expect(await axeViolations(phone.app)).toEqual([]);
  await phone.tap(page.getByRole('button', { name: english.notifications.accept }));
  await page.getByText(english.notifications.joining.on).waitFor();
  await phone.say('I do');
  await page.getByText(t.mailbox.joining.inBrowser.waits).waitFor();
  await phone.app.saveScreenshots('phone-waiting-written');
  await page.goto(url);
  await page.getByRole('link', { name: siteEnglish.invitation.browserAgain }).waitFor();

  const back = await restart();
  await expect.poll(() => service.received).toHaveLength(1);
  const { body, navigate, title } = JSON.parse(service.received[0]?.text ?? '').notification;
  expect([title, body]).toEqual(['Lake weekend', t.joining.isIn]);
  await page.goto(navigate);
  await expect.poll(() => shownTexts(phone)).toEqual(['Who brings bread?', 'I do']);
  await expect.poll(() => finalTexts(back)).toEqual(['Who brings bread?', 'I do']);
  // Every holder of the link could read the first key.
  await expect.poll(() => new Set(serverKeys).size).toBe(2);
  await phone.app.saveScreenshots('phone-let-in');

  // The site's first page leads back, and installation is offered once.
  const offerInstall = () =>
    page.evaluate(() => {
      const prompt = async () => void (document.title = 'prompted');
      dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt }));
    });
  await offerInstall();
  await phone.tap(page.getByRole('button', { name: english.install.accept, exact: true }));
  expect(await page.title()).toBe('prompted');
  await page.goto(site.url);
  await phone.tap(page.getByRole('link', { name: siteEnglish.invitation.browserAgain }));
  await phone.app.composer.waitFor();
  await offerInstall();
  await expect.poll(() => shownTexts(phone)).toContain('I do');
  expect(await page.getByText(english.install.offer).count()).toBe(0);
});

test('a hidden page sends what it has, disconnects, and catches up when it is shown', async () => {
  const { ada, url } = await groupAtPageServer('plain.test');
  const phone = await Phone.open(launcher, url);
  await phone.join('Mia');
  await phone.say('Back soon');
  await phone.hide(true);
  await expect.poll(() => finalTexts(ada)).toEqual(['Back soon']);
  await expect.poll(() => ada.status().peers.filter(({ connected }) => connected)).toEqual([]);
  await ada.messages.sendMessage('Take your time');
  await phone.hide(false);
  await phone.say('Here I am');
  await expect.poll(() => finalTexts(ada)).toEqual(['Back soon', 'Take your time', 'Here I am']);
  await expect.poll(() => shownTexts(phone)).toEqual(await finalTexts(ada));
  expect(phone.app.complaints).toEqual([]);
});
