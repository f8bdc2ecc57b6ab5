/** Every wait of a page's start ends, in the chat or in a sentence with a button. Each test continues from the previous one. */
import type { Page } from '@playwright/test';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { NOT_LOADED } from '../../web/peer/i18n/not-loaded.ts';
import { groupAtPageServer } from './browser-peer.ts';
import { launcher } from './launcher-per-file.ts';
import type { Phone } from './phone.ts';
import { lasting, openPhone, openTab } from './phones-per-file.ts';
import { chromiumTab, sendAndClose } from './send-and-close.ts';

declare const lockstep: LockstepBridge;

const { obstacles, overdue } = english;

let group: Awaited<ReturnType<typeof groupAtPageServer>>;
let phone: Phone;
let page: Page;

const tap = (name: string) => phone.tap(page.getByRole('button', { name, exact: true }));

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
  const files = { all: /./, styles: /\.css$/, worker: /\/entry-/, sqlite: /\.wasm$/ };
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
