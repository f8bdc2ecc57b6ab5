/**
 * Screenshots the gallery's scenes on a phone, builds contact sheets, and reports poor touch targets. Not part of
 * `npm test`.
 *
 * `npx node e2e/app/phone-pictures.ts [SCENES] [LANGUAGE] [THEME] [SIZE]`, for example `dialog de dark 390x844`.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { AppLauncher } from './electron-app.ts';
import { openGallery } from './gallery.ts';
import { PHONE_SCENES, PhoneScenes } from './phone-scenes.ts';

const COLUMNS = 5;
const PER_SHEET = 10;
const GAP = 8;

const [pattern = '', language = 'en', theme = 'light', size = '360x740'] = process.argv.slice(2);
const [width = 0, height = 0] = size.split('x').map(Number);
const folder = fileURLToPath(new URL('../../test-results/phone', import.meta.url));

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const gallery = await openGallery();
const desk = new AppLauncher();
try {
  const phone = await PhoneScenes.open(desk, gallery.address, { width, height });
  const { page } = phone;
  await page.emulateMedia({ colorScheme: theme === 'dark' ? 'dark' : 'light' });
  const scenes = PHONE_SCENES.filter((name) => new RegExp(pattern).test(name));
  for (const scene of scenes) {
    await phone.show(scene, language);
    await page.screenshot({ path: join(folder, `${scene}.png`) });
    for (const target of new Set(await phone.poorTargets())) console.log(`${scene}: ${target}`);
  }
  // Widening a scene would make it rewind the history.
  await page.goto('about:blank');
  await page.setViewportSize({ width: COLUMNS * (width + GAP), height });
  for (let from = 0; from < scenes.length; from += PER_SHEET) {
    const figures = scenes
      .slice(from, from + PER_SHEET)
      .map((scene) => `<div>${scene}<br><img src="${scene}.png"></div>`);
    const style = `margin:0;display:flex;flex-wrap:wrap;gap:${GAP}px;background:#999;overflow:hidden`;
    const file = join(folder, 'sheet.html');
    writeFileSync(file, `<!doctype html><body style="${style}">${figures.join('')}`);
    await page.goto(pathToFileURL(file).href);
    const path = join(folder, `sheet-${from / PER_SHEET + 1}.png`);
    await page.screenshot({ path, fullPage: true });
  }
  console.log(`The pictures and their sheets are in ${folder}`);
} finally {
  await desk.close();
  await gallery.close();
}
