/** A page counts a file as saved only if it knows so. The share sheet is a mock with the errors of the Web Share specification. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { groupAtPageServer } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

const button = ({ app }: Phone, name: string) =>
  app.page.getByRole('button', { name, exact: true }).last();

const madeAt = ({ app }: Phone) =>
  app.page.evaluate(async () => (await window.lockstep.getBackupStatus({})).madeAt);

/** Records how each file leaves the page. The sheet fails with the names in `errors`, one per call, and then succeeds. */
function watchFiles({ app }: Phone) {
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

async function openBackup(phone: Phone): Promise<void> {
  await phone.app.page.locator('.back-button').click();
  await phone.app.openSettings('data');
  await button(phone, t.commands.backup).click();
  await phone.app.page.getByText(t.recovery.words.noted).click();
}

test('on an iPhone’s Home Screen every file goes to the share sheet, and a closed sheet saves nothing', async () => {
  const { url } = await groupAtPageServer('localhost');
  const phone = await Phone.openIphone(launcher, url, 'icon');
  const { page } = phone.app;
  await phone.join('Ben');
  const files = await watchFiles(phone);
  const failWith = (...errors: string[]) =>
    files.evaluate((seen, names) => void seen.errors.push(...names), errors);
  const { save } = t.recovery.words;
  await openBackup(phone);

  await failWith('AbortError');
  await button(phone, save).click();
  await expect.poll(() => files.jsonValue()).toEqual({ errors: [], shared: [], downloaded: [] });
  await button(phone, save).waitFor();
  await failWith('DataError');
  await button(phone, save).click();
  await page.getByText(english.saving.failed).waitFor();
  expect(await madeAt(phone)).toBeNull();

  // The backup has taken longer than a tap counts.
  await failWith('NotAllowedError');
  await button(phone, save).click();
  await page.getByText(english.saving.ready).waitFor();
  await phone.app.saveScreenshots('file-ready');
  expect(await madeAt(phone)).toBeNull();
  await button(phone, t.common.save).click();
  await page.getByText(t.backup.saved).waitFor();
  expect(await madeAt(phone)).not.toBeNull();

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

test('a downloaded backup counts once the user has found it', async () => {
  const { url } = await groupAtPageServer('localhost');
  const phone = await Phone.open(launcher, url);
  const { page } = phone.app;
  await phone.join('Ben');
  const files = await watchFiles(phone);
  await openBackup(phone);
  await button(phone, t.recovery.words.save).click();
  await expect.poll(async () => (await files.jsonValue()).downloaded).toHaveLength(1);
  expect(await madeAt(phone)).toBeNull();
  await button(phone, english.saving.check.no).waitFor();
  await phone.app.saveScreenshots('file-check');
  await button(phone, english.saving.check.no).click();
  await button(phone, t.recovery.words.save).click();
  expect(await madeAt(phone)).toBeNull();
  await button(phone, english.saving.check.yes).click();
  await page.getByText(t.backup.saved).waitFor();
  expect(await madeAt(phone)).not.toBeNull();
});
