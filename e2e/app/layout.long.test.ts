/**
 * No text or control is cut, covered or squeezed in a window (layout-faults.ts): in every scene of the gallery, and during a
 * conversation. axe audits the transient and rare states. `-t 'scene dialog-'` takes only the scenes that match.
 */
import type { Page, ViewportSize } from '@playwright/test';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  changeTo,
  keyOf,
  snapshot,
  textRow,
  waitingMessage,
} from '../../renderer/testing/samples.ts';
import { german } from '../../shared/i18n/de.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import {
  browseGallery,
  DESKTOP_SCENES,
  type Gallery,
  loadScene,
  openGallery,
  resize,
  showScene,
} from './gallery.ts';
import { launcher } from './launcher-per-file.ts';
import { faultsAt, faultsNow, layoutFaults, sizesFor } from './layout-faults.ts';
import { ANY, ANY_NUMBER, like } from './text-patterns.ts';

/** The app's text size is the page's zoom, so 200 % halves a window's CSS pixels. Its window is then at least 800 px wide. */
const WINDOWS = [
  ...[1280, 800, 420, 360].map((width) => ({ name: `${width}`, width, height: 800 })),
  ...[1280, 800].map((width) => ({ name: `${width}-200%`, width: width / 2, height: 400 })),
];
const WIDE = { width: 1280, height: 800 };
/** The same window at 200 % zoom, which halves its CSS pixels. */
const LARGE_TEXT = { width: 640, height: 400 };
/** A window of 700 × 440 at that zoom. */
const SMALLEST = { width: 350, height: 220 };

const AUDITED =
  /^(opening|newcomer|electing|elections|catching-up|no-quorum|diverged|club|groups|many-topics|joining(-written)?|port-in-use|ended|left)$/;

let gallery: Gallery;
let page: Page;

beforeAll(async () => {
  gallery = await openGallery();
  page = await browseGallery(launcher, gallery.address);
});

afterAll(() => gallery.close());

const show = (scene: string) => showScene(page, gallery.address, scene, 'de');

/** Shows a scene that starts at this size. */
async function showAt(scene: string, size: ViewportSize, language = 'en'): Promise<void> {
  await resize(page, size);
  await loadScene(page, `${gallery.address}?language=${language}`, scene);
  await page.getByRole('main').first().waitFor();
}

test('the checker finds each kind of fault, and none in what is deliberate', async () => {
  const words = 'Some words that need more room than they get';
  const kindsIn = async (html: string) => {
    await page.setContent(`<!doctype html><html style="height:100%"><body>${html}`);
    return (await layoutFaults(page)).map(({ kind }) => kind);
  };
  const line = 'width:120px;white-space:nowrap';
  const lid = 'position:fixed;inset:0;margin:0;width:100%;height:50px;background:red';
  await page.goto('about:blank');
  for (const [html, kinds] of [
    [`<p style="${line};overflow:hidden">${words}`, ['cut']],
    [`<p style="${line};overflow:hidden;text-overflow:ellipsis">${words}`, []],
    [`<p style="${line};overflow:auto">${words}`, ['cut']],
    [`<p style="height:8px;overflow:hidden">${words}`, ['cut']],
    [`<p style="height:8px;overflow:auto">${words}`, []],
    [
      `<div style="height:8px;overflow:auto;display:flex;flex-direction:column-reverse"><p>${words}`,
      [],
    ],
    [`<p style="height:8px;overflow:auto" role="log">${words}`, ['cut']],
    [`<input style="position:fixed;left:-20px">`, ['cut']],
    [`<p style="${line};background:red"><input size="40">`, ['outside']],
    [`<p style="width:30px;overflow-wrap:anywhere">${words}`, ['squeezed']],
    [`<p>${words}<input></p><div style="${lid}"></div>`, ['covered', 'covered']],
    [`<p>${words}<input></p><div style="${lid}" role="menu"></div>`, []],
  ])
    expect(await kindsIn(html), html).toEqual(kinds);
});

