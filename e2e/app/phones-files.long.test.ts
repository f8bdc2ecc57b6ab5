/** Files and the history reach phones through the file servers. No two phones are open together, and the computer only admits them. */
import { createHash, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { quit } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { finalAt, linkOf } from '../../main/peer/testing/peers.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { groupOnSite, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';
import { WebKit, WEBKIT_DRIVER } from './webkit.ts';
import { REQUEST_POSTED } from './mailbox-steps.ts';

const PATIENT = { timeout: 180_000 };
const PHOTO_WIDTH = 3024;
const SLOW_BYTES_PER_SECOND = 200_000;

async function groupWithFileServers() {
  const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
  for (const { close } of servers) onTestFinished(close);
  const fileServers = servers.map(({ url }) => url);
  const group = await groupOnSite(launcher, { fileServers });
  await expect.poll(() => group.ada.status().mailbox.fileServers).toEqual(fileServers);
  const throttle = (bytesPerSecond) => {
    for (const { faults } of servers) faults.bytesPerSecond = bytesPerSecond;
  };
  return { ...group, throttle };
}

/** Both functions return the same controls, of a phone that has joined. */
async function joinInChromium(url, name) {
  const phone = await Phone.open(launcher, url, ['--use-fake-device-for-media-stream']);
  const { page } = phone.app;
  // WebKit's screenshots are taken of the screen's corner.
  await phone.app.electron.evaluate(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0].setPosition(400, 0),
  );
  await phone.accept(name);
  await phone.app.untilOpen();
  const home = page.url();
  return {
    attach: (path) => page.locator('input[type=file]').first().setInputFiles(path),
    click: (label) => phone.tap(page.getByRole('button', { name: label }).last()),
    close: () => page.goto('about:blank'),
    evaluate: (work, argument) => page.evaluate(work, argument),
    open: () => page.goto(home),
    saveScreenshot: (step) => phone.app.saveScreenshots(`files-chromium-${step}`),
  };
}

async function joinInWebKit(url, name) {
  const phone = await WebKit.open(launcher, url);
  await phone.type('//form//input', name);
  await phone.click(siteEnglish.invitation.browserButton);
  await phone.read(english.keepsLittle);
  await phone.type('//form//input', '\uE007');
  // A guest sees the text before being admitted, but without its number.
  await expect
    .poll(() => textsOf(phone, '[data-seq]'))
    .toContainEqual(expect.stringContaining('Welcome'));
  const home = await phone.evaluate(() => location.href);
  return {
    attach: (path) => phone.type('//input[@type="file"]', path),
    click: (label) => phone.click(label),
    close: () => phone.go('about:blank'),
    evaluate: (...call) => phone.evaluate(...call),
    open: () => phone.go(home),
    saveScreenshot: (step) => phone.saveScreenshot(`files-webkit-${step}`),
  };
}

function textsOf(phone, selector) {
  return phone.evaluate(
    (all) => [...document.querySelectorAll(all)].map((one) => one.textContent),
    selector,
  );
}

/** An A4 page in 7-point type, as a camera of 12 megapixels sees it. */
async function smallPrint(phone): Promise<Buffer> {
  const url = await phone.evaluate((width) => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height: 4032 });
    const context = canvas.getContext('2d');
    context.fillStyle = '#eee9dd';
    context.fillRect(0, 0, width, 4032);
    Object.assign(context, { fillStyle: '#222', font: '34px serif' });
    for (let n = 1; n < 70; n++)
      context.fillText(
        `§ ${n} The deposit of ${n * 17} euros is due on arrival. `.repeat(3),
        200,
        200 + 52 * n,
      );
    return canvas.toDataURL('image/jpeg', 0.7);
  }, PHOTO_WIDTH);
  return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
}

async function attach(phone, name, bytes) {
  writeFileSync(join(launcher.folder, name), bytes);
  await phone.attach(join(launcher.folder, name));
  await expect.poll(() => textsOf(phone, '.file-card')).toHaveLength(1);
}

/** The SHA-256 of what *Save* gives the browser for each message; null while its file is missing. */
function hashesAt(phone, messages) {
  return phone.evaluate(async (ids) => {
    const { selected: group } = await window.lockstep.getApp({});
    const create = URL.createObjectURL.bind(URL);
    const [blobs, saved] = [new Map(), new Map()];
    URL.createObjectURL = (blob) => {
      const url = create(blob);
      blobs.set(url, blob);
      return url;
    };
    for (const message of ids) {
      HTMLAnchorElement.prototype.click = function () {
        saved.set(message, blobs.get(this.href));
      };
      await window.lockstep.saveFile({ group, message });
    }
    URL.createObjectURL = create;
    const hashOf = async (id) => {
      if (!saved.has(id)) return null;
      const hash = await crypto.subtle.digest('SHA-256', await saved.get(id).arrayBuffer());
      return btoa(String.fromCharCode(...new Uint8Array(hash)));
    };
    return Promise.all(ids.map(hashOf));
  }, messages);
}

