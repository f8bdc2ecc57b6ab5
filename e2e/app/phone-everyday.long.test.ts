/**
 * Everyday use of a phone: marks, formatting, imports and saving files. The tests share one browser, and each has an origin of its own. The
 * share sheet is a mock with the errors of the Web Share specification.
 */
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { finalAt, linkOf, SILENT } from '../../main/peer/testing/peers.ts';
import { PageHost } from '../../main/platform/pages/page-host.ts';
import { sampleMessages, telegramChat } from '../../shared/archive/testing/exports.ts';
import { LAB_DAYS, slackZip } from '../../shared/archive/testing/slack-exports.ts';
import { t } from '../../shared/i18n/texts.ts';
import { asSpoiler } from '../../shared/markup/spoilers.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { Phone } from './phone.ts';
import { ANY, like } from './text-patterns.ts';
import { fileAt, recordAt, startMember } from './window-peers.ts';

let phone: Phone;
let app: AppDriver;

beforeAll(async () => {
  phone = await Phone.open(launcher, 'about:blank');
  ({ app } = phone);
});

const item = (name: string) => app.page.getByRole('menuitem', { name, exact: true });
const button = (name: string) => app.page.getByRole('button', { name, exact: true });

/** Starts a page server. Returns a function by which Ben starts a group there with a message, and the phone joins it as Cleo. */
async function pageServerAt(host: string) {
  const port = await freePort();
  const origin = `http://${host}:${port}`;
  const folder = fileURLToPath(new URL('../../dist/web', import.meta.url));
  const pages = new PageHost({ folder, publicOrigin: origin, logger: SILENT });
  await pages.start({ host: '127.0.0.1', port });
  onTestFinished(() => pages.close());
  return async (groupName: string, text: string) => {
    const { peer } = await startMember(1, { name: 'Ben', groupName, pages: pages.attach });
    // The page would complain once Ben has gone.
    onTestFinished(async () => void (await app.page.goto('about:blank')));
    await finalAt(peer, peer.messages.sendText({ text }));
    await app.page.goto(`${origin}/#${await linkOf(peer)}`);
    await phone.join('Cleo');
    return peer;
  };
}

async function chooseInMenu(...names: readonly string[]): Promise<void> {
  await phone.tap(button(t.common.more).first());
  for (const name of names) await phone.tap(item(name));
}

async function isInView(text: string): Promise<boolean> {
  const target = app.conversation.getByText(text);
  if (!(await target.isVisible())) return false;
  return target.evaluate((element) => {
    const { height, left, top, width } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  });
}

test('Cleo saves, archives, mutes and searches, and her marks outlast a reload', async () => {
  const { conversation, page } = app;
  const order = () => page.locator('.group .group-name').allInnerTexts();
  const hits = page.getByRole('list', { name: t.allGroups.messages }).getByRole('button');
  const joinGroup = await pageServerAt('localhost');
  const choir = await joinGroup('Choir', 'The key to the hall is under the mat');
  await conversation.getByText('under the mat').click({ button: 'right' });
  await app.saveScreenshots('phone-message-menu');
  for (const name of [t.common.more, t.bookmarks.add]) await phone.tap(item(name));
  await joinGroup('Lake', 'The key to the boat: https://boats.example/keys');
  await conversation.getByText('The key to the boat').waitFor();
  await chooseInMenu(t.groupInfo.title);
  await phone.tap(button(t.gallery.title));
  await phone.tap(page.getByRole('tab', { name: t.linkGallery.title }));
  await page
    .getByRole('dialog')
    .getByRole('link', { name: 'https://boats.example/keys' })
    .waitFor();
  await phone.tap(button(t.common.close));
  await phone.tap(button(t.touch.back));
  await chooseInMenu(t.muting.mute, t.muting.durations.day);
  await phone.tap(button(t.groups.title));
  await app.group('Lake').click({ button: 'right' });
  await phone.tap(item(t.groupMarks.markUnread));
  await app.group('Lake').getByRole('img', { name: t.groupMarks.markedUnread }).waitFor();
  await app.group('Choir').click({ button: 'right' });
  await phone.tap(item(t.groupMarks.archive));
  await expect.poll(order).toEqual(['Lake']);

  await page.reload();
  await app.untilOpen();
  await button(t.groups.title).click();
  await app
    .group('Lake')
    .getByLabel(like(t.muting.until(ANY)))
    .waitFor();
  await page.getByRole('searchbox', { name: t.allGroups.search }).fill('key');
  await expect.poll(() => hits.locator('.group-name').allInnerTexts()).toEqual(['Lake', 'Choir']);
  await phone.tap(hits.first());
  await expect.poll(() => isInView('The key to the boat')).toBe(true);
  await page.goBack();
  await phone.tap(button(t.allGroups.clear));
  await phone.tap(button(t.bookmarks.title));
  await phone.tap(page.getByRole('dialog').getByRole('listitem').getByText('under the mat'));
  await expect.poll(() => isInView('under the mat')).toBe(true);
  await phone.tap(button(t.groups.title));
  await choir.messages.sendText({ text: 'Rehearsal at eight' });
  await expect.poll(order).toEqual(['Choir', 'Lake']);
  expect(app.complaints).toEqual([]);
});

