/** Photos and other files in two windows, which all tests have: sent from one, seen and saved in the other. */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { type App, PATIENCE_MS, pressAt } from './electron-app.ts';
import { desk } from './shared-desk.ts';
import { meet } from './two-people.ts';

const patient = { timeout: PATIENCE_MS };

let ada: App;
let ben: App;

beforeAll(async () => {
  [ada, ben] = await Promise.all([desk.open(), desk.open()]);
  await meet(ada, ben);
});

/** A picture that the page draws, 1200 pixels wide and 800 high; `told` is what a camera puts behind its first bytes. */
interface Drawn {
  readonly type: 'image/jpeg' | 'image/png';
  readonly told?: readonly number[];
  /** Text on the clipboard beside it. */
  readonly words?: string;
}

/** Pastes it; answers its bytes. */
async function pastePicture(
  { page }: App,
  { told = [], type, words = '' }: Drawn,
): Promise<Uint8Array> {
  const field = page.getByRole('textbox', { name: 'Message' });
  const bytes = await field.evaluate(
    async (element, drawn) => {
      const canvas = new OffscreenCanvas(1200, 800);
      const context = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
      const sky = context.createLinearGradient(0, 0, 0, 800);
      sky.addColorStop(0, '#f7c873');
      sky.addColorStop(0.6, '#d9715a');
      sky.addColorStop(1, '#2b4a66');
      context.fillStyle = sky;
      context.fillRect(0, 0, 1200, 800);
      const blob = await canvas.convertToBlob({ type: drawn.type });
      const parts = [blob.slice(0, 2), new Uint8Array(drawn.told), blob.slice(2)];
      const file = new File(parts, 'image.png', { type: drawn.type });
      const clipboard = new DataTransfer();
      clipboard.items.add(file);
      if (drawn.words !== '') clipboard.setData('text/plain', drawn.words);
      const paste = { clipboardData: clipboard, bubbles: true, cancelable: true };
      element.dispatchEvent(new ClipboardEvent('paste', paste));
      return [...new Uint8Array(await file.arrayBuffer())];
    },
    { type, told, words },
  );
  return Uint8Array.from(bytes);
}

/** The pictures in a conversation, from top to bottom, by their sides in pixels. */
function pictures({ conversation }: App): Promise<readonly string[]> {
  const shown = conversation.getByRole('img', { name: /^Photo: Picture .+\.png$/ });
  return shown.evaluateAll((images) =>
    images.map((image) => {
      const { naturalHeight, naturalWidth } = image as HTMLImageElement;
      return `${naturalWidth} × ${naturalHeight}`;
    }),
  );
}

/** Where a phone writes how it was held (upside is on the right), and where it was. */
const PLACE = 'GPS 46.5 N';
const TOLD = [
  ...[0xff, 0xe1, 0, 46, ...Buffer.from('Exif\0\0MM\0*\0\0\0\x08', 'latin1')],
  ...[0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0, 0, 0, 0, 0, ...Buffer.from(PLACE)],
  ...[0, 0],
];

test('Ada pastes a picture; Ben sees it, takes it off his computer, gets it again and saves it', async () => {
  const sent = await pastePicture(ada, { type: 'image/png' });
  await ada.page.getByRole('list', { name: 'Files to send' }).getByRole('img').waitFor();
  await ada.photograph('file-card');
  await ada.say('Our sunset');
  for (const app of [ada, ben]) {
    await expect.poll(() => pictures(app), patient).toEqual(['1200 × 800']);
    await expect.poll(() => app.messages('final'), patient).toEqual(['Our sunset']);
  }

  const takeOff = async ({ page }: App): Promise<void> => {
    await pressAt(page.getByRole('article').first(), 'More actions');
    await page.getByRole('menuitem', { name: 'Remove from this computer' }).click();
  };
  await takeOff(ben);
  const fetching = ben.conversation.getByRole('button', { name: /^Get it/ });
  await fetching.waitFor();
  await ben.photograph('taken-off');
  await ben.page.getByRole('button', { name: 'Settings' }).click();
  await ben.page.getByText('They take 0 bytes now.').waitFor();
  await ben.choose('Space for them', '50 GB');
  await ben.page.getByText('They take 0 bytes now.').scrollIntoViewIfNeeded();
  await ben.photograph('room-for-files');
  await ben.page.keyboard.press('Escape');

  // Now hers is the last copy.
  await takeOff(ada);
  const question = ada.page.getByRole('dialog', { name: 'Remove the last copy?' });
  await question.waitFor();
  await ada.photograph('last-copy');
  await question.getByRole('button', { name: 'Keep it' }).click();
  await fetching.click();
  await expect.poll(() => pictures(ben), patient).toEqual(['1200 × 800']);

  // The phone was held upright. Both stand beside each other, as the second has no words.
  await pastePicture(ada, { type: 'image/jpeg', told: TOLD });
  await ada.page.getByRole('textbox', { name: 'Message' }).press('Enter');
  await expect.poll(() => pictures(ben), patient).toEqual(['1200 × 800', '800 × 1200']);
  await ben.photograph('pictures');

  const path = join(desk.folder, 'saved');
  await ben.electron.evaluate(({ dialog }, folder) => {
    let saved = 0;
    dialog.showSaveDialog = async () => {
      saved += 1;
      return { canceled: false, filePath: `${folder}-${saved}` };
    };
  }, path);
  await ben.conversation
    .getByRole('button', { name: /^Photo/ })
    .last()
    .click();
  const viewer = ben.page.getByRole('dialog', { name: 'Ada' });
  await viewer.getByRole('button', { name: 'Save' }).click();
  await expect.poll(() => read(`${path}-1`)?.length ?? 0, patient).toBeGreaterThan(1_000);
  expect(Buffer.from(read(`${path}-1`) ?? []).includes(PLACE)).toBe(false);
  await ben.photograph('viewer');
  await ben.page.keyboard.press('ArrowLeft');
  await viewer.getByText('Our sunset').waitFor();
  await viewer.getByRole('button', { name: 'Save' }).click();
  await expect.poll(() => read(`${path}-2`), patient).toEqual(sent);
  await ben.page.keyboard.press('Escape');
  await viewer.waitFor({ state: 'detached' });
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});

