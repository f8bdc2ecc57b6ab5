/** Calls between the app and a phone's page, and all that can go wrong at one device. The file runs itself once more inside a simulated home. */
import { expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { callPanel as panel } from '../../shared/i18n/en/call-panel.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import {
  CLUB_ORIGIN,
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
  tileOf,
} from './call-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { openPhone } from './visiting-phone.ts';

const JOURNEY_MS = 480_000;
const { calls } = t;

/**
 * Keeps the page's tracks and connections, and lets the test refuse a device or take the path away. Its microphone hums, because echo
 * cancellation can take one false microphone's beep for the echo of another's.
 */
const WATCH_MEDIA = `if (navigator.mediaDevices) {
  const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  const hum = () => {
    const context = new AudioContext();
    const [tone, volume] = [new OscillatorNode(context, { frequency: 1500 }), new GainNode(context, { gain: 0.1 })];
    tone.start();
    return tone.connect(volume).connect(context.createMediaStreamDestination()).stream;
  };
  Object.assign(window, { tracks: [], links: [], refusal: null, hasNoPath: false });
  navigator.mediaDevices.getUserMedia = async (wanted) => {
    if (refusal) throw new DOMException('', refusal);
    const stream = wanted.audio ? hum() : await open(wanted);
    tracks.push(...stream.getTracks());
    return stream;
  };
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(options) {
      super(hasNoPath ? { ...options, iceTransportPolicy: 'relay' } : options);
      links.push(this);
    }
  };
}`;

test.runIf(has('root on Linux'))(
  'the app and a phone call in a group and in a chat of two',
  { timeout: JOURNEY_MS + (isInHome ? 0 : 60_000) },
  async () => {
    if (isInHome) return journey();
    const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project=app', 'app/calls.long'];
    expect(await runInHome(vitest)).toMatch(/Tests +1 passed/);
  },
);

const reads = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const liveTracks = (page) =>
  page.evaluate(() => tracks.filter((one) => one.readyState === 'live').map(({ kind }) => kind));

async function journey() {
  const push = await MockPushService.start();
  const {
    ada,
    link: adminLink,
    server,
  } = await openChoir(launcher, { LOCKSTEP_PUSH: push.origin });
  const ben = await openPhone(launcher, { args: [FALSE_DEVICES], push });
  await ben.page.addInitScript(WATCH_MEDIA);
  await ben.visit(adminLink);
  await ben.join('Ben');
  await ada.joinByLink((await inviteBy(ben.page)).link);
  await ada.untilOpen();
  await ben.declineRecoveryFile();
  await ben.press(english.notifications.accept);

  await callInGroup(ada, ben);
  await callInTwos(ada, ben, push);
  await blockDuringCall(ada, ben, server);
  expect(ada.complaints).toEqual([]);
}

async function callInGroup(ada, ben) {
  await ben.page.evaluate("refusal = 'NotAllowedError'");
  await ben.press(calls.start);
  await reads(ben.page, panel.first.address);
  await look(ben.page, 'first');
  await ben.press(panel.first.agree);
  await reads(ben.page, panel.problems.refused);
  await look(ben.page, 'refused');
  await ben.page.evaluate("refusal = 'NotFoundError'");

  const window = await openCall(ada, ...firstCall(calls.start));
  await reads(window, panel.alone);
  await reads(ben.page, calls.ongoing(['Ada']));
  await look(ben.page, 'join');
  expect(await liveTracks(ben.page)).toEqual([]);
  await ben.press(calls.join);
  await hears(ben.page, 'Ada');
  await reads(ben.page, panel.notices['no-microphone']);
  await tileOf(window, 'Ben').getByText(panel.states.listening).waitFor();
  await look(ben.page, 'listener');
  await ben.page.evaluate('refusal = null');
  await ben.press(panel.useMicrophone);
  await hears(window, 'Ben');
  await ben.say('Can you hear me?');
  await reads(ada.page, 'Can you hear me?');
  await look(ben.page, 'voice');
  await look(ada.page, 'app-chat');

  // Each window of the app has only its own requests.
  const isRefused = (page, name, values) =>
    page.evaluate(
      ([one, all]) =>
        lockstep[one](all).then(
          () => false,
          () => true,
        ),
      [name, values],
    );
  expect(await isRefused(window, 'getApp', {})).toBe(true);
  expect(await isRefused(ada.page, 'watchCall', { after: null })).toBe(true);

  await ben.press(calls.mute);
  await tileOf(window, 'Ben').getByRole('img', { name: panel.states.muted }).waitFor();
  await ben.page.evaluate("tracks.at(-1).dispatchEvent(new Event('ended'))");
  await reads(ben.page, panel.notices['microphone-changed']);
  expect(await ben.page.evaluate('tracks.at(-1).enabled')).toBe(false);
  await ben.press(panel.devices.title);
  await look(ben.page, 'headset');
  await ben.press(panel.devices.title, calls.mute);
  await hears(window, 'Ben');

  await setBackground(ben.page, true);
  await reads(ben.page, panel.paused);
  await tileOf(window, 'Ben').getByText(panel.states.paused).waitFor();
  await look(ben.page, 'paused');
  await setBackground(ben.page, false);
  await reads(ben.page, panel.notices['was-paused']);

  await ben.press(calls.camera);
  await showsPicture(window, 'Ben');
  await press(window, calls.camera);
  await showsPicture(ben.page, 'Ada');
  await look(ben.page, 'camera');
  await look(window, 'app-camera');
  await showScreen(window);
  await reads(window, panel.showsScreen);
  await tileOf(ben.page, 'Ada', '[data-picture=screen]').waitFor();
  await expect
    .poll(() =>
      tileOf(ben.page, 'Ada')
        .locator('video')
        .evaluate((video) => video.videoWidth),
    )
    .toBeGreaterThan(640);
  await look(ben.page, 'screen');
  await ben.press(calls.camera);
  expect(await liveTracks(ben.page)).toEqual(['audio']);

  // A link that has died, as in a change of network, is replaced.
  await ben.page.evaluate('links.at(-1).close()');
  await expect.poll(() => ben.page.evaluate('links.at(-1).connectionState')).toBe('connected');
  await hears(window, 'Ben');

  await ben.press(calls.leave);
  await reads(window, panel.alone);
  await expect.poll(() => liveTracks(ben.page)).toEqual([]);
  await press(ada.page, calls.leave);
  await expect.poll(() => window.isClosed()).toBe(true);
  await expect.poll(() => callRows(ben.app)).toEqual([expect.stringMatching(/^Call · \d+ /)]);
}

