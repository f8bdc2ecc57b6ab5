/** Restoring from a recovery file, and backups of the running app, as a folder and as a file. Each test continues from the previous one. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet } from '../../main/user/direct/testing/chats.ts';
import { storedSettings } from '../../main/groups/settings/testing/stored.ts';
import { valueOf } from '../../main/peer/testing/peers.ts';
import { pinRunningDatabase } from '../../main/platform/control-socket.ts';
import { t } from '../../shared/i18n/texts.ts';
import { cliPath } from '../processes/peer-process.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';
import { answerFileDialogs, button } from './window-steps.ts';

const path = join(launcher.folder, 'monday.lockstep-backup');
let app: AppDriver;
let backupWords: readonly string[];

async function check(screen: string): Promise<void> {
  expect(await axeViolations(app)).toEqual([]);
  await app.saveScreenshots(screen);
}

const choir = () => storedSettings(app.data).groups.find(({ title }) => title === 'Choir')?.ref;

test('a recovery file brings the founder back on a new laptop, which goes on without the drowned one', async () => {
  const [old, ben] = await Promise.all([TestApp.open('Ada'), TestApp.open('Ben')]);
  await meet('Lake weekend', old, ben);
  const { text, words } = valueOf(await old.recovery.makeRecoveryFile());
  await old.recovery.finishRecoveryFile({ wasSaved: true });
  await old.say('Lake weekend', 'I bring the laptop.');
  await old.untilSettled('Lake weekend');
  const { commit } = old.status('Lake weekend');
  await expect.poll(() => ben.status('Lake weekend').commit).toBeGreaterThanOrEqual(commit);
  await old.kill();
  const file = join(launcher.folder, 'stick.txt');
  writeFileSync(file, text);

  app = await launcher.open();
  await button(app, t.backup.restore.title).click();
  await app.page.getByText(t.backup.restore.explained).waitFor();
  await app.page.keyboard.press('Escape');
  const { restore } = t.recovery;
  await button(app, t.devices.request.door).click();
  await button(app, restore.door).click();
  await answerFileDialogs(app, file);
  await button(app, restore.choose).click();
  await app.page
    .getByLabel(restore.words)
    .fill(words.with(0, words[0] === 'lake' ? 'fish' : 'lake').join(' '));
  await button(app, restore.next).click();
  await app.page.getByText(t.recovery.problems['wrong-words']).waitFor();
  await app.saveScreenshots('recovery-wrong-words');
  await app.page.getByLabel(restore.words).fill(words.join(' '));
  await button(app, restore.next).click();
  await app.page.getByText('Lake weekend').waitFor();
  await app.saveScreenshots('recovery-opens');
  await button(app, restore.go).click();

  await app.conversation.getByText('I bring the laptop.').waitFor();
  await app.conversation.getByText(t.rows.forked('Ada')).waitFor();
  await app.saveScreenshots('recovery-gone-on');
  await app.say('Dry again.');
  await app.conversation.locator('[data-seq]').getByText('Dry again.').waitFor();

  await app.openSettings('data');
  await button(app, t.devices.open).click();
  await app.page.getByText(like(t.recovery.opens(ANY, ['Lake weekend']))).waitFor();
  await app.saveScreenshots('recovery-devices');
  await app.page.keyboard.press('Escape');
  expect(app.complaints).toEqual([]);
});

test('a backup file is stopped and made again, and weekly ones go to a folder', async () => {
  await app.enterNewGroup('Choir');
  await app.say('before the backup');
  await expect.poll(() => app.messages('final')).toEqual(['before the backup']);
  await answerFileDialogs(app, path);
  await app.page.keyboard.press('ControlOrMeta+k');
  for (const [query, command] of [
    ['backup', 'backup'],
    ['restore', 'restore-backup'],
    ['recovery', 'restore'],
    ['settings', 'settings'],
  ]) {
    await app.page.getByPlaceholder(t.palette.placeholder).fill(query);
    await app.page.getByRole('option', { name: t.commands[command] }).waitFor();
  }
  await app.page.keyboard.press('Enter');
  await app.page.getByRole('tab', { name: t.settings.pages.data }).click();
  await app.page.getByText(t.backup.never).waitFor();
  await button(app, t.commands.backup).click();
  await app.page.getByRole('checkbox', { name: t.recovery.words.noted }).check();
  backupWords = await app.page.getByRole('dialog').getByRole('listitem').allInnerTexts();
  await check('backup-words');

  // The backup waits for this pin, so it is still running when the user stops it.
  const pin = await pinRunningDatabase(app.data, choir());
  await button(app, t.recovery.words.save).click();
  await app.page.getByRole('progressbar').waitFor();
  await check('backup-progress');
  await app.page.keyboard.press('Escape');
  await button(app, t.backup.stop.yes).click();
  // Requests are answered in order.
  await app.page.evaluate(() => window.lockstep.getBackupProgress({}));
  await pin?.release();
  await button(app, t.recovery.words.save).waitFor();
  expect(existsSync(path)).toBe(false);
  await button(app, t.recovery.words.save).click();
  await button(app, t.recovery.words.done).click();

  const stick = mkdtempSync(join(launcher.folder, 'stick'));
  await answerFileDialogs(app, stick);
  await app.page.keyboard.press('ControlOrMeta+k');
  await app.page.getByPlaceholder(t.palette.placeholder).fill('backup');
  await app.page.getByRole('option', { name: t.commands.backup }).click();
  for (const name of [t.recovery.words.noted, t.backup.weekly.offer])
    await app.page.getByRole('checkbox', { name }).check();
  await button(app, t.recovery.words.save).click();
  await button(app, t.recovery.words.done).click();
  expect(readdirSync(stick)).toHaveLength(1);
  await app.openSettings('data');
  await app.page.getByText(t.backup.last('')).waitFor();
  await app.page.getByText(t.backup.weekly.goesTo(stick)).scrollIntoViewIfNeeded();
  await check('backup-settings');
  await button(app, t.backup.weekly.stop).click();
  await app.page.getByText(t.backup.weekly.goesTo(stick)).waitFor({ state: 'detached' });
});

test('a lost group is restored from the file, and commits again after a fork', async () => {
  const { data } = app;
  await app.closeWindow();
  rmSync(join(data, 'groups', choir()), { recursive: true });
  app = await launcher.open({ data });
  const { restore } = t.backup;
  await answerFileDialogs(app, path);
  await button(app, restore.title).waitFor();
  await app.saveScreenshots('damaged-group');
  await button(app, restore.title).click();
  await button(app, t.recovery.restore.choose).click();
  await app.page.getByLabel(t.recovery.restore.words).fill('lake '.repeat(6));
  await button(app, restore.go).click();
  await app.page.getByText(t.recovery.problems['wrong-words']).waitFor();
  await check('restore-wrong-words');
  await app.page.getByLabel(t.recovery.restore.words).fill(backupWords.join(' '));
  await button(app, restore.go).click();
  await app.page.getByText(restore.adds(['Choir'])).waitFor();
  await app.page.getByText(t.backup.weekly.notRestored).waitFor();
  await check('restore-ready');
  await app.kill();

  app = await launcher.open({ data });
  await app.group('Choir').click();
  await app.page.getByText(t.fork.loneCopy.question).waitFor();
  await app.say('after the restore');
  await app.conversation.getByText('after the restore').waitFor();
  await expect.poll(() => app.messages('final')).toEqual(['before the backup']);
  await app.saveScreenshots('restored-backup');
  expect(await app.page.getByText(t.health.alone('')).count()).toBe(0);
  await button(app, t.fork.loneCopy.goOn).click();
  const both = ['before the backup', 'after the restore'];
  await expect.poll(() => app.messages('final')).toEqual(both);
  await expect.poll(() => app.page.getByText(t.fork.loneCopy.question).count()).toBe(0);
});

test('the command line copies a running app, and the copy knows that it is a backup', async () => {
  const copy = join(launcher.folder, 'copy');
  const run = spawnSync(process.execPath, [cliPath, 'backup', copy, '--data', app.data]);
  expect([run.status, String(run.stderr)]).toEqual([0, '']);
  await app.kill();
  const restored = await TestApp.open('Ada', {}, copy);
  await expect.poll(() => restored.texts('Choir')).toContain('after the restore');
  expect(restored.status('Choir').stale).toBe(true);
});
