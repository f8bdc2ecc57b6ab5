/** What people expect of any chat: they see who writes and who has read, may hide it, and pass on what was said. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findings } from './axe.ts';
import { freePort } from '../free-port.ts';
import { type App, PATIENCE_MS, pressAt } from './electron-app.ts';
import { desk } from './own-desk.ts';

const patient = { timeout: PATIENCE_MS };

/** What the panel says of a person. */
function person(app: App, name: string): Promise<string> {
  const people = app.page.getByRole('tabpanel', { name: 'People' });
  return people.getByRole('listitem').filter({ hasText: name }).innerText();
}

test('people see who writes and has read, forward messages, name their group, save it, and leave it', async () => {
  const [ada, ben] = [await desk.open(), await desk.open()];
  const port = await freePort();
  await ada.startGroup({ id: 7, name: 'Ada', port: await freePort() }, 'Family');
  await ada.untilOpen();
  await ada.page.getByRole('button', { name: 'New group' }).click();
  await ada.startGroup({ id: 2, name: 'Ada', port }, 'Lake weekend');
  await ada.page.getByRole('heading', { name: 'Lake weekend' }).waitFor();
  await ben.joinGroup({ id: 1, name: 'Ben', port: await freePort() }, `127.0.0.1:${port}`);
  await ben.untilOpen();
  await ada.page.bringToFront();
  await ada.say('Who drives, @all?');
  await expect.poll(() => ben.messages('final'), patient).toEqual(['Who drives, @all?']);

  const field = ben.page.getByRole('textbox', { name: 'Message' });
  await field.pressSequentially('I do');
  await ada.page.getByText('Ben is writing…').waitFor();
  await ada.photograph('writing');
  await field.press('Enter');
  await expect.poll(() => ada.messages('final'), patient).toEqual(['Who drives, @all?', 'I do']);
  await expect.poll(() => ada.page.getByText('is writing').count(), patient).toBe(0);

  await expect.poll(() => person(ada, 'Ben'), patient).toContain('has read everything');
  await pressAt(ada.page.getByRole('article').first(), 'More actions');
  await ada.page.getByRole('menuitem', { name: 'Details' }).click();
  await ada.page.getByRole('dialog').getByText('Read by').waitFor();
  await ada.photograph('read-by');
  await ada.page.keyboard.press('Escape');

  await ben.page.getByRole('button', { name: 'Settings' }).click();
  await ben.page.getByLabel('How far everybody has read').uncheck();
  await ben.photograph('settings');
  await ben.page.keyboard.press('Escape');
  await expect.poll(() => person(ada, 'Ben'), patient).not.toContain('has read');
  await expect.poll(() => person(ben, 'Ada'), patient).not.toContain('has read');

  // The names in it call nobody in the other group.
  await pressAt(ada.page.getByRole('article').first(), 'More actions');
  await ada.page.getByRole('menuitem', { name: 'Forward…' }).click();
  await ada.page.getByRole('option', { name: 'Family' }).waitFor();
  await ada.photograph('forward');
  expect(await findings(ada)).toEqual([]);
  await ada.page.keyboard.type('fam');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByRole('heading', { name: 'Family' }).waitFor();
  await expect.poll(() => ada.messages('final'), patient).toEqual(['Who drives, @all?']);
  expect(await ada.conversation.locator('.mention').count()).toBe(0);

  // Several messages go at once, in their order, and one question deletes all of them.
  const { keyboard: keys } = ada.page;
  const select = async (first: string): Promise<void> => {
    await keys.press('Control+Shift+A');
    // The newest has the keyboard.
    await keys.press('Space');
    await ada.conversation
      .getByText(first)
      .first()
      .click({ modifiers: ['Shift'] });
    await ada.page.getByText(/^[23] selected$/).waitFor();
  };
  await ada.group('Lake weekend').click();
  await ada.conversation.getByText('I do').waitFor();
  await select('Who drives');
  await ada.photograph('selected');
  expect(await findings(ada)).toEqual([]);
  await ada.page.getByRole('button', { name: 'Forward…' }).click();
  await keys.type('fam');
  await keys.press('Enter');
  await ada.page.getByRole('heading', { name: 'Family' }).waitFor();
  const question = 'Who drives, @all?';
  await expect
    .poll(() => ada.messages('final'), patient)
    .toEqual([question, question, expect.stringMatching(/^Ben wrote:\s+I do$/)]);
  await select('Who drives');
  await ada.page.getByRole('button', { name: 'Delete…' }).click();
  await ada.page.getByRole('dialog', { name: 'Delete 3 messages?' }).waitFor();
  await ada.photograph('delete-selected');
  await ada.page.getByRole('button', { name: 'Delete for everybody' }).click();
  await expect.poll(() => ada.conversation.getByText('Deleted.').count(), patient).toBe(3);

  // They name their group, find their way in it, save it, and leave it.
  await ada.group('Lake weekend').click();
  const asked = (await ben.rows()).find(({ text }) => text === question);
  const { keyboard } = ben.page;
  const choose = async (command: string): Promise<void> => {
    await keyboard.press('Control+k');
    await keyboard.type(command);
    await keyboard.press('Enter');
  };
  await choose('rename');
  await ben.page.getByRole('dialog', { name: 'Rename group' }).waitFor();
  await keyboard.type('Cabin weekend');
  await keyboard.press('Enter');
  await ada.page.getByRole('heading', { name: 'Cabin weekend' }).waitFor();
  await choose('change your name');
  await ben.page.getByRole('dialog', { name: 'Change your name' }).waitFor();
  await keyboard.type('Benny');
  await keyboard.press('Enter');
  await ada.page
    .getByRole('tabpanel', { name: 'People' })
    .getByRole('button', { name: 'Benny' })
    .waitFor();

  await ben.say(`I do, see #${asked?.seq}`);
  await ada.conversation.getByRole('link', { name: `#${asked?.seq}` }).click();
  const sought = ada.conversation.locator('[data-sought]');
  await sought.getByText('Who drives, @all?').waitFor();
  await choose('search the');
  await keyboard.type(new Date().toLocaleDateString('sv'));
  await ben.page.getByRole('option', { name: /started the group/ }).waitFor();
  await keyboard.press('Enter');
  await ben.conversation.locator('[data-sought]').getByText('Ada started the group').waitFor();

  for (const [form, beginning] of [
    ['Web page', '<!doctype html>'],
    ['Text', 'Cabin weekend'],
  ] as const) {
    const path = join(desk.folder, form);
    await ben.electron.evaluate(({ dialog }, filePath) => {
      dialog.showSaveDialog = async () => ({ canceled: false, filePath });
    }, path);
    await choose('export');
    const exporting = ben.page.getByRole('dialog', { name: /^Export/ });
    await exporting.getByRole('radio', { name: form }).check();
    await exporting.getByRole('button', { name: 'Save…' }).click();
    await exporting.getByText(`Saved as ${path}`).waitFor();
    await keyboard.press('Escape');
    const saved = readFileSync(path, 'utf8');
    expect([saved.startsWith(beginning), saved.includes('Who drives')]).toEqual([true, true]);
  }

  await choose('leave this');
  await ben.page.getByRole('button', { name: 'Leave', exact: true }).click();
  await ben.page.getByRole('button', { name: 'I have an invitation' }).waitFor();
  await ada.conversation.getByText('Benny left').waitFor();
  await expect.poll(() => readdirSync(join(ben.data, 'groups')), patient).toEqual([]);
  expect([ada, ben].flatMap((app) => app.complaints)).toEqual([]);
});
