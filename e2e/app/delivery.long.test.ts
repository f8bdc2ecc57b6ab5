/** Delivery status, for sender and receiver, of a file that is too large for automatic download. */
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { launcher } from './launcher-per-file.ts';
import { formGroupOfTwo } from './two-people.ts';

const SIZE = 105_000_000;

test('the sender sees that no peer has her file, and the receiver sees which member it waits for', async () => {
  const [ada, ben] = await Promise.all([launcher.open(), launcher.open()]);
  await formGroupOfTwo(ada, ben);
  const path = join(launcher.folder, 'Backup of the photos.zip');
  writeFileSync(path, '');
  truncateSync(path, SIZE);
  await ada.page.locator('input[type=file]').setInputFiles(path);
  await ada.say('All of last summer');
  await ada.conversation.getByText(t.delivery.sending).waitFor();
  // The note also shows while the message is pending, and then the prompt is about the message.
  await expect.poll(() => ada.messages('final')).toEqual(['All of last summer']);
  await ada.saveScreenshots('file-only-here');
  expect(await ada.cancelClose()).toBe(t.closing.files.question(1, ['Lake weekend']));

  const get = ben.conversation.getByRole('button', { name: t.files.fetch(SIZE) });
  await get.waitFor();
  await ada.closeWindow();
  await get.click();
  await ben.conversation.getByText(t.delivery.download.later).waitFor();
  await ben.saveScreenshots('file-waits-for-sender');

  const back = await launcher.open({ data: ada.data });
  await ben.conversation.getByRole('button', { name: t.files.save }).waitFor();
  await back.conversation.getByRole('button', { name: t.files.save }).waitFor();
  await back.conversation.getByText(t.delivery.sending).waitFor({ state: 'detached' });
  expect([back.complaints, ben.complaints]).toEqual([[], []]);
});
