/** Builds the gallery of scenes (`renderer/testing/gallery.tsx`), serves it to this computer, and shows its scenes. */
import type { CDPSession, Page, ViewportSize } from '@playwright/test';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build, preview } from 'vite';
import { splitByPrograms } from '../../build/fast-start.ts';
import { SCENE_NAMES } from '../../renderer/testing/scenes.ts';
import { buildConfigs } from '../../vite.config.ts';
import type { AppLauncher } from './electron-app.ts';

/** phone-scenes.ts has the scenes of touch mode. */
export const DESKTOP_SCENES = SCENE_NAMES.filter((name) => !name.startsWith('touch-'));

export interface Gallery {
  /** URL of the scene list; `?scene=NAME` shows one scene. */
  readonly address: string;
  readonly close: () => Promise<void>;
}

export async function openGallery(): Promise<Gallery> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-gallery-'));
  const { root = '', ...config } = buildConfigs.renderer;
  const input = join(root, 'testing', 'gallery.html');
  // Split like the app: otherwise shared components' styles would come before the base styles, and lose against them.
  const output = { codeSplitting: splitByPrograms({ gallery: input }) };
  const made = { ...config.build, outDir: folder, rolldownOptions: { input, output } };
  await build({ ...config, root, build: made, logLevel: 'error' });
  const server = await preview({
    ...{ root, configFile: false, logLevel: 'error' },
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port: 0 },
  });
  return {
    address: `${server.resolvedUrls?.local[0] ?? ''}testing/gallery.html`,
    close: async () => {
      await server.close();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Opens the gallery in a browser, in which every picture of a scene is the same lake. */
export async function browseGallery(desk: AppLauncher, address: string): Promise<Page> {
  // A GPU that is emulated draws more slowly than none.
  const { electron, page } = await desk.browse(address, ['--disable-gpu']);
  await electron.evaluate(
    ({ protocol }, picture) => {
      const headers = { 'content-type': 'image/svg+xml' };
      protocol.handle('lockstep-app', () => new Response(picture, { headers }));
    },
    readFileSync(new URL('lake.svg', import.meta.url), 'utf8'),
  );
  await page.emulateMedia({ reducedMotion: 'reduce' });
  return page;
}

const sessions = new WeakMap<Page, CDPSession>();

async function sessionOf(page: Page): Promise<CDPSession> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page));
  sessions.set(page, session);
  return session;
}

/** Lays the page out for this size. Unlike `setViewportSize` it leaves the window alone, whose resize takes several times as long. */
export async function resize(page: Page, { width, height }: ViewportSize): Promise<void> {
  const session = await sessionOf(page);
  const screen = { deviceScaleFactor: 1, mobile: false, dontSetVisibleSize: true };
  await session.send('Emulation.setDeviceMetricsOverride', { width, height, ...screen });
}

/** Saves the page as it is laid out. Playwright's own screenshot would undo {@link resize}. */
export async function savePicture(page: Page, path: string): Promise<void> {
  const session = await sessionOf(page);
  const size = await page.evaluate(() => ({ width: innerWidth, height: innerHeight }));
  const clip = { x: 0, y: 0, scale: 1, ...size };
  const { data } = await session.send('Page.captureScreenshot', { clip });
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, data, 'base64');
}

/** Replaces the scene if the page is at this URL already, which is much faster than a new page. */
export async function loadScene(page: Page, url: string, scene: string): Promise<void> {
  if (page.url().startsWith(`${url}&scene=`))
    await page.evaluate(`showScene(${JSON.stringify(scene)})`);
  else await page.goto(`${url}&scene=${scene}`);
}

/** Shows a scene in a narrow window, with the menus and dialogs that it names. */
export async function showScene(page: Page, address: string, scene: string, language: string) {
  await resize(page, { width: 480, height: 720 });
  await loadScene(page, `${address}?language=${language}`, scene);
  await page.locator('main').first().waitFor({ state: 'attached' });
  type Clicks = { readonly menuOf?: string; readonly names?: readonly string[] };
  const { menuOf, names = [] } = await page.evaluate(
    () => (window as { clicks?: Clicks }).clicks ?? {},
  );
  if (menuOf !== undefined) {
    await page.locator(`[data-message="${menuOf}"] .row-head`).click({ button: 'right' });
  }
  for (const name of names) await page.getByText(name, { exact: true }).last().click();
  if (scene.startsWith('dialog-')) await page.locator('dialog[open]').last().waitFor();
  if (menuOf !== undefined || names.length > 0) await page.mouse.move(0, 0);
}
