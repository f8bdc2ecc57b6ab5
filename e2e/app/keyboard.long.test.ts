/**
 * Runs axe on the main states in both themes, and checks that joining and writing work by keyboard. The tests share one
 * window; accessibility.long.test.ts covers the rarer states.
 */
import type { Locator } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';

let app: AppDriver;

beforeAll(async () => {
  app = await launcher.open({ args: ['--host', '127.0.0.1', '--port', String(await freePort())] });
  await app.page.getByRole('button', { name: t.start.invite.door }).waitFor();
});

/** An empty conversation with all overlays closed. */
async function beginAnew(groupName: string): Promise<void> {
  await app.page.reload();
  await app.enterNewGroup(groupName);
}

/** Waits until the focus is in this element. A popup takes it a frame after it appears. */
async function untilIn(place: Locator): Promise<void> {
  await expect.poll(() => place.evaluate((it) => it.contains(document.activeElement))).toBe(true);
}

test('axe finds nothing on the start card, in its forms, or with an error', async () => {
  await app.saveScreenshots('first-card');
  expect(await axeViolations(app)).toEqual([]);
  await app.page.getByRole('button', { name: t.start.start.door }).click();
  await app.saveScreenshots('first-card-start');
  await app.page.getByRole('button', { name: t.start.advanced }).click();
  await app.page.getByLabel(t.start.id, { exact: true }).fill('0');
  await app.page.getByRole('button', { name: t.start.start.button, exact: true }).click();
  await app.page.getByRole('alert').waitFor();
  expect(await axeViolations(app)).toEqual([]);
});

test('a group can be started and written to with the keyboard alone', async () => {
  await app.page.reload();
  const { keyboard } = app.page;
  const door = app.page.getByRole('button', { name: t.start.start.door });
  await door.waitFor();
  const isThere = async (): Promise<boolean> => {
    await keyboard.press('Tab');
    return door.evaluate((element) => element === document.activeElement);
  };
  await expect.poll(isThere).toBe(true);
  await keyboard.press('Enter');
  await keyboard.type('Friends');
  await keyboard.press('Tab');
  await keyboard.type('Ada');
  await keyboard.press('Enter');
  await app.untilOpen();
  await keyboard.type('typed without a mouse');
  await keyboard.press('Enter');
  await expect.poll(() => app.messages('final')).toEqual(['typed without a mouse']);
  // From there the keyboard reaches the message, and then its actions.
  const message = app.page.getByRole('article');
  const isOnIt = async (): Promise<boolean> => {
    await keyboard.press('Shift+Tab');
    return message.evaluate((element) => element === document.activeElement);
  };
  await expect.poll(isOnIt).toBe(true);
  await keyboard.press('Tab');
  await keyboard.press('Enter');
  await untilIn(app.page.getByRole('dialog', { name: t.message.reactWith }));
  await keyboard.press('Enter');
  await message
    .getByRole('button', { name: `👍 1 ${t.message.reactedAloud(t.common.you)}` })
    .waitFor();
});

test('axe finds nothing in a conversation, empty and not, with its menu and the invitation', async () => {
  await beginAnew('Lake weekend');
  await expect.poll(() => app.statusLine()).toContain(t.health.established.onlyYou);
  await app.saveScreenshots('empty');
  expect(await axeViolations(app)).toEqual([]);
  await app.say('Some **light** `markdown` and https://example.org/a-link');
  await expect.poll(async () => (await app.messages('final')).length).toBe(1);
  await app.page.getByRole('tab', { name: t.protocolPanel.title }).click();
  await app.saveScreenshots('under-the-hood');
  expect(await axeViolations(app)).toEqual([]);
  await app.page.getByRole('button', { name: t.common.more }).click();
  await app.page.getByRole('menu').waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.keyboard.press('Escape');
  await app.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  await app.page.getByRole('dialog').waitFor();
  expect(await axeViolations(app)).toEqual([]);
});

test('closing a menu or a dialog restores the focus', async () => {
  await beginAnew('Dialogs');
  const { keyboard } = app.page;
  await app.say('with a menu');
  await expect.poll(async () => (await app.messages('final')).length).toBe(1);
  const dialog = app.page.getByRole('dialog');

  const message = app.page.getByRole('article');
  await message.focus();
  // Enter chooses the first emoji.
  for (const key of ['Escape', 'Enter']) {
    await message.getByRole('button', { name: t.message.react, exact: true }).press('Enter');
    await untilIn(dialog);
    await keyboard.press(key);
    await untilIn(message);
  }
  await message.getByRole('button', { name: t.message.moreActions }).press('Enter');
  await app.page.getByRole('menu').press('Escape');
  await untilIn(message);
  for (const item of [t.common.details, t.message.delete]) {
    await message.getByRole('button', { name: t.message.moreActions }).press('Enter');
    await app.page.getByRole('menuitem', { name: item }).press('Enter');
    await dialog.press('Escape');
    await untilIn(message);
  }

  const more = app.page.getByRole('button', { name: t.common.more, exact: true });
  await more.press('Enter');
  await app.page.getByRole('menuitem', { name: t.group.rename }).press('Enter');
  await dialog.press('Escape');
  await untilIn(more);

  const person = app.page.getByRole('tabpanel').getByRole('button', { name: 'Ada' });
  await person.press('Enter');
  await dialog.getByRole('button', { name: t.common.close }).press('Enter');
  await untilIn(person);
});
