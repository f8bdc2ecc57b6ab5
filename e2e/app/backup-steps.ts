/** Backs up and restores a phone's page, as its user does. */
import type { Locator } from '@playwright/test';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import type { Phone } from './phone.ts';

export interface BackupFile {
  readonly file: string;
  readonly words: string;
}

function button({ app }: Phone, name: string): Locator {
  return app.page.getByRole('button', { name, exact: true });
}

/** From a conversation, and back to it. The download is saved as `file`. */
export async function backUpPage(
  phone: Phone,
  file: string,
  { omitsFiles = false } = {},
): Promise<BackupFile> {
  const { electron, page } = phone.app;
  const download = await electron.evaluateHandle(
    ({ session }, path) => ({
      done: new Promise((resolve) =>
        session.defaultSession.once('will-download', (_, item) => {
          item.setSavePath(path);
          item.once('done', resolve);
        }),
      ),
    }),
    file,
  );
  await page.locator('.back-button').click();
  await phone.app.openSettings('data');
  await button(phone, t.commands.backup).scrollIntoViewIfNeeded();
  await phone.app.saveScreenshots('phone-backup-settings');
  await button(phone, t.commands.backup).click();
  await page.getByText(t.recovery.words.noted).click();
  if (omitsFiles) await page.getByText(t.backup.withFiles).click();
  const words = await page.getByRole('dialog').getByRole('listitem').allInnerTexts();
  await phone.app.saveScreenshots('phone-backup-words');
  await button(phone, t.recovery.words.save).click();
  await button(phone, english.saving.check.yes).click();
  await button(phone, t.recovery.words.done).click();
  await download.evaluate(async ({ done }) => void (await done));
  await page.locator('.group[aria-current]').click();
  return { file, words: words.join(' ') };
}

/** In the open restore dialog. */
export async function submitBackup(phone: Phone, { file, words }: BackupFile): Promise<void> {
  const { page } = phone.app;
  const chooser = page.waitForEvent('filechooser');
  await button(phone, t.recovery.restore.choose).click();
  await (await chooser).setFiles(file);
  await page.getByLabel(t.recovery.restore.words).fill(words);
  await button(phone, t.backup.restore.go).click();
}

/** From the page's first screen, with or without an invitation, into the restored conversation. */
export async function restorePage(
  phone: Phone,
  backup: BackupFile,
  door = t.backup.restore.title,
): Promise<void> {
  await button(phone, door).click();
  await submitBackup(phone, backup);
  const restart = button(phone, t.backup.restore.restart);
  const refusal = phone.app.page.getByRole('dialog').getByRole('alert').filter({ hasText: /./ });
  await restart.or(refusal).waitFor();
  if (await refusal.isVisible()) throw new Error(await refusal.innerText());
  await restart.click();
  await phone.app.untilOpen();
}
