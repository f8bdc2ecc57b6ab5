/**
 * `npx node bench/window.ts` (after `npm run build`): user-visible latencies of the app. It measures start-up until the
 * newest message is on screen, with and without an existing view database; Enter until the message is shown and until
 * it is final; typing until the first search hit; and frame times while a long conversation scrolls.
 *
 * Options: --messages N,N,…; --data FOLDER keeps the histories.
 */
import './set-up.ts';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../e2e/free-port.ts';
import { type AppDriver, AppLauncher } from '../e2e/app/electron-app.ts';
import { lastOf, makeAppData } from '../e2e/long-history.ts';
import { Cluster } from '../e2e/processes/cluster.ts';
import { readOptions, wholeNumber } from '../scripts/lib/options.mjs';
import { percentilesOf } from './measure.ts';
import { FRAME_MS, scrollUp } from './scrolling.ts';

const STARTS = 5;
const TEXTS = 100;
const WORDS = 10;
/** Pixels per wheel event: a fling, and notch-by-notch scrolling. */
const WHEEL_PIXELS = [400, 120];

const { values } = readOptions({
  options: { messages: { type: 'string', default: '100000,1000000' }, data: { type: 'string' } },
});
const sizes = values.messages.split(',').map((text) => wholeNumber('messages', text));

const launcher = new AppLauncher();
const cluster = new Cluster();
try {
  await measureWriting();
  for (const messages of sizes) await measureLong(messages);
} finally {
  await launcher.close();
  await cluster.close();
}

function report(what: string, sample: readonly number[]): void {
  const { p50, p99 } = percentilesOf(sample);
  console.log(`${what.padEnd(64)} ${p50.toFixed(0)} ms, longest ${p99.toFixed(0)} ms`);
}

/** In a group of three, with two headless peers. */
async function measureWriting(): Promise<void> {
  for (const id of [11, 12]) await cluster.startPeer(id);
  await cluster.settled();
  const invite = await cluster.peer(11).invite();
  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const app = await launcher.open({
    args: ['--id', '10', '--name', 'Ada', ...listen, '--invite', invite],
  });
  await app.untilOpen();
  const [waiting, final]: [number[], number[]] = [[], []];
  for (let n = 0; n < TEXTS; n += 1) {
    const text = `text ${n}.`;
    const seen = app.page.evaluate(watchFor, text);
    await app.say(text);
    const { finalMs, shownMs } = await seen;
    waiting.push(shownMs);
    final.push(finalMs);
  }
  report('Enter → message on screen', waiting);
  report('Enter → its number on screen, two others up', final);
  await app.closeWindow();
}

/** Runs in the renderer: time from the next Enter until the text is on screen, and until it is final. */
async function watchFor(text: string): Promise<{ shownMs: number; finalMs: number }> {
  const enteredAt = await new Promise<number>((resolve) => {
    const listen = ({ key, timeStamp }: KeyboardEvent): void => {
      if (key !== 'Enter') return;
      window.removeEventListener('keydown', listen, true);
      resolve(timeStamp);
    };
    window.addEventListener('keydown', listen, true);
  });
  let shownMs = Number.NaN;
  for (;;) {
    const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve));
    const rows = [...document.querySelectorAll<HTMLElement>('article')].slice(-5);
    const row = rows.find((article) => article.querySelector('.text')?.textContent === text);
    if (row === undefined) continue;
    if (Number.isNaN(shownMs)) shownMs = now - enteredAt;
    if (row.dataset['state'] === 'final') return { shownMs, finalMs: now - enteredAt };
  }
}

async function measureLong(messages: number): Promise<void> {
  const data = join(values.data ?? launcher.folder, `years-${messages}`);
  if (!existsSync(data)) {
    mkdirSync(data, { recursive: true });
    await (await makeAppData(data, messages, await freePort())).close();
  }
  const name = messages.toLocaleString('en');
  // Such a history ends with the election of a leader.
  const newest = lastOf(messages) - 1;
  const starts: number[] = [];
  for (let n = 0; n <= STARTS; n += 1) {
    const begun = performance.now();
    const app = await launcher.open({ data });
    await app.conversation.locator(`[data-seq="${newest}"]`).waitFor();
    const ms = performance.now() - begun;
    if (n === 0) report(`${name} messages: first start → newest on screen`, [ms]);
    else starts.push(ms);
    if (n === STARTS) {
      for (const pixels of WHEEL_PIXELS) await measureScrolling(app, name, pixels);
      await measureSearch(app, name);
    }
    await app.terminate();
  }
  report(`${name} messages: start → newest on screen`, starts);
}

async function measureScrolling(app: AppDriver, name: string, pixels: number): Promise<void> {
  const gaps = await scrollUp(app, pixels);
  const lost = gaps.filter((gap) => gap > FRAME_MS).length;
  report(`${name} messages: between two frames, ${pixels} px a step`, gaps);
  console.log(`${`${name} messages: frames that came late`.padEnd(64)} ${lost} of ${gaps.length}`);
}

async function measureSearch(app: AppDriver, name: string): Promise<void> {
  const shown = (await app.page.locator('article .text').allInnerTexts()).join(' ');
  const words = [...new Set(shown.match(/[a-z]{6,}/g))].slice(0, WORDS);
  await app.page.getByRole('button', { name: 'Search' }).first().click();
  const field = app.page.getByRole('combobox').first();
  const found: number[] = [];
  for (const word of words) {
    await field.fill('');
    await app.page.locator('.hit').first().waitFor({ state: 'detached' });
    const seen = app.page.evaluate(watchForHit);
    await field.fill(word);
    found.push(await seen);
  }
  report(`${name} messages: typed → first hit on screen`, found);
}

/** Runs in the renderer: time from the next input event until the first hit is on screen. */
async function watchForHit(): Promise<number> {
  const typedAt = await new Promise<number>((resolve) => {
    window.addEventListener('input', ({ timeStamp }) => resolve(timeStamp), { once: true });
  });
  for (;;) {
    const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve));
    if (document.querySelector('.hit') !== null) return now - typedAt;
  }
}
