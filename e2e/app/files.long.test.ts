/** On-demand download, the gallery, forwarding and refusal of files. The tests share two windows. */
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { PASTED, pastePicture, pictureSizes, readFileOrNull } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import { formGroupOfTwo } from './two-people.ts';
import { ANY, like } from './text-patterns.ts';

let ada: AppDriver;
let ben: AppDriver;

beforeAll(async () => {
  [ada, ben] = await Promise.all([launcher.open(), launcher.open()]);
  await formGroupOfTwo(ada, ben);
});

function fileNamed(name: string): string {
  return t.files.named(t.files.media.file, name);
}

test('other files appear as a named row, and download once a peer with a copy is online', async () => {
  const files = [
    { name: 'Packing list.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7 tent') },
    {
      name: 'The way to the lake, and where to leave the car when it is full there.txt',
      mimeType: 'text/plain',
      buffer: Buffer.alloc(70_000, 'lake '),
    },
    { name: 'Film.mov', mimeType: 'video/quicktime', buffer: Buffer.alloc(11 * 1024 * 1024, 7) },
  ];
  await ada.page.locator('input[type=file]').setInputFiles(files);
  await ada.saveScreenshots('several-cards');
  await ada.say('All that we need');
  const film = ben.conversation.getByRole('group', { name: fileNamed('Film.mov') });
  await film.getByRole('button', { name: t.files.save }).waitFor();
  await clickHoverButton(ben.conversation.getByRole('article').last(), t.message.moreActions);
  await ben.page.getByRole('menuitem', { name: t.common.more }).click();
  await ben.page.getByRole('menuitem', { name: t.files.free }).click();
  await film.getByRole('button', { name: t.files.fetch(11 * 1024 * 1024) }).waitFor();
  await ben.saveScreenshots('files');
  await ada.kill();
  await film.getByRole('button', { name: t.files.fetch(11 * 1024 * 1024) }).click();
  await film.getByText(t.delivery.download.later).waitFor();
  await ben.saveScreenshots('nobody-has-it');
  ada = await launcher.open({ data: ada.data });
  await ada.untilOpen();
  await film.getByRole('button', { name: t.files.save }).waitFor();
  await ben.page.setViewportSize({ width: 480, height: 800 });
  await ben.saveScreenshots('files-narrow');
  expect(ben.complaints).toEqual([]);
});

/** A one-pixel animation that alternates red and blue. */
const BLINKING =
  'R0lGODlhAQABAIAAAP8AAAAA/yH/C05FVFNDQVBFMi4wAwEAAAAh+QQACgAAACwAAAAAAQABAAACAkQBACH5BAAKAAAALAAAAAABAAEAAAICTAEAOw==';

test('the gallery lists every sent file and filters by kind', async () => {
  await ada.enterNewGroup('Gallery');
  const { page } = ada;
  const { keyboard } = page;
  for (const text of ['Our sunset', 'The lake']) {
    await pastePicture(ada, { type: 'image/png' });
    await ada.say(text);
    await expect.poll(() => ada.messages('final')).toContain(text);
  }
  await page.locator('input[type=file]').setInputFiles({
    ...{ name: 'Packing list.pdf', mimeType: 'application/pdf' },
    buffer: Buffer.from('%PDF-1.7 tent'),
  });
  await ada.say('All that we need');
  await expect.poll(() => ada.messages('final')).toContain('All that we need');

  const buffer = Buffer.from(BLINKING, 'base64');
  await page.locator('input[type=file]').setInputFiles({
    ...{ name: 'Light.gif', mimeType: 'image/gif', buffer },
  });
  await ada.composer.press('Enter');
  const light = ada.conversation.getByRole('img', {
    name: t.files.named(t.files.media.picture, 'Light.gif'),
  });
  const isMoving = async (): Promise<boolean> =>
    (await light.getAttribute('src'))?.endsWith('?moving') === true;
  await expect.poll(isMoving).toBe(false);
  // The rows move when the file's card leaves the composer.
  await page.getByRole('list', { name: t.files.toSend }).waitFor({ state: 'detached' });
  await light.hover();
  await expect.poll(isMoving).toBe(true);
  await ada.composer.hover();
  await expect.poll(isMoving).toBe(false);
  await ada.saveScreenshots('gif');

  await keyboard.press('Control+g');
  const gallery = page.getByRole('dialog', { name: t.gallery.title });
  const tiles = gallery.getByRole('button', { name: PASTED });
  await expect.poll(() => tiles.count()).toBe(2);
  await ada.saveScreenshots('gallery');
  await tiles.first().click();
  const viewer = page.getByRole('dialog', { name: 'Ada' });
  await viewer.getByText('The lake').waitFor();
  await keyboard.press('ArrowLeft');
  await viewer.getByText('Our sunset').waitFor();
  await keyboard.press('Escape');
  await viewer.waitFor({ state: 'detached' });
  await gallery.getByRole('tab', { name: t.gallery.files }).click();
  await gallery.getByRole('group', { name: fileNamed('Packing list.pdf') }).waitFor();
  await ada.saveScreenshots('gallery-files');
  await gallery.getByRole('button', { name: /^Ada · / }).click();
  await gallery.waitFor({ state: 'detached' });

  await keyboard.press('Control+f');
  await keyboard.type(t.search.hints.picture.query);
  await expect.poll(() => page.getByRole('option').count()).toBe(3);
  expect(ada.complaints).toEqual([]);
});

