/**
 * Screenshots every gallery scene in both languages, both themes and three widths, and builds contact sheets. Reports
 * what is cut, covered or squeezed. Not part of `npm test`.
 *
 * `npx node e2e/app/scene-pictures.ts [SCENES] [LOOKS]` filters by name, for example `dialog de-dark-480`.
 */
import type { Page } from '@playwright/test';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { AppLauncher } from './electron-app.ts';
import { browseGallery, DESKTOP_SCENES, openGallery, resize, showScene } from './gallery.ts';
import { describeFault, layoutFaults } from './layout-faults.ts';

const HEIGHT = 720;
/** Widths of the window, each with the number of pictures in a row of its sheets. */
const COLUMNS = new Map([
  [480, 4],
  [700, 3],
  [1280, 2],
]);
const ROWS = 2;
const GAP = 8;

const folder = fileURLToPath(new URL('../../test-results/scenes', import.meta.url));
const wanted = new RegExp(process.argv[2] ?? '');
const wantedLooks = new RegExp(process.argv[3] ?? '');

function looksIn(language: string) {
  return [...COLUMNS.keys()]
    .flatMap((width) => (['light', 'dark'] as const).map((theme) => ({ theme, width })))
    .filter(({ theme, width }) => wantedLooks.test(`${language}-${theme}-${width}`));
}

/** Takes the pictures of the scene that is on screen. */
async function photograph(page: Page, scene: string, language: string): Promise<void> {
  for (const { theme, width } of looksIn(language)) {
    await page.setViewportSize({ width, height: HEIGHT });
    await resize(page, { width, height: HEIGHT });
    await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const name = `${language}-${theme}-${width}/${scene}.png`;
    await page.screenshot({ path: join(folder, name) });
    for (const fault of await layoutFaults(page)) console.log(`${name}: ${describeFault(fault)}`);
  }
}

/** Builds the contact sheet for one language and theme. */
async function makeSheets(
  page: Page,
  scenes: readonly string[],
  { look, width }: { readonly look: string; readonly width: number },
): Promise<void> {
  const columns = COLUMNS.get(width) ?? 1;
  const size = columns * ROWS;
  await page.setViewportSize({ width: columns * (width + GAP), height: HEIGHT });
  await resize(page, { width: columns * (width + GAP), height: HEIGHT });
  for (let from = 0; from < scenes.length; from += size) {
    const figures = scenes
      .slice(from, from + size)
      .map((scene) => `<div>${scene}<br><img src="${look}/${scene}.png"></div>`);
    const style = `margin:0;display:flex;flex-wrap:wrap;gap:${GAP}px;background:#999;overflow:hidden`;
    const file = join(folder, 'sheet.html');
    writeFileSync(file, `<!doctype html><body style="${style}">${figures.join('')}`);
    await page.goto(pathToFileURL(file).href);
    await page.screenshot({ path: join(folder, `${look}-${from / size + 1}.png`), fullPage: true });
  }
}

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const gallery = await openGallery();
const desk = new AppLauncher();
try {
  const page = await browseGallery(desk, gallery.address);
  const scenes = DESKTOP_SCENES.filter((name) => wanted.test(name));
  for (const language of ['en', 'de']) {
    for (const scene of scenes) {
      await showScene(page, gallery.address, scene, language);
      await photograph(page, scene, language);
    }
    for (const { theme, width } of looksIn(language)) {
      await makeSheets(page, scenes, { look: `${language}-${theme}-${width}`, width });
    }
  }
  console.log(`The pictures and their sheets are in ${folder}`);
} finally {
  await desk.close();
  await gallery.close();
}
