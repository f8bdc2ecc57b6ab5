/** A browser loses nothing that it has accepted: to a reload, a kill, a second tab, a lost database, a full quota or an update. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { finalTexts, groupAtPageServer, groupOnSite, shownTexts } from './browser-peer.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

const otherTab = english.obstacles['other-tab'];

async function sayAndSee(phone: Phone, text: string): Promise<void> {
  await phone.say(text);
  await expect.poll(() => shownTexts(phone)).toContain(text);
}

describe.each([
  ['with OPFS', 'localhost'],
  ['on plain http', 'plain.test'],
])('%s', (_, host) => {
  test('unsent messages and a photo survive a reload, a second tab and a kill', async () => {
    const { ada, origin, restart, url } = await groupAtPageServer(host);
    const profile = [`--user-data-dir=${join(launcher.folder, 'profile')}`];
    let phone = await Phone.open(launcher, url, profile);
    const { electron, page } = phone.app;
    await page.getByLabel(t.start.name).waitFor();
    expect(await page.getByText(english.keepsLittle).isVisible()).toBe(host !== 'localhost');
    await phone.join('Ben');
    await phone.say('final');
    await expect.poll(() => finalTexts(ada)).toEqual(['final']);
    await ada.close();

    await page.workers()[0]!.evaluate(dropDatabase, 'between');
    await sayAndSee(phone, 'before the reload');
    await page.workers()[0]!.evaluate(dropDatabase, 'during');
    await pastePicture(phone.app, { type: 'image/png' });
    await phone.say('');
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
    await page.reload();
    await expect.poll(() => shownTexts(phone)).toContain('before the reload');

    const opening = electron.waitForEvent('window');
    await electron.evaluate(({ BrowserWindow }, to) => new BrowserWindow().loadURL(to), origin);
    const second = await opening;
    await second.getByRole('button', { name: otherTab.action }).click();
    await second.getByText('before the reload').last().waitFor();
    await page.getByRole('heading', { name: otherTab.title }).waitFor();
    await phone.app.saveScreenshots('browser-other-tab');
    await second.close();
    await page.getByRole('button', { name: otherTab.action }).click();

    await sayAndSee(phone, 'before the kill');
    // SQLite's pool drops a file that the kill has caught while it was being created or deleted.
    launcher.console.provokes(/Disassociating file with bad digest/);
    await phone.app.kill();
    const back = await restart();
    phone = await Phone.open(launcher, origin, profile);
    const all = ['final', 'before the reload', 'before the kill'];
    await expect.poll(() => finalTexts(back)).toEqual(all);
    await expect.poll(() => shownTexts(phone)).toEqual(all);
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
    expect(
      back
        .status()
        .members.map(({ name }) => name)
        .toSorted(),
    ).toEqual(['Ada', 'Ben']);

    // Nobody else can serve the photo now, so it is this browser's own copy.
    await back.close();
    await phone.app.page.reload();
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
  });

  test('a lost database stops the page, a full quota refuses a message, and neither loses one', async () => {
    const { ada, restart, url } = await groupAtPageServer(host);
    const phone = await Phone.open(launcher, url);
    const { page } = phone.app;
    await phone.join('Ben');
    await phone.say('final');
    await expect.poll(() => finalTexts(ada)).toEqual(['final']);
    await ada.close();
    await sayAndSee(phone, 'accepted');
    await page.workers()[0]!.evaluate(dropDatabase, 'for good');
    await phone.app.composer.fill('a draft');
    await phone.tap(page.getByRole('button', { name: english.obstacles.crashed.action }));
    await expect.poll(() => shownTexts(phone)).toContain('accepted');

    launcher.console.provokes(
      /QuotaExceededError/,
      /"code":"DISK"/,
      /SQLITE_IOERR/,
      /file with bad digest/,
    );
    await page.workers()[0]!.evaluate(fillQuota);
    if (host !== 'localhost') {
      await phone.app.composer.fill('another draft');
      await page.getByText(t.errors.notSaved).waitFor();
      await phone.app.saveScreenshots('browser-not-saved');
    }
    await phone.say('refused');
    await page.getByText(t.endings.DISK.body).waitFor();
    await phone.app.saveScreenshots('browser-full');

    const back = await restart();
    await page.reload();
    // The refused text comes back with the open group, and must not arrive in the middle of the typing.
    await page.getByText(t.health.members(2, 2)).first().waitFor();
    await phone.say('afterwards');
    await expect.poll(() => finalTexts(back)).toEqual(['final', 'accepted', 'afterwards']);
  });
});

/** Runs in the worker, and closes the connection of its next transaction, as iOS does in the background. */
function dropDatabase(when: 'between' | 'during' | 'for good'): void {
  const transaction = Reflect.get(IDBDatabase.prototype, 'transaction');
  const error = new DOMException('Connection to Indexed Database server lost', 'UnknownError');
  IDBDatabase.prototype.transaction = function (this: IDBDatabase, ...args) {
    IDBDatabase.prototype.transaction = transaction;
    if (when !== 'during') this.close();
    const begun = transaction.apply(this, args);
    this.close();
    queueMicrotask(() => Object.defineProperty(begun, 'error', { value: error }).abort());
    return begun;
  };
  if (when !== 'for good') return;
  indexedDB.open = () => {
    throw error;
  };
}

