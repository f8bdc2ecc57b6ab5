/** A club of phones outlives three voting devices. The site has no WebRTC, so all goes by mail. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { openCalendar } from './calendar.ts';
import { screenshots } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { openMailWorld, SENT_TICK } from './mailbox-steps.ts';
import { Phone, scanCode } from './phone.ts';

const TASK = 'Who books the hall?';

const button = ({ app }: Phone, name: string) =>
  app.page.getByRole('button', { name, exact: true });
const seat = ({ app }: Phone) => app.conversation.locator('.seat');
const reads = ({ app }: Phone, text: string) => app.page.getByText(text).first().waitFor();
const close = ({ app }: Phone) => app.page.goto('about:blank');

async function press(phone: Phone, ...names: readonly string[]): Promise<void> {
  for (const name of names) await phone.tap(button(phone, name).last());
}

async function chooseInMenu(phone: Phone, ...names: readonly string[]): Promise<void> {
  await press(phone, t.common.more);
  for (const name of names)
    await phone.tap(phone.app.page.getByRole('menuitem', { name, exact: true }));
}

/** Saves screenshots, if they are asked for. */
async function look({ app }: Phone, step: string, alsoIn?: 'de'): Promise<void> {
  await app.saveScreenshots(`succession-${step}`);
  if (screenshots === null || alsoIn === undefined) return;
  const speak = async (language: string): Promise<void> => {
    await app.page.evaluate(async (chosen) => {
      const { settings } = await lockstep.getApp({});
      await lockstep.saveSettings({ ...settings, language: chosen });
    }, language);
    await app.page.locator(`html[lang^=${language}]`).waitFor();
  };
  await speak(alsoIn);
  await app.saveScreenshots(`succession-${step}-${alsoIn}`);
  await speak('en');
}

async function allHaveFinal(text: string, phones: readonly Phone[]): Promise<void> {
  for (const { app } of phones) await expect.poll(() => app.messages('final')).toContain(text);
}

/** Waits until every screen shows these people on the task, and that as final. */
async function agreeOn(people: readonly string[], phones: readonly Phone[]): Promise<void> {
  for (const phone of phones) {
    const names = seat(phone).locator('.seat-person bdi');
    await expect
      .poll(async () => (await names.allInnerTexts()).map((name) => name.trim()))
      .toEqual(people);
    await phone.app.conversation.getByText(t.lists.resultSoFar).waitFor({ state: 'detached' });
  }
}

/** Starts the group with a task in it, and returns an invitation. */
async function foundClub(ada: Phone): Promise<string> {
  const { composer, page } = ada.app;
  await ada.app.openStartForm(t.start.start.door, t.start.groupName);
  await page.getByLabel(t.start.groupName).fill('Choir');
  await page.getByLabel(t.start.name).fill('Ada');
  await press(ada, t.start.start.button);
  await ada.app.untilOpen();
  await chooseInMenu(ada, t.invite.title);
  await ada.tap(page.getByRole('dialog').getByRole('button', { name: t.invite.create }));
  await ada.tap(page.getByText(t.phones.showCode));
  const invitation = await scanCode(ada.app);
  await page.keyboard.press('Escape');
  await composer.pressSequentially('/task');
  await ada.tap(page.getByRole('option').first());
  await page.getByLabel(t.lists.form.question).fill(TASK);
  await page.keyboard.press('Enter');
  await seat(ada).waitFor();
  return invitation;
}

async function joinAs(name: string, invitation: string): Promise<Phone> {
  const phone = await Phone.open(launcher, invitation);
  await phone.accept(name);
  return phone;
}

