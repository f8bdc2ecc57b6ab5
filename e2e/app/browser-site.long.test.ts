/**
 * A browser on the site: its first load, its cache, a release, and the loss of IndexedDB or OPFS. After the private tab, each test
 * continues from the previous one.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { finalTexts, groupOnSite, shownTexts } from './browser-peer.ts';
import { eraseStorage } from './browser-storage.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import type { Phone } from './phone.ts';
import { lasting, openPhone } from './phones-per-file.ts';

/** With gzip: the site's invitation page, the app and all that the service worker caches at first. */
const FIRST_LOAD_BYTES_MAX = 1_495_000;

test('a private tab on the site gets the history from the mailbox again after a reload', async () => {
  const { ada, site, url } = await groupOnSite(launcher);
  const tab = await openPhone(`${site.url}/`);
  const { page } = tab.app;
  // Chromium has OPFS in every secure context, so this stores the choice that a browser without it makes.
  await page.evaluate(async () => {
    const request = indexedDB.open('lockstep', 1);
    request.addEventListener('upgradeneeded', () => {
      for (const store of ['lease', 'blocks']) request.result.createObjectStore(store);
      const choice = { kind: 'document', value: 'membership' };
      request.result.createObjectStore('tree').put(choice, '/retention');
    });
    await new Promise((resolve) => request.addEventListener('success', resolve));
  });
  await page.goto(url.replace('/join/', '/app/'));
  await page.getByText(english.keepsLittle).waitFor();
  await tab.join('Ben');
  await tab.say('before');
  await tab.app.conversation.locator('[data-seq]').getByText('before').waitFor();
  await page.reload();
  await tab.say('after');
  await expect.poll(() => finalTexts(ada)).toEqual(['before', 'after']);
  await expect.poll(() => shownTexts(tab)).toEqual(['before', 'after']);
});

let group: Awaited<ReturnType<typeof groupOnSite>>;
let phone: Phone;
const said = ['Who brings bread?', 'I do'];

function release(name: string, from: string | RegExp, to: string): void {
  const file = join(group.folder, 'app', name);
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
}

function releaseBuild(build: string, protocol: number): void {
  release('index.html', /<body[^>]*>/, `<body data-build="${build}">`);
  release(
    'service-worker.js',
    /"id":"\w+","protocol":\w+/,
    `"id":"${build}","protocol":${protocol}`,
  );
}

/** Types for longer than any pause that an update waits for, and returns the text. */
async function typeSlowly(): Promise<string> {
  const text = 'a thought that takes its time';
  await phone.app.composer.fill('');
  await phone.app.composer.pressSequentially(text, { delay: 200 });
  return text;
}

async function lose(kind: 'indexed-db' | 'opfs'): Promise<void> {
  // The pool drops a file that was being created when its worker ended.
  launcher.console.provokes(/file with bad digest/);
  await eraseStorage(phone.app.page, group.site.url, kind);
  await phone.app.page.goto(`${group.site.url}/app/`);
}

test('a name and one tap lead to the first message by mailbox, and the link then opens offline', async () => {
  group = await groupOnSite(launcher, lasting());
  const { ada, folder, relays, site, url } = group;
  await ada.messages.sendText({ text: 'Who brings bread?' });
  phone = await openPhone(url, { stays: true });
  const { page } = phone.app;
  // The first load ends where the page asks the service worker for the remaining files.
  const silence = await page.addInitScript('ServiceWorker.prototype.postMessage = () => {}');
  await phone.accept('Ben');
  await phone.app.untilOpen();
  expect(page.url()).toBe(`${site.url}/app/`);
  await phone.say('I do');
  await expect.poll(() => finalTexts(ada)).toEqual(said);
  await expect.poll(() => shownTexts(phone)).toEqual(said);
  await phone.app.saveScreenshots('browser-joined');

  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  expect(site.sent.filter(([path]) => path.startsWith('/pictures/'))).toEqual([]);
  const loaded = site.sent.reduce((sum, [, bytes]) => sum + bytes, 0);
  expect(loaded).toBeLessThan(FIRST_LOAD_BYTES_MAX);
  await ada.close();
  site.close();
  for (const relay of relays) relay.disappear();
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.goto(url);
  await expect.poll(() => shownTexts(phone)).toEqual(said);
  expect(await page.getByText(english.keepsLittle).count()).toBe(0);

  await silence.dispose();
  const again = await serveFolder(folder, site.port);
  launcher.onClose(async () => again.close());
  for (const relay of relays) relay.reappear();
});

test('either of IndexedDB and OPFS brings a member back', async () => {
  const ada = await group.restart();
  const say = async (text: string): Promise<void> => {
    await phone.say(text);
    said.push(text);
    await expect.poll(() => finalTexts(ada)).toEqual(said);
    await expect.poll(() => phone.app.messages('final')).toEqual(said);
  };
  await lose('opfs');
  await say('without OPFS');
  await pastePicture(phone.app, { type: 'image/png' });
  await say('a photo');
  await lose('indexed-db');
  await say('without IndexedDB');
  await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
  expect(ada.status().members).toHaveLength(2);
});

