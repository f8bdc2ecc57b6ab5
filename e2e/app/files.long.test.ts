/**
 * Photos, videos and other files in one window: sent, shown, downloaded, saved and forwarded. testdata/make.sh has made the samples, as
 * phones and browsers make them.
 */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { latin1Bytes } from '../../shared/files/bytes.ts';
import { segment, tiff } from '../../shared/files/testing/samples.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { AppDriver } from './electron-app.ts';
import { PASTED, pastePicture, pictureSizes, readFileOrNull } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';
import { enterBensGroup, fileAt, startMember } from './window-peers.ts';
import { answerFileDialogs } from './window-steps.ts';

let ada: AppDriver;

beforeAll(async () => {
  ada = await launcher.open();
});

afterEach(() => expect(ada.complaints.splice(0)).toEqual([]));

const sample = (name: string): Buffer => readFileSync(new URL(`testdata/${name}`, import.meta.url));
const cards = (): Locator => ada.page.getByRole('list', { name: t.files.toSend });
const item = (name: string): Locator => ada.page.getByRole('menuitem', { name, exact: true });
const fileRow = (name: string, within = ada.conversation): Locator =>
  within.getByRole('group', { name: t.files.named(t.files.media.file, name) });
const photo = (name: string, within = ada.conversation): Locator =>
  within.getByRole('img', { name: t.files.named(t.files.media.picture, name) });

async function chooseFor(target: Locator, ...names: readonly string[]): Promise<void> {
  await target.click({ button: 'right', position: { x: 8, y: 8 } });
  for (const name of names) await item(name).click();
}

function attach(files: Readonly<Record<string, Buffer>>): Promise<void> {
  const chosen = Object.entries(files).map(([name, buffer]) => ({ name, mimeType: '', buffer }));
  return ada.page.locator('input[type=file]').setInputFiles(chosen);
}

async function send(name: string, buffer = sample(name)): Promise<void> {
  await attach({ [name]: buffer });
  await cards().waitFor();
  // A text keeps photos from joining into an album.
  await ada.say('Look');
  await cards().waitFor({ state: 'detached' });
}

/** Clicks Save in `within`, and returns the saved bytes. */
async function saved(within: Locator, name: string): Promise<Buffer> {
  const path = join(launcher.folder, name);
  await answerFileDialogs(ada, path);
  await within.getByRole('button', { name: t.files.save }).click();
  await expect.poll(() => readFileOrNull(path)?.length).toBeTruthy();
  return readFileSync(path);
}

/** Camera metadata with an orientation (top is on the right) and a location. */
const PLACE = 'GPS 46.5 N';
const TOLD = [
  ...[0xff, 0xe1, 0, 46, ...Buffer.from('Exif\0\0MM\0*\0\0\0\x08', 'latin1')],
  ...[0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0, 0, 0, 0, 0, ...Buffer.from(PLACE)],
  ...[0, 0],
];

test('a pasted picture reaches Ben without its location, and can be removed, downloaded again and saved', async () => {
  const { peer: ben } = await enterBensGroup(ada, 'Sunsets');
  const { conversation, page } = ada;
  const sent = Buffer.from(await pastePicture(ada, { type: 'image/png' }));
  await cards().getByRole('img').waitFor();
  await ada.say('Our sunset');
  const { bytes, id } = await fileAt(ben, { text: 'Our sunset' });
  expect(bytes).toEqual(sent);
  await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800']);

  const caption = conversation.getByText('Our sunset');
  await chooseFor(caption, t.common.more, t.files.free);
  const fetching = conversation.getByRole('button', { name: t.files.fetch(sent.length) });
  await fetching.waitFor();
  await ada.openSettings('chats');
  await page.getByText(t.settings.files.taken(0)).waitFor();
  await ada.choose(t.settings.files.room, t.files.size(50e9));
  await page.keyboard.press('Escape');
  await fetching.click();
  await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800']);

  await ben.files.evict(id, true);
  await chooseFor(caption, t.common.more, t.files.free);
  const question = page.getByRole('dialog', { name: t.files.last.title });
  await question.getByRole('button', { name: t.files.last.keep }).click();

  // The photo is in portrait orientation. Both pictures form an album, as the second has no caption.
  await pastePicture(ada, { type: 'image/jpeg', told: TOLD });
  await ada.composer.press('Enter');
  await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800', '800 × 1200']);
  const stripped = (await fileAt(ben, { text: '' })).bytes;
  expect([stripped.length > 1_000, stripped.includes(PLACE)]).toEqual([true, false]);
  await ada.saveScreenshots('pictures');

  await conversation.getByRole('button', { name: PASTED }).last().click();
  const viewer = page.getByRole('dialog', { name: 'Ada' });
  expect(await saved(viewer, 'portrait')).toEqual(stripped);
  await page.keyboard.press('ArrowLeft');
  await viewer.getByText('Our sunset').waitFor();
  expect(await saved(viewer, 'sunset')).toEqual(sent);
  await page.keyboard.press('Escape');
  await viewer.waitFor({ state: 'detached' });
});

