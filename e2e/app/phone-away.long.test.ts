/** A phone whose inviter is away, and a phone that is put away. */
import { expect, test } from 'vitest';
import { linkOf, startVoter } from '../../main/peer/testing/peers.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { finalTexts, groupAtPageServer, groupOnSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone } from './phone.ts';
import { REQUEST_POSTED, SENT_TICK } from './mailbox-steps.ts';

test('with the laptop closed she writes, closes the page, and is notified when she is in', async () => {
  const service = await MockPushService.start();
  const { ada, restart, site, url } = await groupOnSite(launcher);
  await ada.messages.sendText({ text: 'Who brings bread?' });
  await ada.stop();
  const phone = await Phone.open(launcher, 'about:blank');
  const { page } = phone.app;
  const serverKeys = await mockPushManager(page, service);
  await page.goto(url);
  await phone.accept('Mia');
  await page.locator(REQUEST_POSTED).waitFor();
  await page.getByText('Who brings bread?').waitFor();
  await phone.app.saveScreenshots('phone-waiting');
  expect(await axeViolations(phone.app)).toEqual([]);
  await phone.tap(page.getByRole('button', { name: english.notifications.accept }));
  await page.getByText(english.notifications.on).waitFor();
  await phone.say('I do');
  await page.locator(SENT_TICK).last().waitFor();
  await phone.app.saveScreenshots('phone-waiting-written');
  // The link, tapped again, leads to the chat, and Back leads out of it.
  await page.goto(site.url);
  await page.goto(url, { waitUntil: 'commit' });
  await page.getByText('I do', { exact: true }).waitFor();
  expect(page.url()).toBe(`${site.url}/app/`);
  await page.waitForFunction(() => history.state?.depth === 1);
  await page.evaluate(() => history.go(-2));
  await page.waitForURL(`${site.url}/`);

  const back = await restart();
  await expect.poll(() => service.received).toHaveLength(1);
  const { body, navigate, title } = JSON.parse(service.received[0]?.text ?? '').notification;
  expect([title, body]).toEqual(['Lake weekend', t.joining.isIn]);
  await expect.poll(() => finalTexts(back)).toEqual(['Who brings bread?', 'I do']);
  await page.goto(navigate);
  await expect.poll(() => shownTexts(phone)).toEqual(['Who brings bread?', 'I do']);
  // Every holder of the link could read the first key.
  await expect.poll(() => new Set(serverKeys).size).toBe(2);
  await phone.app.saveScreenshots('phone-let-in');

  // The Home Screen is offered after the first message, alone, and once; the menu keeps it.
  const offer = page.getByText(english.install.offer);
  await phone.say('And butter');
  await offer.waitFor();
  expect(await page.locator('.composer-hint:visible').count()).toBe(1);
  await page.evaluate(() => {
    const prompt = async () => void (document.body.dataset['prompted'] = 'yes');
    dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt }));
  });
  await phone.tap(page.getByRole('button', { name: english.install.accept, exact: true }));
  await page.locator('[data-prompted]').waitFor();
  await page.goto(site.url);
  await phone.tap(page.getByRole('link', { name: siteEnglish.invitation.browserAgain }));
  await phone.say('And jam');
  await expect.poll(() => finalTexts(back)).toContain('And jam');
  expect(await offer.count()).toBe(0);
  await phone.tap(page.getByRole('button', { name: t.common.more, exact: true }));
  await phone.tap(page.getByRole('menuitem', { name: english.install.menu }));
  await page.getByText(english.install.byHand).waitFor();
});

