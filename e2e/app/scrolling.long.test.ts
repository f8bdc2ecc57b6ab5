/** The message list on a phone: its scroll position in Chromium and in WebKit, and the work that a new row causes. */
import type { Page } from '@playwright/test';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { needs } from '../../main/platform/testing/needs.ts';
import { MARGINS } from '../../renderer/store/conversation/row-window.ts';
import { freePort } from '../free-port.ts';
import { openHistory, PEOPLE } from '../long-history.ts';
import { groupAtPageServer } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';
import { WebKit, WEBKIT_DRIVER } from './webkit.ts';

const MESSAGES = 1_000;
const MOUNTED_MAX = 150;
/** About the number of rows in a list at rest. */
const RESTYLED_MAX = 30;
const NAME = '//form//input';

/** Runs a function in the page. */
type Run = <Arg, Value>(work: (arg: Arg) => Value, arg?: Arg) => Promise<Awaited<Value>>;

/** The loaded rows in the viewport of a list at rest. */
function onScreen() {
  const list = document.querySelector('.list[data-still="true"]') as HTMLElement;
  const frame = list.getBoundingClientRect();
  return [...list.querySelectorAll<HTMLElement>('[data-message]')].flatMap((row) => {
    const { bottom, top } = row.getBoundingClientRect();
    if (bottom <= frame.top || top >= frame.bottom) return [];
    const text = row.querySelector('.text')?.textContent;
    return { seq: Number(row.dataset['seq'] ?? 0), text, top: Math.round(top - frame.top) };
  });
}

/** Whether the list is at rest, and its loaded rows reach so many viewports above the visible ones. */
function hasMarginAbove(viewports: number): boolean {
  const list = document.querySelector('.list[data-still="true"]');
  if (list === null || list.querySelector('.row-placeholder') !== null) return false;
  const top = list.querySelector('.list-slot')?.getBoundingClientRect().top ?? Infinity;
  return list.getBoundingClientRect().top - top >= viewports * list.clientHeight - 1;
}

/** Scrolls in steps. `slip` is the most by which a visible row has moved otherwise than the step, px. */
async function drag(step: number) {
  const list = document.querySelector('.list') as HTMLElement;
  const frame = list.getBoundingClientRect();
  const slots = () => [...list.querySelectorAll('.list-slot')];
  const topOf = (slot?: Element) => slot?.getBoundingClientRect().top ?? Infinity;
  const seen = { slip: 0, blanks: 0, mounted: 0 };
  for (let steps = 0; steps < 40; steps++) {
    const row = slots().find((slot) => topOf(slot) > frame.top + frame.height / 2);
    const before = topOf(row);
    list.scrollTop += step;
    do {
      await new Promise(requestAnimationFrame);
      const rows = list.querySelector('.list-rows')?.getBoundingClientRect() as DOMRect;
      if (rows.top > frame.top || rows.bottom < frame.bottom) seen.blanks++;
    } while (list.querySelector('.row-placeholder') !== null);
    seen.slip = Math.max(seen.slip, Math.abs(topOf(row) - before + step));
    seen.mounted = Math.max(seen.mounted, slots().length);
  }
  return seen;
}

/** Makes a row above the viewport taller, as a late picture would. Returns the change of `scrollTop`. */
async function growAbove(): Promise<number> {
  const list = document.querySelector('.list') as HTMLElement;
  const { scrollTop } = list;
  (list.querySelector('article') as HTMLElement).style.paddingTop = '200px';
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  return list.scrollTop - scrollTop;
}

/** Makes the list wide and low, and then restores it, as turning the phone twice would. */
async function turn(): Promise<void> {
  const list = document.querySelector('.list') as HTMLElement;
  for (const style of ['width: 800px; height: 150px', '']) {
    list.style.cssText = style;
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
  }
}

function moveThumb(fraction: number): void {
  const list = document.querySelector('.list') as HTMLElement;
  list.scrollTop = fraction * list.scrollHeight;
}

function press(key: string): void {
  document
    .querySelector('.list')
    ?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
}

async function reopenChat(): Promise<void> {
  const { selected } = await window.lockstep.getApp({});
  await window.lockstep.selectGroup({ group: null });
  while (document.querySelector('.list') !== null) await new Promise(requestAnimationFrame);
  await window.lockstep.selectGroup({ group: selected });
}

function leave(): void {
  document.hasFocus = () => false;
  dispatchEvent(new Event('blur'));
}

/** Leaves the page and returns so much later by its clock. Messages from before then count as missed. */
async function returnAfter(ms: number): Promise<void> {
  const { now } = Date;
  Date.now = () => now() + ms;
  for (const type of ['blur', 'focus']) {
    document.hasFocus = () => type === 'focus';
    dispatchEvent(new Event(type));
    await new Promise(requestAnimationFrame);
  }
}

function insertAfter(element: Element): void {
  const added = document.createElement('div');
  element.after(added);
  added.getBoundingClientRect();
  added.remove();
}

