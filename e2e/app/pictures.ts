/**
 * Renews the README's pictures from real windows: friends plan a weekend, in their apps and on a phone, a leader
 * crashes in the playground, and the judge fails a program. `npm run build`, then `npx node e2e/app/pictures.ts`; with
 * `playground` or `judge` behind it that one alone.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CDPSession } from '@playwright/test';
import { root } from '../../scripts/lib/paths.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { pageWithRecording } from '../../shared/trace/recording.ts';
import { teachingEnglish as protocol } from '../../teaching/i18n/en.ts';
import { judgedRun } from '../../teaching/playground/testing/judged-run.ts';
import { type AppDriver, AppLauncher } from './electron-app.ts';
import { palettePng } from './palette-png.ts';
import { joinWifi, Phone, scanCode } from './phone.ts';
import { supported } from './story-texts.ts';
import { letIn } from './window-steps.ts';

/** Noah's photo. It is drawn, so that it needs no licence. */
const PHOTO = 'lake.svg';

const talk = [
  ['Noah', 'Hut is ours from Friday, four o’clock. The key is under the third stone.'],
  ['Sara', 'Perfect! Who drives?'],
  ['Noah', 'I can take three of you and the big pot.'],
  ['Mia', 'Then I bring the stove and coffee.'],
  ['Noah', PHOTO],
  ['Sara', 'And we eat fish from the lake, or Käsespätzle if nobody catches any.'],
  ['Sara', 'So **Käsespätzle**.'],
  ['Mia', 'See you at the station, half past two.'],
] as const;

/** The captured area in CSS pixels; the images have twice the resolution. */
const view = { width: 1280, height: 800, deviceScaleFactor: 2, mobile: false } as const;
const phoneView = { width: 375, height: 800, deviceScaleFactor: 2, mobile: true } as const;
const judgeView = { width: 1200, height: 770 } as const;

const playgroundFile = join(root, 'dist', 'playground', 'index.html');
const [only] = process.argv.slice(2);
const desk = new AppLauncher();
try {
  if (only !== 'judge') await photograph(await loseALeader(), 'playground');
  if (only !== 'playground') await photographJudgedRun();
  if (only === undefined) {
    const { laptop, phone } = await planTheWeekend();
    await photograph(laptop, 'screenshot');
    await photograph(phone, 'phone', phoneView);
  }
} catch (error) {
  await desk.saveFailureArtifacts('pictures');
  throw error;
} finally {
  await desk.close();
}

/** Builds Mia's final window and Sara's phone: Mia is in three groups, and three computers vote. */
async function planTheWeekend(): Promise<{ laptop: AppDriver; phone: AppDriver }> {
  const [mia, noah, dina] = [await desk.open(), await desk.open(), await desk.open()];
  await follow(mia, 'Mia', await start(noah, 'Noah', 'Choir'), noah);
  await follow(mia, 'Mia', await start(dina, 'Dina', 'Lab bench'), dina);
  await dina.say('The new sensor is calibrated.');
  await mia.conversation.getByText('calibrated').waitFor();
  const invitation = await start(mia, 'Mia', 'Hiking club');
  await mia.page.evaluate(async () => {
    const { selected: group } = await lockstep.getApp({});
    for (const name of ['Food', 'Gear', 'Routes']) await lockstep.getOrCreateTopic({ group, name });
  });
  await openToWifi(mia);
  await noah.say('The new sheets are in the cupboard.');
  await noah.say('Who has the key?');
  await mia.group('Choir').getByText('Who has the key?').waitFor();
  await follow(noah, 'Noah', invitation, mia);
  await follow(dina, 'Dina', invitation, mia);
  await mia.conversation.getByText(t.rows.joined(['Dina'])).waitFor();
  const sara = await joinByPhone(mia, 'Sara');
  await mia.page.getByRole('banner').getByText(t.health.members(4, 4)).waitFor();
  const people = { Mia: mia, Noah: noah, Sara: sara };
  for (const [index, [author, text]] of talk.entries()) {
    if (text === PHOTO) await sendPhoto(noah, 'The view from the hut');
    else await people[author].say(text);
    const final = mia.page.locator('article[data-state=final]');
    await final.nth(index).waitFor();
  }
  await sara.app.conversation.getByText('half past two').waitFor();
  await mia.page
    .getByRole('region', { name: t.status.title })
    .getByText(t.status.leads(null))
    .waitFor();
  return { laptop: mia, phone: sara.app };
}

/** Reopens the group, which listens on loopback only. Other voters would elect a new leader meanwhile, so call it before they join. */
async function openToWifi(host: AppDriver): Promise<void> {
  await joinWifi(host, '192.0.2.7');
  await host.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  await host.page.getByRole('button', { name: t.invite.letIn }).click();
  await host.page.getByRole('button', { name: t.invite.qrCode }).click();
  await host.page.getByRole('img', { name: t.phones.code }).waitFor();
  await host.page.keyboard.press('Escape');
}

async function joinByPhone(host: AppDriver, name: string): Promise<Phone> {
  await host.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  await host.page.getByRole('button', { name: t.invite.qrCode }).click();
  const phone = await Phone.open(desk, await scanCode(host));
  await phone.join(name, host);
  await host.page.keyboard.press('Escape');
  return phone;
}

