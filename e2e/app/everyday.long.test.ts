/** A journey each for the group list, saved messages, the search in all groups and the tidied menus; and one on a phone. */
import { fileURLToPath } from 'node:url';
import type { Locator } from '@playwright/test';
import { expect, onTestFinished, test } from 'vitest';
import { finalAt, linkOf, SILENT, startPeer } from '../../main/peer/testing/peers.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { MUTE_DURATIONS } from '../../shared/mute.ts';
import { freePort } from '../free-port.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import { Phone } from './phone.ts';
import { ANY, like } from './text-patterns.ts';

declare const lockstep: LockstepBridge;

let ada: AppDriver;

const item = ({ page }: AppDriver, name: string | RegExp): Locator =>
  page.getByRole('menuitem', { name, exact: true });
const button = ({ page }: AppDriver, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const searchField = ({ page }: AppDriver): Locator =>
  page.getByRole('searchbox', { name: t.allGroups.search });
const hits = ({ page }: AppDriver): Locator =>
  page.getByRole('list', { name: t.allGroups.messages }).getByRole('button');
const savedLines = ({ page }: AppDriver): Locator => page.getByRole('dialog').getByRole('listitem');
const order = ({ page }: AppDriver): Promise<string[]> =>
  page.locator('.group .group-name').allInnerTexts();

async function chooseFor(target: Locator, ...names: readonly (string | RegExp)[]): Promise<void> {
  // On a link, the system's menu would open.
  await target.click({ button: 'right', position: { x: 8, y: 8 } });
  for (const name of names) await item(ada, name).click();
}

async function isInView(target: Locator): Promise<boolean> {
  if (!(await target.isVisible())) return false;
  return target.evaluate((element) => {
    const { height, left, top, width } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  });
}

/** Saves screenshots in English and German, if any are wanted. */
async function photograph(app: AppDriver, name: string): Promise<void> {
  if (process.env['LOCKSTEP_SCREENSHOTS'] === undefined) return;
  for (const language of ['de', 'en'] as const) {
    await app.page.evaluate(async (chosen) => {
      await lockstep.saveSettings({ ...(await lockstep.getApp({})).settings, language: chosen });
    }, language);
    await app.page.locator(`html[lang=${language}]`).waitFor();
    await app.saveScreenshots(`${name}-${language}`);
  }
}

test('Ada pins, marks, mutes and archives her groups, and a mute ends while her computer sleeps', async () => {
  ada = await launcher.open();
  for (const [name, text] of [
    ['Choir', 'The key to the hall is under the mat'],
    ['Garden', 'Seeds: https://seeds.example/catalogue and www.compost.example'],
    ['Lake', 'Who has the key to the boat?'],
  ] as const) {
    await ada.enterNewGroup(name);
    await ada.say(text);
    await expect.poll(() => ada.messages('final')).toEqual([text]);
  }
  await chooseFor(ada.group('Garden'), t.groupMarks.pin);
  await expect.poll(() => order(ada)).toEqual(['Garden', 'Lake', 'Choir']);
  await chooseFor(ada.group('Garden'), t.groupMarks.markUnread);
  await expect.poll(() => ada.page.title()).toBe(t.groups.windowTitle(1));
  await chooseFor(ada.group('Choir'), t.groupMarks.archive);
  await expect.poll(() => order(ada)).toEqual(['Garden', 'Lake']);
  await chooseFor(ada.group('Lake'), t.muting.mute, t.muting.durations.hour);
  const mutedSign = ada.group('Lake').getByLabel(like(t.muting.until(ANY)));
  await mutedSign.waitFor();
  await button(ada, like(`${t.groupMarks.archived} ${ANY}`)).click();
  await chooseFor(ada.group('Lake'));
  await item(ada, like(t.muting.until(ANY))).press('ArrowRight');
  await item(ada, t.muting.unmute).waitFor();
  await photograph(ada, 'list');
  await ada.page.keyboard.press('Escape');
  await ada.page.keyboard.press('Escape');
  await ada.page.getByRole('menu').first().waitFor({ state: 'hidden' });
  expect(await axeViolations(ada)).toEqual([]);

  await ada.group('Garden').click();
  await expect.poll(() => ada.page.title()).toBe(t.groups.windowTitle(0));
  await ada.skewClock(MUTE_DURATIONS.hour);
  await ada.electron.evaluate(({ powerMonitor }) => powerMonitor.emit('resume'));
  await mutedSign.waitFor({ state: 'detached' });
  await ada.skewClock(-MUTE_DURATIONS.hour);
});

test('she finds her saved messages from another group, far up, and a deleted one is gone', async () => {
  await chooseFor(ada.conversation.getByText('Seeds:'), t.bookmarks.add);
  await ada.group('Lake').click();
  const boat = ada.conversation.getByText('Who has the key to the boat?');
  await chooseFor(boat, t.bookmarks.add);
  await ada.conversation.getByText(t.bookmarks.mark, { exact: true }).waitFor();
  await ada.page.evaluate(async () => {
    const group = (await lockstep.getApp({})).selected ?? '';
    await Promise.all(
      Array.from({ length: 260 }, (_, n) =>
        lockstep.sendText({ group, text: `Plank ${n}`, replyTo: null }),
      ),
    );
  });
  await ada.say('The code of the safe is 4711');
  const code = ada.conversation.getByText('The code of the safe');
  await expect.poll(() => ada.messages('final')).toContain('The code of the safe is 4711');
  await chooseFor(code, t.bookmarks.add);
  await button(ada, t.bookmarks.title).click();
  await expect.poll(() => savedLines(ada).count()).toBe(3);
  await photograph(ada, 'saved');
  await ada.page.keyboard.press('Escape');
  await chooseFor(code, t.message.delete);
  await button(ada, t.deletion.delete).click();
  await ada.group('Garden').click();
  await button(ada, t.bookmarks.title).click();
  await expect.poll(() => savedLines(ada).count()).toBe(2);
  expect(await savedLines(ada).first().innerText()).toMatch(/Lake.*Ada: Who has the key/s);
  await savedLines(ada).getByText('Who has the key').click();
  await expect.poll(() => isInView(boat)).toBe(true);

  await button(ada, t.conversation.toLatest).press('Enter');
  await expect.poll(() => isInView(ada.conversation.getByText('Plank 259'))).toBe(true);
  expect(await ada.conversation.evaluate((list) => list === document.activeElement)).toBe(true);
});

test('she searches all groups by keyboard, the archived one too, and looks at the links of one', async () => {
  await ada.page.keyboard.press('ControlOrMeta+Shift+F');
  await expect
    .poll(() => searchField(ada).evaluate((field) => field === document.activeElement))
    .toBe(true);
  await ada.page.keyboard.type('key');
  await expect
    .poll(() => hits(ada).locator('.group-name').allInnerTexts())
    .toEqual(['Lake', 'Choir']);
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await ada.page.keyboard.press(key);
  await expect.poll(() => isInView(ada.conversation.getByText('under the mat'))).toBe(true);
  await photograph(ada, 'search');
  expect(await axeViolations(ada)).toEqual([]);
  await searchField(ada).press('Escape');

  await ada.group('Garden').click();
  await ada.conversation.getByText('Seeds:').waitFor();
  await ada.page.keyboard.press('ControlOrMeta+G');
  await ada.page.getByRole('tab', { name: t.linkGallery.title }).click();
  await expect
    .poll(() => ada.page.getByRole('dialog').getByRole('link').allInnerTexts())
    .toEqual(['https://seeds.example/catalogue', 'https://www.compost.example']);
  await photograph(ada, 'links');
  await ada.page.keyboard.press('Escape');
});

test('a poll has no seats, and the menu of a photo is grouped', async () => {
  await ada.composer.pressSequentially('/poll');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByLabel(t.lists.form.option(2)).waitFor();
  expect(await ada.page.getByLabel(t.lists.form.seatsOf(1)).count()).toBe(0);
  await photograph(ada, 'poll');
  await button(ada, t.common.cancel).click();

  await pastePicture(ada, { type: 'image/png' });
  await ada.say('Our sunset');
  await expect.poll(() => pictureSizes(ada)).toHaveLength(1);
  await ada.conversation.getByText('Our sunset').click({ button: 'right' });
  await item(ada, t.files.copyPicture).waitFor();
  expect(await ada.page.getByRole('menu').getByRole('group').count()).toBe(4);
  expect(await item(ada, t.files.free).count()).toBe(0);
  await item(ada, t.common.more).press('ArrowRight');
  await item(ada, t.files.free).waitFor();
  await ada.saveScreenshots('photo-menu');
});

test('saving a photo of an album moves none of its pictures', async () => {
  await ada.page.keyboard.press('Escape');
  await ada.page.keyboard.press('Escape');
  await ada.group('Lake').click();
  await ada.conversation.getByText('Plank 259').waitFor();
  for (let n = 0; n < 2; n += 1) await pastePicture(ada, { type: 'image/png' });
  await expect
    .poll(() => ada.page.getByRole('list', { name: t.files.toSend }).getByRole('img').count())
    .toBe(2);
  await ada.say('Two evenings');
  const tiles = ada.conversation.locator('[data-tile="true"][data-state="final"] .picture');
  await expect.poll(() => tiles.count()).toBe(2);
  await chooseFor(tiles.last(), t.bookmarks.add);
  await ada.conversation.getByText(t.bookmarks.mark, { exact: true }).waitFor();
  const tops = () => tiles.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
  expect(new Set(await tops()).size).toBe(1);
  await ada.saveScreenshots('album');
  expect(ada.complaints).toEqual([]);
  await ada.kill();
});

test('on a phone Cleo saves, archives, mutes and searches, and her marks outlast a reload', async () => {
  const port = await freePort();
  const origin = `http://localhost:${port}`;
  const folder = fileURLToPath(new URL('../../dist/web', import.meta.url));
  const pages = new PageHost({ folder, publicOrigin: origin, logger: SILENT });
  await pages.start({ host: '127.0.0.1', port });
  onTestFinished(() => pages.close());
  const found = async (groupName: string, text: string) => {
    const { peer } = await startPeer(1, { name: 'Ben', groupName, pages: pages.attach });
    await finalAt(peer, peer.messages.sendText({ text }));
    return { peer, url: `${origin}/#${await linkOf(peer)}` };
  };
  const choir = await found('Choir', 'The key to the hall is under the mat');
  const lake = await found('Lake', 'The key to the boat: https://boats.example/keys');
  const phone = await Phone.open(launcher, choir.url);
  const { app } = phone;
  const { conversation, page } = app;
  const tapItems = async (...names: readonly string[]): Promise<void> => {
    await phone.tap(button(app, t.common.more));
    for (const name of names) await phone.tap(item(app, name));
  };
  await phone.join('Cleo');
  await conversation.getByText('under the mat').click({ button: 'right' });
  await app.saveScreenshots('phone-message-menu');
  for (const name of [t.common.more, t.bookmarks.add]) await phone.tap(item(app, name));
  await page.goto(lake.url);
  await phone.join('Cleo');
  await conversation.getByText('The key to the boat').waitFor();
  await tapItems(t.groupInfo.title);
  await phone.tap(button(app, t.gallery.title));
  await phone.tap(page.getByRole('tab', { name: t.linkGallery.title }));
  await page
    .getByRole('dialog')
    .getByRole('link', { name: 'https://boats.example/keys' })
    .waitFor();
  await photograph(app, 'phone-links');
  await phone.tap(button(app, t.common.close));
  await phone.tap(button(app, t.touch.back));
  await tapItems(t.muting.mute, t.muting.durations.day);
  await phone.tap(button(app, t.groups.title));
  await app.group('Lake').click({ button: 'right' });
  await phone.tap(item(app, t.groupMarks.markUnread));
  await app.group('Lake').getByRole('img', { name: t.groupMarks.markedUnread }).waitFor();
  await app.group('Choir').click({ button: 'right' });
  await photograph(app, 'phone-group-menu');
  await phone.tap(item(app, t.groupMarks.archive));
  await expect.poll(() => order(app)).toEqual(['Lake']);
  await photograph(app, 'phone-list');

  await page.reload();
  await app.untilOpen();
  await button(app, t.groups.title).click();
  await app
    .group('Lake')
    .getByLabel(like(t.muting.until(ANY)))
    .waitFor();
  await searchField(app).fill('key');
  await expect
    .poll(() => hits(app).locator('.group-name').allInnerTexts())
    .toEqual(['Lake', 'Choir']);
  await photograph(app, 'phone-search');
  await phone.tap(hits(app).first());
  await expect.poll(() => isInView(conversation.getByText('The key to the boat'))).toBe(true);
  await page.goBack();
  await phone.tap(button(app, t.allGroups.clear));
  await phone.tap(button(app, t.bookmarks.title));
  await savedLines(app).waitFor();
  await photograph(app, 'phone-saved');
  await phone.tap(savedLines(app).getByText('under the mat'));
  await expect.poll(() => isInView(conversation.getByText('under the mat'))).toBe(true);
  await phone.tap(button(app, t.groups.title));
  await choir.peer.messages.sendText({ text: 'Rehearsal at eight' });
  await expect.poll(() => order(app)).toEqual(['Choir', 'Lake']);
  expect(app.complaints).toEqual([]);
});
