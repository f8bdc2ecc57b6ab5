/** Pins, the description and pictures, between an app and a phone. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { expect, test } from 'vitest';
import { PLACE } from '../../shared/files/testing/photo.ts';
import { german } from '../../shared/i18n/de.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { Phone, inviteClass, scanCode } from './phone.ts';

const [DATE, BOOKING] = [
  'We leave on **3 July** at 8:15, platform 4',
  'Booking 4711 at the Seeblick hut',
];
const DESCRIPTION = 'Class trip, 3 to 5 July.\nQuestions go to Ada.';
let [ada, ben, phone] = [] as unknown as [AppDriver, AppDriver, Phone];

const button = (within: AppDriver | Locator, name: string): Locator =>
  ('page' in within && typeof within.page !== 'function'
    ? within.page
    : (within as Locator)
  ).getByRole('button', { name, exact: true });
const barOf = ({ page }: AppDriver): Locator =>
  page.getByRole('region', { name: t.groupInfo.title });
const messageOf = ({ conversation }: AppDriver, text: string): Locator =>
  conversation.getByRole('article').filter({ hasText: text });

async function chooseInMenuOf(text: string, item: string): Promise<void> {
  await messageOf(ada, text).click({ button: 'right' });
  await ada.page.getByRole('menuitem', { name: item, exact: true }).click();
}

/** Chooses a photo of 1200 × 800 pixels with a location. Its left half is orange, its right half blue. */
async function choosePhoto({ page }: AppDriver): Promise<Locator> {
  const drawn = await page.evaluate(async () => {
    const canvas = new OffscreenCanvas(1200, 800);
    const context = canvas.getContext('2d')!;
    for (const [left, colour] of [
      [0, '#e08a3c'],
      [600, '#2b6aa6'],
    ] as const) {
      context.fillStyle = colour;
      context.fillRect(left, 0, 600, 800);
      context.fillStyle = '#fff3';
      context.fillRect(left + 150, 400, 300, 400);
    }
    return [
      ...new Uint8Array(await (await canvas.convertToBlob({ type: 'image/jpeg' })).arrayBuffer()),
    ];
  });
  const comment = [0xff, 0xfe, 0, PLACE.length + 2, ...Buffer.from(PLACE)];
  const buffer = Buffer.from([...drawn.slice(0, 2), ...comment, ...drawn.slice(2)]);
  await page
    .getByRole('dialog')
    .locator('input[type=file]')
    .setInputFiles({ name: 'lake.jpg', mimeType: 'image/jpeg', buffer });
  const area = page.getByRole('application');
  await area.waitFor();
  return area;
}

/** The size of a shown picture, and which halves of the photo its upper corners are from. */
function looksOf(within: Locator): Promise<string> {
  return within
    .locator('.avatar img')
    .first()
    .evaluate(async (shown: HTMLImageElement) => {
      const image = Object.assign(new Image(), { crossOrigin: 'anonymous', src: shown.src });
      await Promise.all([shown.decode(), image.decode()]);
      const context = new OffscreenCanvas(512, 512).getContext('2d', { willReadFrequently: true })!;
      context.drawImage(image, 0, 0);
      const halves = [4, 508].map((x) =>
        context.getImageData(x, 4, 1, 1).data[0]! > 160 ? 'orange' : 'blue',
      );
      return `${shown.naturalWidth} ${halves.join(' ')}`;
    });
}

test('the date and the booking stay in sight, until one is unpinned or deleted', async () => {
  ada = await launcher.open();
  await inviteClass(ada, '192.0.2.7');
  phone = await Phone.open(launcher, await scanCode(ada));
  ben = phone.app;
  await phone.join('Ben', ada);
  await ada.page.keyboard.press('Escape');
  await ada.say(DATE);
  await phone.say(BOOKING);

  await chooseInMenuOf('3 July', t.pins.pin);
  await barOf(ben).getByText(t.pins.by('Ada')).waitFor();
  await messageOf(ben, BOOKING).dispatchEvent('contextmenu');
  for (const name of [t.common.more, t.pins.pin])
    await phone.tap(ben.page.getByRole('menuitem', { name, exact: true }));
  await barOf(ada).getByText(t.pins.position(1, 2)).waitFor();
  await ada.conversation.getByText(t.groupInfo.rows.pin('Ben')).waitFor();
  await messageOf(ada, BOOKING).getByText(t.pins.by('Ben')).waitFor();

  await button(ada, t.common.more).click();
  await ada.page.getByRole('menuitem', { name: t.groupInfo.title }).click();
  await button(ada, t.groupInfo.addDescription).click();
  await ada.page.getByRole('textbox', { name: t.groupInfo.description }).fill(DESCRIPTION);
  // Escape throws nothing away.
  await ada.page.keyboard.press('Escape');
  await button(ada, t.common.more).click();
  await ada.page.getByRole('menuitem', { name: t.groupInfo.title }).click();
  await ada.page.getByRole('textbox', { name: t.groupInfo.description }).waitFor();
  await ada.saveScreenshots('info-editing');
  await button(ada, t.common.save).click();
  await barOf(ben).getByText('Class trip').waitFor();
  await ada.page.keyboard.press('Escape');
  for (const [name, app] of Object.entries({ ada, ben })) await app.saveScreenshots(`pins-${name}`);

  await barOf(ada).getByText(BOOKING).click();
  await barOf(ada).getByText(t.pins.position(2, 2)).waitFor();
  await phone.tap(button(ben, t.pins.title));
  await ben.page.getByRole('dialog').getByText(t.groupInfo.everybodyMay).waitFor();
  await ben.saveScreenshots('pins-list');
  expect(await axeViolations(ben)).toEqual([]);
  await phone.tap(
    button(ben.page.getByRole('listitem').filter({ hasText: BOOKING }), t.pins.unpin),
  );
  await messageOf(ada, BOOKING).getByText(t.pins.by('Ben')).waitFor({ state: 'detached' });
  await chooseInMenuOf('3 July', t.message.delete);
  await ada.page.getByRole('dialog').getByRole('button').last().click();
  await ben.page.getByText(t.pins.none).waitFor();
  await phone.tap(button(ben, t.common.close));
});