test.each(DESKTOP_SCENES)('the scene %s is whole in a window', async (scene) => {
  await show(scene);
  const faults = await faultsAt(sizesFor(DESKTOP_SCENES.indexOf(scene), WINDOWS), page, scene);
  expect(faults).toEqual([]);
  if (!AUDITED.test(scene)) return;
  await resize(page, WIDE);
  expect(await axeViolations({ page })).toEqual([]);
});

test('a request to join is near by keyboard, and a second one moves neither the focus nor a button', async () => {
  const ask = (...names: string[]) =>
    page.evaluate((all) => {
      const incomingRequests = all.map((name, id) => ({ id, group: 'here', name, number: '4711' }));
      const { app } = window.fake.answers;
      window.fake.change({ ...app, nearby: { ...app.nearby, incomingRequests } });
    }, names);
  await show('short');
  await ask('Edda');
  const letIn = page.getByRole('button', { name: german.nearby.letIn, exact: true });
  const hasFocus = () => letIn.evaluate((it) => it === document.activeElement);
  await expect.poll(() => letIn.isEnabled()).toBe(true);
  let presses = 0;
  for (; presses < 30 && !(await hasFocus()); presses += 1) await page.keyboard.press('Shift+Tab');
  expect.soft(presses).toBeLessThanOrEqual(4);
  const place = await letIn.boundingBox();
  await letIn.hover();
  await ask('Edda', 'Farid');
  await page.getByRole('button', { name: german.nearby.showMore(1) }).waitFor();
  expect.soft(await faultsNow(page, 'second-request')).toEqual([]);
  expect(await letIn.boundingBox()).toEqual(place);
  await page.mouse.move(0, 0);
  expect(await faultsAt(WINDOWS, page, 'second-request')).toEqual([]);
  expect(await hasFocus()).toBe(true);
  await ask();
  await page.locator('.composer:focus-within').waitFor();
});

test('in a narrow window nobody is let in who has not been on screen', async () => {
  await showAt('applicant', { width: 390, height: 664 });
  await page.evaluate(() => {
    const { app } = window.fake.answers;
    const [group] = app.groups;
    const [first] = group.applicants;
    const applicants = 'abcde'.split('').map((name) => ({ ...first, name, key: name.repeat(64) }));
    window.fake.change({ ...app, groups: [{ ...group, applicants }] });
  });
  const card = page.getByRole('region', { name: t.nearby.requests });
  const forAll = card.locator('> .request-answers').getByRole('button');
  await forAll.getByText(/^Show \d more$/).waitFor();
  expect(await forAll.getByText(t.nearby.declineAll).isEnabled()).toBe(false);
  expect(await faultsNow(page, 'unseen-requests')).toEqual([]);
  for (let label; (label = await forAll.first().innerText()) !== t.nearby.letAllIn;) {
    await forAll.first().click();
    await expect.poll(() => forAll.first().innerText()).not.toBe(label);
  }
  await forAll.first().click();
  expect(await page.evaluate(() => window.fake.requests)).toContainEqual({
    name: 'answerApplicants',
    args: expect.objectContaining({ applicants: 'abcde'.split('').map((name) => name.repeat(64)) }),
  });
});

test('in a narrow window the topics take one row, with the open one, and no count moves them', async () => {
  await showAt('many-topics', { width: 480, height: 700 });
  const row = page.getByRole('navigation', { name: t.topics.title });
  const tabs = row.locator('.topic:visible');
  const boxes = () =>
    tabs.evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  await row.getByRole('button', { name: 'microscope', exact: true }).waitFor();
  const before = await boxes();
  expect(before.length).toBeGreaterThan(2);
  expect(new Set(before.map(({ top }) => top)).size).toBe(1);
  await page.evaluate(() => {
    const { topics } = window.fake.answers.snapshot.status;
    const all = (value: unknown) => Object.fromEntries(topics.map(({ id }) => [id, value]));
    window.fake.emit('topics-changed', { unread: all(42), mentioned: all(true) });
  });
  await tabs.getByText('42').first().waitFor();
  expect(await boxes()).toEqual(before);
  expect(await faultsNow(page, 'topic-counts')).toEqual([]);
  await resize(page, { width: 740, height: 700 });
  await expect.poll(() => tabs.count()).toBeGreaterThan(before.length);
});

