/** Lists and topics in three real windows. Each test goes on where the one before it has ended. */
import type { Locator } from '@playwright/test';
import { expect, test } from 'vitest';
import { findings } from './axe.ts';
import { type App, PATIENCE_MS, pressAt } from './electron-app.ts';
import { desk } from './shared-desk.ts';
import { openThree } from './three-people.ts';

const patient = { timeout: PATIENCE_MS };

let ada: App;
let ben: App;
let cleo: App;

function seat(app: App): Locator {
  return app.conversation.getByRole('button', { name: /^I’ll do it/ });
}

/** The people on the task, the one who has it first. */
async function peopleOn(app: App): Promise<readonly string[]> {
  return (await seat(app).locator('.seat-person bdi').allInnerTexts()).map((name) => name.trim());
}

function topic(app: App, name: string): Locator {
  return app.page
    .getByRole('navigation', { name: 'Topics' })
    .getByRole('button', { name: new RegExp(`^${name}`) });
}

test('three people click one seat while the leader is killed: one has it, on every screen', async () => {
  [ada, ben, cleo] = await openThree(desk);
  await ada.page.getByRole('textbox', { name: 'Message' }).pressSequentially('/task');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByLabel('Question').fill('Who books the cabin?');
  await ada.page.keyboard.press('Enter');
  for (const app of [ada, ben, cleo]) await seat(app).waitFor();
  // Cleo leads. Her app dies as soon as it shows that its disk has her click.
  const dies = async (): Promise<void> => {
    await seat(cleo).click();
    await seat(cleo).and(cleo.page.locator('[aria-pressed=true]')).waitFor();
    await cleo.kill();
  };
  await Promise.all([seat(ada).click(), seat(ben).click(), dies()]);
  cleo = await desk.open({ data: cleo.data });
  const apps = { Ada: ada, Ben: ben, Cleo: cleo };
  for (const app of Object.values(apps)) {
    await expect.poll(async () => (await peopleOn(app)).length, patient).toBe(3);
    await expect.poll(() => seat(app).innerText(), patient).not.toContain('so far');
  }
  const order = await peopleOn(ada);
  const [first, second, third] = order.map((name) => apps[name as keyof typeof apps]) as [
    App,
    App,
    App,
  ];
  for (const app of [ben, cleo]) await expect.poll(() => peopleOn(app), patient).toEqual(order);
  await seat(first).getByText('It’s yours').waitFor();
  await seat(third).getByText('You are second in line').waitFor();
  await third.photograph('list-in-line');

  await seat(first).press('Space');
  await second.page.getByText('You have moved up and have a seat: Who books the cabin?').waitFor();
  await seat(third).getByText('You are first in line').waitFor();
  await ada.page.getByRole('tab', { name: 'Lists' }).click();
  await ada.page.getByRole('button', { name: 'Who books the cabin? Task · taken' }).waitFor();
  expect(await findings(ada)).toEqual([]);
  await ada.page.getByRole('button', { name: 'Close…' }).click();
  await ada.page.getByRole('button', { name: 'Close it' }).click();
  await ada.page.getByText('No open lists.').waitFor();
  await expect.poll(() => seat(ben).isDisabled(), patient).toBe(true);
});

test('a topic shows its own messages, counts what is new in it, and takes a moved one in its order', async () => {
  await ada.say('Who has a tent?');
  await expect.poll(() => ben.messages('final'), patient).toContain('Who has a tent?');
  await ada.page.getByRole('button', { name: 'Poll, list or topic' }).click();
  await ada.page.getByRole('menuitem', { name: 'New topic…' }).click();
  await ada.page.getByLabel('Name of the topic').fill('Trip');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByText('Nothing has been said in this topic yet.').waitFor();
  await ada.say('We leave at eight');
  await ben.conversation.getByRole('button', { name: 'Trip' }).click();
  await expect.poll(() => ben.messages('final'), patient).toEqual(['We leave at eight']);

  await topic(ada, 'Everything').click();
  await pressAt(
    ada.conversation.getByRole('article').filter({ hasText: 'Who has a tent?' }),
    'More actions',
  );
  await ada.page.getByRole('menuitem', { name: 'Move to a topic' }).press('ArrowRight');
  await ada.page.getByRole('menuitemradio', { name: 'Trip' }).press('Enter');
  await expect
    .poll(() => ben.messages('final'), patient)
    .toEqual(['Who has a tent?', 'We leave at eight']);

  await cleo.page.getByRole('button', { name: 'New topic' }).click();
  await cleo.page.getByLabel('Name of the topic').fill('Food');
  await cleo.page.keyboard.press('Enter');
  await cleo.page.getByText('Nothing has been said in this topic yet.').waitFor();
  await cleo.say('I bring bread');
  await topic(ben, 'Food 1 unread').waitFor();
  await ben.photograph('topics');
  expect(await findings(ben)).toEqual([]);

  // A hit in another topic leads out of this one.
  await ben.page.keyboard.press('ControlOrMeta+f');
  await ben.page.getByRole('combobox', { name: /Search/ }).fill('in:food');
  await ben.page.getByRole('option', { name: /I bring bread/ }).click();
  await ben.conversation.getByText('I bring bread').waitFor();
  expect(await topic(ben, 'Everything').getAttribute('aria-current')).toBe('true');
  expect([ada, ben, cleo].flatMap((app) => app.complaints)).toEqual([]);
});