/** Marks the list as moving, and as at rest again. */
function stir(list: HTMLElement): void {
  for (const still of ['false', 'true']) {
    list.dataset['still'] = still;
    list.getBoundingClientRect();
  }
}

/** The most elements that Chromium restyles at once during a change of the first match. */
async function restyledBy(page: Page, selector: string, change: typeof stir): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const events: { name: string; args: { elementCount?: number } }[] = [];
  session.on('Tracing.dataCollected', ({ value }) => events.push(...value));
  await session.send('Tracing.start', { categories: 'devtools.timeline' });
  await page.locator(selector).evaluate(change);
  const ended = new Promise((resolve) => session.once('Tracing.tracingComplete', resolve));
  await session.send('Tracing.end');
  await ended;
  const counts = events.filter(({ name }) => name === 'UpdateLayoutTree');
  expect(counts).not.toEqual([]);
  return Math.max(...counts.map(({ args }) => args.elementCount ?? 0));
}

/** The history's other voters don't exist, so new messages stay pending. */
async function groupWithHistory() {
  const data = join(launcher.folder, 'ada');
  await (await openHistory(data, MESSAGES)).close();
  const unused = `127.0.0.1:${await freePort()}`;
  const dial = new Map(PEOPLE.slice(1).map((_, i) => [i + 2, unused]));
  return groupAtPageServer('plain.test', { data, dial });
}

async function expectListToFollowJumpAndStay(run: Run, ada: Peer): Promise<void> {
  const seqs = async () => (await run(onScreen)).map(({ seq }) => seq);
  const texts = async () => (await run(onScreen)).map(({ text }) => text);
  const say = async (word: string): Promise<void> => {
    for (let n = 1; n <= 25; n++) await ada.messages.sendText({ text: `${word} ${n}` });
  };
  await expect.poll(async () => Math.max(...(await seqs()))).toBeGreaterThan(MESSAGES);
  // WebKit's window has no focus of its own.
  await run(returnAfter, 0);
  await say('new');
  await ada.messages.sendText({ text: 'See #333' });
  await expect.poll(texts).toContain('See #333');

  await run(turn);
  await expect.poll(texts).toContain('See #333');

  await run(() => document.querySelector<HTMLElement>('.number-link')?.click());
  await expect.poll(seqs).toContain(333);
  for (const step of [-240, 240]) {
    const { blanks, mounted, slip } = await run(drag, step);
    expect(blanks).toBe(0);
    expect(slip).toBeLessThanOrEqual(1);
    expect(mounted).toBeLessThan(MOUNTED_MAX);
  }
  await expect.poll(seqs).toContain(333);
  const before = await run(onScreen);
  expect(await run(growAbove)).toBe(0);
  expect(await run(onScreen)).toEqual(before);

  await run(moveThumb, 0.6);
  await expect.poll(async () => ((await seqs())[0] ?? 0) / MESSAGES).toBeCloseTo(0.6, 1);
  await run(moveThumb, 1);
  await expect.poll(texts).toContain('See #333');
  await run(press, 'Home');
  await expect.poll(seqs).toContain(1);
  await run(press, 'End');
  await expect.poll(texts).toContain('See #333');

  await run(returnAfter, 3_600_000);
  await say('missed');
  await expect.poll(() => run(() => document.body.textContent)).toContain('missed 25');
  await expect.poll(async () => (await texts()).slice(0, 2)).toContain('missed 1');

  await run(press, 'End');
  await expect.poll(texts).toContain('missed 25');
  await run(leave);
  await say('unread');
  await expect.poll(() => run(() => document.body.textContent)).toContain('unread 25');
  await run(reopenChat);
  await expect.poll(async () => (await texts()).slice(0, 2)).toContain('unread 1');
}

test('in Chromium the list follows its end, jumps, otherwise stays put, and is not restyled for a new row', async () => {
  const { ada, url } = await groupWithHistory();
  const { page } = (await Phone.open(launcher, url)).app;
  await page.locator(NAME).fill('Mia');
  await page.keyboard.press('Enter');
  await page.waitForFunction(hasMarginAbove, MARGINS.idle);
  const elements = await page.locator('.list *').count();
  // A selector can cause this from afar: `A:has(B) > :not(C)` on an ancestor of the list, or `tag + *` anywhere.
  for (const before of ['.list-slot:first-child', '.list'])
    expect.soft(await restyledBy(page, before, insertAfter), before).toBeLessThan(elements / 3);
  expect.soft(await restyledBy(page, '.list', stir)).toBeLessThan(RESTYLED_MAX);
  await expectListToFollowJumpAndStay(page.evaluate.bind(page) as Run, ada);
});

test.runIf(needs('WebKitGTK', WEBKIT_DRIVER !== null))(
  'in WebKit the list follows its end, jumps, and otherwise stays put',
  async () => {
    const { ada, url } = await groupWithHistory();
    const phone = await WebKit.open(launcher, url);
    await phone.type(NAME, 'Mia');
    await phone.type(NAME, '\uE007');
    await expectListToFollowJumpAndStay(phone.evaluate.bind(phone) as Run, ada);
  },
);
