/** A photo in two windows: sent from one, seen and saved in the other. */
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { PASTED, pastePicture, pictureSizes, readFileOrNull } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import { formGroupOfTwo } from './two-people.ts';

let ada: AppDriver;
let ben: AppDriver;

beforeAll(async () => {
  [ada, ben] = await Promise.all([launcher.open(), launcher.open()]);
  await formGroupOfTwo(ada, ben);
});

/** Camera metadata with an orientation (top is on the right) and a location. */
const PLACE = 'GPS 46.5 N';
const TOLD = [
  ...[0xff, 0xe1, 0, 46, ...Buffer.from('Exif\0\0MM\0*\0\0\0\x08', 'latin1')],
  ...[0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0, 0, 0, 0, 0, ...Buffer.from(PLACE)],
  ...[0, 0],
];

test('Ada pastes a picture; Ben sees it, removes his copy, downloads it again and saves it', async () => {
  const sent = await pastePicture(ada, { type: 'image/png' });
  await ada.page.getByRole('list', { name: t.files.toSend }).getByRole('img').waitFor();
  await ada.saveScreenshots('file-card');
  await ada.say('Our sunset');
  for (const app of [ada, ben]) {
    await expect.poll(() => pictureSizes(app)).toEqual(['1200 × 800']);
    await expect.poll(() => app.messages('final')).toEqual(['Our sunset']);
  }

  const takeOff = async ({ page }: AppDriver): Promise<void> => {
    await clickHoverButton(page.getByRole('article').first(), t.message.moreActions);
    await page.getByRole('menuitem', { name: t.common.more }).click();
    await page.getByRole('menuitem', { name: t.files.free }).click();
  };
  await takeOff(ben);
  const fetching = ben.conversation.getByRole('button', { name: t.files.fetch(sent.length) });
  await fetching.waitFor();
  await ben.saveScreenshots('taken-off');
  await ben.openSettings('chats');
  await ben.page.getByText(t.settings.files.taken(0)).waitFor();
  await ben.choose(t.settings.files.room, t.files.size(50e9));
  await ben.page.getByText(t.settings.files.taken(0)).scrollIntoViewIfNeeded();
  await ben.saveScreenshots('room-for-files');
  await ben.page.keyboard.press('Escape');

  // Now hers is the last copy.
  await takeOff(ada);
  const question = ada.page.getByRole('dialog', { name: t.files.last.title });
  await question.waitFor();
  await ada.saveScreenshots('last-copy');
  await question.getByRole('button', { name: t.files.last.keep }).click();
  await fetching.click();
  await expect.poll(() => pictureSizes(ben)).toEqual(['1200 × 800']);

  // The photo is in portrait orientation. Both pictures form an album, as the second has no caption.
  await pastePicture(ada, { type: 'image/jpeg', told: TOLD });
  await ada.composer.press('Enter');
  await expect.poll(() => pictureSizes(ben)).toEqual(['1200 × 800', '800 × 1200']);
  await ben.saveScreenshots('pictures');

  const path = join(launcher.folder, 'saved');
  await ben.electron.evaluate(({ dialog }, folder) => {
    let saved = 0;
    dialog.showSaveDialog = async () => {
      saved += 1;
      return { canceled: false, filePath: `${folder}-${saved}` };
    };
  }, path);
  await ben.conversation.getByRole('button', { name: PASTED }).last().click();
  const viewer = ben.page.getByRole('dialog', { name: 'Ada' });
  await viewer.getByRole('button', { name: t.files.save }).click();
  await expect.poll(() => readFileOrNull(`${path}-1`)?.length ?? 0).toBeGreaterThan(1_000);
  expect(Buffer.from(readFileOrNull(`${path}-1`) ?? []).includes(PLACE)).toBe(false);
  await ben.saveScreenshots('viewer');
  await ben.page.keyboard.press('ArrowLeft');
  await viewer.getByText('Our sunset').waitFor();
  await viewer.getByRole('button', { name: t.files.save }).click();
  await expect.poll(() => readFileOrNull(`${path}-2`)).toEqual(sent);
  await ben.page.keyboard.press('Escape');
  await viewer.waitFor({ state: 'detached' });
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});
