/** Firefox, Chromium and the app in one call, with Firefox in each role. The file runs itself once more inside a simulated home. */
import { expect, test } from 'vitest';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { callPanel } from '../../shared/i18n/en/call-panel.ts';
import { t } from '../../shared/i18n/texts.ts';
import {
  expectTilesWhole,
  FALSE_DEVICES,
  firstCall,
  hears,
  inviteBy,
  isInHome,
  look,
  openCall,
  openChoir,
  press,
  runInHome,
  showScreen,
  showsPicture,
} from './call-steps.ts';
import { FIREFOX, Firefox } from './firefox.ts';
import { launcher } from './launcher-per-test.ts';
import { openPhone } from './visiting-phone.ts';

const JOURNEY_MS = 480_000;

const FALSE_FIREFOX_DEVICES = {
  'media.navigator.streams.fake': true,
  'media.navigator.permission.disabled': true,
};

/** If an offer fails, the other side makes one after 10 s. So a call that comes about does not prove that both roles work. */
const TRACK_ROLES = `window.roles = [];
window.RTCPeerConnection = class extends RTCPeerConnection {
  constructor(options) {
    super(options);
    this.addEventListener('connectionstatechange', () => {
      if (this.connectionState === 'connected') roles.push(this.localDescription.type);
    });
  }
};`;

test.runIf(has('root on Linux') && needs('Firefox', FIREFOX !== undefined))(
  'Firefox answers and offers to Chromium and to the app',
  { timeout: JOURNEY_MS + (isInHome ? 0 : 60_000) },
  async () => {
    if (isInHome) return journey();
    const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project=app', 'app/firefox-call'];
    expect(await runInHome(vitest)).toMatch(/Tests +1 passed/);
  },
);

async function journey() {
  const { ada, link } = await openChoir(launcher);
  const ben = await openPhone(launcher, { args: [FALSE_DEVICES] });
  await ben.visit(link);
  await ben.join('Ben');
  await ada.joinByLink((await inviteBy(ben.page)).link);
  await ada.untilOpen();
  const { link: faysLink } = await inviteBy(ben.page);
  const url = `${link.split('#')[0]}#${faysLink.split('#').at(-1)}`;
  const fay = await Firefox.open(launcher.folder, url, FALSE_FIREFOX_DEVICES);
  await fay.enter(t.start.name, 'Fay');
  await fay.see('button', t.calls.start);
  await fay.evaluate(TRACK_ROLES);
  const faySees = (selector) =>
    expect.poll(() => fay.evaluate(`document.querySelectorAll('${selector}').length`));

  for (const name of firstCall(t.calls.start)) await fay.click('button', name);
  await ben.press(...firstCall(t.calls.join));
  const window = await openCall(ada, ...firstCall(t.calls.join));
  await Promise.all([hears(window, 'Fay'), hears(ben.page, 'Fay')]);
  await faySees('.call-tile[data-state=connected]').toBe(2);
  expect(await fay.evaluate('roles.splice(0).join()')).toBe('answer,answer');

  await fay.click('button', t.calls.leave);
  await fay.see('button', t.calls.join);
  await fay.click('button', t.calls.join);
  await faySees('.call-tile[data-state=connected]').toBe(2);
  expect(await fay.evaluate('roles.join()')).toBe('offer,offer');
  await Promise.all([hears(window, 'Fay'), hears(ben.page, 'Fay')]);
  await faySees('.call-tile[data-speaking=true]').toBeGreaterThan(0);

  await fay.click('button', t.calls.camera);
  await ben.press(t.calls.camera);
  await press(window, t.calls.camera);
  for (const page of [window, ben.page]) await showsPicture(page, 'Fay');
  await showsPicture(window, 'Ben');
  for (const page of [window, ben.page]) await expectTilesWhole(page);
  await look(window, 'three-app');
  await look(ben.page, 'three-phone');

  await showScreen(window);
  await expect
    .poll(() => fay.evaluate("document.querySelector('[data-stage=true] video')?.videoWidth ?? 0"))
    .toBeGreaterThan(640);
  await showsPicture(ben.page, 'Ada');
  await expectTilesWhole(ben.page);
  await look(ben.page, 'three-stage');
  await ben.press(callPanel.fullScreen);
  await expect.poll(() => ben.page.evaluate('document.fullscreenElement?.tagName')).toBe('VIDEO');
}