/** Runs in the worker, and fails its writes as a full quota does. DevTools' own override has no effect on these. */
function fillQuota(): void {
  if (isSecureContext) {
    const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
    const { write } = prototype;
    let isFull = false;
    // The quota runs out at the record of “refused”, not at its draft. An earlier write in the background would end the page too soon.
    prototype.write = function (this: object, bytes: Uint8Array, ...args: unknown[]) {
      isFull ||= /(?<!")refused/.test(new TextDecoder().decode(bytes));
      if (isFull) throw new DOMException('No space', 'QuotaExceededError');
      return write.call(this, bytes, ...args);
    };
    return;
  }
  const put = Reflect.get(IDBObjectStore.prototype, 'put');
  IDBObjectStore.prototype.put = function (this: IDBObjectStore, ...args) {
    const request = put.apply(this, args);
    request.addEventListener('success', () => this.transaction.abort());
    return request;
  };
}

test('a release leaves the open page whole, and its update keeps the unsent message and the draft', async () => {
  const { ada, folder, relays, restart, url } = await groupOnSite(launcher);
  const phone = await Phone.open(launcher, url.replace('/join/', '/app/'));
  const { composer, page } = phone.app;
  await phone.join('Ben');
  const assets = readdirSync(join(folder, 'app', 'assets'));
  const cached = () =>
    page.evaluate(async () => {
      const name = (await caches.keys()).find((key) => key.startsWith(location.origin));
      const requests = name === undefined ? [] : await (await caches.open(name)).keys();
      return requests.map((request) => request.url.replace(/.*\//, ''));
    });
  await expect.poll(cached).toEqual(expect.arrayContaining(assets));
  for (const relay of relays) relay.disappear();
  await sayAndSee(phone, 'unsent');

  const release = (name: string, from: string, to: string): void => {
    const file = join(folder, 'app', name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
  };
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
  await ada.close();
  for (const relay of relays) relay.reappear();
  const back = await restart();
  await expect.poll(() => finalTexts(back)).toEqual(['unsent']);
});

test('a private tab on the site gets the history from the mailbox again after a reload', async () => {
  const { ada, site, url } = await groupOnSite(launcher);
  const phone = await Phone.open(launcher, `${site.url}/`);
  const { page } = phone.app;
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
  await phone.join('Ben');
  await phone.say('before');
  await phone.app.conversation.locator('[data-seq]').getByText('before').waitFor();
  await page.reload();
  await phone.say('after');
  await expect.poll(() => finalTexts(ada)).toEqual(['before', 'after']);
  await expect.poll(() => shownTexts(phone)).toEqual(['before', 'after']);
});
