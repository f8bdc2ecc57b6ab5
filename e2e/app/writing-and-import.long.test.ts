/** Formatting and the import of an old chat: in the app, on a phone, and beside a released peer. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  sampleMessages,
  telegramChat,
  whatsAppExport,
  zipOf,
} from '../../shared/archive/testing/exports.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { asSpoiler, CONCEALED } from '../../shared/markup/spoilers.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { released } from '../processes/releases.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { inviteClass, Phone, scanCode } from './phone.ts';
import { ANY, like } from './text-patterns.ts';

declare const lockstep: LockstepBridge;

/** Pretended; the app listens on loopback. */
const WIFI = '192.0.2.7';

const cluster = new Cluster();
let ada: AppDriver;
let phone: Phone;
/** Has a released version. */
let cy: PeerProcess;

beforeAll(async () => {
  ada = await launcher.open();
  await inviteClass(ada, WIFI);
  const url = await scanCode(ada);
  await ada.page.keyboard.press('Escape');
  phone = await Phone.open(launcher, url);
  await phone.join('Ben');
});

afterAll(() => cluster.close());

/** Saves screenshots in German and English, if any are wanted. */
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

function select({ composer }: AppDriver, words: string): Promise<void> {
  return composer.evaluate((field: HTMLTextAreaElement, wanted) => {
    const at = field.value.indexOf(wanted);
    field.setSelectionRange(at, at + wanted.length);
  }, words);
}

const button = ({ page }: AppDriver, name: string) =>
  page.getByRole('button', { name, exact: true });

async function importFile(
  app: AppDriver,
  name: string,
  content: string | Uint8Array,
): Promise<void> {
  const path = join(launcher.folder, name);
  writeFileSync(path, content);
  await app.page.getByRole('dialog').getByLabel(t.importing.choose).setInputFiles(path);
}

async function openImport(app: AppDriver): Promise<void> {
  await button(app, t.common.more).first().click();
  if ((await app.page.locator(':root[data-touch]').count()) > 0)
    await app.page.getByRole('menuitem', { name: t.group.manage }).click();
  await app.page.getByRole('menuitem', { name: t.commands.import }).click();
  await button(app, t.importing.choose).waitFor();
}

test('keys and the bar format a text, and its spoiler stays hidden until it is revealed', async () => {
  const { keyboard } = ada.page;
  await ada.composer.fill('The film: it was the butler\npopcorn\ntea');
  await ada.page.getByText(t.formatting.help).waitFor();
  await select(ada, 'film');
  await keyboard.press('Control+i');
  expect(await ada.composer.inputValue()).toContain('The _film_:');
  await keyboard.press('Control+z');
  expect(await ada.composer.inputValue()).toContain('The film:');
  await select(ada, 'film');
  await keyboard.press('Control+b');
  await select(ada, 'popcorn\ntea');
  await button(ada, t.formatting.styles.list).click();
  await select(ada, 'the butler');
  await button(ada, t.formatting.styles.spoiler).click();
  await ada.page.getByText(t.formatting.help).waitFor();
  await photograph(ada, 'format-bar');
  await keyboard.press('Enter');

  const ben = phone.app;
  await button(ben, t.formatting.reveal).waitFor();
  await ben.conversation.getByText('• popcorn').waitFor();
  await ada.group('Class 7b').getByText(CONCEALED).waitFor();
  for (const { page } of [ada, ben]) expect(await page.content()).not.toContain('butler');

  await ben.composer.fill('Never the gardener');
  await select(ben, 'gardener');
  await phone.tap(button(ben, t.formatting.styles.strike));
  await expect.poll(() => ben.composer.inputValue()).toBe('Never the ~~gardener~~');
  await photograph(ben, 'phone-format-bar');
  await phone.tap(button(ben, t.composer.send));
  await phone.tap(button(ben, t.formatting.reveal));
  await ben.conversation.getByText('the butler').waitFor();

  await ada.conversation.locator('s').getByText('gardener').waitFor();
  await ada.composer.press('ArrowUp');
  await expect.poll(() => ada.composer.inputValue()).toContain('||the butler||');
  await ada.composer.fill('Culprit: ||the cook||');
  await keyboard.press('Enter');
  await button(ben, t.formatting.reveal).waitFor();
  await ada.conversation.getByText('Culprit:', { exact: true }).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await button(ada, t.formatting.reveal).press('Enter');
  await ada.conversation.getByText('the cook').waitFor();
});

test('a released peer reads a spoiler between bars, and its own bars and dashes stay plain', async () => {
  const made = await ada.page.evaluate(async () => {
    const { selected } = await lockstep.getApp({});
    return lockstep.makeInvite({ group: selected ?? '', until: 0, uses: 1 });
  });
  const invite = ((made.ok ? made.value.link : null) ?? '').replaceAll(WIFI, '127.0.0.1');
  cy = await cluster.startPeer(1, ['--name', 'Cy'], {
    ...released('5cbec3fa'),
    joinBy: ['--invite', invite],
  });
  cy.send({ cmd: 'send', text: '- a ||b|| c\n- d' });
  await ada.conversation.getByText('- a ||b|| c').waitFor();
  await ada.composer.fill('||No||');
  await ada.page.getByText(t.formatting.uncovered(1)).waitFor();
  await ada.composer.press('Enter');
  await cy.until('the spoiler', () => cy.texts().includes(asSpoiler('No')));
});

