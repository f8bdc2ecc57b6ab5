/**
 * No text or control is cut, covered or squeezed (layout-faults.ts): in every scene of the gallery, and during a conversation.
 * `-t 'scene dialog-'` takes only the scenes that match. A picture of each fault is kept in test-results/layout.
 */
import type { Page } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  changeTo,
  keyOf,
  snapshot,
  textRow,
  waitingMessage,
} from '../../renderer/testing/samples.ts';
import { german } from '../../shared/i18n/de.ts';
import { axeViolations } from './axe.ts';
import {
  browseGallery,
  DESKTOP_SCENES,
  type Gallery,
  openGallery,
  resize,
  savePicture,
  showScene,
} from './gallery.ts';
import { launcher } from './launcher-per-file.ts';
import { describeFault, layoutFaults } from './layout-faults.ts';
import { PHONE_SCENES, PhoneScenes, SMALL_PHONE } from './phone-scenes.ts';

const PICTURES = fileURLToPath(new URL('../../test-results/layout', import.meta.url));

/** The app's text size is the page's zoom, so 200 % halves a window's CSS pixels. Its window is then at least 800 px wide. */
const WINDOWS = [
  ...[1280, 800, 420, 360].map((width) => ({ name: `${width}`, width, height: 800 })),
  ...[1280, 800].map((width) => ({ name: `${width}-200%`, width: width / 2, height: 400 })),
];
const PHONES = [
  { name: 'phone-420', width: 420, height: 900 },
  { name: 'phone-360', ...SMALL_PHONE },
];

/** One scene of each layout. axe takes too long for all of them. */
const AUDITED =
  /^(topics|files|no-quorum|invited|message-menu|touch-(groups|people|attach|search)|dialog-(settings(-general)?|invite|share))$/;

let gallery: Gallery;
let page: Page;
let phone: PhoneScenes | undefined;

beforeAll(async () => {
  gallery = await openGallery();
  page = await browseGallery(launcher, gallery.address);
});

afterAll(() => gallery.close());

async function faultsNow(page: Page, picture: string): Promise<readonly string[]> {
  const faults = [...new Set((await layoutFaults(page)).map(describeFault))];
  if (faults.length > 0) await savePicture(page, `${PICTURES}/${picture}.png`);
  return faults;
}

/** Resizes the scene that is on screen. Names each fault once, with the sizes that have it. */
async function faultsAt(sizes, page: Page, scene: string): Promise<readonly string[]> {
  const found = new Map<string, string[]>();
  for (const { height, name, width } of sizes) {
    await resize(page, { width, height });
    for (const fault of await faultsNow(page, `${scene}-${name}`))
      found.set(fault, [...(found.get(fault) ?? []), name]);
  }
  return [...found].map(([fault, names]) => `${fault} at ${names.join(', ')}`);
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
  await showScene(page, gallery.address, scene, 'de');
  expect(await faultsAt(WINDOWS, page, scene)).toEqual([]);
});

test.each(PHONE_SCENES)('the scene %s is whole on a phone, with 44 px targets', async (scene) => {
  phone ??= await PhoneScenes.open(launcher, gallery.address);
  await phone.replace(scene, 'de');
  const violations = AUDITED.test(scene) ? await axeViolations(phone) : [];
  const faults = [...(await phone.poorTargets()), ...(await faultsAt(PHONES, phone.page, scene))];
  expect([...faults, ...violations]).toEqual([]);
});

test('a request to join is near by keyboard, and a second one moves neither the focus nor a button', async () => {
  const ask = (...names: string[]) =>
    page.evaluate((all) => {
      const incomingRequests = all.map((name, id) => ({ id, group: 'here', name, number: '4711' }));
      const { app } = window.fake.answers;
      window.fake.change({ ...app, nearby: { ...app.nearby, incomingRequests } });
    }, names);
  await showScene(page, gallery.address, 'short', 'de');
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

test('a conversation stays whole while messages are sent and read', async () => {
  await showScene(page, gallery.address, 'short', 'de');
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
