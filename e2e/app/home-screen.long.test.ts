/** Safari's tab and the Home Screen app of an iPhone, as two Chromium profiles that claim to be them. */
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { linkOf, SILENT } from '../../main/peer/testing/peers.ts';
import {
  createWebRtcAnswerer,
  forkWebRtcProcess,
} from '../../main/platform/webrtc/webrtc-runner.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { personsOf } from '../../shared/persons.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { finalTexts, groupOnSite, shownTexts, WEBRTC_ARGS } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

const { betterPlace } = english;

function forkForTest(program, args, handlers) {
  onTestFinished(() => handlers.onExit());
  return forkWebRtcProcess(program, args, handlers);
}

/** Opens the page anew, as after the other one of the two was in front. */
async function startAt({ app }: Phone, url: string): Promise<void> {
  await app.page.goto('about:blank');
  await app.page.goto(url);
}

const button = ({ app }: Phone, name: string) =>
  app.page.getByRole('button', { name, exact: true });

/** Closes the page once the relays have all that it has written. */
async function putAway({ app: { page } }: Phone): Promise<void> {
  const mailbox = () =>
    page.evaluate(async () => {
      const { selected: group } = await lockstep.getApp({});
      return (await lockstep.getSnapshot({ group }))?.status?.mailbox;
    });
  await expect.poll(mailbox).toMatchObject({ state: 'on', unposted: 0 });
  await page.goto('about:blank');
}

/** Copies the groups in the tab, closes it, and pastes them in a new icon. */
async function addIcon(tab: Phone, url: string): Promise<Phone> {
  await tab.tap(button(tab, english.icon.how));
  await tab.tap(button(tab, english.icon.copy));
  await tab.app.page.getByText(english.icon.copied).waitFor();
  await tab.app.saveScreenshots('icon-copied');
  const text = await tab.app.electron.evaluate(({ clipboard }) => clipboard.readText());
  expect(tab.app.page.url()).toBe(url);
  expect(await manifestOf(tab)).toHaveProperty('start_url', './');
  await putAway(tab);
  const icon = await Phone.openIphone(launcher, url, 'icon');
  await icon.app.electron.evaluate(({ clipboard }, copied) => clipboard.writeText(copied), text);
  await button(icon, english.icon.paste.action).waitFor();
  await icon.app.saveScreenshots('icon-empty');
  await icon.tap(button(icon, english.icon.paste.action));
  await icon.tap(button(icon, t.devices.request.yes));
  return icon;
}

function manifestOf({ app }: Phone) {
  return app.page.evaluate(async () =>
    (await fetch(document.querySelector('[rel=manifest]').href)).json(),
  );
}

test('an invitation leads to the Home Screen before joining, and out of an app’s web view; a tab adds its icon later', async () => {
  const { ada, site, url } = await groupOnSite(launcher);
  const tab = await Phone.openIphone(launcher, url, 'tab');
  const { page } = tab.app;
  await tab.app.saveScreenshots('site-on-iphone');
  await tab.tap(page.getByRole('link', { name: siteEnglish.invitation.homeScreenButton }));
  await page.getByText(betterPlace.homeScreen.why).waitFor();
  await tab.app.saveScreenshots('home-screen-first');
  expect(await manifestOf(tab)).not.toHaveProperty('start_url');
  const address = page.url();
  // WebKit would read that manifest and no later one.
  expect(await (await fetch(address)).text()).not.toContain('webmanifest');

  const webView = await page.addInitScript(() => delete Navigator.prototype.serviceWorker);
  await startAt(tab, invitationPageUrl(site.url, await linkOf(ada)));
  await tab.accept('Eve');
  await page.getByText(betterPlace.usualBrowser.why).waitFor();
  await tab.app.saveScreenshots('web-view');

  const icon = await Phone.openIphone(launcher, address, 'icon');
  await icon.join('Ben');
  await startAt(icon, address);
  await icon.say('good morning');
  await expect.poll(() => finalTexts(ada)).toEqual(['good morning']);
  const names = () =>
    ada
      .status()
      .members.map(({ name }) => name)
      .toSorted();
  expect(names()).toEqual(['Ada', 'Ben']);
  await icon.app.kill();
  await tab.tap(button(tab, betterPlace.usualBrowser.stay));
  await expect.poll(names).toEqual(['Ada', 'Ben', 'Eve']);
  await tab.app.untilOpen();

  // From here on the tab is Safari's. Its icon becomes another device of Eve's, which Ada admits.
  await webView.dispose();
  const chat = `${site.url}/app/`;
  await putAway(tab);
  await page.goto(chat);
  await tab.app.untilOpen();
  await tab.say('from the tab');
  await expect.poll(() => finalTexts(ada)).toContain('from the tab');
  const added = await addIcon(tab, chat);
  await expect.poll(() => shownTexts(added)).toEqual(['good morning', 'from the tab']);
  await added.say('second voice');
  await expect.poll(() => finalTexts(ada)).toContain('second voice');
  await putAway(added);
  await page.goto(chat);
  await tab.say('the tab goes on');
  const all = ['from the tab', 'good morning', 'second voice', 'the tab goes on'];
  await expect.poll(async () => (await finalTexts(ada)).toSorted()).toEqual(all);
  await expect.poll(() => shownTexts(tab)).toContain('second voice');
  expect(ada.status().members).toHaveLength(4);
  expect(personsOf(ada.status().members)).toHaveLength(3);
});

test.runIf(has('a network interface'))(
  'a private tab finds its group again after a reload',
  async () => {
    const webRtc = createWebRtcAnswerer([], forkForTest, SILENT);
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
  },
);
