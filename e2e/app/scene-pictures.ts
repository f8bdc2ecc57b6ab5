/**
 * Screenshots every gallery scene in both languages, both themes and three widths, and builds contact sheets. Reports
 * elements that overflow the window or their dialog. Not part of `npm test`.
 *
 * `npx node e2e/app/scene-pictures.ts [SCENES] [LOOKS]` filters by name, for example `dialog de-dark-480`.
 */
import type { Page } from '@playwright/test';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { AppLauncher } from './electron-app.ts';
import { openGallery } from './gallery.ts';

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

/** Text prefixes of the elements that overflow horizontally. */
function stickingOut(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const frame = document.querySelector('dialog[open]') ?? document.body;
    const { left, right } = frame.getBoundingClientRect();
    const parts = frame.querySelectorAll<HTMLElement>('button, input, label, p, h1, h2, dd');
    return [...parts]
      .filter((part) => {
        const box = part.getBoundingClientRect();
        // A join request is shown above the dialog, as wide as the window.
        const isInside = box.width > 1 && part.closest('.notice-prompt') === null;
        return isInside && (box.left < left - 1 || box.right > right + 1);
      })
      .map((part) => part.innerText.slice(0, 40));
  });
}

/** Clicks the elements that the scene names, to open its menus and dialogs. */
async function click(page: Page): Promise<void> {
  type Clicks = { readonly menuOf?: string; readonly names?: readonly string[] };
  const { menuOf, names = [] } = await page.evaluate(
    () => (window as { clicks?: Clicks }).clicks ?? {},
  );
  if (menuOf !== undefined) {
    await page.locator(`[data-message="${menuOf}"] .row-head`).click({ button: 'right' });
  }
  for (const name of names) await page.getByText(name, { exact: true }).last().click();
}

/** Takes the pictures of the scene that is on screen. */
async function photograph(page: Page, scene: string, language: string): Promise<void> {
  await page.getByRole('main', { includeHidden: true }).first().waitFor();
  await click(page);
  if (scene.startsWith('dialog-')) await page.locator('dialog[open]').waitFor();
  await page.mouse.move(0, 0);
  for (const { theme, width } of looksIn(language)) {
    await page.setViewportSize({ width, height: HEIGHT });
    await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const name = `${language}-${theme}-${width}/${scene}.png`;
    await page.screenshot({ path: join(folder, name) });
    for (const text of await stickingOut(page)) console.log(`${name}: “${text}” sticks out`);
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
  const { electron, page } = await desk.browse(gallery.address);
  // Every picture in a scene is this one.
  await electron.evaluate(
    ({ protocol }, picture) => {
      const headers = { 'content-type': 'image/svg+xml' };
      protocol.handle('lockstep-app', () => new Response(picture, { headers }));
    },
    readFileSync(new URL('lake.svg', import.meta.url), 'utf8'),
  );
  await page.getByRole('link').first().waitFor();
  const names = await page.getByRole('link').allInnerTexts();
  // phone-pictures.ts has the scenes of touch mode.
  const scenes = names.filter((name) => wanted.test(name) && !name.startsWith('touch-'));
  for (const language of ['en', 'de']) {
    for (const scene of scenes) {
      await page.setViewportSize({ width: 480, height: HEIGHT });
      await page.goto(`${gallery.address}?scene=${scene}&language=${language}`);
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
