/** Photos, videos and recordings as phones and browsers make them, in a real window. testdata/make.sh has made them. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { latin1Bytes } from '../../shared/files/bytes.ts';
import { segment, tiff } from '../../shared/files/testing/samples.ts';
import { t } from '../../shared/i18n/texts.ts';
import { type AppDriver, WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';

const patient = { timeout: WINDOW_TIMEOUT_MS };

let ada: AppDriver;

beforeAll(async () => {
  ada = await launcher.open({ args: ['--start-group', '--host', '127.0.0.1', '--name', 'Ada'] });
  await ada.untilOpen();
});

const sample = (name: string): Buffer => readFileSync(new URL(`testdata/${name}`, import.meta.url));
const cards = (): Locator => ada.page.getByRole('list', { name: t.files.toSend });
const photo = (name: string, within = ada.conversation): Locator =>
  within.getByRole('img', { name: t.files.named(t.files.media.picture, name) });

async function attach(name: string, buffer: Buffer): Promise<void> {
  await ada.page.locator('input[type=file]').setInputFiles({ name, mimeType: '', buffer });
  await cards().waitFor();
}

async function send(name: string, buffer = sample(name)): Promise<void> {
  await attach(name, buffer);
  // A text keeps photos from joining into an album.
  await ada.say('Look');
  await cards().waitFor({ state: 'detached' });
}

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

/** Clicks Save in `within`, and returns the saved bytes. */
async function saved(within: Locator, name: string): Promise<Buffer> {
  const filePath = join(launcher.folder, name);
  await ada.electron.evaluate(({ dialog }, path) => {
    dialog.showSaveDialog = async () => ({ canceled: false, filePath: path });
  }, filePath);
  await within.getByRole('button', { name: t.files.save }).click();
  await expect
    .poll(() => existsSync(filePath) && readFileSync(filePath).length, patient)
    .toBeTruthy();
  return readFileSync(filePath);
}

test('a HEIC photo is sent as a JPEG without metadata, whatever its file name', async () => {
  const heic = sample('corner.heic');
  expect([heic.includes('SERIAL7'), ada.page.workers()]).toEqual([true, []]);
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
  await expect.poll(() => ada.page.workers(), patient).toEqual([]);
});

test('a video without a decoder stays a video that can be saved', async () => {
  await send('hevc.mov');
  const name = t.files.named(t.files.media.video, 'hevc.mov');
  // Some computers decode HEVC in hardware.
  const hasDecoder = await ada.page.evaluate(
    () => document.createElement('video').canPlayType('video/mp4; codecs="hvc1.1.6.L93.B0"') !== '',
  );
  const shown = ada.conversation.getByRole(hasDecoder ? 'figure' : 'group', { name });
  await shown.getByText(hasDecoder ? '0:02' : t.files.notPlayed).waitFor();
  await ada.saveScreenshots('heic-and-hevc');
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
  await expect.poll(() => large.getAttribute('src'), patient).toMatch(/moving$/);
  await large.evaluate((image: HTMLImageElement) => image.decode());
  const seen = new Set<string>();
  const look = async () => seen.add(String(await coloursOf(large, [0.5, 0.5]))).size;
  await expect.poll(look, patient).toBe(2);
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
  await expect.poll(() => contrastOf(photo('ink.png')), patient).toBeGreaterThan(4.5);
  await photo('ink.png').click();
  const large = photo('ink.png', ada.page.getByRole('dialog'));
  await expect.poll(() => contrastOf(large), patient).toBeGreaterThan(4.5);
  await ada.page.keyboard.press('Escape');
});

test.each([
  ['endless-sound.webm', 'group', t.files.media.sound],
  ['endless-video.webm', 'figure', t.files.media.video],
] as const)('%s shows its length although its header has none', async (name, role, media) => {
  await send(name);
  const shown = ada.conversation.getByRole(role, { name: t.files.named(media, name) });
  await expect.poll(() => shown.innerText(), patient).toMatch(/0:03$/);
});

test('the sender is warned when the location cannot be stripped from a file', async () => {
  await attach('scan.jpg', Buffer.from(tiff(50706), 'latin1'));
  await ada.page.getByText(t.files.keepsPlace('scan.jpg', 0)).waitFor();
  await ada.saveScreenshots('keeps-place');
  await ada.composer.press('Enter');
  const name = t.files.named(t.files.media.file, 'scan.jpg');
  await ada.conversation.getByRole('group', { name }).waitFor();
  expect(ada.complaints).toEqual([]);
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
});