test('a member’s files download unasked, and a removed one once a peer with a copy is online', async () => {
  const { data, peer: ben } = await enterBensGroup(ada, 'Films');
  const size = 11 * 2 ** 20;
  const picture = { name: 'Lake.avif', media: 'picture', width: 96, height: 64 } as const;
  await sendFile(ben, sample('corner.avif'), picture);
  await sendFile(ben, Buffer.alloc(size, 7), { name: 'Film.mov' });
  const film = fileRow('Film.mov');
  await film.getByRole('button', { name: t.files.save }).waitFor();
  await expect.poll(() => lookOf(photo('Lake.avif'))).toBe('96 × 64 R...');
  await chooseFor(film, t.common.more, t.files.free);
  const fetching = film.getByRole('button', { name: t.files.fetch(size) });
  await fetching.waitFor();
  await ben.close();
  await fetching.click();
  await film.getByText(t.delivery.download.later).waitFor();
  await startMember(2, { data });
  await film.getByRole('button', { name: t.files.save }).waitFor();
});

/** A one-pixel animation that alternates red and blue. */
const BLINKING =
  'R0lGODlhAQABAIAAAP8AAAAA/yH/C05FVFNDQVBFMi4wAwEAAAAh+QQACgAAACwAAAAAAQABAAACAkQBACH5BAAKAAAALAAAAAABAAEAAAICTAEAOw==';

test('a GIF moves under the pointer, and the gallery lists every sent file by kind', async () => {
  await ada.enterNewGroup('Gallery');
  const { page } = ada;
  const { keyboard } = page;
  for (const [text, type] of [
    ['The lake', 'image/jpeg'],
    ['Our sunset', 'image/png'],
  ] as const) {
    await pastePicture(ada, { type });
    await ada.say(text);
    await expect.poll(() => ada.messages('final')).toContain(text);
  }
  await send('Packing list.pdf', Buffer.from('%PDF-1.7 tent'));
  await send('Light.gif', Buffer.from(BLINKING, 'base64'));
  const light = photo('Light.gif');
  const isMoving = async (): Promise<boolean> =>
    (await light.getAttribute('src'))?.endsWith('?moving') === true;
  await expect.poll(isMoving).toBe(false);
  await light.hover();
  await expect.poll(isMoving).toBe(true);
  await ada.composer.hover();
  await expect.poll(isMoving).toBe(false);

  await keyboard.press('Control+g');
  const gallery = page.getByRole('dialog', { name: t.gallery.title });
  const tiles = gallery.getByRole('button', { name: PASTED });
  await expect.poll(() => tiles.count()).toBe(2);
  await ada.saveScreenshots('gallery');
  await tiles.first().click();
  const viewer = page.getByRole('dialog', { name: 'Ada' });
  await viewer.getByText('Our sunset').waitFor();
  await keyboard.press('ArrowLeft');
  await viewer.getByText('The lake').waitFor();
  await keyboard.press('Escape');
  await viewer.waitFor({ state: 'detached' });
  await gallery.getByRole('tab', { name: t.gallery.files }).click();
  await fileRow('Packing list.pdf', gallery).waitFor();
  await gallery.getByRole('button', { name: /^Ada · / }).click();
  await gallery.waitFor({ state: 'detached' });

  await keyboard.press('Control+f');
  await keyboard.type(t.search.hints.picture.query);
  await expect.poll(() => page.getByRole('option').count()).toBe(3);
  await keyboard.press('Escape');
});