test('a sent file can be copied, opened and forwarded, and its copies are deleted with it', async () => {
  const { page } = ada;
  await ada.enterNewGroup('Family');
  await ada.enterNewGroup('Friends');
  await pastePicture(ada, { type: 'image/png' });
  await ada.say('Our sunset');
  await expect.poll(() => ada.messages('final')).toEqual(['Our sunset']);
  const choose = async (item: string): Promise<void> => {
    await ada.conversation.getByText('Our sunset').click({ button: 'right' });
    await page.getByRole('menuitem', { name: item }).click();
  };

  await choose(t.files.copyPicture);
  await expect.poll(() => copied(ada)).toEqual({ width: 1200, height: 800, isWarm: true });

  await ada.electron.evaluate(({ shell }) => {
    shell.openPath = async (path) => {
      Object.assign(globalThis, { opened: path });
      return '';
    };
  });
  await choose(t.common.more);
  await page.getByRole('menuitem', { name: t.files.openIt }).click();
  const opened = (): Promise<string> =>
    ada.electron.evaluate(() => (globalThis as { opened?: string }).opened ?? '');
  await expect.poll(opened).toMatch(like(t.files.pasted(ANY)));
  const path = await opened();
  expect(statSync(path).mode & 0o222).toBe(0);

  await choose(t.message.forward);
  await page.getByRole('option', { name: 'Family' }).click();
  await page.getByRole('heading', { name: 'Family' }).waitFor();
  await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800']);

  await ada.group('Friends').click();
  // Both groups have this message.
  await page.getByRole('heading', { name: 'Friends' }).waitFor();
  await choose(t.message.delete);
  await page.getByRole('button', { name: t.deletion.delete }).click();
  await expect.poll(() => readFileOrNull(path)).toBe(null);
  expect(ada.complaints).toEqual([]);
});

/** The picture on the clipboard; null if there is none. Electron 45 has another clipboard than the older ones. */
function copied({ electron }: AppDriver): Promise<unknown> {
  return electron.evaluate(async ({ clipboard, nativeImage }) => {
    const described = (image: Electron.NativeImage) => {
      const [blue = 0, , red = 0] = image.toBitmap();
      return { ...image.getSize(), isWarm: red > blue };
    };
    if ('readImage' in clipboard) {
      return described((clipboard as { readImage: () => Electron.NativeImage }).readImage());
    }
    const [item] = await clipboard.read();
    const png = await item?.getType('image/png');
    if (png === undefined) return null;
    return described(nativeImage.createFromBuffer(Buffer.from(await png.arrayBuffer())));
  });
}

test('the composer warns of a file that cannot be sent unchanged', async () => {
  const { page } = ada;
  await ada.enterNewGroup('Odd files');
  const cards = page.getByRole('list', { name: t.files.toSend });
  const choose = (files: Parameters<Locator['setInputFiles']>[0]): Promise<void> =>
    page.locator('input[type=file]').setInputFiles(files);

  // Copied spreadsheet cells also put a picture on the clipboard.
  await pastePicture(ada, { type: 'image/png', words: 'tent\t1' });
  const huge = Buffer.from('GIF89a\x30\x75\x30\x75\0\0\0,\0\0\0\0\x30\x75\x30\x75\0\x02', 'latin1');
  await choose([
    { name: 'Nothing.txt', mimeType: 'text/plain', buffer: Buffer.alloc(0) },
    { name: 'IMG_1.heic', mimeType: 'image/heic', buffer: Buffer.from('\0\0\0\x18ftypheic') },
    { name: 'Wall.gif', mimeType: 'image/gif', buffer: huge },
  ]);
  expect(await cards.getByRole('listitem').count()).toBe(3);
  await cards.getByText(t.files.size(0)).waitFor();
  await page.getByText(t.files.keepsPlace('IMG_1.heic', 0)).waitFor();
  await ada.say('All of it');
  for (const name of ['Nothing.txt', 'IMG_1.heic', 'Wall.gif']) {
    await ada.conversation.getByRole('group', { name: fileNamed(name) }).waitFor();
  }

  const path = join(launcher.folder, 'Diary.txt');
  writeFileSync(path, 'Monday');
  await choose(path);
  await cards.getByText('Diary').waitFor();
  writeFileSync(path, 'Monday, Tuesday');
  await ada.composer.press('Enter');
  await cards.getByText(t.files.isLost).waitFor();
  await ada.saveScreenshots('changed-file');
  await page.getByRole('button', { name: t.files.takeOff('Diary.txt') }).click();

  const many = Array.from({ length: 500 }, (_, n) => {
    return { name: `${n}.txt`, mimeType: 'text/plain', buffer: Buffer.from(`${n}`) };
  });
  await choose(many);
  const question = page.getByRole('dialog', { name: t.files.many.title(500) });
  await question.waitFor();
  await ada.saveScreenshots('many-files');
  await question.getByRole('button', { name: t.files.many.add }).click();
  await cards.getByText(t.files.many.count(500)).waitFor();
  expect(await cards.getByRole('listitem').count()).toBe(1);
  await ada.saveScreenshots('many-files-card');
  expect(ada.complaints).toEqual([]);
});
