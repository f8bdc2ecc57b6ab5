/** Standard chat features: typing indicators, read receipts, their privacy settings, and forwarding. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { axeViolations } from './axe.ts';
import { clickHoverButton } from './electron-app.ts';
import { groupFoldersIn } from './group-folders.ts';
import { launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';

test('members see typing indicators and read receipts, forward messages, and rename, export and leave the group', async () => {
  const [ada, ben] = [await launcher.open(), await launcher.open()];
  const port = await freePort();
  await ada.startGroup({ id: 7, name: 'Ada', port: await freePort() }, 'Family');
  await ada.untilOpen();
  await ada.page.getByRole('button', { name: t.common.newGroup }).click();
  await ada.startGroup({ id: 2, name: 'Ada', port }, 'Lake weekend');
  await ada.page.getByRole('heading', { name: 'Lake weekend' }).waitFor();
  await ben.joinGroup({ id: 1, name: 'Ben', port: await freePort() }, `127.0.0.1:${port}`);
  await ben.untilOpen();
  await settled([ada, ben], { leader: 2 });
  await ada.page.bringToFront();
  await ada.say('Who drives, @all?');
  await expect.poll(() => ben.messages('final')).toEqual(['Who drives, @all?']);

  const field = ben.composer;
  await field.pressSequentially('I do');
  await ada.page.getByText(t.composer.writing(['Ben'])).waitFor();
  await ada.saveScreenshots('writing');
  await field.press('Enter');
  await expect.poll(() => ada.messages('final')).toEqual(['Who drives, @all?', 'I do']);
  await expect.poll(() => ada.page.getByText(t.composer.writing(['Ben'])).count()).toBe(0);

  await clickHoverButton(ada.page.getByRole('article').first(), t.message.moreActions);
  await ada.page.getByRole('menuitem', { name: t.common.details }).click();
  await ada.page.getByRole('dialog').getByText(t.messageDetails.readBy).waitFor();
  await ada.saveScreenshots('read-by');
  await ada.page.keyboard.press('Escape');

  await ben.openSettings('chats');
  await ben.page.getByLabel(t.settings.readReceipts).uncheck();
  await ben.saveScreenshots('settings');
  await ben.page.keyboard.press('Escape');

  // Mentions in a forwarded message notify no member of the other group.
  await clickHoverButton(ada.page.getByRole('article').first(), t.message.moreActions);
  await ada.page.getByRole('menuitem', { name: t.message.forward }).click();
  await ada.page.getByRole('option', { name: 'Family' }).waitFor();
  await ada.saveScreenshots('forward');
  expect(await axeViolations(ada)).toEqual([]);
  await ada.page.keyboard.type('fam');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByRole('heading', { name: 'Family' }).waitFor();
  await expect.poll(() => ada.messages('final')).toEqual(['Who drives, @all?']);
  expect(await ada.conversation.locator('.mention').count()).toBe(0);

  // Several messages are forwarded at once and in order, and one confirmation deletes them all.
  const { keyboard: keys } = ada.page;
  const select = async (first: string, messages: number): Promise<void> => {
    await keys.press('Control+Shift+A');
    // The newest message has the focus.
    await keys.press('Space');
    await ada.conversation
      .getByText(first)
      .first()
      .click({ modifiers: ['Shift'] });
    await ada.page.getByText(t.selection.chosen(messages)).waitFor();
  };
  await ada.group('Lake weekend').click();
  await ada.conversation.getByText('I do').waitFor();
  await select('Who drives', 2);
  await ada.saveScreenshots('selected');
  expect(await axeViolations(ada)).toEqual([]);
  await ada.page.getByRole('button', { name: t.message.forward }).click();
  await keys.type('fam');
  await keys.press('Enter');
  await ada.page.getByRole('heading', { name: 'Family' }).waitFor();
  const question = 'Who drives, @all?';
  await expect
    .poll(() => ada.messages('final'))
    .toEqual([
      question,
      question,
      expect.stringMatching(new RegExp(`^${t.forwarding.wrote('Ben')}\\s+I do$`)),
    ]);
  await select('Who drives', 3);
  await ada.page.getByRole('button', { name: t.message.delete }).click();
  await ada.page.getByRole('dialog', { name: t.deletion.title(3, 3) }).waitFor();
  await ada.saveScreenshots('delete-selected');
  await ada.page.getByRole('button', { name: t.deletion.delete }).click();
  await expect.poll(() => ada.conversation.getByText(t.rows.erased).count()).toBe(3);

  // Rename, navigate, export and leave the group.
  await ada.group('Lake weekend').click();
  const asked = (await ben.rows()).find(({ text }) => text === question);
  const { keyboard } = ben.page;
  const choose = async (command: string): Promise<void> => {
    await keyboard.press('Control+k');
    await keyboard.type(command);
    await keyboard.press('Enter');
  };
  await choose(t.commands['name-group']);
  await ben.page.getByRole('dialog', { name: t.renaming.group.title }).waitFor();
  await keyboard.type('Cabin weekend');
  await keyboard.press('Enter');
  await ada.page.getByRole('heading', { name: 'Cabin weekend' }).waitFor();
  await choose(t.commands['name-self']);
  await ben.page.getByRole('dialog', { name: t.renaming.self.title }).waitFor();
  await keyboard.type('Benny');
  await keyboard.press('Enter');
  await ada.page
    .getByRole('tabpanel', { name: t.people.title })
    .getByRole('button', { name: 'Benny' })
    .waitFor();

  // The composer is inert until Ben's own window has closed the dialog.
  await ben.page.getByRole('dialog').waitFor({ state: 'detached' });
  await ben.say(`I do, see #${asked?.seq}`);
  await ada.conversation.getByRole('link', { name: `#${asked?.seq}` }).click();
  const sought = ada.conversation.locator('[data-sought]');
  await sought.getByText('Who drives, @all?').waitFor();
  await choose(t.commands.search);
  await keyboard.type(new Date().toLocaleDateString('sv'));
  await ben.page.getByRole('option', { name: t.rows.founded('Ada') }).waitFor();
  await keyboard.press('Enter');
  await ben.conversation.locator('[data-sought]').getByText(t.rows.founded('Ada')).waitFor();

  for (const [form, beginning] of [
    [t.export.forms.page.name, '<!doctype html>'],
    [t.export.forms.text.name, 'Cabin weekend'],
  ] as const) {
    const path = join(launcher.folder, form);
    await ben.electron.evaluate(({ dialog }, filePath) => {
      dialog.showSaveDialog = async () => ({ canceled: false, filePath });
    }, path);
    await choose(t.commands.export);
    const exporting = ben.page.getByRole('dialog', { name: t.export.title('Cabin weekend') });
    await exporting.getByRole('radio', { name: form }).check();
    await exporting.getByRole('button', { name: t.export.save }).click();
    await exporting.getByText(t.export.savedAs(path)).waitFor();
    await keyboard.press('Escape');
    const saved = readFileSync(path, 'utf8');
    expect([saved.startsWith(beginning), saved.includes('Who drives')]).toEqual([true, true]);
  }

  await choose(t.commands['leave-group']);
  await ben.page.getByRole('button', { name: t.leaving.leave, exact: true }).click();
  await ben.page.getByRole('button', { name: t.start.invite.door }).waitFor();
  await ada.conversation.getByText(t.rows.departed('Benny')).waitFor();
  await expect.poll(() => groupFoldersIn(ben.data)).toEqual([]);
  expect([ada, ben].flatMap((app) => app.complaints)).toEqual([]);
});
