/** The people of an organiser's week: her laptop with the app's defaults, and phones that are open for one visit at a time. */
import { expect, onTestFinished } from 'vitest';
import { ringsAt } from '../../main/peer/push/testing/phones.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { startForwarder } from '../../web/forwarder/testing/start-forwarder.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { serveSite, WEBRTC_ARGS } from './browser-peer.ts';
import { openCalendar } from './calendar.ts';
import type { AppDriver, AppLauncher } from './electron-app.ts';
import { openMailWorld } from './mailbox-steps.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone } from './phone.ts';
import { WebKit, WEBKIT_DRIVER } from './webkit.ts';

const BANNERS = '.notice, .composer-hint, .page-note';
const STATES = `${BANNERS}, .header-words, .row-delivery, .row-mail, .divider-history-gap, .transfer-no-source`;

/** Without the numbers, times and days that vary. */
function wordingOf(text: string): string {
  return text
    .replace(/^last seen .*/, 'last seen')
    .replace(/^\d+ members?(, \d+ online)?$/, 'members')
    .replace(/ \d+%$/, '')
    .replaceAll(/\d+/g, '#');
}

/** Runs in the page. */
const newestTick = () => [...document.querySelectorAll('.tick')].at(-1)?.dataset.tick;

export async function openWeek(launcher: AppLauncher) {
  const setClock = openCalendar(launcher.folder);
  const [push, forwarder] = [await MockPushService.start(), await startForwarder()];
  const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
  for (const { close } of servers) onTestFinished(close);
  const site = await serveSite(launcher, [], forwarder.url);
  const env = { LOCKSTEP_SITE: site.url, LOCKSTEP_STUN: 'none', LOCKSTEP_PUSH: push.origin };
  const world = await openMailWorld(launcher, 5, env);
  const home = `${site.url}/app/`;
  // Every visit begins with this one, which `look` waits out.
  const wordings = new Set<string>([t.mailbox.fetching]);

  /** What every screen has, whatever drives it. */
  function screenOf(name, { evaluate, saveScreenshot }) {
    const textsOf = (selector) =>
      evaluate(
        (all) =>
          [...document.querySelectorAll(all)]
            .filter((one) => one.checkVisibility())
            .map((one) => one.innerText.replaceAll(/\s+/g, ' ').trim()),
        selector,
      );
    return {
      evaluate,
      textsOf,
      reads: (text) => expect.poll(async () => (await textsOf('body'))[0]).toContain(text),
      /** Waits for the words below the user's newest message. */
      hasDelivery: (words) => expect.poll(() => textsOf('.row-delivery')).toEqual([words]),
      /** Waits for the tick of the user's newest message. */
      hasTick: (tick) => expect.poll(() => evaluate(newestTick)).toBe(tick),
      /** Collects the wordings of state, and expects at most one banner. */
      look: async (step) => {
        await expect.poll(() => textsOf('.header-words')).not.toContain(t.mailbox.fetching);
        await saveScreenshot(`week-${step}-${name}`);
        expect((await textsOf(BANNERS)).length, `banners at ${step}`).toBeLessThanOrEqual(1);
        for (const text of await textsOf(STATES)) if (text !== '') wordings.add(wordingOf(text));
      },
    };
  }

  const screenOfApp = (name, app: AppDriver) =>
    screenOf(name, {
      evaluate: (work, argument) => app.page.evaluate(work, argument),
      saveScreenshot: (step) => app.saveScreenshots(step),
    });

  async function openLaptop() {
    const app = await world.open(
      'Ada',
      servers.flatMap(({ url }) => ['--file-server', url]),
    );
    return { app, ...screenOfApp('Ada', app) };
  }

  /** `isDirect`: its network lets it connect to the laptop. */
  async function openChromium(name: string, url: string, isDirect: boolean) {
    const phone = await Phone.open(launcher, 'about:blank', WEBRTC_ARGS);
    const { app } = phone;
    if (!isDirect) {
      await app.electron.evaluate(({ BrowserWindow }) =>
        BrowserWindow.getAllWindows()[0].webContents.setWebRTCIPHandlingPolicy(
          'disable_non_proxied_udp',
        ),
      );
    }
    // WebKit's screenshots are taken of the screen's corner.
    await app.electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0].setPosition(400, 0),
    );
    const endpoints = [];
    await mockPushManager(app.page, push, endpoints);
    await app.page.goto(url);
    return {
      ...screenOfApp(name, app),
      accept: () => phone.accept(name),
      app,
      close: () => app.page.goto('about:blank'),
      endpoints,
      open: () => app.page.goto(home),
      rings: () => endpoints.flatMap((endpoint) => ringsAt(push, { endpoint })),
      say: (text) => phone.say(text),
      tap: (label) => phone.tap(app.page.getByRole('button', { name: label }).last()),
    };
  }

  async function joinInChromium(name: string, url: string, isDirect: boolean) {
    const phone = await openChromium(name, url, isDirect);
    await phone.accept();
    return phone;
  }

  /** Makes the site name the relays, so that a page can start a group. */
  async function letPagesStartGroups() {
    const relays = world.relays.map(({ url }) => url);
    await buildSite(site.folder, { site: null, releases: null, forwarder: forwarder.url, relays });
  }

  /** For a group without a laptop. */
  async function openFounderPhone() {
    await letPagesStartGroups();
    return openChromium('Ada', home, false);
  }

  /** WebKitGTK has neither WebRTC nor push. Where it is not installed, Chromium stands in. */
  async function joinInWebKit(name: string, url: string) {
    if (WEBKIT_DRIVER === null) return joinInChromium(name, url, false);
    const phone = await WebKit.open(launcher, url);
    await phone.type('//form//input', name);
    await phone.click(siteEnglish.invitation.browserButton);
    await phone.read(english.keepsLittle);
    await phone.type('//form//input', '\uE007');
    return {
      ...screenOf(name, {
        evaluate: (...call) => phone.evaluate(...call),
        saveScreenshot: (step) => phone.saveScreenshot(step),
      }),
      close: () => phone.go('about:blank'),
      open: async () => {
        await phone.go(home);
        // Without a window manager it never gets the focus, and nothing would count as read.
        await phone.evaluate(() => {
          document.hasFocus = () => true;
          dispatchEvent(new Event('focus'));
        });
      },
      say: async (text) => {
        await phone.type('//textarea', text);
        await phone.click(t.composer.send);
      },
      tap: (label) => phone.click(label),
    };
  }

  return {
    joinInChromium,
    joinInWebKit,
    letPagesStartGroups,
    openFounderPhone,
    openLaptop,
    setClock,
    site,
    wordings,
  };
}