/** Links a new phone, and retires the old one. */
async function replacePhone(old: Phone): Promise<Phone> {
  const { linkPhone, move, needsGroup, offer, open, request } = t.devices;
  await press(old, t.groups.title);
  await old.app.openSettings('data');
  await press(old, open, linkPhone);
  const fresh = await Phone.open(launcher, await scanCode(old.app, offer.code));
  await look(old, '1-code');
  await fresh.app.page.getByLabel(t.devices.name).fill('New phone');
  await look(fresh, '1-question');
  await press(fresh, request.yes);
  await reads(old, offer.compare('New phone'));
  await look(old, '1-confirm');
  await press(old, offer.yes, offer.done);
  await seat(fresh).waitFor();
  await look(old, '1-devices');
  await press(old, move.button);
  await look(old, '1-retire');
  await press(old, move.confirm);
  await look(old, '1-retiring');
  await reads(old, needsGroup);
  await look(old, '1-retired');
  await old.app.kill();
  return fresh;
}

test.runIf(has('Linux'))(
  'a seat is the same on all phones after the founder’s new phone, her departure, and her successor’s lost phone',
  { timeout: 900_000 },
  async () => {
    const setClock = openCalendar(launcher.folder);
    setClock(1, 19);
    const relays = (await openMailWorld(launcher, 5)).relays.map(({ url }) => url);
    const folder = join(launcher.folder, 'site');
    await buildSite(folder, { site: null, releases: null, relays });
    const site = await serveFolder(folder, 0);
    onTestFinished(site.close);
    const home = `${site.url}/app/`;
    const open = ({ app }: Phone) => app.page.goto(home);

    const first = await Phone.open(launcher, home);
    const invitation = await foundClub(first);
    const ben = await joinAs('Ben', invitation);
    const cleo = await joinAs('Cleo', invitation);
    const dev = await joinAs('Dev', invitation);
    for (const phone of [ben, cleo, dev]) await seat(phone).waitFor();
    // Dev misses both handovers.
    await close(dev);

    const ada = await replacePhone(first);
    await ben.tap(seat(ben));
    await agreeOn(['Ben'], [ada, ben, cleo]);
    await look(ada, '1-new-phone');
    await look(ben, '1-member');

    await close(ben);
    await chooseInMenu(ada, t.group.manage, t.group.leave);
    await ada.tap(ada.app.page.getByRole('combobox', { name: t.leaving.successor }));
    await look(ada, '2-choices');
    await ada.tap(ada.app.page.getByRole('option', { name: 'Ben' }));
    await look(ada, '2-leave', 'de');
    await press(ada, t.leaving.leave);
    await look(ada, '2-leaving');
    await reads(ada, t.start.start.door);
    await ada.app.kill();
    await cleo.tap(seat(cleo));
    await reads(cleo, t.lists.resultSoFar);
    await look(cleo, '2-waiting');
    for (const phone of [ben, dev]) await open(phone);
    await agreeOn(['Ben', 'Cleo'], [ben, cleo, dev]);
    await look(ben, '2-successor');

    await chooseInMenu(ben, t.groupInfo.title);
    await press(ben, 'Cleo', t.person.appoint);
    await reads(ben, t.person.dismiss);
    await open(ben);
    await ben.say('Cleo is an admin too');
    await allHaveFinal('Cleo is an admin too', [cleo, dev]);
    await ben.app.kill();
    await close(cleo);
    await dev.tap(seat(dev));
    await dev.say('Has anybody seen Ben?');
    await dev.app.page.locator(SENT_TICK).waitFor();
    await close(dev);

    setClock(9, 20);
    for (const phone of [dev, cleo]) await open(phone);
    await reads(cleo, t.fork.stalled.silent('Ben'));
    await look(cleo, '3-banner', 'de');
    await cleo.say('He has lost his phone');
    await reads(dev, 'He has lost his phone');
    await reads(dev, t.lists.resultSoFar);
    expect(await button(dev, t.fork.stalled.goOn).count()).toBe(0);
    await look(dev, '3-member');
    await press(cleo, t.fork.stalled.goOn);
    await reads(cleo, t.fork.byAdmin);
    await look(cleo, '3-dialog', 'de');
    await press(cleo, t.fork.goOn);
    await allHaveFinal('He has lost his phone', [cleo, dev]);
    await agreeOn(['Ben', 'Cleo', 'Dev'], [cleo, dev]);
    expect(await button(cleo, t.fork.stalled.goOn).count()).toBe(0);
    await look(cleo, '3-gone-on');
    await look(dev, '3-followed');
  },
);