test('a photo’s menu is grouped, and copies, opens and forwards it; its copies are deleted with it', async () => {
  const { page } = ada;
  const caption = ada.conversation.getByText('Our sunset');
  await chooseFor(caption);
  await item(t.files.copyPicture).waitFor();
  expect(await page.getByRole('menu').getByRole('group').count()).toBe(4);
  expect(await item(t.files.free).count()).toBe(0);
  await item(t.files.copyPicture).click();
  await expect.poll(() => copied(ada)).toEqual({ width: 1200, height: 800, isWarm: true });

  const opened = await ada.electron.evaluateHandle(({ shell }) => {
    const paths: string[] = [];
    shell.openPath = async (path) => {
      paths.push(path);
      return '';
    };
    return paths;
  });
  await chooseFor(caption);
  await item(t.common.more).press('ArrowRight');
  await item(t.files.openIt).click();
  await expect
    .poll(() => opened.jsonValue())
    .toEqual([expect.stringMatching(like(t.files.pasted(ANY)))]);
  const [path = ''] = await opened.jsonValue();
  expect(statSync(path).mode & 0o222).toBe(0);

  await ada.enterNewGroup('Family');
  await ada.group('Gallery').click();
  await chooseFor(caption, t.message.forward);
  await page.getByRole('option', { name: 'Family' }).click();
  await page.getByRole('heading', { name: 'Family' }).waitFor();
  await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800']);

  await ada.group('Gallery').click();
  // Both groups have this message.
  await page.getByRole('heading', { name: 'Gallery' }).waitFor();
  await chooseFor(caption, t.message.delete);
  await page.getByRole('button', { name: t.deletion.delete }).click();
  await expect.poll(() => readFileOrNull(path)).toBe(null);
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

test('saving a photo of an album moves none of its pictures', async () => {
  for (let n = 0; n < 2; n += 1) await pastePicture(ada, { type: 'image/png' });
  await expect.poll(() => cards().getByRole('img').count()).toBe(2);
  await ada.say('Two evenings');
  const tiles = ada.conversation.locator('[data-tile="true"][data-state="final"] .picture');
  await expect.poll(() => tiles.count()).toBe(2);
  await chooseFor(tiles.last(), t.bookmarks.add);
  await ada.conversation.getByText(t.bookmarks.mark, { exact: true }).waitFor();
  const tops = () => tiles.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
  expect(new Set(await tops()).size).toBe(1);
});

test('the composer warns of a file that cannot be sent unchanged, and of many files', async () => {
  const { page } = ada;
  expect(page.workers(), 'the HEIC decoder starts on demand').toEqual([]);
  // Copied spreadsheet cells also put a picture on the clipboard.
  await pastePicture(ada, { type: 'image/png', words: 'tent\t1' });
  const huge = Buffer.from('GIF89a\x30\x75\x30\x75\0\0\0,\0\0\0\0\x30\x75\x30\x75\0\x02', 'latin1');
  const files = {
    'Nothing.txt': Buffer.alloc(0),
    'IMG_1.heic': Buffer.from('\0\0\0\x18ftypheic'),
    'Wall.gif': huge,
  };
  await attach(files);
  expect(await cards().getByRole('listitem').count()).toBe(3);
  await cards().getByText(t.files.size(0)).waitFor();
  await page.getByText(t.files.keepsPlace('IMG_1.heic', 0)).waitFor();
  await ada.say('All of it');
  for (const name of Object.keys(files)) await fileRow(name).waitFor();
  await attach({ 'scan.jpg': Buffer.from(tiff(50706), 'latin1') });
  await page.getByText(t.files.keepsPlace('scan.jpg', 0)).waitFor();
  await ada.composer.press('Enter');
  await fileRow('scan.jpg').waitFor();

  const path = join(launcher.folder, 'Diary.txt');
  writeFileSync(path, 'Monday');
  await page.locator('input[type=file]').setInputFiles(path);
  await cards().getByText('Diary').waitFor();
  writeFileSync(path, 'Monday, Tuesday');
  await ada.composer.press('Enter');
  await cards().getByText(t.files.isLost).waitFor();
  await page.getByRole('button', { name: t.files.takeOff('Diary.txt') }).click();

  await attach(
    Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`${n}.txt`, Buffer.of(n)])),
  );
  const question = page.getByRole('dialog', { name: t.files.many.title(30) });
  await question.getByRole('button', { name: t.files.many.add }).click();
  await cards().getByText(t.files.many.count(30)).waitFor();
  expect(await cards().getByRole('listitem').count()).toBe(1);
});

