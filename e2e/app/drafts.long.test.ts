/** Drafts across a restart, and a panorama in the viewer. Each test continues from the state of the previous one. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { groupFoldersIn } from './group-folders.ts';
import { launcher } from './launcher-per-file.ts';

const patient = { timeout: WINDOW_TIMEOUT_MS };
const [WIDTH, HEIGHT] = [6000, 900];

let ada: AppDriver;

beforeAll(async () => {
  const group = ['--start-group', '--group-name', 'Club', '--host', '127.0.0.1', '--name', 'Ada'];
  ada = await launcher.open({ args: [...group, '--use-fake-device-for-media-stream'] });
  await ada.untilOpen();
});

const button = (name: string) => ada.page.getByRole('button', { name, exact: true });
const cards = () => ada.page.getByRole('list', { name: t.files.toSend }).getByRole('listitem');
const photo = { name: t.files.named(t.files.media.picture, 'hills.png') };

/** Numbered hills under a sky. */
async function panorama(): Promise<Buffer> {
  const address = await ada.page.evaluate(
    ({ height, width }) => {
      const canvas = Object.assign(document.createElement('canvas'), { width, height });
      const pen = canvas.getContext('2d')!;
      pen.fillStyle = 'skyblue';
      pen.fillRect(0, 0, width, height);
      pen.font = '48px sans-serif';
      for (let x = 0; x <= width; x += 400) {
        pen.fillStyle = `hsl(${90 + x / 100} 40% 35%)`;
        pen.beginPath();
        pen.arc(x, height, 300 + (x % 1200) / 4, 0, 2 * Math.PI);
        pen.fill();
        pen.fillText(String(x), x - 50, 200);
      }
      return canvas.toDataURL();
    },
    { width: WIDTH, height: HEIGHT },
  );
  return Buffer.from(address.split(',')[1]!, 'base64');
}

async function record(): Promise<void> {
  await button(t.voice.record).click();
  await ada.page
    .getByRole('timer')
    .getByText(/0:0[1-9]|0:[1-5]/)
    .waitFor();
}

test('a recording can be restored after Escape, and after its removal from the composer', async () => {
  // A window that is busy at the release must not take the click for a hold, which would send.
  await ada.page.evaluate(() => {
    const stall = (): void => {
      for (const end = performance.now() + 600; performance.now() < end;);
    };
    window.addEventListener('pointerup', stall, { capture: true, once: true });
  });
  await record();
  await ada.page.keyboard.press('Escape');
  await button(t.voice.undo).waitFor();
  await ada.saveScreenshots('recording-discarded');
  await button(t.voice.undo).click();
  await cards().getByRole('button').last().click();
  await button(t.voice.undo).click();
  await cards().getByRole('button', { name: t.sound.play }).waitFor();
  await cards().getByRole('button').last().click();
});

test('a running recording and an attached photo survive quitting, and leave the drafts when sent', async () => {
  const buffer = await panorama();
  await record();
  const hills = { name: 'hills.png', mimeType: 'image/png', buffer };
  await ada.page.locator('input[type=file]').setInputFiles(hills);
  await ada.closeWindow();
  ada = await launcher.open({ data: ada.data });
  await ada.untilOpen();
  await cards().getByRole('img', photo).waitFor();
  await cards()
    .getByText(/^0:\d\d$/)
    .waitFor();
  await ada.saveScreenshots('drafts-restored');
  await button(t.composer.send).click();
  await ada.conversation.getByRole('img', photo).waitFor();
  await ada.conversation.getByRole('group', { name: t.voice.title }).waitFor();
  const drafts = join(groupFoldersIn(ada.data)[0]!, 'drafts');
  await expect.poll(() => readdirSync(drafts), patient).toEqual([]);
});

test('dragging a photo or a sound hands a copy under its name to the system, and the seek bar seeks', async () => {
  const dragged = await ada.electron.evaluateHandle(({ BrowserWindow }) => {
    const paths: string[] = [];
    BrowserWindow.getAllWindows()[0]!.webContents.startDrag = ({ file }) => void paths.push(file);
    return paths;
  });
  const { mouse } = ada.page;
  await ada.conversation.getByRole('img', photo).hover();
  await mouse.down();
  await mouse.move(0, 0, { steps: 4 });
  await expect.poll(() => dragged.jsonValue(), patient).toHaveLength(1);
  await mouse.up();
  const [path = ''] = await dragged.jsonValue();
  expect([basename(path), readFileSync(path).readUInt32BE(16)]).toEqual(['hills.png', WIDTH]);

  const voice = ada.conversation.getByRole('group', { name: t.voice.title });
  const bar = voice.getByRole('slider');
  const sought = await bar.evaluateHandle((input: HTMLInputElement) => {
    const shares: number[] = [];
    input.addEventListener('input', () => shares.push(input.valueAsNumber / Number(input.max)));
    return shares;
  });
  await bar.hover({ position: { x: 2, y: 4 } });
  await mouse.down();
  const { width, x, y } = (await bar.boundingBox())!;
  await mouse.move(x + 0.8 * width, y + 4, { steps: 4 });
  await mouse.up();
  await expect
    .poll(async () => Math.max(...(await sought.jsonValue())), patient)
    .toBeGreaterThan(0.5);
  await voice.getByRole('button').first().hover();
  await mouse.down();
  await mouse.move(0, 0, { steps: 4 });
  await expect.poll(() => dragged.jsonValue(), patient).toHaveLength(2);
  await mouse.up();
  expect((await dragged.jsonValue())[1]).toMatch(/\.m4a$/);
});

test('the viewer zooms by double click, keys, wheel and pinch, and pans', async () => {
  const { keyboard, mouse } = ada.page;
  await ada.conversation.getByRole('img', photo).click();
  const picture = ada.page.getByRole('dialog').getByRole('img', photo);
  await picture.evaluate((image: HTMLImageElement) => image.decode());
  const box = async () => (await picture.boundingBox())!;
  const times = (width: number) => expect.poll(async () => (await box()).width / width, patient);
  const fitted = await box();
  const [x, y] = [fitted.x + fitted.width / 2, fitted.y + fitted.height / 2];
  await ada.saveScreenshots('panorama');
  await mouse.dblclick(x, y);
  await times(WIDTH).toBeCloseTo(1);
  const before = await box();
  await mouse.down();
  await mouse.move(x - 120, y, { steps: 3 });
  await mouse.up();
  await keyboard.press('ArrowRight');
  await expect.poll(async () => before.x - (await box()).x, patient).toBeCloseTo(200, 0);
  await ada.saveScreenshots('panorama-zoomed');
  expect(await axeViolations(ada)).toEqual([]);
  await keyboard.press('0');
  await times(fitted.width).toBeCloseTo(1);
  await mouse.move(x, y);
  await mouse.wheel(0, -120);
  await times(fitted.width).toBeCloseTo(Math.SQRT2);
  const screen = await ada.page.context().newCDPSession(ada.page);
  const fingers = (far: number) => [-far, far].map((by, id) => ({ id, x: x + by, y }));
  await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(50) });
  await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(150) });
  await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await times(fitted.width).toBeCloseTo(3 * Math.SQRT2, 1);
});
