/**
 * Runs axe in both themes on gallery scenes (transient and rare states), the group dialogs, a window at 200 % zoom, and
 * the states that need a real peer.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { german } from '../../shared/i18n/de.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { type Gallery, openGallery } from './gallery.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, ANY_NUMBER, like } from './text-patterns.ts';

const LONG_MS = 240_000;

const WIDE = { width: 1280, height: 800 };
/** The same window at 200 % zoom, which halves its CSS pixels. */
const LARGE_TEXT = { width: 640, height: 400 };
/** A window of 700 × 440 at that zoom. */
const SMALLEST = { width: 350, height: 220 };

let gallery: Gallery;
let app: AppDriver;

beforeAll(async () => {
  gallery = await openGallery();
  app = await launcher.browse(gallery.address);
}, LONG_MS);

afterAll(async () => {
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
  ...['groups', 'joining', 'joining-written', 'port-in-use', 'ended', 'left'],
])('axe finds nothing in the scene “%s”', async (scene) => {
  await show(scene);
  await app.saveScreenshots(`scene-${scene}`);
  expect(await axeViolations(app)).toEqual([]);
});

test(
  'axe finds nothing in the group dialogs, and all fit at 200 % zoom',
  { timeout: LONG_MS },
  async () => {
    const found: string[] = [];
    const check = async (what: string): Promise<void> => {
      await app.saveScreenshots(`scene-narrow-${what}`);
      for (const finding of await axeViolations(app)) found.push(`${what}: ${finding}`);
      // Reading must not need scrolling in two directions (WCAG 1.4.10).
      const isTooWide = await app.page.evaluate(
        () => document.documentElement.scrollWidth > window.innerWidth,
      );
      if (isTooWide) found.push(`${what} is wider than the window`);
    };
    await show('no-quorum', LARGE_TEXT);
    await check('conversation');
    for (const item of [t.group.rename, t.group.changeName, t.group.export, t.group.leave]) {
      await app.page.getByRole('button', { name: t.common.more, exact: true }).click();
      await app.page.getByRole('menuitem', { name: item }).click();
      await app.page.getByRole('dialog').waitFor();
      await check(item.replaceAll(/\W/g, ''));
      await app.page.keyboard.press('Escape');
    }
    await show('groups', SMALLEST);
    const name = await app.page.getByRole('heading', { level: 1 }).boundingBox();
    expect(name?.width).toBeGreaterThan(100);
    await app.page.getByRole('button', { name: t.common.more, exact: true }).click();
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

test('in a narrow window errors are visible, hints are not clipped, and paired buttons stay together', async () => {
  const narrow = { width: 480, height: 600 };
  const { page } = app;
  await show('port-in-use', narrow);
  const way = page.getByRole('button', { name: like(t.start.takePort(ANY_NUMBER)) });
  const below = () =>
    way.evaluate((it) => Math.floor(it.getBoundingClientRect().bottom) - innerHeight);
  await expect.poll(below).toBeLessThanOrEqual(0);
  await show('no-quorum&language=de', narrow);
  const hint = page.locator('.composer-line').getByText(like(german.health.alone(ANY)));
  expect(await hint.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  await show('dialog-invite-here', narrow);
  const yes = page.getByRole('button', { name: t.nearby.letIn });
  const gap = () =>
    yes.evaluate(
      (it) =>
        (it.nextElementSibling?.getBoundingClientRect().left ?? Infinity) -
        it.getBoundingClientRect().right,
    );
  await expect.poll(gap).toBeLessThan(20);
});

let real: AppDriver | undefined;

/** The real app with an empty conversation and all overlays closed. */
async function inNewGroup(groupName: string): Promise<AppDriver> {
  real ??= await launcher.open();
  await real.page.reload();
  await real.enterNewGroup(groupName);
  return real;
}

test('axe finds nothing in the search, the palette, the list of shortcuts and the settings', async () => {
  const app = await inNewGroup('Finding');
  await app.say('Some `markdown`');
  await expect.poll(async () => (await app.messages('final')).length).toBe(1);
  await app.page.keyboard.press('Control+f');
  expect(await axeViolations(app)).toEqual([]);
  await app.page.keyboard.type('markdown');
  await app.page.getByRole('option').waitFor();
  await app.saveScreenshots('search');
  expect(await axeViolations(app)).toEqual([]);
  for (const [keys, name] of [
    ['Control+k', t.palette.title],
    ['Control+/', t.commands.shortcuts],
    ['Control+,', t.settings.title],
  ] as const) {
    await app.page.keyboard.press(keys);
    await app.page.getByRole('dialog', { name }).waitFor();
    expect(await axeViolations(app)).toEqual([]);
  }
});

test('axe finds nothing in a message with all its attached elements', async () => {
  const app = await inNewGroup('Replies');
  await app.say('Is this the place, @Ada?');
  await expect.poll(async () => (await app.messages('final')).length).toBe(1);
  const message = app.page.getByRole('article').first();
  await clickHoverButton(message, t.message.reply);
  await app.page.keyboard.type('Yes: see #1, @');
  await app.page.getByRole('option').first().waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.keyboard.press('Escape');
  await app.page.keyboard.press('Enter');
  await expect.poll(async () => (await app.messages('final')).length).toBe(2);
  await clickHoverButton(message, t.message.react);
  await app.page.getByRole('button', { name: t.emoji.all }).click();
  await app.page.getByRole('gridcell').first().waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.getByRole('button', { name: '❤️' }).click();
  await message
    .getByRole('button', { name: `❤️ 1 ${t.message.reactedAloud(t.common.you)}` })
    .waitFor();
  await clickHoverButton(message, t.message.moreActions);
  await app.page.getByRole('menuitem', { name: t.common.details }).waitFor();
  expect(await axeViolations(app)).toEqual([]);
  await app.page.getByRole('menuitem', { name: t.common.details }).click();
  await app.page.getByRole('dialog', { name: t.messageDetails.title }).waitFor();
  expect(await axeViolations(app)).toEqual([]);
});
