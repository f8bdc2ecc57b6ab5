/**
 * The keyboard in one window: starting a group, the focus, undo and formatting; then the import of an old chat. axe audits the main states,
 * and layout.long.test.ts the rarer ones. Each test continues from the previous one.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { sampleMessages, whatsAppExport, zipOf } from '../../shared/archive/testing/exports.ts';
import { LAB_DAYS, slackZip } from '../../shared/archive/testing/slack-exports.ts';
import { t } from '../../shared/i18n/texts.ts';
import { CONCEALED } from '../../shared/markup/spoilers.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { sampleOf } from '../setup/sample.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';

const cluster = new Cluster();
let app: AppDriver;
let cy: PeerProcess;

beforeAll(async () => {
  app = await launcher.open({ args: ['--host', '127.0.0.1', '--port', String(await freePort())] });
  await app.page.getByRole('button', { name: t.start.invite.door }).waitFor();
});

afterEach(() => expect(app.complaints.splice(0)).toEqual([]));

afterAll(() => cluster.close());

const button = (name: string) => app.page.getByRole('button', { name, exact: true });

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
  await app.enterNewGroup('Lake weekend');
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
  await app.page.keyboard.press('Escape');
  await app.page.getByRole('tab', { name: t.people.title }).click();
});

test('closing a menu or a dialog restores the focus', async () => {
  const { keyboard } = app.page;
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

test('undo takes back at least a word, or an insertion, and then preserves the text typed before it', async () => {
  const { keyboard } = app.page;
  const composer = app.composer;
  const undone = async (): Promise<string> => {
    await keyboard.press('Control+z');
    return composer.inputValue();
  };
  await composer.click();
  await keyboard.type('see you tomorrow');
  expect('see you ').toContain(await undone());
  await composer.fill('');
  await keyboard.type('at eight :tada');
  await app.page.getByRole('option', { name: 'party popper' }).waitFor();
  await keyboard.press('Enter');
  expect([await composer.inputValue(), await undone()]).toEqual(['at eight 🎉', 'at eight :tada']);
  await app.electron.evaluate(({ clipboard }) => clipboard.writeText('Ada\t12\nBen\t7\n'));
  // The browser selects the text that it restores.
  await keyboard.press('End');
  await keyboard.press('Control+v');
  const table = '| Ada | 12 |\n| --- | --- |\n| Ben | 7 |\n';
  await expect.poll(() => composer.inputValue()).toBe(`at eight :tada\n${table}`);
  expect(await undone()).toBe('at eight :tadaAda\t12\nBen\t7');
  expect(await undone()).toBe('at eight :tada');
  await composer.fill('');
  await keyboard.type('/invite');
  await keyboard.press('Enter');
  await app.page.getByRole('dialog', { name: t.invite.title }).waitFor();
  await keyboard.press('Escape');
  await composer.click();
  expect([await composer.inputValue(), await undone()]).toEqual(['', '/invite']);
  await composer.fill('');
});

function select(words: string): Promise<void> {
  return app.composer.evaluate((field: HTMLTextAreaElement, wanted) => {
    const at = field.value.indexOf(wanted);
    field.setSelectionRange(at, at + wanted.length);
  }, words);
}

test('keys and the bar format a text, and its spoiler stays hidden until it is revealed', async () => {
  const { keyboard } = app.page;
  await app.composer.fill('The film: it was the butler\npopcorn\ntea');
  await app.page.getByText(t.formatting.help).waitFor();
  await select('film');
  await keyboard.press('Control+i');
  expect(await app.composer.inputValue()).toContain('The _film_:');
  await keyboard.press('Control+z');
  expect(await app.composer.inputValue()).toContain('The film:');
  await select('film');
  await keyboard.press('Control+b');
  await select('popcorn\ntea');
  await button(t.formatting.styles.list).click();
  await select('the butler');
  await button(t.formatting.styles.spoiler).click();
  await app.page.getByText(t.formatting.help).waitFor();
  await keyboard.press('Enter');
  await button(t.formatting.reveal).waitFor();
  await app.conversation.getByText('• popcorn').waitFor();
  await app.group('Lake weekend').getByText(CONCEALED).waitFor();
  expect(await app.page.content()).not.toContain('butler');
  await button(t.formatting.reveal).click();
  await app.conversation.getByText('the butler').waitFor();

  // An edit covers the spoiler again.
  await expect.poll(() => app.messages('final')).toHaveLength(2);
  await app.composer.press('ArrowUp');
  await expect.poll(() => app.composer.inputValue()).toContain('||the butler||');
  await app.composer.fill('Culprit: ||the cook||');
  await keyboard.press('Enter');
  await app.conversation.getByText('Culprit:', { exact: true }).waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await button(t.formatting.reveal).press('Enter');
  await app.conversation.getByText('the cook').waitFor();
});

test('undo and redo stay within the draft', async () => {
  const { keyboard } = app.page;
  await app.composer.click();
  await keyboard.type('Ben is late again');
  await keyboard.press('Enter');
  await keyboard.type('Welcome');
  const steps = [];
  // More presses than the word can have steps.
  for (const keys of ['Control+z', 'Control+Shift+z'])
    for (let press = 0; press < 8; press++) {
      await keyboard.press(keys);
      steps.push(await app.composer.inputValue());
    }
  expect(steps.filter((text) => !'Welcome'.startsWith(text))).toEqual([]);
  expect([steps[7], steps[15]]).toEqual(['', 'Welcome']);
  await app.composer.fill('');
});

test('a double click on Send does not reach the microphone that replaces it', async () => {
  await app.composer.fill('On my way');
  const presses = await button(t.composer.send).evaluateHandle((send) => {
    const labels: (string | null | undefined)[] = [];
    send.parentElement?.addEventListener('pointerdown', ({ target }) =>
      labels.push((target as Element).closest('button')?.ariaLabel),
    );
    return labels;
  });
  await button(t.composer.send).dblclick();
  await app.conversation.getByText('On my way').waitFor();
  expect(await presses.jsonValue()).toEqual([t.composer.send]);
});

test('a headless peer reads a spoiler between bars, and writes one so', async () => {
  const made = await app.page.evaluate(async () => {
    const { selected } = await window.lockstep.getApp({});
    return window.lockstep.makeInvite({ group: selected ?? '', until: 0, uses: 1 });
  });
  const invite = made.value.link;
  cy = await cluster.startPeer(1, ['--name', 'Cy'], { joinBy: ['--invite', invite] });
  cy.send({ cmd: 'send', text: '- a ||b|| c\n- d' });
  await app.conversation
    .getByRole('article')
    .filter({ hasText: '- d' })
    .getByRole('button', { name: t.formatting.reveal })
    .waitFor();
  await app.composer.fill('||No||');
  await app.composer.press('Enter');
  await cy.until('the spoiler', () => cy.texts().includes('||No||'));
});

function importZip(name: string, content: string | Uint8Array): Promise<void> {
  const buffer = Buffer.from(zipOf([{ name: '_chat.txt', content }]));
  const input = app.page.getByRole('dialog').getByLabel(t.importing.choose);
  return input.setInputFiles({ name, mimeType: 'application/zip', buffer });
}

test('a long chat from an iPhone becomes one file, which is read, searched and saved', async () => {
  const { page } = app;
  const [count] = sampleOf([100_000, 10_000, 11_000, 12_000, 13_000], 1);
  const messages = sampleMessages(count, 7);
  await app.chooseInGroupMenu(t.commands.import);
  await importZip('bomb.zip', new Uint8Array(9_000_000));
  await page
    .getByRole('alert')
    .getByText(like(t.archive.refusals['too-large'](ANY, ANY)))
    .waitFor();
  const chat = whatsAppExport(messages, { locale: 'en-US', system: 'iphone' });
  await importZip('WhatsApp Chat - Lake.zip', chat);
  const attachments = messages.filter(({ hadAttachment }) => hadAttachment).length;
  await page.getByText(t.importing.leftOut(attachments)).waitFor();
  await button(t.importing.share).click();

  const card = page.getByRole('group', { name: t.archive.named('Lake') });
  await card.getByRole('button', { name: t.archive.read }).click();
  await page.getByText(t.archive.broughtBy('Ada', 'WhatsApp')).waitFor();
  const list = page.getByRole('region', { name: t.archive.messages });
  await list.locator(`[data-index="${count - 1}"]`).waitFor();
  await list.press('Home');
  await list.locator('[data-index="0"]').waitFor();
  const further = async (): Promise<number> => {
    await list.evaluate((element) => element.scrollBy(0, 4_000));
    return Number(await list.locator('li').first().getAttribute('data-index'));
  };
  await expect.poll(further).toBeGreaterThan(300);
  await list.press('End');
  await list.locator(`[data-index="${count - 1}"]`).waitFor();
  const last = messages.findLastIndex(({ text }) => text.includes('canoe'));
  await page.getByRole('searchbox', { name: t.archive.search }).fill(`canoe ${last}`);
  await page.getByText(t.archive.hit(1, 1)).waitFor();
  const marks = () => page.locator('[aria-current=true] mark').allTextContents();
  await expect.poll(marks).toEqual(['canoe', String(last)]);
  expect(await axeViolations(app)).toEqual([]);
  await page.getByRole('dialog').getByRole('button', { name: t.common.close, exact: true }).click();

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

test('Slack’s public channels go to their topics once, and the search opens a reply in its thread', async () => {
  const { page } = app;
  const { slack } = t.importing;
  const chooseExport = async (): Promise<void> => {
    await app.chooseInGroupMenu(t.commands.import);
    const buffer = Buffer.from(slackZip(LAB_DAYS));
    const input = page.getByRole('dialog').getByLabel(t.importing.choose);
    await input.setInputFiles({ name: 'Lab.zip', mimeType: 'application/zip', buffer });
    await page.getByText(slack.whoReads).waitFor();
  };
  const box = (name: string) => page.getByRole('checkbox', { name });
  await chooseExport();
  await box('#hiring').check();
  await page.getByText(slack.notPublic('#hiring')).waitFor();
  await app.saveScreenshots('slack-channels');
  expect(await axeViolations(app)).toEqual([]);
  await box('#hiring').uncheck();
  await button(slack.share(2)).click();
  await page.getByText(slack.sent(2, t.archive.count(6))).waitFor();
  await app.saveScreenshots('slack-sent');
  await page.keyboard.press('Escape');
  const archives = () => cy.final.filter(({ file }) => file?.name.startsWith('#') === true);
  await cy.until('both channels', () => archives().length === 2);
  expect(archives().map(({ file }) => file.name)).toEqual([
    '#lab.chat-archive.txt',
    '#実験.chat-archive.txt',
  ]);
  expect(new Set(archives().map(({ topic }) => topic ?? null)).size).toBe(2);

  await chooseExport();
  expect(await page.getByText(slack.isHere).count()).toBe(2);
  expect(await button(slack.share(0)).isDisabled()).toBe(true);
  await page.keyboard.press('Escape');

  await button(t.common.search).click();
  await page.getByRole('combobox', { name: t.commands.search }).fill('in:lab centrifuge');
  const hits = page.getByRole('region', { name: t.archive.found }).getByRole('button');
  await expect.poll(() => hits.count()).toBe(2);
  await app.saveScreenshots('slack-search');
  expect(await axeViolations(app)).toEqual([]);
  await hits.first().press('Enter');
  await page.getByText(t.archive.hit(2, 2)).waitFor();
  await page.locator('[data-reply=true] [aria-current=true]').getByText('is repaired').waitFor();
  await app.saveScreenshots('slack-thread');
  await page.keyboard.press('Escape');
  await button(t.allGroups.search).click();
  await page.getByRole('list', { name: t.allGroups.messages }).getByText('free?').click();
  await page.getByText(t.archive.hit(1, 2)).waitFor();
  await app.saveScreenshots('slack-all-groups');
  await page.keyboard.press('Escape');
});

test('a broken archive from a member is refused, and can be saved', async () => {
  const file = join(launcher.folder, 'Fake.chat-archive.txt');
  writeFileSync(file, 'Lockstep chat archive 1\nFrom: WhatsApp\n\nSigned by Ada');
  await cy.ask({ cmd: 'send', file });
  const card = app.page.getByRole('group', { name: t.archive.named('Fake') });
  await card.getByRole('button', { name: t.archive.read }).click();
  await app.page.getByRole('alert').getByText(t.archive.refusals['bad-line'](4)).waitFor();
  await button(t.files.save).waitFor();
  await app.page.keyboard.press('Escape');
  await button(t.common.search).click();
  await app.page.getByRole('combobox', { name: t.commands.search }).fill('signed');
  await app.page.getByRole('search').getByText(t.archive.unsearched.refused(1)).waitFor();
  await app.saveScreenshots('slack-unsearched');
});