/** A phone's system mutes the track of a hidden page. */
function setBackground(page, isHidden) {
  return page.evaluate((value) => {
    const track = tracks.findLast(({ kind }) => kind === 'audio');
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    Object.defineProperty(track, 'muted', { value, configurable: true });
    track.dispatchEvent(new Event(value ? 'mute' : 'unmute'));
  }, isHidden);
}

function callRows(app) {
  return app.conversation
    .locator('[data-kind=call] .row-system-text:has(time)')
    .evaluateAll((lines) => lines.map(({ firstChild }) => firstChild.textContent));
}

async function select({ page }, title) {
  await page.evaluate(async (wanted) => {
    const { groups } = await lockstep.getApp({});
    await lockstep.selectGroup({ group: groups.find(({ name }) => name === wanted).ref });
  }, title);
  await page.getByRole('heading', { name: title, exact: true }).waitFor();
}

async function callInTwos(ada, ben, push) {
  await ben.choose(t.common.more, t.groupInfo.title);
  await ben.press('Ada', t.direct.write('Ada'));
  await ben.page.getByRole('heading', { name: t.direct.empty.title('Ada') }).waitFor();
  await ben.say('Just us');
  await ada.group('Ben').click();
  await press(ada.page, t.direct.accept);
  await ada.say('Yes');
  await ben.hasMessage('Yes');

  await openCall(ada, calls.start);
  await reads(ben.page, calls.rings('Ada'));
  await look(ben.page, 'ring');
  await ben.press(calls.decline);
  await reads(ada.page, panel.problems.declined('Ben'));

  await ben.press(calls.start);
  await reads(ben.page, panel.calling);
  await look(ben.page, 'calling');
  const window = await openCall(ada, calls.answer);
  await Promise.all([hears(window, 'Ben'), hears(ben.page, 'Ada')]);
  await select(ben, 'Choir');
  await ben.press(calls.start);
  await reads(ben.page, panel.problems['other-call']);
  await look(ben.page, 'second');
  await select(ben, 'Ada');
  await ben.page.getByText(panel.problems['other-call']).waitFor({ state: 'detached' });
  await window.close();
  await ben.page.locator('.call').waitFor({ state: 'detached' });

  await ben.page.evaluate('hasNoPath = true');
  await ben.press(calls.start);
  await openCall(ada, calls.answer);
  await reads(ben.page, panel.noPath.to('Ada'));
  await look(ben.page, 'no-path');
  await ben.press(calls.leave);
  await ada.page.getByRole('button', { name: calls.show }).waitFor({ state: 'detached' });

  await ben.press(calls.start);
  await reads(ada.page, calls.rings('Ben'));
  await ben.page.reload();
  await expect.poll(async () => (await callRows(ada)).at(-1)).toBe(calls.row.missed('Ben'));

  await ben.close();
  const rung = ben.rings().length;
  await reads(await openCall(ada, calls.start), panel.calling);
  await expect.poll(() => ben.rings().slice(rung)).toContain(calls.incoming);
  expect(Number(push.received.at(-1).headers.ttl)).toBeLessThanOrEqual(60);
  await press(ada.page, calls.leave);
  const missed = calls.row.missed('Ada');
  // Ben's page numbers this chat, so the line is pending.
  await expect.poll(async () => (await callRows(ada)).at(-1)).toBe(calls.row.own.cancelled('Ben'));
  await ben.visit(CLUB_ORIGIN);
  await expect
    .poll(() => callRows(ben.app))
    .toEqual([
      calls.row.youDeclined('Ada'),
      expect.stringMatching(/^Call · \d+ /),
      calls.row.failed,
      calls.row.own.cancelled('Ada'),
      missed,
    ]);
  await ben.page.getByText(calls.rings('Ada')).waitFor({ state: 'detached' });
  await look(ben.page, 'rows');
  await look(ada.page, 'app-rows');
}

async function blockDuringCall(ada, ben, server) {
  for (const one of [ada, ben]) await select(one, 'Choir');
  const window = await openCall(ada, calls.start);
  await ben.press(calls.join);
  await hears(ben.page, 'Ada');
  await server.kill();
  await press(window, calls.mute);
  await tileOf(ben.page, 'Ada', '[data-speaking=false]').waitFor();
  await press(window, calls.mute);
  await hears(ben.page, 'Ada');

  await ada.page.evaluate(async () => {
    const { selected: group } = await lockstep.getApp({});
    const { members } = (await lockstep.getSnapshot({ group })).status;
    await lockstep.block({ group, who: members.find(({ name }) => name === 'Ben').key });
  });
  await reads(window, panel.alone);
  await tileOf(ben.page, 'Ada').waitFor({ state: 'detached' });
}