test('other files have a line with their name, and are fetched when somebody who has them is here', async () => {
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
  await ada.photograph('several-cards');
  await ada.say('All that we need');
  const film = ben.conversation.getByRole('group', { name: 'File: Film.mov' });
  await film.getByRole('button', { name: 'Get it (11.5 MB)' }).waitFor();
  await ben.photograph('files');
  await ada.kill();
  await film.getByRole('button', { name: 'Get it (11.5 MB)' }).click();
  await film.getByText('Nobody who is here has it.').waitFor();
  await ben.photograph('nobody-has-it');
  ada = await desk.open({ data: ada.data });
  await ada.untilOpen();
  await film.getByRole('button', { name: 'Save' }).waitFor();
  await ben.page.setViewportSize({ width: 480, height: 800 });
  await ben.photograph('files-narrow');
  expect(ben.complaints).toEqual([]);
});

/** One pixel, now red and now blue. */
const BLINKING =
  'R0lGODlhAQABAIAAAP8AAAAA/yH/C05FVFNDQVBFMi4wAwEAAAAh+QQACgAAACwAAAAAAQABAAACAkQBACH5BAAKAAAALAAAAAABAAEAAAICTAEAOw==';

test('everything that was sent stands in the gallery, and is found by its kind', async () => {
  await ada.enterNewGroup('Gallery');
  const { page } = ada;
  const { keyboard } = page;
  for (const text of ['Our sunset', 'The lake']) {
    await pastePicture(ada, { type: 'image/png' });
    await ada.say(text);
    await expect.poll(() => ada.messages('final'), patient).toContain(text);
  }
  await page.locator('input[type=file]').setInputFiles({
    ...{ name: 'Packing list.pdf', mimeType: 'application/pdf' },
    buffer: Buffer.from('%PDF-1.7 tent'),
  });
  await ada.say('All that we need');
  await expect.poll(() => ada.messages('final'), patient).toContain('All that we need');

  const buffer = Buffer.from(BLINKING, 'base64');
  await page.locator('input[type=file]').setInputFiles({
    ...{ name: 'Light.gif', mimeType: 'image/gif', buffer },
  });
  await page.getByRole('textbox', { name: 'Message' }).press('Enter');
  const light = ada.conversation.getByRole('img', { name: 'Photo: Light.gif' });
  const isMoving = async (): Promise<boolean> =>
    (await light.getAttribute('src'))?.endsWith('?moving') === true;
  await expect.poll(isMoving, patient).toBe(false);
  await light.hover();
  await expect.poll(isMoving, patient).toBe(true);
  await page.getByRole('textbox', { name: 'Message' }).hover();
  await expect.poll(isMoving, patient).toBe(false);
  await ada.photograph('gif');

  await keyboard.press('Control+g');
  const gallery = page.getByRole('dialog', { name: 'Photos and files' });
  const tiles = gallery.getByRole('button', { name: /^Photo: Picture/ });
  await expect.poll(() => tiles.count(), patient).toBe(2);
  await ada.photograph('gallery');
  await tiles.first().click();
  const viewer = page.getByRole('dialog', { name: 'Ada' });
  await viewer.getByText('The lake').waitFor();
  await keyboard.press('ArrowLeft');
  await viewer.getByText('Our sunset').waitFor();
  await keyboard.press('Escape');
  await viewer.waitFor({ state: 'detached' });
  await gallery.getByRole('tab', { name: 'Files' }).click();
  await gallery.getByRole('group', { name: 'File: Packing list.pdf' }).waitFor();
  await ada.photograph('gallery-files');
  await gallery.getByRole('button', { name: /^Ada · / }).click();
  await gallery.waitFor({ state: 'detached' });

  await keyboard.press('Control+f');
  await keyboard.type('has:picture');
  await expect.poll(() => page.getByRole('option').count(), patient).toBe(3);
  expect(ada.complaints).toEqual([]);
});

