/** Lists and topics in three real windows. Each test continues from the state of the previous one. */
import type { Locator } from '@playwright/test';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { openThree } from './three-people.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';

const QUESTION = 'Who rents the boat?';

let ada: AppDriver;
let ben: AppDriver;
let cleo: AppDriver;

function seat(app: AppDriver): Locator {
  return app.conversation.getByRole('button', { name: new RegExp(`^${t.lists.take.task}`) });
}

/** The task's claimants, the assignee first. */
async function peopleOn(app: AppDriver): Promise<readonly string[]> {
  return (await seat(app).locator('.seat-person bdi').allInnerTexts()).map((name) => name.trim());
}

function topic(app: AppDriver, name: string): Locator {
  return app.page
    .getByRole('navigation', { name: t.topics.title })
    .getByRole('button', { name: new RegExp(`^${name}`) });
}

test('three members claim one seat while the leader is killed: all windows show the same winner', async () => {
  [ada, ben, cleo] = await openThree(launcher);
  await ada.composer.pressSequentially('/task');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByLabel(t.lists.form.question).fill(QUESTION);
  await ada.page.keyboard.press('Enter');
  for (const app of [ada, ben, cleo]) await seat(app).waitFor();
  // Cleo leads. Her app is killed as soon as it shows her claim as persisted.
  const dies = async (): Promise<void> => {
    await seat(cleo).click();
    await seat(cleo).and(cleo.page.locator('[aria-pressed=true]')).waitFor();
    await cleo.kill();
  };
  await Promise.all([seat(ada).click(), seat(ben).click(), dies()]);
  cleo = await launcher.open({ data: cleo.data });
  await cleo.untilOpen();
  await settled([ada, ben, cleo], { leader: 3 });
  const apps = { Ada: ada, Ben: ben, Cleo: cleo };
  for (const app of Object.values(apps)) {
    await expect.poll(async () => (await peopleOn(app)).length).toBe(3);
    await expect.poll(() => seat(app).innerText()).not.toMatch(like(t.lists.soFar(ANY)));
  }
  const order = await peopleOn(ada);
  const [first, second, third] = order.map((name) => apps[name as keyof typeof apps]) as [
    AppDriver,
    AppDriver,
    AppDriver,
  ];
  for (const app of [ben, cleo]) await expect.poll(() => peopleOn(app)).toEqual(order);
  await seat(first).getByText(t.lists.yours).waitFor();
  await seat(third).getByText(t.lists.waits(2)).waitFor();
  await third.saveScreenshots('list-in-line');

  await seat(first).press('Space');
  await second.conversation
    .getByRole('note', { name: t.rows.personal['seat-notice'] })
    .getByRole('button', { name: QUESTION })
    .waitFor();
  await seat(third).getByText(t.lists.waits(1)).waitFor();
  await ada.page.getByRole('tab', { name: t.lists.title }).click();
  await ada.page
    .getByRole('button', { name: `${QUESTION} ${t.lists.styles.task} · ${t.lists.seats(1, 1)}` })
    .waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.page.getByRole('button', { name: t.lists.close }).click();
  await ada.page.getByRole('button', { name: t.lists.closeIt }).click();
  await ada.page.getByText(t.lists.none).waitFor();
  await expect.poll(() => seat(ben).isDisabled()).toBe(true);
});

test('a topic shows its own messages, counts unread ones, and inserts a moved one in order', async () => {
  await ada.say('Who has a tent?');
  await expect.poll(() => ben.messages('final')).toContain('Who has a tent?');
  await ada.page.getByRole('button', { name: t.lists.add }).click();
  await ada.page.getByRole('menuitem', { name: t.commands.topic }).click();
  await ada.page.getByLabel(t.topics.open.label).fill('Trip');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByText(t.topics.empty).waitFor();
  await ada.say('We leave at eight');
  await ben.conversation.getByRole('button', { name: 'Trip' }).click();
  await expect.poll(() => ben.messages('final')).toEqual(['We leave at eight']);

  await topic(ada, t.topics.everything).click();
  await clickHoverButton(
    ada.conversation.getByRole('article').filter({ hasText: 'Who has a tent?' }),
    t.message.moreActions,
  );
  await ada.page.getByRole('menuitem', { name: t.topics.move }).press('ArrowRight');
  await ada.page.getByRole('menuitemradio', { name: 'Trip' }).press('Enter');
  await expect.poll(() => ben.messages('final')).toEqual(['Who has a tent?', 'We leave at eight']);

  await cleo.page.getByRole('button', { name: t.topics.open.title }).click();
  await cleo.page.getByLabel(t.topics.open.label).fill('Food');
  await cleo.page.keyboard.press('Enter');
  await cleo.page.getByText(t.topics.empty).waitFor();
  await cleo.say('I bring bread');
  await topic(ben, `Food 1 ${t.topics.unreadAloud}`).waitFor();
  await ben.saveScreenshots('topics');
  expect(await axeViolations(ben)).toEqual([]);

  // A search result in another topic navigates out of this one.
  await ben.page.keyboard.press('ControlOrMeta+f');
  await ben.page.getByRole('combobox', { name: t.common.search }).fill(t.topics.search('food'));
  await ben.page.getByRole('option', { name: /I bring bread/ }).click();
  await ben.conversation.getByText('I bring bread').waitFor();
  expect(await topic(ben, t.topics.everything).getAttribute('aria-current')).toBe('true');
  expect([ada, ben, cleo].flatMap((app) => app.complaints)).toEqual([]);
});