type Colour = readonly [red: number, green: number, blue: number];

/** Screen colours at these points of an element, given as fractions of its width and height. */
async function coloursOf(shown: Locator, ...points: [number, number][]): Promise<Colour[]> {
  const shot = (await shown.screenshot()).toString('base64');
  return ada.electron.evaluate(
    ({ nativeImage }, [bytes, shares]) => {
      const image = nativeImage.createFromBuffer(Buffer.from(bytes, 'base64'));
      const [{ height, width }, bgra] = [image.getSize(), image.toBitmap()];
      return shares.map(([x, y]) => {
        const at = 4 * (Math.floor(y * height) * width + Math.floor(x * width));
        return [bgra[at + 2] ?? 0, bgra[at + 1] ?? 0, bgra[at] ?? 0] as const;
      });
    },
    [shot, points] as const,
  );
}

/** The picture's dimensions, and which of its four corners are red, row by row. A new picture fades in. */
async function lookOf(shown: Locator): Promise<string> {
  const sides = await shown.evaluate(async (image: HTMLImageElement) => {
    await image.decode();
    return `${image.naturalWidth} × ${image.naturalHeight}`;
  });
  const corners = await coloursOf(shown, [0.2, 0.2], [0.8, 0.2], [0.2, 0.8], [0.8, 0.8]);
  return `${sides} ${corners.map(([red, , blue]) => (red > blue + 100 ? 'R' : '.')).join('')}`;
}

