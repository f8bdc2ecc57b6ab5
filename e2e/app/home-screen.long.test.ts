/** Safari's tab and the Home Screen app of an iPhone, as two Chromium profiles that claim to be them. */
import { expect, onTestFinished, test } from 'vitest';
import { SILENT } from '../../main/peer/node/testing/peers.ts';
import { answerWebRtc, forkHostProcess } from '../../main/platform/webrtc/webrtc-host.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { finalTexts, groupOnSite, shownTexts, WEBRTC_ARGS } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { hasInterface, Phone } from './phone.ts';

const { handOver, obstacles } = english;

function forkForTest(program, args, handlers) {
  onTestFinished(() => handlers.onExit());
  return forkHostProcess(program, args, handlers);
}

async function openIphone(standalone: boolean, url: string): Promise<Phone> {
  const phone = await Phone.open(launcher, 'about:blank', WEBRTC_ARGS);
  await phone.app.page.addInitScript(
    (is) => Object.assign(navigator, { standalone: is }),
    standalone,
  );
  await phone.app.page.goto(url);
  return phone;
}

async function startAt({ app }: Phone, url: string): Promise<void> {
  await app.page.goto('about:blank');
  await app.page.goto(url);
}

test.runIf(hasInterface)('a tab hands its membership to the icon once, and retires', async () => {
  const webRtc = answerWebRtc([], forkForTest, SILENT);
  const { ada, url } = await groupOnSite(launcher, { stunServers: [], webRtc });
  const tab = await openIphone(false, url);
  const { page } = tab.app;
  await page.getByText(siteEnglish.invitation.onIphone).waitFor();
  await tab.accept('Ben');
  await tab.app.untilOpen();
  await tab.say('from the tab');
  await expect.poll(() => finalTexts(ada)).toEqual(['from the tab']);
  await tab.app.composer.fill('a draft');
  await tab.app.saveScreenshots('hand-over-hint');
  await tab.tap(page.getByRole('button', { name: handOver.how }));
  await tab.app.saveScreenshots('hand-over-offer');
  await tab.tap(page.getByRole('button', { name: handOver.move }));
  await page.getByText(handOver.adding.text).waitFor();
  await tab.app.saveScreenshots('hand-over-adding');
  await page.waitForURL(/#move=/);
  const icon = page.url();

  // Adding the icon hides the page. Not even that address brings the tab back.
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  expect(await page.evaluate(() => location.hash)).toBe('');
  await startAt(tab, icon);
  await page.getByText(handOver.moved.text).waitFor();
  expect(await page.evaluate(() => location.hash)).toBe('');
  await expect.poll(() => ada.status().peers.filter(({ connected }) => connected)).toEqual([]);

  const app = await openIphone(true, icon.slice(0, -20));
  const refused = app.app.page.getByText(obstacles['bad-parcel'].title);
  await refused.waitFor();
  await startAt(app, icon.replace(/#move=\d+/, `#move=${Date.now() - 1}`));
  await refused.waitFor();

  await startAt(app, icon);
  await expect.poll(() => app.app.composer.inputValue()).toBe('a draft');
  await app.tap(app.app.page.getByRole('button', { name: t.composer.send, exact: true }));
  await expect.poll(() => finalTexts(ada)).toEqual(['from the tab', 'a draft']);
  await startAt(app, icon);
  await app.say('at the second start');
  const all = ['from the tab', 'a draft', 'at the second start'];
  await expect.poll(() => finalTexts(ada)).toEqual(all);
  await expect.poll(() => shownTexts(app)).toEqual(all);
  await expect.poll(() => ada.status().peers.filter(({ connected }) => connected)).toHaveLength(1);
  expect(
    ada
      .status()
      .members.map(({ name }) => name)
      .toSorted(),
  ).toEqual(['Ada', 'Ben']);
});

test.runIf(hasInterface)('a private tab finds its group again after a reload', async () => {
  const webRtc = answerWebRtc([], forkForTest, SILENT);
  const { ada, url } = await groupOnSite(launcher, { stunServers: [], webRtc });
  const phone = await Phone.open(launcher, url, WEBRTC_ARGS);
  const { page } = phone.app;
  await page.route(
    '**/assets/main-*.js',
    async (route) => {
      const body = await (await fetch(route.request().url())).text();
      await route.fulfill({
        contentType: 'text/javascript',
        body: `delete StorageManager.prototype.getDirectory;${body}`,
      });
    },
    { times: 1 },
  );
  await phone.accept('Ben');
  // The invitation is not used before the warning has been answered.
  await page.getByText(english.keepsLittle).waitFor();
  await expect.poll(() => page.getByLabel(t.start.name).inputValue()).toBe('Ben');
  expect(ada.status().members).toHaveLength(1);
  await phone.join('Ben');
  await phone.say('before');
  await phone.app.conversation.locator('[data-seq]').filter({ hasText: 'before' }).waitFor();
  await page.reload();
  await phone.say('after');
  await expect.poll(() => finalTexts(ada)).toEqual(['before', 'after']);
  await expect.poll(() => shownTexts(phone)).toEqual(['before', 'after']);
});