test('on plain http she formats a text, reveals a spoiler, reads an archive and imports a chat', async () => {
  const { composer, conversation, page } = app;
  const joinGroup = await pageServerAt('plain.test');
  const ben = await joinGroup('Films', `It was ${asSpoiler('the butler')}`);
  await button(t.formatting.reveal).waitFor();
  expect(await page.content()).not.toContain('butler');
  await composer.fill('Never the gardener');
  await composer.evaluate((field: HTMLTextAreaElement) => field.setSelectionRange(10, 18));
  await phone.tap(button(t.formatting.styles.strike));
  await expect.poll(() => composer.inputValue()).toBe('Never the ~~gardener~~');
  await phone.tap(button(t.composer.send));
  await recordAt(ben, { text: 'Never the ~~gardener~~' });
  await conversation.locator('s').getByText('gardener').waitFor();
  await phone.tap(button(t.formatting.reveal));
  await conversation.getByText('the butler').waitFor();

  const lines = Array.from({ length: 10_000 }, (_, n) => `2024-03-15 14:07\tAda:\tA canoe ${n}\n`);
  const archive = Buffer.from(
    `Lockstep chat archive 1\nFrom: WhatsApp\nMessages: 10000\n\n${lines.join('')}`,
  );
  await sendFile(ben, archive, { name: 'Lake.chat-archive.txt' });
  await phone.tap(button(t.archive.read));
  await page.getByText(t.archive.broughtBy('Ben', 'WhatsApp')).waitFor();
  await page.getByRole('searchbox', { name: t.archive.search }).fill('canoe 9999');
  await page.getByText(t.archive.hit(1, 1)).waitFor();
  const marks = () => page.locator('[aria-current=true] mark').allTextContents();
  await expect.poll(marks).toEqual(['canoe', '9999']);
  await phone.tap(button(t.common.close));

  const input = page.getByRole('dialog').getByLabel(t.importing.choose);
  const choose = (name: string, text: string | Uint8Array) =>
    input.setInputFiles({ name, mimeType: '', buffer: Buffer.from(text) });
  await chooseInMenu(t.group.manage, t.commands.import);
  await choose('chat.txt', '01/02/2024, 10:00 - Ada: Skates?\n01/03/2024, 10:00 - Ben: Yes');
  await page.getByText(t.importing.whichDates).waitFor();
  expect(await button(t.importing.share).isDisabled()).toBe(true);
  await page.getByRole('radio', { name: t.importing.orders['month-first'] }).check();
  await page.getByRole('heading', { name: /January 3|3 January/ }).waitFor();

  const list = [
    telegramChat('Private', sampleMessages(9)),
    telegramChat('Choir', sampleMessages(3)),
  ];
  await choose('result.json', JSON.stringify({ chats: { list } }));
  await page.getByText(t.importing.whichChat).waitFor();
  await phone.tap(page.getByRole('button', { name: 'Choir' }));
  await phone.tap(button(t.importing.share));
  const { bytes } = await fileAt(ben, {
    file: expect.objectContaining({ name: 'Choir.chat-archive.txt' }),
  });
  expect(String(bytes)).toContain('From: Telegram\nMessages: 3\n');

  await chooseInMenu(t.group.manage, t.commands.import);
  await choose('Lab.zip', slackZip(LAB_DAYS));
  await page.getByText(t.importing.slack.whoReads).waitFor();
  await app.saveScreenshots('phone-slack-channels');
  await phone.tap(button(t.importing.slack.share(2)));
  await page.getByText(t.importing.slack.sent(2, t.archive.count(6))).waitFor();
  await phone.tap(button(t.common.close).last());
  await phone.tap(button(t.common.search));
  const field = page.getByRole('combobox', { name: t.commands.search });
  const hits = page.getByRole('region', { name: t.archive.found }).getByRole('button');
  await field.fill('centrifuge');
  await expect.poll(() => hits.count()).toBe(2);
  await field.fill('the');
  await hits.getByText('Who brings').waitFor();
  await app.saveScreenshots('phone-slack-search');
  await field.fill('canoe 9998');
  await phone.tap(hits.getByText('9998'));
  await expect.poll(marks).toEqual(['canoe', '9998']);
  expect(app.complaints).toEqual([]);
});

