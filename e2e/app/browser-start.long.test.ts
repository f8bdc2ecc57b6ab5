/**
 * Every wait of a page's start ends, in the chat or in a sentence with a button. After the newcomer's, each test
 * continues from the previous one.
 */
import { existsSync, statSync } from 'node:fs';
import type { Page, Request, Route } from '@playwright/test';
import { expect, onTestFinished, test } from 'vitest';
import { german } from '../../shared/i18n/de.ts';
import { LANGUAGES, t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { NOT_LOADED } from '../../web/peer/i18n/not-loaded.ts';
import { groupAtPageServer, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-file.ts';
import type { Phone } from './phone.ts';
import { lasting, openPhone, openTab } from './phones-per-file.ts';
import { chromiumTab, sendAndClose } from './send-and-close.ts';

declare const lockstep: LockstepBridge;

const { obstacles, overdue } = english;

/** With Brotli. */
const UNTIL_JOIN_BYTES_MAX = 290_000;
/** The page's script, the worker's, SQLite and the groups' screens. */
const FIRST_FILES = /\/(?:index|main|screens)-[^/]*\.js$|\.wasm$/;
const FIRST_FILES_BYTES_MAX = 970_000;

let group: Awaited<ReturnType<typeof groupAtPageServer>>;
let phone: Phone;
let page: Page;

const tap = (name: string) => phone.tap(page.getByRole('button', { name, exact: true }));

/** The size of the requested files as the build has compressed them, each counted once. */
function bytesOf(requests: readonly Request[]): number {
  const paths = new Set(requests.map((one) => new URL(one.url()).pathname));
  return [...paths]
    .map((path) => new URL(`../../dist/web${path}.br`, import.meta.url))
    .reduce((sum, file) => sum + (existsSync(file) ? statSync(file).size : 0), 0);
}

/** Opens a document of the page's origin that holds a part of the storage, as a frozen tab does. */
async function holdStorage(hold: () => Promise<unknown>): Promise<Page> {
  // The browser's own styles for a picture break the policy.
  launcher.console.provokes(/icon-256\.png/);
  await page.goto('about:blank');
  const tab = await openTab(phone, `${group.origin}/icon-256.png`);
  await tab.evaluate(hold);
  await page.goto(group.origin);
  return tab;
}

test('a newcomer can tap Join before the worker has loaded, and the tap outlasts a failed load', async () => {
  launcher.console.provokes(/ERR_FAILED|ERR_CONNECTION_REFUSED/);
  let closeServer!: () => Promise<void>;
  const { ada, url } = await groupAtPageServer('localhost', {}, (end) => {
    closeServer = end;
    onTestFinished(end);
  });
  await ada.messages.sendText({ text: 'Who brings bread?' });
  phone = await openPhone('about:blank');
  ({ page } = phone.app);
  const requests: Request[] = [];
  page.on('request', (request) => requests.push(request));
  const workerRoute = new Promise<Route>((hold) => void page.route(/\/main-/, hold, { times: 1 }));
  await page.goto(url);
  await page.getByLabel(t.start.name).fill('Ben');
  const join = page.getByRole('button', { name: t.invitation.join('Lake weekend').join('') });
  await phone.tap(join);
  await expect.poll(() => join.isDisabled()).toBe(true);

  const held = await workerRoute;
  // SQLite doesn't wait for the worker's code, and the groups' screens do.
  const isSqlite = (one: Request): boolean => one.url().endsWith('.wasm');
  await expect.poll(() => requests.filter(isSqlite)).toHaveLength(1);
  expect(requests.filter((one) => one.url().includes('/screens-'))).toEqual([]);
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
  const ofPage = requests.filter((one) => one !== held.request() && !isSqlite(one));
  expect(bytesOf(ofPage)).toBeLessThan(UNTIL_JOIN_BYTES_MAX);

  await held.abort();
  await tap(NOT_LOADED.en.action);
  await expect.poll(() => shownTexts(phone)).toEqual(['Who brings bread?']);
  expect(ada.status().members.map(({ name }) => name)).toEqual(['Ada', 'Ben']);

  // The other language comes with the lazy parts, and can then be chosen offline.
  expect(requests.filter((one) => one.url().includes('/de-'))).toEqual([]);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await phone.hide(false);
  const isCached = () =>
    page.evaluate(async () => {
      const name = (await caches.keys()).find((key) => key.startsWith(location.origin));
      const cached = await (await caches.open(name ?? '')).keys();
      return cached.some((one) => one.url.includes('/de-'));
    });
  await expect.poll(isCached).toBe(true);
  await closeServer();
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await tap(t.groups.title);
  await phone.app.openSettings('general');
  await phone.app.choose(t.settings.language, LANGUAGES.de);
  await page.getByRole('combobox', { name: german.settings.language }).waitFor();
  const refusalOfWorker = () => page.evaluate(() => lockstep.readInvite({ link: 'none' }));
  const inGerman = { error: { message: german.invitation.none } };
  await expect.poll(refusalOfWorker).toMatchObject(inGerman);
  await page.reload();
  await page.getByRole('button', { name: german.common.more, exact: true }).waitFor();
  expect(await refusalOfWorker()).toMatchObject(inGerman);
});

test('up to the first message, a newcomer downloads each large file once, and no service worker competes', async () => {
  const { ada, url } = await groupAtPageServer('localhost');
  await ada.messages.sendText({ text: 'Who brings bread?' });
  const newcomer = await openPhone('about:blank');
  const tab = newcomer.app.page;
  const requests: Request[] = [];
  tab.on('request', (request) => requests.push(request));
  const screensRoute = new Promise<Route>(
    (hold) => void tab.route(/\/screens-/, hold, { times: 1 }),
  );
  await tab.addInitScript(() => {
    // The service worker waits for the first messages or for this timeout, which a busy machine would reach.
    const apply = (target: typeof setTimeout, _: unknown, [task, ms]: [() => void, number]) =>
      ms === 4_000 ? 0 : target(task, ms);
    window.setTimeout = new Proxy(setTimeout, { apply });
  });
  await tab.goto(url);
  const registrations = () =>
    tab.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
  await tab.getByLabel(t.start.name).fill('Ben');
  // Only a worker that has started answers this.
  await tab.evaluate(() => lockstep.readInvite({ link: 'none' }));
  expect(await registrations()).toBe(0);
  const early = () => requests.filter((one) => FIRST_FILES.test(one.url()));
  await newcomer.tap(tab.getByRole('button', { name: t.invitation.join('Lake weekend').join('') }));

  // The join doesn't wait for the screens.
  await expect.poll(() => ada.status().members.map(({ name }) => name)).toEqual(['Ada', 'Ben']);
  await (await screensRoute).continue();
  await expect.poll(() => shownTexts(newcomer)).toEqual(['Who brings bread?']);
  expect(early()).toHaveLength(4);
  expect(bytesOf(early())).toBeLessThan(FIRST_FILES_BYTES_MAX);
  await expect.poll(registrations).toBe(1);
});

test('a first load that loses a file says so, and keeps the invitation', async () => {
  launcher.console.provokes(/ERR_FAILED|Failed to fetch|wasm|Aborted|ArrayBuffer instantiation/);
  const { data, onEnd } = lasting();
  group = await groupAtPageServer('localhost', { data }, onEnd);
  phone = await openPhone('about:blank', { stays: true });
  ({ page } = phone.app);
  // The service worker would serve the files from its cache.
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  let lost = /$^/;
  await page.route(/\/assets\//, (route) =>
    lost.test(route.request().url()) ? route.abort() : route.continue(),
  );
  const files = {
    all: /./,
    styles: /\.css$/,
    texts: /\/en-/,
    entry: /\/entry-/,
    worker: /\/main-/,
    sqlite: /\.wasm$/,
  };
  for (const [name, pattern] of Object.entries(files)) {
    lost = pattern;
    const failed = page.waitForEvent('requestfailed');
    await (name === 'all' ? page.goto(group.url) : tap(NOT_LOADED.en.action));
    await failed;
    await page.getByText(NOT_LOADED.en.failed).waitFor();
    await phone.app.saveScreenshots(`phone-not-loaded-${name}`);
  }
  lost = /$^/;
  await tap(NOT_LOADED.en.action);
  await phone.join('Ben');
});

test('a lost part of the page is requested again, and one that stays away offers a reload', async () => {
  launcher.console.provokes(/ERR_FAILED/);
  await page.route(/group-info-dialog-[^?]*\.js$/, (route) => route.abort());
  const retried = [];
  page.on('requestfinished', (request) => /\?retry/.test(request.url()) && retried.push(request));
  await page.route(/export-file-/, (route) => route.abort());
  await page.evaluate(async () => {
    const { selected } = await lockstep.getApp({});
    void lockstep.exportConversation({ group: selected, format: 'text' });
  });
  await page.getByText(overdue.part).waitFor();
  await phone.app.saveScreenshots('phone-part-missing');
  await tap(obstacles['late-start'].action);
  await page.getByText(overdue.part).waitFor({ state: 'hidden' });
  await phone.app.untilOpen();
  await tap(t.common.more);
  await phone.tap(page.getByRole('menuitem', { name: t.groupInfo.title }));
  await phone.tap(page.getByRole('button', { name: t.groupInfo.settings }));
  await expect.poll(() => retried).toHaveLength(1);
  expect(await page.getByText(t.cards.notLoaded.body).count()).toBe(0);
});

test('a start that waits for the database says so, and goes on by itself', async () => {
  const tab = await holdStorage(async () => {
    const request = indexedDB.open('lockstep');
    await new Promise((resolve) => request.addEventListener('success', resolve));
    const store = request.result.transaction('lease', 'readwrite').objectStore('lease');
    const spin = () => store.get('lease').addEventListener('success', spin);
    spin();
  });
  const notice = page.getByText(obstacles['late-start'].title);
  await notice.waitFor();
  await phone.app.saveScreenshots('phone-late-start');
  await tab.close();
  await notice.waitFor({ state: 'hidden' });
  await phone.app.untilOpen();
});

test('files that another tab holds are not taken for a full device', async () => {
  const tab = await holdStorage(async () => {
    const file = await (await navigator.storage.getDirectory()).getFileHandle('probe');
    // The previous page's worker may still hold it.
    const open = () => file.createWritable().catch(open);
    Object.assign(window, { held: await open() });
  });
  await page.getByText(obstacles['storage-held'].title).waitFor();
  await phone.app.saveScreenshots('phone-storage-held');
  await tab.close();
  await tap(obstacles['storage-held'].action);
  await phone.app.untilOpen();
});

test('a text is sent once, however soon its page is closed', async () => {
  await page.goto('about:blank');
  const tab = chromiumTab((url) => openTab(phone, url));
  await sendAndClose(launcher, tab, { ...group, ada: await group.restart() }, 3);
});