describe('formats', () => {
  beforeAll(() => ada.enterNewGroup('Formats'));

  test('a HEIC photo is sent as a JPEG without metadata, whatever its file name', async () => {
    const heic = sample('corner.heic');
    expect(heic.includes('SERIAL7')).toBe(true);
    for (const [name, sentAs] of [
      ['IMG_1.HEIC', 'IMG_1.jpg'],
      ['IMG_2.JPG', 'IMG_2.JPG'],
    ] as const) {
      await send(name, heic);
      await expect.poll(() => lookOf(photo(sentAs))).toBe('96 × 64 R...');
    }
    await photo('IMG_1.jpg').click();
    const jpeg = await saved(ada.page.getByRole('dialog'), 'converted');
    await ada.page.keyboard.press('Escape');
    expect([jpeg.readUInt16BE(0), jpeg.includes('SERIAL7')]).toEqual([0xffd8, false]);
    await expect.poll(() => ada.page.workers()).toEqual([]);
  });

  test('a video without a decoder stays a video that can be saved', async () => {
    await send('hevc.mov');
    const name = t.files.named(t.files.media.video, 'hevc.mov');
    // Some computers decode HEVC in hardware.
    const hasDecoder = await ada.page.evaluate(
      () =>
        document.createElement('video').canPlayType('video/mp4; codecs="hvc1.1.6.L93.B0"') !== '',
    );
    const shown = ada.conversation.getByRole(hasDecoder ? 'figure' : 'group', { name });
    await shown.getByText(hasDecoder ? '0:02' : t.files.notPlayed).waitFor();
    if (!hasDecoder) expect(await saved(shown, 'video')).toHaveLength(sample('hevc.mov').length);
  });

  test.each([
    ['corner.avif', '96 × 64 R...'],
    ['corner.bmp', '6 × 4 R...'],
    ['turned.webp', '64 × 96 .R..'],
  ])('%s is shown as a picture', async (name, look) => {
    await send(name);
    await expect.poll(() => lookOf(photo(name))).toBe(look);
  });

  test('a truncated JPEG with a large colour profile is shown', async () => {
    const jpeg = readFileSync(join(launcher.folder, 'converted'));
    const profile = latin1Bytes(segment(0xe2, 'ICC_PROFILE\0'.padEnd(65_000, '\0')).repeat(9));
    await send('flyer.jpg', Buffer.concat([jpeg.subarray(0, 2), profile, jpeg.subarray(2, -2)]));
    await expect.poll(() => lookOf(photo('flyer.jpg'))).toBe('96 × 64 R...');
  });

  test('an animated PNG animates under any file name', async () => {
    await send('sticker.jpg', sample('moving.png'));
    await photo('sticker.jpg').click();
    const large = photo('sticker.jpg', ada.page.getByRole('dialog'));
    await expect.poll(() => large.getAttribute('src')).toMatch(/moving$/);
    await large.evaluate((image: HTMLImageElement) => image.decode());
    const seen = new Set<string>();
    const look = async () => seen.add(String(await coloursOf(large, [0.5, 0.5]))).size;
    await expect.poll(look).toBe(2);
    await ada.page.keyboard.press('Escape');
  });

  test('black on a transparent background is visible in the dark theme and in the viewer', async () => {
    await ada.page.emulateMedia({ colorScheme: 'dark' });
    await send('ink.png');
    const contrastOf = async (shown: Locator): Promise<number> => {
      const [ink = 0, ground = 0] = (await coloursOf(shown, [0.5, 0.5], [0.2, 0.5])).map(
        ([, green]) => ((green / 255 + 0.055) / 1.055) ** 2.4 + 0.05,
      );
      return ground / ink;
    };
    await expect.poll(() => contrastOf(photo('ink.png'))).toBeGreaterThan(4.5);
    await photo('ink.png').click();
    const large = photo('ink.png', ada.page.getByRole('dialog'));
    await expect.poll(() => contrastOf(large)).toBeGreaterThan(4.5);
    await ada.page.keyboard.press('Escape');
  });

  test.each([
    ['endless-sound.webm', 'group', t.files.media.sound],
    ['endless-video.webm', 'figure', t.files.media.video],
  ] as const)('%s shows its length although its header has none', async (name, role, media) => {
    await send(name);
    const shown = ada.conversation.getByRole(role, { name: t.files.named(media, name) });
    await expect.poll(() => shown.innerText()).toMatch(/0:03$/);
  });
});

test('the renderer may neither compile WebAssembly nor start another worker', async () => {
  const refusals = await ada.page.evaluate(() => {
    const types = Reflect.get(window, 'trustedTypes');
    const policy = types.createPolicy('test', { createScriptURL: String });
    const attempts = [
      async () => WebAssembly.compile(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0)),
      async () => {
        const worker = new Worker(policy.createScriptURL(document.scripts[0]?.src));
        // Newer versions of Chromium report the refusal as an event.
        await new Promise((_, reject) => worker.addEventListener('error', reject));
      },
    ];
    const violation = new Promise<string>((resolve) => {
      document.addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
        if (effectiveDirective === 'worker-src') resolve(effectiveDirective);
      });
    });
    const outcomes = attempts.map((attempt) =>
      attempt().then(
        () => 'allowed',
        () => 'refused',
      ),
    );
    return Promise.all([...outcomes, violation]);
  });
  expect(refusals).toEqual(['refused', 'refused', 'worker-src']);
  // Chromium has reported the refusals.
  ada.complaints.length = 0;
});
