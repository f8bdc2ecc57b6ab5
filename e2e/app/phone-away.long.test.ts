/** A phone on the site that reaches its group by mail alone. */
import type { Locator, Page } from '@playwright/test';
import { describe, expect, test } from 'vitest';
import { sendPhoto } from '../../main/peer/mailbox/scenarios/testing/photos.ts';
import { quit } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { linkOf, startVoter } from '../../main/peer/testing/peers.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { finalTexts, groupOnSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-file.ts';
import { mockPushManager } from './mock-push-manager.ts';
import type { Phone } from './phone.ts';
import { lasting, openPhone, openTab } from './phones-per-file.ts';
import { REQUEST_POSTED, SENT_TICK } from './mailbox-steps.ts';

test('with the laptop closed she writes, closes the page, and is notified when she is in', async () => {
  const service = await MockPushService.start();
  const { ada, restart, site, url } = await groupOnSite(launcher);
  await ada.messages.sendText({ text: 'Who brings bread?' });
  await ada.stop();
  const phone = await openPhone('about:blank');
  const { page } = phone.app;
  const serverKeys = await mockPushManager(page, service);
  await page.goto(url);
  await phone.accept('Mia');
  await page.locator(REQUEST_POSTED).waitFor();
  expect(await page.getByText('Who brings bread?').count()).toBe(0);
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

test('the invitation says who invites, joins only on a tap, and takes the chat over in a new tab', async () => {
  const { ada, site } = await groupOnSite(launcher);
  await startVoter(2, { inviteLink: await linkOf(ada), name: 'Ben' });
  const link = await linkOf(ada);
  const url = invitationPageUrl(site.url, link);
  const phone = await openPhone(`${site.url}/app/?name=Eve#${link}&acceptedAs=Eve`);
  const { page } = phone.app;
  await page
    .getByRole('heading', { name: t.invitation.invitesTo('Ada', 'Lake weekend').join('') })
    .waitFor();
  await page.goto(url);
  await page.getByRole('heading', { name: /^Ada invites you/ }).waitFor();
  expect(await page.getByText(/\bBen\b/).count()).toBe(0);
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

  const tab = await openTab(phone, url);
  await tab.getByRole('log').getByText('Hello').waitFor();
  await page.getByText(english.obstacles['other-tab'].title).waitFor();
  await tab.close();
});

describe('one phone', () => {
  let group: Awaited<ReturnType<typeof groupOnSite>>;
  let phone: Phone;

  test('a link that was taken back says so, and the next one brings her in with her hello', async () => {
    group = await groupOnSite(launcher, lasting());
    const { ada, restart, site, url } = group;
    for (const { key } of ada.membership.invites())
      await ada.membership.revokeInvite({ inviteKey: key });
    await ada.stop();
    phone = await openPhone(url, { stays: true });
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

  test('the chat opens at its first unread message, also if a few long ones arrive by mail', async () => {
    const [ada, { page }] = [await group.restart(), phone.app];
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

  test('a photo is readable on both sides by mail alone', async () => {
    const { conversation, page } = phone.app;
    const file = { name: 'bus.jpg', mimeType: 'image/jpeg', buffer: await photo(page) };
    await page.locator('input[type=file]').first().setInputFiles(file);
    await phone.say('The bus');
    // A real encoder's thumbnail tells that the photo needs no checkerboard.
    const sent = conversation.getByRole('img', { name: /bus\.jpg/ });
    expect(await sent.getAttribute('data-opaque')).toBe('true');

    const back = await group.restart();
    const received = async () =>
      (await back.history.entries(1, 100)).flatMap(({ body }) => {
        const payload = payloadOf(body);
        return payload.kind === 'reduced-picture' ? [payload.picture] : [];
      });
    await expect.poll(received).toHaveLength(1);
    // A headless peer encodes no pictures, so Ada answers with the same one.
    const [reduced] = await received();
    await sendPhoto(back, 'Mine', reduced);
    await quit(back);

    const shown = conversation.locator('[data-own="false"] .picture-reduced');
    await expect.poll(() => widthOf(shown)).toBeGreaterThan(0);
    expect(await widthOf(shown)).toBeGreaterThanOrEqual(800);
    const own = conversation.getByRole('article').filter({ hasText: 'The bus' });
    await own.locator('[data-tick="delivered"]').waitFor();
    await phone.app.saveScreenshots('phone-photo-by-mail');
    await phone.tap(conversation.getByRole('button', { name: /Mine\.jpg/ }));
    const viewer = page.getByRole('dialog');
    await expect
      .poll(() => widthOf(viewer.getByRole('img', { name: /Mine\.jpg/ })))
      .toBe(await widthOf(shown));
    // The note appears after a second.
    await viewer
      .getByText(t.delivery.download.needsConnection)
      .evaluate((note) => note.getAnimations().forEach((one) => one.finish()));
    await phone.app.saveScreenshots('phone-photo-viewer');
    expect(await axeViolations(phone.app)).toEqual([]);
  });
});

/** A grainy JPEG of a timetable, too large for any record. */
async function photo(page: Page): Promise<Buffer> {
  const url = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 3000, height: 2250 });
    const context = canvas.getContext('2d') as CanvasRenderingContext2D;
    for (let i = 0; i < 90_000; i++) {
      context.fillStyle = `hsl(${60 + i / 900} 40% ${70 + ((i * i) % 7)}%)`;
      context.fillRect((i % 300) * 10, Math.floor(i / 300) * 10, 10, 10);
    }
    Object.assign(context, { fillStyle: '#111', font: '110px sans-serif' });
    for (let i = 0; i < 9; i++)
      context.fillText(
        `Bus ${41 + i} to Seeweg, ${7 + i}:${15 + 4 * i}, platform ${i + 1}`,
        300,
        300 + 210 * i,
      );
    return canvas.toDataURL('image/jpeg');
  });
  return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
}

function widthOf(image: Locator): Promise<number> {
  return image.evaluate((element: HTMLImageElement) => element.naturalWidth);
}