test('100,000 messages from an iPhone become one file, which the phone reads and searches', async () => {
  const messages = sampleMessages(100_000, 7);
  const content = whatsAppExport(messages, { locale: 'en-US', system: 'iphone' });
  await openImport(ada);
  await photograph(ada, 'import');
  await importFile(
    ada,
    'bomb.zip',
    zipOf([{ name: '_chat.txt', content: new Uint8Array(9_000_000) }]),
  );
  await ada.page
    .getByRole('alert')
    .getByText(like(t.archive.refusals['too-large'](ANY, ANY)))
    .waitFor();
  await importFile(ada, 'WhatsApp Chat - Lake.zip', zipOf([{ name: '_chat.txt', content }]));
  const attachments = messages.filter(({ hadAttachment }) => hadAttachment).length;
  await ada.page.getByText(t.importing.leftOut(attachments)).waitFor();
  await photograph(ada, 'import-preview');
  await button(ada, t.importing.share).click();

  const ben = phone.app;
  const card = ben.page.getByRole('group', { name: t.archive.named('Lake') });
  await card.getByRole('button', { name: t.archive.read }).waitFor();
  await photograph(ben, 'phone-archive-card');
  await phone.tap(button(ben, t.archive.read));
  await ben.page.getByText(t.archive.broughtBy('Ada', 'WhatsApp')).waitFor();
  await ben.page.getByRole('searchbox', { name: t.archive.search }).fill('canoe 9999');
  await ben.page.getByText(t.archive.hit(1, 1)).waitFor();
  await expect
    .poll(() => ben.page.locator('[aria-current=true] mark').allTextContents())
    .toEqual(['canoe', '9999']);
  await photograph(ben, 'phone-archive');
  await phone.tap(button(ben, t.common.close));

  await button(ada, t.archive.read).click();
  const list = ada.page.getByRole('region', { name: t.archive.messages });
  const further = async (): Promise<number> => {
    await list.evaluate((element) => element.scrollBy(0, 4_000));
    return Number(await list.locator('li').first().getAttribute('data-index'));
  };
  await expect.poll(further).toBeGreaterThan(300);
  await list.press('End');
  await list.locator('[data-index="99999"]').waitFor();
  await photograph(ada, 'archive');
  await ada.page.keyboard.press('Escape');

  await cy.until('the file', () =>
    cy.events.some((event) => event.event === 'file' && event.here === event.size),
  );
  const { message } = await cy.until('its message', () =>
    cy.final.find(({ file }) => file !== undefined),
  );
  const to = join(launcher.folder, 'saved.txt');
  await cy.ask({ cmd: 'save', message, to });
  expect(readFileSync(to, 'utf8')).toContain('2023-12-09 00:00\tAda:\tWho brings the tent? 0\n');
});

test('on the phone, the import asks which dates are meant, and which chat of an account', async () => {
  const ben = phone.app;
  await openImport(ben);
  await importFile(
    ben,
    'chat.txt',
    '01/02/2024, 10:00 - Ada: Skates?\n01/03/2024, 10:00 - Ben: Yes',
  );
  await ben.page.getByText(t.importing.whichDates).waitFor();
  expect(await button(ben, t.importing.share).isDisabled()).toBe(true);
  await ben.page.getByRole('radio', { name: t.importing.orders['month-first'] }).check();
  await ben.page.getByRole('heading', { name: /January 3|3 January/ }).waitFor();
  await photograph(ben, 'phone-import-dates');

  const list = [
    telegramChat('Private', sampleMessages(9)),
    telegramChat('Choir', sampleMessages(3)),
  ];
  await importFile(ben, 'result.json', JSON.stringify({ chats: { list } }));
  await ben.page.getByText(t.importing.whichChat).waitFor();
  await photograph(ben, 'phone-import-account');
  await phone.tap(ben.page.getByRole('button', { name: 'Choir' }));
  await phone.tap(button(ben, t.importing.share));
  const card = ada.page.getByRole('group', { name: t.archive.named('Choir') });
  await card.getByRole('button', { name: t.archive.read }).click();
  await ada.page.getByText(t.archive.broughtBy('Ben', 'Telegram')).waitFor();
  await ada.page.getByText(t.archive.count(3)).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});

test('a broken archive from a member is refused, and can be saved', async () => {
  const file = join(launcher.folder, 'Fake.chat-archive.txt');
  writeFileSync(file, 'Lockstep chat archive 1\nFrom: WhatsApp\n\nSigned by Ada');
  await cy.ask({ cmd: 'send', file });
  await ada.page.keyboard.press('Escape');
  const card = ada.page.getByRole('group', { name: t.archive.named('Fake') });
  await card.getByRole('button', { name: t.archive.read }).click();
  await ada.page.getByRole('alert').getByText(t.archive.refusals['bad-line'](4)).waitFor();
  await button(ada, t.files.save).waitFor();
});