test('pictures are cropped by mouse, keyboard and touch, and a replaced one leaves the disk', async () => {
  const blobs = (): string[] =>
    readdirSync(ada.data, { recursive: true, encoding: 'utf8' }).filter(
      (name) => /\b[0-9a-f]{64}$/.test(name) && !name.includes('.at-'),
    );
  const save = (app: AppDriver): Locator => button(app, t.common.save);
  await barOf(ada).getByText('Class trip').click();
  const { x, y, width } = (await (await choosePhoto(ada)).boundingBox())!;
  await ada.page.getByRole('slider', { name: t.pictures.zoom }).fill('2');
  await ada.page.mouse.move(x + 10, y + 100);
  await ada.page.mouse.down();
  await ada.page.mouse.move(x + width, y + 100, { steps: 3 });
  await ada.page.mouse.up();
  await save(ada).click();
  expect(await looksOf(ben.page.getByRole('banner'))).toBe('512 orange orange');
  expect(await looksOf(ada.group('Class 7b'))).toBe('512 orange orange');
  const [first] = blobs();
  expect(readFileSync(join(ada.data, first!), 'latin1')).not.toContain(PLACE);
  const shownToBen = ben.page.getByRole('banner').locator('.avatar img');
  const firstUrl = await shownToBen.getAttribute('src');

  await choosePhoto(ada);
  expect(await axeViolations(ada)).toEqual([]);
  await ada.saveScreenshots('picture-crop');
  for (const key of ['+', 'ArrowLeft'].flatMap((one) => Array<string>(12).fill(one)))
    await ada.page.keyboard.press(key);
  await save(ada).press('Enter');
  await expect.poll(() => shownToBen.getAttribute('src')).not.toBe(firstUrl);
  expect(await looksOf(ben.page.getByRole('banner'))).toBe('512 blue blue');
  await expect.poll(blobs).toEqual([expect.not.stringContaining(first!)]);
  await ada.page.getByRole('checkbox', { name: t.groupInfo.restrict }).click();
  await ada.page.getByText(t.groupInfo.adminsOnly).waitFor();
  await ada.saveScreenshots('info');
  await ada.page.keyboard.press('Escape');

  await phone.tap(
    ben.page
      .getByRole('banner')
      .getByRole('button', { expanded: false })
      .filter({ hasText: /./ })
      .last(),
  );
  await phone.tap(button(ben, 'Ben'));
  const area = await choosePhoto(ben);
  await ben.saveScreenshots('picture-crop-phone');
  await phone.spread(area);
  await phone.tap(save(ben));
  await looksOf(ben.page.getByRole('dialog'));
  await ben.saveScreenshots('own-card-phone');
  expect(await looksOf(messageOf(ada, BOOKING))).toBe('512 blue blue');
  await phone.tap(button(ben, t.pictures.changeName));
  await ben.page.getByRole('textbox', { name: t.renaming.self.label }).fill('Benno');
  await phone.tap(save(ben));
  await ada.conversation.getByText(t.rows.memberName('Ben', 'Benno')).waitFor();
  await ada.saveScreenshots('pictures');
  await phone.tap(button(ben, 'Benno'));
  await phone.tap(button(ben, t.pictures.remove));
  await messageOf(ada, BOOKING).locator('.avatar', { hasText: 'B' }).waitFor();
  await expect.poll(blobs).toHaveLength(1);

  await chooseInMenuOf(BOOKING, t.pins.pin);
  await ada.openSettings('general');
  await ada.choose(t.settings.language, 'Deutsch');
  await ada.page.keyboard.press('Escape');
  await ada.page.setViewportSize({ width: 360, height: 740 });
  await ada.page.getByText(german.pins.by('Ada')).first().waitFor();
  await ada.saveScreenshots('pins-german');
  await ada.page.getByText('Class trip').click();
  await ada.page.getByText(german.groupInfo.adminsOnly).waitFor();
  await ada.saveScreenshots('info-german');
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});
