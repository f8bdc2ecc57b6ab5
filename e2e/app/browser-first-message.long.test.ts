/** From the invitation's page to the first message, on a phone; and the installed page offline. */
import { expect, test } from 'vitest';
import { english } from '../../web/peer/i18n/en.ts';
import { finalTexts, groupOnSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

const FIRST_LOAD_BYTES_MAX = 1_500_000;

test('a name and one tap lead to the first message by mailbox, and the page then opens offline', async () => {
  const { ada, relays, site, url } = await groupOnSite(launcher);
  await ada.messages.sendText({ text: 'Who brings bread?' });
  const phone = await Phone.open(launcher, url);
  const { page } = phone.app;
  // The first load ends where the page asks the service worker for the remaining files.
  await page.addInitScript(() => void (ServiceWorker.prototype.postMessage = () => undefined));
  await phone.accept('Ben');
  await phone.app.untilOpen();
  expect(page.url()).toBe(`${site.url}/app/`);
  await phone.say('I do');
  await expect.poll(() => finalTexts(ada)).toEqual(['Who brings bread?', 'I do']);
  await expect.poll(() => shownTexts(phone)).toEqual(['Who brings bread?', 'I do']);
  await phone.app.saveScreenshots('browser-joined');

  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  const loaded = site.sent.reduce((sum, [, bytes]) => sum + bytes, 0);
  expect(loaded).toBeLessThan(FIRST_LOAD_BYTES_MAX);
  site.close();
  for (const relay of relays) relay.disappear();
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.reload();
  await expect.poll(() => shownTexts(phone)).toEqual(['Who brings bread?', 'I do']);
  expect(await page.getByText(english.keepsLittle).count()).toBe(0);

  const marks = () =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('joined')));
  expect(await marks()).toHaveLength(1);
  await page.evaluate(async () => {
    const { selected } = await window.lockstep.getApp({});
    await window.lockstep.leaveGroup({ group: selected ?? '' });
  });
  expect(await marks()).toEqual([]);
});