test('the invitation says who is there, joins only on a tap, and takes the chat over in a new tab', async () => {
  const { ada, site } = await groupOnSite(launcher);
  await startVoter(2, { inviteLink: await linkOf(ada), name: 'Ben' });
  const link = (await linkOf(ada)).replace('people=2', 'people=11');
  const url = invitationPageUrl(site.url, link);
  const phone = await Phone.open(launcher, `${site.url}/app/?name=Eve#${link}&acceptedAs=Eve`);
  const { page } = phone.app;
  await page
    .getByRole('heading', { name: t.invitation.invitesTo('Ada', 'Lake weekend').join('') })
    .waitFor();
  await page.goto(url);
  await page.getByText('Ada, Ben and 9 others').waitFor();
  expect(await page.getByRole('figure').count()).toBe(0);
  await phone.tap(page.getByRole('button', { name: siteEnglish.invitation.browserButton }));
  await page.getByText(siteEnglish.invitation.nameMissing).waitFor();
  expect(await axeViolations(phone.app)).toEqual([]);
  await mockPushManager(page, await MockPushService.start());
  await page.addInitScript(`new MutationObserver(() => {
    window.opening ||= document.querySelector('.page-loading-name')?.textContent;
  }).observe(document, { childList: true, subtree: true })`);
  await phone.accept('Mia');
  await phone.app.untilOpen();
  expect(await page.evaluate('window.opening')).toBe('Lake weekend');
  await phone.say('Hello');
  await expect.poll(() => finalTexts(ada)).toEqual(['Hello']);

  // Notifications come before the Home Screen, and the menu says that they are off until they are on.
  await page.getByText(english.notifications.offer).waitFor();
  expect(await page.getByText(english.install.offer).count()).toBe(0);
  await phone.tap(page.getByRole('button', { name: t.common.more, exact: true }));
  await phone.tap(page.getByRole('menuitem', { name: english.notifications.turnOn }));
  await page.getByText(english.install.offer).waitFor();
  // The offer stays until she leaves the chat.
  await phone.tap(page.getByRole('button', { name: t.groups.title, exact: true }));
  await page.getByText(english.install.offer).waitFor({ state: 'detached' });
  await phone.tap(page.locator('.group').getByText('Lake weekend'));
  expect(await page.getByText(english.install.offer).count()).toBe(0);

  // By mail, what she has missed arrives after she is back.
  const belowDivider = page.locator('.list-slot:has(.divider-fresh)');
  for (const text of ['Missed once', 'Missed twice']) {
    await phone.hide(true);
    await ada.messages.sendText({ text });
    await phone.hide(false);
    await belowDivider.getByText(text).waitFor();
    // The title counts the message until it is seen.
    await expect.poll(() => page.title()).not.toMatch(/\(\d/);
  }
  expect(
    ada
      .status()
      .members.map(({ name }) => name)
      .toSorted(),
  ).toEqual(['Ada', 'Ben', 'Mia']);

  const opened = phone.app.electron.waitForEvent('window');
  await phone.app.electron.evaluate(
    ({ BrowserWindow }, to) => void new BrowserWindow().loadURL(to).catch(() => undefined),
    url,
  );
  await (await opened).getByRole('log').getByText('Hello').waitFor();
  await page.getByText(english.obstacles['other-tab'].title).waitFor();
});

test('a link that was taken back says so, and the next one brings her in with her hello', async () => {
  const { ada, restart, site, url } = await groupOnSite(launcher);
  for (const { key } of ada.membership.invites())
    await ada.membership.revokeInvite({ inviteKey: key });
  await ada.stop();
  const phone = await Phone.open(launcher, url);
  const { page } = phone.app;
  await phone.accept('Mia');
  await page.locator(REQUEST_POSTED, { hasText: t.mailbox.joining.next('Ada') }).waitFor();
  await phone.say('Hello');
  await page.locator(SENT_TICK).last().waitFor();
  const back = await restart();
  await page.getByRole('heading', { name: t.joining.needsInvitation }).waitFor();
  await phone.app.saveScreenshots('phone-invitation-ended');
  expect(await finalTexts(back)).toEqual([]);

  await page.goto(invitationPageUrl(site.url, await linkOf(back)), { waitUntil: 'commit' });
  await phone.tap(page.locator('form').getByRole('button', { name: t.start.invite.button }));
  await expect.poll(() => finalTexts(back)).toEqual(['Hello']);
  await phone.app.conversation.getByText('Hello').waitFor();
});

test('a hidden page sends what it has, disconnects, and catches up when it is shown', async () => {
  const { ada, url } = await groupAtPageServer('plain.test');
  const phone = await Phone.open(launcher, url);
  await phone.join('Mia');
  // Plain http has no push.
  expect(await phone.app.page.getByText(english.notifications.offer).count()).toBe(0);
  await phone.say('Back soon');
  await phone.hide(true);
  await expect.poll(() => finalTexts(ada)).toEqual(['Back soon']);
  await expect.poll(() => ada.status().peers.filter(({ connected }) => connected)).toEqual([]);
  await ada.messages.sendText({ text: 'Take your time' });
  await phone.hide(false);
  await phone.say('Here I am');
  await expect.poll(() => finalTexts(ada)).toEqual(['Back soon', 'Take your time', 'Here I am']);
  await expect.poll(() => shownTexts(phone)).toEqual(await finalTexts(ada));
  expect(phone.app.complaints).toEqual([]);
});

test('the chat opens at its first unread message, also if a few long ones arrive by mail', async () => {
  const { ada, url } = await groupOnSite(launcher);
  const phone = await Phone.open(launcher, url);
  const { page } = phone.app;
  await phone.accept('Mia');
  await phone.app.untilOpen();
  await phone.say('Hello');
  await expect.poll(() => finalTexts(ada)).toEqual(['Hello']);
  const home = page.url();
  const close = async () => {
    await phone.hide(true);
    // Hiding saves the read marks, and the worker answers only once they are durable.
    await page.evaluate('lockstep.getApp({})');
    await page.goto('about:blank');
  };
  for (const day of ['Monday', 'Tuesday']) {
    await expect.poll(() => page.title()).not.toMatch(/\(\d/);
    await close();
    for (let item = 1; item <= 9; item++)
      await ada.messages.sendText({ text: `${day} ${item}\nhas\nfour\nlines` });
    await ada.mailbox.flush();
    await page.goto(home);
    const toLatest = page.getByRole('button', { name: t.conversation.toLatest });
    await page.getByText(`${day} 9`).first().waitFor();
    await toLatest.waitFor();
    await page.locator('.list[data-still="true"]').waitFor();
    const [list, first] = await Promise.all(
      ['.list', '.divider-fresh'].map((one) => page.locator(one).boundingBox()),
    );
    expect(first.y - list.y).toBeGreaterThanOrEqual(0);
    expect(first.y - list.y).toBeLessThan(100);
    if (day === 'Monday') await phone.tap(toLatest);
  }

  // The next visit starts below the messages that were on screen.
  const unread = async () => Number.parseInt(await page.locator('.list-jump-count').innerText());
  await expect.poll(unread).toBeLessThan(9);
  const next = 10 - (await unread());
  await close();
  await page.goto(home);
  const below = page.locator('.divider-fresh').locator('xpath=following::article[1]');
  await expect.poll(() => below.innerText()).toContain(`Tuesday ${next}`);
});
