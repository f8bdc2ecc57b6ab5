/** Lists, topics, an undelivered file, a direct chat and a stopped group, in one window. The other members run in the test's process. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { answer, invitersAt, writeTo } from '../../main/user/direct/testing/chats.ts';
import { DiskQuota } from '../../main/peer/files/disk-quota.ts';
import { finalAt, startVoter, valueOf } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { PLANT_BUG, POISON } from './damage.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';
import { answerFileDialogs, button } from './window-steps.ts';

const QUESTION = 'Who rents the boat?';
let ada: AppDriver;

beforeAll(async () => {
  ada = await launcher.open();
});

/** Returns the link of the new group. */
async function startGroup(name: string): Promise<string> {
  await ada.enterNewGroup(name);
  return ada.page.evaluate(async () => {
    const { selected: group } = await window.lockstep.getApp({});
    return (await window.lockstep.makeInvite({ group, until: 0, uses: 2 })).value.link;
  });
}

function idOf(text: string): Promise<string> {
  const row = ada.conversation.locator('article[data-state=final]').filter({ hasText: text });
  return row.getAttribute('data-message');
}

function topic(name: string): Locator {
  return ada.page
    .getByRole('navigation', { name: t.topics.title })
    .getByRole('button', { name: new RegExp(`^${name}`) });
}

test('a member waits in line for a seat, is told when it is hers, and closes the list', async () => {
  const inviteLink = await startGroup('Boat');
  const { peer: ben } = await startVoter(2, { name: 'Ben', inviteLink });
  const { peer: cleo } = await startVoter(3, { name: 'Cleo', inviteLink });
  await ada.composer.pressSequentially('/task');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByLabel(t.lists.form.question).fill(QUESTION);
  await ada.page.keyboard.press('Enter');
  const task = { message: await idOf(QUESTION), option: 1 };
  for (const peer of [ben, cleo]) await finalAt(peer, peer.lists.pick({ ...task, isOn: true }));
  const seat = ada.conversation.getByRole('button', { name: new RegExp(`^${t.lists.take.task}`) });
  const people = async () =>
    (await seat.locator('.seat-person bdi').allInnerTexts()).map((name) => name.trim());
  await seat.press('Space');
  await expect.poll(people).toEqual(['Ben', 'Cleo', 'Ada']);
  await expect.poll(() => seat.innerText()).not.toMatch(like(t.lists.soFar(ANY)));
  await seat.getByText(t.lists.waits(2)).waitFor();
  await ada.saveScreenshots('list-in-line');

  await ben.lists.pick({ ...task, isOn: false });
  await seat.getByText(t.lists.waits(1)).waitFor();
  await cleo.lists.pick({ ...task, isOn: false });
  await seat.getByText(t.lists.yours).waitFor();
  await ada.conversation
    .getByRole('note', { name: t.rows.personal['seat-notice'] })
    .getByRole('button', { name: QUESTION })
    .waitFor();
  await ada.page.getByRole('tab', { name: t.lists.title }).click();
  await ada.page
    .getByRole('button', { name: `${QUESTION} ${t.lists.styles.task} · ${t.lists.seats(1, 1)}` })
    .waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.page.getByRole('button', { name: t.lists.close }).click();
  await ada.page.getByRole('button', { name: t.lists.closeIt }).click();
  await ada.page.getByText(t.lists.none).waitFor();
  await expect.poll(() => seat.isDisabled()).toBe(true);
});

test('a topic shows its own messages, counts unread ones, and inserts a moved one in order', async () => {
  const { peer: ben } = await startVoter(2, { name: 'Ben', inviteLink: await startGroup('Camp') });
  await ada.say('Who has a tent?');
  await ada.page.getByRole('button', { name: t.lists.add }).click();
  await ada.page.getByRole('menuitem', { name: t.commands.topic }).click();
  await ada.page.getByLabel(t.topics.open.label).fill('Trip');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByText(t.topics.empty).waitFor();
  await ada.say('We leave at eight');
  await expect.poll(() => ada.messages('final')).toEqual(['We leave at eight']);

  await topic(t.topics.everything).click();
  await clickHoverButton(
    ada.conversation.getByRole('article').filter({ hasText: 'Who has a tent?' }),
    t.message.moreActions,
  );
  await ada.page.getByRole('menuitem', { name: t.topics.move }).press('ArrowRight');
  await ada.page.getByRole('menuitemradio', { name: 'Trip' }).press('Enter');
  await ada.conversation.getByRole('button', { name: 'Trip' }).last().click();
  await expect.poll(() => ada.messages('final')).toEqual(['Who has a tent?', 'We leave at eight']);

  await ada.page.getByRole('button', { name: t.topics.open.title }).click();
  await ada.page.getByLabel(t.topics.open.label).fill('Food');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByText(t.topics.empty).waitFor();
  await topic('Trip').click();
  await expect.poll(() => ada.messages('final')).toHaveLength(2);
  await ben.messages.sendText({ text: 'I bring bread', topic: { name: 'Food' } });
  await topic(`Food 1 ${t.topics.unreadAloud}`).waitFor();
  await ada.saveScreenshots('topics');
  expect(await axeViolations(ada)).toEqual([]);

  // A search result in another topic navigates out of this one.
  await ada.page.keyboard.press('ControlOrMeta+f');
  await ada.page.getByRole('combobox', { name: t.common.search }).fill(t.topics.search('food'));
  await ada.page.getByRole('option', { name: /I bring bread/ }).click();
  await ada.conversation.getByText('I bring bread').waitFor();
  expect(await topic(t.topics.everything).getAttribute('aria-current')).toBe('true');
  expect(ada.complaints).toEqual([]);
});