test.each(['en', 'de'])('in a wide window the header has two lines, in %s', async (language) => {
  for (const scene of ['calm', 'club', 'electing', 'no-quorum']) {
    await showAt(scene, WIDE, language);
    const header = page.getByRole('banner');
    await header.locator('.header-role:not(:empty)').waitFor();
    const [members, role] = await Promise.all(
      ['.header-here', '.header-role'].map((part) => header.locator(part).boundingBox()),
    );
    expect.soft(role.y, scene).toBeLessThan(members.y + members.height / 2);
  }
});

test('the start form stands still while its people arrive', async () => {
  const chunk = Promise.withResolvers<void>();
  await page.goto('about:blank');
  await page.route('**/start-people-*.js', (route) => chunk.promise.then(() => route.continue()));
  await showAt('start-people', WIDE);
  const button = page.getByRole('button', { name: t.start.start.button, exact: true });
  const before = await button.boundingBox();
  expect(await page.getByRole('checkbox').count()).toBe(0);
  chunk.resolve();
  await page.getByRole('checkbox').first().waitFor();
  await page.unrouteAll();
  expect(await button.boundingBox()).toEqual(before);
});

test.each([0, 300])('a banner moves no row, %i px above the end', async (distance) => {
  await showAt('calm', WIDE);
  const list = page.locator('.list[data-still=true]');
  await list.evaluate(async (it, by) => {
    it.scrollTop -= by;
    await new Promise(requestAnimationFrame);
  }, distance);
  await list.waitFor();
  const top = () =>
    page.locator('[data-seq="1228"]').evaluate(async (row) => {
      for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
      return Math.round(row.getBoundingClientRect().top);
    });
  const before = await top();
  await page.evaluate(`fake.emit('error-reported', { code: 'DISK_FULL', message: 'Full.' })`);
  const banner = page.locator('.banners').getByRole('alert');
  await banner.waitFor();
  expect(await top()).toBe(before);
  await banner.getByRole('button').click();
  expect(await top()).toBe(before);
});

test('a list that a resize brings near its end shows all of it', async () => {
  await showAt('calm', { width: 1280, height: 600 });
  const list = page.locator('.list[data-still=true]');
  await list.evaluate((it) => (it.scrollTop -= 100));
  await page.locator('.list-jump').waitFor();
  await resize(page, { width: 1280, height: 670 });
  await page.locator('.list-jump').waitFor({ state: 'detached' });
  const below = await list.evaluate((it) => it.scrollHeight - it.clientHeight - it.scrollTop);
  expect(below).toBeLessThan(1);
});

test('a conversation stays whole while messages are sent and read', async () => {
  await show('short');
  await page.getByRole('article').first().waitFor();
  const found: string[] = [];
  const steps = ['stored', 'final', 'read'];
  // On a fast network several steps fall into one frame. Each turn paints after other steps.
  for (const [turn, paintsAfter] of [steps, ['stored'], ['final'], []].entries()) {
    const seq = 15 + turn;
    const message = waitingMessage(`Turn ${turn}`);
    const row = textRow(seq, { ...message, text: `Turn ${turn}` });
    const readReceipts = { [keyOf(2)]: seq, [keyOf(3)]: seq };
    const events = [
      ['stored', 'message-durable', message],
      ['final', 'rows-changed', changeTo(row)],
      ['read', 'presence-changed', { ...snapshot().presence, readReceipts }],
    ];
    await page.evaluate(
      async ([all, painted]) => {
        for (const [step, kind, payload] of all) {
          window.fake.emit(kind, payload);
          // React renders in a microtask.
          await Promise.resolve();
          for (let frame = 0; painted.includes(step) && frame < 2; frame += 1)
            await new Promise(requestAnimationFrame);
        }
      },
      [events, paintsAfter],
    );
    await page
      .locator(`[data-message="${row.id}"]`)
      .getByText(german.delivery.readBy(2, 2))
      .waitFor();
    for (const fault of await faultsNow(page, `turn-${turn}`)) found.push(`turn ${turn}: ${fault}`);
  }
  expect(found).toEqual([]);
});