/** Sends a photo, a voice message and a PDF, and closes the page once each has its tick. */
async function postFiles(phone, throttle) {
  const ticked = () =>
    phone.evaluate(() =>
      [...document.querySelectorAll('article:has([data-tick=sent])')].map(
        (one) => one.dataset.message,
      ),
    );
  await attach(phone, 'terms.jpg', await smallPrint(phone));
  await phone.click(t.composer.send);
  await expect.poll(ticked).toHaveLength(1);
  await phone.click(t.voice.record);
  await expect.poll(async () => (await textsOf(phone, '[role=timer]'))[0]).toMatch(/^0:(?!00)/);
  await phone.click(t.composer.send);
  await expect.poll(ticked).toHaveLength(2);

  const pdf = Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(1_200_000)]);
  await attach(phone, 'form.pdf', pdf);
  throttle(SLOW_BYTES_PER_SECOND);
  await phone.click(t.composer.send);
  await expect.poll(async () => (await textsOf(phone, '.row-delivery'))[0]).toMatch(/\d%/);
  await phone.saveScreenshot('1-sending');
  throttle(undefined);
  await expect.poll(ticked).toHaveLength(3);
  const messages = await ticked();
  const hashes = await hashesAt(phone, messages);
  expect(hashes).toEqual([
    expect.any(String),
    expect.any(String),
    createHash('sha256').update(pdf).digest('base64'),
  ]);
  await phone.saveScreenshot('2-sent');
  await phone.close();
  return { hashes, messages };
}

async function receiveFiles(phone, { hashes, messages }) {
  await phone.open();
  await expect.poll(async () => (await textsOf(phone, 'body'))[0]).toContain('form.pdf');
  await expect.poll(() => hashesAt(phone, messages)).toEqual(hashes);
  const width = () =>
    phone.evaluate(
      () => document.querySelector('[data-own=false] .picture-open img')?.naturalWidth,
    );
  await expect.poll(width).toBe(PHOTO_WIDTH);
  await phone.saveScreenshot('3-received');
}

test(
  `a photo, a voice message and a PDF go from Chromium to ${WEBKIT_DRIVER === null ? 'Chromium' : 'WebKit'}, and back`,
  PATIENT,
  async () => {
    const { ada, site, throttle, url } = await groupWithFileServers();
    await ada.messages.sendText({ text: 'Welcome' });
    const mia = await (WEBKIT_DRIVER === null ? joinInChromium : joinInWebKit)(url, 'Mia');
    await mia.close();
    const ben = await joinInChromium(invitationPageUrl(site.url, await linkOf(ada)), 'Ben');
    await quit(ada);

    await receiveFiles(mia, await postFiles(ben, throttle));
    await receiveFiles(ben, await postFiles(mia, throttle));
  },
);

test('a phone that joins by mail gets a history that no welcome could hold', PATIENT, async () => {
  const { ada, restart, url } = await groupWithFileServers();
  for (let n = 0; n < 600; n++) void ada.messages.sendText({ text: `${n} ${'la '.repeat(800)}` });
  await finalAt(ada, ada.messages.sendText({ text: 'The end' }));
  const last = ada.status().commit;
  await quit(ada);
  const phone = await Phone.open(launcher, url);
  const { conversation, page } = phone.app;
  await phone.accept('Ben');
  await page.locator(REQUEST_POSTED, { hasText: t.mailbox.joining.next('Ada') }).waitFor();
  const home = page.url();
  await page.goto('about:blank');
  const back = await restart();
  await expect.poll(() => back.status().members).toHaveLength(2);
  await quit(back);

  await page.goto(home);
  // An entry gets its number only once the log holds all entries before it.
  await conversation.locator(`[data-seq="${last}"]`).getByText('The end').waitFor();
  await expect
    .poll(async () => {
      await conversation.evaluate((list) => list.scrollTo(0, 0));
      return (await shownTexts(phone))[0];
    })
    .toMatch(/^0 la/);
  await phone.app.saveScreenshots('files-history');
});