test('of sixteen topics a starred one comes first and an unread one is in sight, and a message gets a reminder', async () => {
  const { page } = ada;
  const item = (name: string) => page.getByRole('menuitem', { name, exact: true });
  const { peer: ben } = await startVoter(2, { name: 'Ben', inviteLink: await startGroup('Lab') });
  for (let count = 1; count <= 16; count++)
    valueOf(await ben.topics.getOrCreateTopic({ name: `Project ${count}` }));
  await topic('Project 2').click({ button: 'right' });
  await item(t.topics.star).click();
  await expect.poll(() => page.locator('.topic-line bdi').first().innerText()).toBe('Project 2');
  await topic('Project 2').click();
  await ben.messages.sendText({ text: 'The draft is due', topic: { name: 'Project 16' } });
  await topic(`Project 16 1 ${t.topics.unreadAloud}`).waitFor();
  await ada.saveScreenshots('sixteen-topics');

  await page.keyboard.press('Alt+Shift+ArrowDown');
  await ada.conversation.getByText('The draft is due').click({ button: 'right' });
  await item(t.bookmarks.remind.title).press('ArrowRight');
  await ada.saveScreenshots('remind-menu');
  await item(t.bookmarks.remind.atTime).press('Enter');
  await page.getByLabel(t.bookmarks.remind.when).fill('2099-03-04T10:30');
  expect(await axeViolations(ada)).toEqual([]);
  await button(ada, t.common.save).click();
  await ada.conversation.getByText(like(t.bookmarks.remind.mark(ANY))).waitFor();
  await ada.saveScreenshots('reminder');
  expect(ada.complaints).toEqual([]);
});

test('the sender sees that no member has her file, and closing asks first', async () => {
  // Without room, Ben downloads only what he asks for.
  const quota = new DiskQuota(() => 0);
  const inviteLink = await startGroup('Photos');
  const { peer: ben } = await startVoter(2, { name: 'Ben', inviteLink, quota });
  const path = join(launcher.folder, 'Backup of the photos.zip');
  writeFileSync(path, Buffer.alloc(1_000_000));
  await ada.page.locator('input[type=file]').setInputFiles(path);
  await ada.say('All of last summer');
  const message = await finalAt(ben, await idOf('All of last summer'));
  const sending = ada.conversation.getByText(t.delivery.sending);
  await sending.waitFor();
  await ada.saveScreenshots('file-only-here');
  expect(await ada.cancelClose()).toBe(t.closing.files.question(1, ['Photos']));

  ben.files.setDownloadRequested(message, true);
  await sending.waitFor({ state: 'detached' });
});

test('a member who is written to blocks the writer, thinks again, and answers', async () => {
  const dan = await TestApp.open('Dan');
  await dan.join(await startGroup('Party'), 'Party', 'Dan');
  valueOf(await writeTo(dan, 'Party', 'Ada'));
  await dan.say('Ada', 'Is it a surprise for Cleo?');

  await ada.page.getByText(t.direct.wantsToWrite('Dan')).waitFor();
  await button(ada, t.direct.show).click();
  await ada.conversation.getByText('Is it a surprise').waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('direct-invitation');
  await button(ada, t.direct.block).click();
  await button(ada, 'Dan').click();
  await ada.page.getByText(t.direct.isBlocked('Dan')).waitFor();
  await ada.saveScreenshots('direct-blocked');
  await button(ada, t.direct.unblock('Dan')).click();
  await button(ada, t.direct.write('Dan')).click();

  await ada.page.getByText(t.direct.empty.title('Dan')).first().waitFor();
  await ada.say('It is. Not a word!');
  await expect.poll(() => invitersAt(dan)).toEqual(['Ada']);
  await dan.user.leaveGroup({ group: dan.group('Ada').ref });
  valueOf(await answer(dan, 'accept'));
  await dan.untilSettled('Ada');
  const talk = ['It is. Not a word!'];
  await expect.poll(() => dan.texts('Ada')).toEqual(talk);
  await expect.poll(() => ada.messages('final')).toEqual(talk);
  await ada.page.getByRole('heading', { name: 'Dan', level: 1 }).waitFor();
  expect(await button(ada, t.header.invite).count()).toBe(0);
  await ada.saveScreenshots('direct-chat');
  expect(ada.complaints).toEqual([]);
});

test('a bug stops only its group, which can be exported and opened again', async () => {
  const { electron, page } = ada;
  await ada.enterNewGroup('Choir');
  await electron.evaluate(PLANT_BUG);
  await ada.say(POISON);
  await page.getByText(t.endings.INTERNAL.title).waitFor();
  await ada.saveScreenshots('stopped-group');

  const path = join(launcher.folder, 'choir.html');
  await answerFileDialogs(ada, path);
  await page.getByRole('button', { name: t.group.export }).click();
  await page.getByRole('radio', { name: t.export.forms.page.name }).check();
  await page.getByRole('dialog').getByRole('button', { name: t.export.save }).click();
  await page.getByText(t.export.savedAs(path)).waitFor();
  expect(readFileSync(path, 'utf8')).toContain(POISON);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: t.cards.tryAgain }).click();
  await expect.poll(() => ada.messages('final')).toEqual([POISON]);
});