test('axe finds nothing in the group dialogs, and all fit at 200 % zoom', async () => {
  const found: string[] = [];
  const check = async (what: string): Promise<void> => {
    for (const finding of await axeViolations({ page })) found.push(`${what}: ${finding}`);
    // Reading must not need scrolling in two directions (WCAG 1.4.10).
    const isTooWide = await page.evaluate(
      () => document.documentElement.scrollWidth > window.innerWidth,
    );
    if (isTooWide) found.push(`${what} is wider than the window`);
  };
  await showAt('no-quorum', LARGE_TEXT);
  await check('conversation');
  for (const item of [t.group.rename, t.group.changeName, t.group.export, t.group.leave]) {
    await page.getByRole('button', { name: t.common.more, exact: true }).click();
    await page.getByRole('menuitem', { name: item }).click();
    await page.getByRole('dialog').waitFor();
    await check(item.replaceAll(/\W/g, ''));
    await page.keyboard.press('Escape');
  }
  await showAt('groups', SMALLEST);
  const name = await page.getByRole('heading', { level: 1 }).boundingBox();
  expect(name?.width).toBeGreaterThan(100);
  await page.getByRole('button', { name: t.common.more, exact: true }).click();
  const menu = await page.getByRole('menu').boundingBox();
  expect((menu?.y ?? 0) + (menu?.height ?? 0)).toBeLessThanOrEqual(SMALLEST.height);
  await check('menu');
  await showAt('joining-written', SMALLEST);
  await check('joining');
  await showAt('first', LARGE_TEXT);
  await check('first-card');
  expect(found).toEqual([]);
});

test('in a narrow window errors are visible, hints are not clipped, and paired buttons stay together', async () => {
  const narrow = { width: 480, height: 600 };
  await showAt('port-in-use', narrow);
  const way = page.getByRole('button', { name: like(t.start.takePort(ANY_NUMBER)) });
  const below = () =>
    way.evaluate((it) => Math.floor(it.getBoundingClientRect().bottom) - innerHeight);
  await expect.poll(below).toBeLessThanOrEqual(0);
  await showAt('no-quorum', narrow, 'de');
  const hint = page.locator('.composer-line').getByText(like(german.health.alone(ANY)));
  expect(await hint.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  await showAt('dialog-invite-here', narrow);
  const yes = page.getByRole('button', { name: t.nearby.letIn });
  const gap = () =>
    yes.evaluate(
      (it) =>
        (it.nextElementSibling?.getBoundingClientRect().left ?? Infinity) -
        it.getBoundingClientRect().right,
    );
  await expect.poll(gap).toBeLessThan(20);
});

test('a message’s menu stays within a window that shrinks', async () => {
  await showAt('files', WIDE);
  // Playwright repeats a click on a row that still moves, and scrolls the row under a button for that.
  await page.locator('.list[data-still="true"]').waitFor();
  const head = page.locator('[data-message] .row-head').last();
  await head.click({ button: 'right' });
  await page.getByRole('menu').waitFor();
  expect((await head.boundingBox()).y).toBeGreaterThan(LARGE_TEXT.height);
  expect(await faultsAt([{ name: 'small', ...LARGE_TEXT }], page, 'shrunk-menu')).toEqual([]);
});