test('what was sent is copied, opened and forwarded, and its copies go with it', async () => {
  const { page } = ada;
  await ada.enterNewGroup('Family');
  await ada.enterNewGroup('Friends');
  await pastePicture(ada, { type: 'image/png' });
  await ada.say('Our sunset');
  await expect.poll(() => ada.messages('final'), patient).toEqual(['Our sunset']);
  const choose = async (item: string): Promise<void> => {
    await ada.conversation.getByText('Our sunset').click({ button: 'right' });
    await page.getByRole('menuitem', { name: item }).click();
  };

  await choose('Copy picture');
  await expect.poll(() => copied(ada), patient).toEqual({ width: 1200, height: 800, isWarm: true });

  await ada.electron.evaluate(({ shell }) => {
    shell.openPath = async (path) => {
      Object.assign(globalThis, { opened: path });
      return '';
    };
  });
  await choose('Open in another program');
  const opened = (): Promise<string> =>
    ada.electron.evaluate(() => (globalThis as { opened?: string }).opened ?? '');
  await expect.poll(opened, patient).toMatch(/Picture [^/\\]+\.png$/);
  const path = await opened();
  expect(statSync(path).mode & 0o222).toBe(0);

  await choose('Forward…');
  await page.getByRole('option', { name: 'Family' }).click();
  await page.getByRole('heading', { name: 'Family' }).waitFor();
  await expect.poll(() => pictures(ada), patient).toEqual(['1200 × 800']);

  await ada.group('Friends').click();
  await choose('Delete…');
  await page.getByRole('button', { name: 'Delete' }).click();
  await expect.poll(() => read(path), patient).toBe(null);
  expect(ada.complaints).toEqual([]);
});

/** The picture on the clipboard; null if there is none. Electron 45 has another clipboard than the older ones. */
function copied({ electron }: App): Promise<unknown> {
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

test('what can’t be sent as it is, is told before it is sent', async () => {
  const { page } = ada;
  await ada.enterNewGroup('Odd files');
  const cards = page.getByRole('list', { name: 'Files to send' });
  const choose = (files: Parameters<Locator['setInputFiles']>[0]): Promise<void> =>
    page.locator('input[type=file]').setInputFiles(files);

  // Cells of a table come with a picture of them.
  await pastePicture(ada, { type: 'image/png', words: 'tent\t1' });
  const huge = Buffer.from('GIF89a\x30\x75\x30\x75\0\0\0,\0\0\0\0\x30\x75\x30\x75\0\x02', 'latin1');
  await choose([
    { name: 'Nothing.txt', mimeType: 'text/plain', buffer: Buffer.alloc(0) },
    { name: 'IMG_1.heic', mimeType: 'image/heic', buffer: Buffer.from('\0\0\0\x18ftypheic') },
    { name: 'Wall.gif', mimeType: 'image/gif', buffer: huge },
  ]);
  expect(await cards.getByRole('listitem').count()).toBe(3);
  await cards.getByText('Empty').waitFor();
  await page.getByText('may tell where and when').waitFor();
  await ada.say('All of it');
  for (const name of ['Nothing.txt', 'IMG_1.heic', 'Wall.gif']) {
    await ada.conversation.getByRole('group', { name: `File: ${name}` }).waitFor();
  }

  const path = join(desk.folder, 'Diary.txt');
  writeFileSync(path, 'Monday');
  await choose(path);
  await cards.getByText('Diary').waitFor();
  writeFileSync(path, 'Monday, Tuesday');
  await page.getByRole('textbox', { name: 'Message' }).press('Enter');
  await cards.getByText('Add it again').waitFor();
  await ada.photograph('changed-file');
  await page.getByRole('button', { name: 'Do not send Diary.txt' }).click();

  const many = Array.from({ length: 500 }, (_, n) => {
    return { name: `${n}.txt`, mimeType: 'text/plain', buffer: Buffer.from(`${n}`) };
  });
  await choose(many);
  const question = page.getByRole('dialog', { name: 'Add 500 files?' });
  await question.waitFor();
  await ada.photograph('many-files');
  await question.getByRole('button', { name: 'Add them' }).click();
  await cards.getByText('500 files').waitFor();
  expect(await cards.getByRole('listitem').count()).toBe(1);
  await ada.photograph('many-files-card');
  expect(ada.complaints).toEqual([]);
});

/** Null while there is no file. */
function read(path: string): Uint8Array | null {
  try {
    return Uint8Array.from(readFileSync(path));
  } catch {
    return null;
  }
}