async function sendPhoto({ page }: AppDriver, text: string): Promise<void> {
  const drawing = readFileSync(join(root, 'e2e', 'app', PHOTO), 'base64');
  const photo = await page.evaluate(async (source) => {
    const image = new Image();
    image.src = source;
    await image.decode();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [image.width, image.height];
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    return canvas.toDataURL('image/jpeg', 0.9);
  }, `data:image/svg+xml;base64,${drawing}`);
  const buffer = Buffer.from(photo.slice(photo.indexOf(',') + 1), 'base64');
  const file = { name: 'Lake.jpg', mimeType: 'image/jpeg', buffer };
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByRole('textbox', { name: t.composer.field }).fill(text);
  await page.keyboard.press('Enter');
}

/** Starts a group and returns its invitation. */
async function start(app: AppDriver, name: string, groupName: string): Promise<string> {
  const { page } = app;
  await showCard(app, name, t.start.start.door);
  await page.getByLabel(t.start.groupName).fill(groupName);
  await page.getByRole('button', { name: t.start.start.button, exact: true }).click();
  await page.getByRole('heading', { name: groupName, exact: true }).waitFor();
  await page.getByRole('button', { name: t.header.invite, exact: true }).click();
  const invitation = await page.getByLabel(t.invite.link, { exact: true }).inputValue();
  await page.keyboard.press('Escape');
  return invitation;
}

/** Follows an invitation. */
async function follow(
  app: AppDriver,
  name: string,
  invitation: string,
  host: AppDriver,
): Promise<void> {
  await showCard(app, name, t.start.invite.door);
  await app.joinByLink(invitation);
  await letIn(host);
  await app.untilOpen();
}

/** Opens this form of the start card and fills in the common fields, accepting only peers on this machine. */
async function showCard(app: AppDriver, name: string, way: string): Promise<void> {
  const { page } = app;
  const more = page.getByRole('button', { name: t.common.newGroup });
  if (await more.isVisible()) await more.click();
  await app.openStartForm(way, way === t.start.start.door ? t.start.groupName : t.invitation.label);
  await app.fillName(name);
  await page.getByRole('button', { name: t.start.advanced }).click();
  await page.getByLabel(t.start.host).fill('127.0.0.1');
  await page.getByLabel(t.start.port).fill('0');
}

/** The playground after its first election. */
async function loseALeader(): Promise<AppDriver> {
  const playground = await desk.browse(pathToFileURL(playgroundFile).href);
  const { page } = playground;
  await page.getByLabel(protocol.speed).selectOption({ label: protocol.speeds[0.2] ?? '' });
  await page
    .getByRole('button', { name: protocol.crash('Cleo') })
    .last()
    .click();
  await page.getByText(protocol.calm).waitFor();
  await page.getByText(supported('Ada', 'Ben')).click();
  await page.getByRole('button', { name: protocol.stepOn }).click();
  return playground;
}

/** The page of a run in which textbook Bully meets a split network, as one small picture. */
async function photographJudgedRun(): Promise<void> {
  const file = join(desk.folder, 'judged.html');
  writeFileSync(file, pageWithRecording(readFileSync(playgroundFile, 'utf8'), judgedRun()));
  const { page } = await desk.browse(pathToFileURL(file).href);
  await page.setViewportSize(judgeView);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.getByRole('heading', { name: protocol.program.failed(2) }).waitFor();
  const pixels = await page.evaluate(
    async (png) => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]),
      );
      const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
      context?.drawImage(image, 0, 0);
      const rgba = context?.getImageData(0, 0, image.width, image.height).data ?? [];
      return btoa(Array.from(rgba, (byte) => String.fromCharCode(byte)).join(''));
    },
    (await page.screenshot({ scale: 'css' })).toString('base64'),
  );
  const picture = palettePng(Buffer.from(pixels, 'base64'), judgeView.width);
  writeFileSync(join(root, 'docs', 'judge.png'), picture);
}

async function photograph(
  { page }: AppDriver,
  name: string,
  screen: typeof view | typeof phoneView = view,
): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setDeviceMetricsOverride', screen);
  // A machine without a desktop has no system font worth showing.
  await page.evaluate(() =>
    document.documentElement.style.setProperty('--font', 'Inter, system-ui'),
  );
  await page.mouse.move(0, 0);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    // Playwright's screenshot ignores the larger scale factor.
    const { data } = await session.send('Page.captureScreenshot', { format: 'png' });
    writeFileSync(join(root, 'docs', `${name}-${colorScheme}.png`), data, 'base64');
    if (name === 'screenshot') await photographForSite(session, colorScheme);
  }
}

/** The site uses a lower resolution, so that the picture loads quickly. */
async function photographForSite(session: CDPSession, colorScheme: string): Promise<void> {
  const { width, height } = view;
  const clip = { x: 0, y: 0, width, height, scale: 1440 / width / view.deviceScaleFactor };
  const webp = { format: 'webp', quality: 80, clip } as const;
  const { data } = await session.send('Page.captureScreenshot', webp);
  writeFileSync(join(root, 'web', 'site', 'pictures', `${colorScheme}.webp`), data, 'base64');
}
