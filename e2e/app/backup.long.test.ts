/** Backups of the running app, as a folder and as a file, and apps that are restored from them. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { peekSettings } from '../../main/groups/settings/settings-file.ts';
import { pinRunningDatabase } from '../../main/platform/control-socket.ts';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { cliPath } from '../processes/peer-process.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';

const patient = { timeout: WINDOW_TIMEOUT_MS };

test('the backup of a running app opens with its group, and commits again after a fork', async () => {
  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const app = await launcher.open({
    args: ['--id', '1', '--name', 'Ada', ...listen, '--start-group'],
  });
  await app.untilOpen();
  await app.say('before the backup');
  await expect.poll(() => app.messages('final'), patient).toEqual(['before the backup']);
  const copy = join(launcher.folder, 'copy');
  const run = spawnSync(process.execPath, [cliPath, 'backup', copy, '--data', app.data]);
  expect([run.status, String(run.stderr)]).toEqual([0, '']);
  await app.kill();

  const restored = await launcher.open({ data: copy });
  await restored.page.getByText(t.fork.oldCopy).waitFor();
  await restored.say('after the restore');
  await restored.conversation.getByText('after the restore').waitFor();
  await expect.poll(() => restored.messages('final')).toEqual(['before the backup']);
  await restored.saveScreenshots('restored-backup');
  await restored.page.getByRole('button', { name: t.fork.alone }).click();
  await restored.page.getByRole('button', { name: t.fork.goOn, exact: true }).click();
  const both = ['before the backup', 'after the restore'];
  await expect.poll(() => restored.messages('final'), patient).toEqual(both);
  await expect.poll(() => restored.page.getByText(t.fork.oldCopy).count()).toBe(0);
});

const button = ({ page }: AppDriver, name: string) =>
  page.getByRole('button', { name, exact: true });

async function check(app: AppDriver, screen: string): Promise<void> {
  expect(await axeViolations(app)).toEqual([]);
  await app.saveScreenshots(screen);
}

async function answerFileDialogs(app: AppDriver, path: string): Promise<void> {
  await app.electron.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
    dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [filePath] });
  }, path);
}

test('a backup file from the running app is restored on the start screen of another, and for a lost group', async () => {
  const path = join(launcher.folder, 'monday.lockstep-backup');
  const old = await launcher.open();
  await answerFileDialogs(old, path);
  await old.enterNewGroup('Choir');
  await old.say('before the backup');
  await expect.poll(() => old.messages('final')).toEqual(['before the backup']);
  await old.page.keyboard.press('ControlOrMeta+k');
  for (const [query, command] of [
    ['backup', 'backup'],
    ['restore', 'restore-backup'],
    ['recovery', 'restore'],
    ['settings', 'settings'],
  ]) {
    await old.page.getByPlaceholder(t.palette.placeholder).fill(query);
    await old.page.getByRole('option', { name: t.commands[command] }).waitFor();
  }
  await old.page.keyboard.press('Enter');
  await old.page.getByRole('tab', { name: t.settings.pages.data }).click();
  await old.page.getByText(t.backup.never).waitFor();
  await button(old, t.commands.backup).click();
  await old.page.getByRole('checkbox', { name: t.recovery.words.noted }).check();
  const words = await old.page.getByRole('dialog').getByRole('listitem').allInnerTexts();
  await check(old, 'backup-words');

  // The backup waits for this pin, so it is still running when the user stops it.
  const pin = await pinRunningDatabase(old.data, peekSettings(old.data)?.groups[0]?.ref);
  await button(old, t.recovery.words.save).click();
  await old.page.getByRole('progressbar').waitFor();
  await check(old, 'backup-progress');
  await old.page.keyboard.press('Escape');
  await button(old, t.backup.stop.yes).click();
  // Requests are answered in order.
  await old.page.evaluate(() => window.lockstep.getBackupProgress({}));
  await pin?.release();
  await button(old, t.recovery.words.save).waitFor();
  expect(existsSync(path)).toBe(false);
  await button(old, t.recovery.words.save).click();
  await button(old, t.recovery.words.done).click();

  const stick = mkdtempSync(join(launcher.folder, 'stick'));
  await answerFileDialogs(old, stick);
  await old.page.keyboard.press('ControlOrMeta+k');
  await old.page.getByPlaceholder(t.palette.placeholder).fill('backup');
  await old.page.getByRole('option', { name: t.commands.backup }).click();
  for (const name of [t.recovery.words.noted, t.backup.weekly.offer])
    await old.page.getByRole('checkbox', { name }).check();
  await button(old, t.recovery.words.save).click();
  await button(old, t.recovery.words.done).click();
  expect(readdirSync(stick)).toHaveLength(1);
  await old.openSettings('data');
  await old.page.getByText(t.backup.last('')).waitFor();
  await old.page.getByText(t.backup.weekly.goesTo(stick)).scrollIntoViewIfNeeded();
  await check(old, 'backup-settings');
  await old.kill();

  const { restore } = t.backup;
  const fresh = await launcher.open();
  await answerFileDialogs(fresh, path);
  await button(fresh, restore.title).click();
  await button(fresh, t.recovery.restore.choose).click();
  await fresh.page.getByLabel(t.recovery.restore.words).fill('lake '.repeat(6));
  await button(fresh, restore.go).click();
  await fresh.page.getByText(t.recovery.problems['wrong-words']).waitFor();
  await check(fresh, 'restore-wrong-words');
  await fresh.page.getByLabel(t.recovery.restore.words).fill(words.join(' '));
  await button(fresh, restore.go).click();
  await fresh.page.getByText(restore.adds(['Choir'])).waitFor();
  await fresh.page.getByText(t.backup.weekly.notRestored).waitFor();
  await check(fresh, 'restore-ready');
  await fresh.kill();

  const restored = await launcher.open({ data: fresh.data });
  await restored.page.getByText(t.fork.oldCopy).waitFor();
  await expect.poll(() => restored.messages('final')).toEqual(['before the backup']);
  await restored.kill();

  rmSync(join(old.data, 'groups', peekSettings(old.data).groups[0].ref), { recursive: true });
  const damaged = await launcher.open({ data: old.data });
  await answerFileDialogs(damaged, path);
  await button(damaged, restore.title).waitFor();
  await damaged.saveScreenshots('damaged-group');
  await button(damaged, restore.title).click();
  await button(damaged, t.recovery.restore.choose).click();
  await damaged.page.getByLabel(t.recovery.restore.words).fill(words.join(' '));
  await button(damaged, restore.go).click();
  await damaged.page.getByText(restore.adds(['Choir'])).waitFor();
});
