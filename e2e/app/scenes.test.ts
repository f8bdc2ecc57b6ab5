/**
 * Scenes of the gallery under axe, in both themes: states that real windows are in for a moment, or seldom. Then the
 * dialogs of a group, and a window in which everything is twice as large.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './axe.ts';
import { type App, Desk, PATIENCE_MS } from './electron-app.ts';
import { type Gallery, openGallery } from './gallery.ts';

const LONG_MS = 240_000;

const WIDE = { width: 1280, height: 800 };
/** The same window with 200 % zoom has half as many pixels. */
const LARGE_TEXT = { width: 640, height: 400 };
/** And one of 700 × 440. */
const SMALLEST = { width: 350, height: 220 };

const desk = new Desk();
let gallery: Gallery;
let app: App;

beforeAll(async () => {
  gallery = await openGallery();
  app = await desk.browse(gallery.address);
}, LONG_MS);

afterAll(async () => {
  await desk.close();
  await gallery.close();
});

/** Shows a scene in a window of this size. */
async function show(scene: string, { width, height } = WIDE): Promise<void> {
  await app.page.setViewportSize({ width, height });
  await app.page.goto(`${gallery.address}?scene=${scene}`);
  await app.page.getByRole('main').first().waitFor();
}

test.each([
  ...[
    'opening',
    'newcomer',
    'electing',
    'elections',
    'catching-up',
    'no-quorum',
    'diverged',
    'club',
  ],
  ...['groups', 'joining-written', 'port-in-use', 'ended', 'left'],
])('axe finds nothing in the scene “%s”', async (scene) => {
  await show(scene);
  await app.photograph(`scene-${scene}`);
  expect(await findings(app)).toEqual([]);
});

test(
  'nor in the dialogs of a group, and all fit a window twice as large as usual',
  { timeout: LONG_MS },
  async () => {
    const found: string[] = [];
    const check = async (what: string): Promise<void> => {
      await app.photograph(`scene-narrow-${what}`);
      for (const finding of await findings(app)) found.push(`${what}: ${finding}`);
      // Nobody should have to scroll in two directions to read (WCAG 1.4.10).
      const isTooWide = await app.page.evaluate(
        () => document.documentElement.scrollWidth > window.innerWidth,
      );
      if (isTooWide) found.push(`${what} is wider than the window`);
    };
    await show('no-quorum', LARGE_TEXT);
    await check('conversation');
    for (const item of ['Rename group…', 'Change your name…', 'Export…', 'Leave group…']) {
      await app.page.getByRole('button', { name: 'More', exact: true }).click();
      await app.page.getByRole('menuitem', { name: item }).click();
      await app.page.getByRole('dialog').waitFor();
      await check(item.replaceAll(/\W/g, ''));
      await app.page.keyboard.press('Escape');
    }
    await show('groups', SMALLEST);
    const name = await app.page.getByRole('heading', { level: 1 }).boundingBox();
    expect(name?.width).toBeGreaterThan(100);
    await app.page.getByRole('button', { name: 'More', exact: true }).click();
    const menu = await app.page.getByRole('menu').boundingBox();
    expect((menu?.y ?? 0) + (menu?.height ?? 0)).toBeLessThanOrEqual(SMALLEST.height);
    await check('menu');
    await show('joining-written', SMALLEST);
    await check('joining');
    await show('first', LARGE_TEXT);
    await check('first-card');
    expect(found).toEqual([]);
  },
);

test('in a narrow window an error is in sight, no hint is cut, and two answers stand together', async () => {
  const narrow = { width: 480, height: 600 };
  const { page } = app;
  const patient = { timeout: PATIENCE_MS };
  await show('port-in-use', narrow);
  const way = page.getByRole('button', { name: /^Use port/ });
  const below = () =>
    way.evaluate((it) => Math.floor(it.getBoundingClientRect().bottom) - innerHeight);
  await expect.poll(below, patient).toBeLessThanOrEqual(0);
  await show('no-quorum&language=de', narrow);
  const hint = page.locator('.composer-line').getByText(/^Deine Nachrichten/);
  expect(await hint.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  await show('dialog-invite-here', narrow);
  const yes = page.getByRole('button', { name: 'Let them in' });
  const gap = () =>
    yes.evaluate(
      (it) =>
        (it.nextElementSibling?.getBoundingClientRect().left ?? Infinity) -
        it.getBoundingClientRect().right,
    );
  await expect.poll(gap, patient).toBeLessThan(20);
});
