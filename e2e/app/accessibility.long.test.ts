/** Runs axe on the states that need a real peer. layout.long.test.ts and touch.long.test.ts audit the gallery's scenes. */
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';

let app: AppDriver;

beforeAll(async () => {
  app = await launcher.open();
  await app.enterNewGroup('Replies');
  await app.say('Is this the place for `markdown`, @Ada?');
  await app.conversation.locator('[data-state=final]').getByText('markdown').waitFor();
});

test('axe finds nothing in a message with all its attached elements', async () => {
  const message = app.page.getByRole('article').first();
  await clickHoverButton(message, t.message.reply);
  await app.page.keyboard.type('Yes: see #1, @');
  await app.page.getByRole('option').first().waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.keyboard.press('Escape');
  await app.page.keyboard.press('Enter');
  await expect.poll(async () => (await app.messages('final')).length).toBe(2);
  await clickHoverButton(message, t.message.react);
  await app.page.getByRole('button', { name: t.emoji.all }).click();
  await app.page.getByRole('gridcell').first().waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.getByRole('button', { name: '❤️' }).click();
  await message
    .getByRole('button', { name: `❤️ 1 ${t.message.reactedAloud(t.common.you)}` })
    .waitFor();
  await clickHoverButton(message, t.message.moreActions);
  await app.page.getByRole('menuitem', { name: t.common.details }).waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.getByRole('menuitem', { name: t.common.details }).click();
  await app.page.getByRole('dialog', { name: t.messageDetails.title }).waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.keyboard.press('Escape');
  await app.page.getByRole('dialog').waitFor({ state: 'hidden' });
});

test('axe finds nothing in the search, the palette, the list of shortcuts and the settings', async () => {
  await app.page.keyboard.press('Control+f');
  expect(await axeViolations(app)).toEqual([]);
  await app.page.keyboard.type('markdown');
  await app.page.getByRole('option').first().waitFor();
  await app.saveScreenshots('search');
  expect(await axeViolations(app)).toEqual([]);
  for (const [keys, name] of [
    ['Control+k', t.palette.title],
    ['Control+/', t.commands.shortcuts],
    ['Control+,', t.settings.title],
  ] as const) {
    await app.page.keyboard.press(keys);
    await app.page.getByRole('dialog', { name }).waitFor();
    expect(await axeViolations(app)).toEqual([]);
  }
});