const lastButton = (name: string) => button(name).last();

const madeAt = () =>
  app.page.evaluate(async () => (await window.lockstep.getBackupStatus({})).madeAt);

/** Records how each file leaves the page. The sheet fails with the names in `errors`, one per call, and then succeeds. */
async function joinAndWatchFiles() {
  const joinGroup = await pageServerAt('localhost');
  await joinGroup('Lake', 'Welcome');
  return app.page.evaluateHandle(() => {
    const seen = { errors: [], shared: [], downloaded: [] };
    const share = async ({ files: [file] }): Promise<void> => {
      const name = seen.errors.shift();
      if (name !== undefined) throw new DOMException('', name);
      seen.shared.push(file.name);
    };
    Object.assign(navigator, { share, canShare: () => true });
    HTMLAnchorElement.prototype.click = function () {
      seen.downloaded.push(this.download);
    };
    return seen;
  });
}

async function openBackup(): Promise<void> {
  await app.page.locator('.back-button').click();
  await app.openSettings('data');
  await lastButton(t.commands.backup).click();
  await app.page.getByText(t.recovery.words.noted).click();
}

test('a downloaded backup counts once the user has found it', async () => {
  const { page } = app;
  const files = await joinAndWatchFiles();
  await openBackup();
  await lastButton(t.recovery.words.save).click();
  await expect.poll(async () => (await files.jsonValue()).downloaded).toHaveLength(1);
  expect(await madeAt()).toBeNull();
  await lastButton(english.saving.check.no).waitFor();
  await app.saveScreenshots('file-check');
  await lastButton(english.saving.check.no).click();
  await lastButton(t.recovery.words.save).click();
  expect(await madeAt()).toBeNull();
  // Beside the last tap, which would make this one the second half of a double tap.
  await lastButton(english.saving.check.yes).click({ position: { x: 190, y: 24 } });
  await page.getByText(t.backup.saved).waitFor();
  expect(await madeAt()).not.toBeNull();
});

// The browser stays an iPhone, so this test comes last.
test('on an iPhone’s Home Screen every file goes to the share sheet, and a closed sheet saves nothing', async () => {
  const { page } = app;
  await page.addInitScript(() => Object.assign(navigator, { standalone: true }));
  const files = await joinAndWatchFiles();
  const failWith = (...errors: string[]) =>
    files.evaluate((seen, names) => void seen.errors.push(...names), errors);
  const { save } = t.recovery.words;
  await openBackup();

  await failWith('AbortError');
  await lastButton(save).click();
  await expect.poll(() => files.jsonValue()).toEqual({ errors: [], shared: [], downloaded: [] });
  await lastButton(save).waitFor();
  await failWith('DataError');
  await lastButton(save).click();
  await page.getByText(english.saving.failed).waitFor();
  expect(await madeAt()).toBeNull();

  // The backup has taken longer than a tap counts.
  await failWith('NotAllowedError');
  await lastButton(save).click();
  await page.getByText(english.saving.ready).waitFor();
  await app.saveScreenshots('file-ready');
  expect(await madeAt()).toBeNull();
  await lastButton(t.common.save).click();
  await page.getByText(t.backup.saved).waitFor();
  expect(await madeAt()).not.toBeNull();

  await failWith('AbortError');
  const answers = await page.evaluate(async () => {
    const { exportConversation, getApp, saveCalendarFile, saveRecoveryFile } = window.lockstep;
    return [
      await saveRecoveryFile({ text: 'closed' }),
      await saveRecoveryFile({ text: 'saved' }),
      await saveCalendarFile({ text: '', title: 'Tour' }),
      await exportConversation({ group: (await getApp({})).selected, format: 'text' }),
    ].map(({ value }) => value);
  });
  expect(answers).toEqual([false, true, true, null]);
  const { downloaded, shared } = await files.jsonValue();
  expect([shared.length, downloaded]).toEqual([4, []]);
});