test('a release leaves the open page whole, and its update keeps the unsent message and the draft', async () => {
  const { folder, relays, restart } = group;
  const { composer, page } = phone.app;
  const assets = readdirSync(join(folder, 'app', 'assets'));
  const cached = () =>
    page.evaluate(async () => {
      const name = (await caches.keys()).find((key) => key.startsWith(location.origin));
      const requests = name === undefined ? [] : await (await caches.open(name)).keys();
      return requests.map((request) => request.url.replace(/.*\//, ''));
    });
  await expect.poll(cached).toEqual(expect.arrayContaining(assets));
  for (const relay of relays) relay.disappear();
  await phone.say('unsent');
  await expect.poll(() => shownTexts(phone)).toContain('unsent');

  const dialogFile = `assets/${assets.find((name) => name.startsWith('group-info-dialog-'))}`;
  const openDialog = async (): Promise<void> => {
    await phone.tap(page.getByRole('button', { name: t.common.more, exact: true }));
    await phone.tap(page.getByRole('menuitem', { name: t.groupInfo.title }));
    await phone.tap(page.getByRole('button', { name: t.groupInfo.settings }));
  };
  rmSync(join(folder, 'app', dialogFile));
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  release('index.html', '<body>', '<body data-build="next">');
  release('service-worker.js', '"id":"', '"id":"next');
  await page.reload();
  await page.evaluate(() => dispatchEvent(new Event('visibilitychange')));
  const take = page.getByRole('button', { name: english.update.take, exact: true });
  await take.waitFor();
  await phone.app.saveScreenshots('browser-update');
  expect(await page.getAttribute('body', 'data-build')).toBeNull();
  await openDialog();
  await page.getByRole('dialog', { name: t.groupInfo.settings }).waitFor();
  await page.keyboard.press('Escape');
  await phone.tap(page.getByRole('button', { name: t.touch.back, exact: true }));
  await composer.fill('half a thought');
  await phone.tap(take);
  await page.locator('[data-build=next]').waitFor();
  await expect.poll(() => composer.inputValue()).toBe('half a thought');
  // The server no longer has the dialog's file, so the update has taken it from the earlier cache.
  await expect.poll(cached).toEqual(expect.arrayContaining(assets));

  // A release that comes before the file was cached.
  launcher.console.provokes(/group-info-dialog-/);
  await page.evaluate(async (file) => {
    for (const name of await caches.keys()) await (await caches.open(name)).delete(file);
  }, dialogFile);
  release('index.html', 'data-build="next"', 'data-build="third"');
  release('service-worker.js', '"id":"', '"id":"third');
  await openDialog();
  const failure = page.getByRole('dialog', { name: t.cards.broken.title });
  await failure.getByText(t.cards.notLoaded.body).waitFor();
  await take.waitFor();
  await phone.app.saveScreenshots('browser-not-loaded');
  await phone.tap(failure.getByRole('button', { name: t.common.close }));
  await phone.tap(page.getByRole('button', { name: t.touch.back, exact: true }));
  await composer.fill('a whole thought');
  await openDialog();
  await phone.tap(failure.getByRole('button', { name: t.cards.notLoaded.again }));
  await page.locator('[data-build=third]').waitFor();
  await expect.poll(() => composer.inputValue()).toBe('a whole thought');
  for (const relay of relays) relay.reappear();
  const ada = await restart();
  await expect.poll(() => finalTexts(ada)).toEqual([...said, 'unsent']);
});

test('a member with a higher protocol makes the page update itself, once the user has paused', async () => {
  const { composer, page } = phone.app;
  const spy = await page.addInitScript(() => {
    const postMessage = Reflect.get(Worker.prototype, 'postMessage');
    Worker.prototype.postMessage = function (...args) {
      Object.assign(window, { peers: this });
      postMessage.apply(this, args);
    };
  });
  await page.reload();
  await spy.dispose();
  await phone.say('just sent');
  // The check that follows the reload must be over.
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  releaseBuild('fourth', PROTOCOL + 1);
  await page.evaluate(async (protocol) => {
    const { selected } = await window.lockstep.getApp({});
    const { status } = await window.lockstep.getSnapshot({ group: selected });
    const members = status.members.map((member) => ({ ...member, protocol }));
    const event = { kind: 'status-changed', group: selected, payload: { ...status, members } };
    window.peers.dispatchEvent(new MessageEvent('message', { data: { kind: 'event', event } }));
  }, PROTOCOL + 1);
  const draft = await typeSlowly();
  await page.locator('[data-build=fourth]').waitFor();
  await expect.poll(() => composer.inputValue()).toBe(draft);
  await expect.poll(() => shownTexts(phone)).toContain('just sent');
});

test('a group that was left loses its mark on the site, and neither store brings it back', async () => {
  const { page } = phone.app;
  await group.restart();
  const marks = () =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('joined')));
  const groups = () => page.evaluate(async () => (await window.lockstep.getApp({})).groups);
  expect(await marks()).toHaveLength(1);
  const [{ ref }] = await groups();
  await page.evaluate((left) => window.lockstep.leaveGroup({ group: left }), ref);
  expect(await marks()).toEqual([]);
  for (const kind of ['indexed-db', 'opfs'] as const) {
    await lose(kind);
    await page.getByLabel(t.invitation.label).waitFor();
    expect(await groups()).toEqual([]);
  }
});
